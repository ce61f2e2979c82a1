"""Sends a delete to the server's host, or finishes it in the database if there is none."""

from __future__ import annotations

import logging

from jetbridge.conductor.operations.base import TOPIC, ConductorOperations
from jetbridge.db import actions, servers
from jetbridge.db.connection import Connection
from jetbridge.errors import ServerNotFound, UnknownDestination
from jetbridge.model.context import RequestContext
from jetbridge.rpc import payloads

logger = logging.getLogger(__name__)


class Deletes(ConductorOperations):
    def delete_server(self, context: RequestContext, payload: payloads.DeleteServer) -> None:
        """Delete the server on its host, or here if it has none. A former host forwards the message."""
        uuid = payload["server_uuid"]
        host = payload.get("host") or self._delete_unplaced(context, uuid)
        if host is None:
            return
        try:
            self.bus.cast(context, "compute", "delete_server", {"server_uuid": uuid}, source=TOPIC, server=host)
        except UnknownDestination:
            self._delete_without_host(context, uuid, host)

    def _delete_unplaced(self, context: RequestContext, uuid: str) -> str | None:
        """Delete a server without a host, or return its host. A concurrent claim sees the delete and aborts."""

        def write(conn: Connection) -> str | None:
            try:
                server = servers.get(conn, uuid)
            except ServerNotFound:
                return None
            if server.compute_node_id is not None:
                return server.host
            servers.soft_delete(conn, uuid, now=self.now())
            actions.finish(conn, uuid, context.request_id, now=self.now())
            return None

        host = self.database.write(write)
        if host is None:
            self.drop_accelerators(context, uuid)
            self.ledger.give_back(context, uuid)
            self.log(context, uuid, "Server %s deleted, it was on no host", uuid)
        return host

    def _delete_without_host(self, context: RequestContext, uuid: str, host: str) -> None:
        """Delete in the database only.

        The guest may still run, so its devices stay assigned until the agent returns.
        """

        def write(conn: Connection) -> None:
            servers.soft_delete(conn, uuid, now=self.now())
            actions.finish(conn, uuid, context.request_id, now=self.now())

        self.database.write(write)
        logger.warning(
            "Server %s deleted while its host %s has no agent: the guest and its devices are cleaned up when it returns",
            uuid,
            host,
            extra={"request_id": context.request_id, "server": uuid},
        )
