"""Runs Jetbridge in a child process that a test can kill, or that kills itself at a chosen point.

Children come from a fork server that has imported everything, so they start quickly.
"""

from __future__ import annotations

import multiprocessing
import os
import signal
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from datetime import timedelta
from multiprocessing.connection import Connection
from pathlib import Path
from typing import Any, TypeVar

import httpx

from jetbridge.config.fleet import Fleet
from jetbridge.config.settings import Settings
from jetbridge.db import clock as service_clock
from jetbridge.db import services
from jetbridge.db.clock import utcnow
from jetbridge.errors import JetbridgeError
from jetbridge.model.context import ADMIN_ID, RequestContext
from jetbridge.model.events import HopEvent
from jetbridge.service.allinone import AllInOne
from jetbridge.steps.observer import Moment, Observer, no_observer
from tests.schema import migrated
from tests.servers.placement import Fork, forks
from tests.system.support import clock, points
from tests.system.support.cloud import DEADLINE, SHARED_POOL, TLS, Cloud

FORKS = multiprocessing.get_context("forkserver")
FORKS.set_forkserver_preload(["tests.system.support.preload"])


T = TypeVar("T")

SENT = "sent"

EXIT_SECONDS = 10.0
"""How long to wait for an unresponsive process to exit."""


@dataclass(frozen=True)
class KillPoint:
    """A kill point: the process kills itself at ``moment`` of ``step``, after passing it ``skip`` times.

    With the moment SENT, ``step`` is a step or message that was just sent, or a call that just returned. With one of
    ``points.MOMENTS``, it is the name of a ``points.Point``.
    """

    step: str
    moment: Moment | str
    skip: int = 0


class Death:
    """What the service's process does at its kill point."""

    exit_code = -signal.SIGKILL

    def strike(self, service: AllInOne, moment: str) -> None:
        os.kill(os.getpid(), signal.SIGKILL)


class CleanStop(Death):
    """Stops the service as SIGTERM does. The stop does not wait for a long step, so that goes on once its host is down."""

    exit_code = 0

    def strike(self, service: AllInOne, moment: str) -> None:
        def stop() -> None:
            service.stop()
            os._exit(0)

        threading.Thread(target=stop).start()
        thread = threading.current_thread().name
        if session := service.joined.sessions.get(thread.removeprefix("host-")):
            session.link.ended.wait(EXIT_SECONDS)  # a request that waits for this step delays the end of the link
        while thread.startswith("clean"):
            with service.database.read() as conn:
                if not services.live_hosts(conn, utcnow(), service.settings.service_down_time):
                    return
            time.sleep(0.02)


def sent_name(event: HopEvent) -> str:
    return event.essentials.get("step", event.what)


