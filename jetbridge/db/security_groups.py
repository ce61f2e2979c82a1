"""Security groups, their rules and their ports. Writers hold ``routed.lock``."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence

import sqlalchemy as sa
from sqlalchemy.engine import Connection

from jetbridge.db import network_tags, routed
from jetbridge.db.batches import LookupQuery
from jetbridge.db.clock import utcnow
from jetbridge.db.codec import from_row, to_row
from jetbridge.db.tables import port_security_groups, security_group_rules, security_groups
from jetbridge.model.networks.security_group import Rule, SecurityGroup

_g, _r, _p = security_groups.c, security_group_rules.c, port_security_groups.c
_GROUPS = sa.select(security_groups).order_by(_g.created_at, _g.id)
_RULES = sa.select(security_group_rules).order_by(_r.created_at, _r.id)
_GROUPS_BY_ID = LookupQuery(_GROUPS, _g.id)
_RULES_OF_GROUPS = LookupQuery(_RULES, _r.group_id)
_OF_PORTS = LookupQuery(sa.select(_p.port_id, _p.group_id).order_by(_p.group_id), _p.port_id)


def create(conn: Connection, group: SecurityGroup, rules: Sequence[Rule]) -> None:
    now = utcnow()
    conn.execute(security_groups.insert().values(to_row(security_groups, group, created_at=now, updated_at=now)))
    add_rules(conn, rules)


def find(conn: Connection, ids: Sequence[str]) -> dict[str, SecurityGroup]:
    """Return those of the groups that exist, by id."""
    return {row.id: from_row(SecurityGroup, row) for row in _GROUPS_BY_ID.among(conn, ids)}


def listing(conn: Connection, project_id: str | None = None) -> list[SecurityGroup]:
    """Return the groups of one project, or of all, oldest first."""
    query = _GROUPS if project_id is None else _GROUPS.where(_g.project_id == project_id)
    return [from_row(SecurityGroup, row) for row in conn.execute(query)]


def save(conn: Connection, group: SecurityGroup) -> None:
    query = security_groups.update().where(_g.id == group.id)
    conn.execute(query.values(name=group.name, description=group.description, updated_at=utcnow()))


def delete(conn: Connection, group_id: str) -> None:
    """Delete a group that has no ports. As in Neutron, other groups lose the rules that name it."""
    for changed in {group_id, *conn.scalars(sa.select(_r.group_id).where(_r.remote_group_id == group_id))}:
        routed.touch(conn, "group", changed)
    conn.execute(security_group_rules.delete().where(sa.or_(_r.group_id == group_id, _r.remote_group_id == group_id)))
    conn.execute(security_groups.delete().where(_g.id == group_id))
    network_tags.replace(conn, group_id, ())


def add_rules(conn: Connection, rules: Sequence[Rule]) -> None:
    for group_id in {rule.group_id for rule in rules}:
        routed.touch(conn, "group", group_id)
    if rules:
        now = utcnow()
        conn.execute(
            security_group_rules.insert(), [to_row(security_group_rules, rule, created_at=now) for rule in rules]
        )


def find_rule(conn: Connection, rule_id: str) -> Rule | None:
    row = conn.execute(_RULES.where(_r.id == rule_id)).first()
    return None if row is None else from_row(Rule, row)


def rules(conn: Connection, project_id: str | None = None) -> list[Rule]:
    """Return the rules of one project, or of all, oldest first."""
    query = _RULES if project_id is None else _RULES.where(_r.project_id == project_id)
    return [from_row(Rule, row) for row in conn.execute(query)]


def rules_by_group(conn: Connection, group_ids: Collection[str] | None = None) -> dict[str, tuple[Rule, ...]]:
    """Return the rules of some groups, or of all. A group without rules is left out."""
    found: dict[str, list[Rule]] = {}
    for row in conn.execute(_RULES) if group_ids is None else _RULES_OF_GROUPS.among(conn, list(group_ids)):
        found.setdefault(row.group_id, []).append(from_row(Rule, row))
    return {group_id: tuple(each) for group_id, each in found.items()}


def delete_rule(conn: Connection, rule: Rule) -> None:
    routed.touch(conn, "group", rule.group_id)
    conn.execute(security_group_rules.delete().where(_r.id == rule.id))


def of_ports(conn: Connection, port_ids: Sequence[str]) -> dict[str, list[str]]:
    """Return the group ids of each port."""
    found: dict[str, list[str]] = {each: [] for each in port_ids}
    for row in _OF_PORTS.among(conn, port_ids):
        found[row.port_id].append(row.group_id)
    return found


def common_names(conn: Connection, port_ids: Iterable[str | None]) -> tuple[str, ...] | None:
    """Return the names of the groups that all these ports are in, or None without a port."""
    each = [set(ids) for ids in of_ports(conn, list(filter(None, port_ids))).values()]
    return tuple(sorted(group.name for group in find(conn, list(set.intersection(*each))).values())) if each else None


def ports_in(conn: Connection, group_id: str) -> list[str]:
    return list(conn.scalars(sa.select(_p.port_id).where(_p.group_id == group_id).order_by(_p.port_id)))


def set_for_port(conn: Connection, port_id: str, group_ids: Collection[str]) -> None:
    routed.touch(conn, "port", port_id)
    forget_port(conn, port_id)
    if group_ids:
        conn.execute(port_security_groups.insert(), [{"port_id": port_id, "group_id": each} for each in set(group_ids)])


def forget_port(conn: Connection, port_id: str) -> None:
    conn.execute(port_security_groups.delete().where(_p.port_id == port_id))
