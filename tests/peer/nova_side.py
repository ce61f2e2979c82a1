"""Runs in Nova's environment and evaluates queries, one JSON line each, with Nova's released package.

It must not import Jetbridge, and Jetbridge must not import it. A query is ``{"ask": NAME, ...}``. The reply is
``{"answer": ...}`` or ``{"raised": CLASS}``.
"""

# ruff: noqa: BLE001, E402
from __future__ import annotations

import copy
import gc
import itertools
import json
import logging
import os
import statistics
import sys
import time
import uuid
import warnings
from importlib.metadata import version

warnings.filterwarnings("ignore")
os.environ.setdefault("OS_NOVA_DISABLE_EVENTLET_PATCHING", "true")

import nova.conf
from nova import (
    config,  # noqa: F401
    objects,
)
from nova.objects import pci_device_pool
from nova.pci import request as pci_request
from nova.pci import stats, whitelist
from nova.scheduler import host_manager
from nova.scheduler.filters import pci_passthrough_filter
from nova.virt import hardware

CONF = nova.conf.CONF
CONF([], project="nova", default_config_files=[])
objects.register_all()
logging.disable(logging.CRITICAL)


# --- Nova objects -----------------------------------------------------------------------------


def host_topology(cells):
    return objects.NUMATopology(
        cells=[
            objects.NUMACell(
                id=cell["id"],
                cpuset=set(cell["cpus"]),
                pcpuset=set(cell["pinnable"]),
                memory=cell["memory_mb"],
                cpu_usage=cell.get("cpu_usage", 0),
                memory_usage=cell.get("memory_usage_mb", 0),
                pinned_cpus=set(cell.get("pinned", ())),
                siblings=[set(group) for group in cell["siblings"]],
                socket=cell.get("socket"),
                mempages=[
                    objects.NUMAPagesTopology(size_kb=size, total=total, used=used)
                    for size, total, used in cell.get("pages", ())
                ],
                network_metadata=networks_of(cell),
            )
            for cell in cells
        ]
    )


def networks_of(value):
    """Return the networks that a host NUMA node has NICs for, or that a guest is attached to."""
    return objects.NetworkMetadata(physnets=set(value.get("physnets", ())), tunneled=value.get("tunnels", False))


def guest_topology(guest):
    if guest is None:
        return None
    return objects.InstanceNUMATopology(
        cells=[
            objects.InstanceNUMACell(
                id=cell["id"],
                cpuset=set(cell["cpus"]),
                pcpuset=set(cell["pinned_cpus"]),
                memory=cell["memory_mb"],
                pagesize={"small": -1, "large": -2, "any": -3}.get(cell["page_request"], cell["page_request"]),
                cpu_policy=guest["cpu_policy"],
                cpu_thread_policy=guest["thread_policy"],
            )
            for cell in guest["cells"]
        ],
        emulator_threads_policy="isolate" if guest.get("emulator_isolate") else None,
    )


def requests_of(wanted):
    found = []
    for one in wanted:
        fields = {"numa_policy": one["numa_policy"]} if one.get("numa_policy") else {}
        found.append(
            objects.InstancePCIRequest(
                count=one["count"],
                spec=one["spec"],
                alias_name=one["alias_name"],
                request_id=one["request_id"],
                requester_id=one.get("requester_id"),
                **fields,
            )
        )
    return found


def device_of(row):
    fields = {
        key: row.get(key) for key in ("address", "vendor_id", "product_id", "dev_type", "numa_node", "parent_addr")
    }
    return objects.PciDevice(
        compute_node_id=1, dev_id="d", label="l", status="available", request_id=None, extra_info={}, **fields
    )


