"""Quorum queues, the upgrade to them, and handlers that outlast RabbitMQ's consumer_timeout."""

import queue
import threading
import time
from contextlib import closing

import kombu
import pytest

from jetbridge.errors import UnknownDestination
from jetbridge.rpc import queues
from jetbridge.rpc import rabbit as receiving
from jetbridge.rpc.broker import Broker
from jetbridge.rpc.queues import QueueOptions
from tests.contract.buses import QUORUM, WAIT, numbers, processes, until  # noqa: F401
from tests.servers.rabbitmq import RabbitNode

# ruff: noqa: F811 - the fixtures are imported


def is_quorum(rabbit, name):
    """Declare the queue with another type, and read its real type from RabbitMQ's error."""
    with Broker(rabbit.url).connect() as connection, pytest.raises(connection.channel_errors) as refusal:
        connection.default_channel.queue_declare(
            name, durable=True, auto_delete=False, arguments={"x-queue-type": "stream"}
        )
    return "'quorum'" in str(refusal.value)


@pytest.fixture(autouse=True)
def short_delays(monkeypatch):
    monkeypatch.setattr(receiving, "SETTLE_SECONDS", 0.1)
    monkeypatch.setattr(queues, "RETIRE_SECONDS", 0.3)


def test_messages_in_a_classic_queue_move_to_the_quorum_queue_in_order(processes, rabbit):
    with Broker(rabbit.url).connect() as connection:  # as earlier releases declare it
        kombu.Queue("compute.h1", queues.EXCHANGE, routing_key="compute.h1", durable=True)(connection).declare()
    sender, agent = processes(), processes(queues=QUORUM)
    for number in range(20):
        sender.cast("note", topic="compute", server="h1", number=number)
    busy = threading.Event()
    agent.pool.submit(busy.wait, WAIT)  # leaves one worker, which keeps the order
    agent.bus.serve("compute", {"note": agent.note}, server="h1")
    sender.cast("note", topic="compute", server="h1", number=20)
    assert numbers(agent, 21) == list(range(21))
    busy.set()
    until(lambda: rabbit.waiting("compute.h1") is None)
    assert is_quorum(rabbit, "quorum.compute.h1")
    assert agent.arrived.empty()


def test_the_upgrade_loses_nothing_that_is_sent_meanwhile(processes, rabbit):
    old, sender, new = processes(), processes(), processes(queues=QUORUM)
    old.bus.serve("conductor", {})
    old.close()
    serving = threading.Thread(target=new.bus.serve, args=("conductor", {"note": new.note}))
    sent = 0
    while sent <= 10 or serving.is_alive():
        sender.cast("note", number=sent)
        if sent == 10:
            serving.start()
        sent += 1
    assert sorted(numbers(new, sent)) == list(range(sent))


def test_messages_that_a_classic_consumer_requeues_later_are_moved_too(processes, rabbit):
    old, sender, new = processes(), processes(), processes(queues=QUORUM)
    busy = threading.Event()
    for _ in range(2):
        old.pool.submit(busy.wait, WAIT)
    old.bus.serve("conductor", {"note": old.note})
    sender.cast("note", number=0)
    new.bus.serve("conductor", {"note": new.note})
    assert sender.call("note", number=1) == {}
    old.bus.stop()
    busy.set()
    assert numbers(new, 2) == [1, 0]
    until(lambda: rabbit.waiting("conductor") is None)
    assert old.arrived.empty()


@pytest.mark.parametrize("options", [QueueOptions(), QUORUM], ids=["classic", "quorum"])
def test_novas_queue_of_the_same_name_keeps_its_messages(processes, rabbit, options, caplog):
    with Broker(rabbit.url).connect() as connection:  # as Nova declares it with rabbit_quorum_queue
        kombu.Queue("conductor", queue_arguments={"x-queue-type": "quorum"})(connection).declare()
        kombu.Producer(connection).publish({"method": "build_instances"}, routing_key="conductor")
    process = processes(queues=options)
    process.bus.serve("conductor", {"note": process.note})
    assert process.call("note") == {}
    process.bus.withdraw("conductor")
    assert rabbit.waiting("conductor") == 1
    assert "Queue conductor belongs to another program" in caplog.text


