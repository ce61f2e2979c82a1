"""Where an installation has its files, below a root folder. It imports little, so that short commands can find them."""

from __future__ import annotations

import re
import shlex
from contextlib import suppress
from pathlib import Path

CONFIG = Path("etc/jetbridge/jetbridge.conf")
USERS = CONFIG.with_name("users")
CLOUDS = CONFIG.with_name("clouds.yaml")
TLS = CONFIG.with_name("tls")
KEPT_UNITS = CONFIG.with_name("units")
"""Where `jetbridge uninstall` leaves the units."""
STATE = Path("var/lib/jetbridge")
UNITS = Path("etc/systemd/system")
HOST_UNIT = "jetbridge-compute.service"
NETWORK_UNIT = "jetbridge-network.service"


def installed_state(root: Path, unit_name: str = "jetbridge.service") -> Path | None:
    """Return ``--state-dir`` from the systemd unit or from the copy that `jetbridge uninstall` kept, or else None."""
    state = _unit_option(root, unit_name, "--state-dir")
    return Path(state) if state else None


def installed_port(root: Path) -> str | None:
    return _unit_option(root, "jetbridge.service", "--port")


def _unit_option(root: Path, unit_name: str, flag: str) -> str | None:
    for folder in (UNITS, KEPT_UNITS):
        with suppress(OSError, ValueError):
            unit = (root / folder / unit_name).read_text(encoding="utf-8")
            if option := re.search(rf"^ExecStart=.* {flag}[ =](.+)", unit, re.MULTILINE):
                return shlex.split(option[1])[0].replace("%%", "%")
    return None
