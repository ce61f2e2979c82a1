"""Dataset shares: named host folders that guests mount through virtiofs."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass

SHARE_HINT = "share"
"""The scheduler hint that requests shares by name. It stays, empty, when a server's last share is removed."""
ALL_PROJECTS = "*"


@dataclass(frozen=True)
class Share:
    """A share as its host offers it. ``projects`` are ids. The folder's path stays on the host."""

    name: str
    projects: tuple[str, ...]
    writable: bool = False
    description: str = ""
    same_on_all_hosts: bool = False


def usable(shares: Iterable[Share], project_id: str) -> dict[str, Share]:
    """Return by name the shares that a project may use. If hosts disagree about one, it counts as read-only."""
    allowed = (share for share in shares if project_id in share.projects or ALL_PROJECTS in share.projects)
    return {share.name: share for share in sorted(allowed, key=lambda each: (each.name, not each.writable))}


def same_everywhere(shares: Iterable[Share]) -> set[str]:
    """Return the names of the shares that every host which offers them has declared the same on all hosts."""
    offers = list(shares)
    local = {share.name for share in offers if not share.same_on_all_hosts}
    return {share.name for share in offers} - local


def requested_shares(hints: Mapping[str, Sequence[str]]) -> tuple[str, ...]:
    return tuple(dict.fromkeys(hints.get(SHARE_HINT, ())))


def mount_point(name: str) -> str:
    """Return the folder in the guest at which cloud-init mounts a share."""
    return f"/shares/{name}"
