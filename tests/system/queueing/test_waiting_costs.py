"""Watching the queue plans and stores nothing, and a server's history makes nothing slower. benchmarks/watchers.py measures time."""

import json
import re
import threading

import pytest

from jetbridge.scheduler.queue.shared_forecast import LONG_QUEUE, MIN_AGE
from tests.system.support.cloud import running
from tests.system.support.history import THREE_YEARS, repeat_history, sqlite_steps
from tests.system.support.reservations import parse_time, reservation_settings
from tests.system.support.turns import ONE_MACHINE, Machine, machine, shared_machine  # noqa: F401

# ruff: noqa: F811

pytestmark = pytest.mark.all_in_one


def sentence(machine, server):
    return machine.ok("GET", f"/jetbridge/v1/servers/{server}", user="ana")["server"]["sentence"]["fields"]


def test_readers_share_one_forecast_and_store_nothing(machine):
    machine.run(machine.generated)
    machine.refusal(machine.generated)
    waiting = [machine.join(machine.generated, hints={"wait": "1d"}) for _ in range(2)]

    def poll():
        assert [sentence(machine, each)["position"] for each in waiting] == [1, 2]
        assert list(machine.listed("ana")) == waiting
        machine.ok("GET", "/jetbridge/v1/servers", user="ana")
        machine.ok("GET", f"/jetbridge/v1/servers/{waiting[0]}/journey")  # stores the pending spans

    poll()
    spans, statements = machine.cloud.sql("SELECT count(*) FROM spans"), []
    with machine.cloud.service.database.statement_hook(statements.append):
        for _ in range(10):
            poll()
    plans = [each for each in statements if each.startswith("SELECT queue_entries.instance_uuid,") and "claims" in each]
    assert len(plans) < 5  # the scheduler's own passes go on
    assert machine.cloud.sql("SELECT count(*) FROM spans") == spans


def test_the_pages_of_servers_share_one_state_of_the_queue_until_it_changes(machine):
    stopped = machine.stop(machine.run(machine.generated))
    holder = machine.run(machine.generated)
    waiting = machine.join(machine.generated, hints={"wait": "1d"})
    readers = []

    def note_reader(statement):
        is_of_request = threading.current_thread().name.startswith("AnyIO")  # the queue has passes of its own
        if is_of_request and statement.startswith("SELECT queue_entries.instance_uuid,") and "claims" in statement:
            readers.append(statement)

    def load_pages():
        machine.ok("GET", "/jetbridge/v1/launch-options", user="ali")
        return "start" in machine.offers(stopped)["actions"], machine.capacity(machine.generated)["fits"]

    with machine.cloud.service.database.statement_hook(note_reader):
        assert [load_pages() for _ in range(3)] == [(False, 0)] * 3
    assert 1 <= len(readers) < 9  # usually one for the nine requests, but it expires on a busy machine
    machine.remove(waiting)
    machine.remove(holder)
    assert load_pages() == (True, 1)


def test_the_forecast_follows_each_change_at_once(machine):
    machine.set_rules(time_limit="1h")
    holder = machine.run(machine.generated)
    first, second = (machine.join(machine.generated, hints={"wait": "1d"}) for _ in range(2))
    assert sentence(machine, second)["position"] == 2
    machine.remove(first)
    before = machine.listed()[second]
    assert before["position"] == 1
    machine.command("deadline", holder, "--limit", "10m", "--yes", user="admin")
    sooner = parse_time(before["expected_start"]) - parse_time(machine.listed()[second]["expected_start"])
    assert round(sooner.total_seconds() / 60) == 50
    [(service,)] = machine.cloud.sql("SELECT uuid FROM services WHERE host = 'h1'")
    machine.ok("PUT", f"/os-services/{service}", {"status": "disabled"})
    assert machine.listed()[second]["expected_start"] is None
    machine.ok("PUT", f"/os-services/{service}", {"status": "enabled"})


@pytest.mark.slow
def test_a_long_queue_shows_a_new_request_at_once_and_other_changes_after_a_moment(machine):
    machine.run(machine.generated)
    machine.request(machine.generated, hints={"wait": "1d"}, min_count=LONG_QUEUE)
    machine.cloud.until(lambda: len(machine.listed()) == LONG_QUEUE, "all of them wait")
    last = machine.join(machine.generated, hints={"wait": "1d"})
    assert machine.listed()[last]["position"] == LONG_QUEUE + 1
    machine.remove(next(iter(machine.listed())))
    machine.cloud.advance(seconds=MIN_AGE.total_seconds())
    assert machine.listed()[last]["position"] == LONG_QUEUE


@pytest.mark.slow
def test_no_list_stop_or_start_reads_a_servers_history(tmp_path, capsys):
    with running(tmp_path, ONE_MACHINE, reservation_settings(tmp_path)) as cloud:
        machine = Machine(cloud)
        machine.capsys = capsys
        machine.set_rules(time_limit="8h", idle_limit="2h")
        mine, yours = (machine.stop(machine.run(machine.generated)) for _ in range(2))

        def take_turns():
            machine.command("start", mine)
            machine.command("start", yours, "--queue", "1d", "--no-wait")
            machine.wait_queued(yours)
            machine.command("stop", mine)
            machine.running(yours)
            cloud.update_resources("h1")
            machine.command("list")
            machine.command("stop", yours)
            machine.command("list")
            machine.ok("GET", "/servers/detail", user="ana")

        take_turns()
        repeat_history(cloud.state / "jetbridge.sqlite3", THREE_YEARS)
        with sqlite_steps() as steps:
            take_turns()
        of_history = {text: count for text, count in steps.items() if re.search("instance_actions|holdings", text)}
        assert of_history
        costly = {text: count for text, count in of_history.items() if count > THREE_YEARS}
        assert not costly, json.dumps(costly, indent=1)
