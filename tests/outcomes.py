"""The record of a suite's tests: a folder with one JSON line for each finished test. ``tests.resume`` writes it."""

from __future__ import annotations

import contextlib
import json
from dataclasses import asdict, dataclass
from pathlib import Path

VARIABLE = "JETBRIDGE_TEST_RECORD"
FILE = "tests.jsonl"
FAILURES = "failures.txt"
PASSED, FAILED, SKIPPED = "passed", "failed", "skipped"


@dataclass(frozen=True)
class Entry:
    """One finished test. ``variant`` tells apart its runs in one suite, such as those on two OpenStack releases."""

    test: str
    variant: str
    outcome: str
    cpu_seconds: float
    seconds: float


def append(folder: Path, entry: Entry) -> None:
    """Add the line with one write, so that parallel workers do not mix their lines."""
    with (folder / FILE).open("ab", buffering=0) as stream:
        stream.write(f"{json.dumps(asdict(entry))}\n".encode())


def append_failure(folder: Path, test: str, text: str) -> None:
    """Keep a failure's report at once. pytest prints it only at the end of the suite, and not at all after a kill."""
    with (folder / FAILURES).open("ab", buffering=0) as stream:
        stream.write(f"===== {test}\n{text}\n".encode(errors="replace"))


def latest(folder: Path) -> list[Entry]:
    """Return each test's last entry."""
    entries = {}
    file = folder / FILE
    for line in file.read_text().splitlines() if file.exists() else ():
        with contextlib.suppress(json.JSONDecodeError):  # a power cut has torn the line, so the test runs again
            entry = Entry(**json.loads(line))
            entries[entry.test, entry.variant] = entry
    return list(entries.values())