class KillableCloud(Cloud):
    """The all-in-one service in a child process. The state folder survives a kill."""

    process: Any = None
    death = Death()
    _pipe: Connection

    def start(self, observe: Observer = no_observer, kill_point: KillPoint | None = None) -> None:
        assert observe is no_observer, "an observer cannot run in another process: pass a KillPoint"
        if not self.state.exists():
            self.add_foreign_guests()
            if self.settings.database_connection is None:
                (self.state / "jetbridge.sqlite3").write_bytes(migrated())
        self._pipe, theirs = FORKS.Pipe()
        arguments = (theirs, self.settings, self.own_fleet(), self.state, kill_point, forks(), self.death)
        self.process = FORKS.Process(target=_serve, args=(*arguments, service_clock.ahead), daemon=True)
        self.process.start()
        theirs.close()
        self.url = self._receive_reply()
        self.client = httpx.Client(
            limits=SHARED_POOL,
            base_url=f"{self.url}/compute/v2.1",
            headers={"OpenStack-API-Version": "compute 2.96"},
            timeout=DEADLINE,
            verify=TLS,
        )

    def ask(self, function: Callable[[AllInOne], T]) -> T:
        """Run a picklable function in the service's process."""
        self._pipe.send(function)
        return self._receive_reply()

    def advance(self, **period: float) -> None:
        """Advance the clock of this process and the child's. A later child starts with the advanced clock."""
        super().advance(**period)
        if self.process is not None:
            self._send_command(timedelta(**period))

    def arm(self, kill_point: KillPoint) -> None:
        """Set the kill point of the running process."""
        self._send_command(kill_point)

    def update_resources(self, host_name: str) -> None:
        self._send_command(host_name)

    def kill(self) -> None:
        """Kill the process with SIGKILL."""
        self.process.kill()
        self.wait_killed()

    def wait_killed(self) -> None:
        self.process.join(DEADLINE)
        code = self.process.exitcode
        assert code in (-signal.SIGKILL, self.death.exit_code), f"the child was not killed; exit code: {code}"
        self._close_connections()

    def only_server(self) -> str:
        """Read the only server's id from the database. The create request may have got no response."""
        [(server_id,)] = self.sql("SELECT uuid FROM instances")
        return str(server_id)

    def stop(self) -> None:
        """Stop the process gracefully.

        If it reached its ``KillPoint`` meanwhile, this raises an unspecific error and the caller can use ``wait_killed``.
        """
        if self.process is None:
            return
        try:
            self._send_command(None)
            self.process.join(DEADLINE)
            assert self.process.exitcode == 0, f"ended with {self.process.exitcode}:\n{self.log()[-3000:]}"
        except BaseException:
            self.process.join(EXIT_SECONDS)
            if self.process.exitcode != -signal.SIGKILL:
                self.process.kill()
                self._close_connections()
            raise
        self._close_connections()

    def _close_connections(self) -> None:
        self.client.close()
        self._pipe.close()
        self.process = None

    def _send_command(self, command: object) -> None:
        self._pipe.send(command)
        self._receive_reply()

    def _receive_reply(self) -> Any:
        assert self._pipe.poll(DEADLINE), f"the child doesn't answer:\n{self.log()[-3000:]}"
        reply = self._pipe.recv()
        if isinstance(reply, Exception):
            raise reply
        return reply


@contextmanager
def killed_at(cloud: KillableCloud, kill_point: KillPoint) -> Iterator[None]:
    """Start the cloud with a kill point, and wait until it is killed after the block. Connection errors are ignored."""
    cloud.start(kill_point=kill_point)
    try:
        with suppress(httpx.TransportError):
            yield
        cloud.wait_killed()
    except BaseException:
        if cloud.process is not None:
            cloud.kill()
        raise


def _serve(
    pipe: Connection,
    settings: Settings,
    fleet: Fleet,
    state: Path,
    kill_point: KillPoint | None,
    spawn: Fork,
    death: Death,
    clock_ahead: timedelta,
) -> None:
    service_clock.ahead = clock_ahead
    kill_points = [] if kill_point is None else [kill_point]
    seen: dict[tuple[str, str], int] = {}

    def observe(step: str, moment: str) -> None:
        seen[step, moment] = seen.get((step, moment), 0) + 1
        for each in list(kill_points):
            if (each.step, each.moment) == (step, moment) and seen[step, moment] > each.skip:
                kill_points.clear()
                death.strike(service, moment)

    if kill_point is not None and kill_point.moment in points.MOMENTS:
        points.watch(observe)
    try:
        service = AllInOne(
            settings,
            fleet,
            state,
            port=0,
            spawn=spawn,
            observe=observe,
            events=lambda event: observe(sent_name(event), SENT),
        )
        pipe.send(service.start())
        clock.SERVICES.add(service)
    except JetbridgeError as error:
        pipe.send(AssertionError(f"the child didn't start: {error}"))
        return
    while True:
        try:
            command = pipe.recv()
        except EOFError:  # the test process has exited
            os.kill(os.getpid(), signal.SIGKILL)
        match command:
            case KillPoint():
                seen.clear()
                kill_points[:] = [command]
                pipe.send("armed")
            case timedelta():
                clock.advance(command)
                pipe.send("done")
            case str():
                context = RequestContext(ADMIN_ID, ADMIN_ID, frozenset({"admin"}), "req-test")
                service.bus.call(context, "compute", "update_resources", {}, source="test", server=command)
                pipe.send("done")
            case None:
                service.stop()
                pipe.send("stopped")
                return
            case _:
                pipe.send(command(service))
