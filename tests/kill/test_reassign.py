"""SIGKILL to the service during `jetbridge user reassign`, which is then repeated."""

import json

import pytest

from jetbridge.steps.observer import Moment
from tests.system.support import routed
from tests.system.support.child import KillableCloud, KillPoint
from tests.system.support.moves import Guest, check_agreement
from tests.system.support.people import People
from tests.system.support.points import BEFORE_COMMIT, COMMITTED
from tests.system.support.teams import VISION, with_users

MOVE = "api.jetbridge.reassignment.routes.carry_out"
POINTS = [
    KillPoint(MOVE, BEFORE_COMMIT),
    pytest.param(KillPoint(MOVE, COMMITTED), marks=pytest.mark.ci),
    KillPoint(MOVE, COMMITTED, skip=1),
    KillPoint("report-owner", Moment.CHANGED),
    KillPoint("write-note", Moment.RECORDED),
]
PARTS = """
SELECT project_id FROM instances UNION SELECT project_id FROM ports
UNION SELECT project_id FROM volumes WHERE name = 'results'
UNION SELECT json_extract(spec, '$.project_id') FROM request_specs
UNION SELECT g.project_id FROM port_security_groups p JOIN security_groups g ON g.id = p.group_id
"""


@pytest.fixture
def site(tmp_path, capsys, monkeypatch):
    cloud = KillableCloud(tmp_path, with_users(tmp_path))
    cloud.write_fleet(routed.two_hosts())
    cloud.start()
    site = People(cloud)
    site.capsys, site.monkeypatch = capsys, monkeypatch
    site.ok("POST", f"{routed.OWN_API}/adopt", {})
    routed.sync(cloud)
    yield site
    cloud.stop()


@pytest.mark.parametrize("point", POINTS, ids=lambda each: f"{each.step}-{each.moment}-{each.skip}")
def test_a_server_is_in_one_project_with_all_its_parts_and_a_repetition_completes_the_rest(site, point):
    cloud, train = site.cloud, site.server("train", "bo")
    Guest(cloud, train).write("weights")
    results, _ = site.volume("results", "bo", train), site.volume("spare", "bo")
    site.user("set", "bo", "--project", "vision")
    cloud.stop()
    cloud.start(kill_point=point)
    site.user("reassign", "bo", "--yes", code=1)
    cloud.wait_killed()
    assert len(cloud.sql(PARTS)) == 1

    cloud.start()
    cloud.client.auth = ("admin", "secret")
    check_agreement(cloud)
    site.user("reassign", "bo", "--yes")
    assert cloud.sql(f"{PARTS} UNION SELECT project_id FROM volumes") == [(VISION,)]
    notes = [site.storage("bo").file(results).with_suffix(".json"), *cloud.state.glob("sim/*/guests/*/.server.json")]
    assert [json.loads(each.read_text())["project_id"] for each in notes] == [VISION, VISION]
    site.type("start", "train", user="bo")
    assert Guest(cloud, train).read() == "weights"
    check_agreement(cloud)
