"""jetbridge uninstall with a temporary --root, and libvirt's in-memory driver. tests/stock runs it under systemd."""

import json
import re
import shutil
import sqlite3
import subprocess
import sys
import uuid
from contextlib import closing
from pathlib import Path

import pytest

from jetbridge.cli.main import run
from jetbridge.db import images, request_specs, server_notes, tables
from jetbridge.db.clock import utcnow
from jetbridge.db.engine import Database
from jetbridge.image import notes
from jetbridge.image.store import BUILTIN_MARKER
from jetbridge.install.layout import CONFIG, HOST_UNIT, UNITS
from jetbridge.install.shipped import shipped_text
from jetbridge.model.disk import ServerNote
from jetbridge.model.flavor import Flavor
from jetbridge.model.image import Image, ImageStatus
from jetbridge.model.networks.host_network import LocalNetwork, LocalPort, NetworkState
from jetbridge.model.networks.routed import HOST_NETWORK
from jetbridge.model.request_spec import RequestSpec
from jetbridge.service import ballast
from jetbridge.service.statedir import StateDir
from jetbridge.virt.disks import STORAGE_ID
from jetbridge.virt.libvirt.connection import LibvirtConnection
from jetbridge.virt.routed.store import FOLDER, RULES_FILE, Store

pytest.importorskip("libvirt")
pytestmark = pytest.mark.slow

URI = "test:///default"
DOMAIN = """<domain type='test'><name>{name}</name><uuid>{uuid}</uuid><memory>1024</memory><os><type>hvm</type></os>
<devices><disk type='file'><source file='{disk}'/><target dev='vda'/></disk></devices></domain>"""


class Machine:
    def __init__(self, root, capsys):
        self.root, self.state, self._capsys = root, root / "srv/gpu", capsys
        self.run("init", "--yes", "--state-dir", "/srv/gpu", "--listen", "127.0.0.2", "--port", "9000")
        config = root / CONFIG
        config.write_text(config.read_text().replace("[libvirt]", f"[libvirt]\nconnection_uri = {URI}"))
        self.libvirt = LibvirtConnection(URI, "node", self.state)
        self.image, self.server = self.add_image(), str(uuid.uuid4())
        self.libvirt.folders.create("instance-00000001", self.server)
        self.define("instance-00000001", self.state / "instances/instance-00000001/root.qcow2", self.server)
        self.libvirt.start_domain("instance-00000001")

    def run(self, *words, code=0):
        result, output = run([*words, "--root", str(self.root)]), self._capsys.readouterr()
        assert result == code, output
        return output.err if code else output.out

    def add_image(self):
        image = Image(id=str(uuid.uuid4()), name="base", owner="admin", status=ImageStatus.ACTIVE, created_at=utcnow())
        with closing(Database(StateDir(self.state).database_url)) as database:
            database.write(lambda conn: images.insert(conn, image))
        (path := self.state / "images" / image.id).write_bytes(bytes(512))
        return path

    def define(self, name, disk, domain_uuid=None):
        subprocess.run(["qemu-img", "create", "-qf", "qcow2", "-F", "raw", "-b", self.image, disk], check=True)
        self.libvirt.define_domain(DOMAIN.format(name=name, uuid=domain_uuid or uuid.uuid4(), disk=disk))

    def domains(self):
        return {each.name: each.state for each in self.libvirt.domains() if each.name != "test"}

    def files(self):
        return {path for path in self.root.rglob("*") if path.is_file()}


@pytest.fixture
def machine(tmp_path, capsys):
    machine = Machine(tmp_path, capsys)
    yield machine
    for name in machine.domains():
        machine.libvirt.destroy_domain(name)
        machine.libvirt.undefine_domain(name)
    machine.libvirt.close()


def test_it_removes_only_the_units_and_init_brings_them_back(machine):
    units = {path: path.read_text() for path in (machine.root / UNITS).iterdir()}
    before = machine.files()
    assert "keep   guest instance-00000001" in machine.run("uninstall", "--dry-run")
    assert "Add --yes" in machine.run("uninstall", "--purge", code=2)
    assert machine.files() == before
    result = json.loads(machine.run("uninstall", "--json"))
    assert [guest["id"] for guest in result["guests"]] == [machine.server]
    assert str(machine.state) in result["kept"]
    assert (before - machine.files(), machine.domains()) == (set(units), {"instance-00000001": "running"})
    machine.run("init", "--yes")
    assert {path: path.read_text() for path in units} == units


