"""Records servers' accelerator requests (ARQs) before each change, so that recovery can find them after a crash."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Collection, Iterable, Mapping
from datetime import datetime
from typing import Any

import sqlalchemy as sa
from sqlalchemy.engine import Connection, Row

from jetbridge.db import request_specs, tables
from jetbridge.db.batches import FilterableQuery
from jetbridge.db.clock import utcnow
from jetbridge.db.codec import canonical, decoded, from_row, to_row
from jetbridge.db.holdings import ACCELERATOR, Device, History, with_owner
from jetbridge.db.tables import (
    accelerators,
    attach_handles,
    claims,
    compute_nodes,
    device_holdings,
    instances,
    server_arqs,
)
from jetbridge.formats.pci_ids import product_name
from jetbridge.model.accelerator import ServerArq
from jetbridge.model.claim import Role
from jetbridge.model.device_category import of_accelerator

_t = server_arqs.c

_OF_HOST = sa.select(server_arqs).where(_t.hostname == sa.bindparam("at")).order_by(_t.id)
_CLAIMED = FilterableQuery(
    sa.select(_t.rp_uuid, sa.func.count())
    .join_from(server_arqs, claims, (claims.c.instance_uuid == _t.instance_uuid) & (claims.c.uuid == _t.claim_uuid))
    .group_by(_t.rp_uuid),
    claims.c.compute_node_id,
)
_second, _current = claims.alias("second_claim"), claims.alias("current_claim")
_UNBOUND_CLAIMS = FilterableQuery(
    sa.select(_second.c.request_spec, tables.request_specs.c.spec)
    .outerjoin_from(
        _second,
        _current,
        (_current.c.instance_uuid == _second.c.instance_uuid)
        & (_current.c.compute_node_id == _second.c.compute_node_id)
        & (_current.c.role == Role.CURRENT.value),
    )
    .outerjoin(tables.request_specs, tables.request_specs.c.instance_uuid == _current.c.instance_uuid)
    .where(
        _second.c.role.in_((Role.INCOMING.value, Role.OUTGOING.value)),
        ~sa.exists().where(_t.instance_uuid == _second.c.instance_uuid, _t.claim_uuid == _second.c.uuid),
    ),
    _second.c.compute_node_id,
)
_OF_SERVER = sa.select(server_arqs).where(_t.instance_uuid == sa.bindparam("server")).order_by(_t.id)
_GUEST = sa.select(_t.instance_uuid).where(_t.arq_uuid == sa.bindparam("arq"), _t.attach_type.is_not(None))
_UPDATE = server_arqs.update().where(_t.arq_uuid == sa.bindparam("arq"))


def insert(conn: Connection, rows: Iterable[ServerArq], *, now: datetime | None = None) -> None:
    for arq in rows:
        values = to_row(server_arqs, arq, attach_info=canonical(dict(arq.attach_info)), created_at=now or utcnow())
        del values["id"]
        conn.execute(server_arqs.insert(), values)


def of_server(conn: Connection, instance_uuid: str) -> tuple[ServerArq, ...]:
    """Return the server's requests, oldest first, including those about to be created."""
    return tuple(_arq(row) for row in conn.execute(_OF_SERVER, {"server": instance_uuid}))


def assign(conn: Connection, instance_uuid: str, claim_uuid: str) -> None:
    """Give the claim the server's requests that have no claim yet."""
    query = server_arqs.update().where(_t.instance_uuid == instance_uuid, _t.claim_uuid.is_(None))
    conn.execute(query.values(claim_uuid=claim_uuid))


def attached_to(conn: Connection, instance_uuids: Collection[str]) -> list[ServerArq]:
    """Return the servers' requests whose device may be in the guest."""
    conditions = _t.instance_uuid.in_(list(instance_uuids)), _t.attach_type.is_not(None)
    return [_arq(row) for row in conn.execute(sa.select(server_arqs).where(*conditions).order_by(_t.id))]


def of_host(conn: Connection, hostname: str) -> tuple[ServerArq, ...]:
    """Return the requests that are bound, or about to be bound, to the host."""
    return tuple(_arq(row) for row in conn.execute(_OF_HOST, {"at": hostname}))


def count_by_provider(conn: Connection, compute_node_ids: Collection[int] | None) -> dict[str, int]:
    """Count the requests that belong to a claim on the given hosts, or on any."""
    return dict(_CLAIMED.rows(conn, compute_node_ids))


def kept_by_provider(conn: Connection, compute_node_ids: Collection[int] | None) -> Counter[str | None]:
    """Count the devices of the claims that a moving server's requests are not bound to. Only Placement holds these.

    A second claim on the server's own host counts only what exceeds the current one.
    """

    def devices(text: str | None) -> Counter[str | None]:
        found = Counter[str | None]()
        if text:
            for group in request_specs.from_json(decoded(text)).groups:
                found.update(dict.fromkeys(group.providers[:1], sum(group.resources.values())))
        return found

    rows = _UNBOUND_CLAIMS.rows(conn, compute_node_ids)
    return sum((devices(second) - devices(current) for second, current in rows), Counter())


def listing(conn: Connection) -> tuple[ServerArq, ...]:
    return tuple(_arq(row) for row in conn.execute(sa.select(server_arqs).order_by(_t.id)))


