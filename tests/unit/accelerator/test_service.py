"""The embedded accelerator service on a database: authorisation and the assignment of handles."""

from __future__ import annotations

import uuid
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from pathlib import Path

import pytest

from jetbridge.accelerator.inventory import declared
from jetbridge.accelerator.service import AcceleratorService, Binding, BoundEvent
from jetbridge.db import accelerators, compute_nodes, pci_devices, pools, server_arqs, servers
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.db.engine import Database
from jetbridge.errors import Conflict, Forbidden, Invalid, NotFound
from jetbridge.model.accelerator import Accelerator, Arq, ServerArq
from jetbridge.model.context import RequestContext
from jetbridge.model.server import TaskState
from jetbridge.pci import device as device_states
from jetbridge.pci.device import Condition, Status
from tests.contract.db.rows import device, node, server
from tests.records import set_states
from tests.schema import new_database
from tests.unit.accelerator.hosts import T4, report, specs

PF, VF = "0000:81:00.0", "0000:81:10.0"
GPU = {**T4, "type": "GPU"}


def new_id() -> str:
    return str(uuid.uuid4())


def context_of(project: str, *roles: str) -> RequestContext:
    return RequestContext("user", project, frozenset(roles or ("member",)), "req-1")


ADMIN, ANN, BOB = context_of("admin", "admin"), context_of("physics"), context_of("biology")
SERVICE = context_of("services", "service")


@dataclass
class Harness:
    database: Database
    service: AcceleratorService
    notified: list[BoundEvent] = field(default_factory=list)
    node_id: int = 0

    def declare(self, *reports: dict[str, object], line: dict[str, object] | None = None) -> list[Accelerator]:
        """Store these functions as the host's accelerators, each with a provider."""

        def write(conn: Connection) -> list[Accelerator]:
            found = declared(specs(line or GPU), reports, self.node_id, "gpu1", new_id)
            accelerators.save(conn, found)
            for each in accelerators.of_host(conn, self.node_id):
                accelerators.set_provider(conn, each.id, new_id())
            return list(accelerators.of_host(conn, self.node_id))

        return self.database.write(write)

    def arqs(self, context: RequestContext = ANN, amount: int = 1) -> tuple[Arq, ...]:
        name = f"p{new_id()}"
        self.service.create_profile(ADMIN, name, [{"resources:PGPU": str(amount)}])
        return self.service.create(context, name)

    def bind(self, arqs: Sequence[Arq], providers: Sequence[str | None], server: str | None = None) -> list[str]:
        """Bind the ARQs and return their states."""
        server = server or new_id()
        self.service.bind(
            SERVICE,
            {arq.uuid: Binding("gpu1", str(rp), server) for arq, rp in zip(arqs, providers, strict=True)},
        )
        return [self.state(arq) for arq in arqs]

    def state(self, arq: Arq) -> str:
        return self.service.get(SERVICE, arq.uuid).state.value

    def conditions(self) -> list[Condition]:
        with self.database.read() as conn:
            return [each.condition for each in pci_devices.of_host(conn, self.node_id)]

    def generation(self) -> int:
        with self.database.read() as conn:
            return compute_nodes.get(conn, self.node_id).generation


@pytest.fixture
def harness(tmp_path: Path) -> Iterator[Harness]:
    database = new_database(tmp_path / "jetbridge.sqlite3")
    notified: list[BoundEvent] = []
    created = Harness(
        database, AcceleratorService(database, lambda context, events: notified.extend(events), new_id), notified
    )
    created.node_id = database.write(lambda conn: compute_nodes.upsert(conn, node("gpu1"))).id
    yield created
    database.close()


def test_bind_notifies_compute_and_delete_frees_the_handle(harness: Harness) -> None:
    (card,) = harness.declare(report("0000:3b:00.0"))
    (arq,) = harness.arqs()
    server = new_id()
    assert harness.bind([arq], [card.rp_uuid], server) == ["Bound"]
    assert harness.notified == [BoundEvent(server, arq.uuid, "completed")]
    bound = harness.service.get(ANN, arq.uuid)
    assert bound.handle is not None
    assert (bound.hostname, bound.instance_uuid, bound.handle.info["bus"]) == ("gpu1", server, "3b")
    harness.service.delete_of_server(SERVICE, server)
    harness.service.delete_of_server(SERVICE, server)
    with pytest.raises(NotFound):
        harness.service.get(ANN, arq.uuid)
    assert harness.service.devices()[0].handles[0].arq_uuid is None


def test_second_binding_to_a_single_handle_fails(harness: Harness) -> None:
    (card,) = harness.declare(report("0000:3b:00.0"))
    first, second = harness.arqs(amount=2)
    assert harness.bind([first, second], [card.rp_uuid] * 2) == ["Bound", "BindFailed"]
    assert [event.status for event in harness.notified] == ["completed", "failed"]


