"""Fingerprints of archives, and restores that go straight to a host. Real disks are in tests/guest."""

import pytest

from jetbridge.virt.simulated.disks import read_data, write_data
from tests.system.support.moves import Guest, check_audit, flavor, force_down
from tests.system.support.transfers import (
    J,
    archive_of,
    condition_of,
    leftovers,
    lose_files,
    restore_as_new,
    restore_in_place,
)
from tests.system.support.volumes import GPU, Volume, boot, hosts, new

pytestmark = pytest.mark.all_in_one


@pytest.fixture
def cloud(launch):
    started = launch(hosts())
    yield started
    started.until(lambda: not leftovers(started.state), "no upload is left", lambda: leftovers(started.state))
    assert started.sql("SELECT * FROM imported_images") == []


def image_count(cloud):
    return cloud.sql("SELECT count(*) FROM images")


def test_a_fingerprint_changes_with_the_disks_and_records_and_with_nothing_else(cloud):
    guest = Guest.boot(cloud, GPU | {"jetbridge:release_on_stop": "true"})
    volume = Volume.attached_with_marker(guest)
    assert condition_of(guest) == {"fingerprint": None, "streams": True, "interruption": None}
    guest.do("os-stop")
    seen = [condition_of(guest)["fingerprint"]]
    archive_of(guest)
    assert condition_of(guest)["fingerprint"] == seen[0]
    for change in (
        lambda: write_data(guest.disk, "newer"),
        lambda: volume.write("newer"),
        lambda: cloud.client.put(f"/servers/{guest.id}/metadata", json={"metadata": {"job": "train"}}),
        lambda: guest.do("shelve"),
        lambda: volume.write("newest"),
    ):
        change()
        fingerprint = condition_of(guest)["fingerprint"]
        assert fingerprint not in (None, *seen)
        assert condition_of(guest)["fingerprint"] == fingerprint
        seen.append(fingerprint)


def test_a_detached_volume_has_a_fingerprint_and_is_restored_as_a_new_one(cloud):
    guest = Guest.boot(cloud, {})
    volume = Volume.attached_with_marker(guest)
    url = f"{cloud.url}{J}/volumes/{volume.id}/archive/fingerprint"
    assert "in use by a running guest" in cloud.client.get(url).text
    volume.detach(guest).raise_for_status()
    volume.wait("available")
    first = cloud.client.get(url).json()["fingerprint"]
    assert cloud.client.get(url).json()["fingerprint"] == first
    volume.write("newer")
    assert cloud.client.get(url).json()["fingerprint"] != first

    content = cloud.client.get(url.removesuffix("/fingerprint")).content
    copy = Volume(cloud, restore_as_new(cloud, content).raise_for_status().json()["import"]["id"])
    assert read_data(copy.file) == "newer"


@pytest.mark.ci
@pytest.mark.slow
def test_a_server_is_restored_as_a_new_one_without_images(cloud):
    guest = Guest.boot(cloud, GPU, **{"OS-FLV-EXT-DATA:ephemeral": 1})
    write_data(guest.disk.with_name("ephemeral.qcow2"), "scratch")
    volume, before = Volume.attached_with_marker(guest), image_count(cloud)
    copy = Guest(cloud, restore_as_new(cloud, archive_of(guest)).raise_for_status().json()["import"]["id"])
    assert (copy.wait_stable(), copy.read(), len(copy.devices)) == ("ACTIVE", guest.id, 1)
    assert read_data(copy.disk.with_name("ephemeral.qcow2")) == "scratch"
    assert Volume.of(copy)[0].read_in(copy) == volume.id
    assert image_count(cloud) == before
    assert [copy.do("os-stop"), copy.do("os-start"), copy.do("migrate")] == ["SHUTOFF", "ACTIVE", "VERIFY_RESIZE"]
    assert copy.read() == guest.id
    check_audit(cloud)


def test_a_server_that_boots_from_a_volume_is_restored_as_a_new_one(cloud):
    guest = boot(cloud, new("image", uuid=cloud.image(), boot_index=0), image=False)
    Volume.of(guest)[0].write("system")
    copy = Guest(cloud, restore_as_new(cloud, archive_of(guest)).raise_for_status().json()["import"]["id"])
    assert (copy.wait_stable(), Volume.of(copy)[0].read_in(copy)) == ("ACTIVE", "system")
    cloud.update_resources(*copy.running_on)  # removes the upload


@pytest.mark.slow
def test_the_disks_follow_a_server_that_is_built_on_another_host(cloud):
    guest = Guest.boot(cloud, {})

    def disabling_the_receiver():
        yield content[:-1024]
        (upload,) = cloud.until(lambda: list(cloud.state.glob("sim/*/*/.*/disk")), "a host has the root disk")
        receivers.append(upload.parts[-4])
        [service] = cloud.client.get(f"/os-services?host={receivers[0]}").json()["services"]
        cloud.client.put(f"/os-services/{service['id']}", json={"status": "disabled"}).raise_for_status()
        yield content[-1024:]

    guest.write(marker := "x" * (4 << 20))  # the API reads a body in larger pieces
    Volume.attached_with_marker(guest).write(marker)
    content, receivers = archive_of(guest), []
    copy = Guest(cloud, restore_as_new(cloud, disabling_the_receiver()).raise_for_status().json()["import"]["id"])
    assert (copy.wait_stable(), copy.read() == marker) == ("ACTIVE", True)
    assert copy.running_on != receivers
    cloud.update_resources(receivers[0])


def test_everything_of_a_lost_host_goes_to_one_other_host(cloud):
    guest = Guest.boot(cloud, GPU, on="h1")
    volume, before = Volume.attached_with_marker(guest), image_count(cloud)
    content = archive_of(guest)
    lose_files(guest, volume)
    force_down(cloud, "h1")
    restore_in_place(guest, [volume], content).raise_for_status()
    assert (guest.do("os-start"), guest.running_on, guest.read()) == ("ACTIVE", ["h2"], guest.id)
    assert (volume.read_in(guest), image_count(cloud)) == (volume.id, before)


def test_a_damaged_archive_or_a_refused_server_leaves_nothing(cloud):
    guest = Guest.boot(cloud, {})
    volume = Volume.attached_with_marker(guest)
    content = archive_of(guest)
    for damaged, reason in ((content[:-2000], "truncated"), (content.replace(b"simulated", b"Simulated"), "checksum")):
        assert reason in restore_as_new(cloud, damaged).text
        assert leftovers(cloud.state) == []
    assert (
        "root disk needs"
        in restore_as_new(cloud, archive_of(Guest.boot(cloud, {}, disk=2)), flavor=flavor(cloud, {})).text
    )
    assert cloud.sql("SELECT id FROM volumes") == [(volume.id,)]
