"""Discovers the vGPU-capable cards, and reports one resource provider for each."""

from __future__ import annotations

import logging
from collections.abc import Mapping, Sequence

from jetbridge.compute.devices.base import Contribution, FollowUp
from jetbridge.compute.host import AgentHost, log_fields
from jetbridge.db import (
    accelerators,
    claims,
    compute_nodes,
    device_health,
    pci_devices,
    providers,
    used_devices,
    vgpu_cards,
    vgpus,
)
from jetbridge.db.compute_nodes import ComputeNode
from jetbridge.db.connection import Connection
from jetbridge.errors import InvalidLibvirtMdevConfig
from jetbridge.mdev.capacity import CardCapacity, capacities, missing_vgpus
from jetbridge.mdev.cards import Card, cards_of, with_history
from jetbridge.mdev.config import VgpuConfig, read_config
from jetbridge.mdev.values import HostVgpus
from jetbridge.model.context import RequestContext
from jetbridge.model.provider import Inventory, ObservedProvider, Provider
from jetbridge.model.request_group import OWNER_TRAIT
from jetbridge.pci.lost_cards import is_lost
from jetbridge.pci.survey import Records
from jetbridge.virt.nodedev import check_complete, parse_node_device
from jetbridge.virt.read_ahead import read_ahead
from jetbridge.virt.vgpus import VgpuFacts, host_vgpus

logger = logging.getLogger(__name__)


def read_vgpu_config(host: AgentHost) -> VgpuConfig:
    """Parse the vGPU options. Raises ``InvalidLibvirtMdevConfig``."""
    return read_config(host.settings.enabled_mdev_types, host.settings.mdev_types, VgpuFacts(host.files))


def read_vgpus(host: AgentHost, context: RequestContext | None = None, server: str | None = None) -> HostVgpus:
    """Read the host's vGPUs and their parents. Raises ``ProbeFailed`` if the list is incomplete."""
    with host.hypervisor_span(context, "node_devices", server):
        documents = host.connection.node_devices()
    files = read_ahead(host.files, "complete vGPUs")
    check_complete(documents, files, host=host.name)
    return host_vgpus(documents, files)


def current_capacities(
    config: VgpuConfig, conn: Connection, node_id: int, discovered: HostVgpus
) -> tuple[CardCapacity, ...]:
    """Return each card's capacity, from the scan and the database."""
    excluded = {device.address for device in pci_devices.of_host(conn, node_id)}
    excluded |= {accelerator.address for accelerator in accelerators.of_host(conn, node_id)}
    excluded |= device_health.problems(conn, node_id).keys()
    excluded |= {use.parent_addr or use.address for use in used_devices.of_node(conn, node_id).values()}
    return capacities(config, discovered, vgpus.of_node(conn, node_id), excluded)


def store_cards(host: AgentHost, node: ComputeNode, documents: Sequence[str] | None, *, starting: bool = False) -> None:
    """Store the host's cards, unless discovery failed and ``documents`` is None.

    Options that contradict the hardware raise ``InvalidLibvirtMdevConfig`` at start, and are logged later.
    """
    try:
        config = read_vgpu_config(host)
    except InvalidLibvirtMdevConfig as error:
        if starting:
            raise
        logger.error("Could not update the vGPUs of host %s: %s", host.name, error.message)
        return
    if starting:
        for warning in config.warnings:
            logger.warning("Host %s: %s", host.name, warning)
    if documents is None:
        return
    discovered = host_vgpus(documents, host.files)
    with host.database.read() as conn:
        stored = vgpu_cards.of_node(conn, node.id)
        current = _cards(config, conn, node.id, discovered, documents)
    if starting:
        _warn_of_unused_options(host, config, current, discovered)
    if stored == current:
        return

    def write(conn: Connection) -> None:
        compute_nodes.lock(conn, node.id)
        vgpu_cards.replace(conn, node.id, _cards(config, conn, node.id, discovered, documents))

    host.database.write(write)
    if not starting and [(each.name, each.totals) for each in stored] != [(each.name, each.totals) for each in current]:
        host.follow_ups.add(FollowUp.REPORT)
    for card in current:
        if card not in stored:
            totals = ", ".join(f"{total} {name}" for name, total in card.totals.items()) or "none"
            logger.info("Card %s of host %s carries vGPUs: %s", card.name, host.name, totals)


