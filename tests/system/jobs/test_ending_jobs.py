"""Whatever would end a job says so first, a drain can let it finish, and no advice is to stop it."""

import io
import json
import sys
from concurrent.futures import ThreadPoolExecutor

import pytest

from jetbridge.cli.main import run
from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.jobs import print_result
from tests.system.support.laptops import Site, Terminal
from tests.system.support.moves import Guest
from tests.system.support.reservations import reservation_settings

pytestmark = pytest.mark.all_in_one
DRAIN = "/jetbridge/v1/hosts/h1/drain"


@pytest.fixture(scope="module")
def shared_site(tmp_path_factory):
    folder = tmp_path_factory.mktemp("ending")
    with running(folder, fleet(host("h1", [gpu(1)]), host("h2", [gpu(1)])), reservation_settings(folder)) as cloud:
        yield Site(cloud)


@pytest.fixture
def site(shared_site, capsys, monkeypatch, tmp_path):
    """Ana's job runs on h1, and Bo has the only other GPU."""
    site = shared_site
    monkeypatch.setenv("HOME", str(tmp_path))
    site.capsys, site.monkeypatch = capsys, monkeypatch
    set_h1(site, "disabled")
    site.run(site.flavors["gpu.GPU"], "bo", name="other")
    set_h1(site, "enabled")
    site.type("launch", "train", "--", "sleep", "infinity")
    site.cloud.until(lambda: job(site)["state"] == "running", "the job runs")
    site.train = site.view("train")["id"]
    yield site
    site.ok("DELETE", DRAIN)
    until_drained(site)
    site.reset()


def set_h1(site, status):
    (service,) = site.ok("GET", "/os-services?host=h1&binary=nova-compute")["services"]
    site.ok("PUT", f"/os-services/{service['id']}", {"status": status})


def job(site):
    return site.view("train")["job"]


def finish_job(site):
    print_result(Guest(site.cloud, site.train).disk.with_name("console.log"), job(site)["id"], "exited 0")
    site.cloud.advance(seconds=4)
    site.cloud.until(lambda: not job(site)["holds_server"], "the job has ended")
    site.cloud.advance(seconds=61)


def until_drained(site):
    site.cloud.until(lambda: not (site.ok("GET", DRAIN)["drain"] or {}).get("running"), "the drain has ended")


def drain(site, *options):
    site.capsys.readouterr()
    code = run(["hosts", *site.words("drain", "h1", *options, user="admin")])
    return code, *site.capsys.readouterr()


def place(site):
    view = site.view(site.train, "admin")
    return view["host"], view["vm_state"], view["footprint"]


@pytest.mark.parametrize(
    ("user", "words"),
    [
        ("ana", ["stop"]),
        ("ali", ["stop"]),
        ("ana", ["delete"]),
        ("ana", ["rekey", "--reboot", "--set-password"]),
        ("admin", ["deadline", "--limit", "1h"]),
    ],
    ids=lambda value: value if isinstance(value, str) else value[0],
)
def test_a_command_names_the_job_and_asks(site, monkeypatch, user, words):
    monkeypatch.setattr(type(sys.stdout), "isatty", lambda self: True, raising=False)
    monkeypatch.setattr("getpass.getpass", lambda *arguments, **options: "n")
    output = site.type(words[0], site.train, *words[1:], user=user, code=1, answers="n\nn\nn\n")
    assert "server train runs a job, which began at" in output.err
    assert "although a job runs?" in output.out
    assert (job(site)["state"], site.view("train")["task_state"]) == ("running", None)


@pytest.mark.parametrize("words", [["stop"], ["hosts", "drain"]], ids=" ".join)
def test_a_script_needs_yes_to_end_someone_elses_job(site, words):
    site.monkeypatch.setattr(sys, "stdin", io.StringIO())
    code = run([*words[:-1], *site.words(words[-1], site.train if words == ["stop"] else "h1", user="admin")])
    assert (code, "Add --yes" in site.capsys.readouterr().err) == (2, True)
    assert (job(site)["state"], site.view("train")["task_state"]) == ("running", None)


@pytest.mark.slow
def test_a_job_that_begins_during_the_question_is_not_stopped(site, monkeypatch):
    monkeypatch.setattr(type(sys.stdout), "isatty", lambda self: True, raising=False)
    site.type("stop", "train", "--yes")

    def submit():
        site.ok("POST", f"/jetbridge/v1/servers/{site.train}/job", {"command": ["sleep", "1h"]}, user="ana")
        site.cloud.until(lambda: job(site)["state"] == "running", "the job runs")

    refused = site.type("stop", "train", user="ali", code=1, answers="y\n", meanwhile=submit)
    assert ("has changed since the question" in refused.err, job(site)["state"]) == (True, "running")


@pytest.mark.slow
def test_a_script_is_told_and_not_asked(site):
    assert "This interrupts it" in site.type("stop", "train").err
    site.launch("third", user="bo")
    site.type("run", "train", "--", "true")
    site.wait_queued(site.train)
    assert "waits for its turn. This cancels it" in site.type("queue", "--cancel", "train").err


@pytest.mark.slow
def test_no_advice_is_to_stop_the_job(site):
    texts = [*site.type("launch", "second", "--queue", "0", code=1)]
    texts += site.type("launch", "train", "--jupyter")
    site.type("launch", "waiter", "--no-wait", user="bo")
    site.wait_queued(site.view("waiter", "bo")["id"])
    site.type("launch", "second", "--no-wait")
    site.wait_queued(site.view("second")["id"])
    texts += site.type("explain", "second")
    site.cloud.until(lambda: "Someone else waits" in site.type("notices").out, "the owner is told")
    texts += [*site.type("notices"), *site.type("list")]
    assert "for a job, and frees them when that ends" in "".join(texts)
    for advice in ("jetbridge stop", "server stop", "server shelve", "Stop it"):
        assert advice not in "".join(texts)


