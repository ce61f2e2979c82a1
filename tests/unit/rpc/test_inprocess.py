"""Casts and calls on the in-process bus."""

from __future__ import annotations

import logging
import threading
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import pytest

from jetbridge.errors import (
    ComputeResourcesUnavailable,
    Invalid,
    JetbridgeError,
    MessageTimeout,
    ServiceUnavailable,
    UnknownDestination,
)
from jetbridge.journey.spans import HopTracer
from jetbridge.model.context import RequestContext
from jetbridge.model.events import HopEvent, HopKind
from jetbridge.model.server import TaskState
from jetbridge.rpc.bus import Bus, Payload
from jetbridge.rpc.inprocess import InProcessBus

CONTEXT = RequestContext("u", "p", frozenset({"admin"}), "req-1")
WAIT = 10


class RpcHarness:
    """A bus with two workers that records its trace events and received messages."""

    def __init__(self, **arguments: Any) -> None:
        self.pool = ThreadPoolExecutor(2)
        self.events: list[HopEvent] = []
        self.bus: Bus = InProcessBus(self.pool, HopTracer(self.events.append, clock=lambda: 1000.0), **arguments)
        self.arrived: list[tuple[str, dict[str, Any]]] = []

    def note(self, context: RequestContext, payload: Payload) -> Payload | None:
        self.arrived.append((context.request_id, dict(payload)))
        return {"seen": len(self.arrived)}


@pytest.fixture
def rpc() -> Iterator[RpcHarness]:
    harness = RpcHarness()
    yield harness
    harness.bus.stop()
    harness.pool.shutdown()


def cast(
    bus: Bus, method: str, payload: dict[str, Any] | None = None, topic: str = "conductor", **arguments: Any
) -> None:
    bus.cast(CONTEXT, topic, method, payload or {}, source="api", **arguments)


def call(
    bus: Bus, method: str, payload: dict[str, Any] | None = None, topic: str = "conductor", **arguments: Any
) -> Payload:
    return bus.call(CONTEXT, topic, method, payload or {}, source="api", **arguments)


def test_a_cast_arrives_with_its_context(rpc: RpcHarness) -> None:
    rpc.bus.serve("conductor", {"build": rpc.note})
    cast(rpc.bus, "build", {"server_uuid": "s1"})
    rpc.bus.stop()
    assert rpc.arrived == [("req-1", {"server_uuid": "s1"})]


def test_a_call_returns_the_handlers_reply(rpc: RpcHarness) -> None:
    rpc.bus.serve("conductor", {"build": rpc.note, "nothing": lambda context, payload: None})
    assert call(rpc.bus, "build") == {"seen": 1}
    assert call(rpc.bus, "nothing") == {}


def test_a_message_reaches_only_the_host_that_it_names(rpc: RpcHarness) -> None:
    for host in ("gpu001", "gpu002"):
        rpc.bus.serve("compute", {"who": lambda context, payload, host=host: {"host": host}}, server=host)
    assert call(rpc.bus, "who", topic="compute", server="gpu002") == {"host": "gpu002"}
    rpc.bus.withdraw("compute", server="gpu002")
    for arguments in ({"server": "gpu002"}, {}):
        with pytest.raises(UnknownDestination, match="compute"):
            call(rpc.bus, "who", topic="compute", **arguments)
    with pytest.raises(UnknownDestination, match="compute:gpu001 with a method when"):
        cast(rpc.bus, "when", topic="compute", server="gpu001")


def test_every_message_is_an_event(rpc: RpcHarness) -> None:
    rpc.bus.serve("compute", {"build": rpc.note}, server="gpu001")
    rpc.bus.serve("scheduler", {"select": rpc.note})
    cast(rpc.bus, "build", {"server_uuid": "s1"}, topic="compute", server="gpu001")
    rpc.bus.call(CONTEXT, "scheduler", "select", {"server_uuids": ["s1", "s2"]}, source="conductor")
    sent, called = rpc.events
    assert sent == HopEvent(HopKind.CAST, "api", "compute:gpu001", "build", "req-1", "s1", 1000.0)
    assert (called.seam, called.source, called.target, called.what) == (
        HopKind.CALL,
        "conductor",
        "scheduler",
        "select",
    )
    assert (called.server, called.essentials) == ("s1", {"servers": "2"})
    assert called.seconds is not None
    assert 0 <= called.seconds < WAIT


