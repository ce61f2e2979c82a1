"""Lists the flavors that the caller could reserve at some time, and how many servers of each."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace

from jetbridge.api.call import Call
from jetbridge.api.compute.flavor_request import request_for
from jetbridge.api.jetbridge.device_names import DeviceNames
from jetbridge.db import flavors, request_specs
from jetbridge.errors import JetbridgeError
from jetbridge.model.waiting import is_preemptible
from jetbridge.quota import demand
from jetbridge.quota.resources import max_fitting_count
from jetbridge.views.console import ReservableFlavor


def reservable_flavors(call: Call) -> list[ReservableFlavor]:
    services, context = call.services, call.context
    with services.database.read() as conn:
        visible = flavors.find(conn, is_public=None, project_id=context.project_scope, include_disabled=False)
        headroom = services.quotas.headroom(conn, context.project, context.user)
        names = DeviceNames.read(conn)
    specs = []
    for flavor in sorted(visible, key=lambda flavor: flavor.name):
        with suppress(JetbridgeError):  # no server of it could start
            spec = request_for(call, flavor)
            if names.of_spec(spec) and not is_preemptible(flavor):
                specs.append(spec)
    payload = {"specs": [request_specs.to_json(spec) for spec in specs], "shared": True}
    counts = services.bus.call(context, "scheduler", "count_reservable", payload, source="api")["capacity"]
    # What counts against a quota today may have ended by the reservation's start.
    limits = [replace(allowance, used=0) for allowance in headroom.allowances]
    offers: list[ReservableFlavor] = []
    for spec, count in zip(specs, counts, strict=True):
        in_quota = max_fitting_count(limits, demand.of_server(spec, headroom.kinds))
        most = count["fits"] if in_quota is None else min(count["fits"], in_quota)
        flavor = spec.flavor
        if most:
            offers.append(
                {
                    "id": flavor.flavorid,
                    "name": flavor.name,
                    "models": names.of_spec(spec),
                    "vcpus": flavor.vcpus,
                    "memory_mb": flavor.memory_mb,
                    "most": most,
                }
            )
    return offers
