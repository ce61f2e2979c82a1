"""Options for storing and fetching images, and for copying disks between hosts."""

from __future__ import annotations

from dataclasses import dataclass
from pathlib import Path

from oslo_config import types

from jetbridge.config.service_options import ServiceConnection, connection, service_options
from jetbridge.config.setting import UserPath, flag, integer, text

_GLANCE = service_options(
    "glance",
    endpoint="URL of the Image API that hosts download images from: Glance, or http://API-HOST:8774/image. Without it "
    "and auth_url, hosts read [jetbridge]image_dir.",
    example="http://controller:9292",
    project_name="For auth_type password: the service user's project.",
)


@dataclass(frozen=True)
class StorageOptions:
    image_dir: Path | None = text(  # noqa: RUF009
        "[jetbridge]image_dir",
        None,
        "Folder for image files. The default is `images` in the state folder. With services on several machines, "
        "either share this folder or set [glance]endpoint_override.",
        "the path of a folder",
        type=UserPath(),
    )
    glance: ServiceConnection = connection("glance", _GLANCE.values())  # noqa: RUF009
    glance_timeout: int = integer(
        "[glance]timeout", 600, "Seconds without data after which a request to the Image API fails."
    )
    image_cache_keep_seconds: int = integer(
        "[image_cache]remove_unused_original_minimum_age_seconds",
        86400,
        "Seconds that a host keeps a downloaded image after its last use.",
        minimum=3600,
    )
    min_free_disk_mb: int | None = integer(
        "[jetbridge]min_free_disk_mb",
        None,
        "Free space in MiB that uploads and disk copies must leave for guests and the database. Unset: 5% of the file "
        "system, but at most 5 GiB.",
        minimum=0,
        maximum=2**30,
    )
    keep_deleted_seconds: int | None = integer(
        "[jetbridge]keep_deleted_seconds",
        None,
        "Seconds for which a deleted server's disk is kept for `jetbridge undelete`, unless its space is needed. 0 "
        "erases it at once. Unset: a day, but 0 with Keystone.",
        minimum=0,
        maximum=365 * 86400,
    )
    move_on_start: bool = flag(
        "[jetbridge]move_on_start",
        True,
        "Let a start move a released server to another host if its own has no room.",
    )
    max_concurrent_copies: int = integer(
        "[jetbridge]max_concurrent_copies",
        2,
        "A start that moves a server waits while either host takes part in this many copies. Migrations count, but do "
        "not wait.",
        maximum=1000,
    )
    migration_inbound_addr: str = text(
        "[libvirt]migration_inbound_addr",
        "%s",
        "The name or address at which other hosts and the conductors fetch disks and volumes from an agent that uses "
        "the database. Each copy uses TLS and a temporary port. %s stands for the machine's name.",
        "a host name or an IP address",
        type=types.String(regex=r"^[\w%:][\w%:.-]*$"),
    )
