"""The agent deletes its own servers and forwards the deletes of other hosts' servers."""

from __future__ import annotations

from typing import Any

from jetbridge.compute.agent import ComputeAgent
from jetbridge.db import servers
from jetbridge.pci.device import Status
from tests.unit.compute import tracker
from tests.unit.compute.conftest import CONTEXT, T4, Bench, MakeBench, request

GPU = {"address": "0000:01:00.0", **T4}


def delete(bench: Bench, uuid: str) -> list[Any]:
    """Send a delete to the agent, and return the messages that it forwarded to the other host."""
    passed_on: list[Any] = []
    bench.host.bus.serve(
        "compute", {"delete_server": lambda context, payload: passed_on.append(payload)}, server="other"
    )
    agent = ComputeAgent(bench.host, lambda work: None)
    agent.handlers()["delete_server"](CONTEXT, {"server_uuid": uuid})
    bench.host.bus.stop()
    return passed_on


def test_deleting_a_local_server_removes_its_row_and_frees_its_device(bench: MakeBench) -> None:
    harness = bench(devices=[GPU])
    server = harness.server(request())
    tracker.claim(harness.host, CONTEXT, server.uuid, harness.selection())
    assert delete(harness, server.uuid) == []
    with harness.host.database.read() as conn:
        assert servers.get_many(conn, [server.uuid]) == {}
    assert [device.status for device in harness.devices().values()] == [Status.AVAILABLE]


def test_a_server_without_a_host_is_deleted_by_the_receiving_agent(bench: MakeBench) -> None:
    harness = bench(devices=[GPU])
    server = harness.server(request())
    assert delete(harness, server.uuid) == []
    with harness.host.database.read() as conn:
        assert servers.get_many(conn, [server.uuid]) == {}


def test_the_delete_of_a_server_on_another_host_is_forwarded(bench: MakeBench) -> None:
    harness = bench(devices=[GPU])
    server = harness.server(request())
    harness.host.database.write(lambda conn: servers.place(conn, server.uuid, "other", "other", harness.node_id + 1))
    assert delete(harness, server.uuid) == [{"server_uuid": server.uuid}]
    assert harness.get(server).host == "other"


def test_the_delete_of_an_unknown_server_is_not_forwarded(bench: MakeBench) -> None:
    harness = bench(devices=[GPU])
    assert delete(harness, "gone") == []
