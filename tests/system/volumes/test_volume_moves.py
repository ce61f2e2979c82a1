"""Local volumes follow their server to other hosts, and have one valid copy at every moment."""

from __future__ import annotations

import json
import re
import shutil
from concurrent.futures import ThreadPoolExecutor

import pytest

from jetbridge.cli.main import run
from jetbridge.virt.simulated.disks import read_data
from tests.system.conftest import deployed, on_every_database
from tests.system.support.block_storage import BlockStorage
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.moves import Guest, check_agreement, delete_all, flavor, force_down
from tests.system.support.volumes import GPU, Volume, boot, check_attachments, check_no_copies, inactive_files

FAILING = {"error": "injected", "times": 9}


def hosts(h1=None, h2=None):
    """The arguments say what each host simulates."""
    return fleet(*(host(name, [gpu(1)], disk_gb=100, simulate=each or {}) for name, each in (("h1", h1), ("h2", h2))))


@pytest.fixture(scope="module")
def shared(request, tmp_path_factory):
    with deployed(request, tmp_path_factory.mktemp("volume-moves"), hosts()) as cloud:
        cloud.wait_hosts_reported()
        yield cloud


@pytest.fixture
def cloud(shared):
    yield shared
    check_agreement(shared)
    check_attachments(shared)
    check_no_copies(shared)
    delete_all(shared)
    for (key,) in shared.sql("SELECT id FROM volumes WHERE snapshot_of IS NULL"):
        BlockStorage(shared).delete(key, query="?cascade=true")


@pytest.fixture
def simulate(cloud):
    yield lambda **by_host: cloud.reload(hosts(**by_host))
    cloud.reload(hosts())


@pytest.fixture
def guest(cloud):
    return Guest.boot(cloud, GPU)


@pytest.fixture
def volume(guest):
    return Volume.attached_with_marker(guest)


def copies_to(cloud, name, volume):
    calls = map(json.loads, (cloud.state / f"sim/{name}/journal.jsonl").read_text().splitlines())
    return sum((each["call"], each.get("domain")) == ("fetch_volume", volume.id) for each in calls)


def refusal(guest, action, argument=None):
    response = guest.cloud.client.post(f"/servers/{guest.id}/action", json={action: argument})
    assert response.status_code == 409, response.text
    return response.text


def wait_for_copy(cloud):
    cloud.until(
        lambda: cloud.sql("SELECT id FROM builds WHERE step = 'copy-volumes' AND state = 'running'"), "it copies"
    )


def test_a_migration_takes_the_volumes_along_and_keeps_the_old_copies_until_it_is_confirmed(cloud, guest, volume):
    other = Volume.attached_with_marker(guest)
    guest.do("migrate")
    assert [(each.host, each.read_in(guest)) for each in (volume, other)] == [("h2", volume.id), ("h2", other.id)]
    assert inactive_files(cloud) == sorted([("h1", volume.id), ("h1", other.id)])
    guest.do("confirmResize")
    assert (inactive_files(cloud), volume.status) == ([], "in-use")


@pytest.mark.slow
@pytest.mark.parametrize(("written", "copies_back"), [("since the move", 1), (None, 0)])
def test_a_revert_keeps_what_was_written_and_copies_back_only_that(cloud, guest, volume, written, copies_back):
    guest.do("migrate")
    if written:
        volume.write(written)
    assert (guest.do("revertResize"), guest.host, volume.host) == ("ACTIVE", "h1", "h1")
    assert (volume.read_in(guest), copies_to(cloud, "h1", volume)) == (written or volume.id, copies_back)


@pytest.mark.slow
def test_a_revert_whose_copy_fails_leaves_the_server_with_its_volume(cloud, guest, volume, simulate):
    guest.do("migrate")
    volume.write("since the move")
    BlockStorage(cloud).extend(volume.id, 2)
    volume.wait("in-use")
    simulate(h1={"fail": {"fetch_volume": {**FAILING, "times": 1}}})
    assert (guest.attempt("revertResize"), guest.running_on) == ("VERIFY_RESIZE", ["h2"])
    assert "volumes could not return" in guest.message
    assert (guest.do("revertResize"), volume.host, volume.read_in(guest)) == ("ACTIVE", "h1", "since the move")
    assert json.loads(volume.file.read_text())["size_gb"] == 2


