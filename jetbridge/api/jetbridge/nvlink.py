"""Tells a dry run that its GPUs would lack NVLink, and an admin what setting it up would rule out."""

from __future__ import annotations

from collections.abc import Collection, Hashable, Sequence

from fastapi import APIRouter

from jetbridge.accelerator.profile import PROFILE
from jetbridge.api.call import Call, ComputeCall
from jetbridge.api.health import flavor_review
from jetbridge.api.health.flavor_review import Review
from jetbridge.api.jetbridge.access import PREFIX
from jetbridge.api.policy import needs
from jetbridge.api.results import returns
from jetbridge.db import compute_nodes, flavors, servers
from jetbridge.db.connection import Connection
from jetbridge.db.gpus import gpu_models
from jetbridge.db.server_filter import ServerFilter
from jetbridge.findings import WARNING, Finding
from jetbridge.model import nvlink_fit
from jetbridge.model.flavor import Flavor
from jetbridge.model.gpu_flavor import alias_counts
from jetbridge.model.server import Server, VmState
from jetbridge.pci.gpu_models import may_have_nvswitches
from jetbridge.pci.nvlink import board_of
from jetbridge.views.findings import FindingView
from jetbridge.views.nvlink import NvlinkEffects, RuledOut

router = APIRouter(prefix=PREFIX)


@router.get("/hosts/{host}/nvlink", dependencies=[needs("jetbridge:hosts:scan")], **returns(NvlinkEffects))
def effects(call: ComputeCall, host: str) -> NvlinkEffects:
    """List the ``flavors`` and ``servers`` that an HGX host could no longer start, for each way to set NVLink up.

    With ``whole_board``, a server gets one GPU or all. With ``partitions``, it gets 1, 2, 4 or 8.
    """
    with call.services.database.read() as conn:
        board = board_of(compute_nodes.of_host(conn, host).cpu_info)
        concerned = [each for each in servers.find(conn, ServerFilter()) if _may_start_on(each, host)]
        offered = flavors.find(conn, is_public=None, include_disabled=False)
        distinct = {_key(each): each for each in (*offered, *(server.flavor for server in concerned))}
        review = _review(call, conn, list(distinct.values()))

    def ruled_out(sizes: Collection[int]) -> RuledOut:
        keys = {
            _key(each.flavor)
            for machine in review.hosts
            for each in review.flavors
            if machine.name == host and nvlink_fit.is_ruled_out(each, machine, sizes)
        }
        return {
            "flavors": sorted(each.name for each in offered if _key(each) in keys),
            "servers": [
                {"id": each.uuid, "name": each.display_name} for each in concerned if _key(each.flavor) in keys
            ],
        }

    return {"whole_board": ruled_out((1, len(board.gpus))), "partitions": ruled_out(nvlink_fit.PARTITION_SIZES)}


def _may_start_on(server: Server, host: str) -> bool:
    """A shelved or a waiting server has no host. Neither has a failed build, which never starts."""
    return server.host == host or (server.host is None and server.vm_state is not VmState.ERROR)


def _key(flavor: Flavor) -> Hashable:
    """A server keeps the keys that its flavor had."""
    return flavor.flavorid, frozenset(flavor.extra_specs.items())


def _review(call: Call, conn: Connection, only: Sequence[Flavor]) -> Review:
    services = call.services
    return flavor_review.read(conn, services.aliases, in_placement=services.settings.pci_in_placement, only=only)


def dry_run_findings(call: Call, flavor: Flavor) -> list[FindingView]:
    """Judge all hosts with the flavor's cards, because a server that waits or is released can start on any of them."""
    has_profile = PROFILE in flavor.extra_specs
    if not has_profile and max(alias_counts(flavor).values(), default=0) < 2:
        return []
    with call.services.database.read() as conn:
        if not has_profile and not any(map(may_have_nvswitches, gpu_models(conn))):  # spares reading the fleet
            return []
        review = _review(call, conn, [flavor])
    for each in review.flavors:
        possible = each.hosts_among(review.hosts)
        if lacking := [host.name for host in possible if nvlink_fit.loses_nvlink(each, host)]:
            return [_finding(call, flavor, lacking, is_certain=len(lacking) == len(possible)).to_message()]
    return []


def _finding(call: Call, flavor: Flavor, hosts: Sequence[str], *, is_certain: bool) -> Finding:
    cause = f"its GPUs {'will' if is_certain else 'may'} run without NVLink, and exchange data more slowly over PCIe"
    is_admin = call.allowed("jetbridge:servers:show:host") and call.allowed("jetbridge:devices:list")
    fix = nvlink_fit.ask_admin(min(hosts)) if is_admin else nvlink_fit.ASK_ADMIN
    return Finding("request.no-nvlink", WARNING, f"flavor {flavor.name}", cause, fix)
