"""Reads standard input and writes standard output from an event loop."""

from __future__ import annotations

import asyncio
import os
import sys
import threading
from collections.abc import Awaitable, Callable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from functools import partial

CHUNK = 256 * 1024
PIPE_BYTES = 1024 * 1024
"""A larger pipe yields fewer and larger messages."""

Read = Callable[[], Awaitable[bytes]]
"""Returns no bytes at the end of the input."""
Write = Callable[[bytes], Awaitable[None]]


@contextmanager
def standard_streams() -> Iterator[tuple[Read, Write]]:
    if sys.platform == "win32":  # it cannot poll a pipe
        yield _read_in_thread(0), lambda data: asyncio.to_thread(_write_blocking, 1, data)
    else:
        import fcntl

        with ExitStack() as restore:
            for descriptor in (0, 1):
                restore.callback(os.set_blocking, descriptor, os.get_blocking(descriptor))
                os.set_blocking(descriptor, False)
                with suppress(OSError, AttributeError):  # not a pipe, or not Linux
                    fcntl.fcntl(descriptor, fcntl.F_SETPIPE_SZ, PIPE_BYTES)
            yield partial(_read, 0), partial(_write, 1)


def _read_in_thread(descriptor: int) -> Read:
    """The thread is a daemon, because nothing can cancel its read when the guest closes the connection."""
    loop = asyncio.get_running_loop()
    chunks: asyncio.Queue[bytes] = asyncio.Queue()
    free_places = threading.Semaphore(4)

    def pump() -> None:
        with suppress(RuntimeError):  # the loop has ended
            with suppress(OSError):
                while data := os.read(descriptor, CHUNK):
                    free_places.acquire()
                    loop.call_soon_threadsafe(chunks.put_nowait, data)
            loop.call_soon_threadsafe(chunks.put_nowait, b"")

    async def read() -> bytes:
        data = await chunks.get()
        free_places.release()
        return data

    threading.Thread(target=pump, daemon=True).start()
    return read


def _write_blocking(descriptor: int, data: bytes) -> None:
    unsent = memoryview(data)
    while unsent:
        unsent = unsent[os.write(descriptor, unsent) :]


async def _read(descriptor: int) -> bytes:
    loop = asyncio.get_running_loop()
    while True:
        with suppress(BlockingIOError):
            return os.read(descriptor, CHUNK)
        await _ready(descriptor, loop.add_reader, loop.remove_reader)


async def _write(descriptor: int, data: bytes) -> None:
    loop, unsent = asyncio.get_running_loop(), memoryview(data)
    while True:
        with suppress(BlockingIOError):
            unsent = unsent[os.write(descriptor, unsent) :]
        if not unsent:
            return
        await _ready(descriptor, loop.add_writer, loop.remove_writer)


async def _ready(
    descriptor: int, watch: Callable[[int, Callable[[], None]], None], unwatch: Callable[[int], bool]
) -> None:
    event = asyncio.Event()
    watch(descriptor, event.set)
    try:
        await event.wait()
    finally:
        unwatch(descriptor)
