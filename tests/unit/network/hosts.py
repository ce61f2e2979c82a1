"""Stores the networks that a host reports."""

import uuid

from jetbridge.db import compute_nodes, networks
from jetbridge.db.compute_nodes import ComputeNode
from jetbridge.db.connection import Connection
from jetbridge.db.engine import Database
from jetbridge.db.networks import HostNetwork


def store_host_networks(database: Database, host: str, *found: tuple[str, str]) -> None:
    """Store the networks of ``host`` as its agent would, each as (name, kind)."""

    def write(conn: Connection) -> None:
        node = ComputeNode(
            uuid=str(uuid.uuid5(uuid.NAMESPACE_DNS, host)),
            host=host,
            hypervisor_hostname=host,
            hypervisor_type="QEMU",
            hypervisor_version=9000000,
            vcpus=1,
            memory_mb=1,
            local_gb=1,
            cpu_allocation_ratio=1,
            ram_allocation_ratio=1,
            disk_allocation_ratio=1,
        )
        stored = compute_nodes.upsert(conn, node)
        networks.replace(conn, stored.id, [HostNetwork(name, kind) for name, kind in found])

    database.write(write)
