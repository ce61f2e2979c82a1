"""Dataset shares: folders of a host that guests mount."""

from typing import NotRequired

from typing_extensions import TypedDict


class ShareView(TypedDict):
    name: str
    writable: bool
    description: str
    mount_point: str | None
    ties_server: bool
    """Whether a server with this share starts only on its own host, because other hosts may hold other data."""
    available: NotRequired[bool]
    """Of a server's share: whether it is still offered."""
    mount_advice: NotRequired[str]
    """In place of the ``mount_point``, if a server's guest does not mount the share by itself."""


class ShareList(TypedDict):
    shares: list[ShareView]
