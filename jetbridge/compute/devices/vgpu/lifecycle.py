"""Creates and removes the vGPUs of claims.

A vGPU is recorded before it is created, under a UUID that Jetbridge chooses. A vGPU without a record is never touched.
"""

from __future__ import annotations

import logging
from collections.abc import Iterable, Sequence
from dataclasses import replace

from jetbridge.compute.devices.base import HostTransaction
from jetbridge.compute.devices.vgpu.cards import provider_name, read_vgpus
from jetbridge.compute.holders import unknown_holders
from jetbridge.compute.host import AgentHost, log_fields
from jetbridge.db import compute_nodes, providers, vgpus
from jetbridge.db.connection import Connection
from jetbridge.errors import ComputeResourcesUnavailable, HypervisorError, InvalidLibvirtMdevConfig, PlacementOutdated
from jetbridge.mdev.capacity import shortage
from jetbridge.mdev.choice import VgpuRequest
from jetbridge.mdev.config import DEFAULT_CLASS
from jetbridge.mdev.values import HostVgpus, Instance, Kind, State, Vgpu, address_of
from jetbridge.model.claim import Claim
from jetbridge.model.context import RequestContext
from jetbridge.model.request_group import RequestGroup
from jetbridge.model.verdict import Selection
from jetbridge.placement.groups import flavor_groups
from jetbridge.virt.node_xml import mdev_xml
from jetbridge.virt.vgpus import NO_TYPE, current_type, type_file, vendor_number

logger = logging.getLogger(__name__)

USABLE_STATES = (State.RESERVED, State.READY)


def allocated_vgpus(
    host: AgentHost, context: RequestContext, claim: Claim, selection: Selection
) -> tuple[VgpuRequest, ...]:
    """Return the claim's allocation by card and class.

    Raises ``ComputeResourcesUnavailable`` if its provider is not a card.
    """
    chosen = {uuid for uuids in selection.providers.values() for uuid in uuids}
    if not chosen or host.placement is None:
        return ()
    with host.database.read() as conn:
        node = compute_nodes.get(conn, selection.compute_node_id)
        provider_records = providers.of_node(conn, node.id)
        requested = _requested_classes(host, flavor_groups(claim.spec.flavor.extra_specs), selection)
    cards = {record.uuid: record.name for record in provider_records if record.kind == providers.VGPU_CARD}
    not_cards = {uuid: classes for uuid, classes in requested.items() if uuid not in cards}
    if not not_cards and not chosen & cards.keys():
        return ()
    allocation = (
        selection.allocation
        or host.placement.by(host.source, context, claim.server.uuid).allocations(claim.consumer).by_provider
    )
    for uuid, classes in not_cards.items():
        if allocated := sorted(classes & allocation.get(uuid, {}).keys()):
            name = next((record.name for record in provider_records if record.uuid == uuid), uuid)
            raise ComputeResourcesUnavailable(
                reason=f"Placement gave {', '.join(allocated)} of provider {name}, which is not a card of host {host.name} that carries vGPUs: take"
                " that inventory away (`openstack resource provider inventory delete`)"
            )
    prefix = provider_name(node, "")
    return tuple(
        VgpuRequest(cards[uuid].removeprefix(prefix), name, amount)
        for uuid, resources in allocation.items()
        if uuid in cards
        for name, amount in sorted(resources.items())
        if amount > 0
    )


def _requested_classes(
    host: AgentHost, groups: Iterable[RequestGroup], selection: Selection
) -> dict[str, frozenset[str]]:
    """Return the requested vGPU classes by chosen provider."""
    options = host.settings.mdev_types
    vgpu_classes = {
        DEFAULT_CLASS,
        *(options[name].mdev_class for name in host.settings.enabled_mdev_types if name in options),
    }
    requested: dict[str, frozenset[str]] = {}
    for group in groups:
        for uuid in selection.providers.get(group.requester_id, ()):
            if classes := vgpu_classes & group.resources.keys():
                requested[uuid] = requested.get(uuid, frozenset()) | classes
    return requested


def create_missing(host: AgentHost, context: RequestContext | None, claim: Claim) -> tuple[Vgpu, ...]:
    """Create the claim's missing vGPUs, and return all in the guest's order.

    Raises ``HypervisorError``, or ``InvalidLibvirtMdevConfig`` for a duplicate UUID.
    """
    with host.database.read() as conn:
        owned = vgpus.of_claim(conn, claim)
    if owned:
        discovered = read_vgpus(host, context, claim.server.uuid)
        owned = tuple(_update_kind(host, claim, discovered, vgpu) for vgpu in owned)
        for vgpu in owned:
            try:
                _create(host, context, discovered, vgpu)
            except HypervisorError as error:
                if (cause := _explain_failure(read_vgpus(host, context, claim.server.uuid), vgpu)) is None:
                    raise
                raise error.reworded(f"{cause} {error.cause}") from error
        _set_state(host, owned, State.READY, before=USABLE_STATES)
    return owned


