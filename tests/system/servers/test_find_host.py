"""One step finds a server a host, and goes back to it after a failure."""

from __future__ import annotations

import re
from datetime import datetime, timedelta

import pytest

from jetbridge.cli.main import run
from jetbridge.db.clock import utcnow
from tests.system.support import drives
from tests.system.support.cloud import running
from tests.system.support.generated import Team, machines, size_of
from tests.system.support.moves import check_agreement, force_down
from tests.system.support.queues import WAIT
from tests.system.support.teams import host_of, with_users

HOSTS = "h1", "h2", "h3"
WAITS_WITHOUT_H1 = """SELECT id FROM builds WHERE tried_hosts = '["h1"]' AND step = 'wait'"""


@pytest.fixture(scope="module")
def shared(tmp_path_factory):
    folder = tmp_path_factory.mktemp("find-host")
    with running(folder, machines(*HOSTS), with_users(folder)) as cloud:
        yield Team(cloud)


@pytest.fixture
def team(shared):
    yield shared
    shared.reset(*HOSTS)


def break_hosts(team, **calls):
    team.cloud.reload(machines(*HOSTS, **calls))


def as_admin(team):
    return "--url", team.cloud.url, "--user", "admin", "--password", "secret"


def failed_hosts(team):
    return {each["host"]: each["error"] for each in team.ok("GET", "/jetbridge/v1/status")["failed_hosts"]}


def assert_runs_on(guest, host, status="ACTIVE"):
    assert guest.wait_stable() == status, guest.message
    assert guest.host == host
    assert guest.read() == guest.id


def fill_disk(team, host):
    return team.running(team.flavor({}, disk=185), on=host)


def drain(team, host):
    """Drain the host, and return the state and the reason of each server."""
    path = f"/jetbridge/v1/hosts/{host}/drain"
    team.ok("POST", path, {})
    team.cloud.until(lambda: not team.ok("GET", path)["drain"]["running"], "the drain has ended")
    return {each["id"]: (each["state"], each["reason"]) for each in team.ok("GET", path)["drain"]["servers"]}


def test_a_server_leaves_a_host_that_cannot_start_guests_which_is_then_chosen_last(team):
    guest = team.released(generated := team.generated())
    team.running(team.flavor({}))  # the scheduler prefers the fuller host
    break_hosts(team, h1="start_domain")
    guest.do("os-start")
    assert_runs_on(guest, "h2")
    assert "injected failure" in failed_hosts(team)["h1"]
    break_hosts(team)
    assert [host_of(team.boot(generated)) for _ in range(2)] == ["h3", "h1"]


def test_a_new_server_blames_the_host_that_it_has_left_until_a_guest_starts_there(team):
    team.running(team.flavor({}))  # the scheduler prefers the fuller host
    break_hosts(team, h1="start_domain")
    assert host_of(team.boot(team.generated())) != "h1"
    assert "injected failure" in failed_hosts(team)["h1"]
    break_hosts(team)
    team.running(team.flavor({}), on="h1")
    assert failed_hosts(team) == {}


@pytest.mark.parametrize("stored_by", ["this release", pytest.param("an earlier release", marks=pytest.mark.slow)])
def test_a_new_server_that_waits_returns_to_the_host_whose_disk_was_full(team, stored_by):
    patient = team.generated(WAIT)
    team.set_status("h3", "disabled")
    team.running(patient, on="h2")
    break_hosts(team, failure={"error": "No space left on device"}, h1="create_root_disk")
    server = team.request(patient)
    team.cloud.until(lambda: team.cloud.sql(WAITS_WITHOUT_H1), "it has failed on h1, and waits")
    if stored_by == "an earlier release":
        team.cloud.execute_sql("UPDATE builds SET details = json_remove(details, '$.search') WHERE step = 'wait'")
    break_hosts(team)
    sentence = team.ok("GET", f"/jetbridge/v1/servers/{server}")["server"]["sentence"]
    assert "failed to start on the host with the free" in sentence["text"]
    assert ("disk was full" in sentence["text"]) == (stored_by == "this release")
    team.cloud.advance(minutes=61)
    assert host_of(team.active(server)) == "h1"


