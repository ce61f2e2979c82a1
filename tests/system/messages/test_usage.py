"""Reported device-hours equal those computed from the test's own record of a random history."""

import csv
import random
from collections import Counter
from datetime import timedelta

import pytest

from jetbridge.cli.main import run
from jetbridge.db.clock import utcnow
from jetbridge.formats.usage_csv import usage_csv
from tests.system.support.cloud import running
from tests.system.support.quotas import FLAVORS, FLEET, T4_CLASS
from tests.system.support.teams import PROJECTS, Teams, with_users

DEVICES = {"GPU": (T4_CLASS, 1), "pair": (T4_CLASS, 2), "VGPU": ("VGPU", 1), "PGPU": ("PGPU", 1)}
HOUR = timedelta(hours=1)


class History:
    """``hours`` has one entry per simulated hour, which counts the devices held by project, user and class."""

    def __init__(self, teams):
        self.teams, self.holders, self.hours, self.began = teams, {}, [], utcnow()

    def wait(self, hours):
        """Let time pass by moving the stored timestamps into the past."""
        moved = [f"{name} = strftime('%Y-%m-%d %H:%M:%f', {name}, :back)" for name in ("started_at", "ended_at")]
        self.teams.cloud.execute_sql(f"UPDATE device_holdings SET {', '.join(moved)}", back=f"-{hours} hours")
        self.hours += [sum(self.holders.values(), Counter())] * hours

    def hold(self, server_id, user, flavor):
        name, count = DEVICES[flavor]
        self.holders[server_id] = Counter({(PROJECTS[user], user, name): count})

    def step(self, rng):
        cloud = self.teams.cloud
        if len(self.holders) < rng.randint(1, 7):
            user, flavor = rng.choice(["ana", "ali", "bo"]), rng.choice(sorted(DEVICES))
            if (server := self.teams.boot(flavor, user))["status"] == "ACTIVE":
                self.hold(server["id"], user, flavor)
            return
        server = cloud.show(rng.choice(list(self.holders)))
        if server["status"] == "ACTIVE" and rng.random() < 0.5:
            cloud.act(server["id"], "os-stop")
            cloud.wait(server["id"], "SHUTOFF")
        else:
            self.teams.delete(server)
            del self.holders[server["id"]]

    def report(self, first, last, user="admin", by="project,user,class"):
        start, end = ((self.began - (len(self.hours) - hour) * HOUR).isoformat() for hour in (first, last))
        return self.teams.ok("GET", "/jetbridge/v1/usage", user=user, params={"start": start, "end": end, "by": by})


@pytest.fixture(scope="module")
def history(tmp_path_factory):
    folder, rng = tmp_path_factory.mktemp("usage"), random.Random(7)
    with running(folder, FLEET, with_users(folder)) as cloud:
        teams = Teams(cloud)
        teams.ok("POST", "/accelerator/v2/device_profiles", [{"name": "p", "groups": [{"resources:PGPU": "1"}]}])
        for name in DEVICES:
            cloud.flavor(name, FLAVORS[name], id=name)
        history = History(teams)
        for _ in range(40):
            history.step(rng)
            history.wait(rng.randint(1, 9))
        yield history


def test_every_period_has_the_recorded_hours(history):
    rng, length = random.Random(1), len(history.hours)
    assert {name for _, _, name in sum(history.hours, Counter())} == {T4_CLASS, "VGPU", "PGPU"}
    for first, last in [(0, length), *(sorted(rng.sample(range(length), 2)) for _ in range(20))]:
        rows = history.report(first, last)["rows"]
        # The real seconds that the operations took are lost in the rounding.
        reported = Counter({(row["project"], row["user"], row["class"]): round(row["device_hours"]) for row in rows})
        assert reported == sum(history.hours[first:last], Counter())


def test_days_models_and_servers_add_up_to_the_total(history):
    total = history.report(0, 100)["total_hours"]
    for by in ("day", "model", "server,day"):
        rows = history.report(0, 100, by=by)["rows"]
        assert sum(row["device_hours"] for row in rows) == pytest.approx(total)
    assert max(row["device_hours"] for row in rows) <= 2 * 24


def test_a_member_sees_only_their_project(history):
    assert {row["project"] for row in history.report(0, 100, "ana")["rows"]} == {"vision"}
    assert history.teams.send("GET", "/jetbridge/v1/usage?project=vision", user="bo").status_code == 403


@pytest.mark.parametrize("query", ["by=host", "by=", "start=soon", "start=2020-02-01&end=2020-01-01"])
def test_an_invalid_query_is_refused(history, query):
    assert history.teams.send("GET", f"/jetbridge/v1/usage?{query}").status_code == 400


def test_the_command_prints_csv(history, capsys):
    login = ["--url", history.teams.cloud.url, "--user", "admin", "--password", "secret"]
    assert run(["usage", "--csv", "--start", "2020-01-01", *login]) == 0
    rows = list(csv.DictReader(capsys.readouterr().out.splitlines()))
    assert {row["project"] for row in rows} == {"vision", "'=speech"}
    assert "Tesla T4" in {row["model"] for row in rows}


@pytest.mark.parametrize(
    "name", ["=1+1", "+1", "-1", "@SUM(A1)", "\t=1", "\r=1", '="a","b"', "007", "1e5", "3/4", "TRUE"]
)
def test_a_csv_cell_stays_text(name):
    file = usage_csv(
        {"by": ["server"], "rows": [{"server": name, "device_hours": 1.5, "busy_hours": None, "measured_hours": 0}]}
    )
    _, (text, hours, _, _) = csv.reader(file.splitlines())
    assert (text[0], text[1:].strip(), hours) == ("'", name.strip(), "1.5")