def create_for_new_claim(host: AgentHost, context: RequestContext, claim: Claim) -> None:
    """Run ``create_missing``. Raises ``PlacementOutdated`` if it fails because the card is full."""
    try:
        create_missing(host, context, claim)
    except HypervisorError as error:
        with host.database.read() as conn:
            owned = vgpus.of_claim(conn, claim)
        if _have_capacity(read_vgpus(host, context, claim.server.uuid), owned):
            raise
        raise PlacementOutdated(
            reason=f"card {owned[0].card} carries no more vGPUs of type {owned[0].type}: {error.message}"
        ) from error


def _have_capacity(discovered: HostVgpus, owned: Iterable[Vgpu]) -> bool:
    """Return whether the cards can create more vGPUs of these types."""
    wanted = {(vgpu.card, vgpu.type) for vgpu in owned}
    available = {
        (parent.card, offer.type) for parent in discovered.parents for offer in parent.offers if offer.available > 0
    }
    return wanted <= available


def clear_vendor_types(host: AgentHost, context: RequestContext | None, claim: Claim) -> None:
    """Clear the vendor types of the claim's VFs. Mediated devices are kept for reuse."""
    with host.database.read() as conn:
        owned = [vgpu for vgpu in vgpus.of_claim(conn, claim) if vgpu.kind is Kind.VFIO]
    for vgpu in owned:
        _clear_type(host, context, vgpu)
    _set_state(host, owned, State.REMOVED, before=tuple(State))


def free(host: AgentHost, node_id: int, server_uuid: str, claim_uuid: str | None, tx: HostTransaction) -> None:
    freed = vgpus.release(tx.conn, node_id, server_uuid, claim_uuid=claim_uuid, now=host.now())
    tx.after_commit.append(lambda: log_change(host, tx.context, "Freed", freed, server_uuid))


def log_change(host: AgentHost, context: RequestContext | None, verb: str, owned: Sequence[Vgpu], server: str) -> None:
    if owned:
        names = ", ".join(f"{vgpu.type} {vgpu.uuid} on {vgpu.parent}" for vgpu in owned)
        logger.info("%s %s of host %s for server %s", verb, names, host.name, server, extra=log_fields(context, server))


# --- one vGPU ---


def instance_of(host: AgentHost, discovered: HostVgpus, vgpu: Vgpu) -> Instance | None:
    """Return the vGPU's instance on the host, or None. Raises ``InvalidLibvirtMdevConfig`` if its UUID occurs twice."""
    found = [instance for instance in discovered.instances if vgpu.is_(instance)]
    if len(found) > 1:
        places = ", ".join(instance.node_name for instance in found)
        raise InvalidLibvirtMdevConfig(
            reason=f"host {host.name} has mediated device {vgpu.uuid} several times ({places}), and UUIDs must be unique: undefine the wrong"
            " ones with `virsh nodedev-undefine`"
        )
    return found[0] if found else None


def _update_kind(host: AgentHost, claim: Claim, discovered: HostVgpus, vgpu: Vgpu) -> Vgpu:
    """Record the vGPU's new kind if a driver upgrade switched its type between mdev and vendor VFIO.

    The next start redefines the guest.
    """
    parent = next((each for each in discovered.parents if each.name == vgpu.parent), None)
    if parent is None or parent.kind is vgpu.kind or parent.offer(vgpu.type) is None:
        return vgpu
    remove_unassigned(host, discovered, vgpu)
    changed = replace(vgpu, kind=parent.kind)

    def write(conn: Connection) -> None:
        compute_nodes.lock(conn, claim.compute_node_id)
        vgpus.save(conn, claim.compute_node_id, [changed], now=host.now())

    host.database.write(write)
    logger.warning(
        "vGPU %s on %s of host %s is now of kind %s, as its driver", vgpu.type, vgpu.parent, host.name, parent.kind
    )
    return changed