def test_a_purge_after_an_uninstall_leaves_nothing(machine):
    machine.run("init", "--yes", "--listen", "127.0.0.3")
    for name in (ballast.FILE, f"images/{BUILTIN_MARKER}", f"instances/{STORAGE_ID}", notes.path_of(machine.image)):
        (machine.state / name).touch()  # a running service creates these
    load_plugins = "import stevedore; stevedore.ExtensionManager('jetbridge.none')"
    subprocess.run([sys.executable, "-c", load_plugins], env={"HOME": str(machine.state)}, check=True)
    machine.run("uninstall")
    machine.run("uninstall", "--purge", "--yes")
    assert (machine.files(), machine.domains(), machine.state.exists()) == (set(), {}, False)
    assert "Nothing to do" in machine.run("uninstall", "--purge")


def test_a_purge_names_the_drives_whose_data_it_forgets(machine, monkeypatch):
    used = {"0000:07:00.0": "cleaner", "0000:08:00.0": "admin", "0000:09:00.0": "project"}  # the first is a GPU
    with closing(Database(StateDir(machine.state).database_url)) as database:
        database.write(lambda conn: add_drives(conn, used))
    questions = []
    monkeypatch.setattr("sys.stdin.isatty", lambda: True)
    monkeypatch.setattr("typer.confirm", questions.append)
    machine.run("uninstall", "--purge", code=1)
    assert "forget whose data is on the drives 0000:08:00.0 of host h1, 0000:09:00.0 of host h1" in questions[0]
    plan = machine.run("uninstall", "--purge", "--dry-run")
    assert "drive 0000:08:00.0 of host h1: it may hold the data of a guest" in plan
    assert "drive 0000:09:00.0 of host h1: it may hold the data of server train of project vision" in plan
    assert "0000:07:00.0" not in plan


def add_drives(conn, clearances):
    def insert(table, **values):
        needed = (each for each in table.c if not (each.nullable or each.default or each.primary_key))
        blank = {str: "", int: 0, float: 1, bool: False}
        conn.execute(
            table.insert(), {each.name: blank.get(each.type.python_type, utcnow()) for each in needed} | values
        )

    insert(tables.compute_nodes, id=1, host="h1")
    insert(tables.instances, uuid="u", display_name="train", project_id="vision", deleted=1)
    for address, clearance in clearances.items():
        owner = "u" if clearance == "project" else None
        insert(tables.used_devices, compute_node_id=1, address=address, clearance=clearance, instance_uuid=owner)


def test_the_guests_rules_load_at_a_boot_without_the_program(machine):
    mac, store = "52:54:00:00:00:01", Store(machine.root / FOLDER.relative_to("/"))
    nic = f"<interface type='network'><source network='{HOST_NETWORK}'/><mac address='{mac}'/></interface></devices>"
    xml = machine.libvirt.domain_xml("instance-00000001")
    machine.libvirt.destroy_domain("instance-00000001")
    machine.libvirt.define_domain(xml.replace("</devices>", nic))
    port = LocalPort("10.77.0.5", mac, floating_ip="192.0.2.9")
    state = NetworkState("1", LocalNetwork("node", "10.77.0.0/24", 1420, 51820, (port,)))
    with store.locked():
        store.save(state, state.as_update())

    machine.run("package", "remove")
    [unit] = (machine.root / UNITS).iterdir()
    command = re.search("ExecStart=(.*)", unit.read_text())[1].replace(str(FOLDER), str(store.folder))
    if shutil.which(command.split()[0]) and subprocess.run(["unshare", "--net", "true"], check=False).returncode == 0:
        boot = ["unshare", "--net", "sh", "-ec", f"{command}; {command}; {command.split()[0]} list ruleset"]
        loaded = subprocess.check_output(boot, text=True)
        assert all(each in loaded for each in ("table bridge jetbridge", "chain to_host", "masquerade", port.address))
    rules = (store.folder / RULES_FILE).read_text()
    assert port.floating_ip not in rules, "nothing answers for it"
    assert "dport 53 dnat" not in rules, "no responder runs"

    store.save(state, state.as_update())
    assert not (store.folder / RULES_FILE).exists(), "a new service's changes outdate them"
    machine.run("uninstall", "--purge", "--yes")
    assert not unit.exists()


