"""The current code opens the state folders and backups that the releases wrote."""

import gzip
import json
import shutil
import subprocess
import sys

import pytest

from jetbridge.cli.main import run
from jetbridge.config.settings import Settings
from jetbridge.db.migrations.head import HEAD
from jetbridge.hostlink.credentials import Credential
from jetbridge.service.restore import restore_backup
from jetbridge.virt.guest import parse_domain
from jetbridge.virt.simulated.addresses import with_addresses
from jetbridge.virt.simulated.guest import with_ports
from tests.system.conftest import on_every_database
from tests.system.support.allocations import check_allocations
from tests.system.support.block_storage import BlockStorage
from tests.system.support.cloud import Cloud
from tests.system.support.invariants import check_at_rest
from tests.system.support.joined import JoinedCloud
from tests.system.support.moves import check_agreement, delete_all
from tests.system.support.releases import FIRST, REVISIONS, SECOND, THIRD, guests_by_name, restore
from tests.system.support.volumes import Volume

HOSTS = ("pci", "mdev", "vendor", "cyborg", "alias")
STATUSES = {
    **dict.fromkeys(("alias", "placement", "mdev", "vendor", "cyborg", "sriov"), "ACTIVE"),
    "stopped": "SHUTOFF",
    "failed": "ERROR",
}


def definitions(cloud):
    """Return the parts of each domain that a hard reboot must not change. It does enable discards."""
    # Earlier simulators did not store the PCIe ports and addresses that libvirt adds.
    texts = [with_ports(with_addresses(domain["xml"])) for host in HOSTS for domain in cloud.domains(host).values()]
    guests = [parse_domain(text.replace(' discard="unmap"', "")) for text in texts]
    kept = ("uuid", "disks", "hostdevs", "mdevs", "interfaces", "controllers", "vcpu_pins", "firmware")
    return {guest.name: {name: getattr(guest, name) for name in kept} for guest in guests}


@pytest.mark.ci
@on_every_database
def test_servers_of_the_first_release_reboot_and_delete(tmp_path, database, request):
    cloud = Cloud(tmp_path, Settings(database_connection=database))
    restore(cloud, FIRST)
    devices, guests = cloud.devices(), definitions(cloud)
    cloud.start()
    request.addfinalizer(cloud.stop)
    servers = {each["name"]: each for each in cloud.client.get("/servers/detail").json()["servers"]}
    assert {name: server["status"] for name, server in servers.items()} == STATUSES
    assert (servers["alias"]["metadata"], servers["alias"]["tags"]) == ({"team": "vision"}, ["old"])
    assert cloud.client.get(f"{cloud.url}/jetbridge/v1/audit").json()["findings"] == []

    for name in STATUSES.keys() - {"failed"}:
        cloud.act(servers[name]["id"], "reboot", {"type": "HARD"})
        cloud.wait(servers[name]["id"], "ACTIVE")
    assert cloud.sql("SELECT message FROM instance_actions WHERE action = 'reboot'") == [(None,)] * len(guests)
    assert (cloud.devices(), definitions(cloud)) == (devices, guests)

    new = cloud.wait(cloud.boot(cloud.flavor("new", {"pci_passthrough:alias": "GPU:1"}), networks="auto"), "ACTIVE")
    for server in (*servers.values(), new):
        cloud.delete(server["id"])
        cloud.wait_gone(server["id"])
    check_at_rest(cloud)
    check_allocations(cloud, ())
    assert (set(cloud.statuses()), definitions(cloud)) == ({"available"}, {})


@on_every_database
@pytest.mark.parametrize("decision", ["confirmResize", pytest.param("revertResize", marks=pytest.mark.slow)])
def test_a_shelved_server_and_an_unconfirmed_resize_of_the_second_release_keep_their_data(
    tmp_path, database, request, decision
):
    cloud = Cloud(tmp_path, Settings(database_connection=database))
    restore(cloud, SECOND)
    [uncleaned] = cloud.sql("SELECT compute_node_id, address FROM device_cleanings")
    cloud.start()
    request.addfinalizer(cloud.stop)
    guests = guests_by_name(cloud)
    states = {name: guest.wait_stable() for name, guest in guests.items()}
    assert states == {"running": "ACTIVE", "shelved": "SHELVED_OFFLOADED", "resized": "VERIFY_RESIZE"}
    check_agreement(cloud)

    assert guests["resized"].do(decision) == "ACTIVE"
    assert guests["shelved"].do("unshelve") == "ACTIVE"
    assert guests["running"].do("reboot", {"type": "HARD"}) == "ACTIVE"
    assert [guest.read() for guest in guests.values()] == [guest.id for guest in guests.values()]
    assert uncleaned in cloud.sql("SELECT compute_node_id, address FROM pci_devices d WHERE d.condition = 'cleaning'")
    delete_all(cloud)


