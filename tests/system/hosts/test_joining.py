"""`jetbridge join` and what follows it, with simulated hosts. tests/guest and tests/stock do this on real ones."""

import asyncio
import json
import os
import re
import signal
import socket
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager
from pathlib import Path

import pytest

from jetbridge.cli.main import run
from jetbridge.config.fleet import load_fleet
from jetbridge.config.loader import load_settings
from jetbridge.config.settings import Settings
from jetbridge.hostlink.credentials import JoinToken, new_credential, redeem
from jetbridge.hostlink.host import host_agent
from jetbridge.install.layout import CONFIG, HOST_UNIT, STATE, UNITS
from jetbridge.service import host_process
from jetbridge.service.allinone import AllInOne
from jetbridge.service.host_name_file import store_host_name
from jetbridge.virt.simulated import open_fleet_host
from tests.servers.placement import forks
from tests.system.support.cloud import SEPARATE, T4, Cloud, fleet, gpu, host
from tests.system.support.forked_commands import folder_with_commands
from tests.system.support.joined import JoinedCloud
from tests.system.support.moves import EVERYTHING, Guest, check_agreement, every_kind, post, prepare
from tests.system.support.transcript import Shell, check_command, commands_of, matches

ROOT = Path(__file__).parents[3]
GUIDE = ROOT / "docs/how-to/add-a-host.md"
ON_LOOPBACK = Settings(hosts_listen="127.0.0.1", hosts_port=0)
H100 = {"vendor_id": "10de", "product_id": "2330"}


def token(cloud, name):
    return post(cloud, f"/jetbridge/v1/hosts/{name}/token", {})["token"]


@pytest.mark.all_in_one
@pytest.mark.parametrize("in_placement", [False, True])
def test_a_new_gpu_model_needs_no_alias_line(tmp_path, capsys, in_placement):
    card = gpu(3, **H100, pf={"vfs": 0, "max_vfs": 8, "vf_product_id": "2330"})
    options = {"pci": {"device_spec": [T4, H100], "report_in_placement": in_placement}}
    cloud = JoinedCloud(tmp_path)
    cloud.write_fleet(fleet(host("h1", [gpu(1), card]), **options, filter_scheduler={"pci_in_placement": in_placement}))
    try:
        cloud.start()
        assert run(["flavor", "generate", "--json", "--url", cloud.url]) == 0
        created = {
            each["name"]: each["extra_specs"]["pci_passthrough:alias"] for each in json.loads(capsys.readouterr().out)
        }
        assert created == {"gpu.GPU": "GPU:1", "gpu.h100-sxm5-80gb-pf": "10de-2330-pf:1"}
        assert post(cloud, "/jetbridge/v1/flavor-proposals", {}) == {"flavors": []}
        (flavor,) = (each["id"] for each in cloud.client.get("/flavors").json()["flavors"] if "h100" in each["name"])
        assert cloud.owned_addresses(cloud.wait(cloud.boot(flavor), "ACTIVE")["id"]) == ["0000:03:00.0"]
        assert run(["quota", "set", "admin", "10de-2330-pf=1", "--url", cloud.url]) == 0
        body = {"name": "second", "flavorRef": flavor, "imageRef": cloud.image(), "networks": "none"}
        assert (
            "CUSTOM_PCI_10DE_2330"
            in cloud.client.post("/servers", json={"server": body}).json()["forbidden"]["message"]
        )
    finally:
        cloud.stop()


