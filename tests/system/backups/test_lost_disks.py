"""Files that a server needs cannot be removed, and a disk that the database has lost track of can be recovered."""

import json
import shutil
import subprocess
import sys

import pytest

from jetbridge.cli.main import run
from jetbridge.cli.shared.failures import NOT_FOUND, USAGE
from jetbridge.steps.observer import Moment
from jetbridge.virt.simulated.disks import read_data
from tests.system.support import volumes
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.lost_data import (
    OCTET_STREAM,
    PATCH,
    audit,
    back_up,
    image_url,
    recover,
    unused_disks,
    upload,
)
from tests.system.support.moves import Guest, check_agreement, every_kind, flavor, force_down, post, prepare
from tests.system.support.teams import VISION, Teams, with_users

pytestmark = [pytest.mark.all_in_one, pytest.mark.slow]

DEVICES = {"pci_passthrough:alias": "GPU:1", "resources:VGPU": "1"}


@pytest.fixture
def cloud(launch):
    created = launch(every_kind())
    prepare(created)
    return created


def boot_from(cloud, image, **more):
    guest = Guest(cloud, cloud.boot(flavor(cloud, DEVICES), "train", imageRef=image, **more))
    assert guest.wait_stable() == "ACTIVE"
    guest.write("newest")
    return guest


def command(cloud, *arguments):
    program = [sys.executable, "-m", "jetbridge.cli.main", *arguments, "--url", cloud.url]
    return subprocess.run(program, capture_output=True, text=True, stdin=subprocess.DEVNULL)


def test_a_shelved_disk_cannot_be_deleted_or_unprotected_and_has_no_size_limit(cloud):
    guest = Guest.boot(cloud, DEVICES)
    cloud.service.images.max_bytes = 1
    guest.do("shelve")
    url = image_url(cloud, cloud.sql("SELECT shelved_image FROM instances")[0][0])
    unprotect = json.dumps([{"op": "replace", "path": "/protected", "value": False}])
    proxy = cloud.client.delete(f"/images/{url[-36:]}", headers={"OpenStack-API-Version": "compute 2.1"})
    for response in (cloud.client.patch(url, content=unprotect, headers=PATCH), cloud.client.delete(url), proxy):
        assert response.status_code == 409
        assert guest.id in response.text
        assert "unset" not in response.text
    assert (guest.do("unshelve"), guest.read(), unused_disks(cloud)) == ("ACTIVE", guest.id, [])


def test_the_image_of_a_running_shelve_refuses_uploads_and_deletes(cloud):
    guest, responses = Guest.boot(cloud, DEVICES), []

    def observe(step, moment):
        if (step, moment) == ("shut-down", Moment.CHANGED):
            url = image_url(cloud, cloud.sql("SELECT shelved_image FROM instances")[0][0])
            formats = [
                {"op": "add", "path": "/disk_format", "value": "raw"},
                {"op": "add", "path": "/container_format", "value": "bare"},
            ]
            cloud.client.patch(url, content=json.dumps(formats), headers=PATCH)
            responses.extend(
                [cloud.client.put(f"{url}/file", content=b"junk", headers=OCTET_STREAM), cloud.client.delete(url)]
            )

    cloud.stop()
    cloud.start(observe)
    guest.do("shelve")
    assert [(each.status_code, guest.id in each.text) for each in responses] == [(409, True)] * 2
    assert (guest.do("unshelve"), guest.read()) == ("ACTIVE", guest.id)


def test_a_kernel_image_cannot_be_deleted_while_a_server_boots_it(cloud):
    kernel = upload(cloud, disk_format="aki", container_format="aki")
    guest = boot_from(cloud, upload(cloud, kernel_id=kernel))
    assert f"train ({guest.id})" in cloud.client.delete(image_url(cloud, kernel)).text
    cloud.delete(guest.id)
    cloud.wait_gone(guest.id)
    assert cloud.client.delete(image_url(cloud, kernel)).status_code == 204


def test_a_refusal_names_only_the_callers_own_servers(launch, tmp_path):
    teams = Teams(launch(fleet(host("h1", [gpu(1)])), with_users(tmp_path)))
    cloud = teams.cloud
    teams.image = upload(cloud, visibility="public", owner=VISION)
    own, other = (teams.boot(flavor(cloud, {}), user)["id"] for user in ("ana", "bo"))
    refusal = teams.send("DELETE", image_url(cloud, teams.image), user="ana")
    assert refusal.status_code == 409
    assert own in refusal.text
    assert other not in refusal.text
    assert "1 server of another project" in refusal.text


