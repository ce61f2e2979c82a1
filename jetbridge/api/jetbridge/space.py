"""The free space of hosts and of the API's own folders, for status, the console and metrics."""

from __future__ import annotations

from pathlib import Path
from typing import Literal, NamedTuple

from jetbridge.api.services import ApiServices
from jetbridge.db import host_space
from jetbridge.db.connection import Connection
from jetbridge.files.space import measure
from jetbridge.model.space import Space
from jetbridge.views.space import SpaceSummary, SpaceView

MAX_LISTED_HOSTS = 10


class FileSystem(NamedTuple):
    """Only guests have a ``host``."""

    use: Literal["guests", "images", "database"]
    host: str
    space: Space


def of_api(services: ApiServices) -> list[FileSystem]:
    """Measure the API's file systems now. A full disk may keep the agents from storing their reports."""
    found = [] if services.glance else [FileSystem("images", "", services.images.space())]
    url = services.database.url
    if url.get_backend_name() == "sqlite" and url.database:
        found.append(FileSystem("database", "", measure(Path(url.database).parent, services.settings.min_free_disk_mb)))
    return found


def of_hosts(conn: Connection) -> list[FileSystem]:
    """Return the hosts' last reports, with the least free space first."""
    found = [FileSystem("guests", host, space) for host, space in host_space.by_host(conn).items()]
    return sorted(found, key=lambda each: (each.space.free - each.space.reserve, each.host))


def summary(services: ApiServices, conn: Connection) -> SpaceSummary:
    """List the API's file systems, and the hosts below their reserve or else the fullest one."""
    hosts = of_hosts(conn)
    low = [each for each in hosts if each.space.is_low]
    listed = [*of_api(services), *(low[:MAX_LISTED_HOSTS] or hosts[:1])]
    return {
        "file_systems": [{"use": each.use, "host": each.host or None, **view(each.space)} for each in listed],
        "low_hosts": len(low),
    }


def view(space: Space) -> SpaceView:
    return {
        "path": space.path,
        "total_bytes": space.total,
        "free_bytes": space.free,
        "reserve_bytes": space.reserve,
        "low": space.is_low,
        "text": str(space),
    }
