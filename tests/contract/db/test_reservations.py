"""Stored reservations follow a host's rename and removal, and are purged only once no server is left in them."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta

from jetbridge.db import (
    compute_nodes,
    hosts,
    queue_inputs,
    reservation_members,
    reservations,
    tables,
    unused_reservations,
)
from jetbridge.db.engine import Database
from jetbridge.db.purge import purge
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.reservation import Reservation
from tests.contract.db.rows import NOW, flavor, new_id, node

END = NOW + timedelta(hours=1)


def store_reservation(database: Database) -> Reservation:
    spec = RequestSpec(new_id(), "project", flavor(), None)
    reservation = Reservation(new_id(), "name", "user", spec, {"cores": 1}, NOW, END, ("old",), NOW)
    database.write(lambda conn: compute_nodes.upsert(conn, node("old")))
    database.write(lambda conn: reservations.create(conn, reservation))
    return reservation


def test_a_reservation_follows_the_rename_and_the_removal_of_its_host(database: Database) -> None:
    reservation = store_reservation(database)
    database.write(lambda conn: conn.execute(tables.compute_nodes.update().values(host="new")))
    with database.read() as conn:
        renamed = replace(reservation, hosts=("new",))
        assert reservations.current(conn, NOW) == [renamed]
    database.write(lambda conn: hosts.forget(conn, "new", now=NOW))
    with database.read() as conn:
        assert [each.hosts for each in reservations.current(conn, NOW)] == [("",)]


def test_a_purge_keeps_a_reservation_until_its_servers_are_released(database: Database) -> None:
    reservation, server, later = store_reservation(database), new_id(), END + timedelta(days=1)
    assert purge(database, NOW, dry_run=False).rows["reservations"] == 0
    database.write(lambda conn: reservation_members.enter(conn, server, reservation.id, NOW))
    assert purge(database, later, dry_run=False).rows["reservations"] == 0
    database.write(lambda conn: reservation_members.enter(conn, server, None, NOW))
    counts = [purge(database, later, dry_run=dry_run).rows["reservations"] for dry_run in (True, False, False)]
    assert counts == [1, 1, 0]


def test_unused_hours_end_with_their_reservation_and_outlive_its_purge(database: Database) -> None:
    reservation, later = store_reservation(database), END + timedelta(days=1)
    database.write(
        lambda conn: unused_reservations.begin(conn, reservation, unused_reservations.Unused(2, "gpu", 2), NOW)
    )
    with database.read() as conn:
        assert queue_inputs.used_since(conn, later) == [("project", "user", "gpu", 2, NOW, None)]
    database.write(lambda conn: reservations.close(conn, later))
    assert purge(database, later, dry_run=False).rows["reservations"] == 1
    with database.read() as conn:
        assert queue_inputs.used_since(conn, later) == []
        assert queue_inputs.used_between(conn, NOW, later) == [("project", "user", "gpu", 2, NOW, END)]
