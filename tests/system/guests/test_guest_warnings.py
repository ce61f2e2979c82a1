"""A warning about a guest shows on its server for as long as its cause lasts."""

from uuid import uuid4

import pytest

from jetbridge.cli.main import run
from tests.device_xml import hostdev_xml
from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.drives import add_iso, eject, insert, sizes
from tests.system.support.loads import Loads
from tests.system.support.moves import Guest, flavor
from tests.system.support.queues import RELEASE, gpus
from tests.system.support.teams import with_users

pytestmark = pytest.mark.all_in_one
HARD = {"type": "HARD"}


@pytest.fixture(scope="module")
def shared(tmp_path_factory):
    folder = tmp_path_factory.mktemp("warnings")
    numa = {"cells": 2, "cpus_per_cell": 4, "memory_mb_per_cell": 8192}
    hosts = ({"name": name, "numa": numa, "devices": [gpu(1)]} for name in ("h1", "h2"))
    with running(folder, fleet(*hosts), with_users(folder)) as cloud:
        yield Loads(cloud)


@pytest.fixture
def team(shared):
    yield shared
    shared.delete_all()


def boot(team, specs):
    return Guest(team.cloud, team.run(team.flavor(specs), name="vm"))


def codes(team, guest):
    return [each["code"] for each in team.shown(guest.id)["guest_warnings"]]


def replace_in_records(team, old, new):
    """Give existing servers a flavor key or a CD that a new one would be refused."""
    for table, column in (("instance_extra", "flavor"), ("request_specs", "spec")):
        team.cloud.execute_sql(f"UPDATE {table} SET {column} = REPLACE({column}, '{old}', '{new}')")


def test_a_member_sees_a_warning_about_the_definition_until_the_next_one(team, monkeypatch, capsys):
    guest = boot(team, {"older:key": "true"})
    assert codes(team, guest) == []
    replace_in_records(team, "older:key", "hw:mem_encryption")
    guest.do("reboot", HARD)
    assert codes(team, guest) == ["setting-ignored"]

    for name, value in {"URL": team.cloud.url, "USER": "ana", "PASSWORD": "secret"}.items():
        monkeypatch.setenv(f"JETBRIDGE_{name}", value)
    assert run(["servers"]) == 0
    assert "warning: server vm: " in capsys.readouterr().err
    assert run(["explain", "vm"]) == 0
    assert "This existing server runs without it" in capsys.readouterr().out

    replace_in_records(team, "hw:mem_encryption", "older:key")
    guest.do("reboot", HARD)
    assert codes(team, guest) == []


@pytest.mark.slow
def test_a_failed_definition_is_a_warning_that_hides_the_host_from_a_member(team):
    guest = boot(team, {"older:iommu": "smmuv3"})
    replace_in_records(team, "older:iommu", "hw:viommu_model")
    guest.do("reboot", HARD)
    (warning,) = team.shown(guest.id)["guest_warnings"]
    assert warning["code"] == "previous-definition"
    assert guest.host not in warning["message"]


def test_a_guest_without_its_device_says_so_until_it_has_it_again(team):
    guest = boot(team, gpus(1))
    domain = team.guest(guest.id)[1]
    team.cloud.hypervisor(guest.host).detach_device(domain, hostdev_xml("0000:01:00.0", managed=True))
    team.cloud.update_resources(guest.host)
    assert codes(team, guest) == ["device-not-attached"]
    guest.do("reboot", HARD)
    team.cloud.update_resources(guest.host)
    assert codes(team, guest) == []


@pytest.mark.slow
def test_a_warning_about_a_device_ends_with_the_release_and_returns_with_the_device(team):
    guest = boot(team, gpus(1) | RELEASE | {"hw:numa_nodes": "1"})
    assert codes(team, guest) == ["device-without-numa-node"]
    guest.do("os-stop")
    assert codes(team, guest) == []
    guest.do("os-start")
    assert codes(team, guest) == ["device-without-numa-node"]


def test_dedicated_cpus_that_other_guests_share_are_a_warning(team):
    assert codes(team, boot(team, {"hw:cpu_policy": "dedicated"})) == ["dedicated-cpus-shared"]


@pytest.mark.slow
def test_warnings_follow_a_resize_and_its_revert(team):
    guest = boot(team, gpus(1) | {"hw:numa_nodes": "1"})
    guest.resize(gpus(1))
    assert codes(team, guest) == []
    guest.do("revertResize")
    assert codes(team, guest) == ["device-without-numa-node"]


