"""Routine work costs the same number of queries and requests on any fleet."""

import json
import threading
from contextlib import ExitStack

import pytest

from jetbridge.cli.main import run
from jetbridge.compute.periodic_audit import record_audit
from tests.system.support.cloud import fleet, gpu, host, running

pytestmark = [pytest.mark.all_in_one, pytest.mark.slow]


@pytest.fixture(scope="module")
def clouds(tmp_path_factory):
    """A fleet of 2 hosts and one of 18, with PCI in Placement. Each has had two successful and some refused boots."""
    with ExitStack() as stack:
        started = []
        for size in (2, 18):
            hosts = [host(f"h{number:02}", [gpu(1), gpu(2)]) for number in range(size)]
            content = fleet(*hosts, pci={"report_in_placement": True}, filter_scheduler={"pci_in_placement": True})
            cloud = stack.enter_context(running(tmp_path_factory.mktemp("fleet"), content))
            cloud.wait_hosts_reported()
            cloud.service.ticker.stop()
            cloud.wait_for_reports(cloud.deadline)
            cloud.client.get(f"{cloud.url}/metrics").raise_for_status()
            one, nine = (cloud.flavor(f"g{n}", {"pci_passthrough:alias": f"GPU:{n}"}) for n in (1, 9))
            for name in ("h00", "h01"):
                cloud.wait(cloud.boot(one, host=name), "ACTIVE")
            for _ in range(size // 2):
                cloud.wait(cloud.boot(nine), "ERROR")
            # A host's first pass makes other queries than later ones, and the ticker may or may not have run it.
            cloud.agent("h00").periodic()
            cloud.wait_for_reports(cloud.deadline)
            started.append(cloud)
        yield started


def cost(cloud, work):
    """Return the number of queries of ``work``, and the targets of its calls to other services."""
    statements = []

    def record(statement):
        if threading.current_thread().name != "ticker":  # the heartbeat's ticker still runs, and makes queries
            statements.append(statement)

    before = len(cloud.events)
    with cloud.service.database.statement_hook(record):
        work(cloud)
        cloud.wait_for_reports(cloud.deadline)
    calls = sorted(event.target for event in cloud.events[before:])
    return sum(text.startswith("SELECT") for text in statements), calls


def get(path):
    return lambda cloud: cloud.client.get(cloud.url + path).raise_for_status()


def periodic_pass(cloud):
    cloud.advance(seconds=10)  # a pass that closely follows another samples no load
    cloud.agent("h00").periodic()


@pytest.mark.ci
@pytest.mark.parametrize(
    "work",
    [
        pytest.param(get("/jetbridge/v1/status"), id="status"),
        pytest.param(get("/metrics"), id="metrics"),
        pytest.param(periodic_pass, id="periodic pass"),
        pytest.param(lambda cloud: record_audit(cloud.agent("h00").host), id="periodic audit"),
    ],
)
def test_queries_and_requests_do_not_grow_with_the_fleet(clouds, work):
    small, large = (cost(cloud, work) for cloud in clouds)
    assert small == large


def test_the_health_check_of_placement_downloads_no_provider(clouds, monkeypatch):
    client, bodies = clouds[1].service.placement, []
    hooks = client.transport.adapter.session.session.hooks
    monkeypatch.setitem(hooks, "response", [lambda response, **_: bodies.append(response.json())])
    client.check()
    assert bodies == [{"resource_providers": []}]


def test_audit_merges_pages_with_progress_and_does_not_wait_for_hosts_that_are_down(clouds, capsys):
    cloud = clouds[1]
    cloud.execute_sql("UPDATE services SET owner = NULL, last_seen_up = NULL WHERE host = 'h05'")
    cloud.execute_sql(
        "UPDATE pci_devices SET status = 'allocated', instance_uuid = 'gone' WHERE address = '0000:01:00.0'"
        " AND compute_node_id IN (SELECT id FROM compute_nodes WHERE host IN ('h02', 'h17'))"
    )
    assert run(["audit", "--url", cloud.url, "--json"]) == 1
    printed = capsys.readouterr()
    report = json.loads(printed.out)
    assert printed.err == "audited 16 of 18 hosts\n"
    assert report == get("/jetbridge/v1/audit")(cloud).json()
    assert report["hosts"] == 18
    assert {each["host"] for each in report["findings"]} == {"h02", "h17"}
    assert report["unseen"] == {"h05": "The agent of host h05 sends no heartbeats. Start it."}


def test_agents_audit_their_hosts_for_the_metrics(launch):
    cloud = launch(fleet(host("h1", [gpu(1)]), DEFAULT={"update_resources_interval": 1}))
    cloud.until(lambda: "audit_timestamp_seconds 0.0" not in get("/metrics")(cloud).text, "the periodic audit")


def test_an_audit_makes_no_request_for_each_unused_device(launch):
    content = fleet(
        host("few", [gpu(1)]), host("many", [gpu(bus) for bus in range(1, 9)]), pci={"report_in_placement": True}
    )
    cloud = launch(content)
    cloud.wait_hosts_reported()
    few, many = (cost(cloud, get(f"/jetbridge/v1/audit?host={name}"))[1] for name in ("few", "many"))
    assert few.count("placement") == many.count("placement") == 3
