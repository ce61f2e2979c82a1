"""State where Nova's rules differ from Jetbridge's, and what Nova's databases do not reveal."""

from __future__ import annotations

import json
from collections.abc import Iterator
from dataclasses import replace

from jetbridge.db.nova import Row
from jetbridge.diagnose.nova.cloud import Node
from jetbridge.diagnose.nova.conf import NovaConf
from jetbridge.diagnose.nova.groups import requested
from jetbridge.diagnose.nova.objects import unwrap
from jetbridge.findings import INFO, WARNING, Finding
from jetbridge.model.request_spec import RequestSpec
from jetbridge.pci.device import DeviceType
from jetbridge.scheduler.filters.aggregate import SCOPE
from jetbridge.scheduler.filters.loader import ALWAYS_APPLIED, IMPLEMENTED
from jetbridge.scheduler.select import PLACEMENT

_FILTER_FAULT_TEXT = "There are not enough hosts available"


def adapt_to_nova_filters(spec: RequestSpec, node: Node) -> RequestSpec:
    """Adapt a request so that Jetbridge's filters decide as Nova's do.

    Nova demands every unscoped extra spec of the aggregates, accepts each architecture that the host can emulate, and
    leaves the zone to Placement.
    """
    specs, image = spec.flavor.extra_specs, dict(spec.image_properties)
    scoped = {SCOPE + key: value for key, value in specs.items() if ":" not in key}
    if image.get("hw_architecture") in {each[0] for each in json.loads(node.row["supported_instances"] or "[]")}:
        del image["hw_architecture"]
    flavor = replace(spec.flavor, extra_specs={**specs, **scoped})
    return replace(spec, flavor=flavor, image_properties=image, availability_zone=None)


def caveats(conf: NovaConf, server: Row, spec: RequestSpec, refused_by: str | None) -> Iterator[Finding]:
    """Yield only the caveats that apply to this request."""
    name, fault = server["display_name"], server["fault"] or ""
    for cause, fix in _differences(conf, spec, refused_by):
        yield Finding("nova.differs", INFO, name, cause, fix)
    for subject in _unchecked(conf, server, spec):
        fix = f"search the log of nova-scheduler for {server['uuid']}"
        yield Finding("nova.unchecked", WARNING, name, f"not checked: {subject}", fix)
    if spec.pci_requests and "PciPassthroughFilter" not in conf.settings.enabled_filters:
        cause = "PciPassthroughFilter is not enabled, so Nova chooses hosts without checking their devices"
        fix = "add it to [filter_scheduler]enabled_filters, or pass the scheduler's nova.conf"
        yield Finding("filter.missing", WARNING, "nova.conf", cause, fix)
    if server["host"]:
        cause = f"the server is on {server['host']}, and its own resources count as used"
        yield Finding("nova.changed", INFO, name, cause, "read the result as that of one more such server")
    elif fault.startswith("No valid host") and (
        not refused_by or (_FILTER_FAULT_TEXT in fault) == (refused_by == PLACEMENT)
    ):
        cause = (
            f"the fault points to {'a filter' if _FILTER_FAULT_TEXT in fault else PLACEMENT}, unlike the present state"
        )
        yield Finding("nova.changed", WARNING, name, cause, "check that nova.conf is the scheduler's, and boot again")


def _differences(conf: NovaConf, spec: RequestSpec, refused_by: str | None) -> Iterator[tuple[str, str]]:
    if "AggregateInstanceExtraSpecsFilter" in conf.settings.enabled_filters:
        for key in sorted(spec.flavor.extra_specs.keys() & {"group_policy", "hide_hypervisor_id"}):
            yield f"Nova demands {key} of the host's aggregates, and Jetbridge does not", "set it on the aggregates too"
    if refused_by:
        return
    if spec.force_host:
        yield "Nova runs no filters on a forced host, and Jetbridge does", "use --host instead of ZONE:HOST"
    if len(spec.pci_requests) > 1:
        cause = "Nova serves device requests in order, so one can take what the next needs; Jetbridge fits them jointly"
        yield cause, "put the narrowest alias first"
    types = {wanted.get("dev_type") for request in spec.pci_requests for wanted in request.spec}
    if DeviceType.PF in types and len(types) > 1:
        cause = "Nova's scheduler counts a PF and its own VFs as free together, and fails later at the claim"
        yield cause, "use a host with two such cards"
    if spec.numa_topology and spec.pci_requests:
        cause = "Nova applies the NUMA policy before the device type, so it can refuse a host that passes here"
        yield cause, "set device_type in the alias"
    if spec.numa_topology and any(cell.page_request in ("any", "large") for cell in spec.numa_topology.cells):
        yield "Nova keeps the page size of the first NUMA node that it tries", "name a size in hw:mem_page_size"


def _unchecked(conf: NovaConf, server: Row, spec: RequestSpec) -> Iterator[str]:
    yield from (name for name in conf.settings.enabled_filters if name and name not in {*IMPLEMENTED, *ALWAYS_APPLIED})
    for option in ("image_metadata_prefilter", "query_placement_for_routed_network_aggregates"):
        if conf.enabled("scheduler", option):
            yield f"[scheduler]{option}"
    for key in ("accel:device_profile", "hw:mem_encryption", "hw:pmem", "hw:ephemeral_encryption"):
        if requested(spec, key):
            yield f"the resources that {key} requests"
    if any(request.from_port for request in spec.pci_requests):
        yield "the bandwidth and NUMA affinity of the ports' networks, which Nova does not store"
    if (count := unwrap(server["spec"]).get("num_instances", 1)) > 1:
        yield f"whether all {count} servers of the request fit together"
