"""/jetbridge/v1/email: the caller's address for notices."""

from __future__ import annotations

from typing import Any

from fastapi import APIRouter

from jetbridge.api.call import ContextOf, ServicesOf
from jetbridge.api.fields import Body, Line
from jetbridge.api.identity.routes import PrincipalOf
from jetbridge.api.jetbridge.access import PREFIX
from jetbridge.api.policy import needs
from jetbridge.db import channels, mailboxes
from jetbridge.db.clock import utcnow
from jetbridge.model.sending import MAIL
from jetbridge.sending.addresses import Address, awaits_code

UPDATE = "jetbridge:email:update"


class NewAddress(Body):
    address: Line


class Confirmation(Body):
    code: Line


class MailSwitch(Body):
    enabled: bool


router = APIRouter(prefix=f"{PREFIX}/email")


@router.get("", dependencies=[needs("jetbridge:email:show")])
def show(services: ServicesOf, context: ContextOf) -> Any:
    """Show your confirmed ``address``, whether mail to it is ``enabled``, and an ``unconfirmed`` one.

    ``available`` is false until an admin has set up mail.
    """
    with services.database.read() as conn:
        mailbox, available = mailboxes.get(conn, context.user), channels.find(conn, MAIL) is not None
    unconfirmed = mailbox.unconfirmed if awaits_code(mailbox, utcnow()) else None
    view = {"available": available, "address": mailbox.address, "enabled": mailbox.enabled, "unconfirmed": unconfirmed}
    return {"email": view}


@router.put("", dependencies=[needs(UPDATE)])
def request(body: NewAddress, services: ServicesOf, context: ContextOf, caller: PrincipalOf) -> Any:
    """Send a confirmation code to an ``address``. Your confirmed one stays in use meanwhile."""
    Address(services.database, context).request(body.address, caller.user_name)
    return show(services, context)


@router.post("/confirm", dependencies=[needs(UPDATE)])
def confirm(body: Confirmation, services: ServicesOf, context: ContextOf) -> Any:
    """Confirm your new address with its ``code``, and turn mail on."""
    Address(services.database, context).confirm(body.code)
    return show(services, context)


@router.patch("", dependencies=[needs(UPDATE)])
def switch(body: MailSwitch, services: ServicesOf, context: ContextOf) -> Any:
    """Turn your mail on or off."""
    Address(services.database, context).switch(body.enabled)
    return show(services, context)


@router.delete("", dependencies=[needs(UPDATE)])
def remove(services: ServicesOf, context: ContextOf) -> Any:
    """Delete your address."""
    Address(services.database, context).remove()
    return show(services, context)
