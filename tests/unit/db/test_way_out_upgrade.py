"""An upgrade keeps the way out of a routed network, and the restore of an earlier release's backup does not widen it."""

import sqlite3
from contextlib import closing
from functools import partial
from pathlib import Path

import pytest

from jetbridge.db import backup_networks, destinations, routed
from jetbridge.db.engine import Database
from jetbridge.model.way_out import is_unrestricted

RELEASED = Path(__file__).parents[2] / "data/fourth-release/jetbridge.sql"


def released_database(path, *, is_routed=True):
    with closing(sqlite3.connect(path)) as conn, conn:
        conn.executescript(RELEASED.read_text())
        if not is_routed:
            conn.execute("DELETE FROM routed_network")
    return path


def upgraded_way_out(path, *changes):
    with closing(Database(f"sqlite:///{path}")) as database:
        database.upgrade()
        for change in changes:
            database.write(change)
        with database.read() as conn:
            return destinations.listing(conn)


def test_an_upgraded_network_allows_everything_until_the_admin_denies_that(tmp_path):
    path = released_database(tmp_path / "db")
    assert is_unrestricted(upgraded_way_out(path))
    switched = upgraded_way_out(path, partial(destinations.delete, destination_id="everything"))
    assert [(each.target, each.privileged_ports) for each in switched] == [("internet", False), ("lan", False)]


def test_a_network_that_is_adopted_after_the_upgrade_is_a_new_one(tmp_path):
    found = upgraded_way_out(
        released_database(tmp_path / "db", is_routed=False), partial(routed.create, cidr="10.7.0.0/16")
    )
    assert [each.target for each in found] == ["internet", "lan"]


@pytest.mark.parametrize("denied", [["everything"], ["everything", "internet", "lan"]])
def test_the_backup_of_an_earlier_release_gets_the_present_way_out(tmp_path, denied):
    backup, present = released_database(tmp_path / "backup"), released_database(tmp_path / "present")
    wanted = upgraded_way_out(present, *(partial(destinations.delete, destination_id=each) for each in denied))
    assert backup_networks.carry_over(backup, present)
    assert upgraded_way_out(backup) == wanted
