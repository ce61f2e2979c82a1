"""Lists the GPUs that servers hold, and the devices that their hosts have lost."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass, field

import sqlalchemy as sa
from sqlalchemy.engine import Connection

from jetbridge.db import tables
from jetbridge.db.batches import LookupQuery
from jetbridge.db.codec import decoded
from jetbridge.formats.pci_ids import product_name
from jetbridge.model.accelerator import AcceleratorCondition, AttachType
from jetbridge.model.claim import Role
from jetbridge.model.guests.gpu_state import HeldGpu, is_gpu
from jetbridge.pci.device import Condition

_c, _d, _v, _k = tables.claims.c, tables.pci_devices.c, tables.vgpus.c, tables.vgpu_cards.c
_a, _h, _r = tables.accelerators.c, tables.attach_handles.c, tables.server_arqs.c


def _in_current_claim(claim_uuid: sa.Column[str]) -> sa.ColumnElement[bool]:
    """A server that moves holds devices in two claims, and its guest has those of the current one."""
    return sa.exists().where(_c.uuid == claim_uuid, _c.role == Role.CURRENT.value)


_PCI = LookupQuery(
    sa.select(_d.instance_uuid, _d.address, _d.vendor_id, _d.product_id, _d.condition, _d.extra_info, _d.stale_update)
    .where(_d.deleted == 0, _in_current_claim(_d.claim_uuid))
    .order_by(_d.address),
    _d.instance_uuid,
)
_VGPUS = LookupQuery(
    sa.select(_v.instance_uuid, _v.type, _k.types)
    .outerjoin_from(tables.vgpus, tables.vgpu_cards, (_k.compute_node_id == _v.compute_node_id) & (_k.name == _v.card))
    .where(_in_current_claim(_v.claim_uuid))
    .order_by(_v.id),
    _v.instance_uuid,
)
_ACCELERATORS = LookupQuery(
    sa.select(_r.instance_uuid, _h.address, _h.attach_type, _h.condition, _a.vendor_id, _a.product_id, _a.device_type)
    .where(_h.arq_uuid == _r.arq_uuid, _a.id == _h.accelerator_id, _in_current_claim(_r.claim_uuid))
    .order_by(_r.id),
    _r.instance_uuid,
)
_SERVER, _VENDOR = sa.bindparam("server", type_=sa.String), sa.bindparam("vendor", type_=sa.String)
_IS_BOUND = _r.instance_uuid == _SERVER, _h.arq_uuid == _r.arq_uuid, _a.id == _h.accelerator_id
_HAS_VENDOR = sa.select(
    sa.exists().where(_d.instance_uuid == _SERVER, _d.deleted == 0, _d.vendor_id == _VENDOR)
    | sa.exists().where(*_IS_BOUND, _a.vendor_id == _VENDOR)
)


@dataclass
class Held:
    """``lost`` has the host addresses of devices of any type that are gone, no longer configured, or another card."""

    gpus: list[HeldGpu] = field(default_factory=list)
    lost: list[str] = field(default_factory=list)


def has_vendor(conn: Connection, server_uuid: str, vendor_id: str) -> bool:
    """Return whether any claim of the server has a PCI device or an accelerator of this vendor."""
    return bool(conn.scalar(_HAS_VENDOR, {"server": server_uuid, "vendor": vendor_id}))


def of_servers(conn: Connection, server_uuids: Collection[str]) -> dict[str, Held]:
    """The devices of an external Cyborg are unknown here."""
    uuids = list(server_uuids)
    found = {uuid: Held() for uuid in uuids}
    for row in _PCI.among(conn, uuids):
        ids, latest = (row.vendor_id, row.product_id), decoded(row.stale_update)
        if is_gpu(row.vendor_id, decoded(row.extra_info).get("class", "")):
            found[row.instance_uuid].gpus.append(HeldGpu(product_name(*ids), ids))
        if row.condition == Condition.LOST or (latest and (latest["vendor_id"], latest["product_id"]) != ids):
            found[row.instance_uuid].lost.append(row.address)
    for row in _VGPUS.among(conn, uuids):
        names = {each["type"]: each["name"] for each in decoded(row.types or "[]")}
        found[row.instance_uuid].gpus.append(HeldGpu(names.get(row.type) or row.type, None))
    for row in _ACCELERATORS.among(conn, uuids):
        ids = row.vendor_id, row.product_id
        if row.device_type == "GPU":
            is_whole = row.attach_type == AttachType.PCI
            found[row.instance_uuid].gpus.append(HeldGpu(product_name(*ids), ids if is_whole else None))
        if row.condition == AcceleratorCondition.LOST:
            found[row.instance_uuid].lost.append(row.address)
    return found
