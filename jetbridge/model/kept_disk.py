"""Decides whether a deleted server's disk is kept for an undelete, and when it must yield. Pure."""

from __future__ import annotations

from dataclasses import dataclass, replace

from jetbridge.model.guests.login_offer import LoginOffer
from jetbridge.model.server import NetworkRequest, Server
from jetbridge.model.space import GIB, Space

DEFAULT_SECONDS = 24 * 3600
NO_ROOM = "its host needs the space"


@dataclass(frozen=True)
class Remains:
    """What a delete takes from a server's record, and an undelete gives back. Each NIC has its port's security groups.

    It holds no secrets: a delete erases user data and passwords from the database at once.
    """

    nics: tuple[NetworkRequest, ...] = ()
    tags: tuple[str, ...] = ()
    login_offer: LoginOffer | None = None
    had_user_data: bool = False
    had_pending_password: bool = False
    had_volumes: bool = False

    @classmethod
    def of(cls, server: Server, nics: tuple[NetworkRequest, ...]) -> Remains:
        offer = server.login_offer
        has_password = offer is not None and offer.is_pending and offer.password_hash is not None
        if offer is not None:
            offer = None if has_password and offer.key is None else replace(offer, password_hash=None)
        has_volumes = any(not volume.delete_on_termination for volume in server.volumes)
        return cls(nics, server.tags, offer, bool(server.user_data), has_password, has_volumes)

    @property
    def warnings(self) -> list[str]:
        texts = {
            "its user data was erased. What that has set up is on the disk, but a rebuild needs it again": self.had_user_data,
            "its guest had not taken the new password yet. Set that again": self.had_pending_password,
            "its volumes were detached. Attach them before you start it, or a guest that mounts them may not boot": self.had_volumes,
        }
        return [text for text, applies in texts.items() if applies]


def why_not_kept(server: Server, keep_seconds: int) -> str | None:
    """Return why a delete of this server cannot be taken back, or None."""
    if not keep_seconds:
        return "this installation keeps no deleted servers"
    if server.launched_at is None:
        return "it has never run"
    if server.host is None:
        return "it is shelved"
    if server.flavor.volume_backed:
        return "it boots from a volume"
    return None


def shortfall(space: Space, needed: int, growth: int, host_disk_gb: int) -> int:
    """Return the bytes that kept disks must free for a copy of ``needed`` bytes, and for guests that may write ``growth``.

    A guest can fill its disk faster than a periodic check would notice, so all that it may write counts as written.
    """
    if space.simulated:
        growth = max(growth - host_disk_gb * GIB, 0)
    return max(needed + growth + space.reserve - space.free, 0)
