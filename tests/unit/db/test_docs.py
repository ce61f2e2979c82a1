"""docs/reference/database.md names only tables and columns that exist. The complete list is generated."""

from __future__ import annotations

import re
from pathlib import Path

from jetbridge.db.tables import metadata
from jetbridge.mdev.values import State
from jetbridge.pci.device import Condition, DeviceType, Status

REFERENCE = Path(__file__).parents[3] / "docs" / "reference/database.md"


def test_the_documented_tables_and_columns_exist() -> None:
    page = REFERENCE.read_text()
    for name, row in re.findall(r"^\| `(\w+)` (\|.*)$", page, re.MULTILINE):
        unknown = set(re.findall(r"`(\w+)`", row)) - set(metadata.tables[name].c.keys())
        assert not unknown, f"docs/reference/database.md: {name} has no {sorted(unknown)}"


def test_device_statuses_conditions_and_types_are_documented() -> None:
    rows = dict(re.findall(r"^\| `(\w+)` (\|.*)$", REFERENCE.read_text(), re.MULTILINE))
    for table, words in (("pci_devices", (*Status, *Condition, *DeviceType)), ("vgpus", (*State,))):
        missing = [word for word in words if not re.search(rf"\b{word}\b", rows[table])]
        assert not missing, f"docs/reference/database.md: {table} lacks {missing}"
