"""Adds the owners to tables and lists that name servers."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from typing import TYPE_CHECKING, Any

from jetbridge.cli.shared.failures import CliError
from jetbridge.cli.shared.output import cell, print_table

if TYPE_CHECKING:
    from jetbridge.client.api import Client


def _owners(client: Client) -> dict[str, str]:
    """Return the owners' names by server ID, or none if the caller may not list servers."""
    with suppress(CliError):
        return {each["id"]: each["user"] for each in client.servers.list()}
    return {}


def with_owners(client: Client, servers: Mapping[str, str]) -> str:
    """List servers, given their names by ID, as in "train of ann, test of amy"."""
    owners = _owners(client) if servers else {}
    return cell([f"{name} of {owners[uuid]}" if uuid in owners else name for uuid, name in servers.items()] or "")


def print_with_owners(
    client: Client,
    columns: Sequence[str],
    rows: Iterable[Sequence[Any]],
    ids: Sequence[str | None],
    *,
    empty: str,
    optional: Sequence[str] = (),
) -> None:
    """Add OWNER as the last column, given each row's server ID."""
    owners = _owners(client) if any(ids) else {}
    rows = [(*row, owners.get(uuid or "")) for row, uuid in zip(rows, ids, strict=True)]
    print_table((*columns, "OWNER"), rows, empty=empty, optional=optional)
