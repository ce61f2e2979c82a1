"""Requests wait for devices and are served in order. Devices promised to a waiting request go to no other."""

import json
from datetime import datetime, timedelta

import pytest

from jetbridge.cli.main import run
from jetbridge.db.clock import utcnow
from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.gates import Gates
from tests.system.support.queues import QUEUE, RELEASE, WAIT, Queue, gpus, limit
from tests.system.support.quotas import T4_CLASS
from tests.system.support.teams import host_of, with_users
from tests.system.support.volumes import new

PROMISED = "promised to requests in the queue"
FLAVORS = {
    "cpu": {},
    "one": gpus(1),
    "two": gpus(2),
    "one-8h": gpus(1) | limit("8h"),
    "wait-one": gpus(1) | WAIT | RELEASE,
    "wait-one-1h": gpus(1) | WAIT | limit("1h"),
    "wait-one-9h": gpus(1) | WAIT | limit("9h"),
    "wait-two": gpus(2) | WAIT,
    "wait-three": gpus(3) | WAIT,
    "wait-trait": gpus(1) | WAIT | {"trait:HW_CPU_X86_AMD_SEV": "required"},
}


@pytest.fixture(scope="module")
def shared_queue(tmp_path_factory):
    folder = tmp_path_factory.mktemp("queue")
    with running(folder, fleet(host("h1", [gpu(1), gpu(2)])), with_users(folder)) as cloud:
        queue = Queue(cloud)
        for name, specs in FLAVORS.items():
            cloud.flavor(name, specs, id=name)
        yield queue


@pytest.fixture
def queue(shared_queue):
    yield shared_queue
    for server in shared_queue.listed():
        shared_queue.remove(server)
    shared_queue.delete_all()
    for table in "quotas", "device_holdings":
        shared_queue.cloud.execute_sql(f"DELETE FROM {table}")


def command(queue, capsys, *arguments, user="ana"):
    capsys.readouterr()
    code = run(["queue", *arguments, "--url", queue.cloud.url, "--user", user, "--password", "secret"])
    return code, "".join(capsys.readouterr())


def metrics(queue):
    lines = queue.send("GET", f"{queue.cloud.url}/metrics").text.splitlines()
    return {line.rpartition(" ")[0]: float(line.split()[-1]) for line in lines if line.startswith("jetbridge_queue")}


def test_without_the_keys_a_refusal_is_final_and_nothing_is_recorded(queue):
    queue.run("two")
    assert "No valid host" in queue.refusal("one")
    assert (
        queue.cloud.sql(
            "SELECT q.* FROM queue_entries q JOIN instances i ON i.uuid = q.instance_uuid AND i.deleted = 0"
        )
        == []
    )


def test_a_waiting_create_shows_in_the_metrics_its_events_and_its_journey(queue):
    served = 'jetbridge_queue_wait_seconds_count{outcome="served"}'
    before, holder = metrics(queue)[served], queue.run("two")
    server = queue.join("wait-one")
    assert queue.status(server) == "BUILD"
    assert "waits for devices" in queue.ok("GET", f"/jetbridge/v1/servers/{server}/verdicts")["warnings"][0]
    assert metrics(queue)["jetbridge_queue_length"] == 1
    assert metrics(queue)["jetbridge_queue_oldest_seconds"] > 0
    queue.remove(holder)
    queue.active(server)
    assert (metrics(queue)["jetbridge_queue_length"], metrics(queue)[served]) == (0, before + 1)
    (action,) = queue.ok("GET", f"/servers/{server}/os-instance-actions")["instanceActions"]
    events = queue.ok("GET", f"/servers/{server}/os-instance-actions/{action['request_id']}")["instanceAction"][
        "events"
    ]
    assert {each["event"]: each["result"] for each in events}["conductor_wait_for_devices"] == "Success"
    journeys = queue.ok("GET", f"/jetbridge/v1/servers/{server}/journey")["requests"]
    (journey,) = (json.dumps(each) for each in journeys if each["request_id"] == action["request_id"])
    assert [step for step in ("serve_queue", "select_destinations", "claim") if step not in journey] == []


