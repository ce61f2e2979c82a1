"""Runs Jetbridge as separate processes: an API, two conductors, two schedulers and two computes.

They share one configuration file, which points to the API's accelerator service unless the settings name another.
"""

from __future__ import annotations

import os
import signal
import subprocess
import sys
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import httpx

from jetbridge.config.fleet import load_fleet
from jetbridge.config.options import SETTINGS
from jetbridge.config.setting import default_of
from jetbridge.config.settings import Settings
from jetbridge.db.engine import Database
from jetbridge.errors import InvalidFleet, JetbridgeError
from jetbridge.identity.authenticator import Authenticator
from jetbridge.model.context import ADMIN_ID, RequestContext
from jetbridge.rpc.rabbit_bus import RabbitBus
from jetbridge.service.placement import EmbeddedPlacement
from jetbridge.steps.observer import Observer, no_observer
from tests.connections import connected
from tests.servers.placement import forks
from tests.servers.ports import free_port
from tests.servers.rabbitmq import RabbitNode
from tests.system.support.cloud import DEADLINE, SHARED_POOL, TLS, Cloud
from tests.system.support.forked_services import ForkedService

START_SECONDS = 120.0
STOP_SECONDS = 60.0
QUEUES = ("conductor", "scheduler")


class SeparateCloud(Cloud):
    """A cloud of separate services. ``processes`` holds them by role, and each can be killed and restarted alone."""

    def __init__(
        self, folder: Path, rabbit: RabbitNode, settings: Settings | None = None, *, in_pairs: bool = True
    ) -> None:
        """``in_pairs`` runs two of each service except the API. Their startup dominates a short test."""
        super().__init__(folder, settings)
        self.in_pairs = in_pairs
        self.rabbit = rabbit
        self.processes: dict[str, subprocess.Popen[str] | ForkedService] = {}
        self._commands: dict[str, list[str]] = {}
        self.placement: EmbeddedPlacement | None = None
        self.port = free_port()

    @property
    def placement_url(self) -> str:
        return super().placement_url if self.placement is None else self.placement.url

    def start(self, observe: Observer = no_observer, *, placement_of_others: str | None = None) -> None:
        """``placement_of_others`` is Placement's URL for all services but the API, which then starts first."""
        assert observe is no_observer, "an observer works only in one process"
        if not self.settings.placement.is_configured:
            self.state.mkdir(mode=0o711, exist_ok=True)
            self.placement = EmbeddedPlacement(
                Authenticator.from_settings(self.settings),
                self.state / "placement.sqlite3",
                self.folder / "placement.log",
                "127.0.0.1",
                0,
                forks(),
            )
            self.placement.start()
        self._write_config()
        names = [host.name for host in load_fleet(self.fleet_file).hosts]
        half = (len(names) + 1) // 2 if self.in_pairs else len(names)
        parts = [part for part in (names[:half], names[half:]) if part]
        roles = {"api": ["api", "--port", str(self.port)], "conductor": ["conductor"], "scheduler": ["scheduler"]}
        if self.in_pairs:
            roles |= {"conductor-2": ["conductor"], "scheduler-2": ["scheduler"]}
        for number, part in enumerate(parts, 1):
            hosts = [word for name in part for word in ("--host", name)]
            roles["compute" if number == 1 else f"compute-{number}"] = ["compute", *hosts]
        if placement_of_others:
            self.start_service("api", roles.pop("api"))
            self.wait_ready("api")
            self._config.write_text(self._config.read_text().replace(self.placement_url, placement_of_others))
        for role, arguments in roles.items():
            self.start_service(role, arguments)
        try:
            for role in roles:
                self.wait_ready(role)
        except JetbridgeError:
            self.stop()
            raise
        self.client = httpx.Client(
            limits=SHARED_POOL,
            base_url=f"{self.url}/compute/v2.1",
            headers={"OpenStack-API-Version": "compute 2.96"},
            timeout=DEADLINE,
            verify=TLS,
        )

    def make_schema(self) -> None:
        """Create the tables. Services do not do that themselves on a database server."""
        database = Database(str(self.settings.database_connection))
        database.upgrade()
        database.close()

    def start_service(self, role: str, arguments: Sequence[str], program: str | None = None, *first: str) -> None:
        """Start a service.

        ``program`` is a module to run instead of `jetbridge`, and ``first`` are its leading arguments.
        """
        self._commands[role] = [*first, *arguments]
        common = ["--config-file", str(self._config), "--fleet", str(self.fleet_file), "--state-dir", str(self.state)]
        folder, environment = Path(__file__).parents[3], {**os.environ, "JETBRIDGE_DEBUG": ""}
        errors = self.folder / f"{role}.stderr"
        if program is None:
            self.processes[role] = ForkedService([*arguments, *common], environment, folder, errors)
            return
        self.processes[role] = subprocess.Popen(
            [sys.executable, "-m", program, *first, *arguments, *common],
            stdout=subprocess.PIPE,
            stderr=errors.open("w"),
            text=True,
            cwd=folder,
            env=environment,
        )

    def wait_ready(self, role: str) -> None:
        """Wait until the service is ready. If it exits, raise its stderr."""
        output = self.processes[role].stdout
        assert output is not None
        line = output.readline().split()
        if not line:
            self.processes[role].wait(START_SECONDS)
            raise JetbridgeError((self.folder / f"{role}.stderr").read_text())
        if role == "api":
            self.url = line[-1]

    def kill(self, role: str) -> list[str]:
        """Kill a service with SIGKILL, and return its arguments for ``start_service``."""
        process = self.processes.pop(role)
        process.kill()
        process.wait()
        assert process.stdout is not None
        process.stdout.close()
        return self._commands[role]

    def stop(self) -> None:
        self.client.close()
        if self.placement is not None:
            self.placement.stop()
            self.placement = None
        for process in self.processes.values():
            process.send_signal(signal.SIGTERM)
        codes = {}
        for role, process in self.processes.items():
            codes[role] = process.wait(STOP_SECONDS)
            assert process.stdout is not None
            process.stdout.close()
        failed = {role: code for role, code in codes.items() if code != 0}
        self.processes.clear()
        try:
            hosts = [host.name for host in load_fleet(self.fleet_file).hosts]
        except InvalidFleet:
            hosts = []
        self.rabbit.forget(*QUEUES, *(f"compute.{name}" for name in hosts))
        assert not failed or not self.url, f"ended with {failed}:\n{self.log()[-3000:]}"

    def update_resources(self, host_name: str) -> None:
        context = RequestContext(ADMIN_ID, ADMIN_ID, frozenset({"admin"}), "req-test")
        with ThreadPoolExecutor(1) as pool:
            bus = RabbitBus(self.rabbit.url, pool)
            bus.start()
            try:
                bus.call(context, "compute", "update_resources", {}, source="test", server=host_name)
            finally:
                bus.stop()

    def log(self) -> str:
        """Return the logs of all processes, sorted by time."""
        lines = [line for path in self.state.glob("*.log") for line in path.read_text().splitlines()]
        return "\n".join(sorted(lines))

    @property
    def _config(self) -> Path:
        return self.folder / "jetbridge.conf"

    def _write_config(self) -> None:
        sections: dict[str, list[str]] = {"DEFAULT": [f"transport_url = {self.rabbit.url}"]}
        settings = connected(
            self.settings,
            placement={"endpoint_override": self.placement_url},
            cyborg={
                "endpoint_override": self.settings.cyborg.endpoint_override
                or f"http://localhost:{self.port}/accelerator/v2"
            },
        )
        for setting in SETTINGS:
            value = setting.value_in(settings)
            if value == default_of(setting) or setting.field == "transport_url":
                continue
            values = value if setting.multi else [",".join(value) if isinstance(value, tuple) else value]
            sections.setdefault(setting.group, []).extend(f"{setting.name} = {one}" for one in values)
        self._config.write_text("".join(f"[{name}]\n" + "\n".join(rows) + "\n" for name, rows in sections.items()))
