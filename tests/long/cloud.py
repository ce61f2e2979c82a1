"""The simulated team's cloud: a killable service with users, which is cheap to inspect thousands of times."""

from __future__ import annotations

import sqlite3
import sys
import time
from collections.abc import Callable, Collection
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from traceback import walk_stack

import bcrypt
import httpx

from jetbridge.api.middleware.auth import stable_id
from jetbridge.cli import memory
from jetbridge.config.settings import Settings
from jetbridge.db.clock import utcnow
from jetbridge.virt.simulated.rules import Refused
from tests.long.fleet import ADMIN, HOSTS, PROJECTS
from tests.system import clock, foreign
from tests.system.child import KillableCloud

STALL_SECONDS = 2.0
"""After this long without any progress, the periodic passes run early."""
DEADLINE = 120.0
PASSWORD = "secret"
USERS = {stable_id("project", project): user for user, project in reversed(PROJECTS.items())}
"""A user of each project, by the project's ID."""

_UP = "SELECT host FROM services WHERE binary = 'nova-compute' AND deleted = 0 AND owner IS NOT NULL"
_BUSY = f"""
SELECT kind || ' ' || step, host FROM builds WHERE state IN ('running', 'queued') AND (host IS NULL OR host IN ({_UP}))
UNION ALL
SELECT 'cleaning', host FROM device_cleanings c JOIN compute_nodes n ON n.id = c.compute_node_id
WHERE state = 'running' AND host IN ({_UP})
"""
_ACTIVITY = """
SELECT count(*), max(updated_at), (SELECT sum(generation) FROM compute_nodes), (SELECT max(id) FROM device_cleanings)
FROM builds WHERE id > (SELECT max(id) - 200 FROM builds)
"""


def project_of(user: str) -> str:
    return stable_id("project", PROJECTS[user])


class TeamCloud(KillableCloud):
    """Its client is the admin's. ``send`` acts as any user."""

    def __init__(self, folder: Path) -> None:
        secret = bcrypt.hashpw(PASSWORD.encode(), bcrypt.gensalt(4)).decode()
        lines = [f"{user}:{secret}:{name}:{'admin' if user == ADMIN else 'member'}" for user, name in PROJECTS.items()]
        (folder / "users").write_text("\n".join(lines))
        features = {"auth_strategy": "http_basic", "http_basic_auth_user_file": folder / "users"}
        super().__init__(folder, replace(Settings(), reservations_enabled=True, **features))
        self._database: sqlite3.Connection | None = None
        self.requests: list[str] = []
        """The operations so far, each with its changing requests and their responses."""
        self.deadline, self.poll_seconds = DEADLINE, 0.01

    def start(self) -> None:
        self.disconnect()
        super().start()
        self.client.auth = (ADMIN, PASSWORD)
        self.ask(_tune_gc)

    def send(self, user: str, method: str, path: str, body: object = None, **more) -> httpx.Response:
        url = path if path.startswith(("/servers", "/os-", "/flavors")) else f"{self.url}{path}"
        response = self.client.request(method, url, json=body, auth=(user, PASSWORD), **more)
        if method != "GET":
            self.requests.append(
                f"{utcnow()} {user} {method} {path} {body} {response.status_code} {response.text[:700]}"
            )
        is_excused = "injected" in response.text or (response.status_code == 503 and self._has_dead_host())
        assert response.status_code < 500 or is_excused, f"{method} {path}: {response.text}"
        return response

    def _has_dead_host(self) -> bool:
        return len(self.sql(_UP)) < len(HOSTS)

    def get(self, path: str, user: str = ADMIN) -> dict:
        return self._ok(self.send(user, "GET", path))

    def _connection(self) -> sqlite3.Connection:
        if self._database is None:
            self._database = sqlite3.connect(
                self.state / "jetbridge.sqlite3", timeout=self.deadline, isolation_level=None
            )
        return self._database

    def disconnect(self) -> None:
        """Close the database file, which a restore replaces."""
        if self._database is not None:
            self._database.close()
            self._database = None

    def sql(self, query, **values):
        return self._connection().execute(query, values).fetchall()

    def snapshot(self, queries):
        conn, tables = self._connection(), {}
        conn.execute("BEGIN")
        try:
            for name, query in queries.items():
                cursor = conn.execute(query)
                columns = [each[0] for each in cursor.description]
                tables[name] = [dict(zip(columns, row, strict=True)) for row in cursor]
        finally:
            conn.execute("ROLLBACK")
        return tables

    def until(self, check, what, show=None, *, back_off=False):
        stalls_at, activity = time.monotonic() + STALL_SECONDS, self.sql(_ACTIVITY)

        def check_while_alive():
            nonlocal stalls_at, activity
            if time.monotonic() > stalls_at:
                if activity == (activity := self.sql(_ACTIVITY)):
                    self.requests.append(f"{utcnow()} stalled until {what}: {show and show()}")
                    self.hasten_passes()
                stalls_at = time.monotonic() + STALL_SECONDS
            if not self.process.is_alive():
                raise EOFError("the service has ended")
            return check()

        return super().until(check_while_alive, what, show, back_off=back_off)

    def hasten_passes(self) -> None:
        """Start the agents' and the conductor's periodic passes now."""
        self.ask(_hasten_passes)

    def wait_quiet(self, slow_hosts: Callable[[], Collection[str]] = tuple) -> None:
        """Wait until no step, cleaner or report runs on a live host, and a pass of the queue finds nothing to do."""

        def busy():
            return [row for row in self.sql(_BUSY) if row[0] != "cleaning" or row[1] not in slow_hosts()]

        def is_quiet():
            if busy():
                return False
            before = self.sql(_ACTIVITY)
            return self.ask(_is_idle_after_queue_pass) and not busy() and self.sql(_ACTIVITY) == before

        self.until(is_quiet, "the cloud is quiet", busy)

    def pass_time(self, **period: float) -> None:
        """Advance the clock, and wait for the periodic tasks."""
        self.advance(**period)
        self.ask(clock.finish_tasks)


def _tune_gc(service) -> None:
    memory.tune_gc()  # as `jetbridge up` does


def _is_idle_after_queue_pass(service) -> bool:
    if _has_work():
        return False
    clock.finish_queue_pass(service)
    return not _has_work()


def _has_work() -> bool:
    """Return whether a thread pool has a task, other than a cleaner. A step's follow-ups have no row in the database."""
    for frame in sys._current_frames().values():
        stack = {(each.f_code.co_filename.rpartition("/")[2], each.f_code.co_name) for each, _ in walk_stack(frame)}
        if ("thread.py", "run") in stack and ("cleaning.py", "_run_cleaner") not in stack:
            return True
    return False


def _hasten_passes(service) -> None:
    service.ticker.skip(service.settings.update_resources_interval)


class PowerCut:
    """Keeps a host's hypervisor in the service's process, to switch its guests off once its agent is gone."""

    _connections = {}  # noqa: RUF012

    def __init__(self, host: str) -> None:
        self.host = host

    def prepare(self, service) -> None:
        self._connections[self.host] = service.agents[self.host].host.connection

    def strike(self, service) -> None:
        connection = self._connections.pop(self.host)
        for domain in connection.domains():
            if domain.state != "shutoff" and domain.name not in foreign.GUESTS:
                with suppress(Refused):
                    connection.destroy_domain(domain.name)
