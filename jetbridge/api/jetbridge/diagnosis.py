"""Routes that find a problem before a boot. They change nothing."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import Annotated

from fastapi import APIRouter, Query

from jetbridge.api import shortages
from jetbridge.api.call import Call, ComputeCall
from jetbridge.api.compute.flavor_request import request_for
from jetbridge.api.compute.server_images import boot_image, sized_for
from jetbridge.api.compute.server_shares import check_shares
from jetbridge.api.jetbridge import flavor_sizes, nvlink
from jetbridge.api.jetbridge.access import PREFIX, find_server
from jetbridge.api.jetbridge.hosts import SCAN_SECONDS
from jetbridge.api.jetbridge.names import NamesOf
from jetbridge.api.jetbridge.network_refusals import refusal_findings
from jetbridge.api.policy import needs
from jetbridge.api.results import returns
from jetbridge.db import compute_nodes, flavors, request_specs
from jetbridge.errors import Invalid, JetbridgeError, NotFound, OverQuota
from jetbridge.findings import ERROR, Finding
from jetbridge.limits import ROOT_DISK_GB, SERVERS
from jetbridge.model.flavor import Flavor
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.share import SHARE_HINT
from jetbridge.model.time_limit import format_duration, stated_seconds
from jetbridge.model.waiting import longest_wait, requested_wait, wait_seconds
from jetbridge.pci.parsing import nearest
from jetbridge.quota import demand, disk_growth, resources
from jetbridge.reasons import counted
from jetbridge.rpc.bus import Payload
from jetbridge.sentences import Sentence
from jetbridge.sentences.prose import unclosed
from jetbridge.views.diagnosis import DoctorReport, HardwareReport, HostRecording, NetworkProbeView
from jetbridge.views.dry_run import DryRunOutcome, DryRunResult, DryRunView
from jetbridge.views.findings import FindingView

router = APIRouter(prefix=PREFIX)

_INVALID = "request.invalid"

Hints = dict[str, tuple[str, ...]]


@router.get("/dry-run", dependencies=[needs("jetbridge:servers:explain")], **returns(DryRunResult))
def dry_run(
    call: ComputeCall,
    flavor: str,
    image: str | None = None,
    count: Annotated[int, Query(ge=1, le=SERVERS.maximum)] = 1,
    availability_zone: str | None = None,
    duration: str | None = None,
    disk_gb: Annotated[int | None, Query(ge=1, le=ROOT_DISK_GB.maximum)] = None,
    share: Annotated[list[str] | None, Query()] = None,
    wait: str = "0",
) -> DryRunResult:
    """Find the hosts for ``count`` servers of a flavor, and of a ``duration``, without creating any.

    ``fits`` says whether all of them would start. If not, ``sentence`` says why. ``max_wait_seconds`` is the wait
    for which the request can ask, or 0 if the queue would not take it. With ``waits``, it waits unasked.
    ``disk_gb`` enlarges the root disk, and each ``share`` names a share. The caller must be allowed to have them.
    A ``wait`` is only checked: one that is no duration, or too long, is refused.
    """
    found = find_flavor(call, flavor)
    image_id, zone = _find_image(call, image) if image else None, availability_zone or None
    stated = stated_seconds(duration, found)
    requested_wait(found, wait, call.services.settings.queue_max_wait_hours)
    found, hints = _with_storage(call, found, count, disk_gb, share)
    result = try_schedule(call, found, image_id, count, zone, stated, hints, only_shown=True)
    error = next((each["cause"] for each in result["findings"] if each["severity"] == ERROR), None)
    summary = f"Does not fit: {error}." if error else f"{counted(count, 'server')} of {found.name} would fit now."
    sentence = _obstacle(call, found, image_id, zone, count, result, stated, hints) if error else None
    can_wait = sentence is None or sentence.family in ("busy", "unavailable")
    longest = longest_wait(found, call.services.settings.queue_max_wait_hours) if can_wait else 0
    waits = can_wait and wait_seconds(found) > 0
    if sentence and sentence.family == "busy":
        sentence = _with_way_to_start(sentence, count, longest, waits=waits)
    view: DryRunView = {
        "flavor": found.name,
        "count": count,
        "fits": not error,
        "summary": summary,
        **result,
        "findings": [*result["findings"], *nvlink.dry_run_findings(call, found)],
        "sentence": sentence.view() if sentence else None,
        "max_wait_seconds": longest,
        "waits": waits,
        "duration_seconds": stated,
    }
    return {"dry_run": view}


def _with_storage(
    call: Call, flavor: Flavor, count: int, disk_gb: int | None, shares: Sequence[str] | None
) -> tuple[Flavor, Hints]:
    """Return the request's copy of the flavor, and its hints. Raise what its creation would."""
    grown, hints = flavor.grown_to(disk_gb or 0), {SHARE_HINT: tuple(shares)} if shares else {}
    if grown.grown_gb or hints:
        with call.services.database.read() as conn:
            check_shares(conn, call.context.project, hints)
            disk_growth.admit(conn, call.context, call.context.project, count * grown.grown_gb)
    return grown, hints


