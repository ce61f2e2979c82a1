"""Decides what a recovery takes on a joined host's word, and which disks can be recovered without a choice. Pure."""

from __future__ import annotations

import enum
from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass

from jetbridge.model.disk import DiskKind, UnusedDisk
from jetbridge.model.server import PowerState, Server


class VolumeFile(enum.StrEnum):
    """The state of a volume's active file on one host."""

    MISSING = "missing"
    IDLE = "idle"
    IN_USE = "in-use"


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


def review_other_copy(disk: UnusedDisk, recorded: VolumeFile | None) -> Review:
    """Review a file that would replace a volume's recorded one. ``recorded`` is None if that one's host is down."""
    assert disk.volume is not None
    volume, owner = f"volume {disk.volume_id}", disk.volume.recorded_host
    if disk.kind is DiskKind.VOLUME_COPY:
        risk = f"{volume} loses what was written to it since its copy on host {disk.host} was set aside"
    elif recorded is not VolumeFile.MISSING:
        risk = f"the file of host {disk.host} replaces that of {volume} on host {owner}, which may be newer"
    elif not disk.verified:
        risk = f"only host {disk.host} says that {volume} has moved there"
    else:
        return Review()
    return Review(risks=(risk,))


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
        + "".join(f"; security group {each.name} has {len(each.rules)} rules" for each in note.groups)
    )


def latest(
    disks: Sequence[UnusedDisk],
    servers: Mapping[str, Server],
    deleted: Collection[str],
    *,
    intact_volumes: Collection[str] = (),
    down_hosts: Collection[str] = (),
) -> list[UnusedDisk]:
    """Return the disks that are clearly the ones last in use. Any other could replace newer data.

    ``intact_volumes`` still have their file on the host that the database names.
    """
    rivals = defaultdict(list)
    for disk in _of_living_servers(disks, servers):
        if disk.kind not in (DiskKind.RETAINED, DiskKind.VOLUME_COPY) and disk.id not in intact_volumes:
            rivals[disk.server or disk.id].append(disk)
    chosen = []
    for key, found in rivals.items():
        disk, *more = [each for each in found if each.guest] or found
        if not more and key not in deleted and (disk.server is None or _is_newer(disk, servers.get(key), down_hosts)):
            chosen.append(disk)
    return chosen


def _of_living_servers(disks: Sequence[UnusedDisk], servers: Mapping[str, Server]) -> list[UnusedDisk]:
    return [disk for disk in disks if disk.server in servers or not disk.is_of_deleted_server]


def _is_newer(disk: UnusedDisk, server: Server | None, down_hosts: Collection[str]) -> bool:
    if server is None:
        return disk.note is not None
    if server.host is None:
        return bool(disk.guest) or disk.kind is DiskKind.SHELVED or server.shelved_image is None
    if server.power_state is PowerState.NOSTATE or (bool(disk.guest) and server.host in (disk.host, *down_hosts)):
        return True
    return disk.guest in ("running", "paused") and server.power_state is PowerState.SHUTDOWN  # an unconfirmed move