@pytest.mark.slow
@pytest.mark.parametrize("call", ["fetch_volume", "start_domain"])
def test_a_failed_move_leaves_the_server_on_its_host_with_its_volume(cloud, guest, volume, simulate, call):
    simulate(h2={"fail": {call: FAILING}})
    assert (guest.attempt("migrate"), guest.running_on, volume.read_in(guest)) == ("ACTIVE", ["h1"], volume.id)
    assert "injected" in guest.message
    assert copies_to(cloud, "h1", volume) == 0


def test_a_released_server_starts_on_another_host_with_its_volume(cloud, guest, volume):
    guest.do("os-stop")
    guest.do("jetbridge:release")
    Guest.boot(cloud, GPU)
    assert (guest.do("os-start"), guest.host, volume.read_in(guest)) == ("ACTIVE", "h2", volume.id)


@pytest.mark.slow
def test_a_released_server_migrates_with_its_volume_to_a_host_without_a_free_gpu(cloud, guest, volume):
    guest.do("os-stop")
    guest.do("jetbridge:release")
    Guest.boot(cloud, GPU, on="h2")
    assert (guest.do("migrate"), guest.do("confirmResize"), guest.host) == ("VERIFY_RESIZE", "SHUTOFF", "h2")
    assert (volume.host, read_data(volume.file)) == ("h2", volume.id)


@pytest.mark.slow
def test_a_resize_to_another_host_takes_the_volume_along(cloud):
    guest = Guest.boot(cloud, {})
    volume = Volume.attached_with_marker(guest)
    Guest.boot(cloud, GPU)
    assert (guest.do("resize", {"flavorRef": flavor(cloud, GPU)}), guest.do("confirmResize")) == (
        "VERIFY_RESIZE",
        "ACTIVE",
    )
    assert (guest.host, volume.host, volume.read_in(guest)) == ("h2", "h2", volume.id)


@pytest.mark.slow
def test_a_start_that_fails_on_another_host_returns_without_a_copy(cloud, guest, volume, simulate):
    guest.do("os-stop")
    guest.do("jetbridge:release")
    other = Guest.boot(cloud, GPU)
    simulate(h2={"fail": {"start_domain": {**FAILING, "error": "no start"}}})
    assert (guest.attempt("os-start"), guest.host, volume.host) == ("SHUTOFF", "h1", "h1")
    other.do("os-stop")
    other.do("jetbridge:release")
    assert (guest.do("os-start"), volume.read_in(guest), copies_to(cloud, "h1", volume)) == ("ACTIVE", volume.id, 0)


@pytest.mark.slow
def test_an_unshelve_prefers_the_host_of_the_volume_and_otherwise_moves_it(cloud):
    guest = Guest.boot(cloud, GPU, on="h2")
    volume = Volume.attached_with_marker(guest)
    guest.do("shelve")
    assert (guest.do("unshelve"), guest.host) == ("ACTIVE", "h2")
    guest.do("shelve")
    Guest.boot(cloud, GPU, on="h2")
    assert (guest.do("unshelve"), guest.host, volume.read_in(guest)) == ("ACTIVE", "h1", volume.id)


def test_a_kept_volume_follows_an_attach_to_a_server_on_another_host(cloud, guest, volume):
    volume.detach(guest)
    successor = Guest.boot(cloud, GPU, on="h2")
    assert volume.attach(successor).status_code == 200
    assert (volume.status, volume.host, volume.read_in(successor)) == ("in-use", "h2", volume.id)


def test_an_attach_whose_copy_fails_frees_the_volume(cloud, guest, volume, simulate):
    volume.detach(guest)
    successor = Guest.boot(cloud, GPU, on="h2")
    simulate(h2={"fail": {"fetch_volume": {**FAILING, "error": "no attach"}}})
    refused = volume.attach(successor)
    assert refused.status_code == 409
    assert "no attach" in refused.text
    assert (volume.status, volume.host, read_data(volume.file)) == ("available", "h1", volume.id)


@pytest.mark.slow
def test_during_its_move_a_volume_is_attaching_and_a_detach_cancels_it(cloud, guest, volume, simulate):
    volume.detach(guest)
    successor, storage = Guest.boot(cloud, GPU, on="h2"), BlockStorage(cloud)
    simulate(h2={"delay": {"fetch_volume": 3}})
    with ThreadPoolExecutor(1) as pool:
        attach = pool.submit(volume.attach, successor)
        wait_for_copy(cloud)
        assert volume.status == "attaching"
        assert "being moved" in storage.refused(
            400, "POST", f"/volumes/{volume.id}/action", {"os-extend": {"new_size": 2}}
        )
        assert volume.detach(successor).status_code == 202
    assert (attach.result().status_code, volume.status) == (409, "available")
    check_agreement(cloud)
    assert (volume.host, read_data(volume.file)) == ("h1", volume.id)


