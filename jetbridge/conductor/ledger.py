"""Removes orphaned allocations from Placement.

A consumer is recorded before its allocation is written, and forgotten after it is removed. Other consumers are never touched.
"""

from __future__ import annotations

import logging
from dataclasses import dataclass

from jetbridge.db import consumers, operations
from jetbridge.db.engine import Database
from jetbridge.errors import JetbridgeError
from jetbridge.model.context import RequestContext
from jetbridge.placement.client import PlacementClient

logger = logging.getLogger(__name__)

SOURCE = "conductor"


@dataclass(frozen=True)
class Ledger:
    """Deletes allocations and their consumer records. ``placement`` is None only in tests."""

    database: Database
    placement: PlacementClient | None

    def give_back(self, context: RequestContext | None, server_uuid: str, *, by_its_build: bool = False) -> bool:
        """Delete the server's allocation. Return False if Placement fails; a later pass retries.

        The consumer record is kept while a build is running, even for a deleted server: the scheduler may still write
        an allocation and crash before it removes it. With ``by_its_build``, the caller is that build and will allocate
        nothing more, so the record is deleted too.
        """
        if self.placement is not None:
            try:
                self.placement.by(SOURCE, context, server_uuid).delete_allocations(server_uuid)
            except JetbridgeError as error:
                logger.warning(
                    "Could not delete the allocation of server %s; will retry: %s",
                    server_uuid,
                    error,
                    extra={"request_id": context.request_id if context else None, "server": server_uuid},
                )
                return False
        forget = consumers.forget if by_its_build else consumers.forget_unless_building
        self.database.write(lambda conn: forget(conn, server_uuid))
        return True

    def give_back_abandoned(self) -> int:
        """Delete all orphaned allocations and return their number. Stop at the first Placement failure."""
        with self.database.read() as conn:
            # A workflow allocates before its claim exists, and removes its own allocations.
            in_use = {
                uuid
                for each in operations.unfinished(conn)
                if each.details
                for uuid in (each.instance_uuid, each.details["source"], each.details["target"])
            }
            found = [uuid for uuid in consumers.abandoned(conn) if uuid not in in_use]
        for number, server_uuid in enumerate(found):
            if not self.give_back(None, server_uuid):
                return number
        return len(found)
