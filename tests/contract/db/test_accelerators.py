"""Stored accelerators, attach handles, requests and device profiles."""

from __future__ import annotations

from collections.abc import Mapping

import pytest
import sqlalchemy as sa

from jetbridge.db import accelerators, arqs, compute_nodes, device_profiles, server_arqs
from jetbridge.db.engine import Database
from jetbridge.db.tables import attach_handles
from jetbridge.errors import Conflict, NotFound
from jetbridge.model.accelerator import (
    Accelerator,
    AcceleratorCondition,
    Arq,
    ArqState,
    AttachHandle,
    AttachType,
    DeviceProfile,
    ServerArq,
)
from tests.contract.db.rows import new_id, node


def handle(function: int, **values: object) -> AttachHandle:
    info = {"domain": "0000", "bus": "3b", "device": "00", "function": str(function)}
    return AttachHandle(new_id(), AttachType.PCI, f"0000:3b:00.{function}", info, **values)  # type: ignore[arg-type]


def store_accelerator(database: Database, handles: int = 2) -> Accelerator:
    def write(conn: sa.Connection) -> Accelerator:
        host = compute_nodes.upsert(conn, node("gpu1"))
        card = Accelerator(
            uuid=new_id(),
            device_uuid=new_id(),
            compute_node_id=host.id,
            hostname="gpu1",
            name="gpu1_accel_0000:3b:00.0",
            address="0000:3b:00.0",
            vendor_id="10de",
            product_id="1eb8",
            device_type="GPU",
            resource_class="PGPU",
            traits=frozenset({"CUSTOM_B", "CUSTOM_A"}),
            handles=tuple(handle(function) for function in range(handles)),
        )
        accelerators.save(conn, [card])
        return accelerators.of_host(conn, host.id)[0]

    return database.write(write)


def arq(project: str = "p", group: Mapping[str, str] | None = None) -> Arq:
    return Arq(new_id(), ArqState.INITIAL, project, "infer", 0, group or {"resources:PGPU": "1"})


def test_an_accelerator_is_read_as_it_was_stored(database: Database) -> None:
    card = store_accelerator(database)
    assert (card.traits, card.enabled, [each.address for each in card.handles]) == (
        {"CUSTOM_A", "CUSTOM_B"},
        True,
        ["0000:3b:00.0", "0000:3b:00.1"],
    )
    with database.read() as conn:
        assert accelerators.get(conn, card.device_uuid) == accelerators.get(conn, card.uuid) == card
        assert accelerators.listing(conn, vendor="10de", device_type="GPU") == (card,)
        assert accelerators.listing(conn, hostname="gpu2") == ()


def test_a_handle_has_one_owner(database: Database) -> None:
    first, second = store_accelerator(database).handles
    one, other = new_id(), new_id()
    assert database.write(lambda conn: accelerators.assign_handle(conn, first.id, one))
    assert not database.write(lambda conn: accelerators.assign_handle(conn, first.id, other))
    with pytest.raises(sa.exc.IntegrityError):  # a request cannot have two handles either
        database.write(lambda conn: accelerators.assign_handle(conn, second.id, one))
    database.write(lambda conn: accelerators.release_handle(conn, one))
    assert database.write(lambda conn: accelerators.assign_handle(conn, first.id, other))


def test_saving_again_leaves_owner_and_provider_alone(database: Database) -> None:
    card = store_accelerator(database)
    database.write(lambda conn: accelerators.assign_handle(conn, card.handles[0].id, "a"))
    database.write(lambda conn: accelerators.set_provider(conn, card.id, "rp"))
    database.write(lambda conn: accelerators.save(conn, [card]))
    with database.read() as conn:
        again = accelerators.by_provider(conn, "rp")
    assert again is not None
    assert again.handles[0].arq_uuid == "a"


