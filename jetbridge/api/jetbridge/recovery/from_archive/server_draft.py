"""Makes a server's record fit the archive that it is restored from, and finds a claim that needs only disk space."""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import datetime

from jetbridge.api.call import Call
from jetbridge.api.compute.block_devices import boot_device, node_of
from jetbridge.api.compute.fit_check import fits_now
from jetbridge.api.compute.server_workflows import next_spec
from jetbridge.api.jetbridge.recovery.from_archive import import_plan
from jetbridge.db import (
    backups,
    block_devices,
    flavors,
    pci_devices,
    request_specs,
    restores,
    servers,
    services,
    volumes,
)
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict, Forbidden, Invalid, NotFound, NotSupported
from jetbridge.extra_specs.resolve import stored_settings
from jetbridge.formats import archive
from jetbridge.model import hardware_version
from jetbridge.model.backup import Kind, Record
from jetbridge.model.firmware import recorded, with_firmware, with_property
from jetbridge.model.flavor import Flavor
from jetbridge.model.footprint import data_only, keeps_drive, reduced, reduced_like, restored
from jetbridge.model.guest_names import default_hostname
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.security_group import default_group_id
from jetbridge.model.server import Footprint, PowerState, Server, VmState
from jetbridge.model.space import GIB
from jetbridge.model.workflow import ACTIONS
from jetbridge.network.embedded import mac_address
from jetbridge.network.groups import ensure_default
from jetbridge.network.nics import nic_of
from jetbridge.pci.device import Condition
from jetbridge.pci.used import is_drive
from jetbridge.steps.export_manifest import FIRMWARE_FLAVOR_KEYS
from jetbridge.volume.slots import data_device

_MAX_SIZE = 2**31 - 1  # of the database's columns


@dataclass(frozen=True)
class Draft:
    """A server as it is to be restored. ``spec`` is its full request. With ``is_new``, the database lacks it.

    ``upload_host`` has received the disks of a server that has no host yet.
    """

    server: Server
    spec: RequestSpec
    is_new: bool = False
    warnings: tuple[str, ...] = ()
    keypair: dict[str, str] | None = None
    upload_host: str | None = None


def of_record(call: Call, server: Server, manifest: archive.Manifest, *, is_newer: bool, has_system: bool) -> Draft:
    """``is_newer`` says that the archive is newer than the record, and ``has_system`` that its boot disk is restored."""
    with call.services.database.read() as conn:
        stored = restored(request_specs.get(conn, server.uuid))
    if has_system:
        stored = with_firmware(stored, recorded(manifest.properties))
    flavor = _saved_flavor(call, manifest, server.flavor) if is_newer else server.flavor
    properties = _properties(manifest, flavor, stored.image_properties) if has_system else stored.image_properties
    warnings: tuple[str, ...] = ()
    if (flavor, properties) != (server.flavor, stored.image_properties):
        try:
            wanted = replace(stored, image_properties=properties)
            return Draft(server, restored(next_spec(call, server, wanted, flavor=_holding(flavor, manifest))))
        except (Invalid, NotFound, Forbidden, NotSupported) as error:
            warnings = (f"It keeps the recorded flavor {server.flavor.name} and image properties. {error.message}",)
    spec = restored(next_spec(call, server, stored))
    return Draft(server, replace(spec, flavor=_holding(spec.flavor, manifest)), warnings=warnings)


