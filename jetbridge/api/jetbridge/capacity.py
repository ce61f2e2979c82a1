"""/jetbridge/v1/capacity: how many more servers of each flavor fit. The response names no host."""

from __future__ import annotations

from collections import Counter

from fastapi import APIRouter

from jetbridge.api import shortages
from jetbridge.api.call import Call, ComputeCall
from jetbridge.api.compute.flavor_request import request_for
from jetbridge.api.jetbridge.access import PREFIX
from jetbridge.api.jetbridge.device_names import DeviceNames
from jetbridge.api.readers import reader_of
from jetbridge.api.results import returns
from jetbridge.db import flavors, lost_devices, queue, request_specs
from jetbridge.db.gpus import gpu_models
from jetbridge.errors import JetbridgeError
from jetbridge.formats.pci_ids import product_name
from jetbridge.model.footprint import releases_on_stop
from jetbridge.model.idle import idle_limit
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.time_limit import limit_seconds
from jetbridge.model.waiting import is_preemptible, longest_wait, wait_seconds
from jetbridge.quota import demand, resources
from jetbridge.quota.checks import Headroom
from jetbridge.sentences.message import from_form
from jetbridge.views.capacity import CapacityList, FlavorCapacity

router = APIRouter(prefix=PREFIX)


@router.get("/capacity", **returns(CapacityList))
def capacity(call: ComputeCall) -> CapacityList:
    """Show how many servers of each of the ``flavors`` the caller can start.

    With ``waits``, a request waits for devices unasked. It can ask to wait for up to ``max_wait_seconds``.
    ``time_limit_seconds`` and ``idle_limit_seconds`` are null without such a limit. A ``preemptible`` server gives up its
    devices when another needs them. ``gpus`` counts those of its ``models`` that are GPUs, vGPUs or accelerators of the
    fleet. ``gpu_vendors`` has their PCI vendor IDs, and is empty if those are not all known. ``gpu_ids`` has VENDOR:PRODUCT
    of each whole card that a server may get, and ``vgpu`` says whether it may get a vGPU.
    """
    with call.services.database.read() as conn:
        project = call.context.project_scope
        visible = flavors.find(conn, is_public=None, project_id=project, include_disabled=False)
        headroom = call.services.quotas.headroom(conn, call.context.project, call.context.user)
        names, gpu_ids = DeviceNames.read(conn), gpu_models(conn)
        moving = [requested_devices(each.spec) for each in queue.moving(conn)]
    views: dict[str, FlavorCapacity] = {}
    specs = []
    for flavor in sorted(visible, key=lambda flavor: flavor.name):
        idle = idle_limit(flavor)
        views[flavor.flavorid] = {
            "id": flavor.flavorid,
            "name": flavor.name,
            "vcpus": flavor.vcpus,
            "memory_mb": flavor.memory_mb,
            "waits": wait_seconds(flavor) > 0,
            "max_wait_seconds": longest_wait(flavor, call.services.settings.queue_max_wait_hours),
            "time_limit_seconds": limit_seconds(flavor),
            "idle_limit_seconds": int(idle.total_seconds()) if idle else None,
            "preemptible": is_preemptible(flavor),
            "releases_on_stop": releases_on_stop(flavor),
            "disk_gb": flavor.root_gb,
            "gpus": {},
            "gpu_vendors": [],
            "gpu_ids": [],
            "vgpu": False,
            "fits": 0,
            "reason": None,
            "devices": {},
            "moving": 0,
            "models": {},
            "limited_by": "flavor",
        }
        try:
            specs.append(request_for(call, flavor))
        except JetbridgeError as error:
            views[flavor.flavorid]["reason"] = error.message
    payload = {"specs": [request_specs.to_json(spec) for spec in specs], "shared": True}
    counted = call.services.bus.call(call.context, "scheduler", "count_capacity", payload, source="api")
    with call.services.database.read() as conn:
        read = reader_of(conn, call.context).read
        reasons = [result["reason"] and read(from_form(result["reason"])) for result in counted["capacity"]]
    for spec, result, reason in zip(specs, counted["capacity"], reasons, strict=True):
        cards = names.cards_of(spec, gpu_ids)
        view = views[spec.flavor.flavorid]
        view.update(
            {
                "fits": result["fits"],
                "reason": reason,
                "limited_by": "hosts",
                "devices": requested_devices(spec),
                "moving": sum(not each.keys().isdisjoint(requested_devices(spec)) for each in moving),
                "models": names.of_spec(spec),
                "gpus": names.gpus_of(spec, gpu_ids),
                "gpu_vendors": cards.vendors,
                "gpu_ids": [":".join(each) for each in cards.ids],
                "vgpu": cards.has_vgpu,
            }
        )
        _limit_to_quota(view, spec, headroom)
    _blame_lost_cards(call, views, specs)
    return {"flavors": list(views.values())}


def _blame_lost_cards(call: Call, views: dict[str, FlavorCapacity], specs: list[RequestSpec]) -> None:
    """The filters name the first thing that ran out, which may be the memory of the server whose card is lost."""
    with call.services.database.read() as conn:
        if not lost_devices.has_lost_card(conn):
            return
    full = {flavor for flavor, view in views.items() if view["limited_by"] == "hosts" and not view["fits"]}
    refused = [spec for spec in specs if spec.flavor.flavorid in full]
    for spec, lack in zip(refused, shortages.find(call.services, call.context, refused, shared=True), strict=True):
        if lack is not None and lack.code in ("unavailable.gpu", "never.no_gpu"):
            views[spec.flavor.flavorid]["reason"] = lack.text()


def _limit_to_quota(view: FlavorCapacity, spec: RequestSpec, headroom: Headroom) -> None:
    per_server = demand.of_server(spec, headroom.kinds)
    allowed = resources.max_fitting_count(headroom.allowances, per_server)
    if allowed is None or allowed > view["fits"]:
        return
    error = resources.refusal(headroom.allowances, per_server)
    view.update({"limited_by": "quota", "fits": allowed, "reason": error.message if error else None})


def requested_devices(spec: RequestSpec) -> dict[str, int]:
    """Count the devices of a request by product name, or else by alias or resource class."""
    devices: Counter[str] = Counter()
    for request in spec.pci_requests:
        ids = {(each.get("vendor_id"), each.get("product_id")) for each in request.spec}
        vendor, product = ids.pop() if len(ids) == 1 else (None, None)
        name = product_name(vendor.lower(), product.lower()) if vendor and product else request.alias_name
        devices[name or "SR-IOV port"] += request.count
    devices.update(demand.of_groups(spec))
    return dict(devices)