def test_a_member_cannot_take_the_id_of_a_lost_image_that_a_server_needs(launch, tmp_path):
    teams = Teams(launch(fleet(host("h1", [gpu(1)])), with_users(tmp_path)))
    cloud = teams.cloud
    teams.image = upload(cloud, visibility="public")
    teams.boot(flavor(cloud, {}), "ana")
    cloud.execute_sql("DELETE FROM images WHERE id = :id", id=teams.image)
    (cloud.state / "images" / teams.image).unlink()
    url, body = f"{cloud.url}/image/v2/images", {"id": teams.image}
    assert teams.send("POST", url, body, user="bo").status_code == 409
    assert cloud.client.post(url, json=body).status_code == 201


def test_a_guest_that_the_restore_forgot_keeps_its_image_and_becomes_a_server_again(cloud):
    image, restore = upload(cloud), back_up(cloud)
    guest = boot_from(cloud, image, networks="auto")
    addresses = cloud.sql("SELECT address FROM virtual_interfaces")
    restore()
    refusal = cloud.client.delete(image_url(cloud, image))
    assert refusal.status_code == 409
    assert f"train ({guest.id})" in refusal.text
    [disk] = unused_disks(cloud)
    assert f"jetbridge disks recover {disk['id']}" in audit(cloud)
    done = command(cloud, "disks", "recover", disk["id"])
    assert (done.returncode, done.stdout) == (0, f"server train has disk {disk['id']} and is running\n"), done.stderr
    assert (guest.read(), len(guest.devices), unused_disks(cloud)) == ("newest", 2, [])
    assert cloud.sql("SELECT address FROM virtual_interfaces") == addresses
    check_agreement(cloud)


@pytest.mark.parametrize("change", ["shelve", "unshelve", "migrate", "resize", "rebuild", "boot-and-shelve"])
def test_a_disk_from_after_the_backup_is_listed_and_recovered(cloud, change):
    if change != "boot-and-shelve":
        guest = Guest.boot(cloud, DEVICES, "port")
    if change == "unshelve":
        guest.do("shelve")
    restore = back_up(cloud)
    if change == "boot-and-shelve":
        guest = Guest.boot(cloud, DEVICES)
    arguments = {
        "resize": lambda: {"flavorRef": flavor(cloud, DEVICES, disk=3)},
        "rebuild": lambda: {"imageRef": upload(cloud)},
    }
    if change.split("-")[-1] == "shelve":
        guest.write("newest")
        guest.do("shelve")
    else:
        if guest.do(change, arguments.get(change, lambda: None)()) == "VERIFY_RESIZE":
            guest.do("confirmResize")
        guest.write("newest")
    before = cloud.show(guest.id)
    restore()
    [disk] = [each for each in unused_disks(cloud) if each["server"] == guest.id]
    assert f"jetbridge disks recover {disk['id']}" in audit(cloud)
    recover(cloud, disk)
    assert (guest.message, guest.read(), unused_disks(cloud)) == ("", "newest", [])
    after = cloud.show(guest.id)
    assert (after["flavor"], after["image"]["id"]) == (before["flavor"], before["image"]["id"])
    assert cloud.sql("SELECT id FROM images WHERE protected") == []
    cloud.update_resources("h1")
    cloud.update_resources("h2")
    check_agreement(cloud)


def test_a_shelve_image_that_its_server_has_lost_is_listed_under_any_name(cloud):
    guest = Guest.boot(cloud, {})
    guest.do("shelve")
    [(image,)] = cloud.sql("SELECT shelved_image FROM instances")
    cloud.execute_sql("UPDATE images SET name = 'renamed' WHERE protected")
    cloud.execute_sql("UPDATE instances SET shelved_image = NULL")
    assert [(each["id"], each["server"]) for each in unused_disks(cloud)] == [(image, guest.id)]


