from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import pytest

from jetbridge.db.engine import Database
from jetbridge.placement.client import PlacementClient
from tests.contract.placement.conftest import running_placement
from tests.unit.conductor.harness import Harness


@pytest.fixture(scope="package")
def placement(tmp_path_factory: pytest.TempPathFactory) -> Iterator[PlacementClient]:
    with running_placement(tmp_path_factory.mktemp("placement")) as running:
        yield running.client


@pytest.fixture
def harness(
    database: Database, placement: PlacementClient, tmp_path: Path, caplog: pytest.LogCaptureFixture
) -> Iterator[Harness]:
    yield Harness(database, placement, tmp_path)
    # The bus only logs a handler's exception.
    assert [record.getMessage() for record in caplog.get_records("call") if record.exc_info] == []