@pytest.mark.slow
def test_a_cd_whose_image_is_gone_is_a_warning_until_it_is_ejected(team):
    guest, image = boot(team, {}), add_iso(team.cloud)
    insert(guest, image).raise_for_status()
    guest.wait_stable()
    replace_in_records(team, image, str(uuid4()))
    guest.do("reboot", HARD)
    assert codes(team, guest) == ["cd-empty"]
    eject(guest).raise_for_status()
    team.cloud.until(lambda: not codes(team, guest), "the warning has ended")


@pytest.mark.slow
def test_a_vanished_domain_is_a_warning_until_the_next_definition(team):
    guest = boot(team, {})
    guest.do("os-stop")
    team.cloud.hypervisor(guest.host).undefine_domain(team.guest(guest.id)[1])
    guest.do("os-start")
    assert codes(team, guest) == ["defined-again"]
    guest.do("reboot", HARD)
    assert codes(team, guest) == []


@pytest.mark.slow
def test_a_device_that_the_host_has_lost_is_a_warning_while_it_is_gone(launch, tmp_path):
    team = Loads(launch(fleet(host("h1", [gpu(1)])), with_users(tmp_path)))
    guest = boot(team, gpus(1))
    for devices in ([], [gpu(1)]):
        team.cloud.stop()
        team.cloud.write_fleet(fleet(host("h1", devices)))
        team.cloud.start()
        assert ("device-lost" in codes(team, guest)) == (not devices)


def failing(call, error):
    return fleet(host("h1", [gpu(1)], simulate={"fail": {call: {"error": error}}}))


WORKING = fleet(host("h1", [gpu(1)]))


@pytest.mark.slow
def test_a_start_without_tuning_is_a_warning_until_a_start_with_it(launch, tmp_path):
    team = Loads(launch(failing("start_tuned", "cannot set memory policy"), with_users(tmp_path)))
    guest = boot(team, gpus(1))
    team.cloud.update_resources("h1")
    (warning,) = team.shown(guest.id)["guest_warnings"]
    assert warning["code"] == "started-without-tuning"
    assert "cannot set memory policy" in warning["message"]
    team.cloud.reload(WORKING)
    guest.do("reboot", HARD)
    team.cloud.update_resources("h1")
    assert codes(team, guest) == []


@pytest.mark.slow
def test_a_root_disk_that_could_not_grow_is_a_warning_until_a_start_grows_it(launch, tmp_path):
    team = Loads(launch(WORKING, with_users(tmp_path)))
    guest = boot(team, RELEASE)
    guest.do("os-stop")
    guest.do("jetbridge:changeFlavor", {"flavorRef": flavor(team.cloud, RELEASE, disk=50)})
    team.cloud.reload(failing("grow_disk", "No space left on device"))
    assert guest.do("os-start") == "ACTIVE"
    assert codes(team, guest) == ["root-disk-not-grown"]
    team.cloud.reload(WORKING)
    guest.do("reboot", HARD)
    assert codes(team, guest) == []
    assert sizes(guest) == (50, 50, 50)


@pytest.mark.slow
def test_a_login_that_could_not_be_delivered_is_a_warning_until_a_start_delivers_it(launch, tmp_path):
    team = Loads(launch(WORKING, with_users(tmp_path)))
    guest = boot(team, {})
    guest.do("os-stop")
    guest.do("changePassword", {"adminPass": "secret"})
    team.cloud.reload(failing("create_config_drive", "No space left on device"))
    assert guest.do("os-start") == "ACTIVE"
    assert codes(team, guest) == ["login-not-delivered"]
    team.cloud.reload(WORKING)
    guest.do("os-stop")
    guest.do("os-start")
    assert codes(team, guest) == []


@pytest.mark.slow
def test_tpm_state_that_could_not_be_copied_is_a_warning_until_a_pass_copies_it(team):
    guest = boot(team, {"hw:tpm_version": "2.0"})
    state = team.cloud.hypervisor(guest.host).firmware.libvirt.swtpm / guest.id / "tpm2"
    state.rename(aside := state.with_name("aside"))
    state.touch()  # not a folder, so reading it fails
    team.cloud.update_resources(guest.host)
    assert codes(team, guest) == ["firmware-not-copied"]
    state.unlink()
    aside.rename(state)
    team.cloud.update_resources(guest.host)
    assert codes(team, guest) == []