def pci_stats_of(rows, specs, topology):
    """Build pools from the free devices, with PFs and VFs linked, as Nova's PCI tracker does."""
    device_stats = stats.PciDeviceStats(topology, dev_filter=whitelist.Whitelist(specs))
    devices = [device_of(row) for row in rows]
    known = {device.address: device for device in devices}
    for device in devices:
        device.child_devices = []
    for device in devices:
        device.parent_device = known.get(device.parent_addr)
        if device.parent_device is not None:
            device.parent_device.child_devices.append(device)
    for device, row in zip(devices, rows, strict=True):
        if row.get("free", True):
            device_stats.add_device(device)
    return device_stats


# --- queries ----------------------------------------------------------------------------------


def ask_version():
    return version("nova")


def ask_match(specs, devices):
    """Return the tags of each device's matching device_spec, or None if none matches."""
    device_specs = whitelist.Whitelist(specs)
    found = []
    for device in devices:
        spec = device_specs.get_devspec(device_of(device))
        found.append(None if spec is None else spec.get_tags())
    return found


def ask_alias(aliases, term):
    CONF.set_override("alias", aliases, group="pci")
    for function in vars(pci_request).values():
        getattr(function, "cache_clear", lambda: None)()  # Nova caches the parsed option
    flavor = {"extra_specs": {"pci_passthrough:alias": term}}
    requests = pci_request.get_pci_requests_from_flavor(flavor)
    return [[one.alias_name, one.count, one.spec, one.numa_policy] for one in requests.requests]


def ask_fit(specs, devices, requests, cells, topology):
    """Return whether all requests fit together, and the devices that each request could use on its own."""
    numa = host_topology(topology)
    chosen = None
    if cells is not None:
        chosen = [objects.InstanceNUMACell(id=cell, cpuset=set(), pcpuset=set(), memory=1) for cell in cells]
    candidates_per_request = []
    for request in requests_of(requests):
        device_stats = pci_stats_of(devices, specs, numa)
        pools = device_stats._filter_pools(device_stats.pools, request, chosen, [])
        candidates_per_request.append(
            None if pools is None else sorted(device.address for pool in pools for device in pool["devices"])
        )
    try:
        taken = pci_stats_of(devices, specs, numa).consume_requests(requests_of(requests), chosen)
    except nova.exception.PciDeviceRequestFailed:
        taken = None
    return {"fits": taken is not None, "alone": candidates_per_request}


def ask_numa(host, guest, specs, devices, requests, limits):
    """Return whether a guest and its devices fit on the host's NUMA nodes."""
    topology = host_topology(host)
    device_stats = pci_stats_of(devices, specs, topology)
    bounds = None
    if limits:
        bounds = objects.NUMATopologyLimits(
            cpu_allocation_ratio=limits[0], ram_allocation_ratio=limits[1], network_metadata=networks_of(guest)
        )
    fitted = hardware.numa_fit_instance_to_host(
        topology, guest_topology(guest), None, limits=bounds, pci_requests=requests_of(requests), pci_stats=device_stats
    )
    return bool(fitted)


# --- benchmarks -------------------------------------------------------------------------------


def _cpu(work, repeat):
    """Return the median CPU time of ``work``, in seconds."""
    taken = []
    for _ in range(repeat):
        gc.collect()
        start = time.process_time()
        work()
        taken.append(time.process_time() - start)
    return statistics.median(taken)


def time_filter_pass(states, requests, repeat):
    """Time one pass of PciPassthroughFilter over hosts given as ``[pools, cells]``."""
    hosts = []
    for number, (pools, cells) in enumerate(states):
        device_stats = stats.PciDeviceStats(
            host_topology(cells), stats=pci_device_pool.from_pci_stats(copy.deepcopy(pools))
        )
        host = host_manager.HostState(f"h{number}", f"h{number}", "cell1")
        host.pci_stats, host.numa_topology = device_stats, device_stats.numa_topology
        hosts.append(host)
    spec = objects.RequestSpec(
        pci_requests=objects.InstancePCIRequests(instance_uuid=str(uuid.uuid4()), requests=requests_of(requests)),
        numa_topology=None,
        flavor=objects.Flavor(extra_specs={}),
        instance_uuid=str(uuid.uuid4()),
    )
    pci_filter = pci_passthrough_filter.PciPassthroughFilter()
    passed = []

    def once():
        for host in hosts:
            host.allocation_candidates = [{"allocations": {}, "mappings": {}}]
        passed[:] = list(pci_filter.filter_all(hosts, spec))

    return {"seconds": _cpu(once, repeat), "passed": len(passed)}


