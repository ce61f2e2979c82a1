"""The client against the real Placement."""

from __future__ import annotations

import uuid
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace

import pytest
import sqlalchemy as sa

from jetbridge.errors import (
    PlacementConflict,
    PlacementGenerationConflict,
    PlacementInventoryInUse,
    PlacementRefused,
    PlacementUnknownName,
)
from jetbridge.journey.spans import HopTracer
from jetbridge.model.context import ADMIN_ID, RequestContext
from jetbridge.model.events import HopEvent, HopKind
from jetbridge.model.request_group import RequestGroup
from jetbridge.placement.client import PlacementClient
from jetbridge.placement.records import ConsumerAllocations, ProviderRecord
from tests.contract.placement.conftest import RunningPlacement

GPU = "CUSTOM_GPU"


def new_id() -> str:
    return str(uuid.uuid4())


def create_host(
    client: PlacementClient, name: str = "gpu1", devices: int = 2
) -> tuple[ProviderRecord, list[ProviderRecord]]:
    """Create a root provider with CPUs, and children with one GPU each. The first child has CUSTOM_FAST."""
    client.ensure_class(GPU)
    client.ensure_trait("CUSTOM_FAST")
    root = client.create_provider(new_id(), name)
    client.set_inventories(root.uuid, root.generation, {"VCPU": {"total": 8}})
    children = []
    for number in range(devices):
        child = client.create_provider(new_id(), f"{name}_{number}", root.uuid)
        generation = client.set_inventories(child.uuid, child.generation, {GPU: {"total": 1, "max_unit": 1}})
        if number == 0:
            client.set_traits(child.uuid, generation, frozenset({"CUSTOM_FAST"}))
        children.append(child)
    return root, children


def allocate_gpus(client: PlacementClient, consumer: str, *providers: str, **more: int | None) -> None:
    client.put_allocations(consumer, {uuid: {GPU: 1} for uuid in providers}, "project", "user", **more)


def test_providers_are_found_by_name_and_in_their_tree(placement: RunningPlacement) -> None:
    root, children = create_host(placement.client)
    found = placement.client.provider_named("gpu1_1")
    assert found is not None
    assert (found.uuid, found.parent_uuid, found.root_uuid) == (children[1].uuid, root.uuid, root.uuid)
    assert placement.client.provider_named("gpu2") is None
    assert {each.uuid for each in placement.client.in_tree(root.uuid)} == {root.uuid, *(each.uuid for each in children)}
    assert placement.client.in_tree(new_id()) == ()


def test_a_provider_is_made_once_and_another_one_of_its_name_is_refused(placement: RunningPlacement) -> None:
    mine = new_id()
    assert placement.client.create_provider(mine, "gpu1").uuid == mine
    assert placement.client.create_provider(mine, "gpu1").uuid == mine
    with pytest.raises(PlacementRefused, match="gpu1"):
        placement.client.create_provider(new_id(), "gpu1")


def test_a_stale_generation_is_a_conflict(placement: RunningPlacement) -> None:
    root, _ = create_host(placement.client)
    generation, inventories = placement.client.inventories(root.uuid)
    assert inventories["VCPU"]["total"] == 8
    assert placement.client.set_inventories(root.uuid, generation, {"VCPU": {"total": 16}}) == generation + 1
    with pytest.raises(PlacementGenerationConflict):
        placement.client.set_inventories(root.uuid, generation, {"VCPU": {"total": 4}})
    with pytest.raises(PlacementGenerationConflict):
        placement.client.set_traits(root.uuid, generation, frozenset({"CUSTOM_FAST"}))
    assert placement.client.set_traits(root.uuid, generation + 1, frozenset({"CUSTOM_FAST"})) == generation + 2
    assert placement.client.traits(root.uuid) == (generation + 2, frozenset({"CUSTOM_FAST"}))


