"""Reads disks over NBD with libnbd: from a running guest's QEMU, or from qemu-nbd. Failures raise ``OSError``."""

from __future__ import annotations

import importlib
import json
import os
import socket
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any

from jetbridge.errors import NotSupported
from jetbridge.virt.ordered_qcow2 import Extent, add_clusters
from jetbridge.virt.storage import Progress

_STATUS_BYTES = 1 << 31  # a request's length has 32 bits


def load_binding() -> Any:
    """Import the optional ``nbd`` module. Raises ``NotSupported`` saying what to install."""
    try:
        return importlib.import_module("nbd")
    except ImportError as error:
        raise NotSupported(reason=f"libnbd's Python binding is missing ({error}). Install python3-libnbd") from None


class NbdDisk:
    """One export, with ``seek`` and ``read`` like a file. Any thread may close it, which also ends a blocked read."""

    def __init__(self, connect: Callable[[Any], None]) -> None:
        self._nbd, self._position = load_binding(), 0
        with self._errors():
            self._handle = self._nbd.NBD()
            self._handle.add_meta_context(self._nbd.CONTEXT_BASE_ALLOCATION)
            connect(self._handle)
            self.size: int = self._handle.get_size()
            self._socket = socket.socket(fileno=os.dup(self._handle.aio_get_fd()))

    @classmethod
    def of_socket(cls, server: socket.socket, export: str) -> NbdDisk:
        """Take over a connected socket."""

        def connect(handle: Any) -> None:
            handle.set_export_name(export)
            handle.connect_socket(server.detach())

        return cls(connect)

    @classmethod
    def of_qcow2(cls, path: Path) -> NbdDisk:
        """Read a guest's disk with the image under it. No lock is taken, so the guest can start meanwhile."""
        node = {"driver": "qcow2", "force-share": True, "file": {"driver": "file", "filename": str(path)}}
        command = ["qemu-nbd", "--read-only", "--format=qcow2", f"json:{json.dumps(node)}"]  # it exits with its client
        return cls(lambda handle: handle.connect_systemd_socket_activation(command))

    def extents(self, progress: Progress) -> list[Extent]:
        """Return the whole clusters that may hold anything but zeros."""
        extents: list[Extent] = []
        position = 0

        def add(context: str, offset: int, lengths_and_flags: Sequence[int], error: object) -> int:
            nonlocal position
            for length, flags in zip(lengths_and_flags[::2], lengths_and_flags[1::2], strict=True):
                if not flags & self._nbd.STATE_ZERO:
                    add_clusters(extents, position, position + length)
                position += length
            return 0

        while position < self.size:
            with self._errors():
                self._handle.block_status(min(self.size - position, _STATUS_BYTES), position, add)
            progress(100 * position // self.size)
        return extents

    def seek(self, offset: int) -> None:
        self._position = offset

    def read(self, size: int) -> bytes:
        with self._errors():
            data = bytes(self._handle.pread(min(size, self.size - self._position), self._position))
        self._position += len(data)
        return data

    def close(self) -> None:
        with suppress(OSError), self._socket:
            self._socket.shutdown(socket.SHUT_RDWR)
        # With the last reference to the old handle, libnbd waits for its qemu-nbd. A new one refuses every request.
        self._handle = self._nbd.NBD()

    @contextmanager
    def _errors(self) -> Iterator[None]:
        try:
            yield
        except self._nbd.Error as error:
            raise OSError(error.string) from None
