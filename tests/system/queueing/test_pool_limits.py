"""What keeps a start from moving its server, or from choosing a host. ``test_pool.py`` covers the move itself."""

from __future__ import annotations

from random import Random

import pytest

from jetbridge.cli.main import run
from jetbridge.db import mobility, servers
from jetbridge.model.mobility import DEFAULT_COPY_RATE, MIN_MEASURED_BYTES
from jetbridge.model.networks.network import network_id
from tests.system.support.cloud import T4, T4_ALIAS, fleet, gpu, host, running
from tests.system.support.guest_state import TPM, attach_disk, tpm_file
from tests.system.support.moves import V100, Guest, check_agreement, delete_all, flavor, post
from tests.system.support.queues import MODELS, RELEASE
from tests.system.support.used_devices import DRIVE, NVME
from tests.system.support.volumes import GPU, Volume

pytestmark = pytest.mark.all_in_one

SHARES = {
    "share_set": {"path": "/data/set", "projects": "*"},
    "share_results": {"path": "/data/results", "projects": "*", "writable": True},
}


def two_hosts(*, first_shares=SHARES, **config):
    """Each host has one GPU and a drive. Only h1 has the network ``lab``, and ``wide`` has another subnet on each."""
    pci = {"device_spec": [T4, NVME], "alias": [T4_ALIAS, {"name": "NVME", **NVME}]}
    return fleet(
        host("h1", [gpu(1), DRIVE], config=first_shares, networks=["default", "lab", "wide"]),
        host("h2", [gpu(1), DRIVE], config=SHARES, networks=["default", "wide"]),
        pci=pci,
        **config,
    )


@pytest.fixture(scope="module")
def shared(tmp_path_factory):
    with running(tmp_path_factory.mktemp("pool-limits"), two_hosts()) as started:
        yield started


@pytest.fixture
def cloud(shared):
    yield shared
    delete_all(shared)


def boot(cloud, specs=GPU, hints=None, **fields):
    body = {"name": "s", "flavorRef": flavor(cloud, specs | RELEASE), "imageRef": cloud.image(), "networks": "none"}
    request = {"server": body | {"host": "h1"} | fields, "os:scheduler_hints": hints or {}}
    guest = Guest(cloud, post(cloud, "/compute/v2.1/servers", request)["server"]["id"])
    assert guest.wait_stable() == "ACTIVE", cloud.show(guest.id)
    guest.write(guest.id)
    return guest


def start_crowded_out(guest):
    """Stop the server, give its GPU to another, and start it. Return its status and host."""
    guest.do("os-stop")
    Guest.boot(guest.cloud, GPU)
    return guest.attempt("os-start"), guest.host


def assert_stays(guest, reason):
    assert start_crowded_out(guest) == ("SHUTOFF", "h1")
    assert reason in guest.message


def test_a_passed_drive_keeps_its_server(cloud):
    assert_stays(boot(cloud, {"pci_passthrough:alias": "GPU:1,NVME:1"}), "because it has a passed drive")


def test_a_writable_share_keeps_its_server(cloud):
    assert_stays(boot(cloud, hints={"share": "results"}), "because it has the writable share results")


@pytest.mark.parametrize("declaring", [1, 2])
def test_a_writable_share_lets_its_server_move_if_every_host_declares_it_the_same(launch, declaring, capsys):
    same = {"share_results": SHARES["share_results"] | {"same_on_all_hosts": True}}
    cloud = launch(
        fleet(host("h1", [gpu(1)], config=same), host("h2", [gpu(1)], config=same if declaring == 2 else SHARES))
    )
    guest = boot(cloud, hints={"share": "results"})
    assert run(["shares", guest.id, "--url", cloud.url]) == 0
    assert ("ties a server to its host" in " ".join(capsys.readouterr().err.split())) == (declaring == 1)
    if declaring == 1:
        assert_stays(guest, "because it has the writable share results")
        return
    assert start_crowded_out(guest) == ("ACTIVE", "h2")
    assert "/data/results" in guest.xml


@pytest.mark.slow
def test_a_server_follows_its_read_only_share_when_its_host_withdraws_it(cloud):
    guest = boot(cloud, hints={"share": "set"})
    guest.do("os-stop")
    cloud.reload(two_hosts(first_shares={}))
    assert guest.do("os-start") == "ACTIVE"
    assert guest.host == "h2"
    assert "/data/set" in guest.xml
    cloud.reload(two_hosts())


def test_an_edit_by_hand_keeps_its_server(cloud, tmp_path):
    guest = boot(cloud)
    attach_disk(guest, f"{tmp_path}/data.img")
    assert_stays(guest, "data.img, added by hand")


