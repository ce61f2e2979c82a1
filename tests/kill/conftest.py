"""Runs each test of the all-in-one service with its own hosts, and with joined hosts under each of three faults."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.kill.joined import Fault, KillableJoinedCloud
from tests.system.child import KillableCloud


@pytest.fixture(params=["direct", *Fault])
def killable(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[KillableCloud]:
    """Yield a cloud that has no fleet yet."""
    cloud = KillableCloud(tmp_path) if request.param == "direct" else KillableJoinedCloud(tmp_path, request.param)
    yield cloud
    cloud.stop()