def test_a_lost_handle_is_deleted_when_it_is_released(database: Database) -> None:
    card = store_accelerator(database, handles=1)
    database.write(lambda conn: accelerators.assign_handle(conn, card.handles[0].id, "a"))

    database.write(lambda conn: conn.execute(attach_handles.update().values(condition=AcceleratorCondition.LOST.value)))
    database.write(lambda conn: accelerators.release_handle(conn, "a"))
    with database.read() as conn:
        assert accelerators.get(conn, card.uuid).handles == ()


def test_requests_are_visible_only_to_their_project(database: Database) -> None:
    mine, theirs = arq("mine"), arq("theirs")
    database.write(lambda conn: arqs.create(conn, [mine, theirs]))
    with database.read() as conn:
        assert [each.uuid for each in arqs.listing(conn, project_id="mine")] == [mine.uuid]
        assert len(arqs.listing(conn)) == 2
        with pytest.raises(NotFound):
            arqs.get(conn, theirs.uuid, project_id="mine")


def test_a_request_changes_state_only_along_allowed_transitions(database: Database) -> None:
    (created,) = database.write(lambda conn: arqs.create(conn, [arq()]))

    def move(state: ArqState, **values: str | None) -> bool:
        return database.write(lambda conn: arqs.change(conn, created.uuid, state, **values))

    assert not move(ArqState.BOUND)
    assert move(ArqState.BIND_STARTED, hostname="gpu1", instance_uuid="i")
    assert not move(ArqState.BIND_STARTED)
    assert move(ArqState.BOUND)
    with database.read() as conn:
        (bound,) = arqs.listing(conn, instance_uuid="i")
    assert (bound.state, bound.hostname) == (ArqState.BOUND, "gpu1")
    assert move(ArqState.UNBOUND, hostname=None, instance_uuid=None)
    assert database.write(lambda conn: arqs.delete(conn, created.uuid))
    assert not database.write(lambda conn: arqs.delete(conn, created.uuid))


def test_profiles_are_found_by_name_and_uuid(database: Database) -> None:
    profile = DeviceProfile(new_id(), "infer", ({"resources:PGPU": "1"},), "for inference")
    created = database.write(lambda conn: device_profiles.create(conn, profile))
    assert (created.groups, created.description) == (profile.groups, profile.description)
    with pytest.raises(Conflict):
        database.write(lambda conn: device_profiles.create(conn, DeviceProfile(new_id(), "infer", ())))
    with database.read() as conn:
        assert device_profiles.get(conn, "infer") == device_profiles.get(conn, profile.uuid) == created
        assert device_profiles.listing(conn, ["other"]) == ()
    database.write(lambda conn: device_profiles.delete(conn, "infer"))
    with database.read() as conn, pytest.raises(NotFound):
        device_profiles.get(conn, profile.uuid)


def test_a_servers_accelerator_requests_are_recorded_before_they_are_created(database: Database) -> None:
    pending = ServerArq("server", 7, "infer", "p")
    database.write(lambda conn: server_arqs.insert(conn, [pending, pending]))
    known = ServerArq("server", 7, "infer", "p", requester_id="device_profile_0", arq_uuid=new_id())
    database.write(lambda conn: server_arqs.insert(conn, [known]))
    uuid = known.arq_uuid
    assert uuid is not None
    database.write(lambda conn: server_arqs.record_binding(conn, uuid, "gpu1", "rp"))
    assert database.write(lambda conn: server_arqs.record_event(conn, "other", uuid, "completed")) is None
    noted = database.write(lambda conn: server_arqs.record_event(conn, "server", uuid, "completed"))
    assert noted is not None
    assert (noted.hostname, noted.rp_uuid, noted.event) == ("gpu1", "rp", "completed")
    with database.read() as conn:
        rows = server_arqs.of_server(conn, "server")
    assert [row.arq_uuid for row in rows] == [None, None, uuid]
    database.write(lambda conn: server_arqs.forget(conn, [row.id for row in rows[:2]]))
    with database.read() as conn:
        assert server_arqs.listing(conn) == (noted,)
