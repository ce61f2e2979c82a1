"""A visit ends when its user is removed, its database is restored or its guest crashes."""

import pytest

from jetbridge.service.backup import write_backup
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.jobs import runs
from tests.system.support.moves import check_agreement, force_down
from tests.system.support.people import People
from tests.system.support.queues import RELEASE, gpus
from tests.system.support.reservations import reservation_settings
from tests.system.support.restores import restore
from tests.system.support.visits import Visits, visits_path

pytestmark = pytest.mark.slow


class Site(Visits, People):
    pass


@pytest.fixture
def site(launch, tmp_path, capsys, monkeypatch):
    """Its ``server`` waits with a job."""
    site = Site(launch(fleet(host("h1", [gpu(1)])), reservation_settings(tmp_path)))
    site.capsys, site.monkeypatch = capsys, monkeypatch
    flavor = site.flavor(gpus(1) | RELEASE)
    site.server, site.holder = site.reachable(flavor), site.run(flavor, "bo")
    site.submit(site.server, "true").raise_for_status()
    site.wait_queued(site.server)
    return site


def test_the_visit_of_a_removed_user_ends_with_its_lease(site, tmp_path):
    lease = site.visit(site.server)
    site.user("remove", "ana", "--file", str(tmp_path / "users"))
    assert site.send("PUT", visits_path(site.server, lease), user="ana").status_code == 401
    site.cloud.advance(minutes=4)
    site.await_end(site.server)
    assert (site.view(site.server)["footprint"], site.domain(site.server)["state"]) == ("disks_only", "shutoff")


def test_a_server_is_given_away_only_after_its_visit(site):
    site.ok("DELETE", f"/jetbridge/v1/queue/{site.server}", user="ana")
    site.outcome(site.server)
    lease, owner = site.visit(site.server), f"/jetbridge/v1/servers/{site.server}/owner"
    assert "being fetched" in site.send("PUT", owner, {"user": "ali"}, "ana").text
    site.leave(site.server, lease)
    site.ok("PUT", owner, {"user": "ali"}, "ana")


@pytest.mark.all_in_one
@pytest.mark.parametrize("has_ended", [True, False], ids=["the visit ended after the backup", "the guest still runs"])
def test_a_restore_ends_the_visit_and_a_stop_frees_the_rest(site, has_ended):
    lease = site.visit(site.server)
    write_backup(site.cloud.folder / "backup", site.cloud.state, {}, None, lambda _: None, None)  # without a wait
    if has_ended:
        site.leave(site.server, lease)
    restore(site.cloud)
    site.cloud.start()
    site.cloud.client.auth = ("admin", "secret")
    site.await_end(site.server)
    assert site.renew(site.server, lease)["state"] == "ended"
    site.cloud.update_resources("h1")
    assert site.status(site.server) == ("SHUTOFF" if has_ended else "ACTIVE")
    site.type("stop", site.server)
    assert (site.outcome(site.server), runs(site.cloud)) == (("unknown", None), {})
    check_agreement(site.cloud)


@pytest.mark.all_in_one
def test_a_visit_survives_its_guests_crash_and_is_refused_while_the_host_is_down(site):
    before, lease = site.condition(site.server), site.visit(site.server)
    site.cloud.hypervisor("h1").destroy_domain(site.view(site.server)["domain"])
    site.leave(site.server, lease)
    assert site.condition(site.server) == before
    force_down(site.cloud, "h1")
    refusal = site.send("POST", visits_path(site.server), user="ana")
    assert refusal.status_code in (409, 503)
    assert "down" in refusal.text