def test_a_joined_host_keeps_the_folders_that_may_be_another_hosts_but_none_of_a_deleted_server(machine):
    (machine.root / UNITS / "jetbridge.service").unlink()
    (machine.root / UNITS / HOST_UNIT).write_text(shipped_text(HOST_UNIT, Path("/srv/gpu")))
    machine.libvirt.folders.create("instance-00000002", str(uuid.uuid4()))
    deleted = str(uuid.uuid4())
    spec = request_specs.to_json(RequestSpec(deleted, "p", Flavor(1, "f", "f", 1, 512, 1), None))
    note = ServerNote(deleted, "deleted", "p", "u", spec, kept_until="2030-01-01T00:00:00")
    machine.libvirt.folders.create("instance-00000003", deleted)
    machine.libvirt.folders.store_note("instance-00000003", server_notes.to_text(note))
    (machine.state / "instances/_base").mkdir()
    (machine.state / "volumes").mkdir()
    volume = uuid.uuid4()
    for name in ("credential-gpu2.json", "compute.log", f"volumes/{volume}.raw", f"volumes/{volume}.json"):
        (machine.state / name).touch()
    assert "has joined a controller" in machine.run("init", "--yes", code=1)
    assert "is a clone of the host, do none of that" in machine.run("uninstall", "--purge", code=2)
    machine.run("uninstall", "--purge", "--yes")
    assert machine.domains() == {}
    assert machine.files() == {machine.state / "instances/instance-00000002/owner"}
    assert (machine.state / "instances/_base").is_dir()


def test_a_purge_keeps_what_is_not_provably_ours_and_what_other_guests_need(machine):
    unused = machine.add_image()
    machine.define("clone", machine.root / "clone.qcow2")
    (machine.state / "instances/instance-00000002").mkdir()
    machine.define("instance-00000002", machine.state / "instances/instance-00000002/disk")
    others = [
        machine.state / "notes.txt",
        machine.state / "images" / str(uuid.uuid4()),
        machine.root / "etc/jetbridge/x",
    ]
    for path in others:
        shutil.copy(unused, path)
    assert f"keep   {machine.image}: the libvirt domain" in machine.run("uninstall", "--purge", "--yes")
    disks = (machine.root / "clone.qcow2", machine.state / "instances/instance-00000002/disk")
    assert machine.files() == {machine.image, *disks, *others}
    assert sorted(machine.domains()) == ["clone", "instance-00000002"]


def test_apparmor_rules_for_the_images_stay_as_long_as_the_images(machine):
    (rules := machine.root / "etc/apparmor.d/local/usr.lib.libvirt.virt-aa-helper").parent.mkdir(parents=True)
    (rules.parents[1] / rules.name).touch()
    rules.write_text(own := "/data/dataset r,")
    assert f"change {rules}" in machine.run("uninstall", "--dry-run")
    assert rules.read_text() == own
    for _ in range(2):
        machine.run("uninstall")
        assert rules.read_text() == f'{own}\n"{machine.image}" r,  # written by jetbridge uninstall\n'
    machine.define("clone", machine.root / "clone.qcow2")
    machine.run("uninstall", "--purge", "--yes")
    assert str(machine.image) in rules.read_text()
    machine.image.unlink()
    assert f"change {rules}" in machine.run("uninstall", "--purge", "--yes")
    assert rules.read_text() == f"{own}\n"


