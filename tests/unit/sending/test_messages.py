"""The text of a message."""

from datetime import datetime, timedelta

import pytest

from jetbridge.model.notice import Kind, Notice
from jetbridge.model.sending import Channel
from jetbridge.sending.messages import of_notices
from tests.zones import in_zone

NOW = datetime(2030, 7, 1, 12)
USERS = {str(number): f"user{number}" for number in range(10)}


def message(channel, names):
    stop, fields = NOW + timedelta(minutes=25), {"at": "2030-07-01T12:25:00Z"}
    warnings = [
        Notice("", Kind.STOP_WARNING, "id", name, "soon.time_limit", fields, NOW, "p", str(number % 10), stop)
        for number, name in enumerate(names)
    ]
    return of_notices(warnings, "https://gpu.example", Channel(channel, "", ""), USERS, NOW)


def test_mail_has_the_sites_zone_and_says_how_soon():
    with in_zone("Europe/Berlin"):
        assert "stopped at 2030-07-01 14:25 UTC+2 (in 25 min), when" in message("mail", ["train"]).body


@pytest.mark.parametrize("name", ["train", "x" * 255])
def test_a_digest_is_short_and_names_every_owner(name):
    digest = message("chat", [name] * 45)
    listed = digest.body.count("(in 25 min)")
    assert len(digest.text) < 1000
    assert listed > 0
    assert f"And {45 - listed} more for {', '.join(USERS.values())}." in digest.body
    assert digest.body.endswith("https://gpu.example/ui/#/notices")
