"""The contract of the in-process bus and the RabbitMQ bus. RabbitMQ is asynchronous, so tests wait for each message."""

from __future__ import annotations

import queue
import threading
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import pytest

from jetbridge.errors import (
    ComputeResourcesUnavailable,
    Invalid,
    JetbridgeError,
    MessageTimeout,
    NoValidHost,
    ServiceUnavailable,
    UnknownDestination,
)
from jetbridge.journey.spans import HopTracer
from jetbridge.model.context import RequestContext
from jetbridge.model.events import HopEvent, HopKind
from jetbridge.model.server import TaskState
from jetbridge.rpc.bus import Bus, Payload
from jetbridge.rpc.inprocess import InProcessBus
from jetbridge.rpc.rabbit_bus import RabbitBus
from tests.servers.rabbitmq import RabbitNode

CONTEXT = RequestContext("u", "p", frozenset({"admin", "member"}), "req-1")
WAIT = 30


class RpcHarness:
    """A bus with two workers, which records its events and the messages that it receives."""

    def __init__(self, url: str | None, **arguments: Any) -> None:
        self.pool = ThreadPoolExecutor(2)
        self.events: list[HopEvent] = []
        self.arrived: queue.Queue[tuple[RequestContext, Payload]] = queue.Queue()
        self.bus: Bus
        hops = HopTracer(self.events.append)
        if url is None:
            self.bus = InProcessBus(self.pool, hops, **arguments)
        else:
            self.bus = RabbitBus(url, self.pool, hops, **arguments)
            self.bus.start()

    def receive(self, context: RequestContext, payload: Payload) -> Payload | None:
        self.arrived.put((context, payload))
        return {"seen": True}

    def next(self) -> tuple[RequestContext, Payload]:
        return self.arrived.get(timeout=WAIT)

    def close(self) -> None:
        self.bus.stop()
        self.pool.shutdown()


@pytest.fixture(params=["inprocess", "rabbitmq"])
def rpc(request: pytest.FixtureRequest) -> Iterator[RpcHarness]:
    if request.param == "inprocess":
        harness = RpcHarness(None)
        yield harness
        harness.close()
        return
    node: RabbitNode = request.getfixturevalue("rabbit")
    harness = RpcHarness(node.url)
    yield harness
    harness.close()
    node.forget("conductor", "scheduler", "compute.gpu001", "compute.gpu002")


def cast(rpc: RpcHarness, method: str, payload: Payload | None = None, topic: str = "conductor", **more: Any) -> None:
    rpc.bus.cast(CONTEXT, topic, method, payload or {}, source="api", **more)


def call(
    rpc: RpcHarness, method: str, payload: Payload | None = None, topic: str = "conductor", **more: Any
) -> Payload:
    return rpc.bus.call(CONTEXT, topic, method, payload or {}, source="api", **more)


def test_a_cast_arrives_with_its_context(rpc: RpcHarness) -> None:
    rpc.bus.serve("conductor", {"build": rpc.receive})
    cast(rpc, "build", {"server_uuid": "s1"})
    assert rpc.next() == (CONTEXT, {"server_uuid": "s1"})


def test_a_call_returns_the_handlers_result(rpc: RpcHarness) -> None:
    rpc.bus.serve("conductor", {"build": rpc.receive, "nothing": lambda context, payload: None})
    assert call(rpc, "build") == {"seen": True}
    assert call(rpc, "nothing") == {}


def test_casts_to_one_host_arrive_in_order(rpc: RpcHarness) -> None:
    first = threading.Event()

    def take(context: RequestContext, payload: Payload) -> None:
        if payload["number"] == 0:
            assert first.wait(WAIT)
        rpc.receive(context, payload)

    rpc.bus.serve("compute", {"take": take}, server="gpu001")
    for number in range(3):
        cast(rpc, "take", {"number": number}, topic="compute", server="gpu001")
    assert [rpc.next()[1]["number"] for _ in range(2)] == [1, 2]  # the other worker continues
    first.set()
    assert rpc.next()[1]["number"] == 0


def test_a_message_reaches_only_the_host_that_it_names(rpc: RpcHarness) -> None:
    for host in ("gpu001", "gpu002"):
        rpc.bus.serve("compute", {"who": lambda context, payload, host=host: {"host": host}}, server=host)
    assert call(rpc, "who", topic="compute", server="gpu001") == {"host": "gpu001"}
    assert call(rpc, "who", topic="compute", server="gpu002") == {"host": "gpu002"}
    rpc.bus.withdraw("compute", server="gpu002")
    for send in (call, cast):
        for arguments in ({"server": "gpu002"}, {}):
            with pytest.raises(UnknownDestination, match="compute"):
                send(rpc, "who", topic="compute", **arguments)
    with pytest.raises(UnknownDestination, match="compute:gpu001 with a method when"):
        call(rpc, "when", topic="compute", server="gpu001")


def test_serving_a_topic_again_replaces_its_handlers(rpc: RpcHarness) -> None:
    rpc.bus.serve("compute", {"who": lambda context, payload: {"is": "old"}}, server="gpu001")
    rpc.bus.serve("compute", {"who": lambda context, payload: {"is": "new"}}, server="gpu001")
    assert call(rpc, "who", topic="compute", server="gpu001") == {"is": "new"}
    rpc.bus.withdraw("compute", server="gpu001")
    rpc.bus.serve("compute", {"who": lambda context, payload: {"is": "back"}}, server="gpu001")
    assert call(rpc, "who", topic="compute", server="gpu001") == {"is": "back"}