@pytest.mark.parametrize("ending", ["cancel", "delete"])
def test_the_journey_of_a_cancelled_wait_says_cancelled(queue, ending):
    queue.run("two")
    server = queue.join("wait-one")
    if ending == "cancel":
        queue.ok("DELETE", f"{QUEUE}/{server}")
        queue.cloud.until(lambda: queue.status(server) == "ERROR", "the build has ended")
    else:
        queue.remove(server)
    journey = queue.ok("GET", f"/jetbridge/v1/console/journeys/{server}")
    assert (journey["outcome"], journey["failure"]) == ("cancelled", None)
    assert "Join the queue" in [hop["title"] for hop in journey["hops"]]
    assert "No valid host" not in json.dumps(journey)


def test_a_wait_for_memory_does_not_blame_the_devices(queue):
    queue.cloud.flavor("large", gpus(1) | WAIT | limit("8h"), id="large", ram=200_000)
    holder = queue.run("large")
    server = queue.join("large")
    assert queue.listed()[server]["reason"] == "the memory or CPUs are in use"
    queue.remove(holder)
    queue.active(server)


def test_the_command_shows_position_reason_and_expected_start_and_hides_other_projects(queue, capsys):
    queue.run("one-8h", "bo")
    queue.run("one-8h", "bo")
    theirs, ours = queue.join("wait-two", "ana", name="theirs"), queue.join("wait-two", "bo", name="ours")
    first = queue.listed()[theirs]
    assert (first["position"], first["reason"], first["devices"]) == (1, "the devices are in use", 2)
    expected = datetime.fromisoformat(first["expected_start"]).replace(tzinfo=None)
    assert timedelta(hours=7.9) < expected - utcnow() < timedelta(hours=8.1)
    (shown,) = json.loads(command(queue, capsys, "--json", user="bo")[1])
    assert (shown["server_id"], shown["position"], shown["expected_start"]) == (ours, 2, None)
    table = command(queue, capsys, user="bo")[1]
    assert "ours" in table
    assert "theirs" not in table
    assert command(queue, capsys, "--cancel", theirs, user="bo")[0] != 0
    assert theirs in queue.listed()


def test_a_members_empty_list_does_not_claim_that_nobody_waits(queue, capsys):
    queue.run("two", "bo")
    queue.join("wait-one", "ana")
    assert "other projects' requests are not listed" in command(queue, capsys, user="bo")[1]


def test_a_cancelled_create_fails_and_a_deleted_one_leaves_nothing(queue, capsys):
    holder = queue.run("two")
    cancelled, deleted = queue.join("wait-one", name="mine"), queue.join("wait-one")
    assert command(queue, capsys, "--cancel", "mine") == (0, "Server mine no longer waits for devices.\n")
    assert "it was cancelled" in queue.cloud.wait(cancelled, "ERROR")["fault"]["message"]
    queue.remove(deleted)
    assert queue.listed() == {}
    assert queue.send("DELETE", f"{QUEUE}/{holder}", user="ana").status_code == 409
    queue.audit()


@pytest.mark.all_in_one
def test_a_deleted_server_leaves_the_queue_before_its_build_has_ended(launch):
    gates = Gates()
    cloud = launch(fleet(host("h1", [gpu(1)])))
    cloud.stop()
    cloud.start(gates)
    queue, flavor = Queue(cloud), cloud.flavor("gpu", gpus(1) | WAIT)
    queue.run(flavor, user="admin")
    deleted, behind = queue.join(flavor, user="admin"), queue.join(flavor, user="admin")
    with gates.holding("select-host", lambda: queue.remove(deleted)):
        assert {server: row["position"] for server, row in queue.listed().items()} == {behind: 1}


@pytest.mark.ci
@pytest.mark.slow
def test_a_cancelled_start_or_unshelve_leaves_the_server_as_it_was(queue):
    stopped, shelved = queue.run("wait-one"), queue.run("wait-one")
    cases = (stopped, "os-stop", "os-start", "SHUTOFF"), (shelved, "shelve", "unshelve", "SHELVED_OFFLOADED")
    for server, action, _, status in cases:
        queue.act(server, action)
        queue.cloud.wait(server, status)
    holder = queue.run("two")
    for server, _, action, status in cases:
        queue.act(server, action)
        queue.wait_queued(server)
        queue.ok("DELETE", f"{QUEUE}/{server}", user="ana")
        queue.cloud.wait(server, status)
    queue.remove(holder)
    for server, _, action, _ in cases:
        queue.act(server, action)
        queue.active(server)
    queue.audit()


