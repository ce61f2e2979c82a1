"""The quota on the GiB by which a project's root disks exceed their flavors'.

Flavors are how an administrator bounds disks. So unlike the other quotas, this one allows members nothing until it is set.
"""

from __future__ import annotations

from jetbridge.db import quota_usage, quotas
from jetbridge.db.connection import Connection, is_writer
from jetbridge.errors import Forbidden
from jetbridge.model.context import RequestContext
from jetbridge.policy.engine import allowed
from jetbridge.quota.checks import Quotas
from jetbridge.quota.resources import DISK_GROWTH, UNLIMITED, Allowance, require

WITHOUT_QUOTA = "jetbridge:servers:grow_disk:without_quota"
SUGGESTED_GB = 500


def used_gb(conn: Connection, project_id: str) -> int:
    return sum(quota_usage.grown_disks(conn, project_id).values())


def admit(conn: Connection, context: RequestContext, project_id: str, added_gb: int) -> None:
    """Raises ``Forbidden`` or ``OverQuota``. In a write transaction, lock the project."""
    if added_gb <= 0:
        return
    if is_writer(conn):
        quotas.lock(conn, project_id)
    limit = Quotas().limits_for(conn, project_id).get(DISK_GROWTH)
    if limit is None and not allowed(context, WITHOUT_QUOTA):
        enough = max(used_gb(conn, project_id) + added_gb, SUGGESTED_GB)
        raise Forbidden(
            f"The project has no quota {DISK_GROWTH}, so only an administrator can make a root disk larger than its"
            f" flavor's. Ask one to run `jetbridge allow grow-disk {enough}`."
        )
    if limit not in (None, UNLIMITED):
        require([Allowance(DISK_GROWTH, limit, used_gb(conn, project_id))], {DISK_GROWTH: added_gb})


def admit_again(conn: Connection, project_id: str, grown_gb: int) -> None:
    """Like ``admit``, for the grown disk of a server that is undeleted. Its growth was allowed once."""
    if grown_gb > 0:
        quotas.lock(conn, project_id)
        limit = Quotas().limits_for(conn, project_id).get(DISK_GROWTH)
        if limit not in (None, UNLIMITED):
            require([Allowance(DISK_GROWTH, limit, used_gb(conn, project_id))], {DISK_GROWTH: grown_gb})
