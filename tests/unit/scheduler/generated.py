"""Random fleets with aggregates, and random requests that use every filter."""

import json
from dataclasses import replace

from jetbridge.model.constraints import Constraints
from jetbridge.model.host_state import Hypervisor
from jetbridge.model.server_group import GroupPolicy, ServerGroup
from tests.peer.scheduling import membership
from tests.unit.scheduler.build import FLAVOR, new_id, spec, state

MULTIPLIERS = [f"{kind}_weight_multiplier" for kind in ("ram", "cpu", "disk")]
METADATA = {
    "gpu": ["t4", "a100", "t4, a100", "T4", "big card"],
    "links": ["1", "4", "2.5,8"],
    "filter_tenant_id": ["p1", "p2", "p1, p3"],
    "filter_tenant_id_2": ["p3", "p2"],
    "instance_type": ["small", "large", "small, large"],
    "os_distro": ["ubuntu", "debian, ubuntu"],
    "hw_machine_type": ["q35", "pc"],
    "max_instances_per_host": ["1", "3", "many"],
    "max_io_ops_per_host": ["0", "2", "1,2"],
    "trait:CUSTOM_A": ["required", "forbidden"],
    "trait:CUSTOM_B": ["required"],
    **{name: ["-1.5", "0", "3"] for name in MULTIPLIERS},
}
TEXTS = ["t4", "big card", "<or> t4 <or> h100", "<in> 10", "<all-in> a 1", "<in>"]
TEXTS += [f"s{operator} t4" for operator in ("==", "!=", "<", "<=", ">", ">=")]
NUMBERS = ["4", *(f"{operator} {n}" for operator in ("=", "==", "!=", ">=", "<=") for n in (1, 4))]
EXTRA_SPECS = {
    "aggregate_instance_extra_specs:gpu": TEXTS,
    "aggregate_instance_extra_specs:links": NUMBERS,
    "gpu": TEXTS,
    "other:gpu": TEXTS,
    "capabilities:cpu_info:vendor": ["Intel", "s!= Intel", "<or> AMD <or> ARM"],
    "capabilities:cpu_info:features": ["<in> avx", "<all-in> aes avx2"],
    "capabilities:cpu_info:topology:cores": NUMBERS,
    "capabilities:cpu_info:absent": ["1"],
    "capabilities:hypervisor_version": [">= 8000000"],
    "capabilities:free_ram_mb": [">= 40000"],
    "capabilities:host": ["h1", "s!= h2"],
    "hypervisor_type": ["QEMU", "xen"],
    "num_instances": NUMBERS,
    "trait:CUSTOM_A": ["required", "forbidden"],
}
IMAGE = {
    "hw_architecture": ["x86_64", "aarch64", "i686", "amd64"],
    "architecture": ["x86_64", "aarch64"],
    "img_hv_type": ["kvm", "qemu", "xen"],
    "hw_vm_mode": ["hvm", "xen"],
    "os_distro": ["ubuntu", "debian", "fedora"],
    "hw_machine_type": ["q35", "pc"],
    "gpu": ["t4"],
    "trait:CUSTOM_B": ["required"],
}


def random_entries(rng, choices, most):
    return {key: rng.choice(choices[key]) for key in rng.sample(sorted(choices), rng.randint(0, most))}


def random_host(rng, number, aggregates):
    """Return a host and the indexes of its aggregates."""
    indexes = rng.sample(range(len(aggregates)), rng.randint(0, 3))
    cpu = {
        "arch": rng.choice(["x86_64", "aarch64"]),
        "vendor": rng.choice(["Intel", "AMD"]),
        "features": rng.sample(["aes", "avx2", "sse"], 2),
        "topology": {"cores": rng.choice([1, 4])},
    }
    made = state(
        f"h{number}",
        number,
        aggregates=membership(aggregates, indexes),
        hypervisor=Hypervisor("QEMU", rng.choice([7002000, 9000000]), json.dumps(cpu)),
        running_servers=rng.randint(0, 4),
        io_ops=rng.randint(0, 3),
        vcpus_used=rng.randint(0, 60),
        memory_mb_used=rng.randint(0, 60000),
        disk_gb_used=rng.randint(0, 900),
    )
    return made, indexes


def random_fleet(rng):
    """Return the aggregates' metadata, the hosts, and the indexes of each host's aggregates."""
    aggregates = [random_entries(rng, METADATA, 4) for _ in range(5)]
    states, indexes = zip(*(random_host(rng, number, aggregates) for number in range(8)), strict=True)
    return aggregates, states, indexes


def random_request(rng, aggregates):
    servers = {new_id(): frozenset(rng.sample(["h0", "h1", "h2"], rng.choice([0, 1, 1]))) for _ in range(5)}
    group = ServerGroup(new_id(), "g", "p1", "u", rng.choice(list(GroupPolicy)), rng.choice([None, 2]))
    project, image = rng.choice(["p1", "p2", "p3", "p4"]), random_entries(rng, IMAGE, 2)
    if "img_hv_type" in image:  # Nova skips a version requirement that stands alone
        image["img_hv_requested_version"] = rng.choice([">=8.0", "<9", ">=7.2,!=9.0.0"])
    named = [tuple(rng.sample(sorted(servers), count)) for count in (1, 2)]
    return spec(
        project_id=project,
        flavor=replace(FLAVOR, name=rng.choice(["small", "large"]), extra_specs=random_entries(rng, EXTRA_SPECS, 2)),
        image_properties=image,
        hints=random_entries(rng, {"same_host": named, "different_host": named}, 1),
        constraints=Constraints(
            rng.choice([None, group]),
            frozenset(rng.sample(sorted(servers), rng.randint(0, 5))),
            servers,
            project_has_aggregate=any(project in metadata.values() for metadata in aggregates),
        ),
    )
