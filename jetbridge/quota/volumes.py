"""The quotas on a project's local volumes and snapshots. Cinder has its own."""

from __future__ import annotations

from collections.abc import Sequence

from jetbridge.config.settings import Settings
from jetbridge.config.volume_options import uses_cinder
from jetbridge.db import quotas, volumes
from jetbridge.db.connection import Connection, is_writer
from jetbridge.quota import objects
from jetbridge.quota.checks import Quotas
from jetbridge.quota.resources import (
    GIGABYTES,
    PER_VOLUME_GIGABYTES,
    UNLIMITED,
    VOLUME_RESOURCES,
    VOLUMES,
    Allowance,
    Amounts,
    require,
)


def allowances(conn: Connection, project_id: str) -> list[Allowance]:
    """Return every limit with its use. In a write transaction, lock the project."""
    if is_writer(conn):
        quotas.lock(conn, project_id)
    limits, used = Quotas().limits_for(conn, project_id), volumes.usage(conn, project_id)
    return [Allowance(name, limits.get(name, UNLIMITED), n) for name, n in zip(VOLUME_RESOURCES, used, strict=True)]


def admit_new(conn: Connection, settings: Settings, project_id: str, sizes_gb: Sequence[int]) -> None:
    """Check the volumes that new servers will create. Raises ``OverQuota`` or ``LimitReached``."""
    if sizes_gb and not uses_cinder(settings):
        admit(conn, project_id, {VOLUMES: len(sizes_gb), GIGABYTES: sum(sizes_gb)}, max(sizes_gb))
        objects.VOLUMES.require_room(conn, settings, project_id, len(sizes_gb))


def admit(conn: Connection, project_id: str, added: Amounts, volume_gb: int = 0) -> None:
    """``volume_gb`` is the size of the one volume that is created or extended. Raises ``OverQuota``."""
    limited = allowances(conn, project_id)
    largest = Quotas().limits_for(conn, project_id).get(PER_VOLUME_GIGABYTES, UNLIMITED)
    limited.append(Allowance(PER_VOLUME_GIGABYTES, largest, 0))
    require((each for each in limited if each.limit != UNLIMITED), {**added, PER_VOLUME_GIGABYTES: volume_gb})
