"""Which unused disk is meant, and whether it may be recovered or discarded."""

from __future__ import annotations

from collections.abc import Collection, Iterable

from jetbridge.errors import Conflict, NotFound
from jetbridge.model.disk import DiskKind, UnusedDisk
from jetbridge.model.recovery import Review, VolumeFile


def deduplicated(disks: list[UnusedDisk]) -> list[UnusedDisk]:
    """List each folder once, although all hosts on shared storage report it. Prefer the host that runs its guest.

    A joined host cannot hide another host's guest by reporting the same storage.
    """
    ranked = sorted(disks, key=lambda disk: (disk.guest is not None, disk.guest != "shutoff"))
    chosen = {(disk.storage, disk.id, disk.server): disk for disk in ranked}
    return [
        disk
        for disk in disks
        if (best := chosen[disk.storage, disk.id, disk.server]) is disk or disk.volume or (best.joined and disk.guest)
    ]


def named(disks: Iterable[UnusedDisk], disk_id: str, host: str | None) -> UnusedDisk:
    """Return the one disk with this ID. ``host`` is the one that the listing is limited to."""
    found = [disk for disk in disks if disk.id == disk_id]
    found = [disk for disk in found if disk.host is None] or found  # a host must not hide an image by taking its ID
    if not found:
        raise NotFound(f"There is no unused disk {disk_id}{f' on host {host}' if host else ''}. See `jetbridge disks`.")
    if len(found) > 1:
        raise Conflict(f"Hosts {', '.join(str(disk.host) for disk in found)} each have a disk {disk_id}. Add --host.")
    return found[0]


def is_other_copy(disk: UnusedDisk) -> bool:
    return disk.kind is DiskKind.VOLUME_COPY or (disk.volume is not None and disk.volume.recorded_host is not None)


def require_consent(disk: UnusedDisk, review: Review, accepted: Collection[str]) -> None:
    if risks := [each for each in review.risks if each not in accepted]:
        raise Conflict(
            f"Disk {disk.id} needs your consent: {'; '.join(risks)}. If you trust the host, run"
            f" `jetbridge disks recover {disk.id} --host {disk.host}`, which asks."
        )


def require_none_moved(disk: UnusedDisk, unused: list[UnusedDisk]) -> None:
    """Raise ``Conflict`` if the database has one of the guest's volumes on the host that it has left."""
    for each in unused:
        if is_other_copy(each) and each.host == disk.host and each.id in disk.volumes:
            raise Conflict(
                f"Volume {each.id} has moved with disk {disk.id}. Recover it first, or run `jetbridge adopt`."
            )


def require_no_writer(disk: UnusedDisk, recorded: VolumeFile | None, owner: str | None, *, may_return: bool) -> None:
    """Raise ``Conflict`` if a guest could go on writing to the ``recorded`` file, which host ``owner`` has.

    ``recorded`` is None if that host is down. With ``may_return``, it is neither removed nor forced down.
    """
    if recorded is VolumeFile.IN_USE:
        raise Conflict(f"Volume {disk.volume_id} may be in use on host {owner}. Stop its server, and retry.")
    if recorded is None and may_return:
        raise Conflict(
            f"Volume {disk.volume_id} is on host {owner}, which is down. Retry when it is back, or power it off and run:"
            f" openstack compute service set --down {owner} nova-compute"
        )


def require_spare(disk: UnusedDisk, recorded: VolumeFile | None) -> None:
    """Raise ``Conflict`` for a file that may be its volume's only one."""
    if disk.kind is DiskKind.VOLUME and recorded in (None, VolumeFile.MISSING):
        raise Conflict(f"Disk {disk.id} is a volume. Recover it, and then run `openstack volume delete {disk.id}`.")