def _cards(
    config: VgpuConfig, conn: Connection, node_id: int, discovered: HostVgpus, documents: Sequence[str]
) -> tuple[Card, ...]:
    recorded, enabled = vgpus.of_node(conn, node_id), config.types
    if not (discovered.parents or recorded or enabled):
        return ()
    cards = cards_of(discovered, current_capacities(config, conn, node_id, discovered), recorded)
    present = {parse_node_device(document).name for document in documents} if enabled else set()
    return with_history(
        cards, vgpu_cards.of_node(conn, node_id), present, {vgpu.card for vgpu in missing_vgpus(discovered, recorded)}
    )


def _warn_of_unused_options(host: AgentHost, config: VgpuConfig, cards: Sequence[Card], discovered: HostVgpus) -> None:
    present = {address for parent in discovered.parents for address in (parent.address, parent.card_address)}
    for address, name in config.by_address.items():
        if address not in present:
            logger.warning(
                "Host %s: [mdev_%s]device_addresses lists %s, which is not a vGPU card: correct or remove the"
                " address. See `jetbridge vgpu types`",
                host.name,
                name,
                address,
                extra=log_fields(None),
            )
    offered = {kind.type for card in cards for kind in card.types if kind.resource_class is not None}
    known = sorted({kind.type for card in cards for kind in card.types})
    for name in config.types.keys() - offered:
        if name in known:
            why = "its cards are held back (`jetbridge devices health`), listed in no device_addresses of it, or given to guests as they are"
        else:
            why = f"its cards have {', '.join(known)}" if known else "it has no card that carries vGPUs"
        logger.warning(
            "Host %s: no usable card has type %s of [devices]enabled_mdev_types: %s. A card that [pci]device_spec or"
            " [accelerator]device_spec gives to guests carries no vGPUs. See `jetbridge vgpu types`",
            host.name,
            name,
            why,
            extra=log_fields(None),
        )


def contribute(host: AgentHost, node: ComputeNode, observed: Mapping[str, ObservedProvider] | None) -> Contribution:
    """Return the providers of the host's vGPU cards, and the allocations that their vGPUs need."""
    with host.database.read() as conn:
        cards = vgpu_cards.of_node(conn, node.id)
        consumers = claims.consumers_of_node(conn, node.id)
        assigned = [vgpu for vgpu in vgpus.of_node(conn, node.id) if vgpu.server is not None]
        health = device_health.of_node(conn, node.id) if cards else {}
        children = _providers(conn, node, cards, health) | _withheld(node, cards, health, observed or {})
    amounts: dict[tuple[str, str, str], int] = {}
    for vgpu in assigned:
        key = (consumers.get(vgpu.claim_uuid, str(vgpu.server)), provider_name(node, vgpu.card), vgpu.resource_class)
        amounts[key] = amounts.get(key, 0) + 1
    heal = tuple((*key, amount) for key, amount in amounts.items())
    return Contribution(tuple(children.values()), heal, owned=frozenset(key[:2] for key in amounts))


def _providers(conn: Connection, node: ComputeNode, cards: Sequence[Card], health: Records) -> dict[str, Provider]:
    """Keep the provider of a temporarily unavailable card: deleting it would lose its operator-set traits and aggregates."""
    found = {}
    for card in cards:
        name, record = provider_name(node, card.name), health.get(card.address or "")
        is_unavailable = not card.functions or (record is not None and record.problem is not None)
        if card.totals or (is_unavailable and name in {each.name for each in providers.of_node(conn, node.id)}):
            inventories = {resource_class: _inventory(total) for resource_class, total in card.totals.items()}
            found[name] = Provider(name, inventories, frozenset({OWNER_TRAIT}))
    return found


def _withheld(
    node: ComputeNode, cards: Sequence[Card], health: Records, observed: Mapping[str, ObservedProvider]
) -> dict[str, Provider]:
    """Return the providers that have allocations, although their card is lost or has no capacity any more."""
    working = (card for card in cards if card.totals and not is_lost(health.get(card.address or "")))
    names = observed.keys() - {provider_name(node, card.name) for card in working}
    return {name: observed[name].withheld(name) for name in sorted(names) if observed[name].usage}


def provider_name(node: ComputeNode, card: str) -> str:
    return f"{node.hypervisor_hostname}_{card}"


def _inventory(total: int) -> Inventory:
    return Inventory(total=total, max_unit=total, reserved=0, allocation_ratio=1.0)
