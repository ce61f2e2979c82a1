"""A real conductor, scheduler and agents on simulated hosts. One thread runs them, and the test delivers their messages."""

from __future__ import annotations

import os
from collections import deque
from collections.abc import Callable
from concurrent.futures import Executor, Future
from contextlib import suppress
from dataclasses import replace
from datetime import timedelta
from functools import partial
from pathlib import Path
from typing import Any

import yaml

from jetbridge.accelerator.bindings import ServerBindings
from jetbridge.compute.agent import ComputeAgent
from jetbridge.compute.devices.registry import DRIVERS
from jetbridge.compute.host import AgentHost
from jetbridge.conductor.manager import Conductor
from jetbridge.config.fleet import load_fleet
from jetbridge.config.overrides import apply_overrides
from jetbridge.config.settings import Settings
from jetbridge.db import (
    actions,
    compute_nodes,
    faults,
    operations,
    pci_devices,
    request_specs,
    servers,
    services,
    tables,
)
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.db.engine import Database
from jetbridge.image.files import FolderImages
from jetbridge.image.snapshots import Snapshots
from jetbridge.image.store import ImageDirectory
from jetbridge.model.context import ADMIN_ID, RequestContext
from jetbridge.model.operation import Operation
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server import Server
from jetbridge.model.workflow import storing
from jetbridge.network.embedded import EmbeddedPorts
from jetbridge.placement.client import PlacementClient
from jetbridge.rpc.checked import CheckedBus
from jetbridge.rpc.inprocess import InProcessBus
from jetbridge.scheduler.manager import SchedulerManager
from jetbridge.steps import workflows
from jetbridge.steps.observer import Moment
from jetbridge.virt.simulated import open_fleet_host
from tests.contract.db import rows
from tests.unit.compute.conftest import T4, request

HOSTS = ("a", "b", "c", "d")
CONDUCTOR = "conductor"
FLAVOR = rows.flavor(vcpus=1, memory_mb=512, root_gb=0)
LONG_AGO = utcnow() - timedelta(hours=1)


class Killed(BaseException):
    """Ends a step as the death of its process would: no error handler runs."""


class Queue(Executor):
    """Holds messages and background work until the test delivers them."""

    def __init__(self) -> None:
        self.waiting: deque[Callable[[], Any]] = deque()

    def submit(self, fn: Callable[..., Any], /, *args: Any, **kwargs: Any) -> Future[Any]:
        self.waiting.append(partial(fn, *args, **kwargs))
        return Future()


