"""Several hosts are one pool: a released server starts wherever there is room, and moves there with its disks."""

from __future__ import annotations

from concurrent.futures import ThreadPoolExecutor

import pytest

from jetbridge.cli.main import run
from jetbridge.model.mobility import STAY_KEY
from tests.system.support.cloud import new_cloud
from tests.system.support.gates import Gates
from tests.system.support.moves import (
    EVERYTHING,
    KINDS,
    Guest,
    check_agreement,
    check_audit,
    delete_all,
    every_kind,
    flavor,
    force_down,
    prepare,
)
from tests.system.support.recipes import view
from tests.system.support.volumes import Volume

pytestmark = pytest.mark.all_in_one

RELEASES = {"jetbridge:release_on_stop": "true"}
WAITS = {"jetbridge:wait": "1h"}
WHOLE_HOST = {"pci_passthrough:alias": "GPU:4"}


def pool(**options):
    content = every_kind(**options)
    content["config"]["jetbridge"] = {"max_concurrent_copies": 1}
    return content


@pytest.fixture(scope="module")
def shared(tmp_path_factory):
    cloud = new_cloud(tmp_path_factory.mktemp("pool"))
    cloud.gates = Gates()
    cloud.write_fleet(pool())
    cloud.start(cloud.gates)
    prepare(cloud)
    yield cloud
    cloud.stop()


@pytest.fixture
def cloud(shared):
    yield shared
    for name in ("h1", "h2"):
        set_service(shared, name, status="enabled")
        force_down(shared, name, False)
    delete_all(shared)


def set_service(cloud, name, **changes):
    [(service,)] = cloud.sql("SELECT uuid FROM services WHERE host = :host AND deleted = 0", host=name)
    cloud.client.put(f"/os-services/{service}", json=changes).raise_for_status()


def released(cloud, specs=KINDS["pci"], port=None):
    guest = Guest.boot(cloud, specs | RELEASES, port)
    guest.do("os-stop")
    return guest


def crowded_out(cloud, specs=KINDS["pci"], port=None):
    """Return a released server on h1, whose GPUs another server has taken."""
    guest = released(cloud, specs, port)
    Guest.boot(cloud, WHOLE_HOST)
    return guest


def step_of(guest):
    query = "SELECT step FROM builds WHERE instance_uuid = :id AND state NOT IN ('done', 'failed')"
    return next((step for (step,) in guest.cloud.sql(query, id=guest.id)), None)


def wait_for_step(guest, step):
    guest.cloud.until(lambda: step_of(guest) == step, f"the start is at the step {step}", lambda: step_of(guest))


def wait_until_returned(guest):
    """Wait until a start that had moved its server waits in the queue for any host."""
    query = "SELECT id FROM builds WHERE instance_uuid = :id AND kind = 'claim-and-start' AND step = 'wait'"
    guest.cloud.until(lambda: guest.cloud.sql(query, id=guest.id), "it waits again", lambda: step_of(guest))
    assert folders(guest) == ["h1"]


def starts(guest):
    return lambda: guest.cloud.act(guest.id, "os-start")


def cancel(guest):
    return guest.cloud.client.delete(f"{guest.cloud.url}/jetbridge/v1/queue/{guest.id}")


def folders(guest):
    """Return the hosts that have a guest folder of the server, once for each folder."""
    return [
        name
        for name in ("h1", "h2")
        for owner in guest.cloud.hypervisor(name).folders.owners().values()
        if owner == guest.id
    ]


def drained(cloud, host):
    """Return the state of each server in the host's drain."""
    drain = cloud.client.get(f"{cloud.url}/jetbridge/v1/hosts/{host}/drain").json()["drain"]
    return [each["state"] for each in drain["servers"]]


def has_timer(guest):
    return bool(guest.cloud.sql("SELECT started_at FROM time_limits WHERE instance_uuid = :id", id=guest.id))


def assert_returned(guest, reason):
    assert (guest.wait_stable(), guest.host, view(guest)["footprint"]) == ("SHUTOFF", "h1", "disks_only")
    assert reason in guest.message
    assert (guest.read(), folders(guest)) == (guest.id, ["h1"])
    check_agreement(guest.cloud)


