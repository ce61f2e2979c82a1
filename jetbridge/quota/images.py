"""The quota on a project's image storage."""

from __future__ import annotations

from jetbridge.config.settings import Settings
from jetbridge.db import quota_usage, quotas
from jetbridge.db.connection import Connection, is_writer
from jetbridge.quota import objects
from jetbridge.quota.checks import Quotas
from jetbridge.quota.resources import IMAGE_SIZE, UNLIMITED, Allowance, require

MIB = 1 << 20


def used_mib(conn: Connection, project_id: str) -> int:
    return _mib(quota_usage.image_bytes(conn, project_id))


def image_allowance(conn: Connection, project_id: str, image_id: str | None = None) -> Allowance | None:
    """Return the limit with its use, or None if there is no limit. In a write transaction, lock the project.

    The image of a shelved server has no limit, so that a full quota cannot keep devices from being released.
    """
    limit = Quotas().limits_for(conn, project_id).get(IMAGE_SIZE, UNLIMITED)
    if limit == UNLIMITED or (image_id and quota_usage.is_shelved_image(conn, project_id, image_id)):
        return None
    if is_writer(conn):
        quotas.lock(conn, project_id)
    return Allowance(IMAGE_SIZE, limit, used_mib(conn, project_id))


def admit_image(conn: Connection, settings: Settings, project_id: str, image_id: str) -> None:
    """Check the number of images before one is stored, unless it is for a shelve. Raises ``LimitReached``."""
    if not quota_usage.is_shelved_image(conn, project_id, image_id):
        objects.IMAGES.admit(conn, settings, project_id)
        objects.QUEUED_IMAGES.admit(conn, settings, project_id)


def require_space(allowance: Allowance | None, size_bytes: int) -> None:
    """Raises ``OverQuota``."""
    if allowance is not None:
        require([allowance], {IMAGE_SIZE: _mib(size_bytes)})


def _mib(size_bytes: int) -> int:
    return (size_bytes + MIB - 1) // MIB
