"""Reads where a server comes from, for the scheduler's check of its address space."""

from __future__ import annotations

import sqlalchemy as sa

from jetbridge.db.batches import one_of
from jetbridge.db.codec import decoded
from jetbridge.db.connection import Connection
from jetbridge.db.tables import instances, operations
from jetbridge.model.constraints import Origin
from jetbridge.model.operation import UNFINISHED
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server import VmState
from jetbridge.model.workflow import Details

_i, _b = instances.c, operations.c
_SERVER = (
    sa.select(_i.hardware_version, _i.launched_at, _i.host, _i.flavorid, _i.vm_state, _b.kind, _b.details)
    .outerjoin_from(instances, operations, (_b.instance_uuid == _i.uuid) & one_of(_b.state, UNFINISHED))
    .where(_i.uuid == sa.bindparam("server"), _i.deleted == 0)
)


def of_request(conn: Connection, spec: RequestSpec) -> Origin:
    rows = conn.execute(_SERVER, {"server": spec.instance_uuid}).all()
    if not rows:  # a dry run or a reservation
        return Origin(has_run=True, host=spec.home) if spec.home else Origin(has_any_image=spec.image_ref is None)
    server = rows[0]
    is_import = any(
        row.details and Details.from_stored(decoded(row.details) or {}).imported is not None for row in rows
    )
    is_recovery = any(row.kind == "recovery" for row in rows)
    is_stored = is_import or is_recovery or server.vm_state == VmState.SHELVED_OFFLOADED
    return Origin(
        hardware_version=server.hardware_version,
        has_run=is_stored or server.launched_at is not None,
        host=server.host if server.flavorid == spec.flavor.flavorid else None,
        is_stored=is_stored,
    )
