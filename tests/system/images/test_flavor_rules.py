"""An admin sets a flavor's wait, time limit and idle limit, and gives them to its servers from their next start."""

import json
import re

import pytest

from tests.system.support.queues import PREEMPTIBLE, gpus, limit
from tests.system.support.reservations import PATH, in_hours
from tests.system.support.turns import machine, shared_machine  # noqa: F401

# ruff: noqa: F811

pytestmark = pytest.mark.all_in_one


def hours_left(machine, server):
    seconds = machine.ok("GET", f"/jetbridge/v1/servers/{server}/deadline")["seconds_left"]
    return seconds and round(seconds / 3600)


def keys_of(machine, server):
    return machine.cloud.show(server)["flavor"]["extra_specs"]


def start(machine, server):
    machine.ask(server, "os-start").raise_for_status()
    machine.running(server)


def test_the_command_lists_the_servers_and_changes_nothing_without_consent(machine):
    server = machine.stop(machine.run(machine.generated, name="train"))
    words = "flavor", "rules", "gpu.GPU", "--wait", "2d", "--time-limit", "8h", "--idle-limit", "2h", "--existing"
    output = machine.command(*words, user="admin", code=2)
    assert "train vision 8h 2h shut down and released" in " ".join(output.split())
    assert "would have: wait 2d" in machine.command(*words, "--dry-run", user="admin")
    assert "wait none, time limit none, idle limit none" in machine.command(*words[:3], user="admin")
    assert "jetbridge:time_limit" not in keys_of(machine, server)
    machine.command(*words, "--yes", code=1)
    result = json.loads(machine.command(*words, "--yes", "--json", user="admin"))
    assert result["rules"] == {"wait": "2d", "time_limit": "8h", "idle_limit": "2h"}
    start(machine, server)
    assert hours_left(machine, server) == 8
    assert keys_of(machine, server)["jetbridge:idle_limit"] == "2h"
    machine.audit()


def test_without_existing_only_new_servers_get_the_limits(machine):
    old = machine.stop(machine.run(machine.generated))
    assert machine.set_rules(time_limit="8h")["differing"] == 1
    start(machine, old)
    assert hours_left(machine, old) is None
    machine.stop(old)
    assert hours_left(machine, machine.run(machine.generated)) == 8


def test_a_running_server_gets_and_loses_a_limit_only_at_its_next_start(machine):
    server = machine.run(machine.generated)
    [listed] = machine.set_rules(time_limit="8h", existing=True)["servers"]
    assert (listed["present_rules"]["time_limit"], listed["rules"]["time_limit"]) == (None, "8h")
    assert hours_left(machine, server) is None
    assert machine.set_rules()["differing"] == 0
    start(machine, machine.stop(server))
    assert hours_left(machine, server) == 8
    [listed] = machine.set_rules(time_limit=None, existing=True)["servers"]
    assert listed["keeps_present_deadline"]
    assert hours_left(machine, server) == 8
    start(machine, machine.stop(server))
    assert hours_left(machine, server) is None


def test_the_listing_says_that_a_running_server_stays_unlimited_and_its_advice_limits_it(machine):
    server = machine.run(machine.generated)
    rules = ("flavor", "rules", machine.generated, "--time-limit", "8h", "--existing", "--yes")
    listed = machine.command(*rules, user="admin")
    assert "none now, then 8h" in listed
    advice = re.search("without a time limit until its next start. `jetbridge (.*?)`", listed)[1]
    machine.command(*advice.split(), "--yes", user="admin")
    assert hours_left(machine, server) == 8


def test_a_limit_that_an_admin_set_on_one_server_stays(machine):
    server = machine.stop(machine.run(machine.generated))
    machine.ok("PUT", f"/jetbridge/v1/servers/{server}/deadline", {"limit": "2d"})
    [listed] = machine.set_rules(time_limit="8h", existing=True)["servers"]
    assert listed["exemptions"] == ["own_limit"]
    start(machine, server)
    assert hours_left(machine, server) == 48


@pytest.mark.slow
def test_waiting_and_shelved_servers_get_the_limit_and_keep_their_places(machine):
    shelved = machine.shelve(machine.run(machine.generated))
    released = machine.stop(machine.run(machine.generated))
    holder = machine.run(machine.generated, "bo")
    machine.ask(released, "jetbridge:start", {"wait": "1d"}).raise_for_status()
    machine.wait_queued(released)
    machine.ask(shelved, "jetbridge:unshelve", {"wait": "1d"}).raise_for_status()
    machine.wait_queued(shelved)
    waiters = [released, shelved, machine.join(machine.generated, hints={"wait": "1d"})]
    before = {server: (row["since"], row["expires_at"]) for server, row in machine.listed().items()}
    machine.set_rules(time_limit="8h", existing=True)
    rows = {server: machine.wait_queued(server) for server in waiters}
    assert {server: (row["since"], row["expires_at"]) for server, row in rows.items()} == before
    machine.stop(holder, "bo")
    for server in waiters:
        machine.running(server)
        assert hours_left(machine, server) == 8
        machine.stop(server)
    machine.audit()