def test_the_start_of_a_failed_server_names_its_job(site, monkeypatch):
    monkeypatch.setattr(type(sys.stdout), "isatty", lambda self: True, raising=False)
    site.ok("POST", f"/servers/{site.train}/action", {"os-resetState": {"state": "error"}})
    output = site.type("start", "train", code=1, answers="n\n")
    assert "server train runs a job, which began at" in output.err
    assert "although a job runs?" in output.out
    assert site.cloud.domains("h1")[site.view(site.train, "admin")["domain"]]["state"] == "running"


@pytest.mark.slow
def test_a_reservation_names_the_job_that_its_end_would_interrupt(site, monkeypatch):
    monkeypatch.setattr(type(sys.stdout), "isatty", lambda self: True, raising=False)
    site.type("stop", "train")
    reservation = site.reserve(site.flavors["gpu.GPU"])
    site.type("run", "train", "--", "sleep", "infinity")
    site.cloud.until(lambda: job(site)["state"] == "running", "the job runs")

    def command(verb, *options, code):
        monkeypatch.setattr(sys, "stdin", Terminal("n\n"))
        site.capsys.readouterr()
        assert site.command(verb, reservation["id"], *options) == code
        return "".join(site.capsys.readouterr())

    shorter = command("change", "--shorten", "1h", code=1)
    assert "interrupted if it still runs at the reservation's new end" in shorter
    assert "although a job runs?" in shorter
    assert "server train runs a job" in command("delete", code=2)
    assert (site.shown(reservation)["end"], job(site)["state"]) == (reservation["end"], "running")
    assert "runs a job" not in command("change", "--extend", "1h", code=0)


def test_a_drain_names_the_job_and_needs_no_gpu_for_its_server(site):
    site.monkeypatch.setattr(sys, "stdin", Terminal("n\n"))
    assert "Disable h1 and interrupt 1 job?" in drain(site)[2]
    _, plan, _ = drain(site, "--dry-run")
    assert "its job is interrupted, then it moves to h2 and stays off" in plan
    code, _, progress = drain(site, "--yes")
    assert (code, place(site)) == (0, ("h2", "stopped", "disks_only"))
    assert "interrupts 1 running job. With --wait-for-jobs" in progress
    assert (job(site)["state"], job(site)["cause"]) == ("interrupted", "move")
    assert site.view("other", "bo")["vm_state"] == "active"


@pytest.mark.ci
@pytest.mark.slow
def test_a_drain_lets_the_job_end_and_moves_other_servers_meanwhile(site):
    web = Guest(site.cloud, site.run(site.cloud.flavor("plain", {}), "admin", host="h1"))
    with ThreadPoolExecutor() as pool:
        command = pool.submit(drain, site, "--wait-for-jobs", "--yes")
        site.cloud.until(lambda: web.host == "h2" and web.wait_stable() == "ACTIVE", "the other server has moved")
        site.cloud.advance(minutes=10)
        assert (job(site)["state"], place(site)) == ("running", ("h1", "active", "full"))
        finish_job(site)
        code, plan, _ = command.result()
    assert "its job ends first" in plan
    assert (code, job(site)["state"], place(site)) == (0, "succeeded", ("h2", "stopped", "disks_only"))


def test_a_drain_spares_a_job_that_its_plan_did_not_name_and_can_be_cancelled(site):
    site.ok("POST", DRAIN, {"interrupt_jobs": [site.train]})
    assert "waiting: It moves when its job has ended" in drain(site, "--status")[1]
    drain(site, "--cancel")
    until_drained(site)
    (move,) = json.loads(drain(site, "--status", "--json")[1])["servers"]
    assert (move["state"], move["reason"], move["job_id"]) == ("cancelled", None, job(site)["id"])
    assert job(site)["state"] == "running"


@pytest.mark.slow
def test_a_drain_follows_a_server_that_gets_its_next_job_at_once(site):
    site.ok("POST", DRAIN, {"interrupt_jobs": []})
    print_result(Guest(site.cloud, site.train).disk.with_name("console.log"), job(site)["id"], "exited 0")
    site.cloud.advance(seconds=4)
    site.type("logs", "train", "--wait")
    site.type("run", "train", "--", "true")
    site.wait_queued(site.train)
    site.cloud.advance(seconds=61)
    until_drained(site)
    assert (place(site)[0], job(site)["state"]) == ("h2", "queued")


@pytest.mark.slow
def test_a_restore_names_the_jobs_that_it_forgets(site, tmp_path):
    state = ["--state-dir", str(site.cloud.state)]
    assert run(["backup", str(tmp_path / "now.tar.gz"), *state]) == 0
    assert run(["restore", str(tmp_path / "now.tar.gz"), *state]) == 2
    assert "these servers run jobs: train. The restore forgets them" in site.capsys.readouterr().err


def test_json_escapes_what_a_terminal_would_obey(site):
    site.type("stop", "train")
    words = ["echo", "\x9b2J", "\u202egpj.exe", "\x7f\U000e0041", "café 🚀"]
    printed = site.type("run", "train", "--json", "--", *words).out
    assert json.loads(printed)["command"] == words
    assert printed.replace("\n", "").isprintable()
    assert "café 🚀" in printed
