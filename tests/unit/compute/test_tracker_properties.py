"""Invariants of a host's device rows under random operations, on a real database and a simulated hypervisor.

`make suite NAME=long` tries longer sequences.
"""

from __future__ import annotations

import os
import shutil
import tempfile
import uuid
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import hypothesis.strategies as st
import sqlalchemy as sa
from hypothesis import HealthCheck, settings
from hypothesis.stateful import RuleBasedStateMachine, invariant, precondition, rule, run_state_machine_as_test

from jetbridge.compute.devices.registry import DRIVERS
from jetbridge.compute.host import AgentHost
from jetbridge.compute.inventory import take_inventory
from jetbridge.compute.reconcile import reconcile
from jetbridge.config.overrides import apply_overrides
from jetbridge.config.settings import Settings
from jetbridge.db import servers
from jetbridge.db.clock import utcnow
from jetbridge.errors import JetbridgeError
from jetbridge.image.files import FolderImages
from jetbridge.image.store import ImageDirectory
from jetbridge.model.server import Server, VmState
from jetbridge.model.verdict import Selection
from jetbridge.pci.device import Condition, Status
from jetbridge.pci.request import PciRequest
from jetbridge.rpc.inprocess import InProcessBus
from jetbridge.virt.simulated import open_fleet_host
from tests.records import set_states
from tests.schema import new_database
from tests.unit.compute import tracker
from tests.unit.compute.conftest import CONTEXT, T4, Bench, _load_fleet_host, request

CARD = {
    "address": "0000:3b:00.0",
    "vendor_id": "15b3",
    "product_id": "1017",
    "pf": {"vfs": 2, "vf_product_id": "1018"},
}
GPUS = [{"address": f"0000:{bus:02x}:00.0", **T4} for bus in (1, 2)]
HARDWARE: dict[str, dict[str, Any]] = {
    "complete": {"devices": [*GPUS, CARD]},
    "one GPU missing": {"devices": [GPUS[1], CARD]},
    "no card": {"devices": GPUS},
    "another GPU": {"devices": [{**GPUS[0], "product_id": "1db6"}, GPUS[1], CARD]},
    "failed discovery": {"devices": [*GPUS, CARD], "simulate": {"discovery": "raise"}},
    "partial discovery": {"devices": [*GPUS, CARD], "simulate": {"discovery": "half"}},
}
FAILED_DISCOVERY = ("failed discovery", "partial discovery")
NIC = {"vendor_id": "15b3"}
FAILURE_POINTS = st.sampled_from((None, None, None, None, 0, 1, 3))
"""The number of clock reads after which a transaction fails. None: it does not fail."""


def _requests(kind: str) -> tuple[PciRequest, ...]:
    pf = request(**NIC, product_id="1017", dev_type="type-PF")
    vf = request(**NIC, product_id="1018", dev_type="type-VF")
    kinds = {
        "gpu": (request(),),
        "gpus": (request(2),),
        "pf": (pf,),
        "vf": (vf,),
        "mixed": (request(), vf),
        "both": (pf, vf),
    }
    return kinds[kind]


class InjectedFailure(Exception):
    """The failure injected into a transaction."""


class FailingClock:
    """A clock that raises ``InjectedFailure`` after ``reads_left`` more reads."""

    reads_left: int | None = None

    def __call__(self) -> Any:
        if self.reads_left is not None:
            self.reads_left -= 1
            if self.reads_left < 0:
                self.reads_left = None
                raise InjectedFailure
        return utcnow()