@pytest.mark.slow
@pytest.mark.parametrize("other_host", ["enabled", "disabled"])
@pytest.mark.parametrize("operation", ["create", "start"])
def test_everyone_reads_why_a_failed_host_is_left_out_and_until_when(team, capsys, operation, other_host):
    patient = team.generated(WAIT)
    released = team.released(patient) if operation == "start" else None
    team.set_status("h3", "disabled")
    team.running(patient, on="h2")
    break_hosts(team, failure={"error": "No space left on device"}, h1="start_domain")
    earliest = utcnow().replace(microsecond=0) + timedelta(hours=1)
    if released:
        team.act(released.id, "os-start")
    server = released.id if released else team.request(patient)
    team.cloud.until(lambda: team.cloud.sql(WAITS_WITHOUT_H1), "it has failed on h1, and waits")
    break_hosts(team)
    team.set_status("h2", other_host)
    team.cloud.advance(minutes=16)

    sentence = team.ok("GET", f"/jetbridge/v1/servers/{server}")["server"]["sentence"]
    assert "whose disk was full. It tries that host again at about" in sentence["text"]
    assert earliest <= datetime.fromisoformat(sentence["fields"]["retry"][:-1]) <= utcnow() + timedelta(minutes=44)
    said = {}
    for command in (["status"], ["queue"], ["who"], ["list"], ["explain", server]):
        capsys.readouterr()
        run([*command, *as_admin(team)])
        said[command[0]] = " ".join("".join(capsys.readouterr()).split())
    assert [name for name, text in said.items() if "in use" in text] == []
    assert re.search("failed on that host: .*No space left on device.* It tries that host again at", said["status"])


@pytest.mark.slow
def test_status_names_a_failed_host_for_a_day(team, capsys):
    guest = team.released(team.generated())
    break_hosts(team, h1="start_domain")
    guest.do("os-start")
    assert run(["status", *as_admin(team)]) == 0
    assert "h1 is chosen last until" in capsys.readouterr().out
    team.cloud.execute_sql("UPDATE host_failures SET failed_at = '2020-01-01 00:00:00.000000'")
    assert failed_hosts(team) == {}


@pytest.mark.slow
def test_a_start_that_fails_everywhere_ends_at_home_and_blames_no_host(team):
    guest = team.released(team.generated(WAIT))
    break_hosts(team, **dict.fromkeys(HOSTS, "start_domain"))
    guest.attempt("os-start")
    assert_runs_on(guest, "h1", "SHUTOFF")
    assert "injected failure" in guest.message
    assert failed_hosts(team) == {}
    check_agreement(team.cloud)


@pytest.mark.slow
def test_a_failed_start_is_explained_in_full_until_the_next_one_waits(team, capsys):
    guest = team.released(patient := team.generated(WAIT))
    error = "QEMU has ended. " * 20 + "This is the cause"
    break_hosts(team, failure={"error": error}, **dict.fromkeys(HOSTS, "start_domain"))
    assert run(["start", guest.id, *as_admin(team)]) == 1
    assert error in capsys.readouterr().err
    verdicts = f"/jetbridge/v1/servers/{guest.id}/verdicts"
    assert error in team.ok("GET", verdicts)["fault"]
    break_hosts(team)
    for host in HOSTS:
        team.running(patient, on=host)
    team.act(guest.id, "os-start")
    team.wait_queued(guest.id)
    assert team.ok("GET", verdicts)["fault"] is None


@pytest.mark.slow
def test_a_start_that_must_stay_tries_no_other_host(team):
    guest = team.released(team.generated())
    break_hosts(team, h1="start_domain")
    guest.attempt("jetbridge:startOnHost")
    assert_runs_on(guest, "h1", "SHUTOFF")
    assert "Then:" not in guest.message