def _with_way_to_start(busy: Sentence, count: int, longest_wait: int, *, waits: bool) -> Sentence:
    if longest_wait:
        busy = busy.with_fields(remedy="queue", wait=format_duration(longest_wait), unasked=waits)
    return busy.with_fields(remedy="launch_for") if "duration" in busy.fields and count == 1 else busy


def _obstacle(
    call: Call,
    flavor: Flavor,
    image_id: str | None,
    zone: str | None,
    count: int,
    result: DryRunOutcome,
    stated: int | None,
    hints: Hints,
) -> Sentence:
    """Return the sentence of a dry run that has failed."""
    if any(each["code"] == _INVALID for each in result["findings"]):
        return Sentence.of("never.invalid")
    spec = replace(_request(call, flavor, image_id), availability_zone=zone, stated_seconds=stated, hints=hints)
    if (error := _quota_refusal(call, spec, count)) and error.sentence:
        return error.sentence
    if result["placeable"]:
        return Sentence.of("busy.some", fitting=result["placeable"], servers=count)
    return shortages.find(call.services, call.context, [spec], shared=True)[0] or shortages.NO_ROOM


@router.get("/hosts/{host}/doctor", dependencies=[needs("jetbridge:hosts:scan")], **returns(DoctorReport))
def doctor(call: ComputeCall, names: NamesOf, host: str) -> DoctorReport:
    """Run the checks of ``jetbridge doctor`` on a host, and return its findings."""
    result = _call_agent(call, host, "doctor")
    return {
        "host": result["host"],
        "checks": result["checks"],
        "devices": result["devices"],
        "findings": [
            *result["findings"],
            *refusal_findings(call, names, host),
            *flavor_sizes.findings(call.services, host),
        ],
    }


@router.post("/hosts/{host}/network-probe", dependencies=[needs("jetbridge:hosts:scan")], **returns(NetworkProbeView))
def network_probe(call: ComputeCall, host: str) -> NetworkProbeView:
    """Send packets from a scratch port of the routed network, as ``jetbridge doctor --probe`` does.

    Each of `steps` has a `name`, whether it `passed`, and its `result`.
    """
    return {"steps": _call_agent(call, host, "probe_network")["steps"]}


@router.get("/hosts/{host}/record", dependencies=[needs("jetbridge:hosts:scan")], **returns(HostRecording))
def record(call: ComputeCall, host: str) -> HostRecording:
    """Record a host's hardware, so that a simulated fleet can replay it."""
    return {"files": _call_agent(call, host, "record_host")["files"]}