def test_a_preempted_server_gets_the_limit_when_it_returns(machine):
    flavor = machine.flavor(gpus(1) | PREEMPTIBLE)
    server = machine.run(flavor)
    machine.set_rules(flavor, time_limit="8h", existing=True)
    machine.stop(machine.run(machine.generated))
    machine.running(server)
    assert hours_left(machine, server) == 8


def test_a_stopped_server_that_holds_its_gpu_begins_its_period_at_its_start(machine):
    flavor = machine.flavor(gpus(1))
    server = machine.stop(machine.run(flavor))
    [listed] = machine.set_rules(flavor, time_limit="8h", idle_limit="1h", existing=True)["servers"]
    assert listed["at_deadline"] == "shelved"
    assert listed["exemptions"] == ["no_reporter"]
    assert hours_left(machine, server) is None
    start(machine, server)
    assert hours_left(machine, server) == 8
    assert "jetbridge:idle_limit" not in keys_of(machine, server)
    machine.audit()


def test_no_server_gets_a_deadline_that_would_delete_its_ephemeral_disk(machine):
    flavor = machine.flavor(gpus(1), **{"OS-FLV-EXT-DATA:ephemeral": 1})
    server = machine.stop(machine.run(flavor))
    path = f"/jetbridge/v1/flavors/{flavor}/rules"
    assert "ephemeral disk" in machine.send("PATCH", path, {"time_limit": "8h"}).text
    machine.ok("POST", f"/flavors/{flavor}/os-extra_specs", {"extra_specs": {"jetbridge:release_on_stop": "true"}})
    [listed] = machine.set_rules(flavor, time_limit="8h", existing=True)["servers"]
    assert listed["exemptions"] == ["ephemeral_disk"]
    start(machine, server)
    assert hours_left(machine, server) is None


def test_a_later_change_of_flavor_replaces_the_pending_rules(machine):
    server = machine.run(machine.generated)
    machine.set_rules(time_limit="8h", existing=True)
    machine.set_rules(time_limit="4h")
    machine.ask(machine.stop(server), "jetbridge:changeFlavor", {"flavorRef": machine.generated}).raise_for_status()
    start(machine, server)
    assert hours_left(machine, server) == 4


@pytest.mark.parametrize("body", [{"wait": "soon"}, {"time_limit": "0"}, {"idle_limit": ""}, {"time_limit": "2d"}])
def test_a_bad_rule_changes_nothing(machine, body):
    specs = gpus(1) | limit("8h") | {"jetbridge:time_limit_max": "1d"}
    flavor = machine.flavor(specs)
    response = machine.send("PATCH", f"/jetbridge/v1/flavors/{flavor}/rules", {"wait": "1h"} | body)
    assert response.status_code == 400
    assert f"jetbridge:{next(iter(body))}" in response.text
    assert machine.ok("GET", f"/flavors/{flavor}/os-extra_specs")["extra_specs"] == specs


@pytest.mark.parametrize(("end", "action"), [("stop", "start"), ("shelve", "unshelve")])
def test_an_action_is_offered_by_the_rules_that_the_server_will_get(machine, end, action):
    server = machine.run(machine.generated)
    machine.set_rules(time_limit="1h", existing=True)
    getattr(machine, end)(server)
    body = {"reservation": {"flavor": machine.generated, "start": in_hours(3), "duration": "1h"}}
    reservation = machine.ok("POST", PATH, body, user="bo")["reservation"]
    try:
        assert action in machine.offers(server)["actions"]
    finally:
        machine.ok("DELETE", f"{PATH}/{reservation['id']}", user="bo")


@pytest.mark.parametrize("before", ["0", "1h"])
def test_the_removal_of_a_wait_reaches_older_servers(machine, before):
    machine.set_rules(wait=before)
    server = machine.stop(machine.run(machine.generated))
    machine.run(machine.generated, "bo")
    assert machine.set_rules(wait=None)["differing"] == 0
    assert machine.ask(server, "os-start").status_code == 409
    machine.command("start", server, "--queue", "2d", "--no-wait")
    row = machine.wait_queued(server)
    machine.set_rules(wait="0")
    assert machine.listed()[server]["expires_at"] == row["expires_at"]


def test_a_preempted_server_waits_as_its_flavor_says_now(machine):
    spot = machine.flavor(gpus(1) | PREEMPTIBLE | {"jetbridge:wait": "1h"})
    server = machine.run(spot)
    machine.set_rules(spot, wait=None)
    machine.run(machine.generated, "bo")
    assert machine.wait_queued(server)["expires_at"] is None
