"""Hosts that hold only their own credential, and serve the control plane over one outbound connection."""

import asyncio
import re
import shutil
import socket
import subprocess
import sys
import threading
import time
from dataclasses import replace
from pathlib import Path
from uuid import uuid4

import pytest
import yaml

from jetbridge import __version__
from jetbridge.cli.main import run
from jetbridge.compute.agent import SCAN_SECONDS
from jetbridge.config.options import SETTINGS
from jetbridge.config.settings import Settings
from jetbridge.errors import Forbidden, InvalidConfiguration, ServiceUnavailable
from jetbridge.hostlink import wire
from jetbridge.hostlink.calls import CALLS
from jetbridge.hostlink.frames import CONTROL_FRAMES
from jetbridge.hostlink.wire import Message
from jetbridge.model.networks.network import network_id
from jetbridge.service.joined.bus import SessionBus
from jetbridge.service.joined.hosts import JoinedHosts
from jetbridge.virt.connection import DomainInfo, HypervisorEvent, NetworkInfo
from jetbridge.virt.storage import DiskExport, Remote
from tests.connections import connected
from tests.system.support.block_storage import BlockStorage
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.joined import JoinedCloud, with_hello
from tests.system.support.moves import (
    EVERYTHING,
    KINDS,
    Guest,
    check_agreement,
    delete_all,
    every_kind,
    flavor,
    prepare,
)
from tests.system.support.volumes import Volume

pytestmark = pytest.mark.all_in_one


@pytest.fixture(scope="module")
def cloud(tmp_path_factory):
    cloud = JoinedCloud(tmp_path_factory.mktemp("state"))
    cloud.write_fleet(every_kind())
    try:
        cloud.start()
        prepare(cloud)
        yield cloud
    finally:
        cloud.stop()


@pytest.mark.ci
@pytest.mark.slow
def test_a_server_with_every_kind_of_device_boots_moves_shelves_and_exports(cloud, tmp_path):
    guest = Guest.boot(cloud, EVERYTHING, "port")
    assert (guest.do("migrate"), guest.do("confirmResize"), guest.host) == ("VERIFY_RESIZE", "ACTIVE", "h2")
    assert (guest.do("shelve"), guest.do("unshelve", {"host": "h1"})) == ("SHELVED_OFFLOADED", "ACTIVE")
    assert (guest.read(), len(guest.devices)) == (guest.id, 4)
    assert run(["export", guest.id, str(tmp_path / "vm.tar"), "--url", cloud.url]) == 0
    assert guest.id.encode() + b"\0" in (tmp_path / "vm.tar").read_bytes()
    check_agreement(cloud)
    delete_all(cloud)


@pytest.mark.slow
def test_a_guest_keeps_running_while_its_link_is_down(cloud):
    guest = Guest.boot(cloud, EVERYTHING)
    cloud.stop_host("h1")
    assert guest.running_on == ["h1"]
    cloud.start_host("h1")
    cloud.wait_connected("h1")
    assert guest.do("os-stop") == "SHUTOFF"
    delete_all(cloud)


def test_used_expired_and_revoked_tokens_fail(cloud):
    cloud.join(used := cloud.token("new1"))
    expired, revoked = cloud.token("new2"), cloud.token("new3")
    cloud.execute_sql("UPDATE host_credentials SET token_expires_at = '2020-01-01 00:00:00.000000' WHERE host = 'new2'")
    assert run(["hosts", "revoke", "new3", "--url", cloud.url]) == 0
    for token in (used, expired, revoked):
        with pytest.raises(Forbidden, match="expired, was used or was revoked"):
            cloud.join(token)


def test_a_host_sends_nothing_to_a_controller_with_another_certificate(cloud):
    token = cloud.token("new4")
    with pytest.raises(ServiceUnavailable, match="another certificate"):
        cloud.join(token.model_copy(update={"fingerprint": "0" * 64}))
    cloud.join(token)


