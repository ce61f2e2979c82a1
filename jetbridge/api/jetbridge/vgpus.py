"""Routes that list vGPU types and vGPUs."""

from __future__ import annotations

from collections import Counter

from fastapi import APIRouter

from jetbridge.api.call import ContextOf, ServicesOf
from jetbridge.api.jetbridge.access import PREFIX
from jetbridge.api.policy import needs
from jetbridge.api.results import returns
from jetbridge.db import compute_nodes, vgpu_cards, vgpus
from jetbridge.db import services as service_rows
from jetbridge.db.clock import utcnow
from jetbridge.db.vgpu_cards import ListedCard
from jetbridge.db.vgpus import ListedVgpu
from jetbridge.mdev.cards import CardType
from jetbridge.mdev.values import Instance, Kind, State
from jetbridge.views.vgpus import VgpuList, VgpuTypeList, VgpuTypeView, VgpuView

router = APIRouter(prefix=PREFIX)


@router.get("/vgpus/types", dependencies=[needs("jetbridge:devices:list")], **returns(VgpuTypeList))
def types(services: ServicesOf, context: ContextOf, host: str | None = None) -> VgpuTypeList:
    """List the vGPU ``types`` of each card, with their ``total`` and how many are ``used``."""
    with services.database.read() as conn:
        if host is not None:
            compute_nodes.of_host(conn, host)
        cards = vgpu_cards.listing(conn, host)
        up = service_rows.live_hosts(conn, utcnow(), services.settings.service_down_time)
        used = Counter(
            (one.host, one.vgpu.card, one.vgpu.type) for one in vgpus.listing(conn, host) if one.vgpu.server is not None
        )
    return {
        "types": [
            _type_view(card, kind, used[card.host, card.card.name, kind.type], is_up=card.host in up)
            for card in cards
            for kind in card.card.types
        ]
    }


@router.get("/vgpus", dependencies=[needs("jetbridge:devices:list")], **returns(VgpuList))
def listing(services: ServicesOf, context: ContextOf, host: str | None = None) -> VgpuList:
    """List the ``vgpus``, including those that Jetbridge did not create."""
    with services.database.read() as conn:
        if host is not None:
            compute_nodes.of_host(conn, host)
        cards = vgpu_cards.listing(conn, host)
        types = {(each.host, each.card.name): {kind.type for kind in each.card.types} for each in cards}
        ours = [_vgpu_view(one, types.get((one.host, one.vgpu.card))) for one in vgpus.listing(conn, host)]
        foreign = [_foreign_view(card, instance) for card in cards for instance in card.card.foreign]
    return {"vgpus": sorted([*ours, *foreign], key=lambda view: (view["host"], view["parent"], view["uuid"] or ""))}


def _type_view(card: ListedCard, kind: CardType, used: int, *, is_up: bool) -> VgpuTypeView:
    return {
        "host": card.host,
        "parent": card.card.name,
        "address": card.card.address,
        "kind": card.card.kind.value,
        "functions": card.card.functions,
        "type": kind.type,
        "name": kind.name,
        "available": kind.available,
        "resource_class": kind.resource_class,
        "total": kind.total,
        "used": used,
        "host_state": "up" if is_up else "down",
    }


def _vgpu_view(one: ListedVgpu, types_of_card: set[str] | None) -> VgpuView:
    """Return the view of a vGPU. Only an mdev shows a UUID: that of a vendor-specific VF is internal."""
    missing = one.vgpu.state is State.READY and types_of_card is not None and one.vgpu.type not in types_of_card
    return {
        "uuid": one.vgpu.uuid if one.vgpu.kind is Kind.MDEV else None,
        "host": one.host,
        "parent": one.vgpu.parent,
        "kind": one.vgpu.kind.value,
        "type": one.vgpu.type,
        "resource_class": one.vgpu.resource_class,
        "owner": "jetbridge",
        "state": "missing" if missing else one.vgpu.state.value,
        "instance_uuid": one.vgpu.server,
        "server_name": one.server_name,
        "server_deleted": one.server_deleted,
    }


def _foreign_view(card: ListedCard, instance: Instance) -> VgpuView:
    return {
        "uuid": instance.uuid or None,
        "host": card.host,
        "parent": instance.parent,
        "kind": card.card.kind.value,
        "type": instance.type,
        "resource_class": None,
        "owner": "foreign",
        "state": "ready" if instance.active else "defined",
        "instance_uuid": None,
        "server_name": None,
        "server_deleted": False,
    }
