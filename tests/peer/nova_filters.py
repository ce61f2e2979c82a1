"""Runs in Nova's environment: applies its filters, prefilters and weighers to hosts and requests given as JSON."""

import json
import uuid
from functools import cache

import nova_side as side

# isort: split
from nova import context, exception, objects
from nova.db.api import api as api_db
from nova.db.api import models
from nova.scheduler import filters, host_manager, request_filter, weights
from nova.scheduler.weights import cpu, disk, ram
from oslo_utils import timeutils

FILTERS = {kind.__name__: kind for kind in filters.all_filters()}
side.CONF.set_override("service_down_time", 10**6)
side.CONF.set_override("connection", "sqlite://", "api_database")
api_db.configure(side.CONF)
models.BASE.metadata.create_all(api_db.get_engine())


def configure(group, options):
    for name, value in options.items():
        side.CONF.set_override(name, value, group)


@cache
def topology_of(text):
    return side.host_topology(json.loads(text))


@cache
def pools_of(text):
    return side.pci_device_pool.from_pci_stats(json.loads(text))


def host_states(hosts, aggregates):
    created = [objects.Aggregate(metadata=metadata) for metadata in aggregates]
    states = []
    for host in hosts:
        state = host_manager.HostState(host["name"], host["name"], "cell1")
        vars(state).update(host["facts"])
        state.aggregates = [created[index] for index in host["aggregates"]]
        state.instances = dict.fromkeys(host["servers"])
        state.service = {"disabled": False, "forced_down": False, "last_seen_up": timeutils.utcnow()}
        if "devices" in host:
            pools, cells = map(json.dumps, host["devices"])
            state.numa_topology = topology_of(cells)
            state.pci_stats = side.stats.PciDeviceStats(state.numa_topology, stats=pools_of(pools))
        states.append(state)
    return states


def spec_of(request):
    group = request["group"]
    return objects.RequestSpec(
        instance_uuid=str(uuid.uuid4()),
        project_id=request["project"],
        flavor=objects.Flavor(vcpus=1, memory_mb=1, root_gb=1, ephemeral_gb=0, swap=0, **request["flavor"]),
        image=objects.ImageMeta(properties=objects.ImageMetaProps.from_dict(request["image"])),
        scheduler_hints=request["hints"],
        instance_group=group and objects.InstanceGroup(policies=[group["policy"]], **group),
        pci_requests=objects.InstancePCIRequests(requests=side.requests_of(request["pci"])),
        numa_topology=None,
        requested_destination=None,
        is_bfv=False,
    )


def ask_passing(names, options, hosts, aggregates, request):
    """Return the hosts that pass each filter."""
    configure("filter_scheduler", options)
    states, spec = host_states(hosts, aggregates), spec_of(request)
    return {name: [state.host for state in FILTERS[name]().filter_all(states, spec)] for name in names}


def ask_prefiltered(options, hosts, aggregates, request):
    """Return the hosts that meet the aggregate constraints which the prefilters would send to Placement."""
    configure("scheduler", options)
    uuids = [str(uuid.uuid4()) for _ in aggregates]
    with api_db.get_engine().begin() as conn:
        table, of_metadata = models.Aggregate.__table__, models.AggregateMetadata.__table__
        conn.execute(of_metadata.delete())
        conn.execute(table.delete())
        for number, (name, metadata) in enumerate(zip(uuids, aggregates, strict=True), 1):
            conn.execute(table.insert().values(id=number, uuid=name, name=name))
            for key, value in metadata.items():
                conn.execute(of_metadata.insert().values(aggregate_id=number, key=key, value=value))
    spec, admin = spec_of(request), context.get_admin_context()
    try:
        request_filter.require_tenant_aggregate(admin, spec)
    except exception.RequestFilterFailed:
        return []
    request_filter.isolate_aggregates(admin, spec)
    wanted = spec.requested_destination or objects.Destination()
    members = {host["name"]: {uuids[index] for index in host["aggregates"]} for host in hosts}
    return [
        name
        for name, own in members.items()
        if all(own & set(any_of.split(",")) for any_of in wanted.aggregates or ())
        and own.isdisjoint(wanted.forbidden_aggregates or ())
    ]


def ask_weights(options, hosts, aggregates, request):
    configure("filter_scheduler", options)
    weighers = [ram.RAMWeigher(), cpu.CPUWeigher(), disk.DiskWeigher()]
    found = weights.HostWeightHandler().get_weighed_objects(weighers, host_states(hosts, aggregates), spec_of(request))
    return {one.obj.host: one.weight for one in found}


def time_filters(names, hosts, aggregates, request, repeat):
    """Time one pass of the filter chain, in which each filter sees only the hosts that passed the previous one."""
    states, spec, handler = host_states(hosts, aggregates), spec_of(request), filters.HostFilterHandler()
    chain, passed = [FILTERS[name]() for name in names], []

    def once():
        for state in states:
            state.allocation_candidates = [{"allocations": {}, "mappings": {}}]
        passed[:] = handler.get_filtered_objects(chain, states, spec)

    return {"seconds": side._cpu(once, repeat), "passed": [state.host for state in passed]}


if __name__ == "__main__":
    side.QUESTIONS.update({one.__name__: one for one in (ask_passing, ask_prefiltered, ask_weights, time_filters)})
    side.main()
