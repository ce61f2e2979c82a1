"""The systemd units and the example fleet in the package."""

from __future__ import annotations

import re
import sys
from collections.abc import Mapping
from pathlib import Path

_PACKAGE = Path(__file__).parents[1]
_DEFAULT_PROGRAM = "/usr/bin/jetbridge"


def shipped_files() -> Mapping[str, Path]:
    units = {unit.name: unit for unit in sorted((_PACKAGE / "install/systemd").glob("*.service"))}
    return {**units, "fleet.yaml": _PACKAGE / "cli/demo/example-fleet.yaml"}


def program() -> Path:
    """Return the path of this installation's ``jetbridge`` command."""
    started = Path(sys.argv[0]).resolve()
    return started if started.name == "jetbridge" else Path(sys.executable).with_name("jetbridge")


def shipped_text(name: str) -> str:
    """Return a shipped file. A unit is adapted to run this installation."""
    path = str(program()).replace("%", "%%")
    quoted = f'"{path}"' if re.search(r"\s", path) else path
    return shipped_files()[name].read_text(encoding="utf-8").replace(_DEFAULT_PROGRAM, quoted)
