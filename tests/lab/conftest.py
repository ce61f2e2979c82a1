"""Lab fixtures. L1 and the service outlive a scenario, so each scenario must release everything it used."""

from __future__ import annotations

import contextlib
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from pathlib import Path

import pytest

from lab.cache import LabError
from lab.guest import guest_kernel
from lab.hardware import ALL
from lab.machine import Machine, attach, start
from tests.lab.cloud import FORK_SERVER, LINUX_BOOT_SECONDS, Cloud, Guest, compile_project, refresh
from tests.lab.setups import COMMON, Setup


@dataclass
class Scenario:
    """A row of the summary table. ``evidence`` lists the guest's report on the device, or other evidence."""

    device: str = ""
    evidence: list[str] = field(default_factory=list)


_SCENARIO = pytest.StashKey[Scenario]()
_ROWS = pytest.StashKey[list[tuple[str, str, str, str, str]]]()


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption(
        "--same-service",
        action="store_true",
        help="use the service that an earlier run left in an L1 started by hand: faster, but it runs that run's code",
    )


def pytest_configure(config: pytest.Config) -> None:
    config.addinivalue_line("filterwarnings", "ignore::Warning:openstack")
    config.stash[_ROWS] = []


def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    """Set a timeout that covers starting L1 and two Linux boots. Group scenarios by setup, because a switch is slow."""
    lab_items = [item for item in items if item.path.is_relative_to(Path(__file__).parent)]
    for item in lab_items:
        item.add_marker(pytest.mark.timeout(3 * LINUX_BOOT_SECONDS))
    setups = list(dict.fromkeys((COMMON.name, *(_setup_name(item) for item in lab_items))))
    lab_items.sort(key=lambda item: setups.index(_setup_name(item)))
    items[:] = [item for item in items if item not in lab_items] + lab_items


def _setup_name(item: pytest.Item) -> str:
    return setup_of(getattr(item, "module", None)).name


@pytest.fixture(scope="session")
def machine(request: pytest.FixtureRequest) -> Iterator[Machine]:
    """Start L1, or reuse one that `python -m lab start` left running. A reused L1 is not stopped."""
    compile_project()
    found = attach()
    machine = found or start(early=FORK_SERVER)
    if found and not request.config.getoption("--same-service"):
        refresh(machine)
    yield machine
    if request.session.testsfailed:
        _keep_logs(machine)
    if found is None:
        machine.stop()


def _keep_logs(machine: Machine) -> None:
    """Save the end of the service's and QEMU's logs, to help debug a failure."""
    logs = "tail -n 500 /var/lib/jetbridge-*/jetbridge.log; tail -n 40 /var/log/libvirt/qemu/*.log"
    with contextlib.suppress(LabError):  # L1 may be what failed
        (machine.folder / "failure.log").write_text(machine.attempt(logs)[1])
        print(f"\nlab: the end of the logs is in {machine.folder / 'failure.log'}")


@pytest.fixture(scope="session")
def serving() -> list[Cloud]:
    """List the started services. The last entry is the one running in L1."""
    return []


@pytest.fixture(scope="module")
def cloud(
    machine: Machine, serving: list[Cloud], tmp_path_factory: pytest.TempPathFactory, request: pytest.FixtureRequest
) -> Cloud:
    """Return the service with the module's ``SETUP``. Consecutive modules with the same setup share it."""
    setup: Setup = setup_of(request.module)
    if serving and serving[-1].setup == setup:
        return serving[-1]
    folder = tmp_path_factory.mktemp("cloud")
    cloud = Cloud(machine, folder, setup)
    if not (request.config.getoption("--same-service") and cloud.process):
        cloud.install()
        cloud.start()
        cloud.populate(guest_kernel(), folder)
        cloud.wait_reported()
    serving.append(cloud)
    return cloud


def setup_of(module: object) -> Setup:
    setup = getattr(module, "SETUP", COMMON)
    assert isinstance(setup, Setup)
    return setup


@pytest.fixture
def scenario(request: pytest.FixtureRequest) -> Scenario:
    scenario = Scenario()
    request.node.stash[_SCENARIO] = scenario
    return scenario


@pytest.fixture
def boot(cloud: Cloud) -> Iterator[Callable[[str], Guest]]:
    """Yield a function that boots a server from a flavor. All servers are deleted afterwards."""
    yield cloud.boot
    for server_id in tuple(cloud.servers()):
        cloud.delete(server_id)


@pytest.fixture(autouse=True)
def check_everything_released(cloud: Cloud, request: pytest.FixtureRequest) -> Iterator[None]:
    """Check after each scenario that no domain is left and each device is available and on its original driver."""
    yield
    if request.session.shouldstop:
        return
    for server_id in tuple(cloud.servers()):
        cloud.delete(server_id)
    statuses = {address: device["status"] for address, device in cloud.devices().items()}
    assert statuses == dict.fromkeys(statuses, "available")
    assert cloud.machine.run("virsh -q list --all --name").strip() == ""
    assert drivers(cloud.machine) == {device.address: device.driver for device in ALL}


def drivers(machine: Machine) -> dict[str, str | None]:
    """Return the driver of each lab device, read from sysfs."""
    addresses = " ".join(device.address for device in ALL)
    lines = machine.run(
        f"for a in {addresses}; do echo $a $(readlink /sys/bus/pci/devices/$a/driver); done"
    ).splitlines()
    pairs = [line.split() for line in lines]
    return {address: link[0].rsplit("/", 1)[-1] if link else None for address, *link in pairs}


# --- the table at the end -----------------------------------------------------------------------


@pytest.hookimpl(hookwrapper=True)
def pytest_runtest_makereport(item: pytest.Item, call: pytest.CallInfo[None]) -> Iterator[None]:
    outcome = yield
    report = outcome.get_result()  # type: ignore[attr-defined]
    if not (report.when == "call" or report.failed):
        return
    scenario = item.stash.get(_SCENARIO, Scenario())  # absent if an earlier fixture failed
    document = getattr(getattr(item, "obj", None), "__doc__", None) or item.name
    title = document.strip().splitlines()[0].rstrip(".")
    if callspec := getattr(item, "callspec", None):
        title = f"{title} [{callspec.id}]"
    rows = item.config.stash[_ROWS]
    evidence = (
        "; ".join(scenario.evidence)
        if report.passed
        else "FAILED"
        if report.when == "call"
        else f"FAILED ({report.when})"
    )
    rows.append((title, scenario.device, evidence, f"{call.duration:.0f}", report.outcome))


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter, config: pytest.Config) -> None:
    rows = config.stash[_ROWS]
    if not rows:
        return
    terminalreporter.section("the lab")
    head = ("scenario", "device", "what the guest saw", "s")
    widths = [max(len(row[i]) for row in (head, *rows)) for i in range(2)]
    for scenario, device, evidence, seconds, *_ in (head, *rows):
        terminalreporter.line(f"{scenario:{widths[0]}}  {device:{widths[1]}}  {seconds:>4}  {evidence}")
