"""Deletes the history of servers that were deleted long ago, and keeps what usage reports read.

`jetbridge usage` reads ``device_holdings``. `openstack usage` reads ``instances`` and the flavor in ``instance_extra``, so
those two rows stay for a server that ever ran.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from functools import partial

import sqlalchemy as sa
from sqlalchemy.engine import Connection

from jetbridge.db import reservations, tables
from jetbridge.db.batches import batches
from jetbridge.db.engine import Database
from jetbridge.db.tables import (
    device_cleanings,
    device_holdings,
    instance_actions,
    instance_actions_events,
    instance_extra,
    instances,
    metadata,
    operations,
    quota_reservations,
    server_group_members,
    time_limits,
)
from jetbridge.model.operation import UNFINISHED

_i = instances.c
_PURGED_TABLES = (
    instance_actions,
    tables.instance_faults,
    tables.instance_metadata,
    tables.request_specs,
    tables.verdicts,
    tables.console_tickets,
    tables.queue_entries,
    tables.wanted_servers,
    tables.server_load,
    tables.load_history,
    tables.reservation_servers,
    operations,
    quota_reservations,
    server_group_members,
    time_limits,
)
_KEPT_TABLES = (instance_extra, device_holdings, device_cleanings, tables.card_errors)


@dataclass
class Purged:
    """``rows`` is by table. ``skipped`` counts the servers whose cleanup has not finished."""

    servers: int = 0
    skipped: int = 0
    rows: Counter[str] = field(default_factory=Counter)


def purge(
    database: Database, before: datetime, *, dry_run: bool, progress: Callable[[int, int], object] = lambda *_: None
) -> Purged:
    """Purge in short transactions, so that the service keeps working and an interrupted purge can be repeated."""
    unpurged = sa.or_(_i.launched_at.is_(None), sa.exists().where(tables.request_specs.c.instance_uuid == _i.uuid))
    with database.read() as conn:
        query = sa.select(_i.uuid).where(_i.deleted != 0, _i.deleted_at < before, unpurged).order_by(_i.id)
        old = conn.execute(query).scalars().all()
    result = Purged()
    for batch in batches(old):
        if dry_run:
            with database.read() as conn:
                servers, rows = _purge(batch, conn, dry_run=True)
        else:
            servers, rows = database.write(partial(_purge, batch, dry_run=False))
        result.servers += servers
        result.skipped += len(batch) - servers
        result.rows += rows
        progress(result.servers + result.skipped, len(old))
    if ended := database.write(partial(reservations.purge, before=before, dry_run=dry_run)):
        result.rows[tables.reservations.name] = ended
    return result


def forget_server(conn: Connection, uuid: str) -> bool:
    """Delete all of a deleted server's rows, so that it can be recorded anew. Return False if its cleanup goes on."""
    if _in_cleanup(conn, [uuid], ignored=(tables.restored_servers, tables.adoption_goals)):
        return False
    _delete_rows(conn, [uuid], [uuid], dry_run=False)
    return True


def _purge(batch: Sequence[str], conn: Connection, *, dry_run: bool) -> tuple[int, Counter[str]]:
    uuids = sorted(set(batch) - _in_cleanup(conn, batch))
    never_ran = list(conn.execute(sa.select(_i.uuid).where(_i.uuid.in_(uuids), _i.launched_at.is_(None))).scalars())
    return len(uuids), _delete_rows(conn, uuids, never_ran, dry_run=dry_run)


def _delete_rows(conn: Connection, uuids: Sequence[str], entirely: Sequence[str], *, dry_run: bool) -> Counter[str]:
    actions = sa.select(instance_actions.c.id).where(instance_actions.c.instance_uuid.in_(uuids))
    rows: Counter[str] = Counter()
    for table, condition in (
        (instance_actions_events, instance_actions_events.c.action_id.in_(actions)),
        *((table, table.c.instance_uuid.in_(uuids)) for table in _PURGED_TABLES),
        (tables.notices, tables.notices.c.subject.in_(uuids)),
        (instance_extra, instance_extra.c.instance_uuid.in_(entirely)),
        (instances, _i.uuid.in_(entirely)),
    ):
        if dry_run:
            rows[table.name] = conn.execute(sa.select(sa.func.count()).where(condition)).scalar_one()
        else:
            rows[table.name] = conn.execute(table.delete().where(condition)).rowcount
    if not dry_run:
        remaining_extra = instance_extra.update().where(instance_extra.c.instance_uuid.in_(uuids))
        conn.execute(remaining_extra.values(pci_requests=None, numa_topology=None, keypair=None))
    return rows


def _in_cleanup(conn: Connection, uuids: Sequence[str], ignored: Sequence[sa.Table] = ()) -> set[str]:
    """Return the servers that a claim, device, port, image or operation still names.

    A host that was down deletes a guest only if it finds the deleted server's row. Every table with an
    ``instance_uuid`` column is searched, except ``_PURGED_TABLES`` and ``_KEPT_TABLES``.
    """
    holders = (
        each
        for each in metadata.tables.values()
        if "instance_uuid" in each.c and each not in (*_PURGED_TABLES, *_KEPT_TABLES, *ignored)
    )
    queries = [sa.select(each.c.instance_uuid).where(each.c.instance_uuid.in_(uuids)) for each in holders]
    queries += [
        sa.select(operations.c.instance_uuid).where(
            operations.c.instance_uuid.in_(uuids), operations.c.state.in_(UNFINISHED)
        ),
        sa.select(_i.uuid).where(_i.uuid.in_(uuids), _i.shelved_image.is_not(None)),
    ]
    return {uuid for query in queries for uuid in conn.execute(query).scalars()}
