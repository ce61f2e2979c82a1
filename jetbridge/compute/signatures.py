"""Signs the descriptions that are stored on a joined host, so that the host cannot change them unnoticed.

A description is a JSON object. ``scope`` is signed with it, and says where the description is valid.
"""

from __future__ import annotations

import hmac
import json

from jetbridge.compute.host import AgentHost
from jetbridge.db import host_credentials


def signed(host: AgentHost, text: str, scope: str = "") -> str:
    """Return the description to store. Only a joined host's gets a signature."""
    if not host.joined:
        return text
    fields = json.loads(text)
    return json.dumps({**fields, "signature": _signature(host, fields, scope)})


def is_authentic(host: AgentHost, text: str, scope: str = "") -> bool:
    """Return whether the controller wrote this description, or the host is trusted. ``text`` must be a JSON object."""
    if not host.joined:
        return True
    fields = json.loads(text)
    given = str(fields.pop("signature", "")).encode(errors="replace")
    return hmac.compare_digest(given, _signature(host, fields, scope).encode())


def _signature(host: AgentHost, fields: object, scope: str) -> str:
    with host.database.read() as conn:
        return host_credentials.signature(conn, scope + json.dumps(fields))
