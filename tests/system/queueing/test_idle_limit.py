"""A server that holds GPUs without using them is warned, and then makes way."""

from dataclasses import replace

import pytest

from jetbridge.cli.main import run
from jetbridge.cli.shared.times import local_time
from tests.servers.databases import SERVERS
from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.joined import JoinedCloud
from tests.system.support.loads import BUSY, IDLE, IDLE_LIMIT, UNTIL_DUE, UNTIL_WARNED, Loads
from tests.system.support.moves import Guest
from tests.system.support.queues import MODELS, WAIT, gpus, one_gpu_per_model
from tests.system.support.restored_operations import restore
from tests.system.support.teams import with_users

pytestmark = pytest.mark.all_in_one
ALWAYS = {"jetbridge:idle_release": "always"}
UNTIL_RELEASED = UNTIL_WARNED + UNTIL_DUE


@pytest.fixture(scope="module")
def shared(tmp_path_factory):
    folder = tmp_path_factory.mktemp("idle")
    settings = replace(with_users(folder), reservations_enabled=True)
    with running(folder, fleet(host("h1", [gpu(bus) for bus in range(1, 5)])), settings) as cloud:
        yield Loads(cloud)


@pytest.fixture
def loads(shared):
    yield shared
    for server in shared.listed():
        shared.remove(server)
    shared.delete_all()


def holder(loads, count=4, **more):
    return loads.run(loads.flavor(gpus(count) | IDLE_LIMIT | more))


def waiter(loads, count=1):
    return loads.join(loads.flavor(gpus(count) | WAIT), "bo")


def test_an_idle_server_is_warned_and_then_gives_its_devices_to_a_waiting_request(loads, monkeypatch, capsys):
    idle = Guest(loads.cloud, holder(loads))
    idle.write("results")
    loads.act(idle.id, "lock")
    waiting = waiter(loads)
    loads.live(UNTIL_WARNED - 1, {idle.id: IDLE})
    assert (loads.idle_actions(idle.id), loads.listed()[waiting]["expected_start"]) == ([], None)

    loads.live(1, {idle.id: IDLE})
    release_at, entry = loads.load(idle.id, "ana")["idle"]["release_at"], loads.listed()[waiting]
    assert entry["reason"] == "idle servers will be released, unless they are used"
    assert entry["expected_start"] > release_at
    monkeypatch.setenv("JETBRIDGE_PASSWORD", "secret")
    assert run(["servers", "--url", loads.cloud.url, "--user", "ana"]) == 0
    assert (
        f"will be shut down and released from {local_time(release_at)} on, if a waiting request"
        in capsys.readouterr().err
    )

    loads.live(UNTIL_DUE - 1, {idle.id: IDLE})
    assert loads.idle_actions(idle.id) == ["idle_warning"]
    loads.live(1, {idle.id: IDLE})
    loads.active(waiting)
    loads.wait_released(idle.id)
    assert loads.idle_actions(idle.id) == ["idle_warning", "release"]
    assert [each for each in loads.cloud.events if each.what == "shutdown_domain" and idle.id in repr(each)]
    assert loads.listed() == {}

    loads.remove(waiting)
    idle.do("os-start")
    assert idle.read() == "results"
    waiter(loads)
    loads.live(1, {}, minutes=1)
    assert (loads.status(idle.id), loads.is_warned(idle.id)) == ("ACTIVE", False)


@pytest.mark.slow
def test_only_the_servers_whose_release_lets_a_request_start_are_released(loads):
    first, second, busy = holder(loads, 1), holder(loads, 1), holder(loads, 2)
    loads.live(1, {first: IDLE, second: BUSY, busy: BUSY})
    loads.live(1, {first: IDLE, second: BUSY, busy: BUSY})
    reports = {first: IDLE, second: IDLE, busy: BUSY}
    loads.live(UNTIL_RELEASED, reports)
    assert [loads.is_warned(each) for each in reports] == [True, True, False]
    too_large = waiter(loads, 3)
    loads.live(1, reports)
    assert [loads.idle_actions(each) for each in reports] == [["idle_warning"], ["idle_warning"], []]
    loads.remove(too_large)
    loads.active(loads.request(loads.flavor(gpus(1) | WAIT), "bo"))
    assert [loads.status(each) for each in reports] == ["SHUTOFF", "ACTIVE", "ACTIVE"]
    loads.audit()