def test_a_process_without_the_option_uses_the_existing_quorum_queue(processes, rabbit, caplog):
    first, second = processes(queues=QUORUM), processes()
    first.bus.serve("conductor", {})
    first.close()
    second.cast("note", number=1)
    second.bus.serve("conductor", {"note": second.note})
    assert numbers(second, 1) == [1]
    assert rabbit.waiting("conductor") is None
    assert "although [oslo_messaging_rabbit]rabbit_quorum_queue is off" in caplog.text


@pytest.mark.parametrize(
    ("options", "replicated"),
    [(QUORUM, True), (QueueOptions(True, quorum_replies=False), False), (QueueOptions(quorum_replies=True), True)],
)
def test_the_reply_queue_follows_its_option_and_is_deleted_at_a_stop(processes, rabbit, options, replicated):
    process = processes(queues=options)
    process.bus.serve("conductor", {"note": process.note})
    assert process.call("note") == {}
    name = ("quorum." if replicated else "") + process.bus._receiver._reply_queue
    assert rabbit.waiting(name) == 0
    process.close()
    assert rabbit.waiting(name) is None


def test_the_quorum_queue_of_a_withdrawn_host_is_deleted(processes):
    process = processes(queues=QUORUM)
    process.bus.serve("compute", {}, server="h1")
    process.bus.withdraw("compute", server="h1")
    with pytest.raises(UnknownDestination):
        process.cast("note", topic="compute", server="h1")


@pytest.mark.parametrize(("limit", "deliveries"), [(2, 3), (0, 25)])
def test_only_a_configured_delivery_limit_drops_a_message(processes, rabbit, limit, deliveries):
    first = processes(queues=QueueOptions(True, delivery_limit=limit))
    first.bus.serve("conductor", {})
    first.close()
    processes().cast("note")
    received = 0
    with Broker(rabbit.url).connect() as connection:
        while received < 25 and (message := kombu.Queue("quorum.conductor")(connection).get()) is not None:
            message.requeue()
            received += 1
    assert received == deliveries


def test_a_changed_delivery_limit_is_reported_and_stops_nothing(processes, caplog):
    first, second = processes(queues=QUORUM), processes(queues=QueueOptions(True, delivery_limit=3))
    first.bus.serve("conductor", {})
    first.close()
    second.bus.serve("conductor", {"note": second.note})
    assert second.call("note") == {}
    assert "keeps the arguments that it was created with" in caplog.text


@pytest.fixture(scope="module")
def short_timeout_rabbit():
    with closing(RabbitNode("consumer_timeout = 3000\n", flags="-rabbit channel_tick_interval 200")) as node:
        node.start()
        yield node


@pytest.mark.parametrize("options", [QueueOptions(), QueueOptions(True, delivery_limit=1)], ids=["classic", "quorum"])
def test_handlers_that_outlast_the_consumer_timeout_run_once(
    processes, short_timeout_rabbit, monkeypatch, options, caplog
):
    monkeypatch.setattr(receiving, "HOLD_SECONDS", 0.5)
    first, second = (processes(short_timeout_rabbit.url, queues=options) for _ in range(2))
    started, go = queue.Queue(), threading.Event()

    def build(context, payload):
        started.put(payload["number"])
        go.wait(WAIT)

    for process in (first, second):
        process.bus.serve("conductor", {"build": build})
    for number in range(8):  # four run, and four wait for a worker
        first.cast("build", number=number)
    time.sleep(4.5)
    go.set()
    assert sorted(started.get(timeout=WAIT) for _ in range(8)) == list(range(8))
    for process in (first, second):
        process.close()
    assert started.empty()
    assert "reconnecting" not in caplog.text
    assert short_timeout_rabbit.waiting("quorum.conductor" if options.quorum else "conductor") == 0


def test_a_long_handler_that_a_stop_cuts_off_is_queued_again(processes, monkeypatch):
    monkeypatch.setattr(receiving, "HOLD_SECONDS", 0.1)
    first, second = processes(drain_seconds=0.1), processes()
    go = threading.Event()
    first.bus.serve("conductor", {"build": lambda context, payload: go.wait(WAIT) and None})
    second.cast("build", number=1)
    until(lambda: any(held.acknowledged for held in first.bus._receiver._all_pending()))
    first.bus.stop()
    go.set()
    second.bus.serve("conductor", {"build": second.note})
    assert numbers(second, 1) == [1]