def test_a_hint_shortens_the_wait_and_cannot_extend_it(queue):
    queue.run("two")
    assert "none became available within 1s" in queue.refusal("wait-one", hints={"wait": "1s"})
    assert "No valid host" in queue.refusal("wait-one", hints={"wait": "0"})
    for value in "2d", "soon":
        response = queue.create("wait-one", hints={"wait": value})
        assert response.status_code == 400
        assert "at most 1d" in response.text


@pytest.mark.parametrize("flavor", ["wait-three", "wait-trait"])
def test_a_request_that_can_never_fit_is_refused_at_once(queue, flavor):
    queue.run("two")
    assert "even with all its resources free" in queue.refusal(flavor)


def test_waiting_requests_count_in_quotas(queue):
    queue.run("two", "bo")
    queue.limit(**{T4_CLASS: 1})
    server = queue.join("wait-one")
    assert queue.create("wait-one").status_code == 403
    queue.remove(server)
    queue.join("wait-one")


def test_the_project_with_fewer_device_hours_goes_first(queue):
    holder = queue.run("two", "ana")
    earlier, later = queue.join("wait-two", "ana"), queue.join("wait-two", "bo")
    queue.remove(holder)
    queue.active(later)
    assert queue.wait_queued(earlier)["position"] == 1


def test_the_servers_of_one_request_take_their_turns_one_by_one(queue):
    queue.request("wait-two", min_count=2, max_count=2)
    (second,) = queue.cloud.until(lambda: [key for key, row in queue.listed().items() if row["position"]], "one waits")
    (first,) = {each["id"] for each in queue.ok("GET", "/servers", user="ana")["servers"]} - {second}
    queue.active(first)
    queue.remove(first)
    queue.active(second)


def test_a_small_request_overtakes_a_large_one_only_if_it_ends_in_time(queue):
    holder = queue.run("one-8h")
    large = queue.join("wait-two")
    too_long = queue.join("wait-one-9h")
    short = queue.run("wait-one-1h")
    queue.remove(short)
    queue.remove(holder)
    queue.active(large)
    assert queue.status(too_long) == "BUILD"


@pytest.mark.slow
def test_no_request_that_does_not_wait_takes_a_promised_device(queue):
    shelved = queue.run("one")
    queue.act(shelved, "shelve")
    queue.cloud.wait(shelved, "SHELVED_OFFLOADED")
    released = queue.run("one")
    queue.act(released, "os-stop")
    queue.cloud.wait(released, "SHUTOFF")
    queue.act(released, "jetbridge:release")
    queue.cloud.wait(released, "SHUTOFF")
    holder = queue.run("one")
    large = queue.join("wait-two", "bo")

    assert PROMISED in queue.refusal("one")
    small = queue.run("cpu")
    for server, action, argument in (
        (small, "resize", {"flavorRef": "one"}),
        (shelved, "unshelve", None),
        (released, "os-start", None),
    ):
        response = queue.send("POST", f"/servers/{server}/action", {action: argument}, "ana")
        assert (response.status_code, PROMISED in response.text) == (409, True), response.text
    assert PROMISED in json.dumps(queue.ok("GET", "/jetbridge/v1/dry-run?flavor=one", user="ana"))
    assert queue.capacity("one")["fits"] == 0
    assert PROMISED in queue.capacity("one")["reason"]
    queue.remove(holder)
    queue.active(large)


def test_a_time_limit_is_not_extended_while_its_device_is_promised(queue):
    holder = queue.run("one-8h")
    other = queue.run("one-8h")
    path = f"/jetbridge/v1/servers/{holder}/deadline"
    queue.ok("POST", path, {"extend": "1h"})
    queue.join("wait-two", "bo")
    queue.ok("POST", f"/jetbridge/v1/servers/{other}/deadline", {"extend": "30m"})
    response = queue.send("POST", path, {"extend": "1h"})
    assert response.status_code == 409
    assert "promised" in response.text