def test_an_inventory_or_provider_in_use_cannot_be_deleted(placement: RunningPlacement) -> None:
    _, (child, _) = create_host(placement.client)
    consumer = new_id()
    allocate_gpus(placement.client, consumer, child.uuid)
    generation, _ = placement.client.inventories(child.uuid)
    with pytest.raises(PlacementInventoryInUse):
        placement.client.set_inventories(child.uuid, generation, {})
    with pytest.raises(PlacementInventoryInUse):
        placement.client.delete_provider(child.uuid)
    placement.client.delete_allocations(consumer)
    placement.client.delete_provider(child.uuid)
    placement.client.delete_provider(child.uuid)


def test_eligible_providers_are_free_and_have_the_required_traits(placement: RunningPlacement) -> None:
    root, (fast, slow) = create_host(placement.client)
    other, _ = create_host(placement.client, "gpu2")
    client = placement.client

    def eligible(root: ProviderRecord | None = root, **group: object) -> set[str]:
        wanted = RequestGroup("g", {GPU: 1}, **group)  # type: ignore[arg-type]
        return set(client.eligible(wanted, root.uuid if root else None))

    assert eligible() == {fast.uuid, slow.uuid}
    assert eligible(required=frozenset({"CUSTOM_FAST"})) == {fast.uuid}
    assert eligible(forbidden=frozenset({"CUSTOM_FAST"})) == {slow.uuid}
    assert eligible(forbidden=frozenset({"CUSTOM_NEVER_HEARD_OF"})) == {fast.uuid, slow.uuid}
    assert len(eligible(None)) == 4
    found = client.eligible_providers(RequestGroup("g", {GPU: 1}), None)
    assert {provider.root_uuid for provider in found} == {root.uuid, other.uuid}
    allocate_gpus(client, new_id(), fast.uuid)
    assert eligible() == {slow.uuid}
    generation, _ = client.inventories(slow.uuid)
    client.set_inventories(slow.uuid, generation, {GPU: {"total": 1, "reserved": 1}})
    assert eligible() == set()


def test_an_unknown_class_or_trait_is_named_in_the_error(placement: RunningPlacement) -> None:
    root, _ = create_host(placement.client)
    with pytest.raises(PlacementUnknownName, match="CUSTOM_NOTHING"):
        placement.client.eligible(RequestGroup("g", {"CUSTOM_NOTHING": 1}), root.uuid)
    with pytest.raises(PlacementUnknownName, match="CUSTOM_ODD"):
        placement.client.eligible(RequestGroup("g", {GPU: 1}, frozenset({"CUSTOM_ODD", "CUSTOM_FAST"})), root.uuid)


def test_an_allocation_is_all_or_nothing(placement: RunningPlacement) -> None:
    _, (first, second) = create_host(placement.client)
    winner, loser = new_id(), new_id()
    allocate_gpus(placement.client, winner, first.uuid)
    with pytest.raises(PlacementConflict):
        allocate_gpus(placement.client, loser, first.uuid, second.uuid)
    assert placement.client.allocations(loser) == ConsumerAllocations()
    assert placement.client.provider_allocations(first.uuid) == {winner: {GPU: 1}}
    assert placement.client.provider_allocations(second.uuid) == {}
    assert placement.client.usages(first.uuid) == {GPU: 1}


def test_an_allocation_that_is_refused_leaves_no_allocation_and_no_consumer(placement: RunningPlacement) -> None:
    _, (first, second) = create_host(placement.client)
    placement.client.put_allocations(new_id(), {first.uuid: {GPU: 1}}, "project", "user")
    with pytest.raises(PlacementConflict):
        placement.client.put_allocations(new_id(), {second.uuid: {GPU: 1}, first.uuid: {GPU: 1}}, "another", "user")
    with sa.create_engine(f"sqlite:///{placement.database}").connect() as conn:
        assert conn.execute(sa.text("SELECT count(*) FROM allocations")).scalar() == 1
        assert conn.execute(sa.text("SELECT generation FROM consumers")).scalars().all() == [1]


