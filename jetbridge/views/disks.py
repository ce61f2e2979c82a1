"""The disks that no server uses."""

from typing_extensions import TypedDict


class UnusedDiskView(TypedDict):
    """``kind`` is lost, retained, shelved, image, volume or volume-copy. ``size`` is in bytes.

    ``server`` is the ID of the server that had it, and ``guest`` the state of the domain that is defined on it. Unless it
    is ``verified``, only a joined host says whose it is. ``latest`` marks the disk that was last in use.
    """

    id: str
    kind: str
    host: str | None
    server: str | None
    server_known: bool
    name: str | None
    project_id: str | None
    path: str | None
    size: int | None
    modified: str | None
    guest: str | None
    snapshot_of: str | None
    verified: bool
    latest: bool


class UnusedDiskList(TypedDict):
    """``unreported_hosts`` have not compared their guests with the database since its restore."""

    disks: list[UnusedDiskView]
    down_hosts: list[str]
    unreported_hosts: list[str]


class DiskRecovery(TypedDict):
    """``server`` is null for an image or a volume. ``unverified`` is what only the host says. ``risks`` need consent."""

    disk: str
    kind: str
    host: str | None
    server: str | None
    unverified: list[str]
    risks: list[str]
    warnings: list[str]


class DiscardedDisk(TypedDict):
    disk: str


class SkippedDisk(TypedDict):
    """A disk that may not be the one last in use."""

    disk: str
    host: str | None