@pytest.mark.slow
@pytest.mark.all_in_one
def test_commands_name_a_host_that_is_not_connected(tmp_path, capsys):
    cloud = JoinedCloud(tmp_path)
    cloud.write_fleet(fleet(host("h1", [gpu(1)])))
    try:
        cloud.start()
        cloud.join(cloud.token("new"))
        run(["status", "--url", cloud.url])
        assert re.findall(r"(\S+) has joined, but has not connected", capsys.readouterr().out) == ["new"]
        for command in (["disks"], ["disks", "recover", "--all"]):
            assert run([*command, "--url", cloud.url]) == 0
            assert "hosts that are down may not be listed: new." in " ".join(capsys.readouterr().err.split())
        assert run(["disks", "--host", "h1", "--url", cloud.url]) == 0
        assert "down" not in capsys.readouterr().err
        cloud.stop_host("h1")
        assert run(["audit", "--url", cloud.url]) == 1
        assert "agent of host h1 is not running, or not connected" in " ".join(capsys.readouterr().out.split())
        assert run(["hosts", "token", "new", "--expires-in", "8d", "--url", cloud.url]) == 1
        assert "8h, of at most 7d." in " ".join(capsys.readouterr().err.split())
    finally:
        cloud.stop()


@pytest.mark.all_in_one
@pytest.mark.direct_hosts("needs a host in the controller's process")
def test_no_token_is_issued_for_a_host_that_the_controller_serves(launch, capsys):
    cloud = launch(fleet(host("h1", [])), ON_LOOPBACK)
    assert run(["hosts", "token", "h1", "--url", cloud.url]) == 1
    assert "serves a host named h1 itself" in " ".join(capsys.readouterr().err.split())
    assert cloud.sql("SELECT host FROM host_credentials") == []
    assert cloud.service.joined.port == 0


@pytest.mark.all_in_one
@pytest.mark.direct_hosts("needs a host in the controller's process")
def test_a_host_cannot_connect_once_the_controller_serves_its_name(launch, tmp_path):
    cloud = launch(fleet(host("h1", [])), ON_LOOPBACK)
    issued = JoinToken.decode(token(cloud, "h2"))
    redeem(issued, credential := new_credential(issued))
    cloud.reload(fleet(host("h1", []), host("h2", [])))
    other = load_fleet(cloud.fleet_file).hosts[1]

    async def connect(agent):
        running = asyncio.create_task(agent.run())
        await asyncio.to_thread(
            cloud.until, lambda: "serves a host named h2 itself" in agent.state, "h2 is refused", lambda: agent.state
        )
        running.cancel()

    with ThreadPoolExecutor(2) as threads:
        connection, files = open_fleet_host(other, tmp_path / "other")
        asyncio.run(connect(host_agent(credential, Settings(), connection, files, other.disk_gb, threads)))
    assert not cloud.service.joined.sessions


@pytest.mark.slow
def test_a_controller_without_guests_needs_neither_libvirt_nor_the_helper(tmp_path, capsys):
    assert run(["init", "--controller-only", "--yes", "--root", str(tmp_path)]) == 0
    assert run(["init", "--yes", "--root", str(tmp_path)]) == 0
    assert "Nothing to do" in capsys.readouterr().out
    (unit,) = (tmp_path / UNITS).iterdir()
    assert not re.search("helper|=libvirt$", unit.read_text(), re.MULTILINE | re.IGNORECASE)
    with (tmp_path / CONFIG).open("a") as config:
        config.write(f"[libvirt]\nconnection_uri = qemu+unix:///system?socket={tmp_path}/none\n")
    service = AllInOne(load_settings([tmp_path / CONFIG]).settings, None, tmp_path / STATE, port=0, spawn=forks())
    service.start()
    try:
        assert len(service.agents) == 0
    finally:
        service.stop()