@pytest.mark.slow
def test_an_edit_after_the_release_ends_the_move_before_the_copy(cloud, tmp_path):
    guest = boot(cloud)
    guest.do("os-stop")
    attach_disk(guest, f"{tmp_path}/data.img")
    Guest.boot(cloud, GPU)
    assert guest.attempt("os-start") == "SHUTOFF"
    assert guest.host == "h1"
    assert "data.img" in guest.xml
    assert "added by hand" in guest.message
    guest.attempt("os-start")
    assert "only on its own host, because its guest has disk" in guest.message


def test_a_host_without_the_network_of_an_attached_nic_is_refused(cloud):
    guest = boot(cloud)
    post(
        cloud, f"/compute/v2.1/servers/{guest.id}/os-interface", {"interfaceAttachment": {"net_id": network_id("lab")}}
    )
    assert_stays(guest, "the host has no network lab")


@pytest.mark.slow
@pytest.mark.parametrize(("network", "changes"), [("default", False), ("wide", True)])
def test_the_action_says_so_if_the_address_changes(cloud, network, changes):
    guest = boot(cloud, networks=[{"uuid": network_id(network)}])

    def address():
        return cloud.show(guest.id)["addresses"][network][0]["addr"]

    before = address()
    assert start_crowded_out(guest) == ("ACTIVE", "h2")
    assert (address() != before) is changes
    note = f"The server moved to another host, and its address changed from {before} to {address()}."
    assert guest.message == (note if changes else "")


def test_a_host_on_which_the_fixed_ip_is_taken_is_refused_before_the_copy(cloud):
    nic = {"uuid": network_id("default"), "fixed_ip": "192.168.122.9"}
    guest = boot(cloud, networks=[nic])
    cloud.hypervisor("h2").dhcp.reserve("default", other_mac := "52:54:00:00:00:01", nic["fixed_ip"])
    assert_stays(guest, "fixed IP 192.168.122.9 is already in use")
    assert "(step reserve)" in guest.message
    cloud.hypervisor("h2").dhcp.release("default", other_mac)
    assert (guest.do("os-start"), guest.host, guest.message) == ("ACTIVE", "h2", "")


@pytest.mark.slow
def test_the_tpm_follows(cloud):
    guest = boot(cloud, GPU | TPM)
    keys = tpm_file(guest).read_bytes()  # the simulator gives every new TPM random content
    assert start_crowded_out(guest) == ("ACTIVE", "h2")
    assert tpm_file(guest).read_bytes() == keys


@pytest.mark.slow
@pytest.mark.parametrize(("policy", "other_on"), [("affinity", "h1"), ("anti-affinity", "h2")])
def test_a_server_group_holds_even_if_its_other_member_is_released(cloud, policy, other_on):
    group = post(cloud, "/compute/v2.1/os-server-groups", {"server_group": {"name": "g", "policy": policy}})
    hints = {"group": group["server_group"]["id"]}
    boot(cloud, hints=hints, host=other_on).do("os-stop")
    assert_stays(boot(cloud, hints=hints), f"{policy} group g")


@pytest.mark.slow
def test_a_zone_holds_and_a_server_leaves_a_host_that_its_project_has_lost(cloud):
    created = post(cloud, "/compute/v2.1/os-aggregates", {"aggregate": {"name": "a", "availability_zone": "east"}})
    path = f"/os-aggregates/{created['aggregate']['id']}"
    post(cloud, f"/compute/v2.1{path}/action", {"add_host": {"host": "h1"}})
    anywhere = boot(cloud)
    anywhere.do("os-stop")
    assert_stays(boot(cloud, availability_zone="east"), "not in the availability zone east")
    post(cloud, f"/compute/v2.1{path}/action", {"set_metadata": {"metadata": {"filter_tenant_id": "another"}}})
    assert (anywhere.do("os-start"), anywhere.host) == ("ACTIVE", "h2")
    delete_all(cloud)
    post(cloud, f"/compute/v2.1{path}/action", {"remove_host": {"host": "h1"}})
    cloud.client.delete(path).raise_for_status()


def test_a_quota_of_one_gpu_is_enough_to_move(cloud):
    guest = boot(cloud)
    guest.do("os-stop")
    Guest.boot(cloud, GPU)
    path = f"/os-quota-sets/{cloud.show(guest.id)['tenant_id']}"
    cloud.client.put(path, json={"quota_set": {"cores": 2, "instances": 2}}).raise_for_status()
    assert (guest.do("os-start"), guest.host) == ("ACTIVE", "h2")
    cloud.client.delete(path).raise_for_status()


def test_an_administrator_can_turn_the_moves_off(launch):
    assert_stays(boot(launch(two_hosts(jetbridge={"move_on_start": False}))), "[jetbridge]move_on_start")


