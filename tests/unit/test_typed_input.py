"""Times, durations, secrets and proxies, as people type, paste and set them."""

import importlib.util
import io
import os
import textwrap
from datetime import datetime

import pytest

from jetbridge.api.times import parse_time
from jetbridge.cli.shared.failures import CliError
from jetbridge.cli.shared.prompts import read_pasted
from jetbridge.client.api import Client
from jetbridge.client.proxies import proxy_for
from jetbridge.errors import Invalid
from jetbridge.formats.invitation import Invitation
from jetbridge.hostlink.credentials import JoinToken
from jetbridge.model.time_limit import parse_duration
from jetbridge.model.times import read_time
from tests.unit.cli.fixed_server import fixed_response_server


@pytest.mark.parametrize(
    ("text", "utc"),
    [
        ("2027-03-01", "00:00"),
        ("2027-03-01 9:00", "09:00"),
        ("2027-03-01  09:00 UTC", "09:00"),
        ("2027-03-01 09:00 UTC-11", "20:00"),
        ("2027-W09-1T09", "09:00"),
        ("2027-03-01t09:00z", "09:00"),
        ("2027-03-01 09:00 UTC+1", "08:00"),
        ("2027-03-01 09:00 +0530", "03:30"),
        ("2027-03-01 09:00-05:00", "14:00"),
        ("2027-03-01T09:00-11:00", "20:00"),
        ("2027-03-01 02:00:00-05:00", "07:00"),
        ("2027-03-01T09:00:01.123456789Z", "09:00:01.123456"),
        ("20270301T090001Z", "09:00:01"),
    ],
)
def test_a_time_is_read_as_meant(text, utc):
    assert read_time(text) == datetime.fromisoformat(f"2027-03-01T{utc}")


@pytest.mark.parametrize(
    "rest",
    [
        " 09.30",
        " 09:00-17:00",
        "T09:00-17:00",
        " 09:00-11:00",
        " 22:00-02:00",
        " 09-11",
        " 9:00 - 11:00",
        "+01:00",
        "-05:00",
        " 09:00 11:00",
        " 09:00 CET",
        " 930",
        " 25:00",
        " 13:00 pm",
        " 9:30 pm",
        " 12am",
        " 9:00p UTC",
        " 09:30.5",
        " 09:00+15:00",
    ],
)
def test_a_time_with_two_readings_is_refused(rest):
    with pytest.raises(ValueError, match="2026-01-31T"):
        read_time(f"2027-03-01{rest}")


def test_a_time_without_a_date_is_the_next_one_where_that_makes_sense():
    now = datetime(2027, 3, 1, 10)
    assert read_time("9:00", now) == datetime(2027, 3, 2, 9)
    assert read_time("12:00+01:00", now) == datetime(2027, 3, 1, 11)
    with pytest.raises(Invalid, match="the date is missing"):
        parse_time("start", "9:00")
    with pytest.raises(ValueError, match="write a time"):
        read_time("2027", now)


def test_only_our_own_routes_take_a_date_with_slashes():
    assert parse_time("start", "2027/03/01", slashes=True) == datetime(2027, 3, 1)
    with pytest.raises(Invalid, match="such as 2026-01-31"):
        parse_time("changes-since", "2027/03/01")


def test_a_plus_sign_that_a_query_turned_into_a_space_is_restored():
    assert parse_time("start", "2027-03-01T09:00:00 01:00") == datetime(2027, 3, 1, 8)


def test_a_duration_is_read_as_meant_or_refused():
    hours = {"8H": 8, " 8 h": 8, "1.5h": 1.5, "1,5 h": 1.5, "90min": 1.5, "1w": 168, "2d 12h": 60, "1H30M": 1.5}
    hours |= {"2 days, 12 hours": 60, "3600s": 1}
    assert {text: parse_duration(text) / 3600 for text in hours} == hours
    for text in ("", "8", "1M", "1mo", "1h30", "1:30", "1,000s", "1 2h", "1h 1h", "-1h", "0h", "3651d", "5ms", "1e3s"):
        assert parse_duration(text) is None, text


