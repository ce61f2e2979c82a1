"""Admins hear of a GPU that stays free while a request waits for its model."""

import pytest

from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.jobs import Jobs
from tests.system.support.notices import Notices
from tests.system.support.queues import MODELS, WAIT, gpus, limit, one_gpu_per_model
from tests.system.support.reservations import reservation_settings

pytestmark = pytest.mark.all_in_one  # the tests move the clock
IDLE = "fault.gpu_idle"
HALF = {"ram": 131072}
"""Two of these exceed the host's memory by what it reserves."""


@pytest.fixture
def start(launch, tmp_path):
    return lambda hosts: Notices(launch(hosts, reservation_settings(tmp_path)))


def idle(site):
    return [each["fields"] for each in site.ok("GET", "/jetbridge/v1/status")["idle_gpus"]]


def test_a_card_that_lacks_memory_gives_one_notice_after_a_quarter_of_an_hour(start, capsys):
    site = start(fleet(host("h1", [gpu(1), gpu(2)])))
    flavor = site.flavor(gpus(1) | WAIT, **HALF)
    site.run(flavor)
    site.pass_time(hours=1)
    waiter = site.join(flavor, "bo")
    site.pass_time(minutes=13)
    assert (site.codes("admin"), idle(site)) == ([], [])

    site.check_faults()
    [notice] = site.notices("admin", current=True)
    fields = notice["sentence"]["fields"]
    assert (fields["gpu"], fields["host"], fields["waiting_id"], fields["rule"]) == ("Tesla T4", "h1", waiter, "ram")
    assert site.command_line("status", user="admin") == 0
    assert "131072 MiB of memory wanted" in " ".join(capsys.readouterr().out.split())
    assert "See `jetbridge flavor resize --existing`" in notice["sentence"]["text"]
    assert IDLE not in site.codes("bo")

    site.remove(waiter)
    assert (site.notices("admin", current=True), idle(site)) == ([], [])
    site.pass_time(minutes=30)
    assert site.codes("admin") == [IDLE, "resolved.gpu_idle"]


def test_finished_servers_that_fill_the_disk_are_named_and_their_owners_are_told_once(launch, tmp_path):
    site = Jobs(launch(fleet(host("h1", [gpu(1)])), reservation_settings(tmp_path)))
    flavor = site.flavor(gpus(1) | WAIT, disk=300)
    owners = {"run-1": "ana", "run-2": "ana", "sweep": "bo"}
    finished = {name: site.stopped(flavor, user, name=name) for name, user in owners.items()}
    waiter = site.join(flavor, "ali")
    site.pass_time(minutes=16)
    site.check_faults()

    [fault] = site.notices("admin", current=True)
    assert fault["sentence"]["fields"]["stopped"] == "run-1, run-2, sweep"
    assert "flavor resize" not in fault["sentence"]["text"]
    [to_ana], [to_bo] = (site.notices(user, current=True) for user in ("ana", "bo"))
    assert to_ana["title"] == "Servers run-1 and 1 more have disk space that a waiting request needs"
    assert "run-2" in to_ana["sentence"]["text"]
    assert not any(word in repr(to_bo) for word in ("run-1", "run-2", "'h1'"))

    site.remove(finished["sweep"])
    site.cloud.wait(waiter, "ACTIVE")
    assert site.notices("ana", current=True) == []


@pytest.mark.slow
def test_the_share_that_keeps_a_server_from_a_free_card_is_named(launch, tmp_path):
    share = {"share_results": {"path": "/data/results", "projects": "*", "writable": True}}
    hosts = fleet(*(host(name, [gpu(1)], config=share) for name in ("h1", "h2")))
    site = Jobs(launch(hosts, reservation_settings(tmp_path)))
    flavor = site.flavor(gpus(1) | WAIT)
    tied = site.stopped(flavor, "admin", host="h1", hints={"share": "results"})
    site.run(flavor, "admin", host="h1")
    site.act(tied, "os-start")
    site.wait_queued(tied)
    site.pass_time(minutes=16)
    [fault] = idle(site)
    assert "only on host h1, because it has the writable share results" in fault["detail"]


@pytest.mark.slow
def test_a_new_card_has_its_own_quarter_of_an_hour(start):
    site = start(fleet(host("h1", [gpu(1)])))
    flavor = site.flavor(gpus(1) | WAIT, **HALF)
    site.run(flavor)
    site.join(flavor, "bo")
    site.pass_time(hours=1)
    site.cloud.reload(fleet(host("h1", [gpu(1), gpu(2)])))
    site.check_faults()
    assert site.codes("admin") == []
    site.check_faults()
    assert site.codes("admin") == [IDLE]


@pytest.mark.slow
def test_short_waits_that_follow_each_other_count_as_one(start):
    site = start(fleet(host("h1", [gpu(1), gpu(2)])))
    flavor = site.flavor(gpus(1) | WAIT, **HALF)
    site.run(flavor)
    first = site.join(flavor, "bo")
    site.check_faults()
    site.join(flavor, "ali")
    site.remove(first)
    site.check_faults()
    assert (site.codes("admin"), len(idle(site))) == ([IDLE], 1)


@pytest.mark.slow
def test_many_hosts_give_one_notice_that_names_the_reason_to_repair(start):
    site = start(fleet(host("h1", [gpu(1)]), host("h2", [gpu(1)]), host("h3", [gpu(1)], memory_mb=65536)))
    site.set_service("h2", status="disabled")
    flavor = site.flavor(gpus(1) | WAIT, **HALF)
    site.run(flavor)
    site.join(flavor, "bo")
    site.pass_time(minutes=16)
    [fields] = idle(site)
    assert (fields["count"], fields["host"], fields["other_hosts"], fields["rule"]) == (2, "h3", "h2", "ram")
    assert site.codes("admin") == [IDLE]


@pytest.mark.slow
@pytest.mark.parametrize(("holder", "expected"), [({}, "fault.devices_kept"), (limit("8h"), IDLE)])
def test_a_card_that_is_kept_for_a_larger_request_has_only_one_notice(start, holder, expected):
    site = start(fleet(host("h1", [gpu(1), gpu(2)])))
    site.run(site.flavor(gpus(1) | holder))
    site.join(site.flavor(gpus(2) | WAIT), "bo")
    site.pass_time(minutes=16)
    assert site.codes("admin") == [expected]


@pytest.mark.ci
@pytest.mark.slow
@pytest.mark.parametrize("model", MODELS)
def test_every_device_kind_is_noticed_and_only_the_wanted_model(start, model):
    site = start(one_gpu_per_model(in_placement=model == "placement"))
    site.ok("POST", "/accelerator/v2/device_profiles", [{"name": "gpu", "groups": [{"resources:PGPU": "1"}]}])
    site.run(site.flavor(limit("8h"), **HALF))
    site.join(site.flavor(MODELS[model] | WAIT, **HALF), "bo")
    site.pass_time(minutes=16)
    assert [(each["count"], each["rule"]) for each in idle(site)] == [(1, "ram")]
    assert site.codes("admin") == [IDLE]
