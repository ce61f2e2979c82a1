"""Who uses what: the load of servers in lists, histories, metrics and usage reports."""

import base64
import json
import shlex
import threading
from collections import Counter

import pytest
import sqlalchemy as sa

from jetbridge.cli.main import run
from jetbridge.virt.in_guest.load_reporter import REPORTER
from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.loads import BUSY, IDLE, REPORTS, Loads
from tests.system.support.moves import Guest
from tests.system.support.queues import RELEASE, gpus
from tests.system.support.teams import with_users

pytestmark = pytest.mark.all_in_one
SQL = ("SELECT", "INSERT", "UPDATE", "DELETE")


@pytest.fixture(scope="module")
def shared(tmp_path_factory):
    folder = tmp_path_factory.mktemp("load")
    content = fleet(host("h1", [gpu(bus) for bus in range(1, 7)]), host("h2", [gpu(1)]))
    with running(folder, content, with_users(folder)) as cloud:
        yield Loads(cloud)


@pytest.fixture
def loads(shared):
    yield shared
    shared.delete_all()


@pytest.fixture
def jetbridge(loads, monkeypatch, capsys):
    for name, value in {"URL": loads.cloud.url, "USER": "admin", "PASSWORD": "secret"}.items():
        monkeypatch.setenv(f"JETBRIDGE_{name}", value)

    def output(*arguments):
        assert run(list(arguments)) == 0
        return capsys.readouterr().out

    return output


def test_the_list_the_history_and_the_metrics_show_a_servers_owner_and_load(loads, jetbridge):
    server = loads.run(loads.flavor(gpus(1) | REPORTS, vcpus=4), name="train")
    work = {"cpu_seconds": 2, "disk_bytes": 5_000_000, "network_bytes": 2000}
    loads.live(3, {server: BUSY}, work={server: work})
    expected = {"gpu": 80, "gpu_peak": 100, "cpu": 50, "disk": 5e6, "network": 2000}
    shown = loads.load(server, "ana")
    assert {name: shown["load"][name] for name in expected} == pytest.approx(expected, rel=0.05)
    assert [each["gpu"] for each in shown["history"]][-2:] == [80, 80]
    row = dict(zip(*(line.split() for line in jetbridge("servers").splitlines()), strict=True))
    assert row["GPU-STATE"] == "ready"
    assert (row["OWNER"], row["GPU"], row["IDLE"]) == ("ana", "80%", "-")
    assert jetbridge("load", "train").splitlines()[1].split() == ["gpu", "80%", "80%", "100%"]
    metrics = loads.cloud.client.get(f"{loads.cloud.url}/metrics").text.splitlines()
    assert [line.split()[-1] for line in metrics if line.startswith("jetbridge_server_gpu_ratio{")] == ["0.8"]


def test_only_the_flavor_key_gives_a_guest_the_port_and_the_reporter(loads, jetbridge):
    plain, reporting = (Guest(loads.cloud, loads.run(loads.flavor(gpus(1) | more))) for more in ({}, REPORTS))
    assert "org.jetbridge.load" not in plain.xml
    assert "org.jetbridge.load" in reporting.xml
    files = json.loads(reporting.disk.with_name("disk.config").read_text())["files"]
    hook = json.loads(base64.b64decode(files["openstack/latest/vendor_data.json"]))["cloud-init"]
    assert jetbridge("load", "--reporter") == REPORTER
    assert shlex.quote(REPORTER) in hook
    loads.live(2, {plain.id: BUSY})
    shown = loads.load(plain.id)
    assert (shown["reporter"], shown["load"]["gpu"], shown["load"]["cpu"]) == (False, None, 0)


@pytest.mark.slow
def test_the_port_follows_a_server_through_a_release_and_a_move(loads, jetbridge, capsys):
    guest = Guest.boot(loads.cloud, gpus(1) | REPORTS | RELEASE)
    for action in ("os-stop", "os-start", "migrate", "confirmResize"):
        guest.do(action)
    assert guest.xml.count("org.jetbridge.load") == 1
    assert f"{guest.disk.parent}/console.load" in guest.xml
    loads.live(2, {guest.id: BUSY})
    assert loads.load(guest.id)["load"]["gpu"] == 80
    guest.do("os-stop")
    assert loads.load(guest.id)["load"] is None
    assert run(["load", guest.id]) == 0
    assert "not running" in capsys.readouterr().err