@pytest.mark.slow
def test_boots_and_migrations_are_steered_around_a_promised_host(tmp_path):
    hosts = host("big", [gpu(1), gpu(2)]), host("h2", [gpu(1)]), host("h3", [gpu(1)])
    with running(tmp_path, fleet(*hosts), with_users(tmp_path)) as cloud:
        queue = Queue(cloud)
        one = queue.flavor(gpus(1))
        queue.run(one, "admin", host="big")
        queue.join(queue.flavor(gpus(2) | WAIT))
        moving, other = queue.run(one), queue.run(one)
        assert {host_of(cloud.show(each)) for each in (moving, other)} == {"h2", "h3"}
        source = host_of(cloud.show(moving))
        assert PROMISED in json.dumps(queue.ok("GET", f"/jetbridge/v1/hosts/{source}/drain-plan"))
        target = host_of(cloud.show(other))
        queue.remove(other)
        queue.act(moving, "migrate")
        assert host_of(cloud.wait(moving, "VERIFY_RESIZE")) == target


@pytest.mark.slow
def test_the_queue_survives_a_restart(tmp_path):
    with running(tmp_path, fleet(host("h1", [gpu(1)])), with_users(tmp_path)) as cloud:
        queue = Queue(cloud)
        flavor = queue.flavor(gpus(1) | WAIT)
        holder, first, second = queue.run(flavor), queue.join(flavor), queue.join(flavor)
        cloud.stop()
        cloud.start()
        queue = Queue(cloud)
        assert list(queue.listed()) == [first, second]
        queue.remove(holder)
        queue.active(first)
        assert list(queue.listed()) == [second]


@pytest.mark.slow
def test_a_request_waits_for_a_disabled_host(queue):
    [(service,)] = queue.cloud.sql("SELECT uuid FROM services WHERE binary = 'nova-compute'")
    queue.ok("PUT", f"/os-services/{service}", {"status": "disabled"})
    server = queue.join("wait-one")
    assert "out of service" in queue.listed()[server]["reason"]
    queue.ok("PUT", f"/os-services/{service}", {"status": "enabled"})
    queue.active(server)


@pytest.mark.slow
def test_a_waiting_unshelve_takes_its_volume_to_the_host_that_becomes_free(tmp_path):
    with running(tmp_path, fleet(host("h1", [gpu(1)]), host("h2", [gpu(1)]))) as cloud:
        queue = Queue(cloud)
        flavor, one = queue.flavor(gpus(1) | WAIT), queue.flavor(gpus(1))
        volume = [new("blank", boot_index=-1)]
        shelved = {name: queue.run(flavor, host=name, block_device_mapping_v2=volume) for name in ("h1", "h2")}
        holders = {}
        for name, server in shelved.items():
            queue.act(server, "shelve")
            cloud.wait(server, "SHELVED_OFFLOADED")
            holders[name] = queue.run(one, host=name)
        for server in shelved.values():
            queue.act(server, "unshelve")
            queue.wait_queued(server)
        queue.remove(holders["h2"])
        assert host_of(queue.active(shelved["h1"])) == "h2"
        assert list(queue.listed()) == [shelved["h2"]]


@pytest.mark.all_in_one
def test_a_server_that_was_deleted_while_its_host_was_down_leaves_its_disk_space_to_the_queue(launch):
    other = host("h2", [], disk_gb=10)
    both = fleet(host("h1", [gpu(1)], disk_gb=100), other)
    cloud = launch(both)
    without_gpu = cloud.boot(cloud.flavor("cpu", {}, disk=60))
    cloud.wait(without_gpu, "ACTIVE")
    waiting = cloud.boot(cloud.flavor("gpu", gpus(1) | WAIT, disk=60))
    cloud.until(lambda: cloud.sql("SELECT 1 FROM builds WHERE step = 'wait'"), "the request waits")
    cloud.reload(fleet(other))
    generation = "SELECT generation FROM compute_nodes WHERE host = 'h1'"
    before = cloud.sql(generation)
    cloud.delete(without_gpu)
    cloud.wait_gone(without_gpu)
    assert cloud.sql(generation) > before, "the queue rereads only the hosts whose generation has changed"
    cloud.reload(both)
    cloud.update_resources("h1")  # the deleted server's allocation stays until a periodic pass
    cloud.wait(waiting, "ACTIVE")