@pytest.mark.slow
def test_a_waiting_start_whose_copy_fails_keeps_its_place(team):
    patient = team.generated(WAIT)
    guest = team.released(patient)
    _, on_h2, on_h3 = (team.running(patient, on=host) for host in HOSTS)
    break_hosts(team, h2="fetch_disk")
    team.act(guest.id, "os-start")
    team.wait_queued(guest.id)
    team.set_status("h2", "disabled")
    team.remove(on_h2.id)
    later = team.join(patient, "admin", host="h3")
    team.set_status("h2", "enabled")
    team.cloud.until(
        lambda: team.cloud.sql("""SELECT id FROM builds WHERE tried_hosts = '["h2"]' AND step = 'wait'"""),
        "it waits again",
    )
    assert list(team.listed()) == [guest.id, later]
    team.remove(on_h3.id)
    team.active(guest.id)
    assert_runs_on(guest, "h3")
    assert list(failed_hosts(team)) == ["h2"]


@pytest.mark.slow
def test_a_waiting_unshelve_keeps_its_place_when_its_host_cannot_start_guests(team):
    patient = team.generated(WAIT)
    (guest := team.running(patient)).do("shelve")
    _, on_h2, on_h3 = (team.running(patient, on=host) for host in HOSTS)
    break_hosts(team, h2="start_domain")
    team.act(guest.id, "unshelve")
    team.wait_queued(guest.id)
    later = team.join(patient, "admin", host="h3")
    team.remove(on_h2.id)
    team.cloud.until(
        lambda: team.cloud.sql("""SELECT id FROM builds WHERE tried_hosts = '["h2"]' AND step = 'wait'"""),
        "it waits again",
    )
    assert list(team.listed()) == [guest.id, later]
    team.remove(on_h3.id)
    team.active(guest.id)
    assert_runs_on(guest, "h3")
    assert list(failed_hosts(team)) == ["h2"]


@pytest.mark.slow
def test_an_unshelve_that_fails_everywhere_keeps_its_disk(team):
    (guest := team.running(team.generated())).do("shelve")
    break_hosts(team, **dict.fromkeys(HOSTS, "start_domain"))
    guest.attempt("unshelve")
    assert guest.wait_stable() == "SHELVED_OFFLOADED"
    assert "injected failure" in guest.message
    check_agreement(team.cloud)
    break_hosts(team)
    guest.do("unshelve")
    assert guest.read() == guest.id


@pytest.mark.slow
@pytest.mark.parametrize("action", ["unshelve", "migrate", "resize", "evacuate"])
def test_every_move_leaves_a_host_that_cannot_start_guests(team, action):
    guest = team.running(team.generated())
    team.running(team.flavor({}), on="h2")  # the scheduler prefers the fuller host
    break_hosts(team, h2="start_domain")
    team.set_status("h1", "disabled")
    if action == "unshelve":
        guest.do("shelve")
    if action == "evacuate":
        force_down(team.cloud, "h1")
    body = {action: {"resize": {"flavorRef": team.generated(disk=20)}, "evacuate": {}}.get(action)}
    before_2_95 = {"OpenStack-API-Version": "compute 2.94"}  # later evacuations leave the server stopped
    team.cloud.client.post(f"/servers/{guest.id}/action", json=body, headers=before_2_95).raise_for_status()
    if guest.wait_stable() == "VERIFY_RESIZE":
        guest.do("confirmResize")
    if action == "evacuate":
        force_down(team.cloud, "h1", False)
        guest.write(guest.id)
    assert_runs_on(guest, "h3")
    assert list(failed_hosts(team)) == ["h2"]


@pytest.mark.slow
def test_a_rescue_moves_a_server_whose_host_is_full(team):
    guest = team.released(team.generated())
    team.running(team.flavor({}, ram=61000))
    guest.do("rescue", {"adminPass": "a-long-secret"})
    assert (guest.wait_stable(), guest.host) == ("RESCUE", "h2")
    assert team.cloud.sql("SELECT admin_password FROM instances WHERE uuid = :id", id=guest.id) == [(None,)]
    guest.do("unrescue")
    assert_runs_on(guest, "h2")
    check_agreement(team.cloud)


