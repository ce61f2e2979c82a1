"""A lab follows the manual from one card to six on two machines, and every card runs a server at once."""

import json
from contextlib import ExitStack

import pytest
import yaml

from tests.system.support.cloud import Cloud
from tests.system.support.guides import FOR_A_TEAM, GUIDES, LOG_IN, prepare
from tests.system.support.transcript import check_command, commands_of
from tests.system.support.tutorial_machine import Machine

pytestmark = [pytest.mark.slow, pytest.mark.timeout(600)]

GUIDE = GUIDES / "add-a-gpu.md"
A100 = {"vendor_id": "10de", "product_id": "20b5"}


def machine_with(name, cards, **pci):
    devices = [{"address": f"0000:{bus + 1:02x}:00.0", **A100, "driver": "vfio-pci"} for bus in range(cards)]
    host = {"name": name, "vcpus": 64, "memory_mb": 262144, "disk_gb": 2000, "devices": devices}
    return yaml.safe_dump({"hosts": [host], "config": {"pci": {"device_spec": [A100], **pci}}})


def first_machine(cards):
    return machine_with("gpu1", cards, alias=[{"name": "a100", **A100, "device_type": "type-PCI"}])


def follow(machine, section):
    for command in commands_of(GUIDE, f"console {section}"):
        check_command(command, machine.run)
    assert json.loads(machine.run("jetbridge status --json"))["flavor_problems"] == []


def running(machine):
    servers = json.loads(machine.run("jetbridge servers --json"))
    return sorted(each["host"] for each in servers if each["vm_state"] == "active" and each["devices"])


def test_one_card_then_a_second_then_a_machine_with_four(tmp_path):
    with ExitStack() as stack:
        machine = Machine(tmp_path, first_machine(1))
        stack.callback(machine.close)
        listen = r"printf '[hosts]\nlisten = 127.0.0.1\nport = 0\n' >> /etc/jetbridge/jetbridge.conf"
        prepare(machine.run, FOR_A_TEAM[0], listen, *FOR_A_TEAM[1:])
        people = [machine.invite(name, "lab") for name in ("ana", "ali", "bo")]
        for person in people:
            prepare(person, *LOG_IN)

        def launch(number):
            prepare(people[number % 3], f"jetbridge launch s{number} --until-running")

        launch(0)
        prepare(people[0], "jetbridge stop s0")
        machine.run("systemctl stop jetbridge")
        (tmp_path / "fleet.yaml").write_text(first_machine(2))
        machine.run("systemctl start jetbridge")
        follow(machine, "second-card")
        prepare(people[0], "jetbridge start s0")
        launch(1)
        assert running(machine) == ["gpu1"] * 2

        machine.join("gpu2", machine_with("gpu2", 4))
        Cloud(tmp_path).until(lambda: "To fix this" in machine.run("jetbridge status"), "the cards of gpu2 are known")
        follow(machine, "second-machine")
        Cloud(tmp_path).until(lambda: "not reported" not in machine.run("jetbridge status"), "gpu2 is in Placement")
        for number in range(2, 6):
            launch(number)
        assert running(machine) == ["gpu1"] * 2 + ["gpu2"] * 4
