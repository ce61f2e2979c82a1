"""The conductor deletes orphaned allocations from Placement, including those that a scheduler writes late."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest

from jetbridge.conductor import orphans
from jetbridge.db import consumers, operations, servers
from jetbridge.db.clock import utcnow
from jetbridge.db.engine import Database
from jetbridge.placement.client import PlacementClient
from tests.contract.db import rows
from tests.contract.placement.conftest import RunningPlacement
from tests.records import end_operation, running_operation
from tests.schema import new_database


class Harness:
    """A database, a Placement with one provider, and the conductor's clean-up between them."""

    def __init__(self, database: Database, client: PlacementClient) -> None:
        self.database, self.client = database, client
        self.provider = client.create_provider(rows.new_id(), "h1")
        client.set_inventories(self.provider.uuid, self.provider.generation, {"VCPU": {"total": 8}})

    def schedule(self) -> tuple[str, int]:
        """Create a server with a running build and an allocation. Return its UUID and the build's id."""
        server = self.database.write(lambda conn: servers.create(conn, rows.server())).uuid
        build = self.database.write(lambda conn: running_operation(conn, server, "conductor"))
        self.database.write(lambda conn: consumers.record(conn, server))
        self.allocate(server)
        return server, build.id

    def allocate(self, consumer: str) -> None:
        self.client.put_allocations(consumer, {self.provider.uuid: {"VCPU": 1}}, "project", "user")

    def delete(self, server: str) -> None:
        self.database.write(lambda conn: servers.soft_delete(conn, server, now=utcnow()))

    def fail(self, build_id: int) -> None:
        self.database.write(lambda conn: end_operation(conn, operations.get(conn, build_id), "failed"))

    def allocated(self) -> set[str]:
        return set(self.client.provider_allocations(self.provider.uuid))


@pytest.fixture
def harness(tmp_path: Path, placement: RunningPlacement) -> Iterator[Harness]:
    with closing(new_database(tmp_path / "jetbridge.sqlite3")) as database:
        yield Harness(database, placement.client)


def test_an_allocation_written_after_the_delete_is_removed_until_the_build_has_ended(harness: Harness) -> None:
    server, build_id = harness.schedule()
    harness.delete(server)
    orphans.delete_allocation(harness.database, harness.client, None, server)
    assert harness.allocated() == set()

    harness.allocate(server)
    orphans.delete_allocations(harness.database, harness.client)
    assert harness.allocated() == set()

    harness.allocate(server)
    harness.fail(build_id)
    orphans.delete_allocations(harness.database, harness.client)
    assert harness.allocated() == set()
    assert orphans.delete_allocations(harness.database, harness.client) == 0, "later passes have nothing to check"


def test_a_build_that_releases_its_own_allocation_leaves_nothing_for_the_periodic_pass(harness: Harness) -> None:
    server, _ = harness.schedule()
    orphans.delete_allocation(harness.database, harness.client, None, server, from_own_build=True)
    assert harness.allocated() == set()
    harness.delete(server)
    assert orphans.delete_allocations(harness.database, harness.client) == 0


def test_the_periodic_pass_keeps_the_allocations_of_running_builds_and_other_systems(harness: Harness) -> None:
    building, _ = harness.schedule()
    _, failed_build = harness.schedule()
    harness.fail(failed_build)
    foreign = rows.new_id()
    harness.allocate(foreign)
    orphans.delete_allocations(harness.database, harness.client)
    assert harness.allocated() == {building, foreign}
