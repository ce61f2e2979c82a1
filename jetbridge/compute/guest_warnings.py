"""Records warnings about a guest, so that its server shows them, and logs the new ones.

A topic names the check that finds them. Each run of the check replaces the topic's warnings, so an empty result ends
them. Nothing is written while the result stays the same.
"""

from __future__ import annotations

import logging
from collections.abc import Mapping, Sequence

from jetbridge.compute.host import AgentHost, log_fields
from jetbridge.db import guest_warnings
from jetbridge.model.claim import Claim
from jetbridge.model.context import RequestContext
from jetbridge.model.guests.guest_warning import MAX_CHARACTERS, MAX_PER_TOPIC, GuestWarning
from jetbridge.sentences.message import joined, styled

logger = logging.getLogger(__name__)

DEFINITION = "definition"
"""The topic of the warnings that last until the domain is defined again."""


def record(
    host: AgentHost, context: RequestContext | None, claim: Claim, topic: str, warnings: Sequence[GuestWarning]
) -> None:
    """Replace the topic's warnings about the claim's guest."""
    replace(host, context, claim.server.uuid, claim.uuid, topic, warnings)


def stored(host: AgentHost, claim: Claim, topic: str) -> list[GuestWarning]:
    with host.database.read() as conn:
        return guest_warnings.of_claim(conn, claim.uuid, topic)


def record_for_server(host: AgentHost, server_uuid: str, topic: str, warnings: Sequence[GuestWarning]) -> None:
    """Like ``record``, for the server's current claim. It does nothing if that is not on this host."""
    with host.database.read() as conn:
        claim_uuid = guest_warnings.current_claim(conn, host.name, server_uuid)
    if claim_uuid is not None:
        replace(host, None, server_uuid, claim_uuid, topic, warnings)


def add_until_redefined(host: AgentHost, server_uuid: str, warning: GuestWarning) -> None:
    """Add a warning that the next definition ends. It replaces one with the same code."""
    others = [each for each in on_host(host, DEFINITION).get(server_uuid, ()) if each.code != warning.code]
    record_for_server(host, server_uuid, DEFINITION, [*others, warning])


def record_for_host(host: AgentHost, topic: str, found: Mapping[str, Sequence[GuestWarning]]) -> None:
    """Replace the topic's warnings about all guests of the host. ``found`` is by server."""
    before = on_host(host, topic)
    for uuid in sorted(before.keys() | found.keys()):
        warnings = _bounded(found.get(uuid, ()))
        if warnings != before.get(uuid, []):
            record_for_server(host, uuid, topic, warnings)


def on_host(host: AgentHost, topic: str) -> dict[str, list[GuestWarning]]:
    """Return the topic's warnings by server."""
    with host.database.read() as conn:
        return guest_warnings.on_host(conn, host.name, topic)


def replace(
    host: AgentHost,
    context: RequestContext | None,
    server_uuid: str,
    claim_uuid: str,
    topic: str,
    found: Sequence[GuestWarning],
) -> None:
    """Like ``record``, for a caller that has only the claim's UUID."""
    with host.database.read() as conn:
        before = guest_warnings.of_claim(conn, claim_uuid, topic)
    warnings = _bounded(found)
    if warnings == before:
        return
    host.database.write(lambda conn: guest_warnings.replace(conn, claim_uuid, topic, warnings))
    for each in warnings:
        if each not in before:
            logger.warning("Server %s: %s", server_uuid, each.message, extra=log_fields(context, server_uuid))


def _bounded(warnings: Sequence[GuestWarning]) -> list[GuestWarning]:
    """Drop repetitions, and the characters that a database or a terminal would not take as text."""

    def printable(text: str) -> str:
        return styled("printable", joined("", [text], MAX_CHARACTERS))

    unique = dict.fromkeys(each._replace(message=printable(each.message)) for each in warnings)
    return list(unique)[:MAX_PER_TOPIC]