class Harness:
    """Each host has one GPU, and each server requests one. A process's name is that of its host, or ``CONDUCTOR``.

    Only the conductor uses Placement. ``steps_begun`` has the process and name of every step and part that began.
    """

    def __init__(self, database: Database, placement: PlacementClient, folder: Path) -> None:
        self.database, self.placement, self.queue = database, placement, Queue()
        self.settings = apply_overrides(Settings(), {"pci": {"device_spec": [T4]}}, "test")
        self.bus = CheckedBus(InProcessBus(self.queue))
        self.steps_begun: list[tuple[str, str]] = []
        self._hooks: dict[tuple[str, Moment], deque[Any]] = {}
        images = ImageDirectory(database, folder / "images")
        self.conductor = Conductor(
            database,
            self.bus,
            self.settings,
            placement,
            ServerBindings(database, None, utcnow),
            Snapshots(self.settings, images),
            EmbeddedPorts(database),
            CONDUCTOR,
            partial(self._observe, CONDUCTOR),
        )
        self.bus.serve("conductor", {"run_operation": self.conductor.run_operation})
        self.bus.serve("scheduler", SchedulerManager(database, self.settings, installed={}).handlers())
        hardware = {"vcpus": 8, "memory_mb": 8192, "devices": [{"address": "0000:01:00.0", **T4}]}
        (folder / "fleet.yaml").write_text(yaml.safe_dump({"hosts": [{"name": name, **hardware} for name in HOSTS]}))
        self.agents: dict[str, ComputeAgent] = {}
        for entry in load_fleet(folder / "fleet.yaml").hosts:
            connection, files = open_fleet_host(entry, folder / "hosts")
            host = AgentHost(
                name=entry.name,
                connection=connection,
                files=files,
                settings=self.settings,
                database=database,
                bus=self.bus,
                image_files=FolderImages(images),
                owner=entry.name,
                now=utcnow,
                new_id=rows.new_id,
                disk_gb=entry.disk_gb,
                driver_types=DRIVERS,
                random=os.urandom,
                observe=partial(self._observe, entry.name),
            )
            self._start_agent(host)
        self.deliver()

    def _start_agent(self, host: AgentHost, dead_owners: tuple[str, ...] = ()) -> None:
        self.write(services.register, [host.name], services.COMPUTE, "compute", host.owner, rows.new_id)
        agent = self.agents[host.name] = ComputeAgent(host, self.queue.submit)
        agent.start(dead_owners)
        agent.resume_workflows(dead_owners)

    def _observe(self, process: str, name: str, moment: Moment) -> None:
        if moment is Moment.RECORDED:
            self.steps_begun.append((process, name))
        if hooks := self._hooks.get((name, moment)):
            hook = hooks.popleft()
            if isinstance(hook, BaseException):
                raise hook
            hook()

    # --- events ---

    def at(self, name: str, *hooks: BaseException | Callable[[], Any], moment: Moment = Moment.RECORDED) -> None:
        """Raise or call one of ``hooks`` in each of the next runs of this step or part."""
        self._hooks[name, moment] = deque(hooks)

    def deliver(self, *, limit: int = 1000, twice: bool = False) -> None:
        """Handle waiting messages, and those that they cause. With ``twice``, a copy of each arrives later."""
        copies = []
        for _ in range(limit):
            if not self.queue.waiting:
                return
            work = self.queue.waiting.popleft()
            with suppress(Killed):
                work()
            if twice and work not in copies:
                copies.append(work)
                self.queue.waiting.append(work)

    def lose_messages(self) -> None:
        assert self.queue.waiting
        self.queue.waiting.clear()

    def go_down(self, host: str) -> None:
        """Let the host's heartbeat time out. Its messages are accepted and never handled, as with a broker."""
        self.agents[host].hand_over()
        self.bus.serve("compute", {"run_operation": lambda context, payload: None}, server=host)
        self.write(services.heartbeat, self.agents[host].host.owner, now=LONG_AGO)

    def age_operations(self) -> None:
        self.database.write(lambda conn: conn.execute(tables.operations.update().values(heartbeat=LONG_AGO)))

    def restart(self, host: str) -> None:
        """Start the host's agent in a new process."""
        old = self.agents[host]
        old.retire()
        self._start_agent(replace(old.host, owner=rows.new_id()), (old.host.owner,))
        self.deliver()

    def reconcile(self, *dead_owners: str) -> None:
        self.conductor.reconcile(dead_owners)
        self.deliver()

    # --- requests, which wait for ``deliver`` ---

    def create(self, count: int = 1, *, token: str | None = None) -> list[str]:
        context = _new_context(token)

        def create(conn: Connection) -> Server:
            row, gpu = rows.server(flavor=FLAVOR), (request(),)
            request_specs.create(conn, RequestSpec(row.uuid, row.project_id, FLAVOR, None, pci_requests=gpu))
            return servers.create(conn, row, pci_requests=gpu)

        created = tuple(self.database.write(create) for _ in range(count))
        first, *_ = self.write(workflows.begin_builds, context, created, storing(binds_arqs=False))
        workflows.announce(self.bus, context, first, "test")
        return [server.uuid for server in created]

    def begin(self, server: str, kind: str, *, token: str | None = None, **details: Any) -> None:
        context = _new_context(token)
        operation = self.write(workflows.begin, context, self.get(server), kind, storing(**details))
        workflows.send(self.database, self.bus, context, operation, "test")

    def delete(self, server: str) -> None:
        self.begin(server, "delete")
        self.conductor.skip_blocked_steps()

    def boot(self) -> str:
        """Create a server and deliver all messages."""
        (server,) = self.create()
        self.deliver()
        return server

    # --- results ---

    def write(self, function: Callable[..., Any], *arguments: Any, **values: Any) -> Any:
        return self.database.write(lambda conn: function(conn, *arguments, **values))

    def get(self, server: str) -> Server:
        with self.database.read() as conn:
            return servers.get(conn, server, deleted_too=True)

    def status(self, server: str) -> tuple[str, str | None]:
        found = self.get(server)
        return found.vm_state, found.task_state

    def fault(self, server: str) -> faults.Fault:
        with self.database.read() as conn:
            return faults.latest(conn, [server])[server]

    def operations(self, server: str) -> tuple[Operation, ...]:
        with self.database.read() as conn:
            return operations.of_server(conn, server)

    def history(self, server: str) -> list[tuple[str, str | None]]:
        """Return the server's actions, oldest first, each with its message, or "open" if it is unfinished."""
        with self.database.read() as conn:
            found = actions.of_server(conn, server)
        return [(each.action, each.message if each.finish_time else "open") for each in reversed(found)]

    def events(self, server: str) -> list[tuple[str, str | None]]:
        """Return the name and result of each event of the server's last action."""
        with self.database.read() as conn:
            _, found = actions.get(conn, server, actions.of_server(conn, server)[0].request_id)
        return [(each.event, each.result) for each in found]

    def ran(self, name: str) -> list[str]:
        """Return the processes that began this step or part, in order."""
        return [process for process, each in self.steps_begun if each == name]

    def guests(self) -> dict[str, str]:
        """Return the state of each host's domain."""
        return {name: each.state for name, agent in self.agents.items() for each in agent.host.connection.domains()}

    def used_gpus(self) -> dict[str, str]:
        """Return the server of each host whose GPU is in use."""
        with self.database.read() as conn:
            return {
                name: device.instance_uuid
                for name in HOSTS
                for device in pci_devices.of_host(conn, compute_nodes.of_host(conn, name).id)
                if device.instance_uuid
            }

    def assert_runs(self, server: str) -> None:
        """Check that the server is active, that nothing else is on any host, and that all operations have ended."""
        host = self.get(server).host
        assert self.status(server) == ("active", None)
        assert (self.guests(), self.used_gpus()) == ({host: "running"}, {host: server})
        self._assert_idle()

    def assert_empty(self) -> None:
        """Check that nothing is on any host, and that all operations have ended."""
        assert (self.guests(), self.used_gpus()) == ({}, {})
        self._assert_idle()

    def _assert_idle(self) -> None:
        with self.database.read() as conn:
            assert [(each.kind, each.step, each.state) for each in operations.unfinished(conn)] == []


def _new_context(token: str | None) -> RequestContext:
    return RequestContext(ADMIN_ID, ADMIN_ID, frozenset({"admin"}), f"req-{rows.new_id()}", token=token)
