"""Keep a used drive for the project whose data it holds, and spare volumes that someone else's server would delete."""

from __future__ import annotations

import json
from collections.abc import Iterator
from typing import Any

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import short_text

revision = "0089"
down_revision = "0088"
branch_labels = None
depends_on = None

_FREE_DEVICES = """
SELECT n.host, d.compute_node_id, d.address, d.vendor_id, d.product_id, d.serial, d.parent_addr, d.extra_info
FROM pci_devices d JOIN compute_nodes n ON n.id = d.compute_node_id
WHERE d.deleted = 0 AND n.deleted = 0 AND d.instance_uuid IS NULL
"""
_FREE_SSD_ACCELERATORS = """
SELECT n.host, a.compute_node_id, h.address, a.vendor_id, a.product_id, NULL AS serial,
    NULLIF(a.address, h.address) AS parent_addr
FROM attach_handles h JOIN accelerators a ON a.id = h.accelerator_id JOIN compute_nodes n ON n.id = a.compute_node_id
WHERE n.deleted = 0 AND a.device_type = 'SSD' AND h.arq_uuid IS NULL
"""
_HOLDINGS_SINCE_CLEANING = """
SELECT h.instance_uuid, h.project_id FROM device_holdings h
WHERE h.host = :host AND h.device_key = :address
    AND NOT EXISTS (SELECT 1 FROM used_devices u WHERE u.compute_node_id = :compute_node_id AND u.address = :address)
    AND NOT EXISTS (
        SELECT 1 FROM device_cleanings c
        WHERE c.compute_node_id = :compute_node_id AND c.address = :address AND c.state = 'done'
            AND c.started_at >= h.started_at
    )
ORDER BY h.id DESC
"""
_ADD_USE = """
INSERT INTO used_devices
    (compute_node_id, address, vendor_id, product_id, serial, parent_addr, clearance, instance_uuid, project_id)
VALUES (:compute_node_id, :address, :vendor_id, :product_id, :serial, :parent_addr, 'project', :instance_uuid, :project_id)
"""
_KEEP = "UPDATE pci_devices SET kept_for = :project_id WHERE compute_node_id = :compute_node_id AND address = :address"

# Nothing records who has set the flag. A volume that was made with its server has a source, and its owner has set it.
_SPARE_VOLUMES = """
UPDATE block_devices SET delete_on_termination = :no
WHERE source IS NULL AND EXISTS (
    SELECT 1 FROM volumes v, instances i
    WHERE v.id = block_devices.volume_id AND i.uuid = block_devices.instance_uuid AND v.user_id <> i.user_id
)
"""


def upgrade() -> None:
    op.add_column("pci_devices", sa.Column("kept_for", short_text(255)))
    op.add_column("used_devices", sa.Column("project_id", short_text(255)))
    conn = op.get_bind()
    for drive in list(_free_drives(conn)):
        if last_holder := conn.execute(sa.text(_HOLDINGS_SINCE_CLEANING), drive).mappings().first():
            conn.execute(sa.text(_ADD_USE), {**drive, **last_holder})
            conn.execute(sa.text(_KEEP), {**drive, **last_holder})
    conn.execute(sa.text(_SPARE_VOLUMES), {"no": False})


def _free_drives(conn: sa.Connection) -> Iterator[dict[str, Any]]:
    for device in conn.execute(sa.text(_FREE_DEVICES)).mappings().all():
        if str(json.loads(device["extra_info"] or "{}").get("class")).startswith("0x01"):
            yield dict(device)
    yield from map(dict, conn.execute(sa.text(_FREE_SSD_ACCELERATORS)).mappings().all())