def test_replacing_an_allocation_needs_its_generation(placement: RunningPlacement) -> None:
    _, (first, second) = create_host(placement.client)
    consumer = new_id()
    allocate_gpus(placement.client, consumer, first.uuid)
    allocate_gpus(placement.client, consumer, first.uuid)  # a retry after a lost response
    with pytest.raises(PlacementConflict):
        allocate_gpus(placement.client, consumer, second.uuid)
    held = placement.client.allocations(consumer)
    assert (held.by_provider, held.project, held.user) == ({first.uuid: {GPU: 1}}, "project", "user")
    allocate_gpus(placement.client, consumer, second.uuid, generation=held.generation)
    assert placement.client.allocations(consumer).by_provider == {second.uuid: {GPU: 1}}
    placement.client.delete_allocations(consumer)
    placement.client.delete_allocations(consumer)
    assert placement.client.allocations(consumer) == ConsumerAllocations()


def test_allocating_from_an_unknown_provider_is_a_conflict(placement: RunningPlacement) -> None:
    create_host(placement.client)
    with pytest.raises(PlacementConflict):
        allocate_gpus(placement.client, new_id(), new_id())


def test_eight_concurrent_allocations_of_different_devices_succeed(placement: RunningPlacement) -> None:
    _, children = create_host(placement.client, devices=8)
    with ThreadPoolExecutor(8) as pool:
        list(pool.map(lambda child: allocate_gpus(placement.client, new_id(), child.uuid), children))
    assert all(placement.client.usages(child.uuid) == {GPU: 1} for child in children)


def test_one_of_eight_concurrent_allocations_of_a_device_succeeds(placement: RunningPlacement) -> None:
    _, (child,) = create_host(placement.client, devices=1)

    def won(_: int) -> bool:
        try:
            allocate_gpus(placement.client, new_id(), child.uuid)
        except PlacementConflict:
            return False
        return True

    with ThreadPoolExecutor(8) as pool:
        assert sum(pool.map(won, range(8))) == 1
    assert len(placement.client.provider_allocations(child.uuid)) == 1


def test_inventories_and_allocations_move_in_one_step(placement: RunningPlacement) -> None:
    _, (first, second) = create_host(placement.client)
    consumer = new_id()
    allocate_gpus(placement.client, consumer, first.uuid)
    generations = {uuid: placement.client.inventories(uuid)[0] for uuid in (first.uuid, second.uuid)}
    held = placement.client.allocations(consumer)
    placement.client.reshape(
        {first.uuid: (generations[first.uuid], {}), second.uuid: (generations[second.uuid], {GPU: {"total": 1}})},
        {consumer: ConsumerAllocations(held.generation, held.project, held.user, {second.uuid: {GPU: 1}})},
    )
    assert placement.client.allocations(consumer).by_provider == {second.uuid: {GPU: 1}}
    assert placement.client.inventories(first.uuid)[1] == {}


def insert_empty_consumer(placement: RunningPlacement, consumer: str, generation: int = 0) -> None:
    """Insert a consumer without allocations, as Placement leaves it if it crashes between the two writes."""
    with sa.create_engine(f"sqlite:///{placement.database}").begin() as conn:
        for table in ("projects", "users"):
            conn.execute(sa.text(f"INSERT OR IGNORE INTO {table} (external_id) VALUES ('crashed')"))
        conn.execute(
            sa.text(
                "INSERT INTO consumers (uuid, project_id, user_id, generation)"
                " SELECT :uuid, projects.id, users.id, :generation FROM projects, users LIMIT 1"
            ),
            {"uuid": consumer, "generation": generation},
        )


