"""Turns ``init --listen`` into the address to bind, and the names under which clients reach this machine."""

from __future__ import annotations

import ipaddress
import re
import socket
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass

from jetbridge.errors import Invalid
from jetbridge.service.addresses import machine_addresses
from jetbridge.service.http import leads_to

WILDCARDS = ("0.0.0.0", "::")
LOOPBACK = ("localhost", "127.0.0.1", "::1")
_DNS_NAME = re.compile(
    r"(?=.{1,253}$)([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\.)*(?![0-9]+$)[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
)


@dataclass(frozen=True)
class ApiAddresses:
    """How clients reach the API. ``hosts`` are its names and addresses, and invitations use the first."""

    bind: str
    hosts: tuple[str, ...]
    is_guess: bool = False


def resolve_addresses(listen: str, names: Sequence[str], before: str | None) -> ApiAddresses:
    """Choose the bind address and the names for clients. Raises ``Invalid``.

    ``before`` is the host of the present ``[api]public_endpoint``.
    """
    listen, given_names = _host("--listen", listen), [_host("--name", name) for name in names]
    if wildcard := next((name for name in given_names if name in WILDCARDS), None):
        raise Invalid(f"Clients cannot connect to --name {wildcard}. Give this machine's name or address.")
    if not is_address(listen):
        bind = "127.0.0.1" if listen == "localhost" else "::" if _has_ipv6_address(listen) else "0.0.0.0"
        return ApiAddresses(bind, (*given_names, listen))
    if listen not in WILDCARDS:
        if not leads_to(url_of(listen, 443), 443):
            raise Invalid(
                f"--listen {listen} is not a usable address of this machine. `ip address` lists them. If a router"
                f" forwards it to this machine, use --listen 0.0.0.0 --name {listen}"
            )
        return ApiAddresses(listen, (*given_names, listen))
    local_addresses = machine_addresses(ipv6=listen == "::")
    previous_host = (
        [before] if before and before not in LOOPBACK and (before in local_addresses or not is_address(before)) else []
    )
    host_name = [name for name in [socket.gethostname().lower()] if _DNS_NAME.fullmatch(name)]
    if not (hosts := (*given_names, *previous_host, *local_addresses, *host_name)):
        raise Invalid("This machine has no network address. Add --name with the name that clients will use.")
    return ApiAddresses(listen, hosts, is_guess=not given_names)


def url_of(host: str, port: int) -> str:
    return f"https://[{host}]:{port}" if ":" in host else f"https://{host}:{port}"


def _host(option: str, text: str) -> str:
    host = text.lower().removesuffix(".")
    if "%" not in host and is_address(bare := host.removeprefix("[").removesuffix("]")):
        return str(ipaddress.ip_address(bare))
    if not _DNS_NAME.fullmatch(host):
        raise Invalid(
            f"{option} {text!r} is not an IP address or a DNS name. Leave out the scheme, the port (see --port) and"
            " an IPv6 zone."
        )
    return host


def is_address(host: str) -> bool:
    with suppress(ValueError):
        ipaddress.ip_address(host)
        return True
    return False


def _has_ipv6_address(name: str) -> bool:
    with suppress(OSError):
        socket.create_server(("::1", 0), family=socket.AF_INET6).close()  # fails where IPv6 is turned off
        return bool(socket.getaddrinfo(name, None, socket.AF_INET6))
    return False