@pytest.mark.slow
def test_a_start_tries_another_host_if_the_first_has_no_space_for_the_disks(launch):
    full = host("h2", [gpu(1)], config={"jetbridge": {"min_free_disk_mb": 2**30}})
    cloud = launch(fleet(host("h1", [gpu(1)]), full, host("h3", [gpu(1), gpu(2)])))
    assert start_crowded_out(guest := boot(cloud)) == ("ACTIVE", "h3")
    assert cloud.sql("SELECT tried_hosts FROM builds WHERE kind = 'move-and-start'") == [('["h2"]',)]
    assert (guest.read(), guest.message) == (guest.id, "")
    check_agreement(cloud)


def copy_seconds(guest, to):
    with guest.cloud.service.database.read() as conn:
        return mobility.copy_seconds(conn, servers.get(conn, guest.id), [to])[to]


def test_the_estimate_counts_allocated_bytes_and_not_the_flavor(cloud):
    guest = boot(cloud)
    assert copy_seconds(guest, "h2") > 10
    guest.do("os-stop")
    assert (0 < copy_seconds(guest, "h2") < 1, copy_seconds(guest, "h1")) == (True, 0)


def test_the_estimate_counts_the_data_on_volumes(cloud):
    guest = boot(cloud)
    Volume.attached_with_marker(guest).write("x" * 10**7)
    guest.do("os-stop")
    assert 10**7 <= copy_seconds(guest, "h2") * DEFAULT_COPY_RATE < 2 * 10**7


@pytest.mark.slow
def test_a_large_copy_records_its_rate_for_both_hosts(cloud):
    guest = boot(cloud)
    guest.disk.with_name("cdrom.iso").write_bytes(b"x" * MIN_MEASURED_BYTES)
    assert start_crowded_out(guest) == ("ACTIVE", "h2")
    [(first,), (second,)] = cloud.sql("SELECT copy_rate FROM compute_nodes")
    guest.do("os-stop")
    assert (first, copy_seconds(guest, "h1")) == (second, pytest.approx(MIN_MEASURED_BYTES / first, rel=0.05))


@pytest.mark.slow
@pytest.mark.direct_hosts("a linked disk needs its image at the same path on both hosts")
def test_nothing_is_copied_on_shared_storage(launch):
    cloud = launch(two_hosts())
    guest = boot(cloud)
    (cloud.state / "sim/h2/guests").symlink_to(cloud.state / "sim/h1/guests")
    disk, inode = guest.disk, guest.disk.stat().st_ino
    assert start_crowded_out(guest) == ("ACTIVE", "h2")
    assert (guest.disk.stat().st_ino, guest.read(), disk.exists()) == (inode, guest.id, False)
    guest.do("os-stop")
    assert copy_seconds(guest, "h1") == 0


def four_hosts(model):
    """Return four hosts with two devices of the model each."""
    card = gpu(1, product_id="1db6", driver="nvidia", mdev_types={"nvidia-222": {"available": 2}})
    devices = {"vgpu": [card], "accelerator": [gpu(1, **V100), gpu(2, **V100)]}.get(model, [gpu(1), gpu(2)])
    return fleet(
        *(host(f"h{number}", devices) for number in range(1, 5)),
        pci={"device_spec": [T4], "report_in_placement": model == "placement"},
        filter_scheduler={"pci_in_placement": model == "placement"},
        devices={"enabled_mdev_types": ["nvidia-222"] if model == "vgpu" else []},
        accelerator={"device_spec": [{**V100, "type": "GPU"}]},
    )


@pytest.mark.slow
@pytest.mark.parametrize("model", MODELS)
@pytest.mark.parametrize(("count", "starts"), [(12, 16), pytest.param(24, 80, marks=pytest.mark.long_only)])
def test_no_start_is_refused_beside_a_free_gpu(launch, model, count, starts):
    cloud, random = launch(four_hosts(model)), Random(1)
    post(cloud, "/accelerator/v2/device_profiles", [{"name": "gpu", "groups": [{"resources:PGPU": "1"}]}])
    size, active, stopped, moves = flavor(cloud, MODELS[model] | RELEASE), [], [], 0

    def make_room():
        if len(active) == 7:
            stopped.append(active.pop(random.randrange(7)))
            stopped[-1].do("os-stop")

    for _ in range(count):
        make_room()
        active.append(guest := Guest(cloud, cloud.boot(size)))
        assert guest.wait_stable() == "ACTIVE"
        guest.write(guest.id)
    for _ in range(starts):
        make_room()
        active.append(guest := stopped.pop(random.randrange(len(stopped))))
        home = guest.host
        assert (guest.do("os-start"), guest.read()) == ("ACTIVE", guest.id)
        moves += guest.host != home
    assert 0 < moves < starts
    check_agreement(cloud)
