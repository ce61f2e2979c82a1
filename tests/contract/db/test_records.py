"""Stored request specs, filter results, actions, key pairs and images."""

from __future__ import annotations

import json
from dataclasses import replace
from datetime import datetime, timedelta
from typing import Any

import pytest

from jetbridge.db import actions, image_users, images, keypairs, request_specs, servers, verdicts
from jetbridge.db.engine import Database
from jetbridge.db.keypairs import KeyPair
from jetbridge.db.paging import Page
from jetbridge.errors import Conflict, NotFound, ServerNotFound
from jetbridge.model.image import Image, ImageStatus, Visibility
from jetbridge.model.request_group import RequestGroup
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.verdict import VerdictGroup
from jetbridge.numa.topology import GuestCell, GuestTopology
from jetbridge.pci.request import PciRequest
from jetbridge.reasons import Reason
from tests.contract.db.rows import NOW, flavor, new_id, server

SPEC = RequestSpec(
    instance_uuid="s1",
    project_id="p1",
    flavor=flavor(extra_specs={"pci_passthrough:alias": "GPU:1"}),
    image_ref="i1",
    image_properties={"hw_machine_type": "q35"},
    pci_requests=(
        PciRequest("r1", 1, ({"vendor_id": "10de", "product_id": "1eb8"},), "GPU"),
        PciRequest("r2", 1, ({"physical_network": None},), requester_id="port-1"),
    ),
    numa_topology=GuestTopology((GuestCell(0, frozenset({0, 1}), frozenset(), 2048),)),
    availability_zone="nova",
    force_host="gpu001",
    hints={"query": ("a", "b")},
    networks=("default",),
    groups=(RequestGroup("device_profile_0port-2", {"CUSTOM_NIC": 1}, frozenset({"CUSTOM_FAST"})),),
    port_profiles={"port-2": "nic"},
)


def test_a_request_spec_is_read_as_it_was_stored(database: Database) -> None:
    plain = RequestSpec("s2", "p1", flavor(), None)
    database.write(lambda conn: [request_specs.create(conn, spec) for spec in (SPEC, plain)])
    with database.read() as conn:
        assert request_specs.get(conn, "s1") == SPEC
        assert request_specs.get_many(conn, ["s2", "nobody", "s1"]) == {"s2": plain, "s1": SPEC}
        with pytest.raises(ServerNotFound):
            request_specs.get(conn, "nobody")
    changed = replace(SPEC, force_host=None)
    database.write(lambda conn: request_specs.save(conn, changed))
    with database.read() as conn:
        assert request_specs.get(conn, "s1") == changed
    with pytest.raises(ServerNotFound):
        database.write(lambda conn: request_specs.save(conn, replace(SPEC, instance_uuid="nobody")))


def test_operators_find_the_alias_in_the_stored_request(database: Database) -> None:
    database.write(lambda conn: request_specs.create(conn, SPEC))
    with database.read() as conn:
        text = conn.exec_driver_sql("SELECT spec FROM request_specs WHERE instance_uuid = 's1'").scalar_one()
    assert json.loads(text)["pci_requests"]["requests"][0] == {
        "count": 1,
        "spec": [{"vendor_id": "10de", "product_id": "1eb8"}],
        "alias_name": "GPU",
        "request_id": "r1",
        "requester_id": None,
        "numa_policy": None,
    }


def test_filter_results_are_stored_in_groups(database: Database) -> None:
    full = Reason("pci.properties", "No free device matches alias GPU", "GPU", 4, 0, "set device_type")
    ram = Reason("ram", "Not enough memory")
    groups = (
        VerdictGroup("PciPassthroughFilter", full, 250, tuple(f"h{number:03}" for number in range(100))),
        VerdictGroup("ComputeFilter", ram, 1, ("x",)),
        VerdictGroup(None, None, 1, ("y",)),
    )
    database.write(lambda conn: verdicts.store(conn, "s1", "req-1", 1, groups, now=NOW))
    database.write(lambda conn: verdicts.store(conn, "s1", "req-1", 2, [], now=NOW))
    with database.read() as conn:
        stored = verdicts.of_server(conn, "s1")
    assert tuple(each.group for each in stored) == groups
    assert {(each.request_id, each.attempt, each.created_at) for each in stored} == {("req-1", 1, NOW)}
    assert [each.group.passed for each in stored] == [False, False, True]


def test_old_filter_results_are_purged(database: Database) -> None:
    passed = VerdictGroup(None, None, 1, ("h",))
    for number in range(3):
        at = NOW + timedelta(days=number)
        database.write(lambda conn, at=at: verdicts.store(conn, "s1", "req-1", 1, [passed], now=at))
    assert database.write(lambda conn: verdicts.purge(conn, NOW + timedelta(days=1))) == 1
    with database.read() as conn:
        assert len(verdicts.of_server(conn, "s1")) == 2


