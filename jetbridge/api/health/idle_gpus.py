"""Finds the GPUs that have long been free while a request waits for their model, for a notice and for ``status``.

``find`` asks the scheduler, so call it outside any transaction.
"""

from __future__ import annotations

import logging
from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from typing import NamedTuple

from jetbridge.api.jetbridge.device_names import DeviceNames
from jetbridge.api.services import ApiServices
from jetbridge.api.shortages import TIMEOUT_SECONDS, model_name
from jetbridge.db import holdings, notices, pci_devices, queue, servers
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.db.gpus import gpu_models
from jetbridge.errors import JetbridgeError
from jetbridge.model.capacity import disk_gb
from jetbridge.model.context import ADMIN_ID, RequestContext
from jetbridge.model.notice import Kind
from jetbridge.model.server import Server, VmState
from jetbridge.reasons import some
from jetbridge.rpc.replies import FreeDevices
from jetbridge.sentences import Sentence
from jetbridge.sentences.prose import unclosed
from jetbridge.steps import turns

logger = logging.getLogger(__name__)

IDLE_AFTER = timedelta(minutes=15)
MAX_NAMED = 10

_SIZE_RULES = ("ram", "cpu", "disk")
_ORDINARY_RULES = ("devices", "queue", "host.other", "host.disabled")
"""These reasons need no repair, so any other reason is named first."""


class Findings(NamedTuple):
    """All are by GPU model. ``wanted_since`` also has the models that have not been idle for long enough.

    ``stopped`` has the servers whose disks fill a host with an idle GPU.
    """

    sentences: dict[str, Sentence]
    wanted_since: dict[str, datetime]
    stopped: dict[str, list[Server]]


def find(services: ApiServices, wanted_before: Mapping[str, datetime] | None = None) -> Findings:
    """``wanted_before`` is the previous check's ``wanted_since``, so that a series of short waits counts as one."""
    found = _ask_scheduler(services)
    if not found:
        return Findings({}, {}, {})
    cutoff = utcnow() - IDLE_AFTER
    with services.database.read() as conn:
        requests = {each.spec.instance_uuid: each for each in queue.listing(conn)}
        by_model = _by_gpu_model(conn, found, requests)
        recent = holdings.ended_since(conn, cutoff) | pci_devices.changed_since(conn, cutoff)
        announced = {each.name for each in notices.open_faults(conn) if each.kind is Kind.GPU_IDLE}
    findings = Findings({}, {}, {})
    for model, of_model in by_model.items():
        since = min(datetime.fromisoformat(each["since"]) for each in of_model)
        findings.wanted_since[model] = min(since, (wanted_before or {}).get(model, since))
        idle = _without_cards(of_model, recent)
        if idle and (findings.wanted_since[model] <= cutoff or model in announced):
            findings.stopped[model] = _stopped_on_full_hosts(services, idle)
            first = _with_tie(services, min(idle, key=_urgency))
            findings.sentences[model] = _sentence(model, first, idle, requests, findings.stopped[model])
    return findings


def _urgency(free: FreeDevices) -> tuple[bool, str, str]:
    return free["rule"] in _ORDINARY_RULES, free["since"], free["host"]


def _with_tie(services: ApiServices, free: FreeDevices) -> FreeDevices:
    """Add why a waiting server cannot move to the free GPU, such as a writable share."""
    if free["rule"] != "host.other":
        return free
    with services.database.read() as conn:
        server = servers.get(conn, free["server"], deleted_too=True)
        tie = turns.why_stay(conn, server, services.settings) if server.is_released else None
    return {**free, "reason": f"{free['reason']}, because {tie}"} if tie else free


def _stopped_on_full_hosts(services: ApiServices, idle: Sequence[FreeDevices]) -> list[Server]:
    """Return the stopped servers of the hosts that lack disk space, the largest first, but none that waits for a turn."""
    full_hosts = sorted({free["host"] for free in idle if free["rule"] == "disk"})
    with services.database.read() as conn:
        on_hosts = [server for host in full_hosts for server in servers.of_host(conn, host)]
    stopped = [server for server in on_hosts if server.vm_state is VmState.STOPPED and server.task_state is None]
    return sorted(stopped, key=lambda server: (-disk_gb(server.flavor), server.display_name))


def _ask_scheduler(services: ApiServices) -> list[FreeDevices]:
    with services.database.read() as conn:
        if not queue.is_in_use(conn):
            return []
    context = RequestContext(ADMIN_ID, ADMIN_ID, frozenset({"admin"}), "")  # without an ID, no span is stored
    try:
        reply = services.bus.call(
            context, "scheduler", "find_free_devices", {"shared": True}, source="api", timeout=TIMEOUT_SECONDS
        )
    except JetbridgeError as error:
        logger.warning("Could not look for idle GPUs: %s", error)
        return []
    found: list[FreeDevices] = reply["found"]
    return found


def _by_gpu_model(
    conn: Connection, found: Sequence[FreeDevices], requests: Mapping[str, queue.QueuedRequest]
) -> dict[str, list[FreeDevices]]:
    """Group the findings, and leave out other devices, such as drives."""
    names, gpu_ids = DeviceNames.read(conn), gpu_models(conn)
    models = {}
    for server, need in {(each["server"], each["need"]) for each in found if each["server"] in requests}:
        spec = requests[server].spec
        model = model_name(spec, names, need)
        if model and (need >= len(spec.pci_requests) or model in names.gpus_of(spec, gpu_ids)):
            models[server, need] = model
    by_model: dict[str, list[FreeDevices]] = {}
    for each in found:
        if model := models.get((each["server"], each["need"])):
            by_model.setdefault(model, []).append(each)
    return by_model


def _without_cards(found: Sequence[FreeDevices], cards: set[tuple[str, str]]) -> list[FreeDevices]:
    """``cards`` has pairs of a host and an address."""
    left: list[FreeDevices] = []
    for each in found:
        if free := {address: count for address, count in each["free"].items() if (each["host"], address) not in cards}:
            left.append({**each, "free": free})
    return left


def _sentence(
    model: str,
    first: FreeDevices,
    idle: Sequence[FreeDevices],
    requests: Mapping[str, queue.QueuedRequest],
    stopped: Sequence[Server],
) -> Sentence:
    cards = {(each["host"], address): count for each in idle for address, count in each["free"].items()}
    count, others = sum(cards.values()), {host for host, _ in cards} - {first["host"]}
    in_the_way = [server.display_name for server in stopped if server.host == first["host"]]
    return Sentence.of(
        "fault.gpu_idle",
        gpu=model,
        count=count,
        several=count > 1,
        host=first["host"],
        other_hosts=some(others) or None,
        waiting=requests[first["server"]].name,
        waiting_id=first["server"],
        rule=first["rule"],
        detail=unclosed(first["reason"]),
        start=datetime.fromisoformat(first["expected_start"]) if first["expected_start"] else None,
        retry=datetime.fromisoformat(retry_at) if (retry_at := first.get("retry_at")) else None,
        stopped=some(in_the_way, MAX_NAMED) if first["rule"] == "disk" and in_the_way else None,
        too_large=first["rule"] in _SIZE_RULES,
    )
