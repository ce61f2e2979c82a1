"""Keeps the security groups in the servers' notes current, so that a recovery does not bring back a deleted rule."""

from __future__ import annotations

import logging
from dataclasses import replace

from jetbridge.compute import lost_disks, store
from jetbridge.compute.host import AgentHost, log_fields
from jetbridge.db import interfaces, routed, server_notes
from jetbridge.errors import HypervisorError
from jetbridge.model.networks.routed import NETWORK_ID

logger = logging.getLogger(__name__)


class GroupNotes:
    def __init__(self, host: AgentHost) -> None:
        self._host = host
        self._revision: int | None = None
        self._written: dict[str, server_notes.NetworkNote] = {}  # by server

    def refresh(self) -> None:
        """Rewrite the notes of the servers whose groups have changed. A busy server's waits for the next call."""
        host = self._host
        with host.database.read() as conn:
            revision = routed.revision(conn)
            if revision == self._revision:
                return
            current = {
                uuid: server_notes.network_of(conn, uuid)
                for uuid, nics in interfaces.of_host(conn, host.name).items()
                if any(nic.network_id == NETWORK_ID for nic in nics)
            }
        self._written = {
            uuid: each for uuid, each in current.items() if self._written.get(uuid) == each or self._write(uuid)
        }
        if len(self._written) == len(current):
            self._revision = revision

    def _write(self, server_uuid: str) -> bool:
        """Change only the network's part. After a restore, the rest of the note may be newer than the database."""
        host = self._host
        with store.idle_server(host, server_uuid) as server:
            if server is None or server.host != host.name:
                return False
            with host.database.read() as conn:
                nics, groups = server_notes.network_of(conn, server_uuid)
            try:
                note = lost_disks.trusted_note(host, server)
                is_current = note is not None and note.project_id == server.project_id  # a note names no other's groups
                if note is not None and is_current and (note.nics, note.groups) != (nics, groups):
                    lost_disks.store_note(host, server, replace(note, nics=nics, groups=groups))
            except HypervisorError as error:
                fields = log_fields(None, server_uuid)
                logger.warning(
                    "Could not note the groups of server %s; will retry: %s", server_uuid, error, extra=fields
                )
                return False
        return True
