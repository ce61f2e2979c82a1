"""Runs in Nova's environment: takes one flavor through its PCI and NUMA filters, and then through its claim."""

import json
import uuid
from types import SimpleNamespace

import nova_side as side

# isort: split
from nova import context, exception, objects
from nova.compute import claims
from nova.db.main import api as main_db
from nova.db.main import models
from nova.pci import manager
from nova.scheduler import host_manager
from nova.scheduler.filters.numa_topology_filter import NUMATopologyFilter
from nova.scheduler.filters.pci_passthrough_filter import PciPassthroughFilter

side.CONF.set_override("connection", "sqlite://", "database")
main_db.configure(side.CONF)
models.BASE.metadata.create_all(main_db.get_engine())
ADMIN = context.get_admin_context()
FILTERS = (PciPassthroughFilter(), NUMATopologyFilter())


def request_spec(flavor):
    """Build the request as Nova's API does."""
    image = objects.ImageMeta(properties=objects.ImageMetaProps())
    server = str(uuid.uuid4())
    side.pci_request.get_alias_from_config.cache_clear()
    requests = side.pci_request.get_pci_requests_from_flavor(flavor)
    requests.instance_uuid = server
    guest = side.hardware.numa_get_constraints(flavor, image)
    return objects.RequestSpec(
        instance_uuid=server, flavor=flavor, image=image, pci_requests=requests, numa_topology=guest
    )


def host_state(topology, tracker):
    """Build the scheduler's view of a host from the pools that its tracker publishes."""
    state = host_manager.HostState("host", "host", "cell1")
    state.numa_topology = topology
    state.pci_stats = side.stats.PciDeviceStats(topology, stats=tracker.stats.to_device_pools_obj())
    state.cpu_allocation_ratio = side.CONF.initial_cpu_allocation_ratio
    state.ram_allocation_ratio = side.CONF.initial_ram_allocation_ratio
    state.allocation_candidates = [{"allocations": {}, "mappings": {}}]
    return state


def claim(spec, node, tracker, limits):
    """Make the two calls of ``ResourceTracker.instance_claim`` that choose nodes and devices. Return None on failure."""
    server = objects.Instance(uuid=spec.instance_uuid, numa_topology=spec.numa_topology)
    resources = SimpleNamespace(pci_tracker=tracker)  # all that Claim reads of the resource tracker
    try:
        tested = claims.Claim(ADMIN, server, "host", resources, node, spec.pci_requests, limits=limits)
        guest = tested.claimed_numa_topology
        devices = tracker.claim_instance(ADMIN, spec.pci_requests, guest)
    except (exception.ComputeResourcesUnavailable, exception.PciDeviceRequestFailed):
        return None
    addresses = [
        [device.address for device in devices if device.request_id == request.request_id]
        for request in spec.pci_requests.requests
    ]
    return {"nodes": [cell.id for cell in guest.cells] if guest else [], "addresses": addresses}


def ask_outcome(cells, devices, device_spec, alias, flavor):
    """Return whether the filters pass the host, and what the claim then takes."""
    side.CONF.set_override("device_spec", device_spec, "pci")
    side.CONF.set_override("alias", alias, "pci")
    topology = side.host_topology(cells)
    node = objects.ComputeNode(id=1, numa_topology=topology._to_json())
    tracker = manager.PciDevTracker(ADMIN, node)
    tracker.update_devices_from_hypervisor_resources(json.dumps(devices))
    spec, state = request_spec(objects.Flavor(**flavor)), host_state(topology, tracker)
    if not all(each.host_passes(state, spec) for each in FILTERS):
        return {"passed": False, "claimed": None}
    return {"passed": True, "claimed": claim(spec, node, tracker, state.limits)}


if __name__ == "__main__":
    side.QUESTIONS["ask_outcome"] = ask_outcome
    side.main()
