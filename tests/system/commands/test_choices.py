"""`jetbridge allow` on default settings: each refusal names the command, which works at once and can be taken back."""

import json
import re
from dataclasses import replace

import pytest

from jetbridge.db.clock import utcnow
from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.queues import RELEASE, gpus, limit
from tests.system.support.reservations import ReservationClient
from tests.system.support.teams import with_users

PATH = "/jetbridge/v1/choices"
NOTHING = {"extend": None, "grow_disk": None, "reserve": False, "names": False}
ONE_GPU = fleet(host("h1", [gpu(1)]))


@pytest.fixture(scope="module")
def shared(tmp_path_factory):
    folder = tmp_path_factory.mktemp("choices")
    with running(folder, ONE_GPU, with_users(folder)) as cloud:
        yield ReservationClient(cloud)


@pytest.fixture
def site(shared):
    yield shared
    shared.clear()
    shared.ok("PATCH", PATH, NOTHING)


@pytest.fixture
def typed(site, capsys):
    def typed(line, user="ana", code=0):
        result = site.command_line(*line.split(), user=user)
        output = "".join(capsys.readouterr())
        assert result == code, output
        return output

    return typed


def ask_the_admin(typed, line):
    """The member is refused, the admin types the command that the refusal names, and the member succeeds."""
    typed(re.search("`jetbridge (allow .*?)`", typed(line, code=1))[1], "admin")
    typed(line)


def test_an_existing_server_can_be_extended_up_to_the_allowed_total(site, typed):
    server = site.run(site.flavor(gpus(1) | limit("8h")))
    ask_the_admin(typed, f"deadline {server} --extend 2h")
    ask_the_admin(typed, f"deadline {server} --extend 1h")
    assert site.ok("GET", PATH, user="ana")["extend"] == "3h"
    typed("allow extend 4h", "admin")
    assert "by at most 1h" in typed(f"deadline {server} --extend 2h", code=1)
    [before] = json.loads(typed("deadline --json"))
    assert before["latest"] > before["deadline"]

    typed("allow extend --off", "admin")
    typed(f"deadline {server} --extend 1m", code=1)
    after = json.loads(typed(f"deadline {server} --json"))
    assert after["latest"] == after["deadline"] == before["deadline"]


def test_a_flavors_maximum_and_an_admins_own_limit_win(site, typed):
    typed("allow extend 2d", "admin")
    bounded = site.run(site.flavor(limit("8h") | {"jetbridge:time_limit_max": "9h"}))
    limited = site.run(site.flavor(gpus(1)))
    typed(f"deadline {limited} --limit 1h --yes", "admin")
    for server in (bounded, limited):
        assert "jetbridge allow" not in typed(f"deadline {server} --extend 2h", code=1)


def test_the_warning_of_a_stop_offers_the_allowed_extension(site, typed):
    typed("allow extend 30m", "admin")
    site.run(site.flavor(gpus(1) | RELEASE | limit("4m")))
    site.cloud.until(lambda: "--extend 30m" in typed("notices"), "the owner is warned")


def test_a_disk_can_be_grown_while_it_is_allowed(site, typed):
    server = site.run(site.flavor(gpus(1)))
    ask_the_admin(typed, f"grow-disk {server} 30")
    assert "up to 2048 GiB" in typed("allow grow-disk 2T", "admin")
    typed("allow grow-disk --off", "admin")
    assert "jetbridge allow grow-disk" in typed(f"grow-disk {server} 31", code=1)


def test_a_reservation_is_kept_and_ended_after_the_choice_is_taken_back(site, typed):
    flavor = site.flavor(gpus(1) | RELEASE)
    reserve = f"reservation create --flavor {flavor} --start now --duration 2h"
    ask_the_admin(typed, reserve)
    typed("allow reserve --off", "admin")
    assert "jetbridge allow reserve" in typed(reserve, code=1)
    assert site.boot(flavor, "bo")["status"] == "ERROR"
    server = site.run(flavor)
    site.set_times(site.ok("GET", "/jetbridge/v1/reservations")["reservations"][0], end_at=utcnow())
    site.wait_released(server)


@pytest.mark.slow
@pytest.mark.parametrize("enabled", [True, False])
def test_an_explicit_option_wins(launch, tmp_path, enabled):
    site = ReservationClient(launch(ONE_GPU, replace(with_users(tmp_path), reservations_enabled=enabled)))
    if not enabled:
        site.cloud.execute_sql("INSERT INTO choices (name) VALUES ('reserve')")  # from before the option was set
    refused = site.send("PATCH", PATH, {"reserve": not enabled, "names": True}, "admin")
    assert refused.status_code == 409
    assert "[reservations]enabled" in refused.text
    assert site.ok("GET", PATH) == NOTHING | {"reserve": enabled, "reserve_is_configured": True}
    response = site.post_reservation(site.flavor(gpus(1)))
    assert response.status_code == (201 if enabled else 403)
    assert "jetbridge allow" not in response.text


def test_members_see_the_choices_but_cannot_change_them(typed):
    typed("allow names", code=1)
    assert re.search("names +no", typed("allow"))
    typed("allow names", "admin")
    assert re.search("names +yes", typed("allow"))


@pytest.mark.parametrize("words", ["--off", "extend", "extend 1h --off", "names off", "grow-disk 0", "everything"])
def test_an_unclear_choice_changes_nothing(site, typed, words):
    typed(f"allow {words}", "admin", code=2)
    assert site.ok("GET", PATH).items() >= NOTHING.items()
