"""Writes a usage report as CSV, for both the command and the console."""

from __future__ import annotations

import csv
import io
import re
from typing import TYPE_CHECKING

from jetbridge.printable import is_printable

if TYPE_CHECKING:
    from jetbridge.views.usage import UsageReport

_HOURS = ("device_hours", "busy_hours", "measured_hours")
_NOT_TEXT = re.compile(r"\s*(?:[=+\-@'\uff1d\uff0b\uff0d\uff20].*|[\d.][\d\s.,:/%e+-]*|true|false)", re.IGNORECASE)
"""Cells that a spreadsheet reads as a formula, number, date or boolean."""


def usage_csv(report: UsageReport) -> str:
    file = io.StringIO()
    writer = csv.writer(file, quoting=csv.QUOTE_NONNUMERIC)
    writer.writerow([*report["by"], *_HOURS])
    for row in report["rows"]:
        names = [row[name] if name == "day" else _as_text(row[name]) for name in report["by"]]
        figures = row["device_hours"], row["busy_hours"], row["measured_hours"]
        writer.writerow([*names, *(None if hours is None else round(hours, 4) for hours in figures)])
    return file.getvalue()


def _as_text(name: str) -> str:
    text = "".join(character if is_printable(character) else " " for character in name)
    return f"'{text}" if _NOT_TEXT.fullmatch(text) else text
