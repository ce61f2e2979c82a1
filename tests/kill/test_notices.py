"""A kill around a colleague's request, or during a host's outage, neither loses nor doubles the owner's notice."""

from contextlib import suppress

import httpx
import pytest

from jetbridge.steps.observer import Moment
from tests.servers.mail import MailServer
from tests.system.support import clock
from tests.system.support.child import KillableCloud, KillPoint
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.queues import RELEASE, gpus
from tests.system.support.sending import Sending, stop_polling
from tests.system.support.teams import host_of, with_users

REQUESTS = {
    "give-back": ("stopped", "ali", "POST", "/servers/{server}/action", {"os-stop": None}),
    "power-cycle": ("restarted", "ali", "POST", "/servers/{server}/action", {"reboot": {"type": "HARD"}}),
    "mark-deleted": ("deleted", "admin", "DELETE", "/servers/{server}", None),
    "spawn": ("restarted", "admin", "POST", "/jetbridge/v1/hosts/{host}/drain", {}),
}
"""By the step that is killed."""


@pytest.fixture
def mail():
    with MailServer() as server:
        yield server


@pytest.fixture
def site(tmp_path):
    cloud = KillableCloud(tmp_path, with_users(tmp_path))
    cloud.write_fleet(fleet(host("h1", [gpu(1)]), host("h2", [gpu(1)])))
    cloud.start()
    yield Sending(cloud)
    cloud.stop()


def restart(site):
    cloud = site.cloud
    cloud.start()
    cloud.until(lambda: not cloud.sql("SELECT 1 FROM builds WHERE state NOT IN ('done', 'failed')"), "all has ended")


def kinds(site, user="ana"):
    return [each["kind"] for each in site.notices(user)]


@pytest.mark.parametrize("moment", [Moment.RECORDED, Moment.CHANGED])
@pytest.mark.parametrize("step", REQUESTS)
def test_an_interrupted_request_of_another_user_gives_one_notice_and_one_mail(site, mail, step, moment):
    kind, user, method, path, body = REQUESTS[step]
    site.add_mail(mail, "ana")
    server = site.run(site.flavor(gpus(1) | RELEASE), name="train")
    path = path.format(server=server, host=host_of(site.cloud.show(server)))
    site.cloud.ask(stop_polling)
    site.cloud.arm(KillPoint(step, moment))
    with suppress(httpx.TransportError):
        site.send(method, path, body, user)
    site.cloud.wait_killed()
    restart(site)
    site.settle()
    assert (kinds(site), kinds(site, user)) == ([kind], [])
    assert [each["Subject"] for each in mail.messages] == [f"Server train was {kind}"]


def test_an_outage_is_told_once_however_often_the_service_is_killed(site):
    name = host_of(site.cloud.show(site.run(site.flavor(gpus(1)))))
    for is_down, expected in ((True, ["unreachable"]), (True, ["unreachable"]), (False, ["unreachable", "reachable"])):
        site.set_service(name, forced_down=is_down)
        site.cloud.kill()
        restart(site)
        for _ in range(3):
            site.cloud.advance(minutes=1)
            site.cloud.ask(clock.finish_tasks)
        assert kinds(site) == expected