def of_archive(call: Call, uuid: str, manifest: archive.Manifest, project: str, user: str) -> Draft:
    """Describe a server that was created after the database's backup. It is shelved until it has its disks."""
    member = replace(call.context, project=project, user=user, roles=frozenset({"member", "reader"}))
    nics, warnings = import_plan.saved_nics(replace(call, context=member, caller=call.context), manifest)
    described, now = import_plan.saved_description(manifest), utcnow()
    flavor = _holding(_saved_flavor(call, manifest, None), manifest)
    image_ref = None if flavor.volume_backed else call.services.new_id()  # like one whose image has been deleted
    server = Server(
        id=0,
        uuid=uuid,
        display_name=described.name,
        display_description=described.description,
        hostname=described.hostname or default_hostname(described.name, uuid),
        project_id=project,
        user_id=user,
        vm_state=VmState.SHELVED_OFFLOADED,
        task_state=None,
        power_state=PowerState.SHUTDOWN,
        flavor=flavor,
        image_ref=image_ref,
        created_at=_saved_at(manifest, now),  # a later restore takes an earlier backup for a misdated one
        launched_at=now,
        config_drive=True,
        reservation_id=f"r-{uuid[:8]}",
        metadata=described.metadata,
        tags=described.tags,
        # These are the addresses that its NICs got at its creation, so the guest's network settings still apply.
        networks=tuple(nic_of(nic, mac_address(f"{uuid}-{number}"), None) for number, nic in enumerate(nics)),
        request_id=call.context.request_id,
    )
    blank = RequestSpec(uuid, project, flavor, image_ref, _properties(manifest, flavor, {}))
    try:
        spec = next_spec(call, server, blank, flavor=flavor)
    except (Invalid, NotFound, Forbidden, NotSupported) as error:
        warnings += (f"Its flavor has no extra specs, and so no devices. Give it another. {error.message}",)
        flavor = replace(flavor, extra_specs={})
        spec = next_spec(
            call, server, replace(blank, image_properties=_properties(manifest, flavor, {})), flavor=flavor
        )
    return Draft(replace(server, flavor=flavor), spec, is_new=True, warnings=warnings)


def _saved_at(manifest: archive.Manifest, now: datetime) -> datetime:
    with suppress(ValueError):
        return min(datetime.strptime(manifest.created_at, "%Y-%m-%dT%H:%M:%SZ"), now)
    return now


def _saved_flavor(call: Call, manifest: archive.Manifest, own: Flavor | None) -> Flavor:
    """Return the archive's flavor. The database lacks one that was created after its backup."""
    saved = manifest.flavor
    with call.services.database.read() as conn:
        listed = flavors.find(conn, is_public=None, project_id=None, include_disabled=True)
    sizes = (saved.vcpus, saved.memory_mb, saved.ephemeral_gb)
    for each in filter(None, (own, *listed)):
        if (each.name, each.vcpus, each.memory_mb, each.ephemeral_gb) == (saved.name, *sizes):
            flavor = each
            break
    else:
        if max(*sizes, saved.root_gb) > _MAX_SIZE or not (saved.vcpus and saved.memory_mb and len(saved.name) < 256):
            raise Invalid("The archive's flavor is invalid. Nothing was restored.")
        flavor = Flavor(0, saved.name, saved.name, *sizes[:2], saved.root_gb, sizes[2], extra_specs=saved.extra_specs)
    if flavor is own:
        return own
    if manifest.file("root") is None:
        return replace(flavor, volume_backed=True)
    return flavor if flavor.root_gb else replace(flavor, image_gb=saved.root_gb)


