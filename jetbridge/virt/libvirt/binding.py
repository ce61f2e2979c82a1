"""Loads the optional libvirt binding and starts its process-wide event loop."""

from __future__ import annotations

import importlib
import logging
import threading
from typing import Any

from jetbridge.errors import HypervisorUnavailable

logger = logging.getLogger(__name__)

# libvirt has one event loop and one error handler per process, so this state is module-wide.
_lock = threading.Lock()
_loop: EventLoop | None = None
_users = 0


def load_binding(uri: str) -> Any:
    """Import the ``libvirt`` module. This is deferred so that simulated fleets run without it.

    Raises ``HypervisorUnavailable`` saying what to install.
    """
    try:
        return importlib.import_module("libvirt")
    except ImportError as error:
        raise HypervisorUnavailable(
            uri=uri,
            reason=f"Python's libvirt binding is missing ({error})",
            fix="install libvirt-daemon-system, qemu-system-x86, libvirt-dev"
            " and pkg-config, then `pip install libvirt-python==$(pkg-config --modversion libvirt)` into this Python's"
            " environment; or simulate hosts with --fleet",
        ) from None


class EventLoop:
    """A thread that runs libvirt's default event loop, which delivers events and detects dead connections."""

    def __init__(self, libvirt: Any) -> None:
        self._libvirt = libvirt
        libvirt.virEventRegisterDefaultImpl()  # has to come before the first connection
        libvirt.registerErrorHandler(lambda _context, _error: None, None)  # otherwise libvirt also prints every error
        self._stopping = threading.Event()
        self._thread: threading.Thread | None = None
        # A disabled timer. ``stop`` fires it to wake the loop, which otherwise sleeps until an event.
        self._waker = libvirt.virEventAddTimeout(-1, lambda _timer, _opaque: None, None)

    def start(self) -> None:
        self._stopping.clear()
        self._libvirt.virEventUpdateTimeout(self._waker, -1)
        self._thread = threading.Thread(target=self._run, name="libvirt-events", daemon=True)
        self._thread.start()

    def stop(self) -> None:
        self._stopping.set()
        self._libvirt.virEventUpdateTimeout(self._waker, 0)
        thread = self._thread
        if thread is not None and thread is not threading.current_thread():
            thread.join(5)  # a hung listener must not block the caller

    def _run(self) -> None:
        while not self._stopping.is_set():
            try:
                self._libvirt.virEventRunDefaultImpl()
            except self._libvirt.libvirtError as error:
                logger.error("libvirt's event loop: %s", error)
                self._stopping.wait(1)


def acquire_loop(libvirt: Any) -> None:
    """Start the event loop if needed. It runs until every call is matched by ``release_loop``."""
    global _loop, _users
    with _lock:
        if _loop is None:
            _loop = EventLoop(libvirt)
        if _users == 0:
            _loop.start()
        _users += 1


def release_loop() -> None:
    global _users
    with _lock:
        _users -= 1
        if _users == 0 and _loop is not None:
            _loop.stop()
