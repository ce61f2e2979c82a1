"""Which kinds of device each host offers, whether or not they are free."""

from __future__ import annotations

from collections.abc import Collection

import sqlalchemy as sa
from sqlalchemy.engine import Connection

from jetbridge.db.batches import batches
from jetbridge.db.tables import accelerators, compute_nodes, pci_devices, vgpu_cards

_KINDS = (
    (pci_devices, pci_devices.c.vendor_id + ":" + pci_devices.c.product_id, pci_devices.c.deleted == 0),
    (vgpu_cards, sa.literal("vGPUs"), vgpu_cards.c.totals != "{}"),
    (accelerators, sa.literal("Cyborg accelerators"), sa.true()),
)


def by_host(conn: Connection, hosts: Collection[str]) -> dict[str, set[str]]:
    """Return ``VENDOR:PRODUCT`` of each host's passthrough devices, and the names of its other device models."""
    found: dict[str, set[str]] = {host: set() for host in hosts}
    for names in batches(sorted(hosts)):
        for table, kind, exists in _KINDS:
            query = sa.select(compute_nodes.c.host, kind).where(
                table.c.compute_node_id == compute_nodes.c.id,
                compute_nodes.c.host.in_(names),
                compute_nodes.c.deleted == 0,
                exists,
            )
            for host, name in conn.execute(query.distinct()):
                found[host].add(name)
    return found