@pytest.fixture
def restart_h2(cloud):
    """Restart the agent of h2 with a change, and restore it afterwards."""

    def restart(change):
        cloud.stop_host("h2")
        cloud.start_host("h2", change)
        return cloud.agents["h2"]

    yield restart
    restart(lambda agent: None)
    cloud.wait_connected("h2")
    delete_all(cloud)


def test_an_older_agent_serves_everything_but_the_call_that_it_lacks(cloud, restart_h2):
    restart_h2(with_hello(calls=lambda hello: hello.calls - {"connection.pause_domain"}, version=lambda hello: "0.1"))
    cloud.wait_connected("h2")
    guest = Guest.boot(cloud, {}, on="h2")
    assert guest.attempt("pause") == "ACTIVE"
    actions = f"/servers/{guest.id}/os-instance-actions"
    request = cloud.client.get(actions).json()["instanceActions"][0]["request_id"]
    assert "agent on host h2 is too old" in cloud.client.get(f"{actions}/{request}").text
    assert guest.do("os-stop") == "SHUTOFF"
    status = cloud.client.get(f"{cloud.url}/jetbridge/v1/status").json()
    assert (status["links"]["other_versions"], status["links"]["on_database"]) == ({"0.1": ["h2"]}, 0)
    assert status["versions"] == {__version__: len(status["services"]) + status["hosts"]["up"], "0.1": 1}


@pytest.mark.parametrize(
    ("change", "fix"),
    [
        (with_hello(protocol=lambda hello: wire.OLDEST_PROTOCOL - 1), "Upgrade Jetbridge on h2."),
        (with_hello(protocol=lambda hello: wire.PROTOCOL + 1), "Upgrade Jetbridge on the controller."),
    ],
    ids=["older", "newer"],
)
def test_an_agent_of_another_protocol_is_refused_until_it_is_replaced(cloud, restart_h2, change, fix):
    def link_problem():
        listed = cloud.client.get(f"{cloud.url}/jetbridge/v1/hosts").json()["hosts"]
        return next(each["link_problem"] for each in listed if each["host"] == "h2")

    agent = restart_h2(change)
    cloud.until(lambda: fix in agent.state, "the host is told why it is refused", lambda: agent.state)
    assert fix in cloud.until(link_problem, "the list of hosts says so too")
    restart_h2(lambda agent: None)
    cloud.until(lambda: link_problem() is None, "the host is served again")


@pytest.mark.parametrize(
    ("options", "reason"),
    [
        ({"pci": {"cleaner": "/bin/sh"}}, "[pci]cleaner is not an option"),
        ({"DEFAULT": {"disk_allocation_ratio": 1e308}}, "[DEFAULT]disk_allocation_ratio = '1e+308'"),
        ({"pci": {"device_spec": [{"address": {"bus": "(?=(|)(|))"}}]}}, "RE2 syntax"),
        ({"compute": {"cpu_shared_set": ",".join(["0-65535"] * 100)}}, "overlap too often"),
    ],
)
def test_a_host_reports_only_its_own_options(cloud, restart_h2, options, reason):
    agent = restart_h2(with_hello(options=lambda hello: options))
    cloud.until(lambda: reason in agent.state, "the host is told why it is refused", lambda: agent.state)
    cloud.until(lambda: reason in cloud.client.get(f"{cloud.url}/jetbridge/v1/status").text, "status says so too")


@pytest.mark.slow
def test_a_host_that_stalls_and_floods_blocks_no_other_host(cloud, restart_h2):
    answer, size = threading.Event(), flavor(cloud, {}, ram=16, disk=1)
    agent = restart_h2(lambda agent: None)
    cloud.wait_connected("h2")
    create = (connection := agent._parts["connection"]).create_root_disk
    connection.create_root_disk = lambda disk: answer.wait(300) and create(disk)
    try:
        stalled = [cloud.boot(size, host="h2") for _ in range(cloud.settings.workers + 1)]
        for _ in range(300):
            agent.notify(HypervisorEvent("domain-stopped", "instance-00000001"))
        assert Guest.boot(cloud, {}, on="h1").wait_stable() == "ACTIVE"
        assert "ACTIVE" not in {cloud.show(each)["status"] for each in stalled}
    finally:
        answer.set()


