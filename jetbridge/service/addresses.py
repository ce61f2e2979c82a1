"""Lists the addresses at which other machines can reach this one."""

from __future__ import annotations

import json
import subprocess
from collections.abc import Sequence
from contextlib import suppress
from typing import Any


def machine_addresses(*, ipv6: bool) -> list[str]:
    """Return the global addresses that are not temporary. Those on the interface of a default route come first."""
    routes = [*_ip("route", "show", "default"), *_ip("-6", "route", "show", "default")]
    return ordered_addresses(_ip("address", "show", "up"), [route.get("dev") for route in routes], ipv6=ipv6)


def ordered_addresses(interfaces: Sequence[Any], default_route_interfaces: Sequence[str], *, ipv6: bool) -> list[str]:
    found = [
        (interface.get("ifname") not in default_route_interfaces, address["family"] != "inet", address["local"])
        for interface in interfaces
        for address in interface.get("addr_info", ())
        if address.get("scope") == "global" and not address.get("temporary") and (ipv6 or address["family"] == "inet")
    ]
    return [address for *_, address in sorted(found, key=lambda each: each[:2])]


def _ip(*arguments: str) -> Any:
    with suppress(OSError, ValueError):
        return json.loads(subprocess.run(["ip", "-json", *arguments], capture_output=True, check=False).stdout)
    return []
