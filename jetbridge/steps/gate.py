"""The gate for everything that takes more of a host: it keeps what is promised to reservations and to the queue.

A workflow that ``schedules`` meets the promises in host selection. All other growth is stored by ``write``, whose
transaction calls a ``require_`` function first. The workflow table says what each kind ``takes``.

Only the scheduler knows the promises, and no message may be sent in a transaction. So while promises exist, a
``require_`` function rolls the transaction back. ``write`` then asks the scheduler and runs it again. The answer counts
only if the rows that it depends on are unchanged, so a concurrent grant or claim is never missed.
"""

from __future__ import annotations

from collections.abc import Callable, Collection
from contextvars import ContextVar
from dataclasses import dataclass, field
from functools import wraps
from typing import Any, NamedTuple, TypeVar

from jetbridge.db import compute_nodes, operations, queue, request_specs, reservations
from jetbridge.db.clock import utcnow
from jetbridge.db.codec import canonical
from jetbridge.db.connection import Connection
from jetbridge.db.engine import Database
from jetbridge.errors import Conflict, Promised
from jetbridge.model.claim import Claim
from jetbridge.model.context import RequestContext
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server import Server
from jetbridge.model.waiting import PREEMPTIBLE_KEY, is_preemptible
from jetbridge.model.workflow import WORKFLOWS, Allocation
from jetbridge.model.workflow.declaration import Takes
from jetbridge.quota import reserved
from jetbridge.quota.checks import Quotas
from jetbridge.rpc.bus import Bus, Payload

T = TypeVar("T")

MAX_OUTDATED = 10
"""How often an answer may be outdated. Each time, another request has changed the host or a reservation."""


class DiskLimit(NamedTuple):
    """``promised_gb`` of a host's free disk space must stay free for ``promise``."""

    promised_gb: int = 0
    promise: str | None = None


class _Unanswered(Exception):
    def __init__(self, method: str, payload: Payload, basis: object) -> None:
        self.method, self.payload, self.basis = method, payload, basis
        self.key = method, canonical(payload)


@dataclass
class _Passage:
    """One call of ``write`` or ``check``. ``answers`` has each reply with the basis on which it was asked for."""

    kind: str | None
    answers: dict[tuple[str, str], tuple[object, Payload]] = field(default_factory=dict)

    @property
    def is_repair(self) -> bool:
        """Whether its devices replace failed ones. A workflow that schedules has been given their number already."""
        return self.kind is None or WORKFLOWS[self.kind].schedules

    def answer(self, method: str, payload: Payload, basis: object) -> Payload:
        question = _Unanswered(method, payload, basis)
        if question.key not in self.answers or self.answers[question.key][0] != basis:
            raise question
        return self.answers[question.key][1]


_passage: ContextVar[_Passage] = ContextVar("passage")


def write(
    database: Database,
    bus: Bus,
    context: RequestContext,
    kind: str | None,
    work: Callable[[Connection], T],
    source: str = "api",
) -> T:
    """Like ``Database.write``, for a workflow of this kind. None is the replacement of a stopped server's devices."""

    @wraps(work)
    def locked(conn: Connection) -> T:
        queue.lock(conn)
        return work(conn)

    return _pass(bus, context, kind, lambda: database.write(locked), source)


def check(database: Database, bus: Bus, context: RequestContext, kind: str, work: Callable[[Connection], T]) -> T:
    """Like ``write``, as a dry run on a read connection."""

    def read() -> T:
        with database.read() as conn:
            return work(conn)

    return _pass(bus, context, kind, read, "api")


def _pass(bus: Bus, context: RequestContext, kind: str | None, attempt: Callable[[], T], source: str) -> T:
    passage, outdated = _Passage(kind), 0
    while outdated < MAX_OUTDATED:
        token = _passage.set(passage)
        try:
            return attempt()
        except _Unanswered as error:
            question = error
        finally:
            _passage.reset(token)
        outdated += question.key in passage.answers
        reply = bus.call(context, "scheduler", question.method, question.payload, source=source)
        passage.answers[question.key] = question.basis, reply
    raise Conflict("Other requests keep changing the host or its reservations. Retry the request.")


def _entered(takes: Takes | None = None) -> _Passage:
    """Return the present passage. Raises ``RuntimeError`` for code that bypasses the gate or the workflow table."""
    if (passage := _passage.get(None)) is None:
        raise RuntimeError("This transaction takes more of a host, so run it with gate.write")
    if takes is not None and not passage.is_repair and WORKFLOWS[str(passage.kind)].takes is not takes:
        raise RuntimeError(f"The workflow {passage.kind} must declare takes={takes}")
    return passage


