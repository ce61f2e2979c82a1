"""The process is killed during an operation. After a restart, no resource is leaked and no request is pending.

These are a few kill points. tests/kill covers all of them.
"""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import pytest

from jetbridge.db import operations
from jetbridge.db.engine import Database
from jetbridge.errors import UnknownDestination
from jetbridge.steps import workflows
from jetbridge.steps.observer import Moment
from tests.system.support.child import SENT, KillableCloud, KillPoint, killed_at
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.invariants import Journals, check_at_rest

pytestmark = pytest.mark.slow

GPU = {"pci_passthrough:alias": "GPU:1"}


@pytest.fixture
def cloud(tmp_path: Path) -> Iterator[KillableCloud]:
    cloud = KillableCloud(tmp_path)
    cloud.write_fleet(fleet(host("h1", [gpu(1), gpu(2)])))
    yield cloud
    cloud.stop()


@pytest.mark.parametrize(
    ("step", "moment"),
    [("claim", Moment.CHANGED), ("define", Moment.CHANGED), ("start", Moment.RECORDED), ("start", Moment.CHANGED)],
)
def test_a_killed_build_resumes_after_a_restart(cloud: KillableCloud, step: str, moment: Moment) -> None:
    journals = Journals(cloud)
    with killed_at(cloud, KillPoint(step, moment)):
        cloud.boot(cloud.flavor("g", GPU))
    server_id = cloud.only_server()
    journals.killed()
    cloud.start()
    check_at_rest(cloud)
    server = cloud.show(server_id)
    assert server["status"] == "ACTIVE"
    assert cloud.statuses() == ["allocated", "available"]
    assert cloud.sql("SELECT state FROM builds") == [("done",)]
    cloud.delete(server_id)
    cloud.wait_gone(server_id)
    journals.check()


@pytest.mark.parametrize("count", [1, 2])
def test_a_resumed_build_gets_the_last_gpus_that_it_had_allocated(cloud: KillableCloud, count: int) -> None:
    """The scheduler wrote the allocations, and the conductor died before it recorded the hosts."""
    config = {"pci": {"report_in_placement": True}, "filter_scheduler": {"pci_in_placement": True}}
    content = fleet(host("h1", [gpu(number) for number in range(count)]))
    content["config"] = {**config, "pci": {**content["config"]["pci"], **config["pci"]}}
    cloud.write_fleet(content)
    with killed_at(cloud, KillPoint("select_destinations", SENT)):
        cloud.boot(cloud.flavor("g", GPU), min_count=count, max_count=count)
    cloud.start()
    check_at_rest(cloud)
    assert cloud.sql("SELECT vm_state FROM instances") == [("active",)] * count


def test_a_build_that_is_done_is_not_undone(cloud: KillableCloud) -> None:
    with killed_at(cloud, KillPoint("activate", Moment.CHANGED)):
        cloud.boot(cloud.flavor("g", GPU))
    server_id = cloud.only_server()
    cloud.start()
    check_at_rest(cloud)
    assert cloud.show(server_id)["status"] == "ACTIVE"
    assert cloud.statuses() == ["allocated", "available"]


@pytest.mark.parametrize(("step", "moment"), [("stop", Moment.RECORDED), ("mark-deleted", Moment.CHANGED)])
def test_a_killed_delete_completes_after_a_restart(cloud: KillableCloud, step: str, moment: Moment) -> None:
    """Cover both edges: a kill before the delete's first change, and a kill after its last step."""
    with killed_at(cloud, KillPoint(step, moment)):
        server_id = cloud.boot(cloud.flavor("g", GPU))
        cloud.wait(server_id, "ACTIVE")
        cloud.delete(server_id)
    cloud.start()
    check_at_rest(cloud)
    assert cloud.client.get(f"/servers/{server_id}").status_code == 404
    assert cloud.statuses() == ["available", "available"]
    assert cloud.domains("h1") == {}


def test_a_host_finds_the_files_of_a_killed_delete_that_the_conductor_finished(cloud: KillableCloud) -> None:
    """The domain and the server are already gone, so only the files remain to be found."""
    with killed_at(cloud, KillPoint("undefine", Moment.CHANGED)):
        server_id = cloud.boot(cloud.flavor("g", GPU))
        cloud.wait(server_id, "ACTIVE")
        cloud.delete(server_id)
    [folder] = [each for each in (cloud.state / "sim/h1/guests").iterdir() if each.name not in cloud.foreign["h1"]]
    database = Database(cloud.database_url.render_as_string(hide_password=False))
    cloud.execute_sql("UPDATE builds SET state = 'queued' WHERE kind = 'delete'")
    host_down = UnknownDestination(topic="compute:h1")
    skipped = database.write(lambda conn: workflows.skip_unsent(conn, operations.unfinished(conn)[0], host_down))
    assert skipped.step == "forget"
    database.close()
    cloud.start()
    cloud.wait_gone(server_id)
    cloud.update_resources("h1")
    check_at_rest(cloud)
    assert (cloud.deleted_servers(), folder.exists()) == ([server_id], True)
    cloud.erase_deleted()
    assert not folder.exists()
    assert cloud.statuses() == ["available", "available"]


def history(cloud: KillableCloud, server_id: str) -> list[tuple[str, str | None, list[str]]]:
    """Return the server's actions, newest first, each with its message and event names."""
    path = f"/servers/{server_id}/os-instance-actions"
    responses = []
    for entry in cloud.client.get(path).json()["instanceActions"]:
        action = cloud.client.get(f"{path}/{entry['request_id']}").json()["instanceAction"]
        events = [event["event"] for event in action["events"]]
        responses.append((action["action"], action["message"], events))
    return responses


@pytest.mark.parametrize(("point", "moment"), [("stop", SENT), ("stop", Moment.RECORDED)])
def test_a_killed_delete_that_fails_on_resume_records_its_error(
    cloud: KillableCloud, point: str, moment: Moment | str
) -> None:
    """The error belongs to the delete action, not to the create action."""
    failing = {"fail": {"undefine_domain": {"times": 1, "error": "internal error: not now"}}}
    cloud.write_fleet(fleet(host("h1", [gpu(1), gpu(2)], simulate=failing)))
    with killed_at(cloud, KillPoint(point, moment)):
        server_id = cloud.boot(cloud.flavor("g", GPU))
        cloud.wait(server_id, "ACTIVE")
        cloud.delete(server_id)
    cloud.start()
    check_at_rest(cloud)
    server = cloud.show(server_id)
    assert server["status"] == "ERROR"
    assert "not now" in server["fault"]["message"]
    [deleted, created] = history(cloud, server_id)
    assert (deleted[0], deleted[1], set(deleted[2])) == ("delete", "Error", {"compute_terminate_instance"})
    assert created[0] == "create"
    assert created[1] is None
    assert "compute_terminate_instance" not in created[2]
    cloud.delete(server_id)
    cloud.wait_gone(server_id)
    assert cloud.statuses() == ["available", "available"]


def test_a_killed_stop_completes_after_a_restart(cloud: KillableCloud) -> None:
    with killed_at(cloud, KillPoint("power-off", Moment.RECORDED)):
        server_id = cloud.boot(cloud.flavor("g", GPU))
        cloud.wait(server_id, "ACTIVE")
        cloud.act(server_id, "os-stop", None)
    cloud.start()
    check_at_rest(cloud)
    assert cloud.show(server_id)["status"] == "SHUTOFF"
    assert history(cloud, server_id)[0] == ("stop", None, ["compute_stop_instance"])
