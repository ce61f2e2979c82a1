"""The all-in-one service as a simulated process, which a test can kill at any point and start again."""

from __future__ import annotations

import logging
import socket
import threading
import time
import weakref
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from datetime import timedelta
from functools import cache, partial
from pathlib import Path
from typing import TypeVar

import httpx
import sqlalchemy as sa
from placement import db_api

from jetbridge.config.settings import Settings
from jetbridge.db import clock as service_clock
from jetbridge.db.engine import Database
from jetbridge.errors import Unauthorized
from jetbridge.placement.application import load_application
from jetbridge.placement.auth import AuthMiddleware
from jetbridge.service import logs
from jetbridge.service.allinone import AllInOne
from jetbridge.service.http import HttpServer
from jetbridge.service.placement_config import ChildConfig
from jetbridge.virt.simulated.machine import SimulatedMachine
from tests.simulation import http, machine
from tests.simulation.scheduler import Process, scheduler
from tests.sql_cache import share_compiled_sql
from tests.system.support import clock
from tests.system.support.child import SENT, KillPoint, sent_name
from tests.system.support.cloud import Cloud

T = TypeVar("T")

API_PORT = 8774
MAX_POLL_SECONDS = 1.0


class SimulatedCloud(Cloud):
    """A request or call raises ``ConnectionError`` or ``httpx.TransportError`` once the service has been killed."""

    writes = 0
    """How many transactions the services have committed."""

    def __init__(self, folder: Path, settings: Settings) -> None:
        _install()
        super().__init__(folder, settings)
        self.process = Process()
        self.process.end()
        self.skipped = timedelta(0)
        self._kill_point: KillPoint | None = None
        self._passes: Counter[tuple[str, str]] = Counter()
        self.url = f"http://127.0.0.1:{API_PORT}"
        self.client = httpx.Client(
            base_url=f"{self.url}/compute/v2.1",
            headers={"OpenStack-API-Version": "compute 2.96"},
            verify=False,
            trust_env=False,
        )

    def start(self) -> None:
        def start() -> None:
            self.service = AllInOne(
                self.settings,
                self.own_fleet(),
                self.state,
                port=API_PORT,
                spawn=_Placement,
                events=lambda event: self._observe(sent_name(event), SENT),
                observe=self._observe,
            )
            self.service.start()

        self.process = Process()
        self.process.resources.callback(_close_log)
        self.arm(None)
        try:
            http.call_in(self.process, "start", start)
        except BaseException:
            self.process.end()
            raise

    def stop(self) -> None:
        self.ask(AllInOne.stop)
        self.process.end()

    def kill(self) -> None:
        """End the service as SIGKILL does, wherever its threads are."""
        scheduler.note("killed")
        self.process.end()

    def arm(self, kill_point: KillPoint | None) -> None:
        """Kill the running service when it reaches this point."""
        self._kill_point = kill_point
        self._passes.clear()

    def _observe(self, step: str, moment: str) -> None:
        if (point := self._kill_point) and (point.step, point.moment) == (step, moment):
            self._passes[step, moment] += 1
            if self._passes[step, moment] > point.skip:
                self.kill()

    def ask(self, function: Callable[[AllInOne], T]) -> T:
        """Run a function in the service's process."""
        return http.call_in(self.process, "test", partial(function, self.service))

    def update_resources(self, host_name: str) -> None:
        self.ask(lambda service: Cloud.update_resources(self, host_name))

    def run_until_rest(self) -> None:
        """Let the service work until all its threads wait."""
        scheduler.run_until_rest()
        if not self.process.alive:
            raise ConnectionError("the service has ended")

    def advance(self, **period: float) -> None:
        """Skip the time, in which the periodic tasks would run thousands of times, and run each due task once."""
        self.run_until_rest()
        clock.jump([self.service], timedelta(**period))
        self.skipped += timedelta(**period)
        self.run_until_rest()

    def until(self, check, what, show=None, *, back_off=False):
        end, pause = time.monotonic() + self.deadline, self.poll_seconds
        while not (result := check()):
            assert time.monotonic() < end, f"timed out waiting until {what}; {show() if show else ''}"
            time.sleep(pause)
            pause = min(pause * 1.2, MAX_POLL_SECONDS)
            if not self.process.alive:
                raise ConnectionError("the service has ended")
        return result


