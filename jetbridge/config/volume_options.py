"""Options for volumes: the folder of local ones, and the connection to Cinder."""

from __future__ import annotations

from dataclasses import dataclass
from pathlib import Path

from jetbridge.config.service_options import AUTH_TYPE, ServiceConnection, connection, service_options
from jetbridge.config.setting import UserPath, integer, text

GROUP = "cinder"

_CINDER = service_options(
    GROUP,
    endpoint="",
    example="",
    project_name="For auth_type password: the service project, in which the user has the roles admin and "
    "service: it changes the attachments of other projects' volumes.",
)
# These three are checked at the first volume request, so that no [cinder] section keeps a service from starting.
_UNCHECKED = {
    "endpoint_override": text(
        "[cinder]endpoint_override",
        None,
        "URL of Cinder's API. With auth_url it can be left to Keystone's catalog. Without a [cinder] section, volumes "
        "are Jetbridge's own, served under /volume.",
        "a URL such as http://controller:8776/v3",
    ),
    "auth_type": text("[cinder]auth_type", "none", AUTH_TYPE, "none, http_basic or password"),
    "auth_url": text(
        "[cinder]auth_url", None, "Keystone, for auth_type password.", "a URL such as http://controller:5000/v3"
    ),
}


@dataclass(frozen=True)
class VolumeOptions:
    volume_dir: Path | None = text(  # noqa: RUF009
        "[jetbridge]volume_dir",
        None,
        "Folder of this host's volumes. It must exist, and may be on another disk. Without it: `volumes` in the state "
        "folder.",
        "the path of a folder",
        type=UserPath(),
        read_by_agent=True,
    )
    cinder: ServiceConnection = connection(GROUP, (_CINDER | _UNCHECKED).values())  # noqa: RUF009
    cinder_timeout: int = integer("[cinder]timeout", 90, "Seconds after which a request to Cinder fails.")


def uses_cinder(options: VolumeOptions) -> bool:
    """Return whether any option of [cinder] is set. An incomplete section must not fall back to local volumes."""
    return (options.cinder, options.cinder_timeout) != (VolumeOptions.cinder, VolumeOptions.cinder_timeout)
