from __future__ import annotations

from collections.abc import Iterator

import pytest

from tests.declared_results import fail_on_undeclared_results, undeclared_results  # noqa: F401
from tests.unit.api.clouds import Cloud, open_cloud


@pytest.fixture(scope="session")
def session_cloud(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Cloud]:
    with open_cloud(tmp_path_factory.mktemp("reused")) as opened:
        yield opened


@pytest.fixture
def cloud(session_cloud: Cloud) -> Cloud:
    session_cloud.reset()
    return session_cloud


@pytest.fixture(scope="module")
def shared_cloud(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Cloud]:
    """A cloud with the flavor ``small``, shared by the module's tests that leave no state behind."""
    with open_cloud(tmp_path_factory.mktemp("shared")) as opened:
        opened.flavor()
        yield opened
