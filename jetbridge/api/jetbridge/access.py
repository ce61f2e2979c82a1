"""Finds a server by id or name among those that the caller can see."""

from __future__ import annotations

from jetbridge.api.services import ApiServices
from jetbridge.db import servers as rows
from jetbridge.db.server_filter import ServerFilter
from jetbridge.errors import Conflict, ServerNotFound
from jetbridge.model.context import RequestContext
from jetbridge.model.server import Server

PREFIX = "/jetbridge/v1"


def find_server(services: ApiServices, context: RequestContext, key: str, *, deleted_too: bool = False) -> Server:
    """Return a server that the caller may see, by id or exact name.

    Raises ``ServerNotFound``, or ``Conflict`` for an ambiguous name.
    """
    project = context.project_scope
    with services.database.read() as conn:
        try:
            return rows.get(conn, key, project_id=project, deleted_too=deleted_too)
        except ServerNotFound:
            named = rows.by_name(conn, key, project_id=project)
        if not named and deleted_too:
            deleted = rows.find(conn, ServerFilter(project_id=project, name=key, deleted=True))
            named = tuple(server for server in deleted if server.display_name == key)[:1]
    if not named:
        raise ServerNotFound(server=key)
    if len(named) > 1:
        ids = ", ".join(server.uuid for server in named)
        raise Conflict(f"{len(named)} servers are named {key!r}: use one of the ids {ids}")
    return named[0]
