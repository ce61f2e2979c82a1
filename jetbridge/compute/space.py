"""Keeps copies from filling the host's disk, and reports its free space."""

from __future__ import annotations

import logging
from collections.abc import Iterator
from contextlib import contextmanager

from jetbridge.compute import kept_disks
from jetbridge.compute.host import AgentHost
from jetbridge.db import compute_nodes, host_space
from jetbridge.errors import HypervisorError, JetbridgeError
from jetbridge.model.space import Space
from jetbridge.virt.storage import HostPath

logger = logging.getLogger(__name__)

SNAPSHOT = "copying the disk to an image"

_REPORTED_CHANGE = 0.02
"""Free space is stored again only after it changes by this fraction, so that an idle host writes nothing."""


def require(host: AgentHost, operation: str, needed: int, folder: HostPath | None = None) -> None:
    """Raise ``HypervisorError`` unless ``needed`` bytes fit above the reserve.

    ``folder`` defaults to the guest folders' root. The disks of deleted servers yield first.
    """
    kept_disks.make_room(host, needed, folder)
    if refusal := _measure(host, folder).refusal(needed):
        raise HypervisorError(operation=operation, host=host.name, reason=refusal)


@contextmanager
def copying(host: AgentHost, operation: str, needed: int) -> Iterator[None]:
    """Wrap a copy into a guest folder. Wait for copies that may need the same space, then raise as ``require`` does.

    Bytes that a running copy has written count twice, so a copy that does not fit waits instead of failing. Copies
    must not be nested.
    """
    with host.copy_ended:
        host.copy_ended.wait_for(lambda: not host.copies or not _measure(host).refusal(sum(host.copies) + needed))
        host.copies.append(needed)
    try:
        require(host, operation, needed)
        yield
    finally:
        with host.copy_ended:
            host.copies.remove(needed)
            host.copy_ended.notify_all()


def snapshot_bytes(host: AgentHost, folder: str, *, live: bool) -> int:
    """Return the space that a snapshot needs beside the disk. Raises ``HypervisorError`` if a separate image folder is full.

    A snapshot is staged next to the disk and then uploaded. A live one is converted from a temporary backup.
    """
    size, upload_folder = host.connection.disks.standalone_size(folder), host.image_files.upload_folder()
    same_file_system = upload_folder is not None and host.connection.folders.shares_file_system(upload_folder)
    if upload_folder is not None and not same_file_system:
        require(host, SNAPSHOT, size, upload_folder)
    return 2 * size if live or same_file_system else size


def report(host: AgentHost) -> None:
    """Store the free space. A failure is only logged, so that the periodic pass can still resume paused guests."""
    try:
        current = _measure(host)
        with host.database.read() as conn:
            stored = host_space.by_host(conn, host.name).get(host.name)
        if stored is None or _differs(stored, current):
            host.database.write(lambda conn: host_space.save(conn, compute_nodes.of_host(conn, host.name).id, current))
    except JetbridgeError as error:
        logger.warning("Could not report the free space of host %s; will retry: %s", host.name, error)


def _differs(stored: Space, current: Space) -> bool:
    settings = [(each.path, each.total, each.reserve, each.is_low) for each in (stored, current)]
    return settings[0] != settings[1] or abs(current.free - stored.free) > stored.free * _REPORTED_CHANGE


def _measure(host: AgentHost, folder: HostPath | None = None) -> Space:
    return host.connection.folders.space(host.settings.min_free_disk_mb, folder)
