"""Reads what hosts enforce on the routed network, at a cost that depends on the number of changes."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from dataclasses import replace
from datetime import UTC
from typing import Any, TypeVar

import sqlalchemy as sa
from sqlalchemy.engine import Connection

from jetbridge.db import destinations, host_addresses, host_allowances, routed, security_groups
from jetbridge.db.batches import LookupQuery
from jetbridge.db.tables import floating_ips, instances, port_security_groups, ports
from jetbridge.model.networks.guest_names import Naming, label_of
from jetbridge.model.networks.routed import RoutedPort, RoutedState
from jetbridge.model.networks.security_group import Rule, normalised

T = TypeVar("T")

_p, _f, _g = ports.c, floating_ips.c, port_security_groups.c
_ALL_PORTS = (
    sa.select(
        *(_p.id, _p.routed_address, _p.mac_address, _p.project_id, _p.host, _p.device_id),
        *(_g.group_id, _f.address, _p.admin_state_up),
        *(_p.created_at, instances.c.hostname, instances.c.display_name),
    )
    .outerjoin_from(ports, port_security_groups, _g.port_id == _p.id)
    .outerjoin(floating_ips, _f.port_id == _p.id)
    .outerjoin(instances, instances.c.uuid == _p.device_id)
    .where(_p.routed_address.is_not(None))
)
_SOME_PORTS = LookupQuery(_ALL_PORTS, _p.id)


def read(conn: Connection, since: RoutedState | None = None) -> RoutedState | None:
    """Return the current state, or None without a routed network. Return ``since`` itself if nothing has changed.

    Use a connection of ``Database.read``, which sees one snapshot.
    """
    revision = routed.revision(conn)
    if revision is None:
        return None
    if since is not None and since.revision == revision:
        return since
    changes = None if since is None else routed.changes(conn, since.revision, revision)
    network = routed.get(conn)
    assert network is not None
    if since is None or changes is None:
        return _with_hosts(conn, RoutedState(revision, network, _ports(conn), _rules(conn)))
    state = replace(since, revision=revision, network=network, changed_ports=frozenset(changes["port"]))
    if changed := changes["port"]:
        state = replace(state, ports=_updated(state.ports, changed, _ports(conn, changed)))
    if changed := changes["group"]:
        state = replace(state, rules=_updated(state.rules, changed, _rules(conn, changed)))
    return _with_hosts(conn, state) if changes["hosts"] else state


def _with_hosts(conn: Connection, state: RoutedState) -> RoutedState:
    return replace(
        state,
        allowances=host_allowances.listing(conn),
        host_addresses=host_addresses.by_host(conn),
        destinations=destinations.listing(conn),
    )


def _rules(conn: Connection, ids: Collection[str] | None = None) -> dict[str, tuple[Rule, ...]]:
    return {key: tuple(map(normalised, rules)) for key, rules in security_groups.rules_by_group(conn, ids).items()}


def _ports(conn: Connection, ids: Collection[str] | None = None) -> dict[str, RoutedPort]:
    found: dict[str, RoutedPort] = {}
    rows: Iterable[Any] = conn.execute(_ALL_PORTS) if ids is None else _SOME_PORTS.among(conn, list(ids))
    for port_id, address, mac, project, host, server, group, floating, enabled, created_at, hostname, name in rows:
        groups: tuple[str, ...] = () if group is None else (group,)
        if port_id in found:  # one row for each group
            groups = tuple(sorted((*found[port_id].groups, group)))
        since = created_at.replace(tzinfo=UTC).timestamp() if created_at else 0.0
        naming = Naming(project, (hostname or "").lower(), label_of(name or ""), since)
        found[port_id] = RoutedPort(port_id, address, mac, project, host, server, groups, floating, enabled, naming)
    return found


def _updated(before: Mapping[str, T], changed: Collection[str], current: Mapping[str, T]) -> dict[str, T]:
    after = dict(before)
    for key in changed:
        after.pop(key, None)
    after.update(current)
    return after
