"""Runs the ```console machine blocks of the how-to guides, on a simulated copy of the tutorial's machine.

``jetbridge init --root`` sets the machine up. The pages' system paths and port are mapped to it, and their ``systemctl``
commands stop and start its ``jetbridge up`` process.
"""

from __future__ import annotations

import os
import signal
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.servers.ports import free_port
from tests.system.forked_commands import folder_with_commands
from tests.system.forked_services import ForkedService
from tests.system.transcript import Shell, check_command, commands_of

pytestmark = pytest.mark.slow

GUIDES = Path(__file__).parents[2] / "docs/how-to"
KIND = "console machine"
PAGES = sorted(page.name for page in GUIDES.glob("*.md") if commands_of(page, KIND))
IN_CI = (
    *("backup.md", "export.md", "snapshots.md", "recover.md", "install.md"),
    *("volumes.md", "shares.md", "images.md", "authentication.md", "remote-access.md"),
)
"""The main guides. `make test-load` runs all."""

FLEET = """
hosts: [{name: gpu1, hardware: [t4x4], numa: {cells: 2, cpus_per_cell: 16, memory_mb_per_cell: 65536}}]
config:
  pci:
    device_spec: [{vendor_id: 10de, product_id: 1eb8}]
    alias: [{name: tesla-t4, vendor_id: 10de, product_id: 1eb8, device_type: type-PCI}]
"""


def boot(name: str) -> str:
    return (
        f"openstack server create --flavor gpu.tesla-t4 --image debian --network default {name} >/dev/null"
        f" && until openstack server show {name} -f value -c status | grep -q ACTIVE; do sleep 0.2; done"
    )


TUTORIAL = (
    "jetbridge init --root . --port 8774 --yes",
    "systemctl start jetbridge",
    "openstack flavor create gpu.tesla-t4 --ram 512 --disk 1 --property pci_passthrough:alias=tesla-t4:1",
    "truncate -s 1M debian.raw && openstack image create --public --file debian.raw debian",
    boot("vm"),
)
PAGE_SETUP = {
    "backup-damage.md": ("jetbridge backups setup /mnt/backup/jetbridge", "jetbridge backups run"),
    "recover.md": (
        boot("notes"),
        "jetbridge backups setup /mnt/backup/jetbridge",
        "jetbridge backups run",
        "rm -r /var/lib/jetbridge/sim/gpu1/guests/instance-00000002",
        "jetbridge backup monday.tar.gz --state-dir /var/lib/jetbridge",
        boot("train"),
        "systemctl stop jetbridge",
        "jetbridge restore monday.tar.gz --yes --state-dir /var/lib/jetbridge",
        "systemctl start jetbridge",
    ),
}
"""The setup that each page needs in addition to the tutorial."""


class Machine:
    def __init__(self, root: Path) -> None:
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
        (root / "fleet.yaml").write_text(FLEET)
        self._shell = Shell(root, self._environment)
        self._service: ForkedService | None = None

    def run(self, command: str) -> str:
        actions = {"systemctl start jetbridge": self._start, "systemctl stop jetbridge": self._stop}
        if action := actions.get(command.removesuffix(" jetbridge-helper")):
            action()
            return ""
        for shown, real in self._mapped.items():
            command = command.replace(shown, real)
        if command.startswith("jetbridge backups "):
            backups, separator, rest = command.partition(" || ")
            command = f"{backups} --root .{separator}{rest}"
        output = self._shell.run(command.replace("jetbridge init --listen", "jetbridge init --root . --listen"))
        for shown, real in self._mapped.items():
            output = output.replace(real, shown)
        return output

    def close(self) -> None:
        self._stop()
        self._shell.close()

    def _start(self) -> None:
        options = ["--fleet=fleet.yaml", f"--state-dir={self._state}", f"--port={self._port}"]
        errors = self._root / "up.stderr"
        self._service = ForkedService(["up", *options], self._environment, self._root, errors)
        assert any(line.startswith("ready ") for line in self._service.stdout), errors.read_text()

    def _stop(self) -> None:
        if self._service is not None:
            self._service.send_signal(signal.SIGTERM)
            assert self._service.wait(30) == 0


@pytest.fixture
def machine(tmp_path: Path, page: str) -> Iterator[Machine]:
    machine = Machine(tmp_path)
    try:
        for command in (*TUTORIAL, *PAGE_SETUP.get(page, ())):
            output = machine.run(command if command.startswith("systemctl") else f"{command} || echo FAILED")
            assert "FAILED" not in output, f"$ {command}\n{output}"
        yield machine
    finally:
        machine.close()


@pytest.mark.timeout(300)
@pytest.mark.parametrize(
    "page", [pytest.param(page, marks=() if page in IN_CI else pytest.mark.long_only) for page in PAGES]
)
def test_a_guide_can_be_followed_on_the_tutorials_machine(page: str, machine: Machine) -> None:
    for command in commands_of(GUIDES / page, KIND):
        check_command(command, machine.run)


def test_each_main_guide_has_a_transcript():
    assert set(IN_CI) <= set(PAGES)