@pytest.mark.slow
def test_a_small_server_keeps_its_size_in_a_migration(team):
    guest = team.released(team.generated())
    guest.do("jetbridge:startWithoutGpus")
    guest.do("migrate")
    guest.do("confirmResize")
    assert size_of(guest) == (2, 4096)
    check_agreement(team.cloud)


def test_a_larger_flavor_moves_a_server_and_can_be_undone_until_its_next_start(team):
    own, larger = team.generated(), team.generated(disk=50)
    guest = team.released(own)
    fill_disk(team, "h1")
    guest.do("jetbridge:changeFlavor", {"flavorRef": larger})
    assert guest.host != "h1"
    assert drives.sizes(guest) == (10, 50, 50)
    guest.do("jetbridge:changeFlavor", {"flavorRef": own})
    assert drives.sizes(guest) == (10, 10, 10)
    guest.do("jetbridge:changeFlavor", {"flavorRef": larger})
    guest.do("os-start")
    guest.do("os-stop")
    refusal = team.send("POST", f"/servers/{guest.id}/action", {"jetbridge:changeFlavor": {"flavorRef": own}})
    assert "would shrink the root disk from 50 to 10 GiB" in refusal.text


@pytest.mark.slow
def test_a_disk_grows_on_a_third_host_if_its_own_is_full_and_a_copy_fails(team):
    guest = team.released(team.generated())
    fill_disk(team, "h1")
    break_hosts(team, h2="fetch_disk")
    assert drives.grow(guest, 50).raise_for_status().json()["finished"]
    assert_runs_on(guest, "h3", "SHUTOFF")
    assert drives.sizes(guest) == (50, 50, 50)
    check_agreement(team.cloud)


@pytest.mark.slow
def test_a_server_that_must_stay_gets_no_larger_disk_on_a_full_host(team):
    guest = team.released(team.generated({"jetbridge:stay_on_host": "true"}))
    fill_disk(team, "h1")
    refusal = drives.grow(guest, 50)
    assert refusal.status_code == 409
    assert "cannot move to another host, because its flavor has jetbridge:stay_on_host" in refusal.text


def test_the_queue_says_why_a_request_waits_beside_a_free_gpu(team):
    patient = team.generated(WAIT)
    team.running(patient, on="h1")
    team.set_status("h3", "disabled")
    break_hosts(team, h2="start_domain")
    server = team.join(patient)
    assert team.listed()[server]["reason"] == "it cannot use the free devices: it has already failed on their host"


def waiting_on_h1(team):
    """Return a server on h1 whose start waits, a later request, and the holders of the other hosts' GPUs."""
    patient = team.generated(WAIT)
    guest = team.released(patient)
    holders = [team.running(patient, on=host) for host in ("h2", "h3")]
    team.set_status("h1", "disabled")
    earlier = team.join(patient, "admin")
    team.act(guest.id, "os-start")
    team.wait_queued(guest.id)
    return guest, [earlier, guest.id, team.join(patient, "admin")], holders


@pytest.mark.slow
def test_a_drain_moves_a_waiting_server_which_keeps_its_place(team, capsys):
    guest, order, holders = waiting_on_h1(team)
    assert run(["hosts", "drain", "h1", "--dry-run", *as_admin(team)]) == 0
    assert "and its start goes on" in capsys.readouterr().out
    assert drain(team, "h1") == {guest.id: ("moved", None)}
    team.wait_queued(guest.id)
    assert list(team.listed()) == order
    assert team.cloud.sql("SELECT id FROM claims WHERE host = 'h1'") == []
    for holder, server in zip(holders, order, strict=False):
        team.remove(holder.id)
        team.active(server)
    assert guest.read() == guest.id


@pytest.mark.slow
def test_a_waiting_server_that_a_drain_cannot_move_waits_on(team):
    guest, order, _ = waiting_on_h1(team)
    break_hosts(team, h2="fetch_disk", h3="fetch_disk")
    state, reason = drain(team, "h1")[guest.id]
    assert state == "failed"
    assert "injected failure" in reason
    team.wait_queued(guest.id)
    assert list(team.listed()) == order
