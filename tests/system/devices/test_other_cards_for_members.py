"""A member with a generated flavor and a reservation gets a working card, and reads nothing of the host's error."""

import pytest

from tests.system.support.bad_cards import ERROR, failing, health
from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.queues import Queue
from tests.system.support.teams import with_users

BAD, GOOD = "0000:01:00.0", "0000:02:00.0"


@pytest.mark.slow
def test_a_members_start_in_a_reservation_takes_another_card(tmp_path):
    def content(**more):
        return fleet(host("h1", [gpu(1), gpu(2)], **more), reservations={"enabled": True})

    with running(tmp_path, content(), with_users(tmp_path)) as cloud:
        team = Queue(cloud)
        name = team.ok("POST", "/jetbridge/v1/flavor-proposals")["flavors"][0]["name"]
        flavor = next(each["id"] for each in team.ok("GET", "/flavors")["flavors"] if each["name"] == name)
        server = team.run(flavor)
        team.ok("POST", f"/servers/{server}/action", {"os-stop": None}, "ana")
        cloud.wait(server, "SHUTOFF")
        cloud.reload(content(simulate=failing(BAD)))
        body = {"reservation": {"flavor": flavor, "duration": "2h"}}
        reservation = team.ok("POST", "/jetbridge/v1/reservations", body, "ana")["reservation"]["id"]

        team.ok("POST", f"/servers/{server}/action", {"os-start": None}, "ana")
        team.active(server)

        assert cloud.owned_addresses(server) == [GOOD]
        assert health(cloud) == {("h1", BAD): "suspect"}
        members = team.ok("GET", f"/jetbridge/v1/reservations/{reservation}", user="ana")["reservation"]["servers"]
        assert [each["id"] for each in members] == [server]
        actions = f"/servers/{server}/os-instance-actions"
        request = team.ok("GET", actions, user="ana")["instanceActions"][0]["request_id"]
        shown = team.send("GET", f"{actions}/{request}", user="ana").text
        assert "compute_try_other_card" in shown
        assert ERROR not in shown
        team.audit()