@pytest.mark.parametrize("generation", [0, 7])
def test_an_allocation_reuses_an_empty_consumer_left_by_a_crash(placement: RunningPlacement, generation: int) -> None:
    _, (first, second) = create_host(placement.client)
    consumer = new_id()
    insert_empty_consumer(placement, consumer, generation)
    assert placement.client.allocations(consumer) == ConsumerAllocations()
    placement.client.delete_allocations(consumer)
    allocate_gpus(placement.client, consumer, first.uuid)
    held = placement.client.allocations(consumer)
    assert (held.by_provider, held.project, held.user) == ({first.uuid: {GPU: 1}}, "project", "user")
    allocate_gpus(placement.client, consumer, second.uuid, generation=held.generation)
    placement.client.delete_allocations(consumer)
    allocate_gpus(placement.client, consumer, first.uuid)


def test_a_reshape_reuses_empty_consumers_left_by_a_crash(placement: RunningPlacement) -> None:
    _, children = create_host(placement.client, devices=4)
    known, *new = (new_id() for _ in children)
    allocate_gpus(placement.client, known, children[0].uuid)
    for generation, consumer in enumerate(new[1:]):
        insert_empty_consumer(placement, consumer, generation)
    wanted = {
        consumer: ConsumerAllocations(None, "project", "user", {child.uuid: {GPU: 1}})
        for consumer, child in zip((known, *new), children, strict=True)
    }
    wanted[known] = replace(wanted[known], generation=placement.client.allocations(known).generation)
    last = children[-1].uuid
    inventories = {last: (placement.client.inventories(last)[0], {GPU: {"total": 2}})}
    placement.client.reshape(inventories, wanted)
    assert {name: placement.client.allocations(name).by_provider for name in wanted} == {
        name: of.by_provider for name, of in wanted.items()
    }
    with pytest.raises(PlacementGenerationConflict):  # a consumer with allocations is not reused
        placement.client.reshape(
            {last: (placement.client.inventories(last)[0], {GPU: {"total": 2}})},
            {known: replace(wanted[known], generation=None)},
        )


def racing_client(placement: RunningPlacement, consumer: str, count: int, write: Callable[[], None]) -> PlacementClient:
    """Return a client that loses a race: ``write`` runs after its ``count``-th read of the consumer's allocations."""
    reads = 0

    def watch(event: HopEvent) -> None:
        nonlocal reads
        if event.what == f"GET /allocations/{consumer}":
            reads += 1
            if reads == count:
                write()

    return replace(placement.client, transport=replace(placement.client.transport, hops=HopTracer(events=watch)))


@pytest.mark.parametrize("count", [1, 2])
def test_losing_the_race_for_an_empty_consumer_is_a_conflict(placement: RunningPlacement, count: int) -> None:
    _, (first, second) = create_host(placement.client)
    consumer = new_id()
    insert_empty_consumer(placement, consumer)
    slow = racing_client(placement, consumer, count, lambda: allocate_gpus(placement.client, consumer, first.uuid))
    with pytest.raises(PlacementConflict):
        allocate_gpus(slow, consumer, second.uuid)
    assert placement.client.allocations(consumer).by_provider == {first.uuid: {GPU: 1}}


def test_a_request_succeeds_after_placement_is_killed_and_restarted(placement: RunningPlacement) -> None:
    root, _ = create_host(placement.client)
    child = placement.server._child
    assert child is not None
    child.kill()
    assert placement.client.provider_named("gpu1") is not None
    assert placement.client.provider_named("gpu1") == placement.client.in_tree(root.uuid)[0]


def test_each_request_emits_a_rest_event_with_its_caller(placement: RunningPlacement) -> None:
    context = RequestContext(ADMIN_ID, ADMIN_ID, frozenset({"admin"}), "req-1")
    placement.client.by("scheduler", context, "server-1").provider_named("gpu1")
    (event,) = placement.events
    assert (event.seam, event.source, event.target) == (HopKind.REST, "scheduler", "placement")
    assert (event.what, event.request_id, event.server) == ("GET /resource_providers", "req-1", "server-1")
    assert event.essentials == {"name": "gpu1", "status": "200"}
