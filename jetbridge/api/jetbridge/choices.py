"""/jetbridge/v1/choices: whether members may extend turns, grow disks, reserve, and see other projects' names."""

from __future__ import annotations

import logging

from fastapi import APIRouter
from pydantic import StrictBool

from jetbridge.api.call import ComputeCall, ServicesOf
from jetbridge.api.compute.quota_sets import QuotaLimit
from jetbridge.api.fields import Body, Line
from jetbridge.api.jetbridge.access import PREFIX
from jetbridge.api.policy import needs
from jetbridge.api.results import returns
from jetbridge.db import choices, quotas
from jetbridge.db.choices import Choice
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict, Invalid
from jetbridge.model.time_limit import DURATION_SYNTAX, format_duration, parse_duration
from jetbridge.quota.resources import DISK_GROWTH
from jetbridge.views.choices import ChoicesView

logger = logging.getLogger(__name__)

router = APIRouter(prefix=PREFIX)


class ChoiceChanges(Body):
    extend: Line | None = None
    grow_disk: QuotaLimit | None = None
    reserve: StrictBool = False
    names: StrictBool = False


@router.get("/choices", dependencies=[needs("jetbridge:choices:show")], **returns(ChoicesView))
def show(services: ServicesOf) -> ChoicesView:
    """Show what an admin has allowed members."""
    configured = services.settings.reservations_enabled
    with services.database.read() as conn:
        seconds = choices.extension_seconds(conn)
        return {
            "extend": format_duration(seconds) if seconds else None,
            "grow_disk": quotas.defaults(conn).get(DISK_GROWTH),
            "reserve": choices.allows_reservations(conn, configured),
            "reserve_is_configured": configured is not None,
            "names": choices.shows_names(conn),
        }


@router.patch("/choices", dependencies=[needs("jetbridge:choices:update")], **returns(ChoicesView))
def update(body: ChoiceChanges, call: ComputeCall) -> ChoicesView:
    """Change what members may do, at once. An omitted field stays, and null takes back ``extend`` or ``grow_disk``.

    A ``reserve`` that contradicts ``[reservations]enabled`` is refused.
    """
    given, configured = body.model_dump(exclude_unset=True), call.services.settings.reservations_enabled
    seconds = None if body.extend is None else parse_duration(body.extend)
    if body.extend is not None and seconds is None:
        raise Invalid(f"Invalid extend {body.extend!r}: write {DURATION_SYNTAX}.")
    if "grow_disk" in given:
        call.require("os_compute_api:os-quota-class-sets:update")
    if "reserve" in given and configured not in (None, body.reserve):
        raise Conflict(
            f"The configuration has [reservations]enabled={str(configured).lower()}, which wins. Remove that line,"
            " restart the services, and try again."
        )

    def write(conn: Connection) -> None:
        if "extend" in given:
            choices.store(conn, Choice.EXTEND, seconds is not None, seconds)
        if "reserve" in given:
            choices.store(conn, Choice.RESERVE, body.reserve)
        if "names" in given:
            choices.store(conn, Choice.NAMES, body.names)
        if "grow_disk" in given:
            quotas.set_defaults(conn, {DISK_GROWTH: body.grow_disk})

    call.services.database.write(write)
    logger.info("User %a changed what members may do: %a", call.context.user, given)
    return show(call.services)