def test_a_request_is_bound_again_after_it_was_unbound(harness: Harness) -> None:
    (card,) = harness.declare(report("0000:3b:00.0"))
    (arq,) = harness.arqs()
    harness.bind([arq], [card.rp_uuid])
    with pytest.raises(Conflict, match="is Bound"):
        harness.bind([arq], [card.rp_uuid])
    harness.service.bind(SERVICE, {arq.uuid: None})
    unbound = harness.service.get(ANN, arq.uuid)
    assert (unbound.state.value, unbound.instance_uuid, unbound.handle) == ("Unbound", None, None)
    assert harness.bind([arq], [card.rp_uuid]) == ["Bound"]


def test_second_bind_call_for_a_server_conflicts(harness: Harness) -> None:
    (card,) = harness.declare(report("0000:3b:00.0"))
    server = new_id()
    harness.bind(harness.arqs(), [card.rp_uuid], server)
    (late,) = harness.arqs()
    with pytest.raises(Conflict, match=server):
        harness.bind([late], [card.rp_uuid], server)
    assert harness.state(late) == "Initial"


def test_binding_to_an_unknown_provider_fails(harness: Harness) -> None:
    harness.declare(report("0000:3b:00.0"))
    assert harness.bind(harness.arqs(), [new_id()]) == ["BindFailed"]


def test_a_disabled_device_is_not_bound(harness: Harness) -> None:
    (card,) = harness.declare(report("0000:3b:00.0"))
    harness.service.enable(ADMIN, card.device_uuid, False)
    (arq,) = harness.arqs()
    assert harness.bind([arq], [card.rp_uuid]) == ["BindFailed"]
    harness.service.enable(ADMIN, card.device_uuid, True)
    harness.service.bind(SERVICE, {arq.uuid: None})
    assert harness.bind([arq], [card.rp_uuid]) == ["Bound"]


def test_disabling_a_device_increments_the_host_generation(harness: Harness) -> None:
    """The agent uses the generation to notice that Placement needs an update."""
    (card,) = harness.declare(report("0000:3b:00.0"))
    before = harness.generation()
    harness.service.enable(ADMIN, card.device_uuid, False)
    assert harness.generation() > before


# --- one device, one owner ---


def add_pci_device(harness: Harness, address: str, **values: object) -> None:
    def write(conn: Connection) -> None:
        compute_nodes.lock(conn, harness.node_id)
        pci_devices.save(conn, [device(harness.node_id, address, **values)])

    harness.database.write(write)


def test_pf_is_withheld_while_its_vf_is_bound(harness: Harness) -> None:
    add_pci_device(harness, PF, dev_type=device_states.DeviceType.PF)
    (card,) = harness.declare(report(VF, PF))
    (arq,) = harness.arqs()
    assert harness.bind([arq], [card.rp_uuid]) == ["Bound"]
    assert harness.conditions() == [Condition.ACCELERATOR]
    with harness.database.read() as conn:
        assert pools.by_node(conn) == {}  # so that no claim can take it
    harness.service.bind(SERVICE, {arq.uuid: None})
    assert harness.conditions() == [Condition.OK]


def test_vf_binding_fails_while_its_pf_is_allocated(harness: Harness) -> None:
    owner = new_id()
    add_pci_device(
        harness, PF, dev_type=device_states.DeviceType.PF, status=Status.ALLOCATED, instance_uuid=owner, request_id="r"
    )
    (card,) = harness.declare(report(VF, PF))
    assert harness.bind(harness.arqs(), [card.rp_uuid]) == ["BindFailed"]
    assert harness.conditions() == [Condition.OK]


def test_bound_pf_withholds_its_vfs_from_pci_passthrough(harness: Harness) -> None:
    add_pci_device(harness, VF, dev_type=device_states.DeviceType.VF, parent_addr=PF)
    add_pci_device(harness, "0000:5e:00.0")
    (card,) = harness.declare(report(PF))
    harness.bind(harness.arqs(), [card.rp_uuid])
    assert harness.conditions() == [Condition.OK, Condition.ACCELERATOR]


# --- project isolation ---


def test_two_projects_do_not_see_each_others_requests(harness: Harness) -> None:
    (mine,), (theirs,) = harness.arqs(ANN), harness.arqs(BOB)
    assert [arq.uuid for arq in harness.service.list(ANN)] == [mine.uuid]
    assert {arq.uuid for arq in harness.service.list(ADMIN)} == {mine.uuid, theirs.uuid}
    with pytest.raises(NotFound):
        harness.service.get(ANN, theirs.uuid)
    with pytest.raises(NotFound):
        harness.service.delete(ANN, [theirs.uuid])
    assert harness.state(theirs) == "Initial"


def test_only_a_service_binds(harness: Harness) -> None:
    (card,) = harness.declare(report("0000:3b:00.0"))
    (arq,) = harness.arqs(ANN)
    binding = Binding("gpu1", str(card.rp_uuid), new_id())
    for caller in (ANN, BOB, ADMIN):
        with pytest.raises(Forbidden, match="role service"):
            harness.service.bind(caller, {arq.uuid: binding})
    harness.service.bind(SERVICE, {arq.uuid: binding})
    for caller in (ANN, ADMIN):
        with pytest.raises(Forbidden, match="role service"):
            harness.service.delete(caller, [arq.uuid])
        with pytest.raises(Forbidden):
            harness.service.delete_of_server(caller, binding.instance_uuid)
    assert harness.state(arq) == "Bound"