def test_servers_from_after_the_backup_come_back_with_their_volumes(cloud):
    restore = back_up(cloud)
    guest = Guest.boot(cloud, {}, on="h2")
    data = volumes.Volume.attached_with_marker(guest)
    booted = volumes.boot(cloud, volumes.new("image", uuid=cloud.image(), boot_index=0), image=False)
    [root] = volumes.Volume.of(booted)
    root.write("root")
    restore()
    assert run(["disks", "recover", "--all", "--url", cloud.url]) == 0
    assert (guest.host, guest.read(), data.read_in(guest), root.read_in(booted)) == ("h2", guest.id, data.id, "root")
    volumes.check_attachments(cloud)
    check_agreement(cloud)


def test_a_server_from_after_the_backup_takes_its_volume_to_another_host(cloud):
    restore = back_up(cloud)
    guest = Guest.boot(cloud, {}, on="h1")
    data = volumes.Volume.attached_with_marker(guest)
    restore()
    [disk] = (each for each in unused_disks(cloud) if each["id"] != data.id)
    recover(cloud, disk, to_host="h2")
    assert guest.host == "h2", guest.message
    assert data.read_in(guest) == data.id
    volumes.check_attachments(cloud)


def test_a_failed_recovery_keeps_the_disk_and_can_be_repeated(cloud):
    restore = back_up(cloud)
    guest = boot_from(cloud, cloud.image(), host="h1")
    restore()
    [disk] = unused_disks(cloud)
    flavor_id = cloud.flavor("huge", {"pci_passthrough:alias": "GPU:9"})
    assert recover(cloud, disk, flavor=flavor_id).message.startswith("Error")
    assert cloud.client.post(f"/servers/{guest.id}/action", json={"unshelve": None}).status_code == 409
    recover(cloud, disk, to_host="h2")
    assert (guest.host, guest.read(), unused_disks(cloud)) == ("h2", "newest", [])


def test_a_recovery_names_the_job_that_it_would_interrupt(cloud):
    restore = back_up(cloud)
    boot_from(cloud, cloud.image())
    restore()
    [disk] = unused_disks(cloud)
    server = {"name": "busy", "flavorRef": flavor(cloud, {}, disk=20), "imageRef": cloud.image(), "networks": "none"}
    body = {"server": server, "jetbridge:job": {"command": ["sleep", "infinity"]}}
    busy = cloud.client.post("/servers", json=body).json()["server"]["id"]
    job_url = f"{cloud.url}/jetbridge/v1/servers/{busy}/job"
    cloud.until(lambda: cloud.client.get(job_url).json()["job"]["state"] == "running", "the job runs")
    done = command(cloud, "disks", "recover", disk["id"], "--server", busy, "--dry-run")
    assert "server busy runs a job, which began at" in done.stderr
    assert (done.returncode, cloud.client.get(job_url).json()["job"]["state"]) == (0, "running")


def test_a_running_lost_guest_is_discarded_only_by_force(cloud):
    restore = back_up(cloud)
    image = upload(cloud)
    folder = boot_from(cloud, image).disk.parent
    restore()
    url = f"{cloud.url}/jetbridge/v1/disks"
    assert [cloud.client.delete(f"{url}/{each}").status_code for each in (image, folder.name, "..x")] == [409, 409, 404]
    assert command(cloud, "disks", "discard", folder.name, "--force").returncode == 2
    assert command(cloud, "disks", "discard", folder.name, "--force", "--yes").returncode == 0
    assert cloud.client.delete(f"{url}/{image}").status_code == 200
    assert (folder.exists(), (cloud.state / "images" / image).exists(), unused_disks(cloud)) == (False, False, [])


def test_an_image_from_after_the_backup_returns_with_its_properties(cloud):
    restore = back_up(cloud)
    image = upload(cloud, hw_firmware_type="uefi")
    before = cloud.client.get(image_url(cloud, image)).json()
    restore()
    assert post(cloud, f"/jetbridge/v1/disks/{image}/recover", {})["server"] is None
    assert {**cloud.client.get(image_url(cloud, image)).json(), "updated_at": 0} == {**before, "updated_at": 0}


