"""The contract of every device driver, and a test that a new device kind needs no change to the operations."""

from __future__ import annotations

from dataclasses import replace

import pytest

from jetbridge.compute import ownership, store
from jetbridge.compute.devices.base import DeviceDriver
from jetbridge.compute.devices.registry import DRIVERS
from jetbridge.config.settings import Settings
from jetbridge.db import servers
from jetbridge.model.claim import Role
from jetbridge.model.server import TaskState
from jetbridge.service import agents
from jetbridge.virt.guest import GuestDevices, PciHostdev, read_address
from tests.system.cloud import fleet, gpu, host, running
from tests.system.moves import EVERYTHING, HOSTS, Guest, delete_all, every_kind, prepare
from tests.unit.compute.conftest import CONTEXT

pytestmark = pytest.mark.all_in_one


@pytest.fixture(scope="module")
def cloud(tmp_path_factory):
    with running(tmp_path_factory.mktemp("drivers"), every_kind(), Settings(update_resources_interval=3600)) as started:
        prepare(started)
        yield started


@pytest.fixture(params=DRIVERS, ids=lambda driver: driver.kind)
def driver(request, cloud):
    return request.param(cloud.service.agents["h1"].host)


@pytest.fixture(scope="class")
def claim(cloud):
    """The claim of a stopped server with one device of every kind."""
    guest = Guest.boot(cloud, EVERYTHING, "port")
    guest.do("os-stop")
    yield store.current_claim(cloud.service.agents["h1"].host, guest.id)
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
        release(driver, replace(claim, uuid="another", role=Role.RELEASED))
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
        agent = cloud.service.agents["h1"]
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


def test_a_fifth_kind_needs_no_change_to_any_operation(tmp_path, monkeypatch):
    dongle, unlocked = "0000:09:00.0", set()

    class DongleDriver(DeviceDriver):
        kind = step = "dongle"

        def serves(self, claim):
            return "site:dongle" in claim.spec.flavor.extra_specs

        def prepare(self, context, claim, check_cancelled):
            unlocked.add(self.host.name)

        def guest_devices(self, context, claim):
            return GuestDevices((PciHostdev(managed=True, source=read_address(dongle)),))

        def teardown(self, context, claim):
            unlocked.discard(self.host.name)

    monkeypatch.setattr(agents, "DRIVERS", (*DRIVERS, DongleDriver))
    with running(tmp_path, fleet(*(host(name, [gpu(9, product_id="0001")]) for name in HOSTS))) as cloud:
        guest = Guest.boot(cloud, {"site:dongle": "yes"})
        assert (guest.devices, unlocked) == ({dongle}, {"h1"})
        guest.do("migrate")
        guest.do("confirmResize")
        assert (guest.devices, unlocked) == ({dongle}, {"h2"})
        delete_all(cloud)
        assert unlocked == set()