def test_actions_are_stored_with_their_events(database: Database) -> None:
    def act(conn: Any) -> None:
        actions.start(conn, "s1", "create", "req-1", user_id="u", project_id="p", now=NOW)
        actions.start_event(conn, "s1", "req-1", "compute_build_server", host="gpu001", now=NOW)
        actions.finish_events(conn, "s1", "req-1", failed=True, details="no")
        actions.start_event(conn, "s1", "req-1", "compute_build_server", host="gpu002", now=NOW)
        actions.finish_events(conn, "s1", "req-1")
        actions.finish(conn, "s1", "req-1", error="no", now=NOW)
        actions.start(conn, "s1", "stop", "req-2", now=NOW)
        actions.start_event(conn, "s1", "req-other", "nothing", now=NOW)  # an unrecorded action
        actions.finish_events(conn, "s1", "req-other")

    database.write(act)
    with database.read() as conn:
        assert [(each.action, each.finish_time) for each in actions.of_server(conn, "s1")] == [
            ("stop", None),
            ("create", NOW),
        ]
        assert len(actions.of_server(conn, "s1", limit=1)) == 1
        action, events = actions.get(conn, "s1", "req-1")
        assert (action.message, action.user_id, action.project_id) == ("Error", "u", "p")
        assert [(each.host, each.result, each.details) for each in events] == [
            ("gpu002", "Success", None),
            ("gpu001", "Error", "no"),
        ]
        with pytest.raises(NotFound, match="req-9"):
            actions.get(conn, "s1", "req-9")


def test_an_actions_update_time_is_that_of_its_newest_event(database: Database) -> None:
    began = NOW + timedelta(seconds=1)

    def updated(request: str) -> datetime | None:
        with database.read() as conn:
            (listed,) = [each for each in actions.of_server(conn, "s1") if each.request_id == request]
            assert actions.get(conn, "s1", request)[0] == listed
            return listed.updated_at

    database.write(lambda conn: [actions.start(conn, "s1", "create", name, now=NOW) for name in ("req-1", "req-2")])
    database.write(lambda conn: actions.start_event(conn, "s1", "req-1", "compute_build_server", now=began))
    assert (updated("req-1"), updated("req-2")) == (began, NOW)
    database.write(lambda conn: actions.finish_events(conn, "s1", "req-1"))
    with database.read() as conn:
        _, (event,) = actions.get(conn, "s1", "req-1")
    assert event.finish_time not in (None, began)
    assert (updated("req-1"), updated("req-2")) == (event.finish_time, NOW)


def test_keys_belong_to_users(database: Database) -> None:
    def pair(name: str, user: str = "u1") -> KeyPair:
        return KeyPair(name, user, "ssh", "aa:bb", "ssh-ed25519 AAAA")

    database.write(lambda conn: [keypairs.create(conn, each) for each in (pair("b"), pair("a"), pair("a", "u2"))])
    with pytest.raises(Conflict, match="'a' already exists"):
        database.write(lambda conn: keypairs.create(conn, pair("a")))
    with database.read() as conn:
        assert [each.name for each in keypairs.find(conn, "u1")] == ["a", "b"]
        assert [each.name for each in keypairs.find(conn, "u1", Page(limit=1, marker="a"))] == ["b"]
        assert keypairs.get(conn, "u1", "a").public_key == "ssh-ed25519 AAAA"
    database.write(lambda conn: keypairs.delete(conn, "u1", "a"))
    for fn in (keypairs.get, keypairs.delete):
        with pytest.raises(NotFound, match="a"):
            database.write(lambda conn, fn=fn: fn(conn, "u1", "a"))
    with database.read() as conn:
        assert len(keypairs.find(conn, "u2")) == 1


def test_images_are_stored_listed_updated_and_deleted(database: Database) -> None:
    full = Image(
        id=new_id(),
        owner="p1",
        status=ImageStatus.ACTIVE,
        created_at=NOW,
        name="noble",
        visibility=Visibility.PUBLIC,
        container_format="bare",
        disk_format="qcow2",
        size=3_000_000_000,
        virtual_size=5_000_000_000,
        checksum="c" * 32,
        os_hash_algo="sha512",
        os_hash_value="d" * 128,
        min_disk=3,
        min_ram=512,
        protected=True,
        properties={"hw_firmware_type": "uefi"},
        tags=("gpu",),
        updated_at=NOW,
    )
    younger = Image(new_id(), "p1", ImageStatus.QUEUED, NOW + timedelta(seconds=1))
    database.write(lambda conn: [images.insert(conn, each) for each in (full, younger)])
    with pytest.raises(Conflict, match=full.id):
        database.write(lambda conn: images.insert(conn, full))
    with database.read() as conn:
        assert images.get(conn, full.id) == full
        assert images.listing(conn) == (younger, full)
        assert images.properties(conn, {full.id}) == {full.id: full.properties}
        assert images.properties(conn, {full.id, younger.id, "gone"}) == {full.id: full.properties, younger.id: {}}
        assert images.properties(conn, set()) == {}
    changed = replace(full, name="oracular", updated_at=NOW + timedelta(days=1))
    database.write(lambda conn: images.update(conn, changed))
    guest = database.write(lambda conn: servers.create(conn, server(image_ref=full.id)))
    with database.read() as conn:
        assert images.get(conn, full.id) == changed
        assert {user.server for user in image_users.find(conn, full.id)} == {guest.uuid}
        assert image_users.find(conn, younger.id) == []
    database.write(lambda conn: servers.soft_delete(conn, guest.uuid))
    with database.read() as conn:
        assert image_users.find(conn, full.id) == []
    database.write(lambda conn: images.delete(conn, full.id))
    for fn, argument in ((images.get, full.id), (images.delete, full.id), (images.update, full)):
        with pytest.raises(NotFound, match=full.id):
            database.write(lambda conn, fn=fn, argument=argument: fn(conn, argument))