def assert_moved(guest):
    assert (guest.wait_stable(), guest.running_on, guest.message) == ("ACTIVE", ["h2"], "")
    assert (guest.read(), folders(guest)) == (guest.id, ["h2"])


@pytest.mark.slow
@pytest.mark.parametrize("port", ["port", "accelerator-port"])
def test_a_start_moves_a_server_with_every_kind_of_device_to_a_host_with_room(cloud, port):
    guest = crowded_out(cloud, EVERYTHING, port)
    guest.do("os-start")
    assert_moved(guest)
    assert len(guest.devices) == 4
    check_agreement(cloud)
    assert (guest.do("os-stop"), guest.do("os-start"), guest.host) == ("SHUTOFF", "ACTIVE", "h2")
    journey = cloud.client.get(f"{cloud.url}/jetbridge/v1/servers/{guest.id}/journey").text
    assert "transfer-disks" in journey


def test_a_start_prefers_its_own_host_to_a_fuller_one(cloud):
    guest = released(cloud)
    Guest.boot(cloud, {"pci_passthrough:alias": "GPU:3"}, on="h2")
    disk = guest.disk
    assert (guest.do("os-start"), guest.host, guest.disk) == ("ACTIVE", "h1", disk)


@pytest.mark.slow
def test_the_owner_can_keep_a_server_on_its_host_and_the_refusal_says_why(cloud, capsys):
    guest = crowded_out(cloud)
    assert run(["start", guest.id, "--stay", "--url", cloud.url]) != 0
    refusal = " ".join(capsys.readouterr().err.split())
    assert "only on its own host, because the request asks for that" in refusal
    assert f"To start it there: `jetbridge start {guest.id}`" in refusal
    metadata = f"/servers/{guest.id}/metadata"
    cloud.client.put(metadata, json={"metadata": {"jetbridge:stay_on_host": "true"}}).raise_for_status()
    guest.attempt("os-start")
    assert "because it has the property jetbridge:stay_on_host" in guest.message
    assert f"`openstack server unset --property {STAY_KEY} {guest.id}` and then" in guest.message
    cloud.client.put(metadata, json={"metadata": {}}).raise_for_status()
    assert run(["start", guest.id, "--url", cloud.url]) == 0
    assert guest.host == "h2"
    assert "moved from host h1 to h2" in capsys.readouterr().err


@pytest.mark.parametrize("metadata", [{STAY_KEY: "ture"}, {"jetbridge:stay-on-host": "true"}])
def test_a_mistyped_wish_to_stay_is_refused(cloud, metadata):
    guest = Guest.boot(cloud, {})
    changed = cloud.client.post(f"/servers/{guest.id}/metadata", json={"metadata": metadata})
    body = {"name": "s", "flavorRef": flavor(cloud, {}), "imageRef": cloud.image(), "networks": "none"}
    created = cloud.client.post("/servers", json={"server": body | {"metadata": metadata}})
    assert [(each.status_code, STAY_KEY in each.text) for each in (changed, created)] == [(400, True)] * 2


def test_a_flavors_key_is_refused_as_a_servers_property(cloud):
    guest, wait = Guest.boot(cloud, {}), {"metadata": {"jetbridge:wait": "1h"}}
    body = {"name": "s", "flavorRef": flavor(cloud, {}), "imageRef": cloud.image(), "networks": "none"}
    responses = (
        cloud.client.post(f"/servers/{guest.id}/metadata", json=wait),
        cloud.client.post(f"/servers/{guest.id}/action", json={"rebuild": {"imageRef": cloud.image(), **wait}}),
        cloud.client.post("/servers", json={"server": body | wait}),
    )
    assert [(each.status_code, "sets it on the flavor" in each.text) for each in responses] == [(400, True)] * 3


def test_a_flavor_can_keep_its_servers_on_their_host(cloud):
    guest = crowded_out(cloud, KINDS["pci"] | {"jetbridge:stay_on_host": "true"})
    guest.attempt("os-start")
    assert "because its flavor has jetbridge:stay_on_host" in guest.message
    assert "Another host has room" not in guest.message


