"""Facts about other servers and aggregates that restrict where a server can go. They are read before each decision."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, replace
from functools import cached_property

from jetbridge.model.hardware_version import LATEST
from jetbridge.model.host_platform import HostPlatform
from jetbridge.model.host_state import DeviceClass
from jetbridge.model.server_group import ServerGroup
from jetbridge.model.volume_copy import VolumePlace, VolumeRoom


@dataclass(frozen=True)
class Origin:
    """Where a server with devices comes from. ``host`` is the one on which it has these devices, or had them.

    With ``is_stored``, it exists only as a shelved image, an export, a backup or a lost disk.
    """

    hardware_version: int = LATEST
    has_run: bool = False
    host: str | None = None
    is_stored: bool = False
    has_any_image: bool = False  # a question about a flavor alone, so either firmware may be meant
    is_host_down: bool = False

    @property
    def can_change_firmware(self) -> bool:
        """The change needs a host that can check the disk."""
        return not (self.is_stored or self.is_host_down)


@dataclass(frozen=True)
class DeviceNeed:
    """What a flavor needs of a host for each device of an alias or a resource class, or else of a device profile."""

    vcpus: int
    memory_mb: int
    alias: str | None = None
    resource_class: str | None = None


@dataclass(frozen=True)
class Constraints:
    """``members`` are the group's other servers. ``hosts`` maps them, and the servers named in hints, to their hosts.

    A server has no host before its claim, and two during a move.
    """

    group: ServerGroup | None = None
    members: frozenset[str] = frozenset()
    hosts: Mapping[str, frozenset[str]] = field(default_factory=dict)
    project_has_aggregate: bool = False
    device_classes: frozenset[DeviceClass] = frozenset()  # of all hosts
    withdrawn_shares: frozenset[str] = frozenset()  # requested, but no longer offered to the project by any host
    home_is_down: bool = False  # set only for a start that may move its server
    volumes: tuple[VolumePlace, ...] = ()  # the server's local volumes
    volume_rooms: Mapping[str, VolumeRoom] = field(default_factory=dict)  # by host; read only if it has such volumes
    origin: Origin = Origin()
    has_kept_drives: bool = False  # some host keeps a free drive for the server's project
    tolerated_platforms: frozenset[HostPlatform] = frozenset()  # on these, unusable GPUs are no reason for a refusal
    failed_hosts: frozenset[str] = frozenset()  # chosen last: a server failed there, and then started elsewhere
    device_needs: frozenset[DeviceNeed] = frozenset()  # of all flavors; set only for a start without GPUs

    @property
    def volume_host(self) -> str | None:
        """The host that has most of the server's local volumes."""
        sizes = Counter[str]()
        for each in self.volumes:
            if each.host is not None:
                sizes[each.host] += each.size_gb
        return max(sizes, key=sizes.__getitem__, default=None)

    def volumes_gb_for(self, host: str) -> int:
        """Return the space that the server's local volumes would add to a host."""
        return sum(each.size_gb for each in self.volumes if each.host != host or each.takes_space_anywhere)

    @cached_property
    def members_by_host(self) -> Mapping[str, int]:
        return self.count_by_host(self.members)

    def count_by_host(self, servers: Iterable[str]) -> Mapping[str, int]:
        return Counter(host for server in servers for host in self.hosts.get(server, ()))

    def with_pending(self, pending: Mapping[str, str]) -> Constraints:
        """Also count servers that were sent to a host and have not claimed it yet."""
        sent = {server: self.hosts[server] | {host} for server, host in pending.items() if server in self.hosts}
        return replace(self, hosts={**self.hosts, **sent})


UNCONSTRAINED = Constraints()