def test_binding_moves_the_request_to_the_project_of_the_server(harness: Harness) -> None:
    (card,) = harness.declare(report("0000:3b:00.0"))
    (arq,) = harness.arqs(SERVICE)
    assert harness.service.list(ANN) == ()
    harness.service.bind(SERVICE, {arq.uuid: Binding("gpu1", str(card.rp_uuid), new_id(), "physics")})
    assert [each.uuid for each in harness.service.list(ANN)] == [arq.uuid]
    assert harness.service.list(BOB) == ()


def test_owner_can_delete_unbound_requests(harness: Harness) -> None:
    (arq,) = harness.arqs(ANN)
    with pytest.raises(NotFound, match="unknown"):
        harness.service.delete(ANN, [arq.uuid, "unknown"])
    assert harness.service.list(ANN) == ()


def attached_arq(harness: Harness, task: TaskState | None) -> tuple[Arq, str]:
    """Return an ARQ that is recorded as attached to a guest, and the server's UUID."""
    (card,) = harness.declare(report("0000:3b:00.0"))
    (arq,) = harness.arqs(ANN)

    def boot(conn: Connection) -> str:
        created = servers.create(conn, server("s1"))
        servers.place(conn, created.uuid, "gpu1", "gpu1", harness.node_id)
        set_states(conn, created.uuid, task_state=task)
        server_arqs.insert(conn, [ServerArq(created.uuid, 1, "infer", "physics", "device_profile_0", None, arq.uuid)])
        return created.uuid

    uuid_ = harness.database.write(boot)
    harness.bind([arq], [card.rp_uuid], uuid_)
    harness.database.write(lambda conn: server_arqs.record_attached(conn, arq.uuid, "PCI", {}, new_id(), None))
    return arq, uuid_


@pytest.mark.parametrize("task", [TaskState.SPAWNING, None, TaskState.DELETING])
def test_attached_request_cannot_be_deleted_or_unbound(harness: Harness, task: TaskState | None) -> None:
    """The protection lasts from before the guest starts until it is gone, whatever the server's state."""
    arq, uuid_ = attached_arq(harness, task)
    for take in (
        lambda: harness.service.delete(SERVICE, [arq.uuid]),
        lambda: harness.service.delete_of_server(SERVICE, uuid_),
        lambda: harness.service.bind(SERVICE, {arq.uuid: None}),
    ):
        with pytest.raises(Conflict, match="delete the server"):
            take()
    assert harness.state(arq) == "Bound"
    harness.database.write(lambda conn: server_arqs.record_detached(conn, uuid_))
    harness.service.delete_of_server(SERVICE, uuid_)
    assert harness.service.list(ADMIN) == ()


def test_manually_bound_request_can_be_unbound_and_deleted(harness: Harness) -> None:
    """The device was never attached to the guest."""
    (card,) = harness.declare(report("0000:3b:00.0"))
    (arq,) = harness.arqs(ANN)

    def boot(conn: Connection) -> str:
        created = servers.create(conn, server("s1", launched_at=utcnow()))
        servers.place(conn, created.uuid, "gpu1", "gpu1", harness.node_id)
        return created.uuid

    uuid_ = harness.database.write(boot)
    for _ in range(2):
        assert harness.bind([arq], [card.rp_uuid], uuid_) == ["Bound"]
        harness.service.bind(SERVICE, {arq.uuid: None})
    harness.bind([arq], [card.rp_uuid], uuid_)
    harness.service.delete(SERVICE, [arq.uuid])
    assert harness.service.devices()[0].handles[0].arq_uuid is None


# --- profiles ---


def test_only_admins_manage_profiles_and_any_project_can_use_them(harness: Harness) -> None:
    with pytest.raises(Forbidden, match="role admin"):
        harness.service.create_profile(ANN, "infer", [{"resources:PGPU": "1"}])
    harness.service.create_profile(ADMIN, "infer", [{"resources:PGPU": "1"}, {"resources:FPGA": "2"}])
    assert len(harness.service.create(ANN, "infer")) == 3
    assert [arq.device_profile_group_id for arq in harness.service.create(ANN, "infer", group_id=1)] == [1, 1]
    with pytest.raises(Invalid, match="groups 0 to 1"):
        harness.service.create(ANN, "infer", group_id=2)
    with pytest.raises(NotFound, match="nothing"):
        harness.service.create(ANN, "nothing")
    with pytest.raises(Conflict, match="is used by"):
        harness.service.delete_profiles(ADMIN, ["infer"])
    harness.service.delete(ANN, [arq.uuid for arq in harness.service.list(ANN)])
    with pytest.raises(Forbidden):
        harness.service.delete_profiles(ANN, ["infer"])
    harness.service.delete_profiles(ADMIN, ["infer"])
    assert harness.service.profiles() == ()
