"""GET /jetbridge/v1/network/refused: the destinations that hosts have recently refused to guests."""

from __future__ import annotations

from collections.abc import Mapping
from concurrent.futures import ThreadPoolExecutor
from contextvars import copy_context

from fastapi import APIRouter

from jetbridge.api.agents import SOURCE
from jetbridge.api.call import Call, ComputeCall
from jetbridge.api.fields import is_uuid
from jetbridge.api.jetbridge.access import PREFIX
from jetbridge.api.jetbridge.names import Names, NamesOf
from jetbridge.api.jetbridge.network import UPDATE
from jetbridge.api.policy import needs
from jetbridge.api.results import returns
from jetbridge.db import destinations, floating_ips, host_addresses, routed, services, wireguard_peers
from jetbridge.db.clock import utcnow
from jetbridge.errors import JetbridgeError
from jetbridge.model.networks.refused_destinations import Refusal, allow_command, finding, to_list
from jetbridge.views.findings import FindingView
from jetbridge.views.network import RefusedDestination, RefusedDestinationList

HOSTS_AT_ONCE, HOST_SECONDS = 16, 10.0

router = APIRouter(prefix=PREFIX)


@router.get("/network/refused", dependencies=[needs(UPDATE)], **returns(RefusedDestinationList))
def refused(call: ComputeCall, names: NamesOf) -> RefusedDestinationList:
    """List the destinations that guests were refused in the last day, at most ten for each project, newest first.

    Each of `refused` has the `command` that allows its `address` for its `project` alone. `unread_hosts` says for each
    host that could not be asked why not.
    """
    found, unread = _recent(call, names)
    views: list[RefusedDestination] = [
        {
            "address": each.address,
            "project_id": each.project_id,
            "project": (project := names.projects.get(each.project_id, each.project_id)),
            "host": host,
            "seconds_ago": each.seconds_ago,
            "command": allow_command(each.address, project),
        }
        for each, host in found.items()
    ]
    return {"refused": views, "unread_hosts": unread}


def refusal_findings(call: Call, names: Names, host: str) -> list[FindingView]:
    """Return the findings for ``doctor``. Its other checks name a host that cannot be asked."""
    if not call.allowed(UPDATE):
        return []
    found, _ = _recent(call, names, host)
    return [finding(host, each, names.projects.get(each.project_id, each.project_id)).to_message() for each in found]


def _recent(call: Call, names: Names, only_host: str | None = None) -> tuple[dict[Refusal, str], dict[str, str]]:
    """Return the refusals with their hosts, and the reason for each host that could not be asked."""
    with call.services.database.read() as conn:
        if call.services.neutron is not None or (network := routed.get(conn)) is None:
            return {}, {}
        agents = services.computes(conn, [host for host in wireguard_peers.by_host(conn) if only_host in (None, host)])
        allowed = destinations.listing(conn)
        machines = [each.address for own in host_addresses.known(conn).values() for each in own if not each.is_gateway]
        closed = [network.cidr, *machines, *floating_ips.addresses(conn)]
    down_time = call.services.settings.service_down_time
    unread = {host: "it is down" for host, agent in agents.items() if not agent.is_alive(utcnow(), down_time)}
    with ThreadPoolExecutor(HOSTS_AT_ONCE, thread_name_prefix="refusals") as threads:
        replies = {host: threads.submit(copy_context().run, _ask, call, host) for host in agents if host not in unread}
    hosts: dict[Refusal, str] = {}
    for host, reply in replies.items():
        try:
            # `network allow` takes no other project.
            hosts |= {each: host for each in reply.result() if _is_project(each.project_id, names.projects)}
        except JetbridgeError as error:
            unread[host] = error.message
    return {each: hosts[each] for each in to_list(hosts, allowed, closed)}, dict(sorted(unread.items()))


def _ask(call: Call, host: str) -> list[Refusal]:
    bus = call.services.bus
    reply = bus.call(call.context, "compute", "network_refusals", {}, source=SOURCE, server=host, timeout=HOST_SECONDS)
    return [Refusal(**each) for each in reply["refusals"]]


def _is_project(project_id: str, known: Mapping[str, str]) -> bool:
    return project_id in known or is_uuid(project_id)
