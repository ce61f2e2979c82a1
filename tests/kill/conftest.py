"""Runs each test of the all-in-one service with its own hosts, and with joined hosts under each of three faults."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator
from pathlib import Path

import pytest

from jetbridge.client import lost_replies, polling
from tests.kill.joined import Fault, KillableJoinedCloud
from tests.system.support.child import KillableCloud


def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    """Mark the release run's sample: every case on direct hosts, and on joined hosts with the faults in turn.

    A test with fewer cases than faults repeats its last one, so every test meets every fault.
    """
    joined: dict[object, dict[Fault, list[pytest.Item]]] = defaultdict(lambda: defaultdict(list))
    for item in items:
        if item.path.parent != Path(__file__).parent:
            continue
        fault = item.callspec.params.get("killable") if hasattr(item, "callspec") else None
        if isinstance(fault, Fault):
            joined[item.path, item.originalname][fault].append(item)
        else:
            item.add_marker("release")
    for cases_by_fault in joined.values():
        for turn, cases in enumerate(cases_by_fault.values()):
            for item in cases[turn :: len(Fault)] or cases[-1:]:
                item.add_marker("release")


@pytest.fixture(autouse=True)
def impatient_commands(monkeypatch):
    """A command waits for a killed service to return, and these tests start it only after the command has ended."""
    monkeypatch.setattr(polling, "OUTAGE_SECONDS", 0.5)
    monkeypatch.setattr(lost_replies, "RECONNECT_SECONDS", 0.5)


@pytest.fixture(params=["direct", *Fault])
def killable(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[KillableCloud]:
    """Yield a cloud that has no fleet yet."""
    cloud = KillableCloud(tmp_path) if request.param == "direct" else KillableJoinedCloud(tmp_path, request.param)
    yield cloud
    cloud.stop()
