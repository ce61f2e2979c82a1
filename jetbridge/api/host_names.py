"""Removes host names from text that was written without knowing its reader.

That is a stored fault, or text that quotes libvirt, Placement or an agent. A refusal that the API words itself leaves
the name out instead: see ``model/refusals.py``.
"""

from __future__ import annotations

import logging
import re
from collections.abc import Collection, Iterable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import replace
from http import HTTPStatus

from jetbridge.api.admin_commands import hide_admin_commands
from jetbridge.db import compute_nodes, faults
from jetbridge.db.connection import Connection
from jetbridge.errors import JetbridgeError
from jetbridge.model.context import RequestContext
from jetbridge.model.server import FULL_DISK, Server
from jetbridge.policy import engine as policy_engine

logger = logging.getLogger(__name__)

SHOW_HOST = "jetbridge:servers:show:host"
HIDDEN = "(hidden)"
_WORD = re.compile(r"[\w-]+(?:\.[\w-]+)*")


def redact_hosts(hosts: Collection[str | None], text: str) -> str:
    return _WORD.sub(lambda word: HIDDEN if word[0] in hosts else word[0], text)


def hidden_hosts(conn: Connection, context: RequestContext, texts: Iterable[str | None]) -> set[str]:
    """Return the host names in ``texts`` that the caller may not see."""
    words = {word for text in texts for word in _WORD.findall(text or "")}
    if not words or policy_engine.allowed(context, SHOW_HOST):
        return set()
    return compute_nodes.names_among(conn, words)


def visible_faults(conn: Connection, context: RequestContext, servers: Sequence[Server]) -> dict[str, faults.Fault]:
    """Return the newest fault of each server, as the caller may see it. A full disk is a fault only while it lasts."""
    found = faults.latest(conn, [server.uuid for server in servers])
    for server in servers:
        if server.paused_on_full_disk:
            code, since = HTTPStatus.INSUFFICIENT_STORAGE.value, server.updated_at or server.created_at
            found[server.uuid] = faults.Fault(server.uuid, code, FULL_DISK, None, server.host, since)
    hosts = hidden_hosts(conn, context, (fault.whole_message for fault in found.values()))

    def shown(text: str) -> str:
        return hide_admin_commands(context, redact_hosts(hosts, text))

    return {
        uuid: replace(
            fault,
            message=faults.shortened(shown(fault.whole_message)),
            details=fault.details and shown(fault.details),
        )
        for uuid, fault in found.items()
    }


@contextmanager
def redact_host_in_errors(context: RequestContext, host: str | None) -> Iterator[None]:
    """Wrap a message to a host's agent. If it fails, only the log names the host."""
    try:
        yield
    except JetbridgeError as error:
        visible = redact_hosts({host}, error.message)
        if visible != error.message and not policy_engine.allowed(context, SHOW_HOST):
            logger.warning("[%s] %s", context.request_id, error.message)
            error.message = visible
        raise
