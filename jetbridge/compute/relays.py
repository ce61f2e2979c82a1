"""Offers a stream of a host's data to the host that copies it. A stream that leaves the machine is encrypted."""

from __future__ import annotations

from collections.abc import Callable

from jetbridge.compute.host import AgentHost
from jetbridge.model.network import is_loopback
from jetbridge.rpc import replies
from jetbridge.tls.certificates import new_link_certificate
from jetbridge.tls.pinned import KeyPair

Serve = Callable[[str, KeyPair | None], tuple[int, str]]
"""Opens a one-time port on an address, with TLS if it gets a key. Returns port and secret."""


def offer(host: AgentHost, serve: Serve) -> replies.DataEndpoint:
    """Return the fields of a ``Relay``. A joined host's link has its own TLS, so a loopback relay needs none."""
    address = host.settings.console_relay_address
    tls = None if is_loopback(address) else new_link_certificate()
    port, secret = serve(address, tls)
    return {"address": address, "port": port, "secret": secret, "certificate": tls.certificate if tls else None}
