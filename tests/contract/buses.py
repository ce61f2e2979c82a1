"""Stand-ins for service processes, each with its own connection to a real RabbitMQ."""

import queue
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from typing import Any

import pytest

from jetbridge.model.context import RequestContext
from jetbridge.rpc.bus import Payload
from jetbridge.rpc.queues import QueueOptions
from jetbridge.rpc.rabbit_bus import RabbitBus
from tests.servers.rabbitmq import RabbitNode

CONTEXT = RequestContext("u", "p", frozenset({"admin"}), "req-1")
WAIT = 60
QUEUES = ("conductor", "scheduler", *(f"compute.h{number}" for number in range(200)))


class Process:
    """A bus and its workers, standing in for one service process."""

    def __init__(self, url: str, **arguments: Any) -> None:
        self.pool = ThreadPoolExecutor(2)
        self.bus = RabbitBus(url, self.pool, **arguments)
        self.arrived: queue.Queue[Payload] = queue.Queue()

    def note(self, context: RequestContext, payload: Payload) -> Payload:
        """Handle a message by putting its payload into ``arrived``."""
        self.arrived.put(payload)
        return {}

    def cast(self, method: str, topic: str = "conductor", server: str | None = None, **payload: Any) -> None:
        self.bus.cast(CONTEXT, topic, method, payload, source="test", server=server)

    def call(self, method: str, topic: str = "conductor", timeout: float = WAIT, **payload: Any) -> Payload:
        return self.bus.call(CONTEXT, topic, method, payload, source="test", timeout=timeout)

    def close(self) -> None:
        self.bus.stop()
        self.pool.shutdown()


@pytest.fixture
def processes(rabbit: RabbitNode) -> Iterator[Any]:
    """Yield a function that starts another ``Process``."""
    with ExitStack() as stack:
        stack.callback(rabbit.forget, *QUEUES)

        def start(url: str = rabbit.url, **arguments: Any) -> Process:
            process = Process(url, **arguments)
            process.bus.start()
            stack.callback(process.close)
            return process

        yield start


QUORUM = QueueOptions(quorum=True)


def until(condition):
    end = time.monotonic() + WAIT
    while not condition():
        assert time.monotonic() < end
        time.sleep(0.05)


def numbers(process, count):
    """Wait for ``count`` messages, and return the number that each one carries."""
    return [process.arrived.get(timeout=WAIT)["number"] for _ in range(count)]
