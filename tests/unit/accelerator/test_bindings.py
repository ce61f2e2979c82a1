"""``ServerBindings`` against the embedded accelerator service, over HTTP."""

from __future__ import annotations

import uuid
from collections.abc import Iterator
from dataclasses import dataclass, replace
from pathlib import Path

import pytest

from jetbridge.accelerator.bindings import RequestedProfile, ServerBindings
from jetbridge.accelerator.client import AcceleratorClient
from jetbridge.accelerator.inventory import declared
from jetbridge.accelerator.service import AcceleratorService
from jetbridge.accelerator.session import external_adapter
from jetbridge.api.app import create_accelerator_app
from jetbridge.conductor import orphans
from jetbridge.db import accelerators, compute_nodes, server_arqs, servers
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.db.engine import Database
from jetbridge.errors import AcceleratorRequestBindingFailed, AcceleratorRequestOpFailed
from jetbridge.identity.authenticator import Authenticator
from jetbridge.model.accelerator import ServerArq
from jetbridge.model.context import RequestContext
from jetbridge.service.accelerators import LoopbackServer
from jetbridge.service.http import HttpServer
from tests.connections import connected
from tests.contract.db.rows import node
from tests.contract.db.rows import server as server_row
from tests.records import running_operation
from tests.schema import new_database
from tests.unit.accelerator.hosts import T4, report, specs
from tests.unit.api.app import PasswordFile

ADMIN = RequestContext("root", "admin", frozenset({"admin"}), "req-1")
OWNER = RequestContext("ann", "physics", frozenset({"member"}), "req-2")


def new_id() -> str:
    return str(uuid.uuid4())


@dataclass
class Harness:
    database: Database
    service: AcceleratorService
    bindings: ServerBindings
    providers: list[str]
    endpoint: LoopbackServer

    def rows(self) -> tuple[ServerArq, ...]:
        with self.database.read() as conn:
            return server_arqs.listing(conn)

    def nothing_left(self) -> bool:
        owned = [handle for card in self.service.devices() for handle in card.handles if handle.arq_uuid]
        return not (owned or self.rows() or self.service.list(ADMIN))


@pytest.fixture
def harness(tmp_path: Path) -> Iterator[Harness]:
    database = new_database(tmp_path / "jetbridge.sqlite3")
    service = AcceleratorService(database, lambda context, events: None, new_id)

    def write(conn: Connection) -> list[str]:
        host = compute_nodes.upsert(conn, node("gpu1"))
        found = declared(
            specs({**T4, "type": "GPU"}), [report("0000:3b:00.0"), report("0000:5e:00.0")], host.id, "gpu1", new_id
        )
        accelerators.save(conn, found)
        cards = accelerators.of_host(conn, host.id)
        for card in cards:
            accelerators.set_provider(conn, card.id, card.uuid)
        return [card.uuid for card in cards]

    providers = database.write(write)
    service.create_profile(ADMIN, "infer", [{"resources:PGPU": "1"}, {"resources:PGPU": "1"}])
    service.create_profile(ADMIN, "nic", [{"resources:PGPU": "2"}])
    endpoint = LoopbackServer(service)
    yield Harness(database, service, ServerBindings(database, endpoint.start(), utcnow), providers, endpoint)
    endpoint.stop()
    database.close()


def test_requests_are_bound_to_the_providers_chosen_and_belong_to_the_servers_owner(harness: Harness) -> None:
    server = new_id()
    harness.bindings.create(server, 1, "physics", [RequestedProfile("infer")])
    assert harness.service.list(OWNER) == ()  # they belong to the service project until they are bound
    one, two = harness.providers
    harness.bindings.bind(server, "gpu1", {"device_profile_0": [two], "device_profile_1": [one]})
    bound = {arq.device_profile_group_id: arq for arq in harness.service.list(OWNER)}
    assert [(arq.state.value, arq.device_rp_uuid) for _, arq in sorted(bound.items())] == [
        ("Bound", two),
        ("Bound", one),
    ]
    assert harness.bindings.drop(server)
    assert harness.nothing_left()
    assert harness.bindings.drop(server)


def test_drop_releases_all_requests_after_one_binding_fails(harness: Harness) -> None:
    server = new_id()
    harness.bindings.create(server, 1, "physics", [RequestedProfile("infer")])
    (one, _) = harness.providers
    harness.bindings.bind(server, "gpu1", {"device_profile_0": [one], "device_profile_1": [one]})
    assert sorted(arq.state.value for arq in harness.service.list(OWNER)) == ["BindFailed", "Bound"]
    assert harness.bindings.drop(server)
    assert harness.nothing_left()


