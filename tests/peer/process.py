"""Runs Nova's released package (the peer) in its own process and environment, and queries it with JSON lines."""

from __future__ import annotations

import json
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

ROOT = Path(__file__).parents[2]
PYTHON = ROOT / ".peer" / "bin" / "python"
SIDE = Path(__file__).with_name("nova_side.py")


class PeerRaised(Exception):
    """An exception raised in Nova's process, with its class name and message."""

    def __init__(self, name: str, text: str) -> None:
        super().__init__(f"{name}: {text}")
        self.name = name


class Peer:
    def __init__(self, process: subprocess.Popen[str]) -> None:
        self._process = process

    def ask(self, question: str, **facts: Any) -> Any:
        """Run a query in Nova's process and return the result. Raise ``PeerRaised`` if it fails there."""
        stdin, stdout = self._process.stdin, self._process.stdout
        assert stdin is not None
        assert stdout is not None
        stdin.write(json.dumps({"ask": question, **facts}) + "\n")
        stdin.flush()
        line = stdout.readline()
        if not line:
            raise RuntimeError(f"the peer ended with {self._process.wait()}; see what it printed")
        reply = json.loads(line)
        if "raised" in reply:
            raise PeerRaised(reply["raised"], reply["text"])
        return reply["answer"]


@contextmanager
def peer(side: Path = SIDE) -> Iterator[Peer]:
    """Start Nova's process. Requires ``make setup-peer``."""
    if not PYTHON.exists():
        raise RuntimeError(f"{PYTHON} is missing: run make setup-peer")
    process = subprocess.Popen([PYTHON, side], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
    try:
        yield Peer(process)
    finally:
        assert process.stdin is not None
        process.stdin.close()
        process.wait(30)
