"""Separate services, of which one kills itself at a chosen point."""

import signal
import time
from pathlib import Path

import httpx

from jetbridge.config.settings import Settings
from tests.servers.rabbitmq import RabbitNode
from tests.system.support.child import KillPoint
from tests.system.support.cloud import DEADLINE
from tests.system.support.invariants import Journals, check_always, check_at_rest
from tests.system.support.separate import SeparateCloud

SHORT_INTERVALS = Settings(service_down_time=6, report_interval=1, update_resources_interval=2)


class KillableServices(SeparateCloud):
    """Separate services that can kill themselves. ``armed`` maps each such role to its command line."""

    flavors: dict[str, str]

    def __init__(self, folder: Path, rabbit: RabbitNode, settings: Settings) -> None:
        super().__init__(folder, rabbit, settings)
        self.armed: dict[str, list[str]] = {}

    def arm(self, role: str, kill_point: KillPoint) -> list[str]:
        """Restart the role's service so that it kills itself at ``kill_point``, and return its command line."""
        arguments = self.kill(role)
        self.armed[role] = arguments
        self.start_service(
            role, arguments, "tests.kill.self_kill", kill_point.step, kill_point.moment, str(kill_point.skip)
        )
        self.wait_ready(role)
        if role == "api":
            self.client.base_url = httpx.URL(f"{self.url}/compute/v2.1")
        return arguments

    def restart_killed(self, role: str, arguments: list[str], journals: Journals) -> None:
        process = self.processes[role]
        assert process.wait(DEADLINE) == -signal.SIGKILL
        if role.startswith("compute"):  # its hypervisor died with it
            journals.killed()
        self.disarm(role, arguments)

    def disarm(self, role: str, arguments: list[str]) -> None:
        """Replace a self-killing service with a normal one."""
        self.kill(role)
        del self.armed[role]
        self.start_service(role, arguments)
        self.wait_ready(role)
        if role == "api":
            self.client.base_url = httpx.URL(f"{self.url}/compute/v2.1")

    def gone(self, server_id: str) -> bool:
        return self.client.get(f"/servers/{server_id}").status_code == 404

    def idle_or_gone(self, server_id: str) -> bool:
        response = self.client.get(f"/servers/{server_id}")
        return response.status_code == 404 or response.json()["server"]["OS-EXT-STS:task_state"] is None

    def wait_at_rest(self) -> None:
        """Wait until the cloud is at rest, checking the invariants meanwhile."""
        end = time.monotonic() + DEADLINE
        while True:
            try:
                return check_at_rest(self)
            except AssertionError:
                check_always(self)
                if time.monotonic() > end:
                    raise
                time.sleep(0.2)