def test_usage_gives_busy_hours_beside_held_hours(loads, jetbridge):
    half, unknown = (
        loads.run(loads.flavor(gpus(2) | REPORTS), name="half"),
        loads.run(loads.flavor(gpus(1)), name="dark"),
    )
    loads.live(1, {half: IDLE}, minutes=1)
    loads.live(1, {half: "gpu 50 100 50\n"}, minutes=60)
    loads.live(1, {half: IDLE}, minutes=60)
    report = loads.ok("GET", "/jetbridge/v1/usage?by=server&start=2020-01-01", user="ana")
    rows = {row["server_id"]: row for row in report["rows"]}
    hours = [rows[half][name] for name in ("device_hours", "measured_hours", "busy_hours")]
    crosses_midnight = len(loads.cloud.sql("SELECT DISTINCT day FROM holding_load")) > 1 or hours[1] < 3.9
    assert hours[2] <= hours[1] <= hours[0]
    assert hours == pytest.approx([4, 4, 1], abs=2 if crosses_midnight else 0.1)
    assert (rows[unknown]["busy_hours"], rows[unknown]["measured_hours"]) == (None, 0)
    table = [line.split() for line in jetbridge("usage", "--by", "server").splitlines()]
    assert table[0] == ["SERVER", "GPU-HOURS", "BUSY", "MEASURED"]
    assert next(row for row in table if row[0] == "dark")[2] == "-"


@pytest.mark.slow
def test_a_pass_makes_the_same_calls_for_one_server_as_for_six_and_none_for_an_empty_host(loads):
    cloud, flavor = loads.cloud, loads.flavor(gpus(1) | REPORTS)

    def calls(servers):
        """Count the hypervisor's calls and the SQL statements of h1's sampler in one pass."""
        sampler, journal, counts = cloud.agent("h1")._load, cloud.hypervisor("h1").journal_path, Counter()
        sample, sampling = sampler.run, set()

        def count(conn, cursor, statement, *_):
            counts["statements"] += threading.current_thread() in sampling and statement.startswith(SQL)

        def counted(view):
            before = len(journal.read_text().splitlines())
            sampling.add(threading.current_thread())
            sample(view)
            sampling.clear()
            counts.update(json.loads(line)["call"] for line in journal.read_text().splitlines()[before:])

        loads.live(2, dict.fromkeys(servers, BUSY))
        sampler.run = counted
        sa.event.listen(sa.Engine, "before_cursor_execute", count)
        loads.live(1, dict.fromkeys(servers, BUSY))
        sa.event.remove(sa.Engine, "before_cursor_execute", count)
        del sampler.run
        return +counts

    assert calls([]) == {}
    servers = [loads.run(flavor, "admin", host="h1")]
    for_one = calls(servers)
    servers += [loads.run(flavor, "admin", host="h1") for _ in range(5)]
    assert calls(servers) == for_one == {"domain_stats": 1, "statements": 6}


def test_the_history_ends_after_a_week(loads):
    server = loads.run(loads.flavor(gpus(1) | REPORTS))
    loads.live(3, {server: BUSY})
    assert loads.load(server, period="7d")["history"]
    assert "at most 7d" in loads.send("GET", f"/jetbridge/v1/servers/{server}/load?period=8d").text
    loads.live(1, {}, minutes=8 * 24 * 60)
    assert loads.cloud.sql("SELECT count(*) FROM load_history") == [(0,)]
    assert loads.cloud.sql("SELECT 1 FROM holding_load")


def test_generated_flavors_turn_the_reporter_on(tmp_path):
    with running(tmp_path, fleet(host("h1", [gpu(1)]))) as cloud:
        (flavor,) = Loads(cloud).ok("POST", "/jetbridge/v1/flavor-proposals")["flavors"]
    assert flavor["extra_specs"].items() >= REPORTS.items()
    assert "jetbridge:idle_limit" not in flavor["extra_specs"]
