"""Whether a server that is recovered from a disk runs, and which volumes and CDs it gets."""

from __future__ import annotations

from dataclasses import dataclass, replace

from jetbridge.errors import Conflict
from jetbridge.model.adoption import Goal
from jetbridge.model.cds import Cds
from jetbridge.model.disk import DiskKind, UnusedDisk
from jetbridge.model.footprint import releases_on_stop, wants_devices
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server import Server, VmState

RUNNING = ("running", "paused")


@dataclass(frozen=True)
class GuestVolume:
    """A volume that a guest's definition names. ``holders`` are the servers that it is attached to."""

    id: str
    project_id: str
    host: str | None
    is_available: bool
    holders: frozenset[str] = frozenset()


def is_to_run(disk: UnusedDisk, server: Server, adoption_goal: Goal | None) -> bool:
    """An adoption knows whether the guest ran, also after a failed attempt has removed it."""
    if disk.guest in RUNNING:
        return True
    if disk.kind is DiskKind.LOST and adoption_goal is not None:
        return adoption_goal.runs and disk.guest is None
    return server.vm_state in (VmState.ACTIVE, VmState.PAUSED) or (disk.guest is None and server.host is None)


def was_released(disk: UnusedDisk, spec: RequestSpec) -> bool:
    """Released servers can outnumber the host's GPUs, so they must not claim any."""
    return (
        disk.guest == "shutoff" and not disk.has_devices and (wants_devices(spec) or releases_on_stop(spec.full_flavor))
    )


def trusted_cds(disk: UnusedDisk, spec: RequestSpec) -> Cds:
    """A joined host's word alone gets it no image, so those drives are empty. The server's own image is reviewed."""
    images = (each if disk.verified or each == spec.image_ref else None for each in spec.cds.images)
    return replace(spec.cds, images=tuple(images))


def require_attachable(volume: GuestVolume, disk: UnusedDisk, server: Server) -> None:
    """Raise ``Conflict`` unless the server may have the volume. A guest's definition cannot claim any other."""
    if volume.holders == {server.uuid}:  # Cinder has outlived the database
        return
    if volume.project_id != server.project_id or volume.host != disk.host:
        raise Conflict(f"Volume {volume.id} belongs to another project, or is not stored on host {disk.host}.")
    if not volume.is_available:
        state = f"attached to server {min(volume.holders)}" if volume.holders else "not available"
        raise Conflict(f"Volume {volume.id} is {state}.")