@pytest.mark.slow
def test_a_backup_of_the_second_release_restores_its_shelved_server(tmp_path, request):
    cloud = Cloud(tmp_path)
    shutil.copy(SECOND / "fleet.yaml", cloud.fleet_file)
    cloud.fleet_file.write_text(cloud.fleet_file.read_text().replace("/bin/false", "/bin/true"))
    restore_backup(SECOND / "backup.tar.gz", cloud.state, print)
    cloud.start()
    request.addfinalizer(cloud.stop)
    free = "SELECT address FROM pci_devices d WHERE product_id = '1eb8' AND status = 'available' AND d.condition = 'ok'"
    cloud.until(lambda: cloud.sql(free), "a GPU is clean")
    shelved = guests_by_name(cloud)["shelved"]
    assert shelved.do("unshelve") == "ACTIVE"
    assert shelved.read() == shelved.id


def start_with_released_credentials(cloud, request):
    for name, stored in json.loads((THIRD / "credentials.json").read_text()).items():
        cloud.credentials[name] = Credential(**{**stored, "addresses": [f"127.0.0.1:{cloud._port}"]})
    cloud.start()
    request.addfinalizer(cloud.stop)


@on_every_database
@pytest.mark.all_in_one
def test_joined_hosts_of_the_third_release_connect_and_keep_their_servers_and_volumes(tmp_path, database, request):
    cloud = JoinedCloud(tmp_path, Settings(database_connection=database))
    restore(cloud, THIRD)
    start_with_released_credentials(cloud, request)
    guests, storage = guests_by_name(cloud), BlockStorage(cloud)
    check_agreement(cloud)
    assert guests["running"].do("reboot", {"type": "HARD"}) == guests["released"].do("os-start") == "ACTIVE"
    assert [(guest.read(), len(guest.devices)) for guest in guests.values()] == [
        (each.id, 1) for each in guests.values()
    ]
    [volume], [snapshot] = Volume.of(guests["running"]), storage.ok("GET", "/snapshots")["snapshots"]
    assert (volume.read_in(guests["running"]), storage.show(volume.id)["metadata"]) == (volume.id, {"team": "vision"})
    (copy := Volume.create(cloud, snapshot_id=snapshot["id"])).attach(guests["running"]).raise_for_status()
    assert copy.wait("in-use").read_in(guests["running"]) == volume.id


@pytest.mark.slow
@pytest.mark.all_in_one
def test_a_backup_and_an_export_of_the_third_release_open(tmp_path, request):
    cloud = JoinedCloud(tmp_path)
    restore(cloud, THIRD)
    restore_backup(THIRD / "backup.tar.gz", cloud.state, print)
    cloud.execute_sql("DELETE FROM volumes WHERE snapshot_of IS NOT NULL")  # its host has the release's description
    start_with_released_credentials(cloud, request)
    assert len(BlockStorage(cloud).ok("GET", "/snapshots")["snapshots"]) == 1
    (tmp_path / "vm.tar").write_bytes(gzip.decompress((THIRD / "export.tar.gz").read_bytes()))
    assert run(["import", str(tmp_path / "vm.tar"), "--name", "imported", "--url", cloud.url]) == 0
    guests = guests_by_name(cloud)
    [original], [copy] = Volume.of(guests["running"]), Volume.of(guests["imported"])
    assert (guests["imported"].read(), copy.read_in(guests["imported"])) == (guests["running"].id, original.id)


@pytest.mark.ci
@pytest.mark.parametrize(
    "release",
    [pytest.param(release, marks=() if release == FIRST else pytest.mark.slow) for release in REVISIONS],
    ids=lambda folder: folder.name,
)
def test_db_upgrade_migrates_each_release_in_a_new_process(tmp_path, release):
    """A migration must not depend on what the tests have imported."""
    cloud = Cloud(tmp_path)
    restore(cloud, release)
    stored = cloud.sql("SELECT uuid FROM instances ORDER BY uuid")
    command = [sys.executable, "-m", "jetbridge.cli.main", "db", "upgrade", "--state-dir", cloud.state]
    done = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True)
    assert done.returncode == 0, done.stderr
    assert cloud.sql("SELECT version_num FROM alembic_version") == [(HEAD,)]
    assert cloud.sql("SELECT uuid FROM instances ORDER BY uuid") == stored
