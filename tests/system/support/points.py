"""Kill points around each message handler, and each transaction of a handler or the API.

The points are discovered by running every flow in ``FLOWS``, so new handlers and transactions are included.
"""

from __future__ import annotations

import tempfile
import threading
from collections.abc import Callable
from contextlib import ExitStack
from dataclasses import dataclass
from functools import cache, wraps
from pathlib import Path
from typing import Any
from uuid import uuid4

from jetbridge.db.engine import Database
from jetbridge.rpc.inprocess import InProcessBus
from jetbridge.rpc.rabbit_bus import RabbitBus
from jetbridge.service.joined.bus import SessionBus
from tests.system.support.cloud import T4, T4_ALIAS, Cloud, fleet, gpu, host

ARRIVED, HANDLED = "arrived", "handled"
BEFORE_COMMIT, COMMITTED = "before-commit", "committed"
MOMENTS = (ARRIVED, HANDLED, BEFORE_COMMIT, COMMITTED)

V100 = {"vendor_id": "10de", "product_id": "1db4"}
FLEET = fleet(
    host("h1", [gpu(1), gpu(2)]),
    host("h2", [{**gpu(1), **V100}], simulate={"fail": {"start_domain": {"error": "no luck"}}}),
    pci={"device_spec": [T4, V100], "alias": [T4_ALIAS, {"name": "BAD", **V100, "device_type": "type-PCI"}]},
)
FLOWS = {"build": "GPU:1", "delete": "GPU:1", "failed": "BAD:1", "refused": "GPU:3"}
"""The alias request of each flow. In ``failed`` the only matching host fails, and in ``refused`` no host matches."""

Observe = Callable[[str, str], None]

_thread_state = threading.local()
"""``roles`` is the stack of services whose handlers this thread is running."""


@dataclass(frozen=True, order=True)
class Point:
    """A kill point. ``role`` is the service's command, and ``name`` and ``moment`` are passed to the observer."""

    role: str
    name: str
    moment: str


def watch(observe: Observe) -> Callable[[], None]:
    """Call ``observe`` at every kill point in this process. Return a function that stops this."""
    buses = (InProcessBus, RabbitBus, SessionBus)
    served, write = [bus.serve for bus in buses], Database.write
    for bus, serve in zip(buses, served, strict=True):
        bus.serve = _observed_serve(serve, observe)  # type: ignore[method-assign]
    Database.write = _observed_write(write, observe)  # type: ignore[method-assign]

    def end() -> None:
        for bus, serve in zip(buses, served, strict=True):
            bus.serve = serve  # type: ignore[method-assign]
        Database.write = write  # type: ignore[method-assign]

    return end


def current_role() -> str | None:
    """Return the service whose handler this thread is running."""
    roles: list[str] = getattr(_thread_state, "roles", [])
    return roles[-1] if roles else None


def _observed_serve(serve: Any, observe: Observe) -> Any:
    def watch(topic: str, method: str, handler: Any) -> Any:
        @wraps(handler)
        def handle(context: Any, payload: Any) -> Any:
            roles = _thread_state.__dict__.setdefault("roles", [])
            roles.append(topic)
            try:
                observe(f"{topic}.{method}", ARRIVED)
                reply = handler(context, payload)
                observe(f"{topic}.{method}", HANDLED)
                return reply
            finally:
                roles.pop()

        return handle

    def serves(self: Any, topic: str, methods: Any, *, server: str | None = None) -> None:
        serve(self, topic, {name: watch(topic, name, handler) for name, handler in methods.items()}, server=server)

    return serves


def _observed_write(write: Any, observe: Observe) -> Any:
    def writes(self: Any, fn: Any) -> Any:
        work = getattr(fn, "func", fn)
        package, _, function = work.__module__.removeprefix("jetbridge.").partition(".")
        from_api = package == "api" and current_role() is None
        if not (from_api or current_role()):
            return write(self, fn)
        if from_api:
            _thread_state.__dict__.setdefault("roles", []).append("api")
        name = f"{package}.{function}.{work.__qualname__.partition('.<locals>')[0]}"
        try:
            observe(name, BEFORE_COMMIT)
            response = write(self, fn)
            observe(name, COMMITTED)
            return response
        finally:
            if from_api:
                _thread_state.roles.pop()

    return writes


@cache
def discovered() -> dict[str, tuple[Point, ...]]:
    """Return all kill points, each under the first flow that reaches it."""
    found: dict[str, set[Point]] = {}
    known: set[Point] = set()
    now: list[set[Point]] = [set()]

    def note(name: str, moment: str) -> None:
        now[0].add(Point(current_role() or "", name, moment))

    with tempfile.TemporaryDirectory() as folder, ExitStack() as stack:
        stack.callback(watch(note))
        cloud = Cloud(Path(folder))
        cloud.write_fleet(FLEET)
        cloud.start()
        bus = cloud.service and cloud.service.bus.transport
        assert isinstance(bus, InProcessBus)
        try:
            flavors = {flow: make_flavor(cloud, flow) for flow in FLOWS}
            for flow in FLOWS:
                now[0] = found[flow] = set()
                run_flow(cloud, flow, flavors[flow])
                cloud.until(lambda: bus._pending_casts == 0, "the last handler ended")
        finally:
            cloud.stop()
    points: dict[str, tuple[Point, ...]] = {}
    for flow in FLOWS:
        points[flow] = tuple(sorted(found[flow] - known))
        known |= found[flow]
    return points


def make_flavor(cloud: Cloud, flow: str) -> str:
    return cloud.flavor(flow, {"pci_passthrough:alias": FLOWS[flow]})


def prepare_flow(cloud: Cloud, flow: str) -> str | None:
    """Before a refusal, boot a server with a device and return its ID. Without one, the scheduler tries no advice.

    The discovery needs none, because its build leaves such a server.
    """
    if flow != "refused":
        return None
    holder = cloud.boot(cloud.flavor(f"holder-{uuid4()}", {"pci_passthrough:alias": FLOWS["build"]}))
    cloud.wait(holder, "ACTIVE")
    return holder


def run_flow(cloud: Cloud, flow: str, flavor: str) -> None:
    """Run one server through ``flow``."""
    server_id = cloud.boot(flavor, config_drive=True)
    cloud.wait(server_id, "ACTIVE", "ERROR")
    if flow == "delete":
        cloud.delete(server_id)
        cloud.wait_gone(server_id)
