"""Runs a server's actions and waits for their end. The commands subclass ``Waiter`` to show the progress."""

from __future__ import annotations

import math
import time
from collections.abc import Iterator, Mapping
from typing import TYPE_CHECKING, Any

from jetbridge.client.errors import UNREACHABLE, ClientError

if TYPE_CHECKING:
    from jetbridge.client.resources.queue import Queue
    from jetbridge.client.resources.servers import Servers
    from jetbridge.views.servers import ServerDetail, ServerView

FIRST_PAUSE, LONGEST_PAUSE = 0.1, 5.0
OUTAGE_SECONDS = 600.0
"""How long the service may be unreachable. A wait of days must outlast a restart, or a laptop's change of network."""
SHELVED = "shelved_offloaded"
BOOTING = ("starting", "installing")
"""The states of a server's ``readiness`` that pass by themselves."""


class WaitTimeout(ClientError):
    """The wait has ended, but the server's request stays."""


class NeverStarted(ClientError):
    """A new server cannot be stopped while it waits in the queue. It can only be deleted."""


class Waiter:
    """Follows one server. ``timeout`` is in seconds, for all of this object's waits together."""

    def __init__(self, servers: Servers, queue: Queue, uuid: str, timeout: float | None = None) -> None:
        self._servers = servers
        self._queue = queue
        self._uuid = uuid
        self._timeout = timeout
        self._deadline = math.inf if timeout is None else time.monotonic() + timeout

    def views(self) -> Iterator[ServerDetail]:
        """Yield the server's view until the timeout. The pauses grow with the time that has passed."""
        began, unreachable_since = time.monotonic(), None
        while True:
            try:
                server = self._servers.show(self._uuid)
            except ClientError as error:
                if error.code != UNREACHABLE or time.monotonic() >= self._deadline:
                    raise
                if unreachable_since is None:
                    unreachable_since = time.monotonic()
                    self.on_outage()
                elif time.monotonic() - unreachable_since > OUTAGE_SECONDS:
                    raise
            else:
                unreachable_since = None
                yield server
                if time.monotonic() >= self._deadline:
                    raise self._timed_out(server)
            now = time.monotonic()
            pause = min(max((now - began) / 10, FIRST_PAUSE), LONGEST_PAUSE)
            time.sleep(min(pause, max(self._deadline - now, 0)))

    def _timed_out(self, server: ServerView) -> WaitTimeout:
        state = server["task_state"] or server["readiness"]["state"]
        message = f"server {server['name']} is still {state} after {self._timeout:g} s. Its request stays"
        return WaitTimeout(message, sentence=server["sentence"])

    def until_settled(self) -> ServerDetail:
        """Return the server's view once its operation has ended, whether or not that has succeeded."""
        return next(each for each in self.views() if each["task_state"] is None)

    def until_running(self) -> ServerDetail:
        """Wait for the server's operation, and raise ``ClientError`` unless the server then runs."""
        return _running(self.until_settled())

    def until_ready(self) -> ServerDetail:
        """Also wait for the guest's boot and recipes, unless it turns out to report nothing."""
        self.until_running()
        server = next(each for each in self.views() if each["readiness"]["state"] not in BOOTING)
        if server["readiness"]["state"] == "failed":
            raise ClientError(f"server {server['name']} is not ready: {server['readiness']['message']}")
        return _running(server)

    def run(self, action: Mapping[str, Any], *, wait: bool = True) -> ServerDetail:
        """Send an action, and return the server's view afterwards. Raises ``ClientError`` if the action fails."""
        before = self._servers.show(self._uuid)
        self._servers.action(self._uuid, action)
        (newest,) = self._servers.history(self._uuid, limit=1)
        after = self.until_settled() if wait else self._servers.show(self._uuid)
        outcome = self._servers.outcome(self._uuid, newest["request_id"])
        if error := failure(outcome):
            raise error
        self.on_outcome(outcome, before, after if wait else None)
        return after

    # The three steps of a stop. Each does nothing if the server is already past it.

    def leave_queue(self) -> ServerDetail:
        """Cancel the server's waiting start, and return its view when no request is under way."""
        polled = self.views()
        while (server := next(polled))["task_state"] is not None:
            entry = self._queue.entry(self._uuid)
            if entry and server["vm_state"] == "building":
                raise NeverStarted(f"server {server['name']} waits for its first start, and holds no GPU yet")
            if entry and entry["cancellable"]:
                self._queue.cancel(self._uuid)
                self.on_cancelled()
                return self.until_settled()
            self.on_busy()
        return server

    def shut_down(self, server: ServerDetail) -> ServerDetail:
        return server if is_off(server) else self.run({"os-stop": None})

    def release(self, server: ServerDetail) -> ServerDetail:
        return self.run({"jetbridge:release": None}) if holds_resources(server) else server

    # Progress

    def on_outage(self) -> None:
        """The service has stopped answering."""

    def on_busy(self) -> None:
        """A stop still waits for an earlier request."""

    def on_cancelled(self) -> None:
        """A stop has taken the server out of the queue."""

    def on_outcome(self, outcome: Mapping[str, Any], before: ServerView, after: ServerView | None) -> None:
        """An action has not failed. ``after`` is None if its end was not awaited."""


def is_off(server: ServerView) -> bool:
    return server["vm_state"] in ("stopped", SHELVED)


def holds_resources(server: ServerView) -> bool:
    return server["vm_state"] != SHELVED and server["footprint"] != "disks_only"


def _running(server: ServerDetail) -> ServerDetail:
    if server["vm_state"] == "active":
        return server
    sentence = server["sentence"]
    cause = sentence["text"] if sentence else f"it is {server['vm_state']}"
    raise ClientError(f"server {server['name']} does not run: {server['fault'] or cause}", sentence=sentence)


def failure(action: Mapping[str, Any]) -> ClientError | None:
    """Return the error of an entry of ``os-instance-actions``, or None if it has not failed."""
    message = action["message"] or ""
    if not action.get("jetbridge:failed", message.startswith("Error")):  # an older service has only the message
        return None
    detail = message.removeprefix("Error: ")
    if detail.endswith("..."):
        detail += f" See `jetbridge explain {action['instance_uuid']}`"
    return ClientError(detail, sentence=action.get("jetbridge:sentence"))