def test_init_shows_and_adds_the_rule_for_huge_pages_and_only_a_purge_removes_it(machine):
    (packaged := machine.root / "etc/apparmor.d/abstractions/libvirt-qemu").parent.mkdir(parents=True)
    (local := machine.root / "etc/apparmor.d/local/abstractions/libvirt-qemu").parent.mkdir(parents=True)
    local.write_text(own := "/data/dataset r,")
    packaged.write_text("  /sys/devices/system/node/*/cpumap r,\n")
    assert "Nothing to do" in machine.run("init", "--yes")
    packaged.write_text("  /sys/devices/system/node/ r,\n")
    assert f"change {local}: add `/sys/devices/system/node/*/cpumap r,`" in machine.run("init", "--dry-run")
    assert local.read_text() == own
    machine.run("init", "--yes")
    assert "Nothing to do" in machine.run("init", "--yes")
    machine.run("uninstall")
    assert local.read_text() == f"{own}\n/sys/devices/system/node/*/cpumap r,  # written by jetbridge\n"
    assert f"change {local}" in machine.run("uninstall", "--purge", "--yes")
    assert local.read_text() == f"{own}\n"


def test_a_purge_is_refused_while_something_else_may_use_the_data(machine):
    (lock := StateDir(machine.state)).take()
    assert "used by another jetbridge" in machine.run("uninstall", "--purge", "--yes", code=1)
    lock.release()
    (machine.state / "database.url").write_text("postgresql://db/jetbridge\n")
    assert "other hosts may use" in machine.run("uninstall", "--purge", "--yes", code=1)
    assert (machine.image.exists(), list(machine.domains())) == (True, ["instance-00000001"])


def test_it_waits_for_operations_and_names_shelved_servers(machine):
    (machine.state / "jetbridge.sqlite3").unlink()
    with closing(sqlite3.connect(machine.state / "jetbridge.sqlite3")) as database, database:
        database.execute("CREATE TABLE instances (display_name, vm_state, task_state, host, deleted)")
        rows = [("moving", "active", "resize_migrating", "node", 0), ("asleep", "shelved_offloaded", None, None, 0)]
        database.executemany("INSERT INTO instances VALUES (?, ?, ?, ?, ?)", rows)
    assert "operation is running on moving" in machine.run("uninstall", code=1)
    assert "shelved server asleep" in machine.run("uninstall", "--force")


def test_it_names_the_servers_that_would_start_without_their_gpus(machine, capsys):
    (machine.state / "jetbridge.sqlite3").unlink()
    with closing(sqlite3.connect(machine.state / "jetbridge.sqlite3")) as database, database:
        database.execute("CREATE TABLE instances (display_name, vm_state, task_state, host, deleted, footprint)")
        rows = [("old", None), ("holds", "full"), ("gave", "disks_only")]
        database.executemany("INSERT INTO instances VALUES (?, 'stopped', NULL, 'node', 0, ?)", rows)
    assert run(["uninstall", "--dry-run", "--root", str(machine.root)]) == 0
    assert "are released: gave." in capsys.readouterr().err


@pytest.mark.parametrize(("options", "effect"), [([], "They go on"), (["--purge"], "The purge ends those")])
def test_it_names_the_running_jobs(machine, capsys, options, effect):
    (machine.state / "jetbridge.sqlite3").unlink()
    with closing(sqlite3.connect(machine.state / "jetbridge.sqlite3")) as database, database:
        database.execute("CREATE TABLE instances (display_name, vm_state, task_state, host, deleted, job)")
        rows = [("idle", None), ("done", '{"state": "succeeded"}'), ("train", '{"state": "running"}')]
        database.executemany("INSERT INTO instances VALUES (?, 'active', NULL, 'node', 0, ?)", rows)
    assert run(["uninstall", "--dry-run", *options, "--root", str(machine.root)]) == 0
    assert f"these servers run jobs: train. {effect}" in capsys.readouterr().err


def test_a_purge_names_the_servers_on_joined_hosts_before_it_asks(machine):
    (machine.state / "jetbridge.sqlite3").unlink()
    with closing(sqlite3.connect(machine.state / "jetbridge.sqlite3")) as database, database:
        database.executescript("""
            CREATE TABLE instances (display_name, vm_state, task_state, host, deleted);
            INSERT INTO instances VALUES ('near', 'active', NULL, 'node', 0), ('far', 'active', NULL, 'gpu2', 0);
            CREATE TABLE host_credentials (host, joined_at);
            INSERT INTO host_credentials VALUES ('node', NULL), ('gpu2', '2026-01-01');
        """)
    assert "never manage them again: far." in machine.run("uninstall", "--purge", code=2)
