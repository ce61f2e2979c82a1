"""The disks that hosts have without a record."""

from dataclasses import replace

from jetbridge.db import compute_nodes, lost_disks
from jetbridge.model.disk import DiskKind, UnusedDisk
from tests.contract.db.rows import NOW, node

SERVER, OTHER = "6c1d1f0e-7c3a-4bb3-9f4a-0d5d7d6a9c11", "0b9f3a52-1d0c-4c56-8a0e-5f2f6f1f7a20"


def test_a_servers_disks_exclude_those_that_only_mention_it(database):
    own = UnusedDisk("instance-00000001", DiskKind.LOST, server=SERVER)
    foreign = UnusedDisk("instance-00000002", DiskKind.LOST, server=OTHER, path=f"/srv/{SERVER}")
    host = database.write(lambda conn: compute_nodes.upsert(conn, node(), now=NOW))
    database.write(lambda conn: lost_disks.replace(conn, host.id, [own, foreign]))

    with database.read() as conn:
        assert lost_disks.of_server(conn, SERVER) == [replace(own, host=host.host)]
