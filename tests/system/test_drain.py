"""jetbridge hosts drain."""

import io
import json

import pytest

from jetbridge.cli.main import run
from tests.system.cloud import fleet, gpu, host
from tests.system.moves import Guest, check_agreement


def gpus(count):
    return {"pci_passthrough:alias": f"GPU:{count}"}


@pytest.mark.parametrize("in_placement", [True, pytest.param(False, marks=pytest.mark.slow)])
@pytest.mark.slow
def test_drain_plans_moves_reports_failures_and_can_be_repeated(launch, capsys, in_placement):
    full = {"fail": {"fetch_disk": {"error": "No space left on device", "times": 1}}}
    hosts = host("h1", [gpu(1), gpu(2), gpu(3)]), host("h2", [gpu(4), gpu(5)], simulate=full)
    cloud = launch(
        fleet(*hosts, pci={"report_in_placement": in_placement}, filter_scheduler={"pci_in_placement": in_placement})
    )
    small, large, stopped = (Guest.boot(cloud, specs) for specs in (gpus(1), gpus(2), {}))
    stopped.do("os-stop")

    def drain(*options):
        return run(["hosts", "drain", *options, "--yes", "--url", cloud.url]), capsys.readouterr()

    def disabled():
        return cloud.sql("SELECT host, disabled_reason FROM services WHERE disabled")

    assert drain("nowhere")[0] == 3
    before = cloud.resource_snapshot()
    code, output = drain("h1", "--dry-run", "--json")
    plan = json.loads(output.out)["servers"]
    assert [(each["id"], each["destination"], each["restarts"]) for each in plan] == [
        (large.id, "h2", True),
        (small.id, None, False),
        (stopped.id, "h2", False),
    ]
    assert "GPU" in plan[1]["reason"]
    assert "the server is leaving it" in plan[1]["reason"]
    assert "No host offers" not in plan[1]["reason"]
    assert (code, cloud.resource_snapshot()) == (1, before)

    code, output = drain("h1", "--reason", "new fan")
    assert (code, disabled()) == (1, [("h1", "new fan")])
    assert all(text in output.out for text in ("restarts on h2", "cannot move: ", "moves to h2, stays off"))
    assert all(
        text in output.err for text in ("No space left on device", "[2/2] s: done", "2 servers did not leave h1")
    )
    assert (large.settle(), large.host, stopped.settle(), stopped.host) == ("ACTIVE", "h1", "SHUTOFF", "h2")

    small.resize({})
    assert f"openstack server resize confirm {small.id}" in drain("h1", "--dry-run")[1].out
    small.do("confirmResize")
    code, output = drain("h1")
    assert (code, output.out.splitlines()[-1], disabled()) == (0, "h1 is empty", [("h1", "new fan")])
    assert (large.settle(), large.running_on, large.read(), stopped.read()) == ("ACTIVE", ["h2"], large.id, stopped.id)
    assert cloud.statuses("h1") == ["available"] * 3
    check_agreement(cloud)


@pytest.mark.slow
def test_a_server_that_left_after_the_plan_is_not_restarted(launch, capsys, monkeypatch):
    cloud = launch(fleet(host("h1", []), host("h2", []), host("h3", [])))
    guest = Guest.boot(cloud, {})
    elsewhere = []

    class Terminal(io.StringIO):
        def isatty(self):
            return True

        def readline(self):
            elsewhere.append("h3" if "restarts on h2" in capsys.readouterr().out else "h2")
            guest.do("migrate", {"host": elsewhere[0]})
            guest.do("confirmResize")
            return "y\n"

    monkeypatch.setattr("sys.stdin", Terminal())
    assert run(["hosts", "drain", "h1", "--url", cloud.url]) == 0
    assert [guest.host] == elsewhere
    assert "skipped: it has already left h1" in capsys.readouterr().err


def test_an_option_before_the_subcommand_is_not_silently_ignored(capsys):
    assert run(["hosts", "--json", "drain", "h1", "--state-dir", "/nonexistent"]) == 2
    assert "after `drain`" in capsys.readouterr().err
