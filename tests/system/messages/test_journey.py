"""A request's journey is one trace from the API to the hypervisor, across threads, messages and processes."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from collections.abc import Mapping
from datetime import timedelta
from typing import Any

import pytest

from jetbridge.config.settings import Settings
from jetbridge.db.clock import utcnow
from tests.servers.collector import Collector
from tests.system.conftest import Launch, on_both_deployments, on_every_database
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.journeys import name_of, parents, requests_of, wait_for_spans


def span_summary(span: Mapping[str, Any]) -> tuple[str, str, str, str]:
    return span["seam"], span["from"], span["to"], name_of(span)


@pytest.mark.ci
@on_both_deployments
def test_a_boot_is_one_trace_from_the_api_to_the_hypervisor(launch: Launch) -> None:
    cloud = launch(fleet(host("h1", [gpu(1)]), host("h2", [])))
    flavor = cloud.flavor("gpu1", {"pci_passthrough:alias": "GPU:1"})
    server = cloud.boot(flavor)
    cloud.wait(server, "ACTIVE")
    spans = wait_for_spans(cloud, server, "start_domain", f"PUT /allocations/{server}")
    assert len({span["trace_id"] for span in spans}) == 1
    assert [span_summary(span) for span in spans if span["seam"] != "LIBRARY"] == [
        ("REST", "client", "api", "POST /compute/v2.1/servers"),
        ("CAST", "api", "conductor", "select-host"),
        ("CALL", "conductor", "scheduler", "select_destinations"),
        ("REST", "scheduler", "placement", f"PUT /allocations/{server}"),
        ("CAST", "conductor", "compute:h1", "claim"),
    ]
    parent_of = parents(spans)
    assert parent_of["POST /compute/v2.1/servers"] is None
    assert parent_of["select-host"] == "POST /compute/v2.1/servers"
    assert parent_of["select_destinations"] == parent_of["claim"] == "select-host"
    assert parent_of[f"PUT /allocations/{server}"] == "select_destinations"
    library = [span for span in spans if span["seam"] == "LIBRARY"]
    assert {"define_domain", "start_domain"} <= {span["what"] for span in library}
    assert {parent_of[span["what"]] for span in library} == {"claim"}
    assert all(span["essentials"]["host"] == "h1" and span["seconds"] > 0 for span in library)

    cloud.delete(server)
    cloud.wait_gone(server)
    spans = wait_for_spans(cloud, server, "undefine_domain")
    assert span_summary(spans[0]) == ("REST", "client", "api", "DELETE /compute/v2.1/servers/{server_id}")
    assert parents(spans)["undefine_domain"] == "stop"
    assert len(requests_of(cloud, server)) == 2
    assert requests_of(cloud, server)[0]["spans"][0]["what"] == "POST /compute/v2.1/servers"


@on_every_database
def test_every_server_of_one_request_has_its_own_journey(launch: Launch) -> None:
    cloud = launch(fleet(host("h1", [gpu(1)]), host("h2", [gpu(2)])))
    flavor = cloud.flavor("gpu1", {"pci_passthrough:alias": "GPU:1"})
    cloud.boot(flavor, name="s", min_count=2, max_count=2)
    ids = [server["id"] for server in cloud.client.get("/servers").json()["servers"]]
    hosts = {server: cloud.wait(server, "ACTIVE")["OS-EXT-SRV-ATTR:host"] for server in ids}
    assert set(hosts.values()) == {"h1", "h2"}
    for server in ids:
        spans = wait_for_spans(cloud, server, "start_domain")
        assert [span["to"] for span in spans if name_of(span) == "claim"] == [f"compute:{hosts[server]}"]
        assert {span["server"] for span in spans if span["seam"] == "LIBRARY"} == {server}


def test_the_trace_of_a_refused_boot_shows_where_it_failed(launch: Launch) -> None:
    cloud = launch(fleet(host("h1", [])))
    server = cloud.boot(cloud.flavor("gpu1", {"pci_passthrough:alias": "GPU:1"}))
    cloud.wait(server, "ERROR")
    (select,) = [span for span in wait_for_spans(cloud, server, "select_destinations") if span["seam"] == "CALL"]
    assert select["error"].startswith("NoValidHost: ")


@pytest.mark.all_in_one
def test_a_read_is_not_stored_even_if_it_calls_another_service(launch: Launch) -> None:
    cloud = launch(fleet(host("h1", [gpu(1)])))
    server = cloud.boot(cloud.flavor("gpu1", {"pci_passthrough:alias": "GPU:1"}))
    cloud.wait(server, "ACTIVE")
    read = cloud.client.get(f"{cloud.url}/jetbridge/v1/servers/{server}/xml").raise_for_status()
    requests_of(cloud, server)  # flushes the pending spans
    assert cloud.sql("SELECT what FROM spans WHERE request_id = :id", id=read.headers["x-openstack-request-id"]) == []


def test_a_collector_gets_the_whole_boot(launch: Launch) -> None:
    collector = Collector()
    try:
        cloud = launch(fleet(host("h1", [gpu(1)])), Settings(otlp_endpoint=collector.url))
        server = cloud.boot(cloud.flavor("gpu1", {"pci_passthrough:alias": "GPU:1"}))
        cloud.wait(server, "ACTIVE")
        stored = {span["span_id"] for span in wait_for_spans(cloud, server, "start_domain")}
        cloud.stop()
        sent: set[str] = set()
        while not collector.received.empty():
            _, request = collector.received.get()
            of_scopes = [of_scope for of_resource in request.resource_spans for of_scope in of_resource.scope_spans]
            sent |= {span.span_id.hex() for of_scope in of_scopes for span in of_scope.spans}
        assert stored <= sent
    finally:
        collector.close()


def test_an_unreachable_collector_does_not_affect_a_boot(launch: Launch) -> None:
    cloud = launch(fleet(host("h1", [gpu(1)])), Settings(otlp_endpoint="http://127.0.0.1:1"))
    server = cloud.boot(cloud.flavor("gpu1", {"pci_passthrough:alias": "GPU:1"}))
    cloud.wait(server, "ACTIVE")
    assert wait_for_spans(cloud, server, "start_domain")
    cloud.stop()
    assert "127.0.0.1" in cloud.log()  # the export error is logged


@pytest.mark.all_in_one
def test_spans_are_kept_as_long_as_explanations(launch: Launch) -> None:
    cloud = launch(fleet(host("h1", [])), Settings(keep_days=2))
    server = cloud.boot(cloud.flavor("gpu1", {"pci_passthrough:alias": "GPU:1"}))
    cloud.wait(server, "ERROR")
    assert wait_for_spans(cloud, server, "select_destinations")
    for days, left in ((1, True), (3, False)):
        cloud.execute_sql("UPDATE spans SET started_at = :then", then=utcnow() - timedelta(days=days))
        assert cloud.service is not None
        cloud.service._purge()  # normally runs once an hour
        assert bool(requests_of(cloud, server)) is left


def test_pending_spans_are_stored_at_shutdown(launch: Launch) -> None:
    cloud = launch(fleet(host("h1", [gpu(1)])))
    server = cloud.boot(cloud.flavor("gpu1", {"pci_passthrough:alias": "GPU:1"}))
    cloud.wait(server, "ACTIVE")
    cloud.stop()
    stored = {row[0] for row in cloud.sql("SELECT what FROM spans WHERE request_id IS NOT NULL")}
    assert {"POST /compute/v2.1/servers", "run_operation", "start_domain"} <= stored


@pytest.mark.slow
def test_the_journey_command_prints_a_tree(launch: Launch) -> None:
    cloud = launch(fleet(host("h1", [gpu(1)])))
    server = cloud.boot(cloud.flavor("gpu1", {"pci_passthrough:alias": "GPU:1"}), name="mine")
    cloud.wait(server, "ACTIVE")
    spans = wait_for_spans(cloud, server, "start_domain")

    def run(*arguments: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run(
            [sys.executable, "-m", "jetbridge.cli.main", "journey", *arguments, "--url", cloud.url],
            capture_output=True,
            text=True,
            timeout=60,
            env={**os.environ, "JETBRIDGE_DEBUG": ""},
        )

    output = run("mine")
    assert output.returncode == 0, output.stderr
    lines = output.stdout.splitlines()
    assert lines[0] == f"mine ({server})"
    assert any("CAST         conductor -> compute:h1" in line and "step=claim" in line for line in lines)
    assert any(
        "LIBRARY        compute:h1 -> libvirt" in line and "start_domain" in line and " ms" in line for line in lines
    )
    request = lines[1].split()[0]
    listed = run(server, "--request", request, "--json")
    assert [span["span_id"] for span in json.loads(listed.stdout)["requests"][0]["spans"]] == [
        span["span_id"] for span in spans
    ]
    assert run(server, "--request", "req-none").returncode == 3
    assert run("nobody").returncode == 3
