"""The current code opens what release 2b609669 stored: its state folder, backup, export and repository."""

import gzip
import json
import sqlite3
import tarfile
from contextlib import closing
from dataclasses import replace

import httpx
import pytest

from jetbridge.db.engine import Database
from jetbridge.service.restore import restore_backup
from tests.system import drives, routed
from tests.system.backups import Nightly
from tests.system.cloud import Cloud
from tests.system.conftest import on_every_database
from tests.system.firmware import boot, change_firmware, firmware
from tests.system.moves import Guest, check_agreement
from tests.system.releases import FOURTH, restore
from tests.system.teams import Teams, with_users
from tests.system.volumes import GPU, Volume

pytestmark = pytest.mark.all_in_one
STATUSES = {
    "running": "ACTIVE",
    "released": "SHUTOFF",
    "shelved": "SHELVED_OFFLOADED",
    "uefi": "ACTIVE",
    "from-volume": "ACTIVE",
}


def stored_cloud(folder, database=None):
    cloud = Cloud(folder, replace(with_users(folder), database_connection=database))
    restore(cloud, FOURTH)
    with tarfile.open(FOURTH / "data.tar.gz") as archive:
        for member in (each for each in archive if each.isfile()):
            (folder / member.name).parent.mkdir(parents=True, exist_ok=True)
            (folder / member.name).write_bytes(archive.extractfile(member).read())
    return cloud


def start(cloud, request):
    """Return the servers by name."""
    cloud.start()
    request.addfinalizer(cloud.stop)
    listed = Teams(cloud).ok("GET", "/servers?all_tenants=1")["servers"]
    return {each["name"]: Guest(cloud, each["id"]) for each in listed}


def test_the_migrations_keep_every_stored_value(tmp_path):
    cloud = stored_cloud(tmp_path)
    file = cloud.state / "jetbridge.sqlite3"
    with closing(sqlite3.connect(file)) as database:
        tables = [name for (name,) in database.execute("SELECT name FROM sqlite_master WHERE type = 'table'")]
        columns = {name: [row[1] for row in database.execute(f'PRAGMA table_info("{name}")')] for name in tables}
    del columns["alembic_version"]

    def rows():
        with closing(sqlite3.connect(file)) as database:
            queries = {table: f"SELECT [{'], ['.join(names)}] FROM [{table}]" for table, names in columns.items()}
            return {table: set(database.execute(query)) for table, query in queries.items()}

    before = rows()
    with closing(Database(f"sqlite:///{file}")) as database:
        database.upgrade()
    assert cloud.sql("SELECT version_num FROM alembic_version") != [("0054",)]
    assert rows() == before


@on_every_database
def test_the_servers_start_with_their_data_and_firmware(tmp_path, database, request):
    guests = start(cloud := stored_cloud(tmp_path, database), request)
    assert {name: guest.wait_stable() for name, guest in guests.items()} == STATUSES
    check_agreement(cloud)
    variables = guests["uefi"].disk.with_name("nvram.fd").read_text()

    guests["released"].do("os-start")
    guests["shelved"].do("unshelve")
    for name in ("running", "uefi", "from-volume"):
        guests[name].do("reboot", {"type": "HARD"})
    assert {name: guest.read() for name, guest in guests.items()} == {name: name for name in STATUSES}
    assert [name for name, guest in guests.items() if firmware(guest) == "uefi"] == ["uefi"]
    assert guests["uefi"].disk.with_name("nvram.fd").read_text() == variables
    first = guests["running"]
    assert Volume.of(first)[0].read_in(first) == "weights"
    assert drives.sizes(first) == (3, 3, 3)
    assert len(drives.cds_in(first)) == 1
    assert routed.Members(cloud).groups_of(first.id) == ["web"]
    identity = {
        "methods": ["application_credential"],
        "application_credential": json.loads((FOURTH / "credential.json").read_text()),
    }
    assert httpx.post(f"{cloud.url}/identity/v3/auth/tokens", json={"auth": {"identity": identity}}).is_success


@pytest.mark.slow
def test_its_image_gives_a_new_gpu_server_uefi_and_its_server_can_change(tmp_path, request):
    guests = start(cloud := stored_cloud(tmp_path), request)
    released = guests["released"]
    assert firmware(boot(cloud, cloud.show(released.id)["image"]["id"], GPU, on="h2")) == "uefi"
    change_firmware(released, "uefi").raise_for_status()
    released.do("os-start")
    assert (firmware(released), released.read()) == ("uefi", "released")


@pytest.mark.slow
def test_its_backup_and_its_export_open(tmp_path, request, capsys):
    cloud = stored_cloud(tmp_path)
    restore_backup(FOURTH / "backup.tar.gz", cloud.state, print)
    guests = start(cloud, request)
    guests["shelved"].do("unshelve")
    assert (guests["shelved"].read(), firmware(guests["shelved"])) == ("shelved", "bios")
    (file := tmp_path / "vm.tar").write_bytes(gzip.decompress((FOURTH / "export.tar.gz").read_bytes()))
    capsys.readouterr()
    copy = Guest(cloud, Nightly(cloud, capsys).client("import", file, "--project", "vision", "--json")["id"])
    assert (copy.read(), firmware(copy)) == ("running", "bios")
    assert Volume.of(copy)[0].read_in(copy) == "weights"


@pytest.mark.slow
def test_its_repository_restores_servers_with_their_firmware(tmp_path, request, capsys):
    guests = start(cloud := stored_cloud(tmp_path), request)
    nightly = Nightly(cloud, capsys)
    nightly.set_up("--password-file", tmp_path / "password")
    for name, expected in (("running", "bios"), ("uefi", "uefi")):
        nightly.teams.delete({"id": guests[name].id})
        copy = Guest(cloud, nightly("restore", name, "--json")["id"])
        assert (copy.read(), firmware(copy)) == (name, expected)
