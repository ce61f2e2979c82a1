"""The host that gets a restore's data, and what the restored server claims there."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from jetbridge.errors import Conflict
from jetbridge.model.footprint import data_only, keeps_drive, reduced, reduced_like, restored
from jetbridge.model.local_volume import LocalVolume
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server import Footprint, Server
from jetbridge.pci.device import Condition, PciDevice
from jetbridge.pci.used import is_drive


@dataclass(frozen=True)
class Hosts:
    """``usable`` are not forced down. ``with_new_folder`` have another folder for volumes than the recorded one."""

    usable: frozenset[str]
    disabled: frozenset[str] = frozenset()
    with_new_folder: frozenset[str] = frozenset()


def homeless(volumes: Mapping[str, LocalVolume], hosts: Hosts) -> list[LocalVolume]:
    """Return the volumes that are new, or whose host is lost."""
    return [each for each in volumes.values() if each.host not in hosts.usable]


def placed(volumes: Mapping[str, LocalVolume], hosts: Hosts, new_host: str | None) -> dict[str, LocalVolume]:
    """Return the volumes with their hosts. The homeless ones all go to ``new_host``, as a server needs them together."""
    return {key: each if each.host in hosts.usable else replace(each, host=new_host) for key, each in volumes.items()}


def require_one_enabled(hosts: Hosts) -> None:
    if hosts.usable and hosts.usable <= hosts.disabled:
        raise Conflict(
            "Every remaining host is disabled. Enable one, and repeat the restore: openstack compute service set"
            f" --enable {min(hosts.usable)} nova-compute"
        )


def last_resort(hosts: Hosts) -> str | None:
    """Return a host for when none has room. A new machine can store no volume until the first has been restored there."""
    return min(hosts.usable & hosts.with_new_folder, default=None)


def require_usable(host: str, hosts: Hosts) -> None:
    if host not in hosts.usable:
        raise Conflict(f"The only host, {host}, is forced down. Bring it up, or add a host.")


def released_on_own_host(
    server: Server, spec: RequestSpec, held: RequestSpec, devices: Sequence[PciDevice]
) -> RequestSpec:
    """Reduce ``spec`` to the server's disks and passed drives. ``held`` and ``devices`` are what it claims now."""
    drives = [each for each in devices if is_drive(each.extra_info.get("class"))]
    if any(each.condition is Condition.LOST for each in drives):
        held = reduced(restored(held), Footprint.DISKS_ONLY, ())
    elif not server.is_released:
        held = reduced(held, Footprint.DISKS_ONLY, {str(each.request_id) for each in drives})
    return replace(reduced_like(spec, Footprint.DISKS_ONLY, held), force_host=server.host)


def requests_to_try(released: RequestSpec, upload_host: str | None) -> list[RequestSpec]:
    """Return the best request first: with its ports' devices and the server's rules, and then with its data alone.

    The server leaves its own host only for lack of space, and never if a drive there would then be erased.
    """
    choices = [released, data_only(released)]
    if released.force_host is not None and not keeps_drive(released):
        return choices + [replace(each, force_host=None) for each in choices]
    if upload_host is not None:  # there, its disks need no copy
        return [replace(each, force_host=host) for each in choices for host in (upload_host, None)]
    return choices