def test_a_new_server_gets_volumes_and_snapshots_from_a_host_without_a_free_gpu(cloud, guest):
    root = Volume(cloud, BlockStorage(cloud).create(imageRef=cloud.image()))
    if root.host != "h1":
        assert root.attach(guest).status_code == 200
        root.detach(guest)
    root.write("system")
    snapshot = BlockStorage(cloud).snapshot(root.id)
    mappings = root.mapping(boot_index=0), {"source_type": "snapshot", "uuid": snapshot, "volume_size": 2}
    built = boot(cloud, *mappings, image=False, specs=GPU)
    assert [(each.host, each.read_in(built)) for each in Volume.of(built)] == [("h2", "system")] * 2
    assert Volume(cloud, snapshot).host == "h1"


def test_a_volume_from_an_image_leaves_a_host_without_gpus_to_boot_a_gpu_server(launch):
    cloud = launch(fleet(host("storage", [], disk_gb=1000), host("h1", [gpu(1)], disk_gb=100)))
    cloud.wait_hosts_reported()
    root = Volume(cloud, BlockStorage(cloud).create(imageRef=cloud.image()))
    assert root.host == "storage"
    root.write("system")
    built = boot(cloud, root.mapping(boot_index=0), image=False, specs=GPU)
    assert (built.host, root.host, root.read_in(built), len(built.devices)) == ("h1", "h1", "system", 1)
    check_no_copies(cloud)


@pytest.mark.slow
def test_hosts_that_share_the_volume_folder_copy_nothing(launch):
    cloud = launch(hosts())
    guest = Guest.boot(cloud, GPU)
    volume = Volume.attached_with_marker(guest)
    file, folder = volume.file, cloud.state / "sim/h2/volumes"
    shutil.rmtree(folder, ignore_errors=True)
    folder.symlink_to(file.parent)
    for ending, place in ("revertResize", "h1"), ("confirmResize", "h2"):
        assert (guest.do("migrate"), guest.do(ending), guest.host) == ("VERIFY_RESIZE", "ACTIVE", place)
        assert cloud.sql("SELECT host FROM volumes") == [(place,)]
    assert (read_data(file), copies_to(cloud, "h1", volume), copies_to(cloud, "h2", volume)) == (volume.id, 0, 0)
    check_agreement(cloud)


def test_a_host_without_space_for_the_volumes_is_refused_with_the_reason(cloud, guest):
    large, other = Volume.create(cloud, size=60), Guest.boot(cloud, {}, on="h2")
    filler = Volume.create(cloud, size=50)
    assert (large.attach(guest).status_code, filler.attach(other).status_code) == (200, 200)
    assert "lacks the space for 60 GiB of the server's local volumes" in refusal(guest, "migrate")
    large.detach(guest)
    assert "Not enough space for 60 GiB" in large.attach(other).text
    assert (large.status, large.host) == ("available", "h1")


def test_an_evacuation_is_refused_and_names_the_volume(cloud, guest, volume):
    force_down(cloud, "h1")
    try:
        assert f"local volume {volume.id}" in refusal(guest, "evacuate", {})
    finally:
        force_down(cloud, "h1", False)


@pytest.mark.slow
def test_the_old_copy_is_used_only_if_an_administrator_agrees(cloud, guest, volume, capsys):
    guest.do("migrate")
    volume.write("since the move")
    force_down(cloud, "h2")
    try:
        assert f"local volume {volume.id}" in refusal(guest, "revertResize")
        [disk] = cloud.client.get(f"{cloud.url}/jetbridge/v1/disks").json()["disks"]
        assert (disk["kind"], disk["host"], disk["latest"]) == ("volume-copy", "h1", False)
        assert run(["disks", "recover", disk["id"], "--url", cloud.url]) != 0
        assert "loses what was written" in capsys.readouterr().err
        assert run(["disks", "recover", disk["id"], "--yes", "--url", cloud.url]) == 0
        assert (guest.do("revertResize"), guest.running_on, volume.read_in(guest)) == ("ACTIVE", ["h1"], volume.id)
    finally:
        force_down(cloud, "h2", False)
    cloud.update_resources("h2")
    [newer] = cloud.state.glob("sim/h2/volumes/*.copy")
    assert (read_data(newer), volume.host) == ("since the move", "h1")
    assert run(["disks", "discard", newer.name, "--yes", "--url", cloud.url]) == 0