def test_every_message_is_an_event(rpc: RpcHarness) -> None:
    rpc.bus.serve("compute", {"build": rpc.receive}, server="gpu001")
    rpc.bus.serve("scheduler", {"select": rpc.receive})
    cast(rpc, "build", {"server_uuid": "s1"}, topic="compute", server="gpu001")
    rpc.bus.call(CONTEXT, "scheduler", "select", {"server_uuids": ["s1", "s2"]}, source="conductor")
    sent, called = rpc.events
    assert (sent.seam, sent.source, sent.target, sent.what) == (HopKind.CAST, "api", "compute:gpu001", "build")
    assert (sent.request_id, sent.server, sent.seconds) == ("req-1", "s1", None)
    assert (called.seam, called.source, called.target, called.what) == (
        HopKind.CALL,
        "conductor",
        "scheduler",
        "select",
    )
    assert (called.server, called.essentials) == ("s1", {"servers": "2"})
    assert called.seconds is not None
    assert 0 <= called.seconds < WAIT


def test_a_handlers_error_reaches_the_caller_with_its_type_and_facts(rpc: RpcHarness) -> None:
    def fail(context: RequestContext, payload: Payload) -> None:
        raise NoValidHost(reason="3 hosts considered")

    rpc.bus.serve("scheduler", {"fail": fail})
    with pytest.raises(NoValidHost) as caught:
        call(rpc, "fail", topic="scheduler")
    assert caught.value.message == "No valid host was found. 3 hosts considered"
    assert caught.value.facts == {"reason": "3 hosts considered"}
    assert caught.value.http_status == NoValidHost.http_status
    assert rpc.events[-1].essentials == {"error": "NoValidHost"}


def test_an_unexpected_handler_error_is_wrapped_and_logged(rpc: RpcHarness, caplog: pytest.LogCaptureFixture) -> None:
    rpc.bus.serve("conductor", {"fail": lambda context, payload: {"x": 1 // 0}})
    with pytest.raises(JetbridgeError, match="conductor failed in fail: ZeroDivisionError"):
        call(rpc, "fail")
    assert "req-1" in [getattr(record, "request_id", None) for record in caplog.records]
    assert "Traceback" in caplog.text


def test_a_failed_cast_kills_no_worker_and_is_not_redelivered(
    rpc: RpcHarness, caplog: pytest.LogCaptureFixture
) -> None:
    def fail(context: RequestContext, payload: Payload) -> None:
        rpc.receive(context, payload)
        raise ComputeResourcesUnavailable(reason="no memory")

    rpc.bus.serve("conductor", {"fail": fail, "build": rpc.receive})
    for _ in range(4):
        cast(rpc, "fail", {"server_uuid": "s1"})
    for _ in range(4):
        assert rpc.next()[1] == {"server_uuid": "s1"}
    cast(rpc, "build", {"server_uuid": "s2"})
    assert rpc.next()[1] == {"server_uuid": "s2"}
    assert rpc.arrived.empty()
    assert "fail of conductor failed" in caplog.text


def test_a_slow_call_times_out(rpc: RpcHarness) -> None:
    go = threading.Event()

    def slow(context: RequestContext, payload: Payload) -> Payload:
        go.wait(0.5)
        return {"too": "late"}

    rpc.bus.serve("compute", {"slow": slow}, server="gpu001")
    with pytest.raises(MessageTimeout, match=r"No answer from compute:gpu001 to slow within 0.3 s"):
        call(rpc, "slow", topic="compute", server="gpu001", timeout=0.3)
    go.set()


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
def test_a_payload_that_is_not_json_is_refused(rpc: RpcHarness, payload: dict[str, Any], place: str) -> None:
    rpc.bus.serve("conductor", {"build": rpc.receive})
    for send in (cast, call):
        with pytest.raises(Invalid, match=place):
            send(rpc, "build", payload)
    assert rpc.arrived.empty()


def test_a_reply_that_is_not_json_is_refused(rpc: RpcHarness) -> None:
    rpc.bus.serve("conductor", {"bad": lambda context, payload: {"x": object()}})
    with pytest.raises(Invalid, match=r"answer of conductor.bad\[x\]"):
        call(rpc, "bad")


def test_a_handler_receives_a_copy_with_plain_values(rpc: RpcHarness) -> None:
    rpc.bus.serve("conductor", {"take": rpc.receive})
    sent = {"state": TaskState.SPAWNING, "list": [1, 2.5, None, True], "deep": {"k": ["ü"]}}
    call(rpc, "take", sent)
    received = rpc.next()[1]
    assert received == {"state": "spawning", "list": [1, 2.5, None, True], "deep": {"k": ["ü"]}}
    assert type(received["state"]) is str
    received["deep"]["k"].append("changed")
    assert sent["deep"] == {"k": ["ü"]}


def test_a_stop_waits_for_a_running_handler_which_may_still_send(rpc: RpcHarness) -> None:
    started, go = threading.Event(), threading.Event()
    ended: list[str] = []

    def build(context: RequestContext, payload: Payload) -> None:
        started.set()
        assert go.wait(WAIT)
        cast(rpc, "note", {"from": "build"})
        ended.append("sent")

    rpc.bus.serve("conductor", {"build": build, "note": rpc.receive})
    cast(rpc, "build")
    assert started.wait(WAIT)
    stopper = threading.Thread(target=rpc.bus.stop)
    stopper.start()
    end = time.monotonic() + WAIT
    while not is_stopping(rpc):
        assert time.monotonic() < end
        time.sleep(0.01)
    assert ended == []
    go.set()
    stopper.join(WAIT)
    assert not stopper.is_alive()
    assert ended == ["sent"]


def is_stopping(rpc: RpcHarness) -> bool:
    try:
        cast(rpc, "note")
    except ServiceUnavailable as error:
        return "stopping" in error.message
    return False
