"""Limits on the number of stored objects. Unlike quotas, they have defaults and are the same for every project."""

from __future__ import annotations

from collections.abc import Sized
from dataclasses import dataclass

from jetbridge.config.settings import Settings
from jetbridge.db import locks, object_counts, quotas
from jetbridge.db.connection import Connection
from jetbridge.errors import LimitReached


@dataclass(frozen=True)
class ObjectLimit:
    """``option`` is the name in ``[limits]`` and in ``Settings``. A lowered limit refuses only new objects."""

    option: str
    objects: str
    fix: str = "Delete some"

    def admit(self, conn: Connection, settings: Settings, owner: str = "", added: int = 1) -> int:
        """Return how many more objects fit. Raises ``LimitReached`` if fewer than ``added`` do.

        Call it in the transaction that stores them: its lock holds off other creators until the commit.
        """
        if self.option.endswith("_per_project"):
            quotas.lock(conn, owner)
        else:
            locks.acquire(conn, f"{self.option} {owner}")
        return self.require_room(conn, settings, owner, added)

    def require_room(self, conn: Connection, settings: Settings, owner: str, added: int) -> int:
        """Like ``admit``, but without its lock, for a check in advance."""
        remaining = self._maximum(settings) - object_counts.count(conn, self.option, owner)
        if remaining < added:
            raise self._refusal(settings)
        return remaining

    def admit_growth(self, settings: Settings, before: Sized, after: Sized) -> None:
        """Check the items of one object. Raises ``LimitReached``."""
        if len(after) > max(len(before), self._maximum(settings)):
            raise self._refusal(settings)

    def _maximum(self, settings: Settings) -> int:
        return int(getattr(settings, self.option))

    def _refusal(self, settings: Settings) -> LimitReached:
        option = f"[limits]{self.option}"
        return LimitReached(objects=self.objects, limit=self._maximum(settings), fix=self.fix, option=option)


SERVERS = ObjectLimit("servers_per_project", "servers in the project")
GROUPS = ObjectLimit("server_groups_per_project", "server groups in the project")
IMAGES = ObjectLimit("images_per_project", "images in the project")
QUEUED_IMAGES = ObjectLimit("queued_images_per_project", "images without data in the project", "Upload or delete some")
PORTS = ObjectLimit("unattached_ports_per_project", "unattached ports in the project")
SECURITY_GROUPS = ObjectLimit("security_groups_per_project", "security groups in the project")
SECURITY_GROUP_RULES = ObjectLimit("security_group_rules_per_project", "security group rules in the project")
ARQS = ObjectLimit("unbound_arqs_per_project", "unbound accelerator requests in the project")
VOLUMES = ObjectLimit("volumes_per_project", "volumes and snapshots in the project")
KEYS = ObjectLimit("key_pairs_per_user", "key pairs of the user")
TOKENS = ObjectLimit("tokens_per_user", "tokens of the user", "Reuse a token, wait until some expire")
TICKETS = ObjectLimit("console_tickets_per_user", "console URLs of the user", "Reuse one, wait until some expire")
FLAVORS = ObjectLimit("max_flavors", "flavors")
AGGREGATES = ObjectLimit("max_aggregates", "aggregates")
NETWORKS = ObjectLimit("max_networks", "networks")
DEVICE_PROFILES = ObjectLimit("max_device_profiles", "device profiles")
FLAVOR_PROPERTIES = ObjectLimit("properties_per_flavor", "extra specs of the flavor", "Unset some")
FLAVOR_PROJECTS = ObjectLimit("projects_per_flavor", "projects with access to the flavor", "Remove some")
AGGREGATE_PROPERTIES = ObjectLimit("properties_per_aggregate", "properties of the aggregate", "Unset some")