def time_pools(specs, devices):
    rows = [device_of(row) for row in devices]
    created = []

    def once():
        device_stats = stats.PciDeviceStats(objects.NUMATopology(cells=[]), dev_filter=whitelist.Whitelist(specs))
        for row in rows:
            device_stats.add_device(row)
        created[:] = [len(device_stats.pools)]

    return {"seconds": _cpu(once, 1), "pools": created[0]}


def time_numa(host, guest, specs, devices, requests, repeat):
    topology = host_topology(host)
    device_stats = pci_stats_of(devices, specs, topology)
    wanted, requested, fitted = guest_topology(guest), requests_of(requests), []

    def once():
        fitted[:] = [
            hardware.numa_fit_instance_to_host(
                topology, copy.deepcopy(wanted), None, limits=None, pci_requests=requested, pci_stats=device_stats
            )
        ]

    return {"seconds": _cpu(once, repeat), "fits": bool(fitted[0])}


def time_claim(specs, devices, requests, repeat):
    """Time claiming devices from the pools and releasing them."""
    device_stats = pci_stats_of(devices, specs, objects.NUMATopology(cells=[]))
    requested = requests_of(requests)

    def once():
        for _ in range(repeat):
            for device in device_stats.consume_requests(requested, None):
                device_stats.add_device(device)

    return {"seconds": _cpu(once, 5) / repeat}


def ask_keys():
    """Return every flavor key and image property, with its values where Nova lists them."""
    from nova.api.validation.extra_specs import validators

    validators.load_validators()
    properties = objects.ImageMetaProps
    image = {name: getattr(field, "valid_values", ()) for name, field in properties.fields.items()}
    return {
        "flavor": {name: each.value.get("enum", ()) for name, each in validators.VALIDATORS.items()},
        "image": {**image, **dict.fromkeys(properties._legacy_property_map, ())},
    }


def ask_guest_settings(vcpus, specs, properties):
    flavor = objects.Flavor(name="flavor", vcpus=vcpus, memory_mb=4096, extra_specs=specs)
    image = objects.ImageMeta.from_dict({"name": "image", "properties": properties})
    shape = hardware.get_best_cpu_topology(flavor, image)
    realtime = sorted(hardware.get_realtime_cpu_constraint(flavor, image) or ())
    return {
        "topology": [shape.sockets, shape.cores, shape.threads],
        "serial_ports": hardware.get_number_of_serial_ports(flavor, image),
        "realtime": realtime,
        "locked": bool(hardware.get_locked_memory_constraint(flavor, image) or realtime),
        "pmu": hardware.get_pmu_constraint(flavor, image),
        "tpm": hardware.get_vtpm_constraint(flavor, image),
        "multiqueue": hardware.get_vif_multiqueue_constraint(flavor, image),
        "packed_ring": hardware.get_packed_virtqueue_constraint(flavor, image),
    }


# The query handlers, by name.
QUESTIONS = {
    name: function for name, function in itertools.chain(globals().items()) if name.startswith(("ask_", "time_"))
}


def main():
    replies = os.fdopen(os.dup(1), "w")  # keep stray prints out of the replies
    os.dup2(2, 1)
    for line in sys.stdin:
        query = json.loads(line)
        try:
            result = {"answer": QUESTIONS[query.pop("ask")](**query)}
        except Exception as error:
            result = {"raised": type(error).__name__, "text": str(error)}
        replies.write(json.dumps(result, default=str) + "\n")
        replies.flush()


if __name__ == "__main__":
    main()
