"""Runs a private embedded Placement, as the product does."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path

import pytest

from jetbridge.config.settings import Settings
from jetbridge.identity.authenticator import Authenticator
from jetbridge.journey.spans import HopTracer
from jetbridge.model.events import HopEvent
from jetbridge.placement.client import PlacementClient
from jetbridge.placement.session import Endpoint, placement_adapter
from jetbridge.placement.transport import Transport
from jetbridge.service.placement import EmbeddedPlacement
from tests.servers.placement import forks


@dataclass
class RunningPlacement:
    """A running Placement. ``events`` records the client's requests, and ``database`` is Placement's SQLite file."""

    database: Path
    server: EmbeddedPlacement
    client: PlacementClient
    events: list[HopEvent] = field(default_factory=list)


@pytest.fixture
def placement(tmp_path: Path) -> Iterator[RunningPlacement]:
    with running_placement(tmp_path) as running:
        yield running


@contextmanager
def running_placement(folder: Path) -> Iterator[RunningPlacement]:
    """Start an empty Placement."""
    database = folder / "placement.sqlite3"
    server = EmbeddedPlacement(Authenticator(), database, folder / "placement.log", "127.0.0.1", 0, forks())
    server.start()
    events: list[HopEvent] = []
    adapter = placement_adapter(Settings(), Endpoint(server.url, server.own_token))
    try:
        yield RunningPlacement(
            database, server, PlacementClient(Transport(adapter, HopTracer(events=events.append))), events
        )
    finally:
        server.stop()