@pytest.mark.all_in_one
def test_join_keeps_an_agents_files_and_lists_its_old_credentials(launch, tmp_path, capsys):
    cloud, root = launch(fleet(host("h1", [])), ON_LOOPBACK), tmp_path / "root"
    state, key = root / "srv/gpu", root / "migration-key"
    files = {
        root / UNITS / HOST_UNIT: "ExecStart=jetbridge compute --config-file /etc/nova/nova.conf"
        f" --config-file /{CONFIG} --state-dir /srv/gpu\n",
        root
        / "etc/nova/nova.conf": "[database]\nconnection = postgresql://u:hidden@db/j\n[neutron]\npassword = hidden\n",
        root / CONFIG: "[DEFAULT]\ntransport_url = rabbit://u:hidden@mq/\n"
        f"[libvirt]\nconnection_uri = test:///default\nmigration_ssh_command = ssh -i {key}\n",
        **dict.fromkeys((key, state / ".ssh/id_ed25519", state / ".ssh/authorized_keys"), "hidden"),
        **dict.fromkeys((state / ".ssh/id_ed25519.pub", state / "instances/instance-00000001/owner"), "public"),
    }
    for path, text in files.items():
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
    store_host_name(state, "gpu2")
    assert run(["join", token(cloud, "gpu3"), "--yes", "--root", str(root)]) == 1
    refusal = " ".join(capsys.readouterr().err.split())
    assert re.search("Ask for one for gpu2, unless this machine is a clone .* `jetbridge uninstall --purge`", refusal)
    assert run(["join", token(cloud, "gpu2"), "--yes", "--root", str(root), "--state-dir", "/srv/gpu"]) == 0
    errors = capsys.readouterr().err
    assert re.findall(rf"{root}/(\S+): a joined host does not need", errors) == [
        *("etc/nova/nova.conf:2", "etc/nova/nova.conf:4", f"{CONFIG}:2"),
        *("migration-key", "srv/gpu/.ssh/id_ed25519", "srv/gpu/.ssh/authorized_keys"),
    ]
    assert "hidden" not in errors
    assert {path: path.read_text() for path in files} == files

    assert run(["join", token(cloud, "gpu4"), "--credential-only", "--state-dir", str(state)]) == 0
    assert host_process.own_credential(state).name == "credential-gpu2.json"  # as in a folder that two machines share


@pytest.mark.all_in_one
def test_join_warns_before_it_writes_if_a_route_overlaps_the_routed_network(launch, tmp_path, capsys, monkeypatch):
    cloud, ip = launch(fleet(host("h1", [])), ON_LOOPBACK), tmp_path / "ip"
    ip.write_text("""#!/bin/sh\ncase "$*" in *route*) echo '[{"dst": "10.50.3.0/24", "dev": "vpn0"}]';; esac\n""")
    ip.chmod(0o755)
    monkeypatch.setenv("PATH", str(tmp_path), prepend=os.pathsep)
    for subnet, overlaps in (("10.50.0.0/20", True), ("10.60.0.0/20", False)):
        post(cloud, "/jetbridge/v1/network/adopt", {"subnet": subnet})
        assert run(["join", token(cloud, "gpu2"), "--dry-run", "--root", str(tmp_path / "root")]) == 0
        assert (f"{subnet} overlaps this host's route to 10.50.3.0/24" in capsys.readouterr().err) == overlaps


@pytest.mark.all_in_one
def test_a_host_tries_all_addresses_of_its_token_before_it_pauses(tmp_path):
    cloud = JoinedCloud(tmp_path)
    cloud.write_fleet(fleet(host("h1", [])))
    try:
        cloud.start()
        cloud.stop_host("h1")
        with ExitStack() as stack:
            closed = [stack.enter_context(socket.socket()) for _ in range(8)]
            for each in closed:
                each.bind(("127.0.0.1", 0))
            unreachable = tuple(f"127.0.0.1:{each.getsockname()[1]}" for each in closed)
            credential = cloud.credentials["h1"]
            cloud.credentials["h1"] = credential.model_copy(update={"addresses": (*unreachable, *credential.addresses)})
            states = []
            cloud.start_host("h1", lambda agent: setattr(agent, "_on_change", states.append))
            cloud.until(lambda: states, "the host reports its link")
            assert states[0] == f"connected to {credential.addresses[0]}"
    finally:
        cloud.stop()


