"""Finds the flavor that a command's argument names."""

from __future__ import annotations

from typing import TYPE_CHECKING

from jetbridge.cli.shared.failures import NOT_FOUND, CliError
from jetbridge.cli.shared.output import cell

if TYPE_CHECKING:
    from jetbridge.client.api import Client
    from jetbridge.views.flavors import FlavorName


def find_flavor(client: Client, key: str, exit_code: int = NOT_FOUND) -> FlavorName:
    """Return the flavor that has this id, or else this name."""
    found = client.flavors.find(key)
    if found is None:
        raise CliError(f"there is no flavor {cell(key)}. `jetbridge capacity` lists the flavors", exit_code)
    return found
