"""The free space of file systems."""

from typing import Literal

from typing_extensions import TypedDict


class SpaceView(TypedDict):
    path: str
    total_bytes: int
    free_bytes: int
    reserve_bytes: int
    low: bool
    """Less than the reserve is free."""
    text: str


class FileSystemView(SpaceView):
    use: Literal["guests", "images", "database"]
    host: str | None
    """Null for the API's own folders."""


class SpaceSummary(TypedDict):
    file_systems: list[FileSystemView]
    """Those of the API, and of the hosts that are low or else the fullest one."""
    low_hosts: int