@pytest.mark.slow
@pytest.mark.parametrize("deployment", [SEPARATE], indirect=True)
def test_an_agent_that_uses_the_database_joins_while_its_guest_runs(launch, tmp_path):
    cloud = launch(every_kind(), ON_LOOPBACK)
    prepare(cloud)
    guest = Guest.boot(cloud, EVERYTHING, "port", on="h2")

    def facts():
        tables = ("instances", "instance_extra", "claims", "pci_devices", "vgpus", "attach_handles", "ports")
        rows = {table: cloud.sql(f"SELECT * FROM {table}") for table in tables}
        ids = [cloud.sql(f"SELECT id, uuid, host FROM {table} ORDER BY id") for table in ("compute_nodes", "services")]
        folder = Path(guest.disk).parent
        files = {each.name: each.stat().st_mtime_ns for each in folder.iterdir()}
        return {**rows, "ids": ids, "domains": cloud.domains("h2"), "files": files}

    def on_database():
        return cloud.client.get(f"{cloud.url}/jetbridge/v1/status").json()["links"]["on_database"]

    cloud.update_resources("h2")  # the first pass marks the folder as in service
    before = facts()
    assert on_database() == 2
    assert run(["join", token(cloud, "h2"), "--credential-only", "--state-dir", str(cloud.state)]) == 0
    cloud.processes["compute-2"].send_signal(signal.SIGTERM)
    cloud.processes["compute-2"].wait(60)
    cloud.start_service("compute-2", cloud.kill("compute-2"))
    cloud.wait_ready("compute-2")
    cloud.until(lambda: host_process.link_state(cloud.state, "h2").startswith("connected"), "h2 is connected")
    cloud.update_resources("h2")
    assert facts() == before
    assert on_database() == 1
    for target in ("h1", "h2"):
        assert (guest.do("migrate"), guest.do("confirmResize"), guest.host) == ("VERIFY_RESIZE", "ACTIVE", target)
    assert guest.read() == guest.id
    check_agreement(cloud)


@contextmanager
def running_process(command, **options):
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True, **options) as process:
        try:
            yield next(line for line in process.stdout if line.startswith("ready"))
        finally:
            process.terminate()


@pytest.mark.slow
@pytest.mark.long_only
@pytest.mark.timeout(600)
def test_the_guides_commands_for_simulated_hosts(tmp_path):
    (tmp_path / "gpu2.yaml").write_text(re.search(r"(?s)```yaml\n(.*?)```", GUIDE.read_text())[1])
    (tmp_path / "jetbridge.conf").write_text("[hosts]\nlisten = 127.0.0.1\nport = 0\n")
    path = os.pathsep.join(map(str, (folder_with_commands(), Path(sys.executable).parent, os.environ["PATH"])))
    variables = {"HOME": str(tmp_path), "PATH": path, "OS_CLOUD": "jetbridge"}
    variables["OS_CLIENT_CONFIG_FILE"] = str(tmp_path / "state/clouds.yaml")
    up = f"up --fleet {ROOT}/examples/fleet.yaml --config-file jetbridge.conf --state-dir state --port 0"
    program, shell = Path(sys.executable).with_name("jetbridge"), Shell(tmp_path, variables)
    with ExitStack() as stack:
        stack.callback(shell.close)
        stack.enter_context(running_process([program, *up.split()], cwd=tmp_path, env=variables))
        for command in (*commands_of(GUIDE, "console second-terminal"), *commands_of(GUIDE, "console third-terminal")):
            if command.text.startswith("jetbridge compute"):
                output = stack.enter_context(
                    running_process([program, *command.text.split()[1:]], cwd=tmp_path, env=variables)
                )
                Cloud(tmp_path).until(lambda: "gpu2" in shell.run("openstack resource provider list"), "gpu2 reports")
                assert matches(command.output, output), f"$ {command.text}\n{output}"
            else:
                check_command(command, shell.run)
