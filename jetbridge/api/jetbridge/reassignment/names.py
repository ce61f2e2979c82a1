"""Finds a name for a server that joins a project. Pure."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import count

from jetbridge.model.networks.guest_names import Naming, default_hostname, label_of, takes_name
from jetbridge.model.server import Server

_NAME_LENGTH, _OWNER_LENGTH = 40, 16
"""These leave room for a number in the 63 characters of a DNS label."""


def among(server: Server, owner: str, others: Sequence[Server]) -> Server:
    """Return the server with a name and a hostname that take nothing from the others.

    Commands refuse a name that two servers have, and the older port would get the DNS name.
    """
    return next(each for each in _candidates(server, owner) if not any(_clashes(each, other) for other in others))


def _candidates(server: Server, owner: str) -> Iterator[Server]:
    """The hostname stays if it can, because the guest looks itself up by it."""
    yield server
    stem = "-".join(filter(None, (server.display_name[:_NAME_LENGTH], label_of(owner[:_OWNER_LENGTH]))))
    for number in count(1):
        name = stem if number == 1 else f"{stem}-{number}"
        yield replace(server, display_name=name)
        yield replace(server, display_name=name, hostname=default_hostname(name, server.uuid))


def _clashes(server: Server, other: Server) -> bool:
    return server.display_name == other.display_name or takes_name(_naming(server), _naming(other))


def _naming(server: Server) -> Naming:
    return Naming(server.project_id, (server.hostname or "").lower(), label_of(server.display_name))