def test_drop_keeps_requests_until_the_guest_is_gone(harness: Harness) -> None:
    """This happens when a build is rolled back but its guest could not be stopped."""
    server = new_id()
    (row, _) = harness.bindings.create(server, 1, "physics", [RequestedProfile("infer")])
    one, two = harness.providers
    harness.bindings.bind(server, "gpu1", {"device_profile_0": [one], "device_profile_1": [two]})
    assert row.arq_uuid is not None
    arq_uuid = row.arq_uuid
    harness.database.write(lambda conn: server_arqs.record_attached(conn, arq_uuid, "PCI", {}, new_id(), None))
    assert not harness.bindings.drop(server)
    assert {arq.state.value for arq in harness.service.list(OWNER)} == {"Bound"}
    harness.bindings.guest_gone(server)
    assert harness.bindings.drop(server)
    assert harness.nothing_left()


def test_a_group_without_a_provider_binds_nothing(harness: Harness) -> None:
    server = new_id()
    harness.bindings.create(server, 1, "physics", [RequestedProfile("infer")])
    with pytest.raises(AcceleratorRequestOpFailed, match="device_profile_1"):
        harness.bindings.bind(server, "gpu1", {"device_profile_0": harness.providers[:1]})
    assert {arq.state.value for arq in harness.service.list(ADMIN)} == {"Initial"}
    assert harness.bindings.drop(server)
    assert harness.nothing_left()


def test_a_refused_binding_is_raised_and_all_can_be_deleted(harness: Harness) -> None:
    server = new_id()
    (row, *_) = harness.bindings.create(server, 1, "physics", [RequestedProfile("infer")])
    assert row.arq_uuid is not None
    harness.service.delete(ADMIN, [row.arq_uuid])  # deleted without Jetbridge's knowledge
    with pytest.raises(AcceleratorRequestBindingFailed, match="404"):
        harness.bindings.bind(server, "gpu1", {f"device_profile_{group}": harness.providers[:1] for group in (0, 1)})
    assert harness.bindings.drop(server)
    assert harness.nothing_left()


def test_port_profile_with_two_devices_is_refused(harness: Harness) -> None:
    server, port = new_id(), new_id()
    with pytest.raises(AcceleratorRequestOpFailed, match=port):
        harness.bindings.create(server, 1, "physics", [RequestedProfile("nic", port)])
    assert [row.requester_id for row in harness.rows()] == [f"device_profile_0{port}"] * 2
    assert harness.bindings.drop(server)
    assert harness.nothing_left()


def killed_while_creating(harness: Harness) -> str:
    """Simulate a conductor that dies after creating ARQs and before recording them."""
    server = new_id()
    harness.database.write(lambda conn: server_arqs.insert(conn, [ServerArq(server, 1, "infer", "physics")]))
    harness.bindings.require_client().create("infer")
    return server


def test_drop_deletes_unrecorded_requests_of_a_killed_conductor(harness: Harness) -> None:
    harness.service.create(OWNER, "infer")  # a user's own requests for the same profile
    server = killed_while_creating(harness)
    assert harness.bindings.drop(server)
    assert harness.rows() == ()
    assert len(harness.service.list(ADMIN)) == len(harness.service.list(OWNER)) == 2


@pytest.mark.parametrize("strategy", ["http_basic", "none"])
def test_orphans_are_deleted_only_if_credentials_identify_our_project(
    harness: Harness, tmp_path: Path, strategy: str
) -> None:
    """With a password file, only the service knows our project. Without authentication, ownership is unknown."""
    users = PasswordFile(tmp_path / "users")
    users.add("jetbridge", "s", "services", "service")
    settings = replace(users.settings, auth_strategy=strategy)
    server = HttpServer("127.0.0.1", 0)
    server.start(create_accelerator_app(harness.service, Authenticator.from_settings(settings)))
    ours = {"auth_type": "http_basic", "username": "jetbridge", "password": "s"}
    with_credentials = connected(
        cyborg={"endpoint_override": f"{server.base_url}/accelerator/v2", **(ours if strategy == "http_basic" else {})}
    )
    bindings = replace(harness.bindings, client=AcceleratorClient(external_adapter(with_credentials)))
    try:
        harness.service.create(OWNER, "infer")
        elsewhere = replace(harness, bindings=bindings)
        killed = killed_while_creating(elsewhere)
        assert bindings.drop(killed)
        left = harness.service.list(ADMIN)
        assert len(left) == (2 if strategy == "http_basic" else 4)
        assert {arq.uuid for arq in harness.service.list(OWNER)} <= {arq.uuid for arq in left}
        assert harness.rows() == ()
    finally:
        server.stop()