@pytest.mark.slow
@pytest.mark.parametrize(
    "step", ["reserve", "hand-over", "transfer-disks", "switch", "allocate-disks", "claim-devices"]
)
def test_a_cancel_returns_the_server_with_its_data(cloud, step):
    guest = crowded_out(cloud, port="port")
    with cloud.gates.holding(step, starts(guest)):
        assert cancel(guest).status_code == 204
    assert_returned(guest, "cancelled")


@pytest.mark.slow
def test_a_start_cannot_be_cancelled_once_it_has_its_devices(cloud):
    guest = crowded_out(cloud)
    with cloud.gates.holding("start-guest", starts(guest)):
        assert cancel(guest).status_code == 409
    assert_moved(guest)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("action", "step"),
    [
        *(("os-start", step) for step in ("transfer-disks", "schedule-devices", "start-guest")),
        ("migrate", "copy-disks"),
    ],
)
def test_a_delete_during_the_move_leaves_nothing_on_either_host(cloud, action, step):
    guest = crowded_out(cloud, port="port")
    with cloud.gates.holding(step, lambda: cloud.act(guest.id, action)):
        cloud.delete(guest.id)
    cloud.wait_gone(guest.id)
    assert (
        cloud.sql("SELECT id FROM virtual_interfaces") == cloud.sql("SELECT id FROM ports WHERE device_id != ''") == []
    )
    cloud.until(lambda: len(folders(guest)) == 1, "one folder is kept")
    cloud.erase_deleted()
    cloud.until(lambda: not folders(guest), "both folders are deleted")


@pytest.mark.slow
@pytest.mark.parametrize("call", ["fetch_disk", "define_domain", "start_domain"])
def test_a_failure_on_the_new_host_returns_the_server(cloud, call):
    guest = crowded_out(cloud, EVERYTHING | {"jetbridge:time_limit": "1h"}, "port")
    cloud.reload(pool(fail={"h2": call}))
    guest.attempt("os-start")
    assert_returned(guest, "No space left")
    assert not has_timer(guest)
    explanation = f"{cloud.url}/jetbridge/v1/servers/{guest.id}/verdicts"
    assert "No space left" in cloud.client.get(explanation).json()["fault"]
    guest.do("os-start")
    assert_moved(guest)
    assert cloud.client.get(explanation).json()["fault"] is None


@pytest.mark.slow
def test_a_server_that_has_run_on_the_new_host_keeps_what_it_wrote_there(cloud):
    guest = crowded_out(cloud)

    def write_and_fail():
        guest.write("newer")
        raise OSError("the step fails after the start")

    cloud.gates.after["start-guest"] = write_and_fail
    assert (guest.attempt("os-start"), guest.host, guest.read()) == ("SHUTOFF", "h2", "newer")
    assert (view(guest)["footprint"], folders(guest)) == ("disks_only", ["h1", "h2"])
    assert (guest.do("os-start"), guest.read()) == ("ACTIVE", "newer")
    check_agreement(cloud)


@pytest.mark.slow
def test_copies_take_turns_and_one_that_waits_can_be_cancelled(cloud, capsys):
    first, second, third = released(cloud), released(cloud), crowded_out(cloud)
    with cloud.gates.holding("transfer-disks", starts(first)):
        for guest in (second, third):
            cloud.act(guest.id, "os-start")
            wait_for_step(guest, "await-copy")
        assert [view(each)["copy"] for each in (first, second, third)] == ["running", "waiting", "waiting"]
        assert cloud.show(first.id)["progress"] == 0
        assert run(["servers", "--url", cloud.url]) == 0
        assert "(copying, 0%)" in capsys.readouterr().out
        cloud.act(first.id, "os-start")  # a repeated request is accepted
        stop = cloud.client.post(f"/servers/{first.id}/action", json={"os-stop": None})
        assert (
            f"moving to another host, to start there. You can leave the queue: `jetbridge queue --cancel {first.id}"
            in stop.text
        )
        assert cancel(second).status_code == 204
        assert (second.wait_stable(), second.host) == ("SHUTOFF", "h1")
    assert_moved(first)
    assert_moved(third)
    assert_returned(second, "cancelled")


