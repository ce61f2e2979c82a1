"""The fields of a server's view that say whether its guest is ready and its GPUs work, and what else its owner should know."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime
from typing import Any

from jetbridge.api.readers import reader_of
from jetbridge.db import guest_warnings, load, lost_devices, server_gpus
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.formats.pci_ids import product_name
from jetbridge.model.context import RequestContext
from jetbridge.model.guests import gpu_state, kernel_panic, readiness
from jetbridge.model.guests.gpu_report import MAX_SILENCE, ReportedGpu, gpus_in
from jetbridge.model.guests.gpu_state import GpuStatus, HeldGpu
from jetbridge.model.guests.guest_warning import GuestWarning
from jetbridge.model.guests.recipes import RECIPES
from jetbridge.model.job_advice import sparing_job
from jetbridge.model.server import Footprint, PowerState, Server
from jetbridge.views.guests import GuestCause, GuestGpu, GuestState, GuestWarningView


def guest_states(conn: Connection, context: RequestContext, servers: Sequence[Server]) -> dict[str, GuestState]:
    """Return the fields of each server's view that describe its guest."""
    uuids, now = [each.uuid for each in servers], utcnow()
    held, reports = server_gpus.of_servers(conn, uuids), load.stored(conn, uuids)
    stored = _stored_warnings(conn, context, uuids)
    faults = {each.uuid: _faults(context, each, stored.get(each.uuid, ())) for each in servers}
    lost = lost_devices.of_servers(conn, [each for each in servers if held[each.uuid].lost])
    warnings = {
        each.uuid: faults[each.uuid]
        + _warnings(each, stored.get(each.uuid, ()), held[each.uuid].lost, has_advice=each.uuid in lost)
        + readiness.driver_warnings(each, context.project, readiness.recipe_statuses(each, context.project, now))
        for each in servers
    }
    return {
        each.uuid: _state(
            context,
            each,
            held[each.uuid].gpus,
            reports.get(each.uuid),
            faults[each.uuid],
            _views(warnings[each.uuid]),
            now,
        )
        for each in servers
    }


def _state(
    context: RequestContext,
    server: Server,
    held: Sequence[HeldGpu],
    latest: load.Latest | None,
    faults: Sequence[GuestWarning],
    warnings: list[GuestWarningView],
    now: datetime,
) -> GuestState:
    if latest is None or not _is_current(server, latest, now):
        latest = load.Latest(now, now)
    reported = gpus_in(latest.gpu_report) if latest.gpu_report else None
    recipes = readiness.recipe_statuses(server, context.project, now)
    gpus = gpu_state.statuses(server, held, reported, has_load=latest.load.gpu is not None)
    gpus = [readiness.with_driver_recipe(server, each, recipes, latest.sampled_at) for each in gpus]
    worst = gpu_state.worst(gpus) if gpus else None
    compute = readiness.compute(server, recipes, worst)
    gpu_views = [_gpu_view(each, held) for each in gpus]
    ready = readiness.readiness(server, recipes, worst, now, faults)
    return {
        "gpu_state": {"state": worst.state.value, **_cause(worst), "gpus": gpu_views} if worst else None,
        "recipes": [
            {"name": name, "title": RECIPES[name].title, "state": each.state, **_cause(each)}
            for name, each in recipes.items()
        ],
        "readiness": {"state": ready.state, **_cause(ready)},
        "cuda_version": compute.cuda_version,
        "pytorch_install": compute.pytorch_install,
        "guest_warnings": [
            {**each, "message": sparing_job(server, each["code"], each["message"])} for each in warnings
        ],
    }


def _cause(status: readiness.Status[Any] | GpuStatus) -> GuestCause:
    return {"code": status.code, "message": status.message}


def _is_current(server: Server, latest: load.Latest, now: datetime) -> bool:
    """A guest's first sample has no load, and so is valid for no time. Its state line is."""
    is_running = server.power_state is PowerState.RUNNING and server.footprint is Footprint.FULL
    return is_running and now < max(latest.valid_until, latest.sampled_at + MAX_SILENCE)


def _gpu_view(status: GpuStatus, held: Sequence[HeldGpu]) -> GuestGpu:
    gpu = status.gpu
    if isinstance(gpu, ReportedGpu):
        name, address, driver = product_name(gpu.vendor_id, gpu.product_id), gpu.address, gpu.driver
        if len(set(held)) == 1 and held[0].ids is None:  # the guest sees a vGPU under its card's IDs
            name = held[0].name
    else:
        name, address, driver = gpu.name, None, None
    return {
        "product_name": name,
        "guest_address": address,
        "driver": driver,
        "state": status.state.value,
        **_cause(status),
    }


def _faults(context: RequestContext, server: Server, stored: Sequence[GuestWarning]) -> list[GuestWarning]:
    has_panicked = any(each.code == kernel_panic.CODE for each in stored)
    return readiness.guest_faults(server, context.project, has_panicked=has_panicked)


def _warnings(
    server: Server, stored: Sequence[GuestWarning], lost: Sequence[str], *, has_advice: bool
) -> list[GuestWarning]:
    """The sentence of a server with a lost card ``has_advice``, which a warning must not contradict."""
    if server.deleted:
        return []
    lasting = [each for each in stored if server.footprint is Footprint.FULL or not each.while_held]
    lasting = [each for each in lasting if each.code != kernel_panic.CODE]  # it is one of the faults
    return [*lasting, *(_lost_device(address, has_advice) for address in lost)]


def _lost_device(address: str, has_advice: bool) -> GuestWarning:
    message = f"The host no longer has the server's device {address}."
    if not has_advice:
        message = f"The host no longer offers the server's device {address}, so the next start may fail. Tell an administrator."
    return GuestWarning("device-lost", message)


def _stored_warnings(conn: Connection, context: RequestContext, uuids: list[str]) -> dict[str, list[GuestWarning]]:
    read = reader_of(conn, context).read
    return {
        uuid: [warning._replace(message=read(warning.message)) for warning in of_server]
        for uuid, of_server in guest_warnings.of_servers(conn, uuids).items()
    }


def _views(warnings: Sequence[GuestWarning]) -> list[GuestWarningView]:
    return [{"code": warning.code, "message": warning.message} for warning in warnings]
