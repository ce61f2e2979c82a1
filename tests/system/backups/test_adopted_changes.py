"""What was added to a server after the backup is kept or named, and its adoption stops no guest in vain."""

import pytest

from jetbridge.cli.main import run
from jetbridge.model.networks.network import network_id
from tests.system.support.cloud import T4, fleet, gpu, host
from tests.system.support.drives import add_iso, cds_in, insert
from tests.system.support.moves import Guest, check_audit, post
from tests.system.support.queues import RELEASE
from tests.system.support.restores import adopt_fixture, back_up, forgotten, hosts, migrate, restore, state_of  # noqa: F401
from tests.system.support.volumes import GPU

pytestmark = [pytest.mark.all_in_one, pytest.mark.slow]

MDEV = gpu(1, product_id="1db6", driver="nvidia", mdev_types={"nvidia-222": {"available": 1}})
VENDOR = gpu(
    1,
    product_id="2235",
    driver="nvidia",
    pf={"vfs": 1, "max_vfs": 1},
    vgpu_types={"558": {"name": "L40S-4Q", "max_instance": "1"}},
)
ACCELERATOR = {"accel:device_profile": "one"}
SLICED = {"vendor_id": "10de", "product_id": "1db6", "type": "GPU", "mdev_type": "nvidia-222", "mdev_count": 1}
ONLY_DEVICES = {
    "mdev": (MDEV, {"devices": {"enabled_mdev_types": ["nvidia-222"]}}, {"resources:VGPU": "1"}),
    "vendor-vfio": (VENDOR, {"devices": {"enabled_mdev_types": ["nvidia-558"]}}, {"resources:VGPU": "1"}),
    "pci": (gpu(1), {}, GPU),
    "accelerator": (
        gpu(1),
        {"pci": {"device_spec": []}, "accelerator": {"device_spec": [{**T4, "type": "GPU"}]}},
        ACCELERATOR,
    ),
    "accelerator-mdev": (MDEV, {"accelerator": {"device_spec": [SLICED]}}, ACCELERATOR),
}
"""The one device of each host, its options, and the extra specs that request it."""


def with_one_device_per_host(launch, kind):
    device, options, specs = ONLY_DEVICES[kind]
    cloud = launch(fleet(host("h1", [device]), host("h2", [device]), **options))
    resource = "resources:VGPU" if "mdev" in kind else "resources:PGPU"
    post(cloud, "/accelerator/v2/device_profiles", [{"name": "one", "groups": [{resource: "1"}]}])
    return cloud, specs | RELEASE


@pytest.mark.parametrize("kind", ONLY_DEVICES)
def test_servers_that_took_their_hosts_only_devices_after_the_backup_are_adopted(launch, adopt, kind):
    cloud, specs = with_one_device_per_host(launch, kind)
    moved = Guest.boot(cloud, specs)
    moved.do("os-stop")
    with forgotten(cloud):
        created = Guest.boot(cloud, specs)
        moved.do("os-start")
        moved.write("newest")
    assert adopt(cloud, "--yes") == {(moved.id, "moved"), (created.id, "created")}
    assert [state_of(each) for each in (created, moved)] == [("h1", "active", "full"), ("h2", "active", "full")]
    assert moved.read() == "newest"
    check_audit(cloud)


@pytest.mark.parametrize("kind", ["mdev", "vendor-vfio"])
@pytest.mark.parametrize("afterwards", ["running", "released"])
def test_a_vgpu_that_was_made_after_the_backup_is_not_taken_for_another_systems(launch, adopt, kind, afterwards):
    cloud, specs = with_one_device_per_host(launch, kind)
    guest = Guest.boot(cloud, specs)
    guest.do("os-stop")
    migrate(guest, "h2")
    Guest.boot(cloud, specs)
    with forgotten(cloud):
        guest.do("os-start")
        if afterwards == "released":
            guest.do("os-stop")
    adopt(cloud, "--yes")
    if afterwards == "released":
        guest.do("os-start")
    assert state_of(guest) == ("h2", "active", "full")
    check_audit(cloud)


def test_a_guest_keeps_running_if_its_recovery_could_not_finish(launch, adopt, capsys):
    """The database gives the only GPU to a server that was deleted since."""
    cloud = launch(hosts(1))
    deleted = Guest.boot(cloud, GPU)
    with forgotten(cloud):
        cloud.delete(deleted.id)
        cloud.wait_gone(deleted.id)
        created = Guest.boot(cloud, GPU)
    before = cloud.domains("h1")
    assert run(["adopt", "--yes", "--url", cloud.url]) == 1
    assert "The guest keeps running" in capsys.readouterr().err
    assert cloud.domains("h1") == before
    cloud.delete(deleted.id)
    cloud.wait_gone(deleted.id)
    adopt(cloud, "--yes")
    assert state_of(created) == ("h1", "active", "full")
    assert created.read() == created.id


def shares_of(guest):
    listed = guest.cloud.client.get(f"{guest.cloud.url}/jetbridge/v1/servers/{guest.id}/shares").json()["shares"]
    return [each["name"] for each in listed]


def change_share(guest, method, name):
    url = f"{guest.cloud.url}/jetbridge/v1/servers/{guest.id}/shares/{name}"
    guest.cloud.client.request(method, url).raise_for_status()


def test_shares_and_cds_that_changed_after_the_backup_are_kept(launch, adopt):
    shares = {f"share_{name}": {"path": f"/data/{name}", "projects": "*"} for name in ("old", "new")}
    cloud = launch(fleet(host("h1", []), host("h2", []), **shares))
    guests = stayed, moved, shelved = [Guest.boot(cloud, {}) for _ in range(3)]
    cd = add_iso(cloud)
    for each in guests:
        change_share(each, "PUT", "old")
    with forgotten(cloud):
        guests.append(Guest.boot(cloud, {}))
        for each in guests:
            change_share(each, "PUT", "new")
            insert(each, cd).raise_for_status()
        for each in (stayed, moved, shelved):
            change_share(each, "DELETE", "old")
        migrate(moved, "h2")
        shelved.do("shelve")
    adopt(cloud, "--yes")
    for each in guests:
        each.do("reboot", {"type": "HARD"})
        assert shares_of(each) == ["new"]
        assert "/data/new" in each.xml
        assert "/data/old" not in each.xml
        assert cds_in(each) == [cd]


def test_the_changes_that_cannot_be_kept_are_named(launch, capsys):
    cloud = launch(hosts(2))
    guests = stayed, moved = [Guest.boot(cloud, {}) for _ in range(2)]
    network = network_id("default")
    back_up(cloud)
    macs = []
    for each in guests:
        body = {"interfaceAttachment": {"net_id": network}}
        macs.append(
            post(cloud, f"/compute/v2.1/servers/{each.id}/os-interface", body)["interfaceAttachment"]["mac_addr"]
        )
    migrate(moved, "h2")
    cloud.client.put(f"/servers/{stayed.id}", json={"server": {"name": "renamed"}}).raise_for_status()
    cloud.client.put(f"/servers/{stayed.id}/metadata", json={"metadata": {"a": "b"}}).raise_for_status()
    cloud.client.put(f"/servers/{stayed.id}/tags/new").raise_for_status()

    changes = restore(cloud)
    settings = "name or description, metadata, tags, NICs"
    assert f"server 'renamed' ({stayed.id}) loses its later changes of: {settings}" in changes
    cloud.start()
    assert run(["adopt", "--dry-run", "--url", cloud.url]) == 0
    warnings = " ".join(capsys.readouterr().err.split())
    for mac in macs:
        assert f"its NIC {mac} was attached after the backup, and is not kept" in warnings
