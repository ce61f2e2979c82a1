"""Mirror host aggregates to Placement, under the same UUIDs. The database is the source of truth."""

from __future__ import annotations

import logging

from jetbridge.db import aggregates
from jetbridge.db.engine import Database
from jetbridge.errors import JetbridgeError
from jetbridge.model.request_group import RequestGroup
from jetbridge.placement.client import PlacementClient

logger = logging.getLogger(__name__)

CHECKED_PER_PASS = 10


def mirror(database: Database, client: PlacementClient, aggregate_uuid: str) -> None:
    """Make our hosts' membership in Placement match the database. Other providers and aggregates are not changed."""
    actual = frozenset(client.eligible(RequestGroup("", member_of=frozenset({aggregate_uuid})), None))
    with database.read() as conn:
        wanted = aggregates.providers(conn, aggregate_uuid)
        extra = aggregates.host_root_providers(conn, actual - wanted)
    for provider in sorted((wanted - actual) | extra):
        client.set_membership(provider, aggregate_uuid, member=provider in wanted)


def try_mirror(database: Database, client: PlacementClient, aggregate_uuid: str) -> bool:
    """Mirror an aggregate, and log a failure instead of raising it. Return whether it succeeded."""
    try:
        mirror(database, client, aggregate_uuid)
    except JetbridgeError as error:
        logger.warning("Could not mirror aggregate %s to Placement; will retry: %s", aggregate_uuid, error)
        return False
    return True


class MirrorRepair:
    """Checks a few aggregates in each periodic pass, to repair the mirror after an outage or a restore."""

    def __init__(self, database: Database, client: PlacementClient) -> None:
        self._database = database
        self._client = client
        self._queue: list[str] = []

    def run(self) -> None:
        if not self._queue:
            with self._database.read() as conn:
                self._queue = aggregates.uuids(conn)
        for _ in range(min(CHECKED_PER_PASS, len(self._queue))):
            if not try_mirror(self._database, self._client, self._queue.pop()):
                return
