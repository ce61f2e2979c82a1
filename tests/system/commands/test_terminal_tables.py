"""A member's tables on a terminal of 80 columns, and the states in them."""

import re
from datetime import timedelta

import pytest

from jetbridge.cli.main import run
from jetbridge.db.clock import utcnow
from tests.system.support.cloud import running
from tests.system.support.laptops import Site
from tests.system.support.reservations import reservation_settings
from tests.system.support.turns import ONE_MACHINE
from tests.zones import in_zone, on_terminal

pytestmark = pytest.mark.all_in_one

FLAVOR, HOLDER, WAITER = "gpu.RTX_PRO_6000_Max-Q", "llama-finetune-2027", "resnet ablation 3"
TABLES = ("list", "queue", "capacity", "who", "deadline", "quota show", "servers", "usage", "reservation list")


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    folder = tmp_path_factory.mktemp("tables")
    with running(folder, ONE_MACHINE, reservation_settings(folder)) as cloud:
        site = Site(cloud)
        specs = site.ok("GET", f"/flavors/{site.flavors['gpu.GPU']}/os-extra_specs")["extra_specs"]
        flavor = site.ok("POST", "/flavors", {"flavor": {"name": FLAVOR, "vcpus": 4, "ram": 16384, "disk": 1}})
        flavor = flavor["flavor"]["id"]
        site.ok("POST", f"/flavors/{flavor}/os-extra_specs", {"extra_specs": {**specs, "jetbridge:time_limit": "8h"}})
        site.boot(flavor, "ana", name=HOLDER)
        site.wait_queued(site.create(flavor, "ali", {"wait": "2d"}, name=WAITER).json()["server"]["id"])
        day = (utcnow() + timedelta(days=3)).date()
        create = (
            "create",
            "--flavor",
            flavor,
            "--start",
            f"{day} 09:00",
            "--duration",
            "2h",
            "--name",
            "deadline-week",
        )
        assert site.command_line("reservation", *create, user="ana") == 0
        yield site


def typed(site, command, columns):
    """Return the screen without the notes, which the terminal wraps itself."""
    with in_zone("Asia/Kolkata"), on_terminal() as screen, pytest.MonkeyPatch.context() as patch:
        patch.setenv("COLUMNS", str(columns))
        code = run([*command.split(), "--url", site.cloud.url, "--user", "ana", "--password", "secret"])
    assert code == 0, screen.getvalue()
    return re.sub(r"\x1b\[[\d;]*m|(?m:^(note|warning): .*\n)", "", screen.getvalue())


def words(screen):
    """Return the words, with all whole durations as the same one: the clock runs on between two commands."""
    return set(re.findall(r"[^\s─]*[A-Za-z][^\s─]*", re.sub(r"\b(\d+[dhms])+\b", "1h", screen)))


def test_each_table_fits_with_whole_words_and_names(site):
    for command in TABLES:
        narrow = typed(site, command, 80)
        site.cloud.advance(seconds=1)
        wide = typed(site, command, 400)
        assert max(map(len, narrow.splitlines())) <= 80, narrow
        assert words(narrow.partition("A wider terminal")[0]) <= words(wide), narrow
        assert [name for name in (HOLDER, WAITER) if name in wide and name not in narrow] == []


def test_every_table_has_the_states_of_list_also_in_a_pipe(site, capsys):
    for command in ("list", "servers"):
        screen = typed(site, command, 400)
        assert re.search(
            rf"{HOLDER} +running .*{WAITER} +waiting |{WAITER} +waiting .*{HOLDER} +running ", screen, re.S
        )
    assert "): running" in typed(site, f"explain {HOLDER}", 400)
    assert site.command_line("servers", user="ana") == 0
    piped = capsys.readouterr().out
    assert re.search(rf"{HOLDER} +running ", piped)
    assert re.search(rf"{WAITER} +waiting( \(\w+\))? +- ", piped)


def test_a_waiting_requests_time_reads_as_a_start_also_in_a_pipe(site, capsys):
    site.cloud.until(lambda: re.search(r"waiting \(1\) .* starts \d", typed(site, "who", 400)), "a start is expected")
    assert site.command_line("who", user="ana") == 0
    assert re.search(r"starts \d{4}-\d\d-\d\dT", capsys.readouterr().out)
