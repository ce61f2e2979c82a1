"""Complete a stored request with the current facts that the filters need."""

from __future__ import annotations

from dataclasses import replace

from jetbridge.config.settings import Settings
from jetbridge.db import aggregates, server_groups, servers
from jetbridge.db.connection import Connection
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server_group import SAME_HOST_HINT


def resolved(conn: Connection, spec: RequestSpec, settings: Settings) -> RequestSpec:
    """Return the request with its ``constraints`` filled in."""
    if named := spec.hints.get(SAME_HOST_HINT):  # a deleted server must not block a later move or unshelve
        spec = replace(spec, hints={**spec.hints, SAME_HOST_HINT: tuple(servers.get_many(conn, named))})
    found = server_groups.constraints(conn, spec)
    if settings.limit_tenants_to_placement_aggregate:
        found = replace(found, project_has_aggregate=aggregates.names_project(conn, spec.project_id))
    return replace(spec, constraints=found)