@pytest.mark.slow
def test_a_server_shows_that_a_volume_is_being_copied_to_it(cloud):
    first, second = Guest.boot(cloud, {}), Guest.boot(cloud, {}, on="h2")
    volume = Volume.attached_with_marker(first)
    volume.detach(first)
    with (
        ThreadPoolExecutor(1) as threads,
        cloud.gates.holding("copy-volumes", lambda: threads.submit(volume.attach, second)),
    ):
        assert view(second)["copy"] == "volumes"
        refusal = cloud.client.post(f"/servers/{second.id}/action", json={"migrate": None})
        assert "A volume is being copied to its host" in refusal.text
    assert (volume.host, view(second)["copy"]) == ("h2", None)


@pytest.mark.slow
def test_a_copy_that_waits_for_a_migration_begins_when_that_has_copied(cloud):
    migrated, guest = released(cloud), crowded_out(cloud)
    with cloud.gates.holding("copy-disks", lambda: cloud.act(migrated.id, "migrate")):
        starts(guest)()
        wait_for_step(guest, "await-copy")
    assert_moved(guest)


@pytest.mark.slow
def test_a_start_that_a_drain_has_moved_keeps_the_devices_of_its_turn(cloud):
    guest = released(cloud, WHOLE_HOST | WAITS)
    Guest.boot(cloud, WHOLE_HOST, on="h2")
    set_service(cloud, "h1", status="disabled")
    cloud.act(guest.id, "os-start")
    wait_for_step(guest, "wait")
    assert run(["hosts", "drain", "h1", "--url", cloud.url]) == 0
    wait_for_step(guest, "wait")
    with cloud.gates.holding("schedule", lambda: set_service(cloud, "h1", status="enabled")):
        assert cloud.wait(cloud.boot(flavor(cloud, WHOLE_HOST)), "ACTIVE", "ERROR")["status"] == "ERROR"
    assert (guest.wait_stable(), guest.host) == ("ACTIVE", "h1")


@pytest.mark.slow
def test_the_devices_and_the_time_limit_are_taken_only_after_the_copy(cloud):
    guest = crowded_out(cloud, KINDS["pci"] | {"jetbridge:time_limit": "1h"})
    with cloud.gates.holding("transfer-disks", starts(guest)):
        assert (set(cloud.statuses("h2")), has_timer(guest)) == ({"available"}, False)
    assert_moved(guest)
    assert has_timer(guest)


@pytest.mark.slow
def test_a_preemptible_server_runs_until_the_copy_has_ended(cloud):
    guest = crowded_out(cloud)
    with cloud.gates.holding("transfer-disks", starts(guest)):
        spot = Guest.boot(cloud, WHOLE_HOST | {"jetbridge:preemptible": "true"}, on="h2")
    assert_moved(guest)
    assert spot.running_on == []


@pytest.mark.slow
def test_a_preempted_server_starts_on_an_idle_host(cloud):
    spot = Guest.boot(cloud, WHOLE_HOST | {"jetbridge:preemptible": "true"})
    Guest.boot(cloud, WHOLE_HOST)
    cloud.until(lambda: spot.running_on == ["h2"], "it runs on the other host")
    assert_moved(spot)


@pytest.mark.slow
@pytest.mark.parametrize("event", ["its host is free", "an hour passes"])
def test_a_preempted_server_whose_move_fails_waits_on_its_own_host_at_first(cloud, event):
    spot = Guest.boot(cloud, WHOLE_HOST | {"jetbridge:preemptible": "true"})
    cloud.reload(pool(fail={"h2": "fetch_disk"}))
    other = Guest.boot(cloud, WHOLE_HOST)
    failed = "SELECT id FROM builds WHERE attempts = 1 AND instance_uuid = :id"
    cloud.until(lambda: cloud.sql(failed, id=spot.id), "the move has failed")
    wait_for_step(spot, "wait")
    if event == "its host is free":
        cloud.delete(other.id)
        assert (spot.wait_stable(), spot.host, spot.read()) == ("ACTIVE", "h1", spot.id)
    else:
        cloud.advance(minutes=61)
        assert_moved(spot)


