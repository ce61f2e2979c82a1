"""Reconciles the vGPU records with the host and its guests."""

from __future__ import annotations

import logging
from collections.abc import Collection, Iterable, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import partial

from jetbridge.compute import store
from jetbridge.compute.devices.vgpu import lifecycle
from jetbridge.compute.devices.vgpu.cards import read_vgpu_config, read_vgpus
from jetbridge.compute.holders import holders_of
from jetbridge.compute.host import AgentHost, log_fields
from jetbridge.db import claims, compute_nodes, vgpus
from jetbridge.db.connection import Connection
from jetbridge.errors import HypervisorError, InvalidLibvirtMdevConfig
from jetbridge.mdev.capacity import missing_vgpus
from jetbridge.mdev.config import VgpuConfig
from jetbridge.mdev.marks import is_marked
from jetbridge.mdev.values import HostVgpus, Kind, State, Vgpu
from jetbridge.virt.connection import DomainInfo
from jetbridge.virt.holders import Holders
from jetbridge.virt.nodedev import check_complete
from jetbridge.virt.vgpus import host_vgpus

logger = logging.getLogger(__name__)


def reconcile_vgpus(host: AgentHost, node_id: int) -> bool:
    """Run one pass, and return whether a guest has let go of a held vGPU.

    A failed repair is logged and retried later. Raises ``HypervisorError`` if the host cannot be read.
    """
    with host.database.read() as conn:
        recorded = vgpus.of_node(conn, node_id)
    if not recorded:
        return False
    try:
        config = read_vgpu_config(host)
    except InvalidLibvirtMdevConfig as error:
        logger.error("The vGPUs of host %s are not reconciled: %s", host.name, error.message)
        return False
    discovered = read_vgpus(host)
    holders = holders_of(host, host.connection.domains())
    _free_orphans(host, node_id, recorded, holders)
    with host.database.read() as conn:
        recorded = vgpus.of_node(conn, node_id)
    if any(vgpu.server is None and vgpu.state is not State.HELD and vgpu.held_as in holders for vgpu in recorded):
        holders = holders_of(host, host.connection.domains())  # its server may have been released since the first look
    for vgpu in recorded:
        try:
            if vgpu.server is None:
                _reconcile_unassigned(host, node_id, config, discovered, vgpu, holders)
            else:
                _restore(host, discovered, vgpu)
        except (HypervisorError, InvalidLibvirtMdevConfig) as error:
            logger.error(
                "vGPU %s (%s) on %s of host %s: %s; tried again in the next pass",
                vgpu.uuid,
                vgpu.type,
                vgpu.parent,
                host.name,
                error.message,
                extra=log_fields(None, vgpu.server),
            )
    return any(vgpu.state is State.HELD and vgpu.held_as not in holders for vgpu in recorded)


def _free_orphans(host: AgentHost, node_id: int, recorded: Iterable[Vgpu], holders: Holders) -> None:
    """Free the vGPUs whose claim is gone, unless a guest runs with them."""
    with host.database.read() as conn:
        live = {claim.uuid for claim in claims.of_node(conn, node_id) if claim.live}
    by_owner: dict[tuple[str, str | None], list[Vgpu]] = {}
    for vgpu in recorded:
        if vgpu.server is not None and vgpu.claim_uuid not in live:
            by_owner.setdefault((vgpu.server, vgpu.claim_uuid), []).append(vgpu)
    for (server, claim_uuid), orphans in by_owner.items():
        running = [holders[vgpu.held_as] for vgpu in orphans if vgpu.held_as in holders]
        if running:
            logger.error(
                "vGPUs of server %s, which is not on host %s, run in domain %s: they are not freed",
                server,
                host.name,
                running[0].name,
                extra=log_fields(None, server),
            )
            continue
        with host.locks.try_hold(server) as free:
            if free and not store.is_busy(host, server):
                store.locked(host, None, node_id, partial(lifecycle.free, host, node_id, server, claim_uuid))


def reclaim_vgpus(host: AgentHost, node_id: int, names: Collection[str]) -> None:
    """Record the named and the marked vGPUs as held. Once no guest has them, they are reused or removed."""
    config, discovered = read_vgpu_config(host), read_vgpus(host)
    parents, found = {parent.name: parent for parent in discovered.parents}, []
    for instance in (each for each in discovered.instances if each.parent in parents):
        parent = parents[instance.parent]
        is_ours = is_marked(instance.uuid) or (instance.uuid or parent.address) in names
        if is_ours and (kind := config.type_of(parent)) is not None and kind.id == instance.type:
            uuid = instance.uuid or host.new_id()
            found.append(Vgpu(uuid, parent.kind, parent.card, parent.name, kind.id, kind.resource_class, None))

    def write(conn: Connection) -> None:
        compute_nodes.lock(conn, node_id)
        recorded = {vgpu.held_as for vgpu in vgpus.of_node(conn, node_id)}
        held = [replace(vgpu, state=State.HELD) for vgpu in found if vgpu.held_as not in recorded]
        vgpus.save(conn, node_id, held, now=host.now())

    host.database.write(write)


