"""SIGKILL between a notice's commit and its sending, and during the sending."""

from contextlib import suppress

import httpx
import pytest

from jetbridge.steps.observer import Moment
from tests.servers.mail import MailServer
from tests.system.support.child import KillableCloud, KillPoint
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.sending import SHORT_TURN, Sending, stop_polling
from tests.system.support.teams import with_users


@pytest.fixture
def mail():
    with MailServer() as server:
        yield server


@pytest.fixture
def site(tmp_path, mail):
    cloud = KillableCloud(tmp_path, with_users(tmp_path))
    cloud.write_fleet(fleet(host("h1", [gpu(1), gpu(2), gpu(3)])))
    cloud.start()
    site = Sending(cloud)
    site.add_mail(mail, "ana")
    yield site
    cloud.stop()


def restart(site):
    site.cloud.start()
    Sending(site.cloud).settle()


def warned_of(mail):
    return [each["Subject"].split()[1] for each in mail.messages]


def test_a_kill_after_the_commit_loses_no_notice(site, mail):
    flavor = site.flavor(SHORT_TURN)
    site.cloud.ask(stop_polling)
    site.cloud.arm(KillPoint("activate", Moment.CHANGED))
    with suppress(httpx.TransportError):
        site.create(flavor, name="train")
    site.cloud.wait_killed()
    assert site.cloud.sql("SELECT kind FROM notices WHERE NOT dispatched") == [("stop_warning",)]
    restart(site)
    assert warned_of(mail) == ["train"]


@pytest.mark.ci
def test_a_kill_during_the_sending_repeats_only_the_messages_in_flight(site, mail):
    site.warned("sent")
    site.settle()
    mail.answers.clear()
    site.warned("first")
    site.warned("second")
    site.until_sent(lambda: mail.having("Server second"), "the mail server has both warnings")
    site.cloud.kill()
    mail.answers.set()
    restart(site)
    assert sorted(warned_of(mail)) == ["first", "first", "second", "second", "sent"]