def test_a_flavor_can_release_idle_servers_that_nobody_waits_for(loads):
    idle = holder(loads, **ALWAYS)
    loads.live(UNTIL_RELEASED, {idle: IDLE})
    loads.live(1, {}, minutes=1)
    loads.wait_released(idle)


@pytest.mark.slow
def test_garbage_silence_and_a_flood_release_nobody(loads):
    texts = ("", "gpu 0 0 0\n\0\xff<b>\n", "gpu 0 0 0\n" * 2000, "gpu 0 0 0")
    reports = {holder(loads, 1, **ALWAYS): text for text in texts}
    waiting = waiter(loads)
    loads.live(UNTIL_RELEASED + 1, reports)
    for server in reports:
        shown = loads.load(server)
        assert (shown["load"]["gpu"], shown["load"]["cpu"], shown["idle"]["since"]) == (None, 0, None)
        assert (loads.status(server), loads.idle_actions(server)) == ("ACTIVE", [])
    assert loads.status(waiting) == "BUILD"
    assert " ERROR " not in loads.cloud.log()


@pytest.mark.slow
def test_work_or_silence_during_the_warning_withdraws_it(loads):
    on_gpu, on_cpu, downloads, silent = servers = [holder(loads, 1) for _ in range(4)]
    loads.live(UNTIL_WARNED, dict.fromkeys(servers, IDLE))
    assert all(map(loads.is_warned, servers))
    waiting = waiter(loads)
    work = {on_cpu: {"cpu_seconds": 0.5}, downloads: {"network_bytes": 5_000_000}}
    loads.live(1, {on_gpu: "gpu 1 40 4\n", on_cpu: IDLE, downloads: IDLE, silent: ""}, work=work)
    loads.live(UNTIL_DUE, dict.fromkeys(servers, IDLE))
    assert not any(map(loads.is_warned, servers))
    assert loads.status(waiting) == "BUILD"


@pytest.mark.slow
def test_the_owner_postpones_the_release_and_is_warned_again_afterwards(loads):
    idle, waiting = holder(loads), waiter(loads)
    loads.live(UNTIL_WARNED, {idle: IDLE})
    assert loads.postpone(idle, "1h", "bo").status_code == 404
    assert "at most 7d" in loads.postpone(idle, "8d", "ana").text
    state = loads.postpone(idle, "35m", "ana").json()["idle"]
    assert (state["release_at"], bool(state["postponed_until"])) == (None, True)
    loads.live(3, {idle: IDLE})
    assert loads.idle_actions(idle) == ["idle_warning"]
    loads.live(1, {idle: IDLE})
    assert loads.idle_actions(idle) == ["idle_warning"] * 2
    loads.live(UNTIL_DUE, {idle: IDLE})
    loads.active(waiting)
    assert "Start it first" in loads.postpone(idle, "1h", "ana").text


def test_a_reserved_server_is_exempt(loads):
    flavor = loads.flavor(gpus(4) | IDLE_LIMIT | ALWAYS)
    body = {"reservation": {"flavor": flavor, "duration": "8h"}}
    reservation = loads.ok("POST", "/jetbridge/v1/reservations", body)["reservation"]["id"]
    reserved = loads.run(flavor, "admin")
    waiter(loads)
    loads.live(UNTIL_RELEASED + 1, {reserved: IDLE})
    assert loads.load(reserved)["idle"]["since"]
    assert (loads.status(reserved), loads.idle_actions(reserved)) == ("ACTIVE", [])
    loads.ok("DELETE", f"/jetbridge/v1/reservations/{reservation}")


def test_a_stopped_server_that_kept_its_devices_is_idle_and_a_paused_one_is_not(loads):
    stopped, paused = Guest(loads.cloud, holder(loads, 2)), Guest(loads.cloud, holder(loads, 2))
    stopped.do("os-stop")
    paused.do("pause")
    waiting = waiter(loads, 2)
    loads.live(UNTIL_RELEASED, {})
    loads.active(waiting)
    assert (loads.idle_actions(stopped.id), loads.idle_actions(paused.id)) == (["idle_warning", "release"], [])


