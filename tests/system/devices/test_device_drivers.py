"""The contract of every device driver, and a test of "Add a device kind" in docs/architecture.md."""

from __future__ import annotations

import os
import re
import shutil
import subprocess
import sys
from dataclasses import replace
from pathlib import Path

import pytest

from jetbridge.compute import ownership, store
from jetbridge.compute.devices.registry import DRIVERS
from jetbridge.config.settings import Settings
from jetbridge.db import servers
from jetbridge.db.migrations.head import HEAD
from jetbridge.model.claim import Role
from jetbridge.model.server import TaskState
from jetbridge.virt.guest import GuestDevices
from tests.system.support.cloud import running
from tests.system.support.moves import EVERYTHING, Guest, delete_all, every_kind, prepare
from tests.unit.compute.conftest import CONTEXT

pytestmark = pytest.mark.all_in_one

REPOSITORY = Path(__file__).parents[3]


@pytest.fixture(scope="module")
def cloud(tmp_path_factory):
    with running(tmp_path_factory.mktemp("drivers"), every_kind(), Settings(update_resources_interval=3600)) as started:
        prepare(started)
        yield started


@pytest.fixture(params=DRIVERS, ids=lambda driver: driver.kind)
def driver(request, cloud):
    return request.param(cloud.agent("h1").host)


@pytest.fixture(scope="class")
def claim(cloud):
    """The claim of a stopped server with one device of every kind."""
    guest = Guest.boot(cloud, EVERYTHING, "port")
    guest.do("os-stop")
    yield store.current_claim(cloud.agent("h1").host, guest.id)
    delete_all(cloud)


def release(driver, claim):
    driver.teardown(CONTEXT, claim)
    store.locked(driver.host, CONTEXT, claim.compute_node_id, lambda tx: driver.release(tx, claim))


def orphans(driver):
    """Return the findings about devices that are still assigned, if no claim existed."""
    return driver.audit(replace(store.view(driver.host), claims=()))


class TestALiveClaim:
    def test_every_step_can_be_repeated_and_teardown_can_be_undone(self, driver, claim):
        before = driver.guest_devices(CONTEXT, claim)
        assert driver.serves(claim)
        assert before != GuestDevices()
        for _ in range(2):
            driver.teardown(CONTEXT, claim)
        for _ in range(2):
            driver.prepare(CONTEXT, claim, lambda: None)
            driver.verify(CONTEXT, claim)
            store.locked(driver.host, CONTEXT, claim.compute_node_id, lambda tx: driver.activate(tx, claim))
        assert driver.guest_devices(CONTEXT, claim) == before

    def test_releasing_another_claim_of_the_server_leaves_this_one_alone(self, driver, claim):
        before = driver.guest_devices(CONTEXT, claim), orphans(driver)
        release(driver, replace(claim, uuid="another", role=Role.DISCARDED))
        assert (driver.guest_devices(CONTEXT, claim), orphans(driver)) == before

    def test_reconciling_from_a_stale_view_frees_nothing(self, driver, claim):
        before, view = orphans(driver), store.view(driver.host)
        driver.reconcile(replace(view, claims=(), domains={}), starting=False)
        assert orphans(driver) == before != []
        assert not driver.audit(view)


class TestTheEndOfAClaim:
    def test_release_frees_everything_and_can_be_repeated(self, driver, claim):
        assert orphans(driver)
        for _ in range(2):
            release(driver, replace(claim, server=replace(claim.server, task_state=TaskState.DELETING)))
        assert not orphans(driver)


class TestOrphans:
    @pytest.fixture(scope="class", autouse=True)
    def _deleted_in_the_database(self, cloud, claim):
        agent = cloud.agent("h1")
        agent.host.database.write(lambda conn: servers.soft_delete(conn, claim.server.uuid))
        ownership.undefine_domain(agent.host, None, claim.server.uuid)
        yield
        cloud.update_resources("h1")

    def test_the_audit_reports_them_and_reconciliation_frees_them(self, cloud, driver):
        def freed():
            driver.reconcile(store.view(driver.host), starting=False)
            return not driver.audit(store.view(driver.host))

        assert driver.audit(store.view(driver.host))
        cloud.until(freed, "the orphans are freed")  # a pass skips a server that the Placement report has locked


@pytest.mark.slow
def test_a_kind_added_as_the_architecture_page_says_boots_moves_is_shown_audited_and_deleted(tmp_path):
    package = shutil.copytree(REPOSITORY / "jetbridge", tmp_path / "jetbridge")
    page = (REPOSITORY / "docs/architecture.md").read_text()
    steps = page.partition("## Add a device kind")[2].partition("\n## ")[0]

    def part(name):
        return (REPOSITORY / "tests/data/dongle" / name).read_text()

    def add(folder, name, text):
        assert f"`{folder}`" in steps
        (package / folder / name).write_text(text)

    def edit(path, pattern, replacement):
        assert f"`{path}`" in steps
        text, count = re.subn(pattern, replacement, (package / path).read_text(), count=1, flags=re.MULTILINE)
        assert count == 1
        (package / path).write_text(text)

    add("db/tables/", "dongles.py", part("table.py"))
    edit("db/tables/__init__.py", r"\Z", "from jetbridge.db.tables.dongles import *\n")
    add("db/migrations/versions/", "9000_dongles.py", part("migration.py").replace("HEAD", HEAD))
    edit("db/migrations/head.py", r"^HEAD = .*", 'HEAD = "9000"')
    edit("db/kinds.py", r"^KINDS = \(", part("kind.py") + "KINDS = (_Dongle(), ")
    edit("views/servers.py", r"^(?=    vgpus: )", "    dongles: list[dict[str, str]]\n")
    edit("db/kinds.py", r"ServerDevices\(", "ServerDevices(dongles=[], ")
    add("compute/devices/", "dongle.py", part("driver.py"))
    imported = "from jetbridge.compute.devices.dongle import DongleDriver\n"
    edit("compute/devices/registry.py", r"^DRIVERS = \(", imported + "DRIVERS = (DongleDriver, ")

    command = [sys.executable, REPOSITORY / "tests/data/dongle/scenario.py", tmp_path]
    environment = {**os.environ, "PYTHONPATH": f"{tmp_path}{os.pathsep}{REPOSITORY}"}
    done = subprocess.run(command, cwd=tmp_path, env=environment, capture_output=True, text=True)
    assert done.returncode == 0, done.stderr[-4000:]