@router.get("/hosts/{host}/hardware", dependencies=[needs("jetbridge:hosts:scan")], **returns(HardwareReport))
def hardware(call: ComputeCall, host: str, server: str | None = None) -> HardwareReport:
    """Describe the devices of `server`, or else the host's GPUs and configured devices, at most 32.

    `functions` has each one's BARs, link, IOMMU group and reset method, and `machine` the board, firmware and CPU.
    `kernel_messages` and the server's `qemu_messages` hold the newest 100 lines each.
    """
    payload = {} if server is None else {"server_uuid": find_server(call.services, call.context, server).uuid}
    result = _call_agent(call, host, "describe_hardware", **payload)
    return {
        "host": host,
        "machine": result["machine"],
        "functions": result["functions"],
        "kernel_messages": result["kernel_messages"],
        "qemu_messages": result["qemu_messages"],
    }


def _call_agent(call: Call, host: str, method: str, **payload: str) -> Payload:
    with call.services.database.read() as conn:
        compute_nodes.of_host(conn, host)
    bus = call.services.bus
    return bus.call(call.context, "compute", method, payload, source="api", server=host, timeout=SCAN_SECONDS)


def try_schedule(
    call: Call,
    flavor: Flavor,
    image_id: str | None,
    count: int,
    zone: str | None,
    stated: int | None = None,
    hints: Hints | None = None,
    *,
    only_shown: bool = False,
) -> DryRunOutcome:
    try:
        spec = _request(call, flavor, image_id)
    except JetbridgeError as error:
        if error.http_status >= 500:
            raise
        fix = unclosed(error.fix) or "correct the flavor or image"
        finding = Finding(_INVALID, ERROR, f"flavor {flavor.name}", unclosed(error.cause), fix)
        return {"placeable": 0, "placements": [], "findings": [finding.to_message()]}
    payload = {
        "spec": request_specs.to_json(replace(spec, availability_zone=zone, stated_seconds=stated, hints=hints or {})),
        "count": count,
        "name_hosts": call.allowed("jetbridge:servers:show:host"),
        "shared": only_shown,
    }
    result = call.services.bus.call(call.context, "scheduler", "dry_run", payload, source="api")
    return {
        "placeable": result["placeable"],
        "placements": result["placements"],
        "findings": [*_quota_findings(call, spec, count), *result["findings"]],
    }


def _request(call: Call, flavor: Flavor, image_id: str | None) -> RequestSpec:
    image = boot_image(call, image_id, flavor) if image_id else None
    return request_for(call, sized_for(flavor, image) if image else flavor, image)


def _quota_refusal(call: Call, spec: RequestSpec, count: int) -> OverQuota | None:
    with call.services.database.read() as conn:
        headroom = call.services.quotas.headroom(conn, call.context.project, call.context.user)
    return resources.refusal(headroom.allowances, demand.of_server(spec, headroom.kinds), count)


def _quota_findings(call: Call, spec: RequestSpec, count: int) -> list[FindingView]:
    if (error := _quota_refusal(call, spec, count)) is None:
        return []
    cause, fix = f"quota exceeded for {error.facts['limits']}", "free some, or ask an admin to raise the limit"
    return [Finding("request.quota", ERROR, f"project {call.context.project}", cause, fix).to_message()]


def find_flavor(call: Call, key: str) -> Flavor:
    with call.services.database.read() as conn:
        visible = flavors.find(conn, is_public=None, project_id=call.context.project_scope, include_disabled=False)
    known = {each.name: each for each in visible} | {each.flavorid: each for each in visible}
    if key not in known:
        near = nearest(key, (each.name for each in visible))
        advice = f"Did you mean {near}?" if near else "See `openstack flavor list`."
        raise NotFound(f"Flavor {key} could not be found. {advice}")
    return known[key]


def _find_image(call: Call, key: str) -> str:
    ids = [each.id for each in call.services.image_catalog.list(call.context) if key in (each.id, each.name)]
    if not ids:
        raise NotFound(noun="Image", key=key)
    if len(ids) > 1 and key not in ids:
        raise Invalid(f"Several images are named {key}. Use an id.")
    return key if key in ids else ids[0]
