"""Creates, binds and deletes the accelerator requests of servers.

Each change is recorded in ``server_arqs`` before the call to the accelerator service. The service chooses a new ARQ's
UUID, so a creation is first recorded as an *intent*: a row without ``arq_uuid``. After a crash, a remaining intent shows
that the service may have ARQs that were never recorded.
"""

from __future__ import annotations

import logging
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from jetbridge.accelerator.client import AcceleratorClient, BoundArq
from jetbridge.accelerator.profile import PROFILE, requester_of
from jetbridge.accelerator.service import Binding
from jetbridge.db import operations, server_arqs
from jetbridge.db.connection import Connection
from jetbridge.db.engine import Database
from jetbridge.errors import AcceleratorRequestOpFailed, JetbridgeError
from jetbridge.model.accelerator import ServerArq
from jetbridge.model.context import RequestContext
from jetbridge.model.request_spec import RequestSpec

logger = logging.getLogger(__name__)


@dataclass(frozen=True)
class RequestedProfile:
    """A device profile that a server's flavor or one of its ports requests."""

    profile: str
    port_id: str | None = None


def requested_profiles(spec: RequestSpec) -> tuple[RequestedProfile, ...]:
    """Return the device profiles of a server's flavor and ports."""
    profile = spec.flavor.extra_specs.get(PROFILE)
    of_ports = tuple(RequestedProfile(name, port_id) for port_id, name in spec.port_profiles.items())
    return (*((RequestedProfile(profile),) if profile else ()), *of_ports)


