"""Check requests against quotas.

Each check runs in the transaction that stores the request, under the project's lock. Concurrent requests therefore see
each other, also through several API processes.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field

from jetbridge.db import quota_usage, quotas
from jetbridge.db.connection import Connection, is_writer
from jetbridge.errors import OverQuota
from jetbridge.model.context import RequestContext
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server import Server
from jetbridge.pci.request import PciRequest
from jetbridge.quota import demand
from jetbridge.quota.resources import (
    SERVER_RESOURCES,
    UNLIMITED,
    Allowance,
    Amounts,
    devices_of,
    is_device_class,
    max_fitting_count,
    refusal,
    require,
)
from jetbridge.quota.usage import project_usage

DeviceLimits = Callable[[str], Amounts]
"""Returns a project's limits by resource class, from a source outside Jetbridge."""


@dataclass(frozen=True)
class Headroom:
    """The limits on one user's servers. ``servers`` is the current use by server UUID.

    ``kinds`` has one pool for each kind of PCI device in the fleet, if any device is limited.
    """

    allowances: tuple[Allowance, ...] = ()
    kinds: demand.Kinds = ()
    servers: Mapping[str, Counter[str]] = field(default_factory=dict)


def keep_use(conn: Connection, server: Server, request_id: str) -> None:
    """Count a server with its present use until the request's instance action ends, although that frees its resources."""
    usage = project_usage(conn, server.project_id, quota_usage.device_kinds(conn))
    quota_usage.reserve(conn, server, request_id, usage.servers[server.uuid])


@dataclass(frozen=True)
class Quotas:
    """Every check raises ``OverQuota``."""

    device_limits: DeviceLimits | None = None

    def limits_for(self, conn: Connection, project_id: str) -> dict[str, int]:
        """Return a project's limits. Its own override the external ones, which override the defaults."""
        external = self.device_limits(project_id) if self.device_limits else {}
        return {**quotas.defaults(conn), **external, **quotas.limits(conn, project_id)}

    def headroom(self, conn: Connection, project_id: str, user_id: str) -> Headroom:
        """Return the limits on servers and devices with their use. In a write transaction, lock the project."""
        limits = self._limits(conn, project_id, user_id, lambda name: name in SERVER_RESOURCES or is_device_class(name))
        if not limits:
            return Headroom()
        kinds = quota_usage.device_kinds(conn) if any(is_device_class(name) for _, name in limits) else None
        usage = project_usage(conn, project_id, kinds)
        used = {"project": usage.total(), "user": usage.total(user_id)}
        allowances = (Allowance(name, limit, used[owner][name], owner) for (owner, name), limit in limits.items())
        return Headroom(tuple(allowances), kinds or (), usage.servers)

    def admit(self, conn: Connection, spec: RequestSpec, user_id: str, min_count: int, max_count: int) -> int:
        """Return how many servers of a new request to create: as many as fit, and at least ``min_count``."""
        headroom = self.headroom(conn, spec.project_id, user_id)
        per_server = demand.of_server(spec, headroom.kinds)
        require(headroom.allowances, per_server, min_count)
        fitting = max_fitting_count(headroom.allowances, per_server)
        return max_count if fitting is None else min(fitting, max_count)

    def admit_owner(self, conn: Connection, server: Server, user_id: str, user_name: str) -> None:
        """Check the limits of a server's new owner. The project's use stays the same."""
        headroom = self.headroom(conn, server.project_id, user_id)
        own = [each for each in headroom.allowances if each.owner == "user"]
        if error := refusal(own, headroom.servers.get(server.uuid, Counter())):
            limits = error.facts["limits"]
            message = f"The server exceeds the quota of {user_name} for {limits}. An administrator can raise it."
            raise OverQuota(message, limits=limits)

    def reserve(self, conn: Connection, server: Server, spec: RequestSpec, request_id: str) -> None:
        """Reserve the increase for a resize or unshelve to ``spec``, until the request's instance action ends."""
        self._reserve(conn, server, request_id, lambda held, kinds: demand.of_server(spec, kinds))

    def reserve_move(self, conn: Connection, server: Server, spec: RequestSpec, request_id: str) -> None:
        """Like ``reserve``, for a move to another host, where the server needs a second set of devices."""
        self._reserve(conn, server, request_id, lambda held, kinds: devices_of(held) + demand.of_server(spec, kinds))

    def reserve_port(self, conn: Connection, server: Server, request: PciRequest, request_id: str) -> None:
        """Reserve the device of a port that is being attached, until the request's instance action ends."""
        self._reserve(conn, server, request_id, lambda held, kinds: held + demand.of_pci(request, kinds))

    def _reserve(
        self,
        conn: Connection,
        server: Server,
        request_id: str,
        target: Callable[[Counter[str], demand.Kinds], Counter[str]],
    ) -> None:
        """Check the increase and reserve the new total, which ``target`` computes from the server's current use."""
        headroom = self.headroom(conn, server.project_id, server.user_id)
        held = headroom.servers.get(server.uuid, Counter())
        amounts = target(held, headroom.kinds)
        require(headroom.allowances, amounts - held)
        if is_writer(conn):  # a dry run only checks
            quota_usage.reserve(conn, server, request_id, amounts)

    def check(
        self,
        conn: Connection,
        owner: RequestContext | Server,
        resource: str,
        requested: int,
        count: Callable[[str | None], int] = lambda user_id: 0,
    ) -> None:
        """Check a resource that ``headroom`` omits, such as key pairs.

        ``count`` returns its use by a user, or by the project for None.
        """
        project, user = (owner.project_id, owner.user_id) if isinstance(owner, Server) else (owner.project, owner.user)
        for (level, _), limit in self._limits(conn, project, user, lambda name: name == resource).items():
            require(
                [Allowance(resource, limit, count(user if level == "user" else None), level)], {resource: requested}
            )

    def _limits(
        self, conn: Connection, project_id: str, user_id: str, include: Callable[[str], bool]
    ) -> dict[tuple[str, str], int]:
        """Return the finite limits by owner and resource, and lock the project if there are any."""
        levels = {"project": self.limits_for(conn, project_id), "user": quotas.limits(conn, project_id, user_id)}
        found = {
            (owner, name): limit
            for owner, limits in levels.items()
            for name, limit in sorted(limits.items())
            if limit != UNLIMITED and include(name)
        }
        if found and is_writer(conn):
            quotas.lock(conn, project_id)
        return found