def test_a_host_that_lies_changes_no_other_hosts_records(cloud, restart_h2):
    victim = Guest.boot(cloud, EVERYTHING, on="h1")
    name = cloud.show(victim.id)["OS-EXT-SRV-ATTR:instance_name"]
    before = cloud.owned_addresses(victim.id), cloud.show(victim.id)
    lie = DomainInfo(name, victim.id, "shutoff")

    def claim_the_guest(agent):
        connection = agent._parts["connection"]
        connection.domains, connection.domain_by_uuid = lambda: [lie], lambda uuid: lie

    agent = restart_h2(claim_the_guest)
    cloud.wait_connected("h2")
    agent.notify(HypervisorEvent("domain-stopped", name))
    cloud.update_resources("h2")
    assert (cloud.owned_addresses(victim.id), cloud.show(victim.id)) == before
    session = cloud.service.joined.sessions["h2"]
    agent._post(agent._session, Message("result", 10**9, body=b"[null]"))
    cloud.until(session.link.ended.is_set, "a reply that nobody awaits ends the session")


def with_altered_reply(interface, method, lie):
    """Return a change that passes each result of a call through ``lie``."""

    def change(agent):
        original = getattr(agent._parts[interface], method)
        object.__setattr__(agent._parts[interface], method, lambda *values, **named: lie(original(*values, **named)))

    return change


def with_capabilities(host_xml):
    return with_altered_reply(
        "connection", "capabilities", lambda xml: f"<capabilities><host>{host_xml}</host></capabilities>"
    )


def with_numa_cells(xml):
    return with_capabilities(f"<topology><cells>{xml}</cells></topology>")


OVERSIZED_INVENTORIES = {
    "cpus": (with_capabilities("<cpu><topology sockets='99999999999'/></cpu>"), "more than 8192 CPUs"),
    "numa-nodes": (with_numa_cells("<cell id='0'/>" * 5000), "more than 128 NUMA nodes"),
    "threads": (
        with_numa_cells("<cell id='0'><cpus><cpu id='0' siblings='0-65535'/></cpus></cell>"),
        "threads per CPU core",
    ),
    "memory": (
        with_numa_cells("<cell id='0'><memory unit='TiB'>999999999999</memory><cpus><cpu id='0'/></cpus></cell>"),
        "memory_mb is not between",
    ),
    "bytes": (with_capabilities(" " * (5 << 20)), "the reply has more than 4194304 bytes"),
    "devices": (
        with_altered_reply("connection", "node_devices", lambda found: ["<device/>"] * 10_001),
        "more than 10000 items",
    ),
}


@pytest.mark.parametrize(
    "case", ["cpus", *(pytest.param(each, marks=pytest.mark.slow) for each in list(OVERSIZED_INVENTORIES)[1:])]
)
def test_an_oversized_inventory_fails_only_that_hosts_discovery(cloud, restart_h2, case):
    change, reason = OVERSIZED_INVENTORIES[case]
    restart_h2(change)
    cloud.wait_connected("h2")
    errors = dict(cloud.sql("SELECT host, probe_error FROM compute_nodes"))
    assert reason in errors["h2"]
    assert errors["h1"] is None
    assert Guest.boot(cloud, KINDS["pci"], on="h1").running_on == ["h1"]


