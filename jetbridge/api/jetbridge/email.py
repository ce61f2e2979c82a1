"""/jetbridge/v1/email: the caller's address for notices."""

from __future__ import annotations

from fastapi import APIRouter

from jetbridge.api.call import ContextOf, ServicesOf
from jetbridge.api.fields import Body, Line
from jetbridge.api.identity.routes import PrincipalOf
from jetbridge.api.jetbridge.access import PREFIX
from jetbridge.api.policy import needs
from jetbridge.api.results import returns
from jetbridge.db import channels, mailboxes
from jetbridge.db.clock import utcnow
from jetbridge.model.sending import MAIL
from jetbridge.sending.addresses import Address, awaits_code
from jetbridge.views.notices import EmailResult, EmailView

UPDATE = "jetbridge:email:update"


class NewAddress(Body):
    address: Line


class Confirmation(Body):
    code: Line


class MailSwitch(Body):
    enabled: bool


router = APIRouter(prefix=f"{PREFIX}/email")


@router.get("", dependencies=[needs("jetbridge:email:show")], **returns(EmailResult))
def show(services: ServicesOf, context: ContextOf) -> EmailResult:
    """Show your confirmed ``address``, whether mail to it is ``enabled``, and an ``unconfirmed`` one.

    ``available`` is false until an admin has set up mail.
    """
    with services.database.read() as conn:
        mailbox, available = mailboxes.get(conn, context.user), channels.find(conn, MAIL) is not None
    unconfirmed = mailbox.unconfirmed if awaits_code(mailbox, utcnow()) else None
    view: EmailView = {
        "available": available,
        "address": mailbox.address,
        "enabled": mailbox.enabled,
        "unconfirmed": unconfirmed,
    }
    return {"email": view}


@router.put("", dependencies=[needs(UPDATE)], **returns(EmailResult))
def request(body: NewAddress, services: ServicesOf, context: ContextOf, caller: PrincipalOf) -> EmailResult:
    """Send a confirmation code to an ``address``. Your confirmed one stays in use meanwhile."""
    Address(services.database, context).request(body.address, caller.user_name)
    return show(services, context)


@router.post("/confirm", dependencies=[needs(UPDATE)], **returns(EmailResult))
def confirm(body: Confirmation, services: ServicesOf, context: ContextOf) -> EmailResult:
    """Confirm your new address with its ``code``, and turn mail on."""
    Address(services.database, context).confirm(body.code)
    return show(services, context)


@router.patch("", dependencies=[needs(UPDATE)], **returns(EmailResult))
def switch(body: MailSwitch, services: ServicesOf, context: ContextOf) -> EmailResult:
    """Turn your mail on or off."""
    Address(services.database, context).switch(body.enabled)
    return show(services, context)


@router.delete("", dependencies=[needs(UPDATE)], **returns(EmailResult))
def remove(services: ServicesOf, context: ContextOf) -> EmailResult:
    """Delete your address."""
    Address(services.database, context).remove()
    return show(services, context)