def test_drop_waits_while_another_conductor_is_creating_requests(harness: Harness) -> None:
    server = killed_while_creating(harness)
    busy = killed_while_creating(harness)
    harness.database.write(lambda conn: running_operation(conn, busy, "another conductor"))
    assert not harness.bindings.drop(server)
    assert len(harness.service.list(ADMIN)) == 4
    with harness.database.read() as conn:
        (intent,) = server_arqs.of_server(conn, busy)
    harness.database.write(lambda conn: server_arqs.forget(conn, [intent.id]))
    assert harness.bindings.drop(server)
    assert harness.nothing_left()


def test_two_interrupted_creations_do_not_wait_for_each_other(harness: Harness) -> None:
    first, second = killed_while_creating(harness), killed_while_creating(harness)
    assert harness.bindings.drop(first)
    assert harness.bindings.drop(second)
    assert harness.nothing_left()


def test_records_are_kept_while_no_service_is_configured(harness: Harness) -> None:
    server = new_id()
    harness.bindings.create(server, 1, "physics", [RequestedProfile("infer")])
    unconfigured = replace(harness.bindings, client=None, unavailable_reason="set [cyborg]endpoint_override")
    assert not unconfigured.drop(server)
    with pytest.raises(AcceleratorRequestOpFailed, match="endpoint_override"):
        unconfigured.create(new_id(), 1, "physics", [RequestedProfile("infer")])
    assert harness.bindings.drop(server)
    assert harness.nothing_left()


def test_binding_succeeds_after_a_service_restart(harness: Harness) -> None:
    server, providers = new_id(), {f"device_profile_{group}": [rp] for group, rp in enumerate(harness.providers)}
    harness.bindings.create(server, 1, "physics", [RequestedProfile("infer")])
    harness.endpoint.stop()
    with pytest.raises(AcceleratorRequestBindingFailed, match="could not communicate"):
        harness.bindings.bind(server, "gpu1", providers)
    assert not harness.bindings.drop(server)
    # The host is recorded, so the ARQs can be deleted later even if the call took effect.
    assert [row.hostname for row in harness.rows()] == ["gpu1", "gpu1"]
    with pytest.raises(AcceleratorRequestOpFailed, match="could not communicate"):
        harness.bindings.create(new_id(), 2, "physics", [RequestedProfile("infer")])
    (intent,) = [row for row in harness.rows() if row.arq_uuid is None]
    assert intent.profile == "infer"
    harness.database.write(lambda conn: server_arqs.forget(conn, [intent.id]))
    endpoint = LoopbackServer(harness.service)
    back = replace(harness.bindings, client=endpoint.start())
    try:
        back.bind(server, "gpu1", providers)
        assert {arq.state.value for arq in harness.service.list(OWNER)} == {"Bound"}
        assert back.drop(server)
        assert harness.nothing_left()
    finally:
        endpoint.stop()


def test_only_requests_without_a_build_or_host_are_dropped_as_orphans(harness: Harness) -> None:
    lost, built, placed, on_host = (new_id() for _ in range(4))
    for uuid_ in (lost, built, placed):
        harness.bindings.create(uuid_, 1, "physics", [RequestedProfile("infer")])
    harness.bindings.create(on_host, 1, "physics", [RequestedProfile("infer")])
    one, two = harness.providers
    harness.bindings.bind(on_host, "gpu1", {"device_profile_0": [one], "device_profile_1": [two]})

    def write(conn: Connection) -> None:
        created = servers.create(conn, replace(server_row("s1"), uuid=placed))
        servers.place(conn, created.uuid, "gpu1", "gpu1", compute_nodes.of_host(conn, "gpu1").id)
        running_operation(conn, built, "conductor")

    harness.database.write(write)
    assert orphans.delete_arqs(harness.database, harness.bindings) == 1
    assert {row.instance_uuid for row in harness.rows()} == {built, placed, on_host}