@dataclass(frozen=True)
class ServerBindings:
    """Manages servers' ARQs. ``client`` is None if no accelerator service is available, and ``unavailable_reason`` then says why."""

    database: Database
    client: AcceleratorClient | None
    now: Callable[[], datetime]
    unavailable_reason: str = "no accelerator service is configured"

    def by(self, source: str, context: RequestContext | None, server: str) -> ServerBindings:
        """Return a copy whose calls are traced as coming from ``source``, for this request and server."""
        return self if self.client is None else replace(self, client=self.client.by(source, context, server))

    def require_client(self) -> AcceleratorClient:
        """Return the client. Raises ``AcceleratorRequestOpFailed`` if there is none."""
        if self.client is None:
            raise AcceleratorRequestOpFailed(op="reach", reason=self.unavailable_reason)
        return self.client

    def create(
        self,
        server: str,
        build_id: int,
        project: str,
        wanted: Sequence[RequestedProfile],
        claim_uuid: str | None = None,
    ) -> tuple[ServerArq, ...]:
        """Create and record the ARQs of the given profiles. Raises ``AcceleratorRequestOpFailed``."""
        client = self.require_client()
        created: list[ServerArq] = []
        for each in wanted:
            intent = ServerArq(server, build_id, each.profile, project, port_id=each.port_id, claim_uuid=claim_uuid)
            self.database.write(lambda conn, intent=intent: server_arqs.insert(conn, [intent], now=self.now()))  # type: ignore[misc]
            arqs = client.create(each.profile)
            rows = [_row(intent, arq) for arq in arqs]
            self._replace_intent(server, intent, rows)
            if each.port_id is not None and len(rows) > 1:
                raise AcceleratorRequestOpFailed(
                    op="create",
                    reason=f"device profile {each.profile!r} of port {each.port_id} asks for {len(rows)} devices, not one",
                )
            created += rows
        return tuple(created)

    def bind(self, server: str, hostname: str, providers: Mapping[str, Sequence[str]]) -> None:
        """Bind all of the server's ARQs to their chosen providers, which are keyed by requester id.

        Raises ``AcceleratorRequestOpFailed`` if an ARQ has no provider, and ``AcceleratorRequestBindingFailed``.
        """
        rows = self.of_server(server)
        bindings: dict[str, Binding] = {}
        for row in rows:
            assert row.arq_uuid is not None
            chosen = providers.get(row.requester_id)
            if not chosen:
                raise AcceleratorRequestOpFailed(
                    op="bind", reason=f"no provider was chosen for {row.requester_id} of device profile {row.profile!r}"
                )
            bindings[row.arq_uuid] = Binding(hostname, chosen[0], server, row.project_id)

        def record(conn: Connection) -> None:
            for uuid, binding in bindings.items():
                server_arqs.record_binding(conn, uuid, hostname, binding.device_rp_uuid, now=self.now())

        self.database.write(record)
        self.require_client().bind(bindings)

    def of_server(self, server: str) -> tuple[ServerArq, ...]:
        with self.database.read() as conn:
            return server_arqs.of_server(conn, server)

    def drop(self, server: str, *, keep_ports: bool = False) -> bool:
        """Delete all ARQs of a server. Return False if some may remain; reconciliation deletes those later.

        Nothing is deleted while the guest may still use the devices (see ``guest_gone``). Service errors are only
        logged.
        """
        all_rows = self.of_server(server)
        rows = [row for row in all_rows if not (keep_ports and row.port_id)]
        if not rows:
            return True
        if any(row.attach_type is not None for row in rows):
            logger.warning(
                "Accelerator requests of server %s are kept: its guest may still use their devices",
                server,
                extra={"server": server},
            )
            return False
        try:
            deleted = self._delete(server, rows, are_all=len(rows) == len(all_rows))
        except JetbridgeError as error:
            logger.warning(
                "Accelerator requests of server %s are not deleted yet: %s",
                server,
                error.message,
                extra={"server": server},
            )
            return False
        self.database.write(lambda conn: server_arqs.forget(conn, [row.id for row in deleted]))
        return len(deleted) == len(rows)

    def guest_gone(self, server: str, *, keep_ports: bool = False) -> None:
        """Record that the server's guest is gone, so that its accelerators can be released."""
        self.database.write(
            lambda conn: server_arqs.record_detached(conn, server, now=self.now(), keep_ports=keep_ports)
        )

    def _delete(self, server: str, rows: Sequence[ServerArq], *, are_all: bool) -> list[ServerArq]:
        """Delete the ARQs, and return the rows of those that no longer exist."""
        client = self.require_client()
        if are_all and any(row.hostname is not None for row in rows):
            client.delete_of_server(server)
        remaining = [row for row in rows if row.arq_uuid is not None and client.get(row.arq_uuid) is not None]
        if remaining:
            client.delete([str(row.arq_uuid) for row in remaining])
            remaining = [row for row in remaining if row.arq_uuid is not None and client.get(row.arq_uuid) is not None]
        intents = [row for row in rows if row.arq_uuid is None]
        if intents and not self._delete_unrecorded(client, intents):
            remaining += intents
        return [row for row in rows if row not in remaining]

    def _delete_unrecorded(self, client: AcceleratorClient, intents: Sequence[ServerArq]) -> bool:
        """Delete ARQs that were created but never recorded.

        Return False, to be retried, while an operation has another intent for the same profile, because its new ARQs
        look the same. The service is listed before the database is read, so an ARQ with no intent or row is an orphan.
        """
        candidates = client.unbound()
        profiles = {intent.profile for intent in intents}
        with self.database.read() as conn:
            busy = operations.busy_servers(conn)  # first, so that an operation which has ended shows all of its rows
            rows = server_arqs.listing(conn)
        intent_ids = {intent.id for intent in intents}
        others = (row for row in rows if row.arq_uuid is None and row.id not in intent_ids)
        if any(row.profile in profiles and row.instance_uuid in busy for row in others):
            return False
        recorded_uuids = {row.arq_uuid for row in rows}
        unrecorded = [arq for arq in candidates if arq.profile in profiles and arq.uuid not in recorded_uuids]
        if not unrecorded:
            return True
        service_project, created = _service_project(client, unrecorded[0].profile)
        orphans = [
            *created,
            *(arq.uuid for arq in unrecorded if service_project is not None and arq.project_id == service_project),
        ]
        if orphans:
            logger.warning("Deleting orphaned accelerator requests: %s", ", ".join(orphans))
            client.delete(orphans)
        return True

    def _replace_intent(self, server: str, intent: ServerArq, rows: Sequence[ServerArq]) -> None:
        def write(conn: Connection) -> None:
            stored = server_arqs.of_server(conn, server)
            intent_ids = [
                row.id
                for row in stored
                if row.arq_uuid is None and row.profile == intent.profile and row.port_id == intent.port_id
            ]
            server_arqs.forget(conn, intent_ids)
            server_arqs.insert(conn, rows, now=self.now())

        self.database.write(write)


def _service_project(client: AcceleratorClient, profile: str) -> tuple[str | None, list[str]]:
    """Return the project that owns the ARQs we create, and any ARQs created to find that out.

    The project is None without authentication, where our ARQs cannot be distinguished from others.
    """
    owner = client.project()
    if owner is not None or client.is_anonymous:
        return owner, []
    created = client.create(profile)
    return created[0].project_id, [arq.uuid for arq in created]


def _row(intent: ServerArq, arq: BoundArq) -> ServerArq:
    return ServerArq(
        instance_uuid=intent.instance_uuid,
        build_id=intent.build_id,
        profile=intent.profile,
        project_id=intent.project_id,
        requester_id=requester_of(arq.group_id, intent.port_id),
        port_id=intent.port_id,
        arq_uuid=arq.uuid,
        claim_uuid=intent.claim_uuid,
    )
