"""Sends files through a relay, for a move to or from a joined host. Each has its size before it and its checksum after."""

from __future__ import annotations

import os
import socket
import struct
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager
from functools import partial
from io import BufferedReader
from pathlib import Path
from typing import BinaryIO

import xxhash

from jetbridge.space import measure
from jetbridge.virt.relay import connect_to, serve_once
from jetbridge.virt.storage import Progress, Relay

IDLE_SECONDS = 300.0
_CHUNK = 1 << 20
_ZEROS = bytes(_CHUNK)
_SIZE = struct.Struct(">Q")


def offer(paths: Sequence[Path], address: str) -> tuple[int, str]:
    """Serve the files, in this order, on a one-time port. Return port and secret."""
    with ExitStack() as stack:
        files = [stack.enter_context(path.open("rb")) for path in paths]
        return serve_once(address, partial(_send, files), stack.pop_all().close)


def _send(files: Sequence[BinaryIO], peer: socket.socket) -> None:
    peer.settimeout(IDLE_SECONDS)
    for file in files:
        digest = xxhash.xxh3_128()
        peer.sendall(_SIZE.pack(os.fstat(file.fileno()).st_size))
        while chunk := file.read(_CHUNK):
            digest.update(chunk)
            peer.sendall(chunk)
        peer.sendall(digest.digest())


@contextmanager
def opened(relay: Relay) -> Iterator[BufferedReader]:
    with connect_to(relay.address, relay.port, relay.secret) as peer, peer.makefile("rb") as stream:
        peer.settimeout(IDLE_SECONDS)
        yield stream


def receive(stream: BufferedReader, target: Path, min_free_mb: int | None, progress: Progress) -> None:
    """Write the next file, keeping its holes. Raises ``OSError`` if it is damaged."""
    (size,), digest = _SIZE.unpack(_read(stream, _SIZE.size)), xxhash.xxh3_128()
    with target.open("xb") as file:
        file.truncate(min(size, 1 << 62))
        for start in range(0, size, _CHUNK):
            digest.update(chunk := _read(stream, min(_CHUNK, size - start)))
            if chunk != _ZEROS:
                if refusal := measure(target.parent, min_free_mb).refusal(
                    len(chunk)
                ):  # the announced size may be false
                    raise OSError(refusal)
                file.seek(start)
                file.write(chunk)
            progress(100 * start // size)
    if _read(stream, digest.digest_size) != digest.digest():
        raise OSError("the copy has a different checksum. The source changed or the network is faulty")


def _read(stream: BufferedReader, size: int) -> bytes:
    if len(data := stream.read(size)) != size:
        raise OSError("the connection to the source host ended early")
    return data
