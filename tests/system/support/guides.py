"""The steps of the how-to guides, and the setup that a member's guide assumes."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

from tests.system.support.transcript import Command, check_command, commands_of, hidden_commands_of
from tests.system.support.tutorial_machine import INVITATION, Machine

ROOT = Path(__file__).parents[3]
GUIDES = ROOT / "docs/how-to"
FIRST_GUIDE = "get-a-gpu.md"

TWO_MODELS = """
hosts:
  - name: gpu1
    vcpus: 32
    memory_mb: 262144
    devices:
      - {address: "0000:3b:00.0", vendor_id: 10de, product_id: 20b5, driver: vfio-pci}
      - {address: "0000:af:00.0", vendor_id: 10de, product_id: 1eb8, driver: vfio-pci}
config:
  pci:
    device_spec: [{vendor_id: 10de}]
    alias:
      - {name: a100, vendor_id: 10de, product_id: 20b5, device_type: type-PCI}
      - {name: tesla-t4, vendor_id: 10de, product_id: 1eb8, device_type: type-PCI}
"""
ADD_IMAGE = "truncate -s 1M debian.raw && openstack image create --public --file debian.raw debian"
FOR_A_TEAM = (
    "jetbridge init --root . --port 8774 --listen 127.0.0.1 --yes",
    "systemctl start jetbridge",
    "jetbridge flavor generate",
    ADD_IMAGE,
)
"""The admin's preparation for a member's page."""
LOG_IN = (
    f"jetbridge login '{INVITATION}'",
    "export OS_CLOUD=jetbridge OS_CLIENT_CONFIG_FILE=~/.config/openstack/clouds.yaml",
)
"""The forked `openstack` needs the file's name, because it has read HOME before the fork."""


def prepare(run: Callable[[str], str], *commands: str) -> None:
    for command in commands:
        check_command(Command(0, command, ("...",)), run)


def steps_of(page: str) -> list[tuple[str, Command]]:
    """Return the page's commands in order, each with the person who runs it."""
    steps = hidden_commands_of(GUIDES / page)
    for person, kind in (("root", "console machine"), ("alice", "console member")):
        steps += [(person, command) for command in commands_of(GUIDES / page, kind)]
    return sorted(steps, key=lambda step: step[1].line)


def follow_first_guide(machine: Machine, alice: Callable[[str], str]) -> None:
    shells = {"root": machine.run, "alice": alice, "bob": machine.invite("bob", "vision")}
    prepare(shells["bob"], *LOG_IN)
    for person, command in steps_of(FIRST_GUIDE):
        check_command(command, shells[person])
