"""A joined host's end of image transfers and relayed connections."""

from __future__ import annotations

import socket
from collections.abc import Iterator, Sequence
from dataclasses import asdict, dataclass

from jetbridge.hostlink import streams
from jetbridge.hostlink.calls import ImageRecord
from jetbridge.image.cache import CacheFolder
from jetbridge.limits import HOST_REPLY_ITEMS
from jetbridge.virt.relay import serve_once
from jetbridge.virt.storage import ImageFile

LOOPBACK = "127.0.0.1"


@dataclass(frozen=True)
class HostTransfers:
    """Implements ``calls.Transfers``."""

    open_stream: streams.OpenStream
    cache: CacheFolder

    def connect(self, ticket: str, port: int) -> None:
        self.open_stream(ticket, socket.create_connection((LOOPBACK, port)))

    def listen(self, ticket: str) -> tuple[int, str]:
        return serve_once(LOOPBACK, lambda peer: self.open_stream(ticket, peer.dup()), lambda: None)

    def fetch_image(self, ticket: str, image: ImageRecord) -> ImageFile:
        def download() -> Iterator[bytes]:
            with streams.opened(self.open_stream, ticket) as stream:
                yield from streams.received(stream, image.size)

        return self.cache.provide(asdict(image), download)

    def upload_image(self, ticket: str, file: ImageFile) -> None:
        with open(file.path, "rb") as data, streams.opened(self.open_stream, ticket) as stream:
            stream.sendfile(data)
            stream.shutdown(socket.SHUT_WR)
            stream.settimeout(None)
            stream.recv(1)  # the control plane closes the stream when it has stored the image

    def must_download(self, name: str) -> bool:
        return self.cache.must_download(name)

    def cached(self) -> list[str]:
        return self.cache.cached()[: HOST_REPLY_ITEMS.maximum]  # later passes prune the rest

    def prune(self, cached: Sequence[str], in_use: Sequence[str]) -> None:
        self.cache.prune(cached, in_use)