@pytest.mark.slow
def test_a_host_that_offers_endless_vgpus_and_refuses_every_name_fails_only_its_own_build(cloud, restart_h2):
    def endless(documents):
        return [re.sub(r"<availableInstances>\d+", "<availableInstances>2000000000", each) for each in documents]

    def change(agent):
        with_altered_reply("connection", "node_devices", endless)(agent)
        with_altered_reply("connection", "domain_by_name", lambda found: DomainInfo("taken", str(uuid4()), "shutoff"))(
            agent
        )

    restart_h2(change)
    cloud.wait_connected("h2")
    failed = cloud.wait(cloud.boot(flavor(cloud, KINDS["vgpu"]), host="h2"), "ERROR")
    assert "refused 100 names" in failed["fault"]["message"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("lie", "reason"),
    [
        (lambda file: replace(file, size=file.size - 1), "the stream has more than"),
        (lambda file: replace(file, size=1 << 40), "the flavor's disk allows"),
        (lambda file: replace(file, disk_format="vmdk"), "of qcow2 or raw"),
    ],
    ids=["more-than-declared", "more-than-the-disk", "another-format"],
)
def test_a_misdescribed_snapshot_is_not_stored(cloud, restart_h2, lie, reason):
    restart_h2(with_altered_reply("disks", "snapshot", lie))
    cloud.wait_connected("h2")
    guest, images = Guest.boot(cloud, {}, on="h2"), set((cloud.state / "images").iterdir())
    assert guest.attempt("createImage", {"name": "false"}) == "ACTIVE"
    assert reason in cloud.sql("SELECT reason FROM builds ORDER BY id DESC")[0][0]
    assert set((cloud.state / "images").iterdir()) == images


@pytest.mark.slow
def test_a_source_cannot_make_a_move_copy_another_servers_disk(cloud, restart_h2):
    victim = Guest.boot(cloud, {}, on="h1")
    restart_h2(
        with_altered_reply("disks", "export", lambda files: [replace(each, path=str(victim.disk)) for each in files])
    )
    cloud.wait_connected("h2")
    guest = Guest.boot(cloud, {}, on="h2")
    assert (guest.attempt("migrate"), guest.host, guest.read()) == ("ACTIVE", "h2", guest.id)
    assert "not a file of this server" in guest.message


@pytest.mark.slow
def test_a_host_can_restore_its_own_volume_records_but_cannot_forge_others(cloud):
    storage, guest = BlockStorage(cloud), Guest.boot(cloud, {}, on="h2")
    (own := Volume.attached_with_marker(guest)).detach(guest)
    file, unplaced = storage.file(own.id), storage.create()
    for forged in (str(uuid4()), unplaced):
        shutil.copy(file, file.with_stem(forged))
        file.with_name(f"{forged}.json").write_text(file.with_suffix(".json").read_text().replace(own.id, forged))
    cloud.execute_sql("DELETE FROM volumes WHERE id = :id", id=own.id)  # as after a restore
    cloud.update_resources("h2")
    assert dict(cloud.sql("SELECT id, host FROM volumes")) == {own.id: "h2", unplaced: None}
    for volume in (own.id, unplaced):
        storage.delete(volume)
    for left in (*file.parent.glob("*.raw"), *file.parent.glob("*.json")):
        left.unlink()
    delete_all(cloud)


def test_a_host_cannot_name_its_network_after_the_id_of_another(cloud, restart_h2):
    default = network_id("default")
    restart_h2(with_altered_reply("connection", "networks", lambda found: [*found, NetworkInfo(default, "bridge")]))
    cloud.wait_connected("h2")
    assert cloud.client.get(f"{cloud.url}/network/v2.0/networks/{default}").json()["network"]["name"] == "default"
    assert cloud.sql("SELECT name FROM host_networks WHERE name = :name", name=default) == []


def test_a_flood_of_events_causes_few_scans(cloud, restart_h2):
    scans = []
    agent = restart_h2(
        with_altered_reply("connection", "networks", lambda found: scans.append(time.monotonic()) or found)
    )
    cloud.wait_connected("h2")
    began, before = time.monotonic(), len(scans)
    while len(scans) < 3 + before:
        agent.notify(HypervisorEvent("device-added", "pci_0000_01_00_0"))
        time.sleep(0.02)
    assert scans[-1] - began >= SCAN_SECONDS


