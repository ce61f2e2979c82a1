"""A joined host's link survives large data, a clone of the host, and long calls."""

import asyncio
import base64
import json
import threading
from io import BytesIO

import pytest

from jetbridge import limits
from jetbridge.cli.main import run
from jetbridge.errors import HypervisorError
from jetbridge.formats import archive
from jetbridge.hostlink import agent as host_agent
from jetbridge.hostlink import wire
from jetbridge.hostlink.link import Link
from jetbridge.service.joined import hosts, stability
from jetbridge.virt import volume_folder
from jetbridge.virt.folders import CONSOLE_LOG
from tests.kill.joined import cut
from tests.system.support.block_storage import BlockStorage
from tests.system.support.cloud import DEADLINE, fleet, gpu, host
from tests.system.support.joined import JoinedCloud
from tests.system.support.moves import Guest, check_agreement, delete_all, flavor, post
from tests.system.support.volumes import Volume

pytestmark = pytest.mark.all_in_one
WIDE = "\N{GRINNING FACE}"  # four bytes in UTF-8, and twelve as a JSON escape


@pytest.fixture(scope="module")
def shared_cloud(tmp_path_factory):
    cloud = JoinedCloud(tmp_path_factory.mktemp("state"))
    cloud.write_fleet(fleet(host("h1", [gpu(1)], disk_gb=1000)))
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(host_agent, "RETRY_SECONDS", (0.05, 0.2))
        patch.setattr(hosts, "SESSION_SECONDS", 0.0)
        try:
            cloud.start()
            yield cloud
        finally:
            cloud.stop()


@pytest.fixture
def cloud(shared_cloud):
    yield shared_cloud
    restart(shared_cloud)
    delete_all(shared_cloud)
    for (volume,) in shared_cloud.sql("SELECT id FROM volumes"):
        BlockStorage(shared_cloud).delete(volume)


def restart(cloud, change=lambda agent: None):
    cloud.stop_host("h1")
    cloud.start_host("h1", change)
    cloud.wait_connected("h1")


def session_of(cloud):
    return cloud.service.joined.sessions["h1"]


def reconnect(cloud):
    """Cut the link, and wait until the next session serves."""
    cut((earlier := session_of(cloud)).link)
    sessions = cloud.service.joined.sessions
    cloud.until(lambda: (now := sessions.get("h1")) and now is not earlier and now.agent, "the host is back")


def status(cloud, capsys):
    capsys.readouterr()
    run(["status", "--url", cloud.url])
    return " ".join(capsys.readouterr().out.split())


# --- large data ---


def largest_metadata(items=limits.METADATA.maximum):
    return {f"{number:04}".ljust(255, "k"): WIDE * 187 for number in range(items)}  # 1 MB, the limit of a request


def send(cloud, path, body):
    text, headers = json.dumps(body, ensure_ascii=False).encode(), {"Content-Type": "application/json"}
    response = cloud.client.post(cloud.url + path, content=text, headers=headers)
    assert response.is_success, response.text[:500]
    return response.json() if response.content else None


