"""Validates ``POST /servers`` completely, then stores the new servers.

Device requests are built once, so the request spec, the instance and the devices share their ids.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from jetbridge.accelerator.bindings import requested_profiles
from jetbridge.api.call import Call
from jetbridge.api.compute import block_devices
from jetbridge.api.compute.extra_specs import warn_of_ineffective
from jetbridge.api.compute.flavors import visible_flavor
from jetbridge.api.compute.job_folders import admit_folder
from jetbridge.api.compute.request_assembly import HostNeeds, alias_requests, assemble, host_needs
from jetbridge.api.compute.security_groups import with_groups
from jetbridge.api.compute.server_firmware import prefers_uefi
from jetbridge.api.compute.server_groups import checked_hints, join_group
from jetbridge.api.compute.server_profiles import port_profiles
from jetbridge.api.compute.server_requests import (
    CreateServer,
    NetworkItem,
    NewServer,
    check_new_server,
    counts,
)
from jetbridge.api.compute.server_shares import check_shares
from jetbridge.api.compute.zones import require_zone
from jetbridge.db import compute_nodes, keypairs, needed, request_specs, servers
from jetbridge.db import ports as port_rows
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict, HostNotFound, Invalid, NotFound, PortInUse
from jetbridge.extra_specs.resolve import guest_settings
from jetbridge.model.cds import NO_CDS, Cds
from jetbridge.model.flavor import Flavor
from jetbridge.model.footprint import reduced
from jetbridge.model.guests.load import reports_load
from jetbridge.model.hardware_version import LATEST
from jetbridge.model.image import Image
from jetbridge.model.jobs.job import JobContent, JobTerms
from jetbridge.model.mobility import check_stay_property
from jetbridge.model.networks.guest_names import default_hostname
from jetbridge.model.networks.routed import NETWORK_ID
from jetbridge.model.networks.security_group import default_group_id
from jetbridge.model.operation import Operation
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.reservation import check_reservation_hint
from jetbridge.model.server import Footprint, PowerState, Server, TaskState, VmState
from jetbridge.model.share import requested_shares
from jetbridge.model.time_limit import format_duration, stated_seconds
from jetbridge.model.waiting import WAIT_HINT, check_hint, longest_wait, wait_seconds
from jetbridge.model.workflow import storing
from jetbridge.network.addresses import require_free
from jetbridge.network.embedded import mac_address
from jetbridge.network.floating import require_routed
from jetbridge.network.groups import ensure_default
from jetbridge.network.nics import NicRequest, Requested, ResolvedNic, choose, nic_of, request_of
from jetbridge.pci.flavor import flavor_policy
from jetbridge.pci.request import PciRequest
from jetbridge.quota import disk_growth, objects
from jetbridge.quota import networks as network_quota
from jetbridge.quota import volumes as volume_quota
from jetbridge.quota.resources import METADATA_ITEMS, PORT
from jetbridge.steps import jobs, workflows


@dataclass(frozen=True)
class Destination:
    """The requested destination: a zone, a host, both or neither."""

    zone: str | None = None
    host: str | None = None


@dataclass(frozen=True)
class Plan:
    """The values that all servers of one request share. ``imported`` has the image ids of imported disks, by role."""

    new: NewServer
    flavor: Flavor
    image: Image
    nics: tuple[ResolvedNic, ...]
    destination: Destination
    keypair: dict[str, str] | None
    host_needs: HostNeeds
    hints: dict[str, tuple[str, ...]]
    reservation_id: str
    now: datetime
    volumes: tuple[block_devices.RequestedVolume, ...] = ()
    imported: dict[str, str] | None = None
    cds: Cds = NO_CDS
    hardware_version: int = LATEST
    has_new_efi_loader: bool = False
    job: JobContent | None = None
    stated_seconds: int | None = None
    without_gpus: bool = False


def plan(call: Call, body: CreateServer, grown: Flavor | None = None, unstored: Image | None = None) -> Plan:
    """Validate the request, without changing anything. Raises ``Invalid``, ``NotFound`` or ``Forbidden``.

    ``grown`` is an import's copy of the requested flavor, whose root disk may be larger. ``unstored`` replaces the
    requested image if a restore brings the root disk itself.
    """
    new = body.server
    check_new_server(new, call.version)
    _check_without_gpus(body)
    hints = body.scheduler_hints()
    destination = _destination(call, new)
    with call.services.database.read() as conn:
        flavor = grown or requested_flavor(call, conn, new.flavorRef)
        hints = checked_hints(call, conn, hints)
        check_hint(flavor, hints, call.services.settings.queue_max_wait_hours)
        check_reservation_hint(hints)
        check_shares(conn, call.context.project, hints)
        if destination.zone is not None:
            require_zone(conn, destination.zone, destination.host)
    disks = block_devices.resolve(call, new, flavor, unstored)
    if flavor.root_gb == 0 and not disks.flavor.volume_backed:
        call.require("os_compute_api:servers:create:zero_disk_flavor")
    flavor, image = disks.flavor, disks.image
    if body.job is not None:
        _check_job(call, new, flavor, image)
        admit_folder(call.services, body.job.folder)
        if seconds := longest_wait(flavor, call.services.settings.queue_max_wait_hours):
            hints = {WAIT_HINT: (format_duration(seconds),), **hints}
    nics = with_groups(call, _nics(call, new), [group.name for group in new.security_groups])
    if nics:
        call.require("os_compute_api:servers:create:attach_network")
    return Plan(
        new=new,
        flavor=flavor,
        image=image,
        nics=nics,
        destination=destination,
        keypair=requested_keypair(call, new.key_name),
        host_needs=host_needs(call, flavor, image.properties, nics),
        hints=hints,
        reservation_id=f"r-{call.services.new_id().replace('-', '')[:8]}",
        now=utcnow(),
        volumes=disks.volumes,
        cds=disks.cds,
        has_new_efi_loader=disks.has_new_efi_loader,
        job=_job_content(body, flavor),
        stated_seconds=stated_seconds(body.duration, flavor),
        without_gpus=body.without_gpus,
    )


def _check_without_gpus(body: CreateServer) -> None:
    if not body.without_gpus:
        return
    if body.job is not None:
        raise Invalid("Invalid jetbridge:job with jetbridge:without_gpus: a job gets the GPUs. Submit it afterwards.")
    if body.duration is not None:
        raise Invalid(
            f"Invalid jetbridge:duration {body.duration!r}: a server without its GPUs has no time limit. Leave it out."
        )
    if (count := max(counts(body.server))) > 1:
        raise Invalid(
            f"Invalid jetbridge:without_gpus for {count} servers: each gets a size of its own. Create them one by one."
        )


def _job_content(body: CreateServer, flavor: Flavor) -> JobContent | None:
    if body.job is None:
        return None
    return body.job.content(JobTerms(resume=body.job.resume, stated_seconds=stated_seconds(body.duration, flavor)))


def _check_job(call: Call, new: NewServer, flavor: Flavor, image: Image) -> None:
    call.require("jetbridge:servers:job:run")
    if max(counts(new)) > 1:
        raise Invalid(f"Invalid jetbridge:job for {max(counts(new))} servers: a job runs once. Create one server.")
    if guest_settings(flavor, image.properties).windows or image.disk_format == "iso":
        raise Invalid(
            f"Image {image.name} cannot run a job. Choose a Linux cloud image with cloud-init and systemd,"
            " or leave the job out."
        )


def create(
    call: Call, planned: Plan, record: Callable[[Connection, Server], None] = lambda conn, server: None
) -> tuple[tuple[Server, ...], list[Operation]]:
    """Store as many servers as the quota allows, with their queued builds, in one transaction and in launch order.

    ``record`` stores the caller's own rows for each server.
    Raises ``Invalid`` for an undefined alias, ``Forbidden`` if the image contradicts the flavor, and ``OverQuota``.
    """
    _, sample = draft(call, planned, 0, 1)
    wants_uefi = planned.has_new_efi_loader and prefers_uefi(call.services, sample)
    may_wait = wait_seconds(planned.flavor, planned.hints) > 0

    def write(conn: Connection) -> tuple[tuple[Server, ...], list[Operation]]:
        count = admit(call, conn, planned, sample)
        if any(default_group_id(sample.project_id) in nic.security_groups for nic in planned.nics):
            ensure_default(conn, sample.project_id)
        drafts = [draft(call, planned, index, count) for index in range(count)]
        join_group(call, conn, planned.hints, [server.uuid for server, _ in drafts])
        stored = tuple(
            _store(call, conn, planned, server, replace(spec, prefers_uefi=wants_uefi)) for server, spec in drafts
        )
        for server in stored:
            record(conn, server)
            if planned.job is not None:
                jobs.submit(conn, call.context, server, planned.job)
        return stored, workflows.begin_builds(
            conn,
            call.context,
            stored,
            storing(imported=planned.imported, binds_arqs=bool(requested_profiles(sample))),
            may_wait=may_wait,
        )

    created, builds = call.services.database.write(write)
    warn_of_ineffective(planned.flavor.name, planned.flavor.extra_specs, call.context.request_id, created[0].uuid)
    return created, builds


def admit(call: Call, conn: Connection, planned: Plan, sample: RequestSpec) -> int:
    """Return how many servers the quotas allow, if each holds what ``sample`` asks for. Raises ``OverQuota``."""
    quotas = call.services.quotas
    minimum, maximum = counts(planned.new)
    maximum = min(maximum, objects.SERVERS.admit(conn, call.services.settings, sample.project_id, minimum))
    count = quotas.admit(conn, sample, call.context.user, minimum, maximum)
    disk_growth.admit(conn, call.caller or call.context, sample.project_id, count * planned.flavor.grown_gb)
    new_volumes_gb = [each.source.size_gb for each in planned.volumes if each.source]
    volume_quota.admit_new(conn, call.services.settings, sample.project_id, count * new_volumes_gb)
    if planned.new.metadata:
        check_stay_property(planned.new.metadata)
        quotas.check(conn, call.context, METADATA_ITEMS, len(planned.new.metadata))
    for nic in planned.nics:
        require_unpromised(conn, nic.port.id if nic.port else None, nic.network.id, nic.fixed_ips)
    admit_ports(call, conn, sample.project_id, count * sum(nic.port is None for nic in planned.nics))
    return count


def draft(call: Call, planned: Plan, index: int, count: int) -> tuple[Server, RequestSpec]:
    """Return the record and the request of one of ``count`` servers, without its volumes."""
    requests = alias_requests(call, planned.flavor, planned.image.properties)
    nic_requests = _requests_of_nics(call, planned)
    requests += tuple(request for request in nic_requests if request is not None)
    server = _server(call, planned, index, count, nic_requests)
    base = RequestSpec(
        instance_uuid=server.uuid,
        project_id=server.project_id,
        flavor=planned.flavor,
        image_ref=planned.image.id or None,
        image_properties=planned.image.properties,
        availability_zone=planned.destination.zone,
        force_host=planned.destination.host,
        hints=planned.hints,
        port_profiles=port_profiles(planned.nics),
        cds=planned.cds,
    )
    spec = assemble(call, base, requests, planned.host_needs, planned.nics)
    if planned.without_gpus:
        spec = replace(reduced(spec, Footprint.WITHOUT_GPUS, ()), min_memory_mb=planned.image.min_ram)
    return server, spec


def _store(call: Call, conn: Connection, planned: Plan, new: Server, spec: RequestSpec) -> Server:
    if planned.volumes:
        settings = guest_settings(planned.flavor, planned.image.properties)
        devices = block_devices.new_devices(conn, planned.volumes, planned.flavor, settings, call.services.new_id)
        new = replace(new, volumes=devices, config_drive=new.config_drive or any(each.tag for each in devices))
    server = servers.create(
        conn, new, pci_requests=spec.pci_requests, numa_topology=spec.numa_topology, keypair=planned.keypair
    )
    request_specs.create(conn, spec, now=planned.now)
    return server


def _requests_of_nics(call: Call, planned: Plan) -> tuple[PciRequest | None, ...]:
    policy = flavor_policy(planned.flavor.extra_specs, planned.image.properties)
    return tuple(request_of(nic, policy, call.services.new_id) for nic in planned.nics)


def _server(call: Call, planned: Plan, index: int, count: int, requests: Sequence[PciRequest | None]) -> Server:
    new = planned.new
    uuid = call.services.new_id()
    name = new.name if count == 1 else _numbered(new.name, index + 1)
    return Server(
        id=0,
        uuid=uuid,
        display_name=name,
        display_description=new.description,
        hostname=new.hostname or default_hostname(name, uuid),
        project_id=call.context.project,
        user_id=call.context.user,
        vm_state=VmState.BUILDING,
        task_state=TaskState.SCHEDULING,
        power_state=PowerState.NOSTATE,
        flavor=planned.flavor,
        image_ref=planned.image.id or None,
        created_at=planned.now,
        key_name=new.key_name,
        user_data=new.user_data,
        config_drive=new.config_drive
        or bool(requested_shares(planned.hints))
        or reports_load(planned.flavor)
        or planned.image.properties.get("img_config_drive") == "mandatory"
        or any(nic.needs_config_drive for nic in planned.nics),
        access_ip_v4=new.accessIPv4,
        access_ip_v6=new.accessIPv6,
        auto_disk_config=new.disk_config == "AUTO",
        admin_password=new.adminPass,
        availability_zone=planned.destination.zone,
        reservation_id=planned.reservation_id,
        launch_index=index,
        hardware_version=planned.hardware_version,
        metadata=new.metadata,
        tags=new.tags,
        networks=tuple(
            nic_of(nic, mac_address(f"{uuid}-{number}"), request)
            for number, (nic, request) in enumerate(zip(planned.nics, requests, strict=True))
        ),
        request_id=call.context.request_id,
        stated_seconds=planned.stated_seconds,
    )


def _numbered(name: str, number: int) -> str:
    suffix = f"-{number}"
    return name[: 255 - len(suffix)] + suffix


def requested_flavor(call: Call, conn: Connection, flavorid: str) -> Flavor:
    try:
        return visible_flavor(call, flavorid, conn)
    except NotFound:
        raise Invalid(f"Flavor {flavorid} could not be found: give the id of a flavor as flavorRef.") from None


def _nics(call: Call, new: NewServer) -> tuple[ResolvedNic, ...]:
    if isinstance(new.networks, str):
        return _resolve_nics(call, new.networks)
    if new.networks:
        return _resolve_nics(call, [nic_request_of(item) for item in _require_unique_tags(new.networks)])
    # Up to 2.36, a missing or empty list means any available network, or none.
    try:
        return _resolve_nics(call, "auto")
    except Invalid:
        return ()


def _resolve_nics(call: Call, requested: Requested) -> tuple[ResolvedNic, ...]:
    try:
        nics = choose(call.services.ports, call.context, requested)
    except NotFound as error:
        raise Invalid(
            f"{error.message} Name a network or port that `openstack network list` or `port list` shows."
        ) from None
    # Only the host knows an embedded network's subnet, so it checks the address again.
    for nic in (nic for nic in nics if nic.fixed_ips and call.services.neutron is None):
        with call.services.database.read() as conn:
            if nic.network.id == NETWORK_ID:
                _require_free_address(conn, call.context.project, nic.fixed_ips)
            elif taken := port_rows.addresses(conn, nic.network.id).intersection(nic.fixed_ips):
                raise Invalid(f"Fixed IP {min(taken)} is already in use on network {nic.network.name}. Choose another.")
    return nics


def _require_free_address(conn: Connection, project: str, requested: Sequence[str]) -> None:
    try:
        require_free(conn, require_routed(conn, "fixed IPs"), project, requested)
    except Conflict as error:  # the Compute API answers 400
        raise Invalid(error.message) from None


def admit_ports(call: Call, conn: Connection, project_id: str, count: int) -> None:
    """Raise ``OverQuota`` unless the project may have this many more ports. Neutron checks its own quota."""
    if count and call.services.neutron is None:
        network_quota.require_room(conn, project_id, {PORT: count})


def require_unpromised(conn: Connection, port_id: str | None, network_id: str | None, addresses: Sequence[str]) -> None:
    """Raise if a server that is not built yet will need the port or an address. The Network service does not know that."""
    if holders := port_id and needed.port(conn, port_id):
        raise PortInUse(port=port_id, server=holders[0])
    if taken := addresses and network_id and needed.fixed_ips(conn, network_id).intersection(addresses):
        raise Invalid(f"Fixed IP {min(taken)} is already in use by a server that is not built yet. Choose another.")


def nic_request_of(item: NetworkItem) -> NicRequest:
    return NicRequest(item.uuid, item.port, item.tag, (item.fixed_ip,) if item.fixed_ip else ())


def _require_unique_tags(items: Sequence[NetworkItem]) -> Sequence[NetworkItem]:
    tags = [item.tag for item in items if item.tag is not None]
    if len(set(tags)) != len(tags):
        raise Invalid("Invalid input for field/attribute networks. The tags are not unique: name each once.")
    return items


def requested_keypair(call: Call, name: str | None) -> dict[str, str] | None:
    if name is None:
        return None
    with call.services.database.read() as conn:
        try:
            pair = keypairs.get(conn, call.context.user, name)
        except NotFound:
            raise Invalid(f"Invalid key_name provided: {name!r} is not a key pair of this user.") from None
    public_key = pair.public_key.strip()  # the API shows it as it was given, often with a line break
    return {"name": pair.name, "public_key": public_key, "type": pair.type, "fingerprint": pair.fingerprint}


def _destination(call: Call, new: NewServer) -> Destination:
    zone, _, rest = (new.availability_zone or "").partition(":")
    host, _, node = rest.partition(":")
    if rest:
        call.require("os_compute_api:servers:create:forced_host")
    elif new.host or new.hypervisor_hostname:
        call.require("compute:servers:create:requested_destination")
        host, node = new.host or "", new.hypervisor_hostname or ""
    return Destination(zone or None, _host(call, host, node) if host or node else None)


def _host(call: Call, host: str, node: str) -> str:
    """Return the host that matches ``host`` and ``node``, either of which may be empty. Raises ``Invalid``."""
    with call.services.database.read() as conn:
        if host:
            try:
                found = compute_nodes.of_host(conn, host)
            except HostNotFound as error:
                raise Invalid(error.message) from None
            matches = [found]
        else:
            matches = compute_nodes.listing(conn)
    named = [match for match in matches if not node or match.hypervisor_hostname == node]
    if not named:
        where = f" on host {host}" if host else ""
        raise Invalid(f"Compute host {node} could not be found{where}: name an existing hypervisor_hostname.")
    return named[0].host