def _basis(conn: Connection, node_id: int | None) -> tuple[Any, ...]:
    """Return a value that changes with the reservations, and with the requests that are about to claim the host."""
    starting = {each.instance_uuid for each in queue.entries(conn) if each.compute_node_id == node_id}
    return reservations.checksum(conn), starting


def disk_limit(conn: Connection, host: str, server_uuid: str | None = None) -> DiskLimit:
    """Return what must stay free on the file system of the host's guests.

    A server that the scheduler is placing has had its turn, so only reservations limit it.
    """
    passage = _entered(Takes.DISK)
    if not queue.has_promises(conn, utcnow()):
        return DiskLimit()
    unfinished = operations.unfinished(conn, instance_uuid=server_uuid) if server_uuid else ()
    has_turn = any(WORKFLOWS[each.kind].schedules for each in unfinished)
    payload = {"host": host, "server_uuid": server_uuid, "before_queue": has_turn}
    reply = passage.answer("promised_disk", payload, _basis(conn, compute_nodes.of_host(conn, host).id))
    return DiskLimit(reply["gb"], reply["promise"])


def require_disk(conn: Connection, host: str, added_gb: int, server_uuid: str | None = None) -> None:
    """Raise ``Promised`` unless the host can spare the space. The caller has locked the host, and checks that it is free."""
    if added_gb <= 0 or not (limit := disk_limit(conn, host, server_uuid)).promised_gb:
        return
    node = compute_nodes.of_host(conn, host)
    usage = compute_nodes.usage(conn, [node.id]).get(node.id, compute_nodes.Usage())
    free_gb = int((node.local_gb - node.reserved_disk_gb) * node.disk_allocation_ratio) - usage.disk_gb
    if added_gb > (spare_gb := max(free_gb - limit.promised_gb, 0)):
        raise Promised(
            f"Not enough space for {added_gb} GiB more: the host has {spare_gb} GiB to spare, and the rest of its free"
            f" space is promised to {limit.promise}. Choose a smaller size, or try again later."
        )


def require_devices(conn: Connection, claim: Claim, addresses: Collection[str], allocation: Allocation) -> None:
    """Raise ``Promised`` unless the claim may get these PCI devices, and the vGPUs and accelerators of ``allocation``.

    The caller has locked the host. A repair comes before the queue, but not before a reservation.
    """
    passage = _entered(Takes.DEVICE)
    if not (addresses or allocation) or not queue.has_promises(conn, utcnow()):
        return
    payload = {
        "server_uuid": claim.server.uuid,
        "host": claim.host,
        "addresses": sorted(addresses),
        "allocation": {provider: dict(amounts) for provider, amounts in allocation.items()},
        "is_repair": passage.is_repair,
    }
    basis = compute_nodes.get(conn, claim.compute_node_id).generation, _basis(conn, claim.compute_node_id)
    if promise := passage.answer("check_devices", payload, basis)["promise"]:
        fix = "Migrate it, or run `jetbridge stop` and `jetbridge start`" if passage.is_repair else "Try again later"
        raise Promised(
            f"Server {claim.server.display_name} needs a device of its host, but the free ones are promised to"
            f" {promise}. {fix}."
        )


def require_request(conn: Connection, quotas: Quotas, server: Server, spec: RequestSpec) -> None:
    """Raise ``Conflict`` or ``OverQuota`` unless the project's reservations can be kept with the server's new request.

    Those that were made for the server follow that request.
    """
    passage, now, flavor = _entered(), utcnow(), spec.full_flavor
    if not (current := reservations.current(conn, now, server.project_id)):
        return
    refused = f"Server {server.display_name} cannot get flavor {flavor.name} with a disk of {flavor.root_disk_gb} GiB"
    fix = "Delete the reservation first, or make this change after its end."
    for each in current:
        if each.server == server.uuid and is_preemptible(flavor):
            raise Conflict(
                f"{refused}: reservation {each.name or each.id} cannot cover {PREEMPTIBLE_KEY}. {fix}"
            ).with_sentence("refused.own_reservation")
        if each.server == server.uuid:
            reserved.require_following(conn, quotas, each, spec, now)
    payload = {"server_uuid": server.uuid, "spec": request_specs.to_json(spec)}
    if promise := passage.answer("check_request", payload, reservations.checksum(conn))["promise"]:
        raise Conflict(f"{refused}: {promise}. {fix}").with_sentence("refused.own_reservation")
