"""Test selection, and the database servers and broker that start on first use."""

from __future__ import annotations

import signal
from collections.abc import Callable, Iterator
from datetime import timedelta

import hypothesis
import pytest

from jetbridge.cli.machine import garbage_collector
from jetbridge.db import clock
from tests.servers.databases import SERVERS, DatabaseServer
from tests.servers.rabbitmq import RabbitNode
from tests.sql_cache import share_compiled_sql

pytest_plugins = ["tests.resume"]
# Let the assertions of helper modules show their values, as those of tests do.
pytest.register_assert_rewrite("tests.contract", "tests.guest", "tests.kill", "tests.stock", "tests.system")

DatabaseServers = Callable[[str], DatabaseServer]
SERVER_VARIANTS = {*SERVERS, "separate", "rabbitmq"}


def pytest_configure(config: pytest.Config) -> None:
    config.addinivalue_line("markers", "release: the fixed sample of the suites kill and stock")
    share_compiled_sql()
    # A background job ignores these signals, and so would the programs that tests start. A handler is not inherited.
    for ignored in (signal.SIGINT, signal.SIGQUIT):
        if signal.getsignal(ignored) is signal.SIG_IGN:
            signal.signal(ignored, lambda number, frame: None)
    # The property tests have no time limits, and are random only with --long.
    hypothesis.settings.register_profile(
        "no-clocks",
        deadline=None,
        derandomize=not config.getoption("--long"),
        suppress_health_check=[hypothesis.HealthCheck.too_slow],
    )
    hypothesis.settings.load_profile("no-clocks")


def pytest_addoption(parser: pytest.Parser) -> None:
    """Add the options for test selection and random runs. Pass a failure's seed to --seed to reproduce it."""
    parser.addoption(
        "--seed", type=int, help="seed of random runs; without it: a fixed one in short runs, any in long ones"
    )
    parser.addoption("--operations", type=int, help="how many random operations")
    parser.addoption("--long", action="store_true", help="try properties on many more examples, other ones each time")
    parser.addoption(
        "--all", action="store_true", help="also run slow tests and those on PostgreSQL, MariaDB or RabbitMQ"
    )
    parser.addoption("--slow", action="store_true", help="run only the tests that --all adds")
    parser.addoption("--no-servers", action="store_true", help="leave out the tests on PostgreSQL, MariaDB or RabbitMQ")


def pytest_itemcollected(item: pytest.Item) -> None:
    if item.nodeid.startswith(("tests/unit/", "tests/contract/")):
        item.add_marker("ci")


def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    config.hook.pytest_deselected(items=[item for item in items if not _selected(item)])
    items[:] = filter(_selected, items)


def pytest_collection_finish() -> None:
    garbage_collector.tune_gc()  # keeps the collector from walking every imported module and collected test


def _selected(item: pytest.Item) -> bool:
    if item.config.getoption("--no-servers") and _needs_server(item):
        return False
    if item.get_closest_marker("long_only"):
        return item.config.getoption("--long")
    if item.get_closest_marker("slow") or _needs_server(item):
        return _runs_all(item.config)
    return not item.config.getoption("--slow")


def _runs_all(config: pytest.Config) -> bool:
    return any(map(config.getoption, ("--all", "--long", "--slow")))


def _needs_server(item: pytest.Item) -> bool:
    parameters = item.callspec.params.values() if hasattr(item, "callspec") else ()
    return "rabbit" in item.fixturenames or any(
        isinstance(value, str) and value in SERVER_VARIANTS for value in parameters
    )


def _require_all(config: pytest.Config, server: str) -> None:
    if not _runs_all(config):
        pytest.fail(f"This test needs {server}. Mark it slow, or pass --all.")  # a skip would keep it out of CI


@pytest.fixture(scope="module", autouse=True)
def _reset_clock() -> Iterator[None]:
    """Undo ``Cloud.advance`` once a file's clouds have stopped."""
    yield
    clock.ahead, clock.follower = timedelta(0), clock.Follower()


@pytest.fixture(scope="session")
def database_server(pytestconfig: pytest.Config) -> Iterator[DatabaseServers]:
    """Yield a function that returns the session's "postgresql" or "mariadb" server, started on first use."""
    running: dict[str, DatabaseServer] = {}

    def server(kind: str) -> DatabaseServer:
        _require_all(pytestconfig, kind)
        if kind not in running:
            running[kind] = SERVERS[kind]()
        return running[kind]

    try:
        yield server
    finally:
        for each in running.values():
            each.close()


@pytest.fixture(scope="session")
def rabbit(pytestconfig: pytest.Config) -> Iterator[RabbitNode]:
    """Start a private RabbitMQ node for the session."""
    yield from _running_rabbit(pytestconfig)


@pytest.fixture(scope="session")
def second_rabbit(pytestconfig: pytest.Config) -> Iterator[RabbitNode]:
    """Two clouds on one node would take each other's messages."""
    yield from _running_rabbit(pytestconfig)


def _running_rabbit(pytestconfig: pytest.Config) -> Iterator[RabbitNode]:
    _require_all(pytestconfig, "RabbitMQ")
    node = RabbitNode()
    try:
        node.start()
        yield node
    finally:
        node.close()
