"""The upgrade keeps the access that projects already use, and no more."""

import sqlite3
from contextlib import closing
from pathlib import Path

import pytest

from jetbridge.db import server_locks
from jetbridge.db.engine import Database
from jetbridge.model.context import RequestContext
from jetbridge.model.networks.network import network_id
from jetbridge.network.embedded import EmbeddedPorts
from jetbridge.network.ports import visible_networks

FIRST_RELEASE = Path(__file__).parents[2] / "data/first-release/jetbridge.sql"
PROJECTS_BY_NETWORK = {"br-unused": (), "br-one": ("research",), "br-both": ("research", "sales")}


@pytest.fixture(scope="module")
def upgraded(tmp_path_factory):
    path = tmp_path_factory.mktemp("old") / "jetbridge.sqlite3"
    with closing(sqlite3.connect(path)) as old, old:
        old.executescript(FIRST_RELEASE.read_text())
        first, second = (uuid for (uuid,) in old.execute("SELECT uuid FROM instances WHERE deleted = 0 LIMIT 2"))
        servers = {"research": first, "sales": second}
        for project, uuid in servers.items():
            old.execute("UPDATE instances SET project_id = ?, locked = 1 WHERE uuid = ?", (project, uuid))
            old.execute(
                "UPDATE instance_actions SET action = 'lock', project_id = 'sales' WHERE instance_uuid = ?", (uuid,)
            )
        for name, projects in PROJECTS_BY_NETWORK.items():
            old.execute("INSERT INTO host_networks (compute_node_id, name, kind) VALUES (1, ?, 'bridge')", (name,))
            old.executemany(
                "INSERT INTO virtual_interfaces (instance_uuid, address, network, network_id, vnic_type, made, fixed_ips, created_at)"
                " VALUES (?, 'fa:16:3e:00:00:01', ?, ?, 'normal', 1, '[]', CURRENT_TIMESTAMP)",
                [(servers[project], name, network_id(name)) for project in projects],
            )
    with closing(Database(f"sqlite:///{path}")) as database:
        database.upgrade()
        yield database, servers


@pytest.mark.parametrize(("project", "usable"), [("research", {"br-one", "br-both"}), ("sales", {"br-both"})])
def test_projects_keep_the_host_networks_they_use(upgraded, project, usable):
    member = RequestContext("ann", project, frozenset({"member"}), "req-1")
    assert {
        each.name for each in visible_networks(EmbeddedPorts(upgraded[0]), member)
    } & PROJECTS_BY_NETWORK.keys() == usable


def test_a_lock_from_another_project_becomes_an_admin_lock(upgraded):
    database, servers = upgraded
    with database.read() as conn:
        assert [server_locks.holder(conn, uuid) for uuid in servers.values()] == ["admin", "owner"]
