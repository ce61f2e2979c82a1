"""A guest that QEMU paused on a full disk shows the cause, and resumes."""

import pytest

from jetbridge.cli.main import run
from jetbridge.compute import full_disk
from jetbridge.config.fleet import load_fleet
from jetbridge.model.server import FULL_DISK
from jetbridge.virt.simulated import open_fleet_host
from tests.system.support.cloud import fleet, host, running
from tests.system.support.drives import RESUME_FAILS

pytestmark = pytest.mark.all_in_one


@pytest.fixture(scope="module")
def cloud(tmp_path_factory):
    with running(tmp_path_factory.mktemp("full"), fleet(host("h1", []))) as started:
        started.size = started.flavor("f", {})
        yield started


@pytest.fixture
def paused(cloud):
    """This machine's disk has space, so the simulator refuses the resume until a test allows it."""
    cloud.reload(fleet(host("h1", [], simulate=RESUME_FAILS)))
    server = cloud.wait(cloud.boot(cloud.size), "ACTIVE")
    cloud.hypervisor("h1").guest_write_fails(server["OS-EXT-SRV-ATTR:instance_name"])
    yield cloud.wait(server["id"], "PAUSED")
    cloud.delete(server["id"])
    cloud.wait_gone(server["id"])


def allow_resume(cloud):
    cloud.reload(fleet(host("h1", [])))


@pytest.mark.parametrize("command", ["servers", "explain {id}", "status", "audit", "doctor --host h1"])
def test_commands_show_the_cause(cloud, paused, command, capsys):
    run([*command.format(**paused).split(), "--url", cloud.url])
    assert "disk is full" in " ".join(capsys.readouterr().out.split())


def test_the_guest_resumes_by_itself_and_its_fault_is_cleared(cloud, paused):
    assert (paused["fault"]["code"], paused["fault"]["message"]) == (507, FULL_DISK)
    allow_resume(cloud)
    cloud.agent("h1").periodic()
    assert "fault" not in cloud.wait(paused["id"], "ACTIVE")
    assert cloud.client.get(f"{cloud.url}/jetbridge/v1/status").json()["paused_on_full_disk"] == {}


@pytest.mark.slow
def test_a_host_reboot_starts_it_like_a_running_guest(launch):
    cloud = launch(fleet(host("h1", [], simulate=RESUME_FAILS), DEFAULT={"resume_guests_state_on_host_boot": True}))
    server = cloud.wait(cloud.boot(cloud.flavor("f", {})), "ACTIVE")
    cloud.hypervisor("h1").guest_write_fails(server["OS-EXT-SRV-ATTR:instance_name"])
    cloud.wait(server["id"], "PAUSED")
    cloud.stop()
    open_fleet_host(load_fleet(cloud.fleet_file).hosts[0], cloud.state / "sim")[0].reboot_host()
    cloud.start()
    assert "fault" not in cloud.wait(server["id"], "ACTIVE")


def test_unpause_works_and_a_later_pause_by_the_owner_lasts(cloud, paused, monkeypatch):
    with monkeypatch.context() as patch:
        patch.setattr(full_disk, "RESUME_BYTES", 2**60)  # or the agent would resume the guest first
        allow_resume(cloud)
        cloud.act(paused["id"], "unpause")
        assert "fault" not in cloud.wait(paused["id"], "ACTIVE")
    cloud.act(paused["id"], "pause")
    cloud.wait(paused["id"], "PAUSED")
    cloud.agent("h1").periodic()
    server = cloud.show(paused["id"])
    assert server["status"] == "PAUSED"
    assert "fault" not in server