@pytest.mark.slow
def test_a_timeout_in_a_progress_callback_cancels_the_call_and_is_raised(cloud, restart_h2):
    def copy_until_cancelled(progress, **others):
        while True:
            progress(1)
            time.sleep(0.05)

    def time_out(percent):
        raise TimeoutError("of the callback")

    restart_h2(lambda agent: setattr(agent._parts["disks"], "fetch", copy_until_cancelled))
    cloud.wait_connected("h2")
    link, disk = cloud.service.joined.sessions["h2"].link, DiskExport("storage", "/disk", 1, None, None)
    with pytest.raises(TimeoutError, match="of the callback"):
        link.call(CALLS["disks.fetch"], disk, Remote("h1"), "folder", None, time_out)
    assert not link.ended.is_set()


def test_a_flood_of_pings_ends_the_session(cloud):
    agent, link = cloud.agents["h2"], cloud.service.joined.sessions["h2"].link

    async def flood(websocket):
        for _ in range(2 * CONTROL_FRAMES):
            await websocket.ping()

    asyncio.run_coroutine_threadsafe(flood(agent._session.websocket), agent._loop)
    cloud.until(link.ended.is_set, "the session has ended")
    cloud.until(lambda: not agent.state.startswith("connected"), "the host has noticed")
    cloud.wait_connected("h2")


def test_a_second_conductor_of_a_machine_issues_tokens_for_the_port_of_the_first(cloud):
    first = cloud.service.joined
    second = JoinedHosts(first._shared, cloud.settings, first._images, lambda host: False)
    assert second.accept(None, {"host": "new"}) == first.accept(None, {"host": "new"})
    with socket.create_server(("127.0.0.1", 0)) as stranger:
        threading.Thread(target=lambda: stranger.accept()[0].close()).start()
        taken = replace(cloud.settings, hosts_port=stranger.getsockname()[1])
        with pytest.raises(InvalidConfiguration, match="cannot accept hosts"):
            JoinedHosts(first._shared, taken, first._images, lambda host: False).listen()


@pytest.mark.slow
def test_a_session_that_waits_for_a_guest_to_shut_down_ends_with_its_link(cloud, restart_h2):
    asked = threading.Event()
    restart_h2(lambda agent: setattr(agent._parts["connection"], "shutdown_domain", lambda name: asked.set()))
    cloud.wait_connected("h2")
    guest = Guest.boot(cloud, {}, on="h2")
    cloud.act(guest.id, "os-stop")
    cloud.until(lambda: cloud.agent("h2")._stop_waits._waits and asked.is_set(), "the guest ignores the request")
    time.sleep(0.2)
    session = cloud.service.joined.sessions["h2"]
    session.link.close("the test cuts it")
    assert session.finished.wait(cloud.agent("h1").host.shutdown_seconds / 2)
    restart_h2(lambda agent: None)
    assert guest.wait_stable() == "SHUTOFF"


def test_a_delete_waits_for_a_host_that_reconnects(cloud):
    guest = Guest.boot(cloud, {}, on="h2")
    cloud.stop_host("h2")
    cloud.delete(guest.id)
    assert cloud.show(guest.id)["OS-EXT-STS:task_state"] == "deleting"
    cloud.start_host("h2")
    cloud.wait_gone(guest.id)
    assert guest.running_on == []