def of_unplaced_servers(conn: Connection) -> set[str]:
    """Return the servers that have ARQs but no host, unless one of their ARQs is bound to a host that exists."""
    placed = sa.exists().where(
        instances.c.uuid == _t.instance_uuid, instances.c.deleted == 0, instances.c.compute_node_id.is_not(None)
    )
    hosts = sa.select(compute_nodes.c.hypervisor_hostname).where(compute_nodes.c.deleted == 0)
    rows = conn.execute(sa.select(_t.instance_uuid, _t.hostname.in_(hosts)).where(~placed)).all()
    return {server for server, _ in rows} - {server for server, is_bound in rows if is_bound}


def record_binding(
    conn: Connection, arq_uuid: str, hostname: str, rp_uuid: str, *, now: datetime | None = None
) -> None:
    """Record the host and provider that the request is about to be bound to."""
    conn.execute(_UPDATE, {"arq": arq_uuid, "hostname": hostname, "rp_uuid": rp_uuid, "updated_at": now or utcnow()})


def record_event(
    conn: Connection, instance_uuid: str, arq_uuid: str, event: str, *, now: datetime | None = None
) -> ServerArq | None:
    """Record the binding result that the accelerator service reported. Idempotent.

    Return the request, or None if the server has no such request.
    """
    conditions = (_t.instance_uuid == instance_uuid, _t.arq_uuid == arq_uuid)
    conn.execute(server_arqs.update().where(*conditions).values(event=event, updated_at=now or utcnow()))
    row = conn.execute(sa.select(server_arqs).where(*conditions)).first()
    return None if row is None else _arq(row)


def record_attached(
    conn: Connection,
    arq_uuid: str,
    attach_type: str,
    attach_info: Mapping[str, str],
    handle_uuid: str | None,
    identity: str | None,
    *,
    now: datetime | None = None,
) -> None:
    """Record the device that is about to be attached to the guest for this request."""
    device = {"attach_type": attach_type, "attach_info": canonical(dict(attach_info)), "handle_uuid": handle_uuid}
    conn.execute(_UPDATE, {"arq": arq_uuid, **device, "identity": identity, "updated_at": now or utcnow()})
    if (server := guest_of(conn, arq_uuid)) is not None:
        _HISTORY.sync(conn, now or utcnow(), server=server)


def record_detached(
    conn: Connection, instance_uuid: str, *, now: datetime | None = None, keep_ports: bool = False
) -> None:
    """Record that the server's guest is gone and holds none of its devices. The mediated device's UUID is kept."""
    query = server_arqs.update().where(_t.instance_uuid == instance_uuid, _t.attach_type.is_not(None))
    if keep_ports:
        query = query.where(_t.port_id.is_(None))
    conn.execute(query.values(attach_type=None, updated_at=now or utcnow()))
    _HISTORY.sync(conn, now or utcnow(), server=instance_uuid)


def guest_of(conn: Connection, arq_uuid: str) -> str | None:
    """Return the server whose guest may hold the request's device."""
    return conn.execute(_GUEST, {"arq": arq_uuid}).scalar()


def forget(conn: Connection, ids: Collection[int]) -> None:
    """Delete the records of requests that no longer exist."""
    if ids:
        attached = sa.select(_t.instance_uuid).where(_t.id.in_(list(ids)), _t.attach_type.is_not(None))
        owners = set(conn.execute(attached).scalars())
        conn.execute(server_arqs.delete().where(_t.id.in_(list(ids))))
        for server in owners:
            _HISTORY.sync(conn, utcnow(), server=server)


def _arq(row: Row[Any]) -> ServerArq:
    return from_row(ServerArq, row, attach_info=decoded(row.attach_info))


def _describe(conn: Connection, row: Any) -> Device:
    ids = re.search(r"\[(\w{4}):(\w{4})\]", row.identity or "")
    model = product_name(ids[1], ids[2]) if ids else decoded(row.attach_info).get("asked_type") or row.profile
    groups = [group for spec in request_specs.get_many(conn, [row.instance_uuid]).values() for group in spec.groups]
    classes = (name for group in groups if group.requester_id == row.requester_id for name in group.resources)
    resource_class = next(classes, "")
    category = of_accelerator(row.device_type, resource_class)
    return Device(ACCELERATOR, row.address or row.device_key, model, resource_class, category.value)


# The identity of a PCI function starts with its address. A mediated device has none.
DEVICE_KEY = sa.func.coalesce(sa.func.substr(_t.identity, 1, 12), _t.handle_uuid, _t.arq_uuid)
_HISTORY = History(
    with_owner(server_arqs, _t.hostname, DEVICE_KEY, _t.identity, _t.attach_info, _t.requester_id, _t.profile)
    .add_columns(attach_handles.c.address, accelerators.c.device_type)
    .outerjoin(attach_handles, attach_handles.c.uuid == _t.handle_uuid)
    .outerjoin(accelerators, accelerators.c.id == attach_handles.c.accelerator_id)
    .where(_t.instance_uuid == sa.bindparam("server"), _t.attach_type.is_not(None), _t.hostname.is_not(None)),
    _describe,
    device_holdings.c.instance_uuid == sa.bindparam("server"),
    device_holdings.c.kind == ACCELERATOR,
)