def _holding(flavor: Flavor, manifest: archive.Manifest) -> Flavor:
    """Return the flavor with disks that hold those of the archive."""
    disks = (manifest.file("root"), manifest.file("ephemeral"))
    root_gb, ephemeral_gb = (-(-each.virtual_size // GIB) if each else 0 for each in disks)
    if max(root_gb, ephemeral_gb) > _MAX_SIZE:
        raise Invalid("The archive's disks are larger than a server's can be. Nothing was restored.")
    return replace(flavor.grown_to(root_gb), ephemeral_gb=max(flavor.ephemeral_gb, ephemeral_gb))


def _properties(manifest: archive.Manifest, flavor: Flavor, stored: Mapping[str, str]) -> dict[str, str]:
    """Return the image properties with those that the saved system needs. They differ after a rebuild."""
    from_flavor = {name for key, name in FIRMWARE_FLAVOR_KEYS.items() if key in flavor.extra_specs}

    def is_of_system(name: str) -> bool:
        return bool(import_plan.GUEST_PROPERTY.fullmatch(name)) and name not in from_flavor

    kept = {name: value for name, value in stored.items() if not is_of_system(name)}
    saved = {name: value for name, value in manifest.properties.items() if is_of_system(name)}
    return with_property(kept | saved, recorded(manifest.properties))


def store(
    call: Call, draft: Draft, newer: archive.Manifest | None, attach: Mapping[str, archive.Member], conn: Connection
) -> None:
    """Store what the recovery does not: a new record, the volumes to ``attach``, and a ``newer`` archive's hardware."""
    uuid, spec = draft.server.uuid, draft.spec
    if draft.is_new:
        if any(default_group_id(spec.project_id) in nic.security_groups for nic in draft.server.networks):
            ensure_default(conn, spec.project_id)
        servers.create(
            conn, draft.server, pci_requests=spec.pci_requests, numa_topology=spec.numa_topology, keypair=draft.keypair
        )
        request_specs.create(conn, spec)
        remember(conn, uuid, Kind.SERVER)
    server = servers.get(conn, uuid)
    if newer is not None:  # its build may have been unfinished at the database's backup
        version = hardware_version.of_export(newer.properties)
        servers.update(conn, uuid, hardware_version=version, launched_at=server.launched_at or utcnow())
    for volume_id, member in attach.items():
        _attach(call, conn, servers.get(conn, uuid), spec, volume_id, member)


def remember(conn: Connection, key: str, kind: Kind) -> None:
    """Note that a server or volume has backups. Once it is deleted, no restore then takes it for a new one."""
    if backups.find(conn, key) is None:
        backups.save(conn, Record(key, kind, utcnow()))


def _attach(
    call: Call, conn: Connection, server: Server, spec: RequestSpec, volume_id: str, member: archive.Member
) -> None:
    saved, volume = member.volume, volumes.find(conn, volume_id)
    assert saved is not None
    if block_devices.server_of(conn, volume_id) == server.uuid:
        return
    if volume is None or volume.project_id != server.project_id or volume.snapshot_of:
        raise Conflict(f"Volume {volume_id} is not a volume of the server's project.")
    settings, uuid = stored_settings(spec.flavor, spec.image_properties), call.services.new_id()
    if saved.boot:
        for replaced in (each for each in server.volumes if each.boots):
            restores.forget_block_device(conn, server.uuid, replaced)
        device = boot_device(uuid, settings)
    else:
        device = data_device(uuid, spec.flavor, settings, server.volumes, bus=saved.disk_bus)
    device = replace(device, volume_id=volume_id, compute_node_id=node_of(conn, volume.host))
    block_devices.add(conn, server.uuid, [replace(device, delete_on_termination=saved.delete_on_termination)])


def released(call: Call, draft: Draft) -> RequestSpec:
    """Return the request of the released server. If its host is usable, it stays there and keeps its passed drives."""
    server, settings = draft.server, call.services.settings
    with call.services.database.read() as conn:
        agent = services.computes(conn).get(server.host or "")
        if agent is None or agent.disabled or not agent.is_alive(utcnow(), settings.service_down_time):
            return reduced(draft.spec, Footprint.DISKS_ONLY, ())
        held, devices = request_specs.get(conn, server.uuid), pci_devices.of_instance(conn, server.uuid)
    drives = [each for each in devices if is_drive(each.extra_info.get("class"))]
    if any(each.condition is Condition.LOST for each in drives):
        held = reduced(restored(held), Footprint.DISKS_ONLY, ())
    elif not server.is_released:
        held = reduced(held, Footprint.DISKS_ONLY, {str(each.request_id) for each in drives})
    return replace(reduced_like(draft.spec, Footprint.DISKS_ONLY, held), force_host=server.host)


def fitting(call: Call, draft: Draft) -> RequestSpec:
    """Return the first request that fits a host: with its ports' devices and the server's rules, or else its data alone.

    The server leaves its own host only for lack of space, and never if a drive there would then be erased.
    """
    spec = released(call, draft)
    choices = [spec, data_only(spec)]
    if spec.force_host is not None and not keeps_drive(spec):
        choices += [replace(each, force_host=None) for each in choices]
    elif draft.upload_host is not None:  # there, its disks need no copy
        choices = [replace(each, force_host=host) for each in choices for host in (draft.upload_host, None)]
    return next((each for each in choices[:-1] if fits_now(call, draft.server, ACTIONS["recovery"], each)), choices[-1])
