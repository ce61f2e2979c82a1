"""The list of problems. tests/console/test_problems.py follows each kind through all places that show it."""

import threading

import pytest

from jetbridge.api.health.faults import RULES
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.notices import NOTICES
from tests.system.support.problems import CASES
from tests.system.support.problems import start as start

pytestmark = pytest.mark.all_in_one


def test_every_kind_has_a_case():
    assert CASES.keys() == RULES.keys()


@pytest.mark.parametrize("kind", ["gpus_left", "card_errors", "card_lost"])
def test_a_fault_is_listed_after_its_notice_was_dismissed(start, kind):
    with CASES[kind](start) as site:
        site.check_faults()
        [notice] = site.told(kind, current=True)
        site.ok("POST", f"{NOTICES}/dismiss", {"ids": [notice["id"]]})
        site.check_faults()
        assert site.told(kind, current=True) == []
        assert [problem["title"] for problem in site.listed_problems(kind)] == [notice["title"]]


def test_a_failure_in_one_check_gives_no_notice_and_a_lasting_one_is_resolved(start):
    with CASES["discovery_failing"](start) as site:
        site.pass_time(minutes=1)
    site.check_faults()
    assert site.notices("admin") == []

    site.change(fleet(host("h1", [gpu(1)], simulate={"discovery": "raise"})))
    site.check_faults()
    site.change(fleet(host("h1", [gpu(1)])))
    site.pass_time(minutes=31)
    _, resolved = site.notices("admin")
    assert resolved["sentence"]["text"].startswith("This has ended: Device discovery fails on h1. The fault was seen")
    assert site.notices("ana", project=True) == []


def test_a_stopped_service_is_told_from_one_that_timed_out(start):
    site = start()
    site.cloud.execute_sql("UPDATE services SET owner = NULL, last_seen_up = NULL WHERE topic = 'conductor'")
    site.cloud.execute_sql(
        "UPDATE services SET owner = NULL, last_seen_up = '2026-01-02 03:04:05' WHERE topic = 'scheduler'"
    )
    texts = sorted(problem["sentence"]["text"] for problem in site.listed_problems("service_down"))
    assert texts[0].endswith("has stopped.")
    assert texts[1].endswith("is down. It was last seen at 2026-01-02 03:04 UTC.")


def test_many_faults_are_counted_whole_listed_in_part_and_cost_no_more_queries(start, capsys):
    def hosts(lost):
        return fleet(*(host(f"h{number}", [gpu(1, off_bus=number < lost)]) for number in range(23)))

    def queries(path):
        statements = []
        with site.cloud.service.database.statement_hook(lambda text: statements.append(threading.current_thread())):
            site.cloud.client.get(site.cloud.url + path).raise_for_status()
        return sum(thread.name != "ticker" for thread in statements)

    def cost(lost):
        site.cloud.reload(hosts(lost))
        for number in range(lost):
            site.cloud.update_resources(f"h{number}")
            site.set_service(f"h{number}", status="disabled")
        site.cloud.wait_for_reports(site.cloud.deadline)
        return [min(queries(path) for _ in range(3)) for path in ("/jetbridge/v1/status", "/metrics")]

    site = start(hosts(0))
    site.cloud.service.ticker.stop()
    assert cost(2) == cost(23)
    assert [problem["more"] for problem in site.listed_problems("card_lost")] == [0] * 19 + [3]
    assert site.counted_problems("card_lost") == 23
    assert site.command_line("status") == 0
    assert " ".join(capsys.readouterr().out.split()).count("There are 3 more of this kind.") == 2