def boot_largest_server(cloud):
    properties = {f"{number:03}".ljust(255, "k"): WIDE * 255 for number in range(limits.IMAGE_PROPERTIES.maximum)}
    image = send(cloud, "/image/v2/images", {"disk_format": "raw", "container_format": "bare", **properties})["id"]
    headers = {"Content-Type": "application/octet-stream"}
    cloud.client.put(f"{cloud.url}/image/v2/images/{image}/file", content=bytes(512), headers=headers)
    server = {
        "name": WIDE * 255,
        "description": WIDE * 255,
        "flavorRef": flavor(cloud, {}),
        "imageRef": image,
        "networks": "none",
        "metadata": largest_metadata(128),  # the default quota
        "tags": [f"{number:02}".ljust(60, WIDE) for number in range(limits.SERVER_TAGS.maximum)],
        "user_data": base64.b64encode(bytes(limits.USER_DATA.maximum // 4 * 3)).decode(),
    }
    hints = {"note": "\\" * (limits.SCHEDULER_HINTS.maximum // 2 - 10)}
    reply = send(cloud, "/compute/v2.1/servers", {"server": server, "os:scheduler_hints": hints})
    guest = Guest(cloud, reply["server"]["id"])
    assert guest.wait_stable() == "ACTIVE"
    return guest


def add_largest_volumes(cloud, guest, count):
    """Give the host volumes with 1 MB of metadata each. The first has as much image metadata, too."""
    body = {"size": 1, "name": WIDE * 255, "description": WIDE * 255, "metadata": largest_metadata()}
    first = Volume(cloud, send(cloud, "/volume/v3/volumes", {"volume": body})["volume"]["id"]).wait("available")
    first.attach(guest).raise_for_status()
    first.wait("in-use").detach(guest)
    for _ in range(count - 1):
        send(cloud, "/volume/v3/volumes", {"volume": {**body, "source_volid": first.id}})
        cloud.until(
            lambda: len(cloud.sql("SELECT id FROM builds WHERE state IN ('queued', 'running')")) < 4,
            "the host keeps up",
        )
    cloud.until(lambda: cloud.sql("SELECT DISTINCT status FROM volumes") == [("available",)], "the volumes exist")
    send(cloud, f"/volume/v3/volumes/{first.id}/action", {"os-set_image_metadata": {"metadata": largest_metadata()}})
    return first


def export_with_firmware(nvram_bytes, tpm_bytes):
    state = {"tpm2/tpm2-00.permall": "A" * ((tpm_bytes - 100) // 4 * 4)}
    files = {"root.raw": bytes(512), "nvram.fd": b"n" * nvram_bytes, "tpm.saved": json.dumps(state).encode()}
    manifest = archive.Manifest(
        created_at="",
        name="imported",
        flavor=archive.ExportedFlavor(name="any", vcpus=1, memory_mb=512, root_gb=1),
        properties={"hw_firmware_type": "uefi", "hw_tpm_version": "2.0"},
        files=tuple(
            archive.Member(name=name, role=role, size=len(data), virtual_size=512)
            for role, (name, data) in zip(("root", "nvram", "tpm"), files.items(), strict=True)
        ),
    )
    return b"".join(archive.write(manifest, {name: BytesIO(data) for name, data in files.items()}))


def use_every_limit(cloud, folder, volumes, nvram_bytes):
    guest = boot_largest_server(cloud)
    volume = add_largest_volumes(cloud, guest, volumes)
    cloud.update_resources("h1")
    cloud.execute_sql("DELETE FROM volumes WHERE id = :id", id=volume.id)  # as after a restore
    cloud.update_resources("h1")
    recovered = BlockStorage(cloud).show(volume.id)
    assert recovered["metadata"] == recovered["volume_image_metadata"] == largest_metadata()

    guest.disk.with_name(CONSOLE_LOG).write_text(log := "x" * (8 << 20))  # what virtlogd keeps
    assert post(cloud, f"/compute/v2.1/servers/{guest.id}/action", {"os-getConsoleOutput": {}})["output"] == log
    assert run(["export", guest.id, str(folder / "largest.tar"), "--url", cloud.url]) == 0

    (folder / "firmware.tar").write_bytes(export_with_firmware(nvram_bytes, limits.EXPORT_TPM.maximum))
    assert run(["import", str(folder / "firmware.tar"), "--flavor", flavor(cloud, {}), "--url", cloud.url]) == 0
    imported = Guest(
        cloud, cloud.sql("SELECT uuid FROM instances WHERE display_name = 'imported' AND deleted = 0")[0][0]
    )
    assert (imported.do("shelve"), imported.do("unshelve")) == ("SHELVED_OFFLOADED", "ACTIVE")
    assert imported.disk.with_name("nvram.fd").read_bytes() == b"n" * nvram_bytes
    check_agreement(cloud)
    return guest


@pytest.mark.parametrize(
    ("volumes", "nvram_bytes"),
    [
        pytest.param(6, 1 << 20, marks=pytest.mark.slow),  # their descriptions exceed one reply
        pytest.param(300, limits.EXPORT_NVRAM.maximum, marks=[pytest.mark.long_only, pytest.mark.timeout(3600)]),
    ],
)
def test_a_host_keeps_its_session_with_all_of_a_members_data_at_its_limit(cloud, tmp_path, volumes, nvram_bytes):
    session = session_of(cloud)
    guest = use_every_limit(cloud, tmp_path, volumes, nvram_bytes)
    note = cloud.agent("h1").host.connection.disks.facts(guest.disk.parent.name).note
    assert json.loads(note)["name"] == WIDE * 255
    assert not session.link.ended.is_set()


def test_an_import_with_oversized_tpm_state_is_refused(cloud, tmp_path, capsys):
    (tmp_path / "vm.tar").write_bytes(export_with_firmware(1, limits.EXPORT_TPM.maximum + 1000))
    assert run(["import", str(tmp_path / "vm.tar"), "--url", cloud.url]) == 1
    assert "bytes of TPM state" in " ".join(capsys.readouterr().err.split())


def test_oversized_scheduler_hints_are_refused(cloud):
    server = {"name": "s", "flavorRef": flavor(cloud, {}), "imageRef": cloud.image(), "networks": "none"}
    hints = {"note": "x" * limits.SCHEDULER_HINTS.maximum}
    response = cloud.client.post("/servers", json={"server": server, "os:scheduler_hints": hints})
    assert response.status_code == 400
    assert "scheduler hints" in response.text


def test_large_arguments_and_results_pass_through_streams(cloud, monkeypatch):
    folder, sizes, decode = Guest.boot(cloud, {}).disk.parent.name, [], wire.Message.decode
    monkeypatch.setattr(wire.Message, "decode", lambda data: sizes.append(len(data)) or decode(data))
    firmware, files = cloud.agent("h1").host.connection.firmware, {"nvram.fd": bytes(range(256)) * 10_000}
    firmware.put(folder, files)
    assert firmware.files(folder) == files
    assert 0 < max(sizes) < wire.INLINE_BYTES


def test_a_call_with_an_oversized_result_or_error_fails_alone(cloud):
    guest, session = Guest.boot(cloud, {}), session_of(cloud)
    connection, folder = session.agent.host.connection, guest.disk.parent.name
    guest.disk.with_name(CONSOLE_LOG).write_bytes(bytes(limits.HOST_REPLY_BYTES.maximum))
    with pytest.raises(HypervisorError, match="the reply has more than"):
        connection.console_log(folder)
    with pytest.raises(HypervisorError, match="finding the files of"):  # the error quotes the name
        connection.folders.exists("/" * 2 * wire.HELLO_BYTES)
    assert connection.folders.exists(folder)
    assert not session.link.ended.is_set()


def test_volumes_beyond_the_first_page_are_recovered(cloud, monkeypatch):
    monkeypatch.setattr(volume_folder, "PAGE_ENTRIES", 2)
    monkeypatch.setattr("jetbridge.compute.volume_records.PAGE_ENTRIES", 2)
    volumes = {(Volume.create(cloud, imageRef=cloud.image()).id,) for _ in range(3)}
    cloud.update_resources("h1")
    cloud.execute_sql("DELETE FROM volumes")
    cloud.update_resources("h1")
    assert set(cloud.sql("SELECT id FROM volumes")) == volumes


# --- sessions that keep ending ---


def test_a_host_whose_sessions_keep_ending_is_down_with_the_cause_until_one_lasts(cloud, capsys, monkeypatch):
    monkeypatch.setattr(stability, "STABLE_SECONDS", 3600)
    for _ in range(stability.MAX_FAILURES):
        reconnect(cloud)
    cloud.execute_sql("UPDATE services SET last_seen_up = '2020-01-01 00:00:00.000000' WHERE host = 'h1'")
    reconnect(cloud)
    cloud.service.joined.tick()
    report = status(cloud, capsys)
    assert "0 up, 1 down" in report
    assert "its sessions keep ending, the last one because the connection was lost" in report

    monkeypatch.setattr(stability, "STABLE_SECONDS", 0)
    cloud.service.joined.tick()
    report = status(cloud, capsys)
    assert "1 up, 0 down" in report
    assert "keep ending" not in report


def test_a_session_ends_when_another_process_has_taken_its_host(cloud):
    link = session_of(cloud).link
    cloud.execute_sql("UPDATE services SET owner = NULL WHERE host = 'h1'")
    cloud.service.joined.tick()
    assert link.failure == "another process has taken over the host"


# --- one machine for each name ---


@pytest.fixture
def start_clone(cloud, tmp_path):
    """Start another agent with the credential of h1, which keeps its mark in ``tmp_path``."""
    running = []

    def start(**hello):
        original = cloud.agents["h1"]
        hello = original._hello.model_copy(update={"run_id": f"clone{len(running)}", **hello})
        clone = host_agent.HostAgent(
            cloud.credentials["h1"], original._parts, hello, cloud._threads, duplicate_mark=tmp_path / "mark"
        )
        running.append(asyncio.run_coroutine_threadsafe(clone.run(), cloud._loop))
        return clone

    yield start
    for each in running:
        each.cancel()
    cloud.join(cloud.token("h1"))


def wait_refused(cloud, clone):
    cloud.until(lambda: "another machine is host h1" in clone.state, "the clone is refused", lambda: clone.state)


def test_a_clone_is_refused_and_reported_and_stays_refused_while_the_host_is_away(cloud, start_clone, capsys):
    session = session_of(cloud)
    wait_refused(cloud, clone := start_clone())
    assert not session.link.ended.is_set()
    assert "second machine, at 127.0.0.1, has the credential of h1" in (report := status(cloud, capsys))
    assert all("`jetbridge uninstall --purge`" in advice for advice in (report, clone.state))

    cloud.stop_host("h1")
    wait_refused(cloud, start_clone())  # as after the clone's reboot
    assert cloud.service.joined.sessions == {}
    cloud.start_host("h1")
    cloud.wait_connected("h1")


def test_a_restarted_host_replaces_its_connection_that_no_longer_answers(cloud, start_clone, monkeypatch):
    monkeypatch.setattr("jetbridge.service.joined.duplicates.SAME_ADDRESS_SECONDS", 0.2)
    earlier, connection = session_of(cloud), cloud.agents["h1"]._session.websocket
    cloud._loop.call_soon_threadsafe(connection.transport.pause_reading)  # as if the machine had lost power
    restarted = start_clone()
    cloud.until(lambda: restarted.state.startswith("connected"), "the host is back", lambda: restarted.state)
    assert earlier.finished.is_set()
    assert cloud.sql("SELECT duplicate_address FROM host_credentials") == [(None,)]
    cloud._loop.call_soon_threadsafe(connection.transport.abort)
    wait_refused(cloud, cloud.agents["h1"])


def test_an_agent_that_connects_again_does_not_wait_for_its_earlier_connection(cloud, start_clone, monkeypatch):
    earlier, pinged = session_of(cloud).link, []
    monkeypatch.setattr(earlier, "answers", lambda seconds: pinged.append(seconds) or Link.answers(earlier, seconds))
    start_clone(run_id=earlier.hello.run_id)
    assert earlier.ended.wait(DEADLINE)
    assert earlier.failure == "the host has connected again"
    assert 5.0 not in pinged


def test_a_clone_is_refused_while_another_controller_keeps_the_hosts_session(cloud, start_clone, monkeypatch):
    def beat_elsewhere():
        cloud.execute_sql("UPDATE services SET last_seen_up = strftime('%Y-%m-%d %H:%M:%f000') WHERE host = 'h1'")
        return "another machine is host h1" in clone.state

    cloud.stop_host("h1")
    cloud.execute_sql("UPDATE services SET owner = 'elsewhere:1:a' WHERE host = 'h1'")
    cloud.execute_sql("UPDATE host_credentials SET session = 'elsewhere:1:a'")
    monkeypatch.setattr("jetbridge.service.joined.session.RIVAL_SECONDS", 0.1)
    clone = start_clone()
    cloud.until(beat_elsewhere, "the clone is refused", lambda: clone.state)
    cloud.execute_sql("UPDATE services SET owner = NULL WHERE host = 'h1'")
    cloud.start_host("h1")
    cloud.wait_connected("h1")


# --- long calls ---


def test_other_servers_are_served_while_a_long_call_outlives_its_session(cloud):
    busy, other = Guest.boot(cloud, {}), Guest.boot(cloud, {})
    disks, may_end, journal = cloud.hypervisor("h1").disks, threading.Event(), []
    snapshot, clear_staging = disks.snapshot, disks.clear_staging

    def slow_snapshot(folder, domain, progress):
        journal.append("copy begins")
        may_end.wait(DEADLINE)
        file = snapshot(folder, domain)  # like a copy that cannot be cancelled
        journal.append("copy ends")
        return file

    def clear_and_record(folder):
        if folder == busy_folder:
            journal.append("clears")
        clear_staging(folder)

    busy_folder, disks.snapshot, disks.clear_staging = busy.disk.parent.name, slow_snapshot, clear_and_record
    try:
        cloud.act(busy.id, "createImage", {"name": "long"})
        cloud.until(lambda: "copy begins" in journal, "the copy has begun")
        for _ in range(2):
            reconnect(cloud)
        assert (other.do("os-stop"), other.do("os-start")) == ("SHUTOFF", "ACTIVE")
        cloud.agent("h1").periodic()
        assert journal == ["clears", "copy begins"]
    finally:
        may_end.set()
    assert busy.wait_stable() == "ACTIVE"
    assert journal[:6] == ["clears", "copy begins", "copy ends", "clears", "copy begins", "copy ends"]
    assert cloud.sql("SELECT status FROM images WHERE name = 'long'") == [("active",)]


def test_a_guest_that_blocks_a_call_holds_up_only_its_own_server(cloud):
    guest, other, began, may_end = Guest.boot(cloud, {}), Guest.boot(cloud, {}), threading.Event(), threading.Event()
    pause = (hypervisor := cloud.hypervisor("h1")).pause_domain
    hypervisor.pause_domain = lambda name: began.set() or (may_end.wait(DEADLINE) and pause(name))
    try:
        cloud.act(guest.id, "pause")
        assert began.wait(DEADLINE)
        reconnect(cloud)
        assert (other.do("os-stop"), cloud.show(guest.id)["OS-EXT-STS:task_state"]) == ("SHUTOFF", "pausing")
    finally:
        may_end.set()
    assert guest.wait_stable() == "PAUSED"


def test_a_host_says_which_call_without_a_server_keeps_it_from_connecting(cloud):
    agent, session, began, may_end = cloud.agents["h1"], session_of(cloud), threading.Event(), threading.Event()
    version = (hypervisor := cloud.hypervisor("h1")).version
    hypervisor.version = lambda: began.set() or (may_end.wait(DEADLINE) and version())
    try:
        cloud._threads.submit(session.agent.host.connection.version)
        assert began.wait(DEADLINE)
        cut(session.link)
        cloud.until(lambda: agent.state.endswith("ended: connection.version"), "it says so", lambda: agent.state)
    finally:
        may_end.set()
    cloud.wait_connected("h1")
