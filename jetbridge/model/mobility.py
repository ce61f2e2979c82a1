"""Decides whether a start may move a released server to another host, and how long its copy would take. Pure.

This module covers the server itself. What depends on the destination is left to the scheduler's filters.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass

from jetbridge.errors import Invalid
from jetbridge.model.backup import BACKUP_KEY
from jetbridge.model.guests import recipes
from jetbridge.model.server import Server
from jetbridge.pci.parsing import lenient_bool, nearest, strict_bool

STAY_KEY = "jetbridge:stay_on_host"
"""The flavor key, and the key in a server's metadata, that keeps every start on the server's own host."""

_PROPERTIES = (STAY_KEY, BACKUP_KEY, recipes.RECIPES_KEY, recipes.LICENCE_KEY)

DEFAULT_COPY_RATE = 100_000_000
"""The bytes per second that are assumed until a copy has been measured. Gigabit Ethernet reaches about that."""

MIN_MEASURED_BYTES = 256 * 1024**2
"""A smaller copy spends most of its time on setup, so it says nothing about the rate."""


@dataclass(frozen=True)
class Measurement:
    """What a host found when a server was released. Sizes are allocated bytes.

    ``image_bytes`` is the image under the root disk. ``manual_edits`` names what an administrator added to the guest.
    """

    disk_bytes: int
    image_bytes: int = 0
    volume_bytes: int = 0
    manual_edits: str | None = None


@dataclass(frozen=True)
class HostStorage:
    """``storage_id`` is equal on hosts that share their guest folders. ``copy_rate`` is in bytes per second."""

    storage_id: str | None = None
    copy_rate: int | None = None


def asks_to_stay(server: Server) -> bool:
    return lenient_bool(server.metadata.get(STAY_KEY, ""))


def check_stay_property(metadata: Mapping[str, str]) -> None:
    """Raise ``Invalid`` for a server property that is meant as one of Jetbridge's switches, but would have no effect."""
    recipes.check_properties(metadata)
    for key, value in metadata.items():
        if key in (STAY_KEY, BACKUP_KEY):
            try:
                strict_bool(value)
            except ValueError:
                raise Invalid(f"The property {key} cannot be {value!r}. Use true or false.") from None
        elif key in _PROPERTIES:
            continue
        elif key.lower().startswith("jetbridge:") and (meant := nearest(key, _PROPERTIES, cutoff=0.85)):
            raise Invalid(f"The property {key} has no effect. Did you mean {meant}?")


def host_data(*, has_drive: bool, writable_shares: Collection[str], manual_edits: str | None) -> str | None:
    """Name the data that a server would leave behind on its host, as a clause that follows "because", or return None.

    Only its owner's or an admin's own request for that server may part them.
    """
    if has_drive:
        return "it has a passed drive, whose data cannot follow it"
    if writable_shares:
        return f"it has the writable share {', '.join(sorted(writable_shares))}, and other hosts may hold other data"
    return f"its guest has {manual_edits}, added by hand" if manual_edits else None


def why_stay(server: Server, *, enabled: bool) -> str | None:
    """Return which setting keeps a start from moving the server, as a clause that follows "because", or None."""
    if asks_to_stay(server):
        return f"it has the property {STAY_KEY}"
    if lenient_bool(server.flavor.extra_specs.get(STAY_KEY, "")):
        return f"its flavor has {STAY_KEY}"
    return None if enabled else "an administrator has turned off [jetbridge]move_on_start"


def copy_seconds(size: Measurement, source: HostStorage, target: HostStorage, *, has_image: bool) -> float:
    """Estimate the time of a copy. ``has_image`` says that the target has the server's image already."""
    is_shared = source.storage_id is not None and source.storage_id == target.storage_id
    disks = 0 if is_shared else size.disk_bytes + (0 if has_image else size.image_bytes)
    rate = min(filter(None, (source.copy_rate, target.copy_rate)), default=DEFAULT_COPY_RATE)
    return (disks + size.volume_bytes) / rate


def may_copy(
    hosts: Collection[str], running: Iterable[Collection[str]], ahead: Sequence[Collection[str]], limit: int
) -> bool:
    """Return whether a copy between ``hosts`` may begin. Each host takes part in at most ``limit`` copies.

    ``running`` has the hosts of each copy in progress, and ``ahead`` those of each older one that waits, oldest first.
    """
    busy = Counter(host for each in running for host in each)
    for each in ahead:
        if all(busy[host] < limit for host in each):
            busy.update(each)
    return all(busy[host] < limit for host in hosts)
