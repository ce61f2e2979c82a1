"""Makes a server's guest reachable for a fetch. A server that is stopped or waits gets a visit, which has a lease."""

from __future__ import annotations

import threading
from collections.abc import Iterator
from contextlib import closing, contextmanager, nullcontext, suppress
from functools import partial
from typing import TYPE_CHECKING

from jetbridge.cli.shared import watch
from jetbridge.cli.shared.failures import CliError
from jetbridge.cli.shared.output import cell, note
from jetbridge.cli.shared.own_servers import command_for
from jetbridge.cli.shared.sentences import said

if TYPE_CHECKING:
    from jetbridge.cli.shared.service import Service
    from jetbridge.client.api import Client
    from jetbridge.views.servers import ServerDetail
    from jetbridge.views.states import ReadinessState, VmStateName
    from jetbridge.views.visits import VisitView

_RUNNING: tuple[VmStateName, ...] = ("active", "resized")
_MAY_BE_BOOTING: tuple[ReadinessState, ...] = ("starting", "unknown")
_RENEWALS_PER_LEASE = 6
_END_SECONDS = 180.0
_BUSY_SECONDS = 900.0


class Interrupted(CliError):
    """The guest has gone away for a reason that leaves another attempt worthwhile."""


class Access:
    """``key`` is the server as the user has named it."""

    def __init__(self, service: Service, client: Client, uuid: str, key: str) -> None:
        self._service, self._client, self._uuid, self._key = service, client, uuid, key
        self._lease: VisitView | None = None

    @contextmanager
    def running_guest(self) -> Iterator[None]:
        """Raises ``Interrupted``, or ``CliError`` with advice."""
        self._lease = self._begin()
        with self._renewing(self._lease) if self._lease else nullcontext():
            if self._lease:
                self._await_boot(self._lease)
            try:
                self._await_ssh()
                yield
            except CliError:
                self.explain_loss()
                raise

    def explain_loss(self) -> None:
        """Raise an error if the service knows why SSH has failed."""
        if self._lease is not None:
            self._require_open(watch.read(partial(self._client.visits.renew, self._uuid, self._lease["id"])))
            return
        server = self._client.servers.show(self._uuid)
        if server["task_state"] is not None or server["vm_state"] not in _RUNNING:
            raise Interrupted("The server has stopped running")

    def _begin(self) -> VisitView | None:
        """Wait for the end of what the server is doing. Return a lease, or None if the server runs."""
        is_told = False
        for server in watch.polls(partial(self._client.servers.show, self._uuid), _BUSY_SECONDS):
            if server["vm_state"] in _RUNNING and server["task_state"] is None:
                return None
            self._require_disk(server)
            if lease := self._try_visit(server):
                return lease
            if not is_told:
                is_told = True
                watch.tell("The server is busy with an earlier request. The fetch begins after that.")
        raise CliError(
            f"server {cell(self._key)} is still busy. Repeat this command when `jetbridge list` shows that it is not"
        )

    def _try_visit(self, server: ServerDetail) -> VisitView | None:
        """Return None if the server is busy."""
        if server["vm_state"] != "stopped":
            return None
        try:
            return self._client.visits.begin(self._uuid)
        except CliError as error:
            if error.sentence and error.sentence["code"] == "refused.busy":
                return None
            if self._client.servers.show(self._uuid)["vm_state"] != "stopped":
                return None
            raise

    def _require_disk(self, server: ServerDetail) -> None:
        """Raise the advice for a server whose files no visit could reach."""
        name, key = cell(server["name"]), self._key
        problems: dict[VmStateName, str] = {
            "building": "has never run, so it has no files yet",
            "shelved_offloaded": f"is shelved, so its disk is on no host. `{command_for('start', key)}` brings it back",
            "paused": f"is paused. `openstack server unpause {self._uuid}` resumes it",
            "rescued": f"runs its rescue system. `{command_for('unrescue', key)}` ends that",
            "error": f"has failed. `{command_for('explain', key)}` says why, and what to do",
        }
        is_changing = server["task_state"] is not None and server["state"] != "waiting"
        if server["vm_state"] in problems and not is_changing:
            raise CliError(f"server {name} {problems[server['vm_state']]}")

    def _await_boot(self, lease: VisitView) -> None:
        watch.tell("The server boots only for this fetch, and takes no turn. It keeps any place in the queue.")
        for visit in watch.polls(partial(self._client.visits.renew, self._uuid, lease["id"])):
            self._require_open(visit)
            if visit["state"] == "running":
                return

    def _await_ssh(self) -> None:
        server = self._client.servers.show(self._uuid)
        if self._lease is None and server["readiness"]["state"] not in _MAY_BE_BOOTING:
            return
        if silence := watch.until_ssh_answers(self._client, self._uuid, watch.SSH_SECONDS):
            raise CliError(f"the server's SSH does not answer: {cell(silence)}")

    def _require_open(self, visit: VisitView) -> None:
        sentence = visit["sentence"]
        match visit["ended_by"]:
            case "start":
                raise Interrupted("The server's start needs its guest")
            case "done":
                raise Interrupted("The server has shut down, because this computer was silent for too long")
            case "stop":
                raise CliError("the server was stopped during the fetch. The same command fetches the rest")
            case "room":
                raise CliError("another server's turn needed the memory. Later, the same command fetches the rest")
            case "failure" if sentence and sentence["code"] == "failed.no_room":
                raise CliError(
                    "the server's host has no memory to spare for a fetch. Try again when a server there has stopped,"
                    " or fetch during the server's next turn"
                )
            case "failure":
                raise CliError(said(sentence))

    @contextmanager
    def _renewing(self, lease: VisitView) -> Iterator[None]:
        """Keep the lease, also while the user thinks about a question, and end it afterwards."""
        is_over = threading.Event()

        def renew() -> None:
            with closing(self._service.connect()) as client:
                while not is_over.wait(lease["lease_seconds"] / _RENEWALS_PER_LEASE):
                    with suppress(CliError):  # a later renewal may still be in time
                        client.visits.renew(self._uuid, lease["id"])

        threading.Thread(target=renew, daemon=True).start()
        waits = True
        try:
            yield
        except KeyboardInterrupt:
            waits = False
            raise
        finally:
            is_over.set()
            self._end(lease, _END_SECONDS if waits else 0)

    def _end(self, lease: VisitView, seconds: float) -> None:
        """Wait for the guest's shutdown too, so that the user's next command finds the server as it was."""
        try:
            for visit in watch.polls(partial(self._client.visits.end, self._uuid, lease["id"]), seconds):
                if visit["state"] == "ended":
                    return
        except CliError:
            note("the service did not answer. The server shuts down by itself within a few minutes")