class TrackerMachine(RuleBasedStateMachine):
    """The model: ``owners`` maps each server to its expected device count, and ``running`` has the running servers."""

    def __init__(self) -> None:
        super().__init__()
        self.folder = Path(tempfile.mkdtemp(prefix="jetbridge-tracker-"))
        self.database = new_database(self.folder / "db.sqlite3")
        self.pool = ThreadPoolExecutor(1)
        self.clock = FailingClock()
        self.hardware = "complete"
        self.waiting: list[Server] = []
        self.owners: dict[str, int] = {}
        self.running: set[str] = set()
        self.stale: Selection | None = None
        self.bench = self._start_agent()
        take_inventory(self.bench.host, starting=True)

    def teardown(self) -> None:
        self.pool.shutdown()
        self.database.close()
        shutil.rmtree(self.folder)

    def _start_agent(self) -> Bench:
        lines = [T4, NIC]
        connection, files = open_fleet_host(_load_fleet_host(self.folder, HARDWARE[self.hardware]), self.folder / "sim")
        host = AgentHost(
            name="h1",
            connection=connection,
            files=files,
            settings=apply_overrides(Settings(), {"pci": {"device_spec": lines}}, "test"),
            database=self.database,
            bus=InProcessBus(self.pool),
            image_files=FolderImages(ImageDirectory(self.database, self.folder / "images")),
            owner=str(uuid.uuid4()),
            now=self.clock,
            new_id=lambda: str(uuid.uuid4()),
            disk_gb=1000,
            driver_types=DRIVERS,
            random=os.urandom,
        )
        return Bench(host, self.folder)

    # --- rules ---

    @rule(
        kind=st.sampled_from(["gpu", "gpus", "pf", "vf", "mixed", "both"]),
        stale=st.booleans(),
        fail_after=FAILURE_POINTS,
    )
    def claim(self, kind: str, stale: bool, fail_after: int | None) -> None:
        requested = _requests(kind)
        server = self.bench.server(*requested)
        selection = self.stale if stale and self.stale is not None else self.bench.selection()
        self.stale = self.bench.selection()
        before = self.dump()
        self.clock.reads_left = fail_after
        try:
            tracker.claim(self.bench.host, CONTEXT, server.uuid, selection)
        except (JetbridgeError, InjectedFailure):
            assert self.dump() == before, "a failed claim leaves the database unchanged"
            self.waiting.append(server)
            return
        finally:
            self.clock.reads_left = None
        assert self.hardware not in FAILED_DISCOVERY, "no claim succeeds after a failed discovery"
        assert kind != "both", "never a PF and its VF"
        self.owners[server.uuid] = sum(one.count for one in requested)

    @rule(kind=st.sampled_from(["gpu", "gpus", "pf", "vf", "mixed"]))
    def boot(self, kind: str) -> None:
        """Claim and allocate without an injected failure."""
        before = set(self.owners)
        self.claim(kind, False, None)
        for new in self.owners.keys() - before:
            self.run(new, None)

    @precondition(lambda self: self.owners)
    @rule(data=st.data())
    def claim_again(self, data: st.DataObject) -> None:
        """A server that already has a claim cannot claim again."""
        uuid_ = data.draw(st.sampled_from(list(self.owners)))
        before = self.dump()
        try:
            tracker.claim(self.bench.host, CONTEXT, uuid_, self.bench.selection())
        except JetbridgeError:
            assert self.dump() == before
            return
        raise AssertionError("it claimed twice")

    @precondition(lambda self: self.owners)
    @rule(data=st.data(), fail_after=FAILURE_POINTS)
    def allocate(self, data: st.DataObject, fail_after: int | None) -> None:
        self.run(data.draw(st.sampled_from(list(self.owners))), fail_after)

    def run(self, uuid_: str, fail_after: int | None) -> None:
        def allocate() -> None:
            tracker.allocate(self.bench.host, CONTEXT, uuid_, self.bench.node_id)

        if self.try_change(allocate, fail_after):
            self.database.write(
                lambda conn: set_states(conn, uuid_, vm_state=VmState.ACTIVE, task_state=None, launched_at=utcnow())
            )
            self.running.add(uuid_)

    @precondition(lambda self: self.owners)
    @rule(data=st.data(), fail_after=FAILURE_POINTS, deletes=st.booleans())
    def release(self, data: st.DataObject, fail_after: int | None, deletes: bool) -> None:
        uuid_ = data.draw(st.sampled_from(list(self.owners)))
        release = tracker.release_and_delete if deletes else tracker.release

        def free() -> None:
            release(self.bench.host, CONTEXT, uuid_, self.bench.node_id)

        if self.try_change(free, fail_after):
            del self.owners[uuid_]
            self.running.discard(uuid_)

    @rule(hardware=st.sampled_from(sorted(HARDWARE)), restore=st.booleans())
    def change(self, hardware: str, restore: bool) -> None:
        owned = self.owned()
        for wanted in (hardware, "complete") if restore else (hardware,):
            self.hardware = wanted
            self.bench.change(HARDWARE[wanted])
            take_inventory(self.bench.host)
            assert self.owned() == owned, "inventory never takes a device from its owner"
            self.a_pf_and_its_vfs_block_each_other()

    @rule(hardware=st.sampled_from(sorted(HARDWARE)))
    def crash(self, hardware: str) -> None:
        """Restart the agent, possibly on other hardware. Unfinished claims are freed unless discovery fails."""
        self.hardware = hardware
        self.bench = self._start_agent()
        owned = self.owned()
        take_inventory(self.bench.host, starting=True)
        reconcile(self.bench.host, starting=True)
        if self.hardware in FAILED_DISCOVERY:
            assert self.owned() == owned, "nothing is freed after a failed discovery"
            return
        self.owners = {uuid_: count for uuid_, count in self.owners.items() if uuid_ in self.running}

    @rule()
    def forget(self) -> None:
        """Delete a server in the database only, then reconcile."""
        if self.running and self.hardware not in FAILED_DISCOVERY:
            uuid_ = next(one for one in self.owners if one in self.running)
            self.database.write(lambda conn: servers.soft_delete(conn, uuid_))
            self.running.discard(uuid_)
            del self.owners[uuid_]
        if self.hardware not in FAILED_DISCOVERY:
            reconcile(self.bench.host, starting=True)
            self.owners = {uuid_: count for uuid_, count in self.owners.items() if uuid_ in self.running}

    # --- invariants ---

    @invariant()
    def each_server_owns_its_requested_count(self) -> None:
        counts: dict[str, int] = {}
        for owner in self.owned().values():
            counts[owner] = counts.get(owner, 0) + 1
        assert counts == self.owners

    @invariant()
    def each_device_is_free_owned_or_blocked(self) -> None:
        for device in self.bench.devices().values():
            assert [device.status is Status.AVAILABLE, device.owned, device.blocked].count(True) == 1, device
            assert device.owned == (device.instance_uuid is not None), device
            if self.hardware in FAILED_DISCOVERY:
                assert device.condition in (Condition.UNKNOWN, Condition.LOST), device

    @invariant()
    def a_pf_and_its_vfs_block_each_other(self) -> None:
        devices = self.bench.devices()
        for device in devices.values():
            parent = devices.get(device.parent_addr or "")
            if parent is not None:
                assert not (device.owned and not parent.blocked), (device, parent)
                assert not (parent.owned and not device.blocked), (device, parent)
                assert parent.blocked == any(
                    other.owned for other in devices.values() if other.parent_addr == parent.address
                ), parent

    # --- helpers ---

    def try_change(self, change: Any, fail_after: int | None) -> bool:
        """Apply the change and return whether it succeeded. A failed change must leave the database as it was."""
        before = self.dump()
        self.clock.reads_left = fail_after
        try:
            change()
        except InjectedFailure:
            assert self.dump() == before
            return False
        finally:
            self.clock.reads_left = None
        return True

    def owned(self) -> dict[str, str]:
        return {address: str(one.instance_uuid) for address, one in self.bench.devices().items() if one.owned}

    def dump(self) -> dict[str, list[Any]]:
        tables = ("pci_devices", "instances", "compute_nodes", "request_specs", "instance_extra", "builds")
        with self.database.read() as conn:
            return {name: [tuple(row) for row in conn.execute(sa.text(f"SELECT * FROM {name}"))] for name in tables}


def test_device_invariants_hold_under_random_operations(request: Any) -> None:
    long = request.config.getoption("--long")
    run_state_machine_as_test(
        TrackerMachine,
        settings=settings(
            max_examples=400 if long else 12,
            stateful_step_count=50 if long else 25,
            derandomize=not long,
            deadline=None,
            database=None,
            suppress_health_check=list(HealthCheck),
        ),
    )