def restore_vgpus(host: AgentHost, node_id: int, documents: Sequence[str]) -> Sequence[str]:
    """Create the vGPUs that a host reboot removed, before capacity is counted. Return the current node devices."""
    with host.database.read() as conn:
        recorded = vgpus.of_node(conn, node_id)
    discovered = host_vgpus(documents, host.files) if recorded else HostVgpus()
    missing = [
        vgpu
        for vgpu in missing_vgpus(discovered, recorded)
        if any(parent.name == vgpu.parent for parent in discovered.parents)
    ]
    for vgpu in missing:
        with suppress(HypervisorError, InvalidLibvirtMdevConfig):  # reconciliation retries and logs it
            _restore(host, discovered, vgpu)
    if missing:
        with suppress(HypervisorError):
            current = host.connection.node_devices()
            check_complete(current, host.files, host=host.name)
            return current
    return documents


def _restore(host: AgentHost, discovered: HostVgpus, vgpu: Vgpu) -> None:
    """Create a server's missing vGPU again. A VF whose type was removed on purpose stays as it is."""
    if vgpu.server is None or (vgpu.kind is Kind.VFIO and vgpu.state is not State.READY):
        return
    instance = lifecycle.instance_of(host, discovered, vgpu)
    if instance is not None and instance.active and instance.parent == vgpu.parent and vgpu.state is State.READY:
        return
    with host.locks.try_hold(vgpu.server) as free:
        if free and not store.is_busy(host, vgpu.server):
            for claim in store.local_claims(host, vgpu.server):
                if claim.uuid == vgpu.claim_uuid:
                    lifecycle.create_missing(host, None, claim)


def _reconcile_unassigned(
    host: AgentHost,
    node_id: int,
    config: VgpuConfig,
    discovered: HostVgpus,
    vgpu: Vgpu,
    holders: Holders,
) -> None:
    """Keep an unassigned vGPU if its type is still offered, and otherwise remove it."""
    if (holder := holders.get(vgpu.held_as)) is not None:
        _mark_held(host, node_id, vgpu, holder)
        return
    if vgpu.state is State.HELD:
        if not _set_state_if_unassigned(host, node_id, vgpu, State.READY):
            return
        vgpu = replace(vgpu, state=State.READY)
        logger.info("vGPU %s on %s of host %s was given back and is available again", vgpu.uuid, vgpu.parent, host.name)
    instance = lifecycle.instance_of(host, discovered, vgpu)
    reusable = (
        vgpu.kind is Kind.MDEV and vgpu.state in lifecycle.USABLE_STATES and _is_offered(config, discovered, vgpu)
    )
    if reusable and instance is not None and instance.parent == vgpu.parent:
        if not instance.active:
            with host.hypervisor_span(None, "start_mdev", device=instance.node_name):
                host.connection.start_mdev(instance.node_name)
        if vgpu.state is State.RESERVED:
            host.database.write(
                lambda conn: vgpus.set_state(conn, [vgpu.uuid], State.READY, before=[State.RESERVED], now=host.now())
            )
        return
    if not _set_state_if_unassigned(host, node_id, vgpu, State.REMOVING):
        return  # a server claimed the vGPU meanwhile
    # Scan again: a short-lived server may have created the vGPU since the first scan
    lifecycle.remove_unassigned(host, read_vgpus(host), vgpu)
    host.database.write(lambda conn: vgpus.delete(conn, [vgpu.uuid]))


def _mark_held(host: AgentHost, node_id: int, vgpu: Vgpu, holder: DomainInfo) -> None:
    """Mark an unassigned vGPU that a foreign guest uses as held."""
    if vgpu.state is State.HELD or (
        vgpu.state in lifecycle.USABLE_STATES and not _set_state_if_unassigned(host, node_id, vgpu, State.HELD)
    ):
        return
    logger.error(
        "vGPU %s on %s of host %s is unassigned, but domain %s uses it: it is withheld until that guest gives it back",
        vgpu.uuid,
        vgpu.parent,
        host.name,
        holder.name,
    )


def _set_state_if_unassigned(host: AgentHost, node_id: int, vgpu: Vgpu, state: State) -> bool:
    """Store the state if the vGPU is still unassigned. Return whether it is."""

    def write(conn: Connection) -> bool:
        compute_nodes.lock(conn, node_id)
        stored = next((one for one in vgpus.of_node(conn, node_id) if one.uuid == vgpu.uuid), None)
        if stored is None or stored.server is not None:
            return False
        vgpus.save(conn, node_id, [replace(stored, state=state)], now=host.now())
        return True

    return host.database.write(write)


def _is_offered(config: VgpuConfig, discovered: HostVgpus, vgpu: Vgpu) -> bool:
    parent = next((parent for parent in discovered.parents if parent.name == vgpu.parent), None)
    kind = config.type_of(parent) if parent is not None and parent.kind is vgpu.kind else None
    return kind is not None and kind.id == vgpu.type