def test_a_failed_call_is_an_event_too(rpc: RpcHarness) -> None:
    def fail(context: RequestContext, payload: Payload) -> None:
        raise ComputeResourcesUnavailable(reason="no memory")

    rpc.bus.serve("conductor", {"fail": fail})
    with pytest.raises(ComputeResourcesUnavailable, match="no memory"):
        call(rpc.bus, "fail")
    assert rpc.events[-1].essentials == {"error": "ComputeResourcesUnavailable"}


def test_an_unexpected_error_in_a_call_is_logged_and_raised_as_jetbridge_error(
    rpc: RpcHarness, caplog: pytest.LogCaptureFixture
) -> None:
    rpc.bus.serve("conductor", {"fail": lambda context, payload: {"x": 1 // 0}})
    with pytest.raises(JetbridgeError, match="conductor failed in fail: ZeroDivisionError"):
        call(rpc.bus, "fail")
    assert [record.request_id for record in caplog.records] == ["req-1"]
    assert "Traceback" in caplog.text


def test_a_failed_cast_is_logged_and_kills_no_worker(rpc: RpcHarness, caplog: pytest.LogCaptureFixture) -> None:
    rpc.bus.serve("conductor", {"fail": lambda context, payload: {"x": 1 // 0}, "build": rpc.note})
    for _ in range(4):
        cast(rpc.bus, "fail", {"server_uuid": "s1"})
    cast(rpc.bus, "build")
    rpc.bus.stop()
    assert len(rpc.arrived) == 1
    assert caplog.text.count("ZeroDivisionError") == 4
    assert "fail of conductor failed" in caplog.text
    assert {(record.request_id, record.server) for record in caplog.records} == {("req-1", "s1")}


def test_a_call_succeeds_although_the_trace_listener_fails(caplog: pytest.LogCaptureFixture) -> None:
    def broken(event: HopEvent) -> None:
        raise LookupError("nobody listens")

    with ThreadPoolExecutor(1) as pool:
        bus = InProcessBus(pool, HopTracer(broken))
        bus.serve("conductor", {"build": lambda context, payload: {"ok": True}})
        assert call(bus, "build") == {"ok": True}
    assert "nobody listens" in caplog.text


def test_a_full_pool_can_not_block_calls_between_services(rpc: RpcHarness) -> None:
    """Twenty casts on two workers, each calling another service that calls a third."""
    rpc.bus.serve("compute", {"note": rpc.note})
    rpc.bus.serve("scheduler", {"select": lambda context, payload: call(rpc.bus, "note", topic="compute")})
    rpc.bus.serve("conductor", {"build": lambda context, payload: call(rpc.bus, "select", topic="scheduler")})
    for _ in range(20):
        cast(rpc.bus, "build")
    rpc.bus.stop()
    assert len(rpc.arrived) == 20


def test_a_late_reply_raises_message_timeout(rpc: RpcHarness) -> None:
    entered = threading.Event()

    def slow(context: RequestContext, payload: Payload) -> Payload:
        entered.wait(0.02)
        return {"too": "late"}

    rpc.bus.serve("compute", {"slow": slow}, server="gpu001")
    with pytest.raises(MessageTimeout, match=r"No answer from compute:gpu001 to slow within 0.001 s"):
        call(rpc.bus, "slow", topic="compute", server="gpu001", timeout=0.001)


@pytest.mark.parametrize(
    ("payload", "place"),
    [
        ({"a": {1, 2}}, r"conductor.build\[a\]"),
        ({"a": [{"b": (1, 2)}]}, r"\[a\]\[b\]"),
        ({"a": float("nan")}, r"\[a\]"),
        ({"a": {1: 2}}, "key 1 is not text"),
        ({"a": b"bytes"}, "bytes"),
    ],
)
def test_a_payload_with_non_json_values_is_refused(rpc: RpcHarness, payload: dict[str, Any], place: str) -> None:
    rpc.bus.serve("conductor", {"build": rpc.note})
    for send in (cast, call):
        with pytest.raises(Invalid, match=place):
            send(rpc.bus, "build", payload)
    assert rpc.arrived == []


def test_a_reply_with_non_json_values_is_refused(rpc: RpcHarness) -> None:
    rpc.bus.serve("conductor", {"bad": lambda context, payload: {"x": object()}})
    with pytest.raises(Invalid, match=r"answer of conductor.bad\[x\]"):
        call(rpc.bus, "bad")


def test_the_handler_receives_a_copy_with_plain_values(rpc: RpcHarness) -> None:
    received: list[Any] = []
    rpc.bus.serve("conductor", {"take": lambda context, payload: received.append(payload)})
    sent = {"state": TaskState.SPAWNING, "list": [1, 2.5, None, True], "deep": {"k": ["v"]}}
    call(rpc.bus, "take", sent)
    assert received == [{"state": "spawning", "list": [1, 2.5, None, True], "deep": {"k": ["v"]}}]
    assert type(received[0]["state"]) is str
    received[0]["deep"]["k"].append("changed")
    assert sent["deep"] == {"k": ["v"]}


def test_stop_waits_for_running_handlers_and_the_messages_they_send(rpc: RpcHarness) -> None:
    started, go = threading.Event(), threading.Event()

    def build(context: RequestContext, payload: Payload) -> None:
        started.set()
        assert go.wait(WAIT)
        cast(rpc.bus, "note", {"from": "build"})

    rpc.bus.serve("conductor", {"build": build, "note": rpc.note})
    cast(rpc.bus, "build")
    assert started.wait(WAIT)
    stopper = threading.Thread(target=rpc.bus.stop)
    stopper.start()
    while not _refuses(rpc.bus):
        stopper.join(0.001)
    assert ("req-1", {"from": "build"}) not in rpc.arrived
    go.set()
    stopper.join(WAIT)
    assert not stopper.is_alive()
    assert rpc.arrived[-1] == ("req-1", {"from": "build"})


def _refuses(bus: Bus) -> bool:
    try:
        cast(bus, "note")
    except ServiceUnavailable:
        return True
    return False


def test_stop_drops_and_logs_messages_still_queued_after_the_drain_time(caplog: pytest.LogCaptureFixture) -> None:
    rpc = RpcHarness(drain_seconds=0.01)
    go = threading.Event()
    running = threading.Semaphore(0)

    def build(context: RequestContext, payload: Payload) -> None:
        running.release()
        assert go.wait(WAIT)
        rpc.note(context, payload)

    rpc.bus.serve("conductor", {"build": build})
    for _ in range(5):
        cast(rpc.bus, "build")
    for _ in range(2):
        assert running.acquire(timeout=WAIT)
    caplog.set_level(logging.WARNING)
    stopper = threading.Thread(target=rpc.bus.stop)
    stopper.start()
    while "unfinished" not in caplog.text:
        stopper.join(0.001)
    go.set()
    stopper.join(WAIT)
    assert not stopper.is_alive()
    assert len(rpc.arrived) == 2
    assert "5 messages unfinished" in caplog.text
    assert caplog.text.count("Dropped build") == 3
    rpc.pool.shutdown()


def test_stop_returns_although_a_handler_hangs() -> None:
    """A handler can wait minutes for another service, such as a frozen Placement."""
    rpc = RpcHarness(drain_seconds=0.01, grace_seconds=0.01)
    running, go = threading.Event(), threading.Event()

    def build(context: RequestContext, payload: Payload) -> None:
        running.set()
        go.wait()

    rpc.bus.serve("conductor", {"build": build})
    cast(rpc.bus, "build")
    assert running.wait(WAIT)
    stopper = threading.Thread(target=rpc.bus.stop)
    stopper.start()
    stopper.join(WAIT)
    stop_returned = not stopper.is_alive()
    go.set()
    stopper.join()
    assert stop_returned
    rpc.pool.shutdown()
