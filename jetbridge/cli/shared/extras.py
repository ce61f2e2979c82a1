"""Refuses work on this machine if only the small client is installed."""

from __future__ import annotations

from importlib.util import find_spec

from jetbridge.cli.shared.failures import USAGE, CliError

_SERVICE_LIBRARIES = ("fastapi", "os_vif", "placement")


def has_service() -> bool:
    return all(map(find_spec, _SERVICE_LIBRARIES))


def require_service(what: str) -> None:
    """Raise ``CliError`` if the service's libraries are not installed."""
    if not has_service():
        raise CliError(
            f"{what} needs the whole of Jetbridge, and this is only its client. An admin can run it on the service's"
            " machine. To run it for this computer, install Jetbridge on Linux: from its Debian package, or with"
            " `pip install .` in its source folder",
            USAGE,
        )
