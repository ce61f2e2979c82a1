"""Casts, calls and replies while a node of a RabbitMQ cluster is lost."""

import signal
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing, contextmanager

import pytest

from jetbridge.rpc.queues import QueueOptions
from tests.contract.buses import QUORUM, WAIT, Process, numbers, until
from tests.servers.rabbitmq import RabbitCluster

pytestmark = [pytest.mark.slow, pytest.mark.timeout(900)]


@pytest.fixture(scope="module")
def cluster():
    with closing(RabbitCluster(3)) as nodes:
        nodes.start()
        yield nodes


@pytest.fixture
def start_process(cluster):
    with ExitStack() as stack:
        stack.callback(cluster.forget, "conductor")

        def process(options):
            started = stack.enter_context(closing(Process(cluster.url, queues=options)))
            started.bus.start()
            return started

        yield process


@contextmanager
def node_down(node, how):
    if how == signal.SIGSTOP:
        node.send_signal(how)
    else:
        node.stop(how)
    try:
        yield
    finally:
        node.stop(signal.SIGKILL)
        node.start()


@pytest.mark.parametrize(
    ("options", "how", "victims"),
    [
        (QUORUM, signal.SIGTERM, 3),
        (QUORUM, signal.SIGKILL, 3),
        (QUORUM, signal.SIGSTOP, 1),
        (QueueOptions(), signal.SIGTERM, 3),
        (QueueOptions(), signal.SIGKILL, 1),
    ],
    ids=["quorum-stop", "quorum-crash", "quorum-hang", "classic-stop", "classic-crash"],
)
def test_a_running_call_and_new_requests_survive_the_loss_of_a_node(cluster, start_process, options, how, victims):
    server, client = start_process(options), start_process(options)
    running, go = threading.Semaphore(0), threading.Semaphore(0)

    def slow(context, payload):
        running.release()
        go.acquire(timeout=WAIT)
        return payload

    server.bus.serve("conductor", {"slow": slow, "note": server.note, "echo": lambda context, payload: payload})
    with ThreadPoolExecutor(1) as pool:
        for number, node in enumerate(cluster.nodes[:victims]):
            calling = pool.submit(client.call, "slow", timeout=120, number=number)
            assert running.acquire(timeout=WAIT)
            with node_down(node, how):
                go.release()
                client.cast("note", number=number)
                assert calling.result() == {"number": number}
                assert numbers(server, 1) == [number]
                assert client.call("echo", number=number) == {"number": number}
    assert client.call("echo") == {}
    assert not running.acquire(blocking=False)
    assert server.arrived.empty()


def test_queued_messages_survive_the_loss_of_the_node_that_accepted_them(cluster, start_process):
    first, client = start_process(QUORUM), start_process(QUORUM)
    first.bus.serve("conductor", {})
    first.close()
    for number in range(10):
        client.cast("note", number=number)
    with node_down(cluster.nodes[0], signal.SIGKILL):
        second = start_process(QUORUM)
        second.bus.serve("conductor", {"note": second.note})
        assert sorted(numbers(second, 10)) == list(range(10))


@pytest.mark.parametrize("options", [QUORUM, QueueOptions()], ids=["upgrade", "standby"])
def test_the_messages_of_a_classic_queue_arrive_when_its_node_returns(cluster, start_process, options):
    first, client = start_process(QueueOptions()), start_process(QUORUM)
    first.bus.serve("conductor", {})
    first.close()
    client.cast("note", number=1)
    with node_down(cluster.nodes[0], signal.SIGTERM):
        second = start_process(options)
        second.bus.serve("conductor", {"note": second.note})
        client.cast("note", number=2)
        assert numbers(second, 1) == [2]
    assert numbers(second, 1) == [1]
    client.cast("note", number=3)
    assert numbers(second, 1) == [3]
    until(lambda: cluster.nodes[0].waiting("conductor") == 0)
    assert second.arrived.empty()


def test_two_nodes_with_classic_queues_fail_over():
    with closing(RabbitCluster(2)) as pair:
        pair.start()
        with closing(Process(pair.url)) as server, closing(Process(pair.url)) as client:
            server.bus.start()
            client.bus.start()
            server.bus.serve("conductor", {"note": server.note})
            pair.nodes[0].stop()
            assert client.call("note") == {}