def _explain_failure(discovered: HostVgpus, vgpu: Vgpu) -> str | None:
    """Return the cause and fix of a failed creation, if the card shows them.

    The driver says only "Input/output error".
    """
    parent = next((each for each in discovered.parents if each.name == vgpu.parent), None)
    if parent is None and vgpu.parent != vgpu.card:  # the error names the missing VFs
        return None
    if problem := shortage(discovered, vgpu.card, vgpu.type):
        return problem.text
    of_card = [each for each in discovered.parents if each.card == vgpu.card]
    if parent is not None and any(each.offer(vgpu.type) for each in of_card):
        return None
    return (
        f"{vgpu.address or vgpu.parent} no longer offers vGPU type {vgpu.type}. Restore its vGPU driver, or enable a"
        " type that `jetbridge vgpu types` lists, and then run `jetbridge stop` and `jetbridge start` for the server."
    )


def _create(host: AgentHost, context: RequestContext | None, discovered: HostVgpus, vgpu: Vgpu) -> None:
    if vgpu.parent != vgpu.card and all(parent.name != vgpu.parent for parent in discovered.parents):
        card = address_of(vgpu.card)
        raise HypervisorError(
            operation=f"creating a vGPU on {vgpu.address}",
            host=host.name,
            reason=f"card {card} has no VFs, or not this one. Enable them, for NVIDIA with"
            f" `/usr/lib/nvidia/sriov-manage -e {card}`, and start the server again",
        )
    if vgpu.kind is Kind.VFIO:
        _set_type(host, context, vgpu)
        return
    instance = instance_of(host, discovered, vgpu)
    if instance is not None and instance.parent != vgpu.parent:  # its card was renumbered
        remove_unassigned(host, discovered, vgpu)
        instance = None
    if instance is None:
        with host.hypervisor_span(
            context, "create_mdev", vgpu.server, parent=vgpu.parent, type=vgpu.type, uuid=vgpu.uuid
        ):
            host.connection.create_mdev(mdev_xml(vgpu.uuid, vgpu.parent, vgpu.type))
        logger.info("Created mediated device %s (%s) on %s of host %s", vgpu.uuid, vgpu.type, vgpu.parent, host.name)
    elif not instance.active:
        with host.hypervisor_span(context, "start_mdev", vgpu.server, device=instance.node_name):
            host.connection.start_mdev(instance.node_name)
        logger.info("Started mediated device %s on %s of host %s again", vgpu.uuid, vgpu.parent, host.name)


def _set_type(host: AgentHost, context: RequestContext | None, vgpu: Vgpu) -> None:
    address = _vf_address(host, vgpu)
    actual_type = current_type(address, host.files)
    if actual_type == vgpu.type:
        return
    if actual_type is not None:
        raise HypervisorError(
            operation=f"giving type {vgpu.type} to {address}",
            host=host.name,
            reason=f"it carries {actual_type}, which was set outside Jetbridge: clear it with `echo 0 >{type_file(address)}`",
        )
    with host.hypervisor_span(context, "set_vgpu_type", vgpu.server, device=address, type=vgpu.type):
        host.files.write_text(type_file(address), vendor_number(vgpu.type))
    logger.info("Set vGPU type %s on %s of host %s", vgpu.type, address, host.name)


def _clear_type(host: AgentHost, context: RequestContext | None, vgpu: Vgpu) -> None:
    """Clear the VF's type, unless another program has changed it or uses it."""
    address = _vf_address(host, vgpu)
    if current_type(address, host.files) == vgpu.type and address not in unknown_holders(host):
        with host.hypervisor_span(context, "clear_vgpu_type", vgpu.server, device=address):
            host.files.write_text(type_file(address), NO_TYPE)
        logger.info("Cleared vGPU type %s on %s of host %s", vgpu.type, address, host.name)


def _vf_address(host: AgentHost, vgpu: Vgpu) -> str:
    if vgpu.address is None:
        raise HypervisorError(
            operation=f"finding {vgpu.parent}", host=host.name, reason="its name is not that of a PCI function"
        )
    return vgpu.address


def _set_state(host: AgentHost, owned: Iterable[Vgpu], state: State, *, before: Sequence[State]) -> None:
    changed = [vgpu.uuid for vgpu in owned if vgpu.state is not state]
    if changed:
        host.database.write(lambda conn: vgpus.set_state(conn, changed, state, before=before, now=host.now()))


def remove_unassigned(host: AgentHost, discovered: HostVgpus, vgpu: Vgpu) -> None:
    """Remove an unassigned vGPU that Jetbridge created."""
    if vgpu.kind is Kind.VFIO:
        _clear_type(host, None, vgpu)
        return
    instance = instance_of(host, discovered, vgpu)
    if instance is not None:
        with host.hypervisor_span(None, "destroy_mdev", device=instance.node_name):
            host.connection.destroy_mdev(instance.node_name)
        logger.info("Removed mediated device %s (%s) on %s of host %s", vgpu.uuid, vgpu.type, vgpu.parent, host.name)
