"""Builds and parses a server's note: the description stored next to its disk, for recovery without the database."""

from __future__ import annotations

from pydantic import TypeAdapter

from jetbridge.db import request_specs
from jetbridge.errors import JetbridgeError
from jetbridge.model.disk import NicNote, ServerNote
from jetbridge.model.footprint import restored
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server import Server
from jetbridge.pci.port import VnicType

_NOTE = TypeAdapter(ServerNote)


def describe(server: Server, spec: RequestSpec) -> ServerNote:
    nics = tuple(
        NicNote(nic.network_id or nic.network, nic.mac) for nic in server.networks if nic.vnic_type is VnicType.NORMAL
    )
    return ServerNote(
        server.uuid,
        server.display_name,
        server.project_id,
        server.user_id,
        request_specs.to_json(restored(spec)),
        server.hostname,
        nics,
    )


def to_text(note: ServerNote) -> str:
    return _NOTE.dump_json(note).decode()


def from_text(text: str) -> ServerNote | None:
    """Return None for a missing or damaged note. Its disk can still be recovered into a named server."""
    try:
        note = _NOTE.validate_json(text)
        request_specs.from_json(note.spec)
    except (ValueError, LookupError, TypeError, AttributeError, JetbridgeError):
        return None
    return note