@pytest.mark.slow
def test_a_waiting_start_does_not_move_once_a_reason_to_stay_has_come_up(cloud):
    guest, home = released(cloud, KINDS["pci"] | WAITS), Guest.boot(cloud, WHOLE_HOST)
    other = Guest.boot(cloud, WHOLE_HOST, on="h2")
    starts(guest)()
    wait_for_step(guest, "wait")
    cloud.client.put(f"/servers/{guest.id}/metadata", json={"metadata": {STAY_KEY: "true"}}).raise_for_status()
    with cloud.gates.holding("schedule", lambda: cloud.delete(other.id)):
        pass
    wait_for_step(guest, "wait")
    assert Guest.boot(cloud, WHOLE_HOST, on="h2").running_on == ["h2"]
    cloud.delete(home.id)
    assert (guest.wait_stable(), guest.host) == ("ACTIVE", "h1")
    check_agreement(cloud)


@pytest.mark.slow
def test_a_drain_waits_for_a_server_that_is_leaving_by_itself(cloud):
    guest, path = released(cloud), f"{cloud.url}/jetbridge/v1/hosts/h1/drain"
    set_service(cloud, "h1", status="disabled")
    with cloud.gates.holding("transfer-disks", starts(guest)):
        [planned] = cloud.client.post(path, json={}).json()["drain"]["servers"]
        assert planned["destination"] == "h2"
        cloud.until(lambda: drained(cloud, "h1") == ["moving"], "the drain follows the start")
    assert_moved(guest)
    cloud.until(lambda: drained(cloud, "h1") == ["moved"], "the drain has ended")


@pytest.mark.slow
def test_a_drain_moves_a_server_that_has_returned_because_a_device_failed(cloud):
    guest, device = released(cloud, WHOLE_HOST | WAITS), f"{cloud.url}/jetbridge/v1/hosts/h2/devices/0000:20:00.0"
    set_service(cloud, "h1", status="disabled")
    with cloud.gates.holding("transfer-disks", starts(guest)):
        cloud.client.post(f"{device}/disable", json={}).raise_for_status()
    wait_until_returned(guest)
    cloud.client.post(f"{cloud.url}/jetbridge/v1/hosts/h1/drain", json={}).raise_for_status()
    cloud.until(lambda: drained(cloud, "h1") == ["moved"], "the drain has ended")
    assert folders(guest) == ["h2"]
    cloud.client.post(f"{device}/enable", json={}).raise_for_status()
    assert_moved(guest)


@pytest.mark.slow
def test_a_server_returns_if_its_new_host_is_disabled_during_the_copy(cloud):
    guest = crowded_out(cloud)
    with cloud.gates.holding("transfer-disks", starts(guest)):
        set_service(cloud, "h2", status="disabled")
    assert_returned(guest, "is disabled or down")


@pytest.mark.slow
@pytest.mark.parametrize("wait", [WAITS, {}], ids=["may wait", "may not wait"])
def test_a_start_takes_its_old_host_if_the_new_ones_device_fails_during_the_copy(cloud, wait):
    guest, device = released(cloud, WHOLE_HOST | wait), f"{cloud.url}/jetbridge/v1/hosts/h2/devices/0000:20:00.0"
    holder = Guest.boot(cloud, WHOLE_HOST)
    with cloud.gates.holding("transfer-disks", starts(guest)):
        cloud.client.post(f"{device}/disable", json={}).raise_for_status()
        cloud.delete(holder.id)
        cloud.wait_gone(holder.id)
    assert (guest.wait_stable(), guest.running_on, guest.read()) == ("ACTIVE", ["h1"], guest.id), guest.message
    assert folders(guest) == ["h1"]
    assert cloud.sql("SELECT host FROM host_failures WHERE instance_uuid = :id", id=guest.id) == []
    cloud.client.post(f"{device}/enable", json={}).raise_for_status()
    check_agreement(cloud)


