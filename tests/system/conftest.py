"""Fixtures that run the product with simulated hosts. The default is one process on SQLite."""

from __future__ import annotations

import os
from collections.abc import Callable, Iterator, Mapping
from contextlib import ExitStack, contextmanager
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from jetbridge.config.settings import Settings
from tests.conftest import DatabaseServers
from tests.connections import connected
from tests.declared_results import fail_on_undeclared_results, undeclared_results  # noqa: F401
from tests.servers.databases import SERVERS
from tests.system.support import clock, host_boundary
from tests.system.support.cloud import ALL_IN_ONE, DEPLOYMENT, JOINED, SEPARATE, Cloud, running
from tests.system.support.deployments import repeated_on
from tests.system.support.separate import SeparateCloud

Launch = Callable[..., Cloud]

SQLITE = "sqlite"
on_every_database = pytest.mark.parametrize("database", [SQLITE, *SERVERS], indirect=True)
"""For tests of behaviour that differs between databases: locks, races and isolation."""
on_every_database_if_long = pytest.mark.parametrize(
    "database", [SQLITE, *(pytest.param(kind, marks=pytest.mark.long_only) for kind in SERVERS)], indirect=True
)
"""The same, but database servers run only with ``--long``. `make suite NAME=load` covers them at a larger scale."""

on_both_deployments = pytest.mark.parametrize("deployment", [ALL_IN_ONE, SEPARATE], indirect=True)
"""For tests of behaviour that can differ between one process and many: messages, races and failures."""


@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    if DEPLOYMENT != ALL_IN_ONE:
        ours = [item for item in items if item.path.is_relative_to(Path(__file__).parent)]
        left_out = set(ours) - set(repeated_on(DEPLOYMENT, ours))
        config.hook.pytest_deselected(items=list(left_out))
        items[:] = [item for item in items if item not in left_out]


def pytest_runtest_setup(item: pytest.Item) -> None:
    if marker := item.get_closest_marker("direct_hosts"):
        (reason,) = marker.args  # on every deployment, so that `make test` finds a marker without one
        if DEPLOYMENT == JOINED:
            pytest.skip(reason)


@contextmanager
def deployed(request: pytest.FixtureRequest, folder: Path, content: Mapping[str, Any]) -> Iterator[Cloud]:
    """Run a cloud for a module's tests: all-in-one, or separate services with JETBRIDGE_TEST_DEPLOYMENT=separate."""
    if DEPLOYMENT != SEPARATE:
        with running(folder, content) as cloud:
            yield cloud
        return
    services = SeparateCloud(folder, request.getfixturevalue("second_rabbit"))  # ``launch`` has the first
    services.write_fleet(content)
    try:
        services.start()
        yield services
    finally:
        services.stop()


@pytest.fixture(scope="package", autouse=True)
def boundary_violations() -> Iterator[list[str]]:
    """Collect the host calls in this process that would not work on a joined host. See ``host_boundary``."""
    with host_boundary.watching() as faults:
        yield faults


@pytest.fixture(autouse=True)
def _fail_on_boundary_violations(boundary_violations: list[str]) -> Iterator[None]:
    yield
    found, boundary_violations[:] = set(boundary_violations), []
    assert not found, "\n".join(found)


@pytest.fixture(autouse=True)
def _postpone_passes_of_shared_clouds() -> None:
    """A cloud that earlier tests have used can be a moment away from its next periodic pass."""
    for service in list(clock.SERVICES):
        clock.postpone_passes(service)


@pytest.fixture
def deployment(request: pytest.FixtureRequest) -> str:
    """Return the deployment that ``launch`` uses. JETBRIDGE_TEST_DEPLOYMENT sets the default."""
    chosen: str = getattr(request, "param", DEPLOYMENT)
    if chosen == SEPARATE and request.node.get_closest_marker("all_in_one"):
        pytest.skip("needs one process")
    return chosen


@pytest.fixture
def database(request: pytest.FixtureRequest, database_server: DatabaseServers) -> str | None:
    """Return an empty database's URL for ``launch``, or None for SQLite.

    JETBRIDGE_TEST_DATABASE sets the default kind.
    """
    kind = getattr(request, "param", os.environ.get("JETBRIDGE_TEST_DATABASE", SQLITE))
    return None if kind == SQLITE else database_server(kind).new_database()


@pytest.fixture
def launch(request: pytest.FixtureRequest, tmp_path: Path, database: str | None, deployment: str) -> Iterator[Launch]:
    """Yield ``launch(fleet, settings)``, which starts a cloud that is stopped after the test."""
    with ExitStack() as stack:

        def start(content: Mapping[str, Any], settings: Settings | None = None) -> Cloud:
            wanted = replace(settings or Settings(), database_connection=database)
            if deployment != SEPARATE:
                return stack.enter_context(running(tmp_path, content, wanted))
            if wanted.auth_strategy == "http_basic" and wanted.placement.username is None:
                # Separate services log in to Placement. This is the admin of `with_users`.
                wanted = connected(
                    wanted, placement={"auth_type": "http_basic", "username": "admin", "password": "secret"}
                )
            cloud = SeparateCloud(tmp_path, request.getfixturevalue("rabbit"), wanted)
            cloud.write_fleet(content)
            if database is not None:
                cloud.make_schema()
            stack.callback(cloud.stop)
            cloud.start()
            return cloud

        yield start