TOKEN = JoinToken(host="gpu2", addresses=("192.0.2.1:8773",), fingerprint="f0" * 32, secret="s3cret")
INVITATION = Invitation("https://gpu.example.org:8774", "ab" * 20, "c" * 52)
PASTED = [
    lambda text: f"'{text}'\n",
    lambda text: f'\ufeff"{text}"\r\n',
    lambda text: f"\u201c{text}\u201d.",
    lambda text: f"<{text}>",
    lambda text: f"\n```\n{text}\n```\n",
    lambda text: f"$ sudo jetbridge command {text} --yes",
    lambda text: f"\x1b[200~{text[:50]}\u200b{text[50:]}\x1b[201~",
    lambda text: "\r\n".join(textwrap.wrap(text, 60)),
    lambda text: "\n".join(f"> {line}" for line in textwrap.wrap(text, 60)),
    lambda text: " \\\n  ".join(textwrap.wrap(text, 60)),
]


@pytest.mark.parametrize("paste", PASTED)
def test_a_quoted_or_wrapped_secret_is_accepted(paste, monkeypatch):
    for text, parse, meant in (
        (TOKEN.encode(), JoinToken.decode, TOKEN),
        (INVITATION.url, Invitation.parse, INVITATION),
    ):
        monkeypatch.setattr("sys.stdin", io.StringIO(paste(text)))
        assert read_pasted("Secret", parse) == parse(paste(text)) == meant


def test_a_secret_that_was_cut_short_is_refused():
    with pytest.raises(Invalid, match="not a complete join token"):
        JoinToken.decode(TOKEN.encode()[:-8])
    for length in (1, 30, 51):
        with pytest.raises(Invalid, match="not a whole invitation"):
            Invitation.parse(INVITATION.url[:-length])


def test_the_line_after_a_pasted_secret_stays_unread(monkeypatch):
    monkeypatch.setattr("sys.stdin", stdin := io.StringIO(f"{INVITATION.url}\npassword\n"))
    assert read_pasted("Invitation", Invitation.parse) == INVITATION
    assert stdin.read() == "password\n"


@pytest.fixture
def environment(monkeypatch):
    for name in [name for name in os.environ if name.lower().endswith("_proxy")]:
        monkeypatch.delenv(name)
    return monkeypatch.setenv


def test_requests_and_websockets_get_the_same_proxy(environment):
    environment("all_proxy", "all.test:3128")
    environment("https_proxy", "http://secure.test:3128/")
    environment("no_proxy", ".lab.test,192.0.2.0/24")
    for scheme in ("http", "ws"):
        assert proxy_for(f"{scheme}s://gpu.test:8774") == "http://secure.test:3128"
        assert proxy_for(f"{scheme}://gpu.test:8774") == "http://all.test:3128"
        for host in ("gpu.lab.test", "192.0.2.7", "localhost", "127.0.0.2", "[::1]"):
            assert proxy_for(f"{scheme}s://{host}:8774") is None


def test_the_api_client_uses_that_proxy(environment):
    with fixed_response_server(200, b"{}") as (url, received):
        environment("all_proxy", url)
        assert Client("http://gpu.test:8774").get("/x") == {}
    assert received[0]["path"] == "http://gpu.test:8774/x"
    with pytest.raises(CliError, match=r"through the environment's proxy.*add gpu\.test to no_proxy"):
        Client("http://gpu.test:8774").get("/x")


@pytest.mark.skipif(bool(importlib.util.find_spec("python_socks")), reason="the packages for SOCKS are installed")
def test_a_socks_proxy_names_the_packages_that_it_needs(environment):
    environment("all_proxy", "socks://127.0.0.1:1")
    with pytest.raises(CliError, match="pip install --prefer-binary PySocks"):
        Client("https://gpu.test:8774").get("/x")