class _Placement:
    """The embedded Placement's child, within the service's process."""

    def __init__(self, config: ChildConfig, listener: socket.socket, log: Path) -> None:
        def refuse(authorization: str | None, client: str):
            raise Unauthorized(reason="the simulated Placement serves only Jetbridge")

        logging.basicConfig(filename=log, force=True)
        application = AuthMiddleware(_placement_application(config.database), lambda *_: None, refuse, config.own_token)
        http.servers[listener.getsockname()[1]] = http.wsgi_server(application)
        self._ended = threading.Event()
        scheduler.current.process.resources.callback(db_api.get_placement_engine().dispose)
        scheduler.spawn("placement", partial(self._answer_probe, listener))

    @staticmethod
    def _answer_probe(listener: socket.socket) -> None:
        with listener.accept()[0] as connection:
            connection.recv(1024)
            connection.sendall(b"HTTP/1.0 200 OK\r\n\r\n")

    def wait(self, seconds: float | None = None) -> int | None:
        return 0 if self._ended.wait(seconds) else None

    def end(self) -> None:
        db_api.get_placement_engine().dispose()
        self._ended.set()

    kill = end


@cache
def _placement_application(database: str):
    """Placement can be configured only once in an interpreter."""
    return load_application(Path(database))


def _close_log() -> None:
    for handler in list(logging.getLogger("jetbridge").handlers):
        if isinstance(handler, logs.LogFile):
            logs.stop_logging(handler)


@cache
def _install() -> None:
    machine.install_programs()
    http.install()
    share_compiled_sql()
    logging.getLogger("jetbridge").propagate = False  # the root logger is Placement's
    service_clock.follower = service_clock.Follower()  # it has read the real clocks
    HttpServer.start = lambda server, app, settings=None: http.servers.update({server.port: http.asgi_server(app)})
    sa.event.listen(sa.pool.Pool, "checkout", _adopt_connection)
    _add_points()


def _adopt_connection(connection, record, proxy) -> None:
    """Close the connection when its process ends, and never wait for the disk."""
    if not record.info.get("adopted"):
        record.info["adopted"] = True
        connection.execute("PRAGMA synchronous = OFF")
        scheduler.current.process.resources.callback(_close_connection, weakref.ref(record))


def _close_connection(reference: weakref.ref) -> None:
    if (record := reference()) is not None and record.dbapi_connection is not None:
        record.dbapi_connection.close()


def _add_points() -> None:
    """Switch threads around each transaction and each call of a hypervisor, as around each HTTP request."""
    write, read, call = Database.write, Database.read, SimulatedMachine.call

    def write_between_points(database: Database, fn):
        scheduler.point()
        result = write(database, fn)
        SimulatedCloud.writes += 1
        work = getattr(fn, "func", fn)
        scheduler.note(f"{work.__module__}.{work.__qualname__}")
        scheduler.point()
        return result

    @contextmanager
    def read_between_points(database: Database) -> Iterator:
        if getattr(database._writing, "active", False):  # a backup would wait for this transaction in real time
            with read(database) as conn:
                yield conn
            return
        scheduler.point()
        with read(database) as conn:
            yield conn
        scheduler.point()

    @contextmanager
    def call_between_points(host: SimulatedMachine, name: str, *arguments, **facts) -> Iterator[None]:
        scheduler.point()
        scheduler.note(f"{host.host} {name}")
        with call(host, name, *arguments, **facts):
            yield
        scheduler.point()

    Database.write, Database.read, SimulatedMachine.call = (
        write_between_points,
        read_between_points,
        call_between_points,
    )
