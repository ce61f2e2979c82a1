"""Powers a domain off, and waits until its QEMU process has gone."""

from __future__ import annotations

import threading
import time

from jetbridge.errors import CallStillRunning, HypervisorError
from jetbridge.model.timeouts import DESTROY_SECONDS, pinning_seconds
from jetbridge.virt.connection import HypervisorConnection
from jetbridge.virt.guest.definition import memory_of

RETRY_SECONDS = 0.5


def destroy(connection: HypervisorConnection, name: str, stopping: threading.Event | None = None) -> None:
    """Destroy the domain. Raises ``HypervisorError`` if the process outlasts the timeout, or once ``stopping`` is set.

    A killed QEMU keeps its devices while the kernel unpins its memory, and libvirt waits for that less than a minute.
    It then counts the domain as running until a later destroy succeeds.
    """
    began, stopping = time.monotonic(), stopping or threading.Event()
    while True:
        try:
            connection.destroy_domain(name)
        except HypervisorError as error:
            if not _is_still_exiting(error):
                raise
            seconds = DESTROY_SECONDS + pinning_seconds(memory_of(connection.domain_xml(name)).size_mb)
            if time.monotonic() - began > seconds or stopping.wait(RETRY_SECONDS):
                raise
        else:
            return


def _is_still_exiting(error: HypervisorError) -> bool:
    has_libvirt_given_up = "Failed to terminate process" in error.cause and "with SIGKILL" in error.cause
    return has_libvirt_given_up or isinstance(error, CallStillRunning)
