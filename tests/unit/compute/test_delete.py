"""Whom a host deletes, and whom it leaves to another."""

from __future__ import annotations

from typing import Any

from jetbridge.compute.agent import ComputeAgent
from jetbridge.db import servers
from jetbridge.pci.device import Status
from tests.unit.compute import tracker
from tests.unit.compute.conftest import CONTEXT, T4, Bench, MakeBench, request

GPU = {"address": "0000:01:00.0", **T4}


def delete(bench: Bench, uuid: str) -> list[Any]:
    """What the host sent to another one."""
    passed_on: list[Any] = []
    bench.host.bus.serve(
        "compute", {"delete_server": lambda context, payload: passed_on.append(payload)}, server="other"
    )
    agent = ComputeAgent(bench.host, lambda work: None)
    agent.handlers()["delete_server"](CONTEXT, {"server_uuid": uuid})
    bench.host.bus.stop()
    return passed_on


def test_a_server_on_the_host_leaves_nothing_of_itself(bench: MakeBench) -> None:
    made = bench(devices=[GPU])
    server = made.server(request())
    tracker.claim(made.host, CONTEXT, server.uuid, made.selection())
    assert delete(made, server.uuid) == []
    with made.host.database.read() as conn:
        assert servers.get_many(conn, [server.uuid]) == {}
    assert [device.status for device in made.devices().values()] == [Status.AVAILABLE]


def test_a_server_that_lost_its_host_on_the_way_is_deleted_where_the_message_came(bench: MakeBench) -> None:
    made = bench(devices=[GPU])
    server = made.server(request())
    assert delete(made, server.uuid) == []
    with made.host.database.read() as conn:
        assert servers.get_many(conn, [server.uuid]) == {}


def test_a_server_on_another_host_is_deleted_there(bench: MakeBench) -> None:
    made = bench(devices=[GPU])
    server = made.server(request())
    made.host.database.write(lambda conn: servers.place(conn, server.uuid, "other", "other", made.node_id + 1))
    assert delete(made, server.uuid) == [{"server_uuid": server.uuid}]
    assert made.get(server).host == "other"


def test_a_server_that_is_gone_is_nobodys(bench: MakeBench) -> None:
    made = bench(devices=[GPU])
    assert delete(made, "gone") == []
