"""Decides what a recovery takes on a joined host's word, and which disks can be recovered without a choice. Pure."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass

from jetbridge.model.disk import DiskKind, UnusedDisk
from jetbridge.model.server import PowerState, Server


@dataclass(frozen=True)
class Review:
    """``unverified`` is shown to the administrator. Each of ``risks`` also needs their consent."""

    unverified: tuple[str, ...] = ()
    risks: tuple[str, ...] = ()

    def __add__(self, other: Review) -> Review:
        return Review((*self.unverified, *other.unverified), (*self.risks, *other.risks))


def review_volume(disk: UnusedDisk, others: Sequence[UnusedDisk], *, is_recorded: bool) -> Review:
    """Review a lost volume. With ``is_recorded``, the database has an empty volume of this ID that has no host yet."""
    assert disk.volume is not None
    subject = f"volume {disk.id} of host {disk.host}"
    risks = [
        f"{subject} takes the ID of a volume that host {each.host} also has"
        for each in others
        if (each.kind, each.id) == (disk.kind, disk.id) and each.host != disk.host
    ]
    if is_recorded and disk.joined:
        risks.append(f"{subject} becomes the content of a volume that the database has as empty")
    return Review(
        (f"volume {disk.id} has {disk.volume.size_gb} GiB and belongs to project {disk.volume.project_id}",),
        tuple(risks),
    )


def review_folder(
    disk: UnusedDisk, server: Server | None, others: Sequence[UnusedDisk], private_images: Mapping[str, str]
) -> Review:
    """Review a guest folder. ``server`` is the one that it names, if the database has it and no other was chosen.

    ``private_images`` has the project of each image that only the host says the disk needs.
    """
    if not disk.joined:
        return Review()
    risks = [
        f"host {disk.host} can get image {image}, which belongs to project {project}"
        for image, project in private_images.items()
    ]
    # A signature does not help here: a host can keep the description of a server that has left it.
    if server is not None and server.host not in (None, disk.host):
        risks.append(f"the disk of host {disk.host} replaces that of server {server.uuid} on host {server.host}")
    elif server is not None and server.host is None and (server.shelved_image or server.flavor.volume_backed):
        risks.append(f"the disk of host {disk.host} replaces that of the shelved server {server.uuid}")
    elif server is not None and server.launched_at is None and not disk.signed:
        risks.append(f"the disk of host {disk.host} becomes that of server {server.uuid}, which has never run")
    risks += [
        f"the disk of host {disk.host} takes server {disk.server}, whose guest is on host {each.host}"
        for each in others
        if each.server == disk.server and each.guest and each.host != disk.host
    ]
    return Review(() if disk.signed else (_claims(disk),), tuple(risks))


def _claims(disk: UnusedDisk) -> str:
    if (note := disk.note) is None:
        return f"disk {disk.id} belongs to server {disk.server}"
    flavor, networks = note.spec["flavor"], ", ".join(each.network_id for each in note.nics) or "none"
    return (
        f"disk {disk.id} is server {note.name} ({disk.server}) of project {note.project_id}, with flavor {flavor['name']}"
        f" ({flavor['vcpus']} vCPUs, {flavor['memory_mb']} MiB) and the networks: {networks}"
    )


def latest(disks: Sequence[UnusedDisk], servers: Mapping[str, Server], deleted: Collection[str]) -> list[UnusedDisk]:
    """Return the disks that are clearly the ones last in use. Any other could replace newer data."""
    rivals = defaultdict(list)
    for disk in disks:
        if disk.kind is not DiskKind.RETAINED:
            rivals[disk.server or disk.id].append(disk)
    chosen = []
    for key, found in rivals.items():
        disk, *more = [each for each in found if each.guest] or found
        if not more and key not in deleted and (disk.server is None or _is_newer(disk, servers.get(key))):
            chosen.append(disk)
    return chosen


def _is_newer(disk: UnusedDisk, server: Server | None) -> bool:
    if server is None:
        return disk.note is not None
    if server.host is None:
        return bool(disk.guest) or disk.kind is DiskKind.SHELVED or server.shelved_image is None
    return server.power_state is PowerState.NOSTATE or (server.host == disk.host and bool(disk.guest))
