"""Samples the load and the GPU state of a host's servers in the periodic pass, and warns those at their idle limit.

A pass makes one host call and one transaction, however many servers there are, and neither on a host without any.
"""

from __future__ import annotations

import logging
import threading
from collections.abc import Mapping
from datetime import datetime, timedelta
from functools import partial

from jetbridge.compute.devices.base import HostView
from jetbridge.compute.host import AgentHost, log_fields
from jetbridge.db import guest_warnings, load
from jetbridge.db.connection import Connection
from jetbridge.errors import JetbridgeError
from jetbridge.model import idle
from jetbridge.model.guests import xid
from jetbridge.model.guests.gpu_report import Watch, watched
from jetbridge.model.guests.load import (
    TAIL_BYTES,
    Counters,
    Load,
    Meter,
    Sample,
    measure,
    measure_stopped,
    reports_load,
)
from jetbridge.model.server import Footprint, Server, VmState
from jetbridge.steps import idle_servers

logger = logging.getLogger(__name__)

_LATE_PASS = timedelta(seconds=30)


class LoadSampler:
    """Keeps the previous counters in memory. So after a restart of the agent, every idle period begins anew."""

    def __init__(self, host: AgentHost) -> None:
        self._host = host
        self._meters: dict[str, Meter] = {}
        self._watches: dict[str, Watch] = {}
        self._lock = threading.Lock()

    def run(self, view: HostView) -> None:
        """A failure is only logged. The stored samples then expire, and their warnings with them."""
        with self._lock:
            try:
                self._sample(view)
            except JetbridgeError as error:
                self._meters = {}  # the lost sample may have shown activity
                logger.warning("Could not record the load on host %s; will retry: %s", self._host.name, error)

    def _sample(self, view: HostView) -> None:
        host, before = self._host, self._meters
        if any(meter.is_fresh(host.now()) for meter in before.values()):
            return
        states = {uuid: info.state for uuid, info in view.domains.items() if uuid in view.servers}
        servers = {uuid: view.servers[uuid] for uuid in states}
        folders = {uuid: each.folder for uuid, each in servers.items() if _has_reporter(each)}
        counters = host.connection.load.counters(folders) if "running" in states.values() else {}
        now, results = host.now(), {}
        for uuid, server in servers.items():
            if uuid in counters:
                results[uuid] = measure(before.get(uuid), counters[uuid], server.flavor.vcpus, now)
            elif uuid in folders and states[uuid] == "shutoff" and server.vm_state is VmState.STOPPED:
                results[uuid] = measure_stopped(before.get(uuid), _stop_id(server), now)
        self._meters = {uuid: meter for uuid, (meter, _) in results.items()}
        # A server that was measured before and is not now, such as a paused one, loses its figures and its warning.
        samples = dict.fromkeys(before.keys() & view.servers.keys()) | {
            uuid: each for uuid, (_, each) in results.items()
        }
        lines = self._state_lines({uuid: counters[uuid] for uuid in folders if uuid in counters}, now)
        if samples:
            for server in host.database.write(partial(_store, view.servers, samples, lines, now)):
                logger.info("Server %s has reached its idle limit", server.uuid, extra=log_fields(None, server.uuid))

    def _state_lines(self, counters: Mapping[str, Counters], now: datetime) -> dict[str, str | None]:
        self._watches = {
            uuid: watched(self._watches.get(uuid), each.run, each.report_bytes, each.reports[-TAIL_BYTES:], now)
            for uuid, each in counters.items()
        }
        return {uuid: each.current_line(now) for uuid, each in self._watches.items()}


def before_start(host: AgentHost, server: Server) -> None:
    """Drop the reports of the guest's previous run, which may have had other GPUs."""
    if not reports_load(server.flavor):
        return
    host.connection.load.reset_reports(server.folder)
    if server.launched_at is not None:
        host.database.write(partial(_forget_gpus, server.uuid))


def _forget_gpus(server_uuid: str, conn: Connection) -> None:
    load.forget_gpus(conn, server_uuid)
    guest_warnings.forget(conn, server_uuid, xid.TOPIC)


def _has_reporter(server: Server) -> bool:
    return server.footprint is Footprint.FULL and reports_load(server.flavor)


def _stop_id(server: Server) -> int:
    """Return a number that no run has, and that changes if the server has run between two passes."""
    return -1 - ((server.updated_at or server.created_at) - datetime.min) // timedelta(microseconds=1)


def _store(
    servers: Mapping[str, Server],
    samples: Mapping[str, Sample | None],
    state_lines: Mapping[str, str | None],
    now: datetime,
    conn: Connection,
) -> list[Server]:
    """Store the samples, and return the servers that are warned now."""
    stored, rows, warned = load.stored(conn, samples), {}, []
    for uuid, sample in samples.items():
        server, before = servers[uuid], stored.get(uuid) or load.Latest(now, now)
        idleness = idle.advanced(before.idleness, sample, server.flavor.vcpus)
        if server.vm_state not in idle.RELEASABLE or (before.postponed_until or now) > now:
            idleness = idleness._replace(release_at=None)
        elif idle.needs_warning(idleness, server.flavor) and idle_servers.warn(conn, server, now):
            idleness = idle.warned(idleness, server.flavor, now)
            warned.append(server)
        valid_until = now + 2 * timedelta(seconds=sample.seconds) + _LATE_PASS if sample else now
        rows[uuid] = load.Latest(
            now, valid_until, sample.load if sample else Load(), idleness, gpu_report=state_lines.get(uuid)
        )
    load.save(conn, rows, stored)
    measured = {uuid: sample for uuid, sample in samples.items() if sample}
    load.add_to_history(conn, measured, now)
    load.add_busy_time(conn, measured, now)
    return warned