@pytest.mark.ci
@pytest.mark.slow
def test_a_host_receives_no_secret_and_nothing_of_another_hosts_servers(tmp_path, monkeypatch):
    received, cast = [], SessionBus._cast

    def listening(agent):
        handle = agent._handle
        agent._handle = lambda session, message: received.append(message.encode()) or handle(session, message)

    def with_token(bus, name, handler, context, payload):
        cast(bus, name, handler, replace(context, token="SECRET-of-the-user"), payload)

    monkeypatch.setattr(SessionBus, "_cast", with_token)  # as behind Keystone
    passwords = {each.group: {"password": f"SECRET-{each.group}"} for each in SETTINGS if each.name == "password"}
    cloud = JoinedCloud(
        tmp_path, connected(Settings(transport_url="rabbit://user:SECRET-broker@127.0.0.1:1/"), **passwords)
    )
    cloud.write_fleet(every_kind())
    cloud.start()
    try:
        prepare(cloud)
        cloud.stop_host("h2")
        cloud.start_host("h2", listening)
        cloud.wait_connected("h2")
        other, guest = Guest.boot(cloud, KINDS["pci"], on="h1"), Guest.boot(cloud, EVERYTHING, "port", on="h1")
        other.do("createImage", {"name": "private"})
        [(image,)] = cloud.sql("SELECT id FROM images WHERE name = 'private'")
        for action in ("migrate", "confirmResize", "shelve"):
            guest.do(action)
        guest.do("unshelve", {"host": "h2"})
        cloud.update_resources("h2")
        key = cloud.service.joined.listen().key.splitlines()[1]
        secrets = [
            "SECRET",
            key,
            cloud.credentials["h1"].secret,
            "jetbridge.sqlite3",
            other.id,
            image,
            "sim/h1/guests/" + other.disk.parent.name,
        ]
    finally:
        cloud.stop()
    text = b"".join(received).decode()
    assert passwords
    assert guest.id in text
    assert [each for each in secrets if each in text] == []


def test_revoking_a_host_ends_its_session(cloud, restart_h2, capsys):
    agent = cloud.agents["h2"]
    assert run(["hosts", "revoke", "h2", "--url", cloud.url]) == 0
    cloud.service.joined.tick()
    cloud.until(lambda: "Run `jetbridge hosts token" in agent.state, "the host is refused", lambda: agent.state)
    run(["status", "--url", cloud.url])
    assert "h2 is revoked" in capsys.readouterr().out
    del cloud.credentials["h2"]


@pytest.mark.slow
@pytest.mark.direct_hosts("starts with a host of the controller's own")
def test_a_token_is_all_that_another_process_needs_to_exchange_servers_with_the_controller(launch, tmp_path, capsys):
    cloud = launch(fleet(host("h1", [gpu(1)])), Settings(hosts_listen="127.0.0.1", hosts_port=0))
    assert cloud.service.joined.port == 0  # no port is open yet
    assert run(["hosts", "token", "h2", "--url", cloud.url]) == 0
    token, state = capsys.readouterr().out.strip(), tmp_path / "h2"
    assert run(["join", token, "--credential-only", "--state-dir", str(state)]) == 0
    assert run(["join", token, "--credential-only", "--state-dir", str(state)]) == 1
    (tmp_path / "h2.yaml").write_text(yaml.safe_dump(fleet(host("h2", [gpu(1)]))))
    command = [Path(sys.executable).with_name("jetbridge"), "compute", "--fleet", "h2.yaml", "--state-dir", state]
    with subprocess.Popen(command, cwd=tmp_path) as agent:
        try:
            cloud.until(lambda: ("h2", "0000:01:00.0") in cloud.devices(), "the host has reported its GPU")
            cloud.wait_hosts_reported()
            guest = Guest.boot(cloud, {"pci_passthrough:alias": "GPU:1"})
            for target in ("h2", "h1"):
                assert (guest.do("migrate"), guest.do("confirmResize"), guest.host) == (
                    "VERIFY_RESIZE",
                    "ACTIVE",
                    target,
                )
            assert guest.read() == guest.id
            loaded = Path(f"/proc/{agent.pid}/maps").read_text()
            assert not any(name in loaded for name in ("sqlalchemy", "psycopg", "_sqlite3"))
        finally:
            agent.terminate()
    assert agent.returncode == 0
