"""Finds the name with which a server's owner logs in."""

from __future__ import annotations

from collections.abc import Mapping

from jetbridge.api.services import ApiServices
from jetbridge.db import request_specs
from jetbridge.errors import JetbridgeError
from jetbridge.model.context import RequestContext
from jetbridge.model.guests.login_name import of_name, of_properties
from jetbridge.model.server import Server

_MAX_IMAGES = 4
"""How many snapshots of snapshots are followed to their first image."""


def login_name(services: ApiServices, context: RequestContext, server: Server) -> str | None:
    if server.rescue_image is not None:
        return _of_image(services, context, server.rescue_image, {})
    if server.recipe_report is not None and server.recipe_report.login_name is not None:
        return server.recipe_report.login_name
    with services.database.read() as conn:
        recorded = request_specs.get(conn, server.uuid).image_properties
    return _of_image(services, context, server.image_ref, recorded)


def _of_image(
    services: ApiServices, context: RequestContext, image_id: str | None, recorded: Mapping[str, str]
) -> str | None:
    """Prefer the image's present properties, so that an admin can add one for the servers that exist."""
    by_name = None
    for _ in range(_MAX_IMAGES):
        try:
            image = services.image_catalog.get(context, image_id) if image_id else None
        except JetbridgeError:  # it was deleted, or Glance is down
            break
        if image is None:
            break
        if found := of_properties({**recorded, **image.properties}):
            return found
        by_name, image_id = of_name(image.name) or by_name, image.properties.get("base_image_ref")
    return of_properties(recorded) or by_name
