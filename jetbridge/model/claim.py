"""A claim: one server's CPUs, memory, disk and devices on one host."""

from __future__ import annotations

import enum
from dataclasses import dataclass, replace
from datetime import datetime

from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server import Server
from jetbridge.model.small_size import is_small
from jetbridge.numa.topology import GuestTopology


class Role(enum.StrEnum):
    CURRENT = "current"  # the server runs on it
    INCOMING = "incoming"  # the destination of a move
    OUTGOING = "outgoing"  # the source of a move, kept for a revert
    DISCARDED = "released"  # the host must remove the guest and free the devices
    RETAINED = "retained"  # only the disk remains: until the server is deleted, or for an undelete


LIVE_ROLES = (Role.CURRENT, Role.INCOMING, Role.OUTGOING)
"""The roles that count as usage of a host."""


@dataclass(frozen=True)
class Claim:
    """A row of ``claims``.

    ``server`` has this claim's flavor and guest folder, which differ from the server's own during a move.
    ``topology`` is the NUMA topology as fitted to the host. ``keep_disk`` retains the disk when the claim is discarded.
    ``kept_until`` is set by a delete that can be taken back. Only ``db/kept_disks.py`` stores it.
    """

    uuid: str
    server: Server
    role: Role
    host: str
    compute_node_id: int
    spec: RequestSpec
    topology: GuestTopology | None = None
    keep_disk: bool = False
    kept_until: datetime | None = None

    @property
    def live(self) -> bool:
        return self.role in LIVE_ROLES and not self.server.deleted

    @property
    def sized_server(self) -> Server:
        """``server`` with the vCPUs and memory that its guest gets. A small size has fewer than its flavor."""
        return replace(self.server, flavor=self.spec.flavor) if is_small(self.spec) else self.server

    @property
    def consumer(self) -> str:
        """The UUID that holds the claim's allocation in Placement."""
        return self.server.uuid if self.role is Role.CURRENT else self.uuid

    @property
    def overlaps(self) -> bool:
        """Whether the server has another, current claim on this host. This one then holds only what exceeds that."""
        return self.role is not Role.CURRENT and self.server.compute_node_id == self.compute_node_id
