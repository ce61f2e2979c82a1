"""A simulated copy of the tutorial's machine, and the computers of its members.

``jetbridge init --root`` sets the machine up. The pages' system paths and port are mapped to it, and their ``systemctl``
commands stop and start its ``jetbridge up`` process.
"""

from __future__ import annotations

import os
import signal
from collections.abc import Callable
from pathlib import Path

from tests.servers.ports import free_port
from tests.system.support.forked_commands import folder_with_commands
from tests.system.support.forked_services import ForkedService
from tests.system.support.transcript import Shell

INVITATION = "https://gpu.example.org:8774/ui/#/invitation/..."
"""An invitation as the pages write it."""

FLEET = """
hosts: [{name: gpu1, hardware: [t4x4], numa: {cells: 2, cpus_per_cell: 16, memory_mb_per_cell: 65536}}]
config:
  pci:
    device_spec: [{vendor_id: 10de, product_id: 1eb8}]
    alias: [{name: tesla-t4, vendor_id: 10de, product_id: 1eb8, device_type: type-PCI}]
"""


class Machine:
    """``run`` is root's shell on the machine."""

    def __init__(self, root: Path, fleet: str = FLEET) -> None:
        self._root, self._port = root, free_port()
        self._config, self._state = root / "etc/jetbridge", root / "var/lib/jetbridge"
        self._mapped = {
            "/etc/jetbridge": str(self._config),
            "/var/lib/jetbridge": str(self._state),
            "/mnt/backup": str(root / "mnt/backup"),
            "--port 8774": f"--port {self._port}",
            ":8774": f":{self._port}",
        }
        self._environment = {
            "HOME": str(root),
            "PATH": f"{folder_with_commands()}{os.pathsep}{os.environ['PATH']}",
            "OS_CLIENT_CONFIG_FILE": str(self._config / "clouds.yaml"),
            "OS_CLOUD": "jetbridge",
            "JETBRIDGE_CONFIG_FILE": str(self._config / "jetbridge.conf"),
            "COLUMNS": "200",
        }
        (root / "fleet.yaml").write_text(fleet)
        self._shell = Shell(root, self._environment)
        self._service: ForkedService | None = None
        self._agents: list[ForkedService] = []
        self._laptops: list[Shell] = []

    def run(self, command: str) -> str:
        actions = {"systemctl start jetbridge": self._start, "systemctl stop jetbridge": self._stop}
        if action := actions.get(command.partition(" || ")[0].removesuffix(" jetbridge-helper")):
            action()
            return ""
        if command.startswith("jetbridge backups "):
            backups, separator, rest = command.partition(" || ")
            if backups.startswith("jetbridge backups setup /mnt/"):  # no disk is mounted there
                backups += " --same-disk"
            command = f"{backups} --root .{separator}{rest}"
        return self._run_in(self._shell, command.replace("jetbridge init --listen", "jetbridge init --root . --listen"))

    def invite(self, name: str, project: str) -> Callable[[str], str]:
        """Invite a member, and return the shell of their own computer, in which ``INVITATION`` is their invitation."""
        invitation = self._shell.run(f"jetbridge user add {name} --project {project} --invite").split()[-1]
        return self.laptop(name, invitation)

    def laptop(self, name: str, invitation: str) -> Callable[[str], str]:
        """Return the shell of an invited member's own computer."""
        home = self._root / "home" / name
        home.mkdir(parents=True)
        shell = Shell(home, {"HOME": str(home), "PATH": self._environment["PATH"], "COLUMNS": "200"})
        self._laptops.append(shell)
        return lambda command: self._run_in(shell, command.replace(INVITATION, invitation))

    def join(self, name: str, fleet: str) -> None:
        """Join a simulated host, whose agent is a process of its own."""
        (self._root / f"{name}.yaml").write_text(fleet)
        self.run(f"jetbridge hosts token {name} | jetbridge join - --credential-only --state-dir {name}")
        errors, words = self._root / f"{name}.stderr", ["compute", f"--fleet={name}.yaml", f"--state-dir={name}"]
        self._agents.append(agent := ForkedService(words, {"HOME": str(self._root)}, self._root, errors))
        assert any(line.startswith("ready ") for line in agent.stdout), errors.read_text()

    def close(self) -> None:
        for agent in self._agents:
            agent.send_signal(signal.SIGTERM)
            agent.wait(30)
        self._stop()
        for shell in (self._shell, *self._laptops):
            shell.close()

    def _run_in(self, shell: Shell, command: str) -> str:
        for shown, real in self._mapped.items():
            command = command.replace(shown, real)
        output = shell.run(command)
        for shown, real in self._mapped.items():
            output = output.replace(real, shown)
        return output

    def _start(self) -> None:
        options = ["--fleet=fleet.yaml", f"--state-dir={self._state}", f"--port={self._port}"]
        errors = self._root / "up.stderr"
        self._service = ForkedService(["up", *options], self._environment, self._root, errors)
        assert any(line.startswith("ready ") for line in self._service.stdout), errors.read_text()

    def _stop(self) -> None:
        if self._service is not None:
            self._service.send_signal(signal.SIGTERM)
            assert self._service.wait(30) == 0