@pytest.mark.slow
@pytest.mark.all_in_one  # a reload cannot remove the host of a separate agent
@on_every_database
def test_a_drain_moves_every_volume_and_snapshot_so_that_the_host_can_be_removed(launch, capsys):
    cloud = launch(hosts())
    running, released, shelved = (Guest.boot(cloud, {}) for _ in range(3))
    volumes = [Volume.attached_with_marker(each) for each in (running, released, shelved, running)]
    volumes[-1].detach(running)
    snapshot = Volume(cloud, BlockStorage(cloud).snapshot(volumes[0].id, force=True))
    released.do("os-stop")
    released.do("jetbridge:release")
    shelved.do("shelve")
    assert run(["hosts", "drain", "h1", "--dry-run", "--json", "--url", cloud.url]) == 0
    planned = json.loads(capsys.readouterr().out)["volumes"]
    assert {each["id"]: each["destination"] for each in planned} == {each.id: "h2" for each in (*volumes[2:], snapshot)}
    assert run(["hosts", "drain", "h1", "--url", cloud.url]) == 0
    assert "h1 is empty" in capsys.readouterr().out
    assert [(each.host, read_data(each.file)) for each in volumes] == [("h2", each.id) for each in volumes]
    assert (snapshot.host, read_data(snapshot.file)) == ("h2", volumes[0].id)
    check_no_copies(cloud)
    cloud.reload(fleet(hosts()["hosts"][1]))
    for (service,) in cloud.sql("SELECT uuid FROM services WHERE host = 'h1' AND deleted = 0"):
        assert cloud.client.delete(f"/os-services/{service}").status_code == 204
    assert cloud.sql("SELECT host FROM compute_nodes WHERE deleted = 0") == [("h2",)]
    assert (shelved.do("unshelve"), volumes[2].read_in(shelved)) == ("ACTIVE", volumes[2].id)


def test_hosts_shows_volumes_and_a_failed_drain_until_the_host_is_enabled_or_empty(launch, capsys):
    cloud = launch(hosts(h2={"fail": {"fetch_volume": FAILING}}))
    volume = Volume.attached_with_marker(Guest.boot(cloud, {}))
    delete_all(cloud)

    def row():
        capsys.readouterr()
        assert run(["hosts", "--url", cloud.url]) == 0
        header, h1, _ = (re.split(r"  +", line) for line in capsys.readouterr().out.splitlines())
        return [h1[header.index(column)] for column in ("SERVERS", "VOLUMES", "NOTE")]

    drain = ["hosts", "drain", "h1", "--yes", "--url", cloud.url]
    assert row() == ["0", "1", "-"]
    assert (run(drain), row()) == (1, ["0", "1", "its drain has failed"])
    [(service,)] = cloud.sql("SELECT uuid FROM services WHERE host = 'h1'")
    for status in ("enabled", "disabled"):
        cloud.client.put(f"/os-services/{service}", json={"status": status}).raise_for_status()
        assert row() == ["0", "1", "-"]
    assert (run(drain), row()) == (1, ["0", "1", "its drain has failed"])
    BlockStorage(cloud).delete(volume.id)
    assert row() == ["0", "0", "drained"]


@pytest.mark.slow
def test_a_volume_that_is_deleted_during_a_drain_leaves_nothing_behind(launch):
    cloud = launch(hosts(h2={"delay": {"fetch_volume": 3}}))
    guest, path = Guest.boot(cloud, {}), f"{cloud.url}/jetbridge/v1/hosts/h1/drain"
    volume = Volume.attached_with_marker(guest)
    delete_all(cloud)
    cloud.client.post(path, json={}).raise_for_status()
    wait_for_copy(cloud)
    BlockStorage(cloud).delete(volume.id)
    cloud.until(lambda: not cloud.client.get(path).json()["drain"]["running"], "the drain has ended")
    assert [each["state"] for each in cloud.client.get(path).json()["drain"]["volumes"]] == ["skipped"]
    check_no_copies(cloud)
