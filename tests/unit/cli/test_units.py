"""The systemd units run existing commands with valid options."""

from __future__ import annotations

import shlex
from pathlib import Path

import pytest
import typer

from jetbridge.cli.main import app

UNITS = sorted((Path(__file__).parents[3] / "packaging" / "systemd").glob("*.service"))


def test_each_service_has_a_unit() -> None:
    assert {unit.stem.rstrip("@") for unit in UNITS} == {"jetbridge"} | {
        f"jetbridge-{role}" for role in ("api", "compute", "conductor", "helper", "network", "placement", "scheduler")
    }


@pytest.mark.parametrize("unit", UNITS, ids=lambda unit: unit.stem)
def test_a_unit_runs_an_existing_command_with_known_options(unit: Path) -> None:
    (line,) = [line for line in unit.read_text().splitlines() if line.startswith("ExecStart=")]
    program, role, *words = shlex.split(line.removeprefix("ExecStart="))
    assert program == "/usr/bin/jetbridge"
    name = "network" if "--network" in words else role
    assert unit.stem.rstrip("@") == ("jetbridge" if role == "up" else f"jetbridge-{name}")
    command = typer.main.get_command(app).commands[role]  # type: ignore[attr-defined]
    known = {name for parameter in command.params for name in parameter.opts}
    assert {word for word in words if word.startswith("--")} <= known


@pytest.mark.parametrize("unit", UNITS, ids=lambda unit: unit.stem)
def test_units_run_with_the_group_that_can_read_the_configuration(unit: Path) -> None:
    """Only the group jetbridge can read /etc/jetbridge, so libvirt must be a supplementary group."""
    lines = unit.read_text().splitlines()
    runs_as_root = unit.stem in ("jetbridge-helper", "jetbridge-network")
    assert ({"User=jetbridge", "Group=jetbridge"} <= set(lines)) != runs_as_root
    assert ("SupplementaryGroups=libvirt" in lines) == (unit.stem in ("jetbridge", "jetbridge-compute"))
