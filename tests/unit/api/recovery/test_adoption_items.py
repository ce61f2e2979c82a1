"""What an adoption makes of a host's report, and which starts it owes."""

from dataclasses import replace
from datetime import timedelta

import pytest

from jetbridge.api.jetbridge.recovery.rules import adoption_items
from jetbridge.model.adoption import Change, Goal, Item
from jetbridge.model.disk import DiskKind
from jetbridge.model.server import VmState
from tests.unit.api.recovery.build import DATA, NOW, VM, disk, server

DAY = timedelta(days=1)
START = Item("server", VM, "vm", Change.STARTED, "h1", goal=Goal.RUNNING)


def test_a_report_gives_a_change_for_each_finding_about_a_server_that_exists():
    report = {"detached": {DATA: VM}, "grown": {VM: 20}, "goals": {VM: "running"}, "flavors": {VM: {"name": "big"}}}
    detached, grown, resized = adoption_items.of_report("h1", report, {VM: server()})
    assert (detached.change, detached.volume) == (Change.DETACHED, DATA)
    assert (grown.change, grown.size_gb) == (Change.GROWN, 20)
    assert resized == replace(START, change=Change.NEW_FLAVOR, flavor="big", may_release=True, restarts=True)
    assert list(adoption_items.of_report("h1", report, {})) == []


def test_a_guest_may_be_on_an_unseen_host_or_in_a_lost_folder():
    assert adoption_items.may_be_elsewhere(VM, [], {"h2": "it is down"})
    assert adoption_items.may_be_elsewhere(VM, [disk()], {})
    assert not adoption_items.may_be_elsewhere(VM, [disk(kind=DiskKind.RETAINED), disk(server="other")], {})


@pytest.mark.parametrize(
    ("changes", "is_owed"),
    [
        pytest.param({}, True, id="stopped by the adoption"),
        pytest.param({"started_at": NOW - 2 * DAY}, True, id="last started before it"),
        pytest.param({"started_at": NOW}, False, id="started since"),
        pytest.param({"since": NOW - 7 * DAY}, False, id="a week has passed"),
        pytest.param({"goal": Goal.STOPPED}, False, id="it was off"),
        pytest.param({"server": server()}, False, id="it runs"),
    ],
)
def test_whether_an_earlier_adoption_owes_a_start(changes, is_owed):
    facts = {"server": server(vm_state=VmState.STOPPED), "goal": Goal.RUNNING, "since": NOW - DAY, "started_at": None}
    assert adoption_items.is_start_owed(**facts | changes, now=NOW) is is_owed


def test_an_owed_start_is_added_unless_another_item_decides_the_servers_state():
    grown = replace(START, change=Change.GROWN, goal=None)
    released = replace(START, change=Change.RELEASED, goal=Goal.RELEASED)
    moved = replace(released, change=Change.MOVED, disk="folder")
    assert adoption_items.with_owed_starts([grown], {VM: START}) == [grown, START]
    assert adoption_items.with_owed_starts([released], {VM: START}) == [replace(released, goal=Goal.RUNNING)]
    assert adoption_items.with_owed_starts([moved], {VM: START}) == [moved]
