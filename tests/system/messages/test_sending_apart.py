"""Notices are sent with separate services too."""

import pytest

from tests.connections import connected
from tests.servers.mail import MailServer
from tests.system.support.cloud import SEPARATE, fleet, gpu, host
from tests.system.support.sending import Sending
from tests.system.support.teams import with_users


@pytest.mark.slow
@pytest.mark.parametrize("deployment", [SEPARATE], indirect=True)
def test_the_api_sends_the_notice_that_an_agent_has_recorded(launch, tmp_path):
    login = {"auth_type": "http_basic", "username": "admin", "password": "secret"}
    site = Sending(launch(fleet(host("h1", [gpu(1)])), connected(with_users(tmp_path), placement=login)))
    with MailServer() as mail:
        site.add_mail(mail, "ana")
        site.warned("train")
        assert mail.wait("train will be stopped soon").recipients == ["ana@example.org"]
