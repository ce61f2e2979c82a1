"""The current code opens a state folder that the first release wrote."""

import json
import shutil
import sqlite3
from contextlib import closing
from pathlib import Path

import sqlalchemy as sa
from alembic.migration import MigrationContext
from alembic.operations import Operations
from alembic.script import ScriptDirectory

from jetbridge.config.settings import Settings
from jetbridge.db import migrations
from jetbridge.service.statedir import make_state_dir
from jetbridge.virt.guest import parse_domain
from tests.system.cloud import Cloud
from tests.system.conftest import on_every_database
from tests.system.invariants import check_at_rest
from tests.system.ledger import check_allocations

DATA = Path(__file__).parents[1] / "data/first-release"
REVISION = "0012"
HOSTS = ("pci", "mdev", "vendor", "cyborg", "alias")
STATUSES = {
    **dict.fromkeys(("alias", "placement", "mdev", "vendor", "cyborg", "sriov"), "ACTIVE"),
    "stopped": "SHUTOFF",
    "failed": "ERROR",
}


def restore(cloud):
    def read(name):
        return (DATA / name).read_text().replace("@STATE@", str(cloud.state))

    make_state_dir(cloud.state)
    shutil.copy(DATA / "fleet.yaml", cloud.fleet_file)
    for name in ("jetbridge", "placement"):
        with closing(sqlite3.connect(cloud.state / f"{name}.sqlite3")) as database:
            database.executescript(read(f"{name}.sql"))
    for name, entry in json.loads(read("files.json")).items():
        (cloud.state / name).parent.mkdir(parents=True, exist_ok=True)
        (cloud.state / name).write_bytes(entry["latin1"].encode("latin1").ljust(entry.get("size", 0), b"\0"))
    if cloud.settings.database_connection:
        move_to_server(cloud.state / "jetbridge.sqlite3", cloud.database_url)


def move_to_server(path, url):
    """Create the first release's schema on a database server, and move the rows there."""
    scripts = ScriptDirectory(str(Path(migrations.__file__).parent))
    with (
        sa.create_engine(f"sqlite:///{path}", poolclass=sa.NullPool).connect() as source,
        sa.create_engine(url, poolclass=sa.NullPool).begin() as target,
    ):
        context = MigrationContext.configure(target)
        with Operations.context(context):
            for script in reversed(list(scripts.walk_revisions("base", REVISION))):
                script.module.upgrade()
        context.stamp(scripts, REVISION)
        old = sa.MetaData()
        old.reflect(source, only=lambda name, _: name != "alembic_version")
        for table in old.sorted_tables:
            rows = source.execute(table.select()).mappings().all()
            if rows:
                target.execute(table.insert(), rows)
            if rows and target.dialect.name == "postgresql" and table.autoincrement_column is not None:
                key = table.autoincrement_column
                sequence = sa.func.pg_get_serial_sequence(table.name, key.name)
                target.execute(sa.select(sa.func.setval(sequence, sa.func.max(key))))
    path.unlink()


def definitions(cloud):
    """Return the parts of each domain that a hard reboot must not change."""
    guests = [parse_domain(domain["xml"]) for host in HOSTS for domain in cloud.domains(host).values()]
    kept = ("uuid", "disks", "hostdevs", "mdevs", "interfaces", "controllers", "vcpu_pins", "firmware")
    return {guest.name: {name: getattr(guest, name) for name in kept} for guest in guests}


@on_every_database
def test_servers_of_the_first_release_reboot_and_delete(tmp_path, database, request):
    cloud = Cloud(tmp_path, Settings(database_connection=database))
    restore(cloud)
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