@pytest.mark.slow
@pytest.mark.parametrize("event", ["the device returns", "cancel"])
def test_a_start_waits_for_any_host_if_the_new_ones_device_fails_during_the_copy(cloud, event):
    guest, device = crowded_out(cloud, WHOLE_HOST | WAITS), f"{cloud.url}/jetbridge/v1/hosts/h2/devices/0000:20:00.0"
    with cloud.gates.holding("transfer-disks", starts(guest)):
        cloud.client.post(f"{device}/disable", json={}).raise_for_status()
    wait_until_returned(guest)
    check_audit(cloud)
    if event == "cancel":
        assert cancel(guest).status_code == 204
        assert_returned(guest, "cancelled")
    cloud.client.post(f"{device}/enable", json={}).raise_for_status()
    if event == "the device returns":
        assert_moved(guest)


def test_a_start_without_gpus_leaves_a_disabled_host(cloud):
    guest = released(cloud)
    set_service(cloud, "h1", status="disabled")
    guest.do("jetbridge:startWithoutGpus")
    assert_moved(guest)
    assert (view(guest)["footprint"], guest.devices) == ("without_gpus", set())
    check_agreement(cloud)


@pytest.mark.slow
def test_two_starts_without_gpus_at_once_do_not_lock_a_gpu_together(cloud):
    """h1 has four GPUs, and 9654 MiB more than four such servers need."""
    first, second, third = (Guest.boot(cloud, KINDS["pci"] | RELEASES, ram=61300) for _ in range(3))
    for guest in (first, second, third):
        guest.do("os-stop")
    first.do("jetbridge:startWithoutGpus")
    with cloud.gates.holding("claim-again", lambda: cloud.act(second.id, "jetbridge:startWithoutGpus")):
        third.do("jetbridge:startWithoutGpus")
    assert second.wait_stable() == "ACTIVE"
    assert [each.host for each in (first, second, third)] == ["h1", "h2", "h1"]


def queue_row(guest):
    rows = guest.cloud.client.get(f"{guest.cloud.url}/jetbridge/v1/queue").json()["queue"]
    return next(row for row in rows if row["server_id"] == guest.id)


@pytest.mark.slow
def test_the_queue_keeps_the_gpus_of_a_server_that_is_moving(cloud):
    guest = crowded_out(cloud, WHOLE_HOST)
    with cloud.gates.holding("transfer-disks", starts(guest)):
        row = queue_row(guest)
        assert (row["moves"], row["state"], row["expected_start"] is not None) == (True, "starting", True)
        rival = cloud.wait(cloud.boot(wanted := flavor(cloud, KINDS["pci"])), "ACTIVE", "ERROR")
        assert "promised" in rival["fault"]["message"]
        flavors = cloud.client.get(f"{cloud.url}/jetbridge/v1/capacity").json()["flavors"]
        assert [(each["fits"], each["moving"]) for each in flavors if each["id"] == wanted] == [(0, 1)]
    assert_moved(guest)


@pytest.mark.slow
def test_a_start_moves_to_a_host_of_preemptible_servers_and_stops_them_last(cloud):
    guest = crowded_out(cloud)
    spot = Guest.boot(cloud, WHOLE_HOST | {"jetbridge:preemptible": "true"}, on="h2")
    with cloud.gates.holding("allocate-disks", starts(guest)):
        assert cloud.show(spot.id)["status"] == "ACTIVE"
    cloud.wait(guest.id, "ACTIVE")
    assert_moved(guest)
    wait_for_step(spot, "wait")


@pytest.mark.slow
def test_a_waiting_start_stays_if_its_host_is_free_before_a_copy_would_end(cloud):
    guest = released(cloud, KINDS["pci"] | WAITS)
    cloud.execute_sql("UPDATE claims SET disk_bytes = :size WHERE instance_uuid = :id", size=2**40, id=guest.id)
    Guest.boot(cloud, WHOLE_HOST | RELEASES | {"jetbridge:time_limit": "10m"})
    starts(guest)()
    wait_for_step(guest, "wait")
    assert (queue_row(guest)["moves"], "quicker than a move" in queue_row(guest)["reason"]) == (False, True)
    cloud.advance(minutes=10)
    cloud.wait(guest.id, "ACTIVE")
    assert guest.running_on == ["h1"]
