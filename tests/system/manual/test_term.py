"""A term in which people arrive, join a project and leave, as the transcript ``tests/data/term.md`` tells it."""

import pytest

from tests.system.support.guides import LOG_IN, ROOT, prepare
from tests.system.support.transcript import check_command, commands_of
from tests.system.support.tutorial_machine import Machine

pytestmark = pytest.mark.slow

TERM = ROOT / "tests/data/term.md"
PEOPLE = ("admin", "ann", "ben", "cem", "dia", "eli")
TWO_GPUS = """
hosts:
  - name: gpu1
    vcpus: 32
    memory_mb: 262144
    devices:
      - {address: "0000:3b:00.0", vendor_id: 10de, product_id: 1eb8, driver: vfio-pci}
      - {address: "0000:af:00.0", vendor_id: 10de, product_id: 1eb8, driver: vfio-pci}
config:
  pci:
    device_spec: [{vendor_id: 10de}]
    alias: [{name: tesla-t4, vendor_id: 10de, product_id: 1eb8, device_type: type-PCI}]
"""
SET_UP = (
    "jetbridge init --root . --port 8774 --listen 127.0.0.1 --yes",
    "systemctl start jetbridge",
    "jetbridge flavor generate",
    "truncate -s 1M debian.raw && jetbridge image add debian.raw --format raw --name debian --public",
)


@pytest.mark.timeout(600)
def test_the_admin_takes_a_team_through_a_term_without_openstack(tmp_path):
    steps = [(person, command) for person in PEOPLE for command in commands_of(TERM, f"console {person}")]
    assert not [command for person, command in steps if person == "admin" and "openstack" in command.text]
    machine = Machine(tmp_path, TWO_GPUS)
    try:
        prepare(machine.run, *SET_UP)
        shells = {"admin": machine.run}
        for person, command in sorted(steps, key=lambda step: step[1].line):
            if person not in shells:
                shells[person] = machine.laptop(person, (tmp_path / f"{person}.invitation").read_text().strip())
                prepare(shells[person], *LOG_IN)
            check_command(command, shells[person])
    finally:
        machine.close()
