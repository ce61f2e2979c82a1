"""Answers the questions of ``steps/gate.py``: which promise would break if something took more of its host. Records nothing."""

from __future__ import annotations

from dataclasses import dataclass, replace

from jetbridge.db import pci_devices, request_specs
from jetbridge.db.engine import Database
from jetbridge.model.context import RequestContext
from jetbridge.pci.pool import pool_key
from jetbridge.queueing import growth
from jetbridge.queueing.decisions import Cause
from jetbridge.queueing.policy import with_promises
from jetbridge.queueing.reservations import delays_a_request, newly_at_risk
from jetbridge.queueing.state import Growth
from jetbridge.rpc import payloads, replies
from jetbridge.scheduler.queue.hosts import HostModel
from jetbridge.scheduler.queue.reader import StateReader

_PROMISES = {None: None, Cause.RESERVED: "a reservation", Cause.QUEUED: "requests in the queue"}
"""The texts name no host, server or project."""


@dataclass(frozen=True)
class GrowthChecks:
    database: Database
    reader: StateReader

    def handle_promised_disk(self, context: RequestContext, payload: payloads.PromisedDisk) -> replies.PromisedDisk:
        view, host = self.reader.read(), payload["host"]
        if host not in view.models:
            return {"gb": 0, "promise": None}
        state = view.models[host].state
        free_gb = int((state.disk_gb - state.reserved_disk_gb) * state.disk_allocation_ratio) - state.disk_gb_used
        server, before_queue = payload["server_uuid"], payload["before_queue"]
        promised_gb, cause = growth.promised_disk(view.state, host, free_gb, server, before_queue=before_queue)
        return {"gb": promised_gb, "promise": _PROMISES[cause]}

    def handle_check_devices(self, context: RequestContext, payload: payloads.CheckDevices) -> replies.BrokenPromise:
        view, host = self.reader.read(), payload["host"]
        if host not in view.models:
            return {"promise": None}
        devices = self._pools(view.models[host], payload)
        wanted = Growth(payload["server_uuid"], devices=devices, is_repair=payload["is_repair"])
        return {"promise": _PROMISES[growth.broken_by_devices(view.state, host, wanted)]}

    def _pools(self, model: HostModel, payload: payloads.CheckDevices) -> tuple[str, ...]:
        """Return the pool of each of the devices."""
        with self.database.read() as conn:
            devices = pci_devices.of_host(conn, model.state.compute_node_id)
        names = {pool_key(pool): name for name, pool in model.pci.items()}
        keys = [pool_key(each) for each in devices if each.address in payload["addresses"]]
        pools = [names[key] for key in keys if key in names]
        for name, card in model.cards.items():
            pools += [name] * payload["allocation"].get(str(card.provider), {}).get(card.resource_class, 0)
        return tuple(pools)

    def handle_check_request(self, context: RequestContext, payload: payloads.CheckRequest) -> replies.BrokenPromise:
        """Return what would go wrong if the server had another request, as a clause."""
        spec = request_specs.from_json(payload["spec"])
        before, view = with_promises(self.reader.read().state), self.reader.read_as_if(spec)
        hosts = [replace(each.host, occupancy=each.occupancy.with_flavor(spec)) for each in view.models.values()]
        after = with_promises(replace(view.state, hosts=hosts))
        at_risk = newly_at_risk(before, after)
        for each in view.reservations:
            if each.id in at_risk and each.project == spec.project_id:
                return {"promise": f"no host would have room for reservation {each.name or each.id}"}
        if at_risk or delays_a_request(before, after):
            promise = _PROMISES[Cause.RESERVED if at_risk else Cause.QUEUED]
            return {"promise": f"the project's reservation would need resources that are promised to {promise}"}
        return {"promise": None}
