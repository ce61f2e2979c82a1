"""Corrects Placement at once when it has allocated a device that the host lacks."""

from __future__ import annotations

import logging
from collections.abc import Callable, Mapping
from typing import Any

from jetbridge.compute.host import AgentHost, log_fields
from jetbridge.errors import JetbridgeError
from jetbridge.model.context import RequestContext
from jetbridge.model.verdict import Selection

logger = logging.getLogger(__name__)

RefreshHost = Callable[[], None]
"""Takes inventory and reports it to Placement at once. Raises ``JetbridgeError`` if the report fails."""


def refresh_excludes_selection(
    host: AgentHost, context: RequestContext, server_uuid: str, selection: Selection, refresh_host: RefreshHost
) -> bool:
    """Report the host again.

    Return whether a chosen provider is now over capacity, so that it will not be chosen again.
    """
    if host.placement is None:
        return False
    client = host.placement.by(host.source, context, server_uuid)
    chosen = sorted({uuid for uuids in selection.providers.values() for uuid in uuids})
    try:
        refresh_host()
        return any(_is_over_capacity(client.inventories(uuid)[1], client.usages(uuid)) for uuid in chosen)
    except JetbridgeError as error:
        logger.warning(
            "Could not report host %s to Placement; will retry: %s",
            host.name,
            error,
            extra=log_fields(context, server_uuid),
        )
        return False


def _is_over_capacity(inventories: Mapping[str, Mapping[str, Any]], used: Mapping[str, int]) -> bool:
    def capacity(name: str) -> float:
        inventory = inventories.get(name)
        if inventory is None:
            return 0
        return float((inventory["total"] - inventory["reserved"]) * inventory["allocation_ratio"])

    return any(amount > capacity(name) for name, amount in used.items())