def test_a_server_that_cannot_be_released_does_not_shield_another(loads):
    resized = Guest(loads.cloud, holder(loads, 2))
    resized.resize(gpus(2) | IDLE_LIMIT, vcpus=2)
    other = holder(loads, 2)
    loads.live(UNTIL_RELEASED, {resized.id: IDLE, other: IDLE})
    loads.active(loads.request(loads.flavor(gpus(1) | WAIT), "bo"))
    assert (loads.idle_actions(resized.id), loads.idle_actions(other)) == ([], ["idle_warning", "release"])


def test_a_reboot_ends_the_warning_before_the_next_sample(loads):
    idle = Guest(loads.cloud, holder(loads))
    loads.live(UNTIL_RELEASED, {idle.id: IDLE})
    idle.do("reboot", {"type": "HARD"})
    assert not loads.is_warned(idle.id)
    waiting = waiter(loads)
    loads.live(UNTIL_DUE, {idle.id: IDLE})
    assert (loads.status(waiting), loads.idle_actions(idle.id)) == ("BUILD", ["idle_warning"])


@pytest.mark.parametrize(
    ("specs", "error"),
    [
        (IDLE_LIMIT | {"jetbridge:report_load": "false"}, "Set jetbridge:report_load=true"),
        (ALWAYS, "it needs jetbridge:idle_limit"),
    ],
)
def test_keys_that_could_not_take_effect_are_refused(loads, specs, error):
    assert error in loads.create(loads.flavor(gpus(1) | specs)).text


@pytest.mark.slow
@pytest.mark.parametrize("model", ["placement", "vgpu", "accelerator"])
def test_every_device_model_makes_way(tmp_path, model):
    with running(tmp_path, one_gpu_per_model(in_placement=model == "placement")) as cloud:
        loads = Loads(cloud)
        loads.ok("POST", "/accelerator/v2/device_profiles", [{"name": "gpu", "groups": [{"resources:PGPU": "1"}]}])
        idle, waiting = (
            loads.run(loads.flavor(MODELS[model] | IDLE_LIMIT)),
            loads.join(loads.flavor(MODELS[model] | WAIT)),
        )
        loads.live(UNTIL_RELEASED, {idle: IDLE})
        loads.active(waiting)
        loads.audit()


@pytest.mark.slow
@pytest.mark.parametrize("database", SERVERS, indirect=True)
def test_the_release_and_its_postponement_work_on_database_servers(launch):
    loads = Loads(launch(fleet(host("h1", [gpu(1)]))))
    idle, waiting = holder(loads, 1), waiter(loads)
    assert loads.postpone(idle, "1m").is_success
    loads.live(UNTIL_RELEASED, {idle: IDLE})
    loads.active(waiting)
    assert loads.load(idle)["history"]
    assert (
        loads.ok("GET", "/jetbridge/v1/usage?start=2020-01-01&by=project&project=admin")["rows"][0]["busy_hours"] == 0
    )


@pytest.mark.slow
def test_a_server_on_a_joined_host_makes_way(tmp_path):
    cloud = JoinedCloud(tmp_path)
    cloud.write_fleet(fleet(host("h1", [gpu(1)])))
    cloud.start()
    try:
        loads = Loads(cloud)
        idle, waiting = holder(loads, 1), waiter(loads)
        loads.live(UNTIL_RELEASED, {idle: IDLE})
        loads.active(waiting)
        assert loads.idle_actions(idle) == ["idle_warning", "release"]
    finally:
        cloud.stop()


@pytest.mark.slow
@pytest.mark.parametrize("event", ["downtime", "restore"])
def test_no_warning_outlasts_the_services_downtime_or_a_restore(tmp_path, event):
    with running(tmp_path, fleet(host("h1", [gpu(1)]))) as cloud:
        loads = Loads(cloud)
        idle = holder(loads, 1)
        loads.live(UNTIL_RELEASED, {idle: IDLE})
        assert loads.is_warned(idle)
        if event == "restore":
            archive = tmp_path / "backup.tar"
            assert run(["backup", str(archive), "--state-dir", str(cloud.state)]) == 0
            restore(cloud, archive)
        else:
            cloud.stop()
            cloud.advance(hours=1)
            cloud.start()
        loads = Loads(cloud)
        waiting = waiter(loads)
        assert not loads.is_warned(idle)
        loads.live(UNTIL_RELEASED - 1, {idle: IDLE})
        assert (loads.status(waiting), loads.idle_actions(idle)) == ("BUILD", ["idle_warning"] * 2)
