"""The security groups of the embedded Network service. Every writer holds ``routed.lock``."""

from __future__ import annotations

from collections.abc import Sequence

from jetbridge.db import security_groups as rows
from jetbridge.db.connection import Connection
from jetbridge.model.network import Port
from jetbridge.model.routed import NETWORK_ID
from jetbridge.model.security_group import DEFAULT_GROUP, SecurityGroup, default_group_id, initial_rules


def ensure_default(conn: Connection, project: str) -> str:
    """Create the project's default group if it has none, and return its id."""
    group = SecurityGroup(default_group_id(project), project, DEFAULT_GROUP, "Default security group")
    if not rows.find(conn, [group.id]):
        rows.create(conn, group, initial_rules(group))
    return group.id


def bind_new_port(conn: Connection, port: Port, group_ids: Sequence[str]) -> None:
    """Give a new port those of the groups that its project has. Without ids, a filtered port gets the default group."""
    default = default_group_id(port.project_id)
    wanted = group_ids or ((default,) if port.network_id == NETWORK_ID else ())
    if default in wanted:
        ensure_default(conn, port.project_id)
    if found := [group.id for group in rows.find(conn, wanted).values() if group.project_id == port.project_id]:
        rows.set_for_port(conn, port.id, found)
