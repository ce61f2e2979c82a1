"""Runs the transcript of a team's first week: four invited members, over TLS, on what `jetbridge init` sets up."""

import re
import sqlite3
from contextlib import closing

import pytest
import yaml

from tests.system.support.guides import FOR_A_TEAM, LOG_IN, ROOT, prepare
from tests.system.support.transcript import Command, check_command
from tests.system.support.tutorial_machine import Machine

pytestmark = [pytest.mark.slow, pytest.mark.timeout(1200)]

PAGE = ROOT / "tests/system/manual/first_week.md"
PROJECTS = {"ann": "research", "amy": "research", "carol": "research", "dan": "vision"}
A100 = {"vendor_id": "10de", "product_id": "20b5"}
PERIODIC_CHECK_SECONDS = 300


def fleet_of(*names):
    cards = [{"address": f"0000:{bus}:00.0", "driver": "vfio-pci", **A100} for bus in ("3b", "af")]
    hosts = [{"name": name, "vcpus": 32, "memory_mb": 262144, "disk_gb": 2000, "devices": cards} for name in names]
    pci = {"device_spec": [A100], "alias": [{"name": "A100", "device_type": "type-PCI", **A100}]}
    return yaml.safe_dump({"hosts": hosts, "config": {"pci": pci}})


def steps():
    """Yield each person with their command, and None with each event that a comment names."""
    text = PAGE.read_text()
    for found in re.finditer(r"^<!-- (.+) -->$|^(\w+)\$ (.+)\n((?:(?!\w+\$ |```).*\n)*)", text, re.MULTILINE):
        event, person, typed, output = found.groups()
        yield person, event or Command(text.count("\n", 0, found.start()) + 1, typed, tuple(output.splitlines()))


def happen(event, machine, folder):
    match event:
        case "the reservation lies unused for an hour":
            with closing(sqlite3.connect(folder / "var/lib/jetbridge/jetbridge.sqlite3", timeout=60)) as conn, conn:
                earlier = "UPDATE unused_reservations SET started_at = datetime(started_at, '-1 hour') || '.000000'"
                assert conn.execute(earlier).rowcount
        case "gpu2 arrives":
            (folder / "fleet.yaml").write_text(fleet_of("gpu1", "gpu2"))
            prepare(machine.run, "jetbridge fleet reload")
        case "gpu2 fails":  # a simulated host is down if the service starts without it
            (folder / "fleet.yaml").write_text(fleet_of("gpu1"))
            prepare(machine.run, "systemctl stop jetbridge", "systemctl start jetbridge")
        case _:
            pytest.fail(f"unknown event: {event}")


def test_four_members_of_two_projects_live_a_week(tmp_path):
    with closing(Machine(tmp_path, fleet_of("gpu1"))) as machine:
        prepare(machine.run, *FOR_A_TEAM)
        shells = {"root": machine.run}
        for name, project in PROJECTS.items():
            shells[name] = machine.invite(name, project)
            prepare(shells[name], LOG_IN[0])
        for person, step in steps():
            if person is None:
                happen(step, machine, tmp_path)
                continue
            output = check_command(step, shells[person], PERIODIC_CHECK_SECONDS)
            assert "openstack" not in step.text
            if person != "root":
                assert not re.search(r"openstack|\bgpu[12]\b", output), (
                    f"{person} reads of openstack or a host: {output}"
                )
            if offered := re.search(r"they can from (.+? UTC-[78])", output):
                shells[person](f"OFFERED='{offered[1]}'")
            if named := re.search(r"([0-9a-f-]{36})", output):
                shells[person](f"ID={named[1]}")
