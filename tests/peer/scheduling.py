"""Hosts and requests in the JSON form that ``nova_filters.py`` reads."""

import json
from pathlib import Path

from jetbridge.model.aggregate import Membership
from jetbridge.pci.request import requests_to_json

NOVA_FILTERS = Path(__file__).with_name("nova_filters.py")


def membership(aggregates, indexes):
    return Membership(frozenset(pair for index in indexes for pair in aggregates[index].items()))


def host_for_nova(state, indexes, spec):
    arch = json.loads(state.hypervisor.cpu_info or "{}").get("arch", "x86_64")
    native = {"x86_64": ["x86_64", "i686"], "aarch64": ["aarch64"]}[arch]
    return {
        "name": state.host,
        "aggregates": indexes,
        "servers": [server for server, hosts in spec.constraints.hosts.items() if state.host in hosts],
        "facts": {
            "cpu_info": state.hypervisor.cpu_info,
            "hypervisor_type": state.hypervisor.type,
            "hypervisor_version": state.hypervisor.version,
            "supported_instances": [[each, kind, "hvm"] for each in native for kind in ("qemu", "kvm")],
            "stats": {},
            "num_instances": state.running_servers,
            "num_io_ops": state.io_ops or 0,
            "vcpus_total": state.vcpus,
            "vcpus_used": state.vcpus_used,
            "cpu_allocation_ratio": state.cpu_allocation_ratio,
            "ram_allocation_ratio": state.ram_allocation_ratio,
            "free_ram_mb": state.memory_mb - state.reserved_memory_mb - state.memory_mb_used,
            "free_disk_mb": 1024 * (state.disk_gb - state.disk_gb_used),
        },
    }


def request_for_nova(spec):
    group, members = spec.constraints.group, sorted(spec.constraints.members)
    return {
        "project": spec.project_id,
        "flavor": {"name": spec.flavor.name, "extra_specs": spec.flavor.extra_specs},
        "image": spec.image_properties,
        "hints": spec.hints,
        "pci": requests_to_json(spec.pci_requests)["requests"],
        "group": group
        and {
            "policy": group.policy,
            "rules": {"max_server_per_host": group.max_server_per_host} if group.max_server_per_host else {},
            "members": members,
            "hosts": [host for member in members for host in spec.constraints.hosts[member]],
        },
    }
