"""Refuses a device or disk space for an existing server if it is promised to a waiting request or a reservation.

These requests go to the server's host without passing the scheduler.
"""

from __future__ import annotations

from dataclasses import replace

from jetbridge.api.call import Call
from jetbridge.db import queue, request_specs
from jetbridge.db.clock import utcnow
from jetbridge.errors import Conflict
from jetbridge.model.flavor import Flavor
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server import Server
from jetbridge.pci.request import PciRequest


def refuse_promised_port(call: Call, server: Server, device: PciRequest) -> None:
    flavor = replace(server.flavor, vcpus=0, memory_mb=0, root_gb=0, ephemeral_gb=0, swap_mb=0, extra_specs={})
    spec = RequestSpec(device.request_id, server.project_id, flavor, None, pci_requests=(device,))
    if refusal := _check(call, server, spec)[0]:
        raise Conflict(f"The port needs a device of the server's host, but {refusal}. Try again later.")


def refuse_promised_disk(call: Call, server: Server, added_gb: int) -> None:
    flavor = Flavor(server.flavor.id, server.flavor.flavorid, server.flavor.name, 0, 0, added_gb)
    if refusal := _check(call, server, RequestSpec(call.services.new_id(), server.project_id, flavor, None))[0]:
        raise Conflict(f"The disk needs {added_gb} GiB more of the server's host, but {refusal}. Try again later.")


def refuse_reserved_replacement(call: Call, server: Server) -> None:
    """A repair comes before the queue, but not before a reservation."""
    refusal, rules = _check(call, server, None)
    if "promised.reservation" in rules:
        raise Conflict(
            f"Server {server.display_name} needs a device of its host, but {refusal}. Migrate it, or release it and"
            " start it again."
        )


def _check(call: Call, server: Server, spec: RequestSpec | None) -> tuple[str | None, list[str]]:
    with call.services.database.read() as conn:
        if server.host is None or not queue.has_promises(conn, utcnow()):
            return None, []
        spec = replace(spec or request_specs.get(conn, server.uuid), force_host=server.host, home=None)
    payload = {"specs": [request_specs.to_json(spec)]}
    reply = call.services.bus.call(call.context, "scheduler", "check_promises", payload, source="api")
    return reply["refusal"], reply["rules"]
