"""Offers a stream of a host's data to the host that copies it. A stream that leaves the machine is encrypted."""

from __future__ import annotations

from collections.abc import Callable

from jetbridge.compute.host import AgentHost
from jetbridge.db import volume_space
from jetbridge.model.network import is_loopback
from jetbridge.rpc import replies
from jetbridge.tls.certificates import new_link_certificate
from jetbridge.tls.pinned import KeyPair

Serve = Callable[[str, KeyPair | None], tuple[int, str]]
"""Opens a one-time port on an address, with TLS if it gets a key. Returns port and secret."""


def offer(host: AgentHost, serve: Serve, *, may_encrypt: bool = True) -> replies.DataEndpoint:
    """Return the fields of a ``Relay``. A joined host's link has its own TLS, so a loopback relay needs none."""
    address = host.settings.console_relay_address
    tls = new_link_certificate() if may_encrypt and not is_loopback(address) else None
    port, secret = serve(address, tls)
    return {"address": address, "port": port, "secret": secret, "certificate": tls.certificate if tls else None}


def has_old_agent(host: AgentHost) -> bool:
    """Return whether the host's agent lacks sparse and encrypted streams."""
    if not host.joined:
        return False
    with host.database.read() as conn:
        return volume_space.folder(conn, host.name).old_agent