@pytest.mark.parametrize("decision", ["recover", "discard"])
def test_a_drain_names_the_disk_that_an_evacuation_left(cloud, decision):
    guest = Guest.boot(cloud, DEVICES)
    old = guest.disk
    force_down(cloud, "h1")
    guest.do("evacuate", {})
    force_down(cloud, "h1", False)
    cloud.update_resources("h1")
    plan = f"{cloud.url}/jetbridge/v1/hosts/h1/drain-plan"
    [blocked] = cloud.client.get(plan).json()["servers"]
    assert f"jetbridge disks {decision} {old.parent.name} --host h1" in blocked["reason"]
    if decision == "recover":
        new = guest.disk
        recover(cloud, {"id": old.parent.name}, to_host="h2")
        assert (guest.read(), read_data(new), [each["id"] for each in unused_disks(cloud)]) == (
            guest.id,
            "",
            [new.parent.name],
        )
    else:
        assert cloud.client.delete(f"{cloud.url}/jetbridge/v1/disks/{old.parent.name}").status_code == 200
    assert (cloud.client.get(plan).json()["servers"], old.exists()) == ([], False)
    check_agreement(cloud)


def test_a_resize_that_was_reverted_after_the_backup_is_named_and_can_be_reverted_again(cloud):
    guest = Guest.boot(cloud, DEVICES)
    guest.do("migrate")
    restore = back_up(cloud)
    guest.do("revertResize")
    guest.write("newest")
    restore()
    advice = f"openstack server resize revert {guest.id}"
    assert advice in audit(cloud)
    assert guest.attempt("confirmResize") == "VERIFY_RESIZE"
    assert advice in guest.message
    assert (guest.do("revertResize"), guest.read()) == ("ACTIVE", "newest")
    check_agreement(cloud)


@pytest.mark.parametrize("move", ["migrate", "resize"])
def test_a_move_whose_old_disk_is_lost_is_not_reverted_and_can_be_confirmed(cloud, move):
    guest = Guest.boot(cloud, DEVICES)
    old = guest.disk
    guest.do(move, {"flavorRef": flavor(cloud, DEVICES)} if move == "resize" else None)
    guest.write("newest")
    shutil.rmtree(old.parent)
    assert guest.attempt("revertResize") == "VERIFY_RESIZE"
    assert f"openstack server resize confirm {guest.id}" in guest.message
    assert (guest.do("confirmResize"), guest.read()) == ("ACTIVE", "newest")
    check_agreement(cloud)


def test_a_revert_without_the_old_disk_that_cannot_ask_the_new_host_fails_and_keeps_the_new_disk(cloud):
    def disconnect_new_host_during_check(step, moment):
        if (step, moment) == ("check-old-disk", Moment.RECORDED):
            cloud.service.bus.withdraw("compute", server="h2")
        elif (step, moment) == ("check-old-disk", Moment.CHANGED):
            cloud.service.bus.serve("compute", cloud.agent("h2").handlers(), server="h2")

    cloud.stop()
    cloud.start(disconnect_new_host_during_check)
    guest = Guest.boot(cloud, DEVICES)
    old = guest.disk
    guest.do("migrate")
    assert guest.host == "h2"
    guest.write("newest")
    new = guest.disk
    shutil.rmtree(old.parent)

    assert guest.attempt("revertResize") == "SHUTOFF"
    assert old.parent.name in guest.message
    assert guest.host == "h1"
    cloud.update_resources("h2")
    (unused,) = unused_disks(cloud)
    assert (unused["id"], unused["host"]) == (new.parent.name, "h2")
    assert read_data(new) == "newest"
    recover(cloud, unused)
    assert guest.read() == "newest"


def test_a_move_whose_disks_have_both_gone_since_the_backup_is_reverted_and_its_newest_disk_recovered(cloud):
    guest = Guest.boot(cloud, DEVICES)
    guest.do("migrate")
    restore = back_up(cloud)
    for action in "confirmResize", "migrate", "confirmResize":
        guest.do(action)
    guest.write("newest")
    newest = guest.disk.parent.name
    restore()
    assert guest.attempt("confirmResize") == "VERIFY_RESIZE"
    assert guest.attempt("revertResize") != "VERIFY_RESIZE"
    recover(cloud, {"id": newest})
    assert guest.read() == "newest"


@pytest.mark.parametrize("words", ["disks recover none", "disks discard none --yes", "devices clean none 0000:01:00.0"])
def test_a_subcommand_takes_the_environment_and_refuses_options_before_it(cloud, words, monkeypatch, capsys):
    monkeypatch.setenv("JETBRIDGE_URL", cloud.url)
    group, *rest = words.split()
    assert run([group, *rest]) == NOT_FOUND
    assert run([group, "--url", cloud.url, *rest]) == USAGE
    assert f"put the options after `{rest[0]}`" in capsys.readouterr().err
