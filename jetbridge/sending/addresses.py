"""Lets a user give an e-mail address, confirm it with a code, and turn mail off."""

from __future__ import annotations

import hmac
import math
import secrets
from collections.abc import Callable
from dataclasses import replace
from datetime import datetime, timedelta

from jetbridge import limits
from jetbridge.db import channels, mailboxes
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.db.engine import Database
from jetbridge.errors import Conflict, Invalid, JetbridgeError, LimitReached, ServiceUnavailable
from jetbridge.identity.overrides import digest
from jetbridge.model.context import RequestContext
from jetbridge.model.sending import MAIL, Mailbox
from jetbridge.reasons import counted
from jetbridge.sending import messages, setup, transport
from jetbridge.sending.members import gets_faults

DAY = timedelta(days=1)
"""How long a code is valid, and the period in which codes are counted."""
CODE_DIGITS = 8
WRONG_CODES = 5


class Address:
    """The caller's own address."""

    def __init__(self, database: Database, context: RequestContext) -> None:
        self._database = database
        self._context = context

    def request(self, text: str, user_name: str) -> None:
        """Send a code to a new address. Only a user who can read that mail can confirm it.

        A code that may have arrived is valid and counts. One that was not sent does not count.
        """
        with self._database.read() as conn:
            if (channel := channels.find(conn, MAIL)) is None:
                raise Conflict(
                    "This service sends no mail yet. Ask an admin to run `jetbridge notices channel add-mail`."
                )
        address = transport.mail_address(text)
        code = f"{secrets.randbelow(10**CODE_DIGITS):0{CODE_DIGITS}}"
        self._change(lambda mailbox: _counted(mailbox, utcnow()))
        try:
            failure = setup.send_through(self._database, channel, messages.confirmation(code, user_name), address)
            if failure and not failure.of_message:
                raise ServiceUnavailable(
                    "The code was not sent, because the mail server does not work. Retry later, or tell an admin."
                )
            if failure and not failure.may_have_arrived:
                raise Invalid(
                    f"The code was not sent to {address}: {failure.reason}. Check the address, or tell an admin."
                )
        except JetbridgeError:
            self._change(lambda mailbox: replace(mailbox, codes_sent=max(mailbox.codes_sent - 1, 0)))
            raise
        end = utcnow() + DAY
        self._change(
            lambda old: replace(old, unconfirmed=address, code=digest(code), code_expires_at=end, wrong_codes=0)
        )

    def confirm(self, code: str) -> None:
        def confirmed(mailbox: Mailbox) -> Mailbox:
            if not awaits_code(mailbox, utcnow()):
                raise Conflict("No address waits for a code, or its code has expired. Give the address again.")
            if hmac.compare_digest(digest(code.strip()), mailbox.code or ""):
                return replace(_without_code(mailbox), address=mailbox.unconfirmed, enabled=True)
            return replace(mailbox, wrong_codes=mailbox.wrong_codes + 1)

        if wrong := self._change(confirmed).wrong_codes:
            advice = "Use the one in the latest mail" if wrong < WRONG_CODES else "Give the address again for a new one"
            raise Invalid(f"The code is wrong. {advice}.")

    def switch(self, enabled: bool) -> None:
        def switched(mailbox: Mailbox) -> Mailbox:
            if enabled and mailbox.address is None:
                raise Conflict("You have no confirmed e-mail address. Give one, and confirm it.")
            return replace(mailbox, enabled=enabled)

        self._change(switched)

    def remove(self) -> None:
        """Forget the addresses. The count of codes stays, or this would lift their limit."""
        self._change(lambda mailbox: replace(_without_code(mailbox), address=None, enabled=False))

    def _change(self, change: Callable[[Mailbox], Mailbox]) -> Mailbox:
        is_admin = gets_faults(self._context)

        def write(conn: Connection) -> Mailbox:
            before = mailboxes.locked(conn, self._context.user)
            mailbox = replace(change(before), was_admin=before.was_admin or is_admin)
            mailboxes.save(conn, mailbox)
            return mailbox

        return self._database.write(write)


def awaits_code(mailbox: Mailbox, now: datetime) -> bool:
    return (mailbox.code_expires_at or now) > now and mailbox.wrong_codes < WRONG_CODES


def _counted(mailbox: Mailbox, now: datetime) -> Mailbox:
    if mailbox.counted_since is None or mailbox.counted_since + DAY <= now:
        return replace(mailbox, codes_sent=1, counted_since=now)
    if mailbox.codes_sent >= limits.CONFIRMATIONS.maximum:
        hours = math.ceil((mailbox.counted_since + DAY - now) / timedelta(hours=1))
        raise LimitReached(
            f"You have asked for {mailbox.codes_sent} codes, which is the limit for a day. Use the latest one, or"
            f" retry in {counted(hours, 'hour')}."
        )
    return replace(mailbox, codes_sent=mailbox.codes_sent + 1)


def _without_code(mailbox: Mailbox) -> Mailbox:
    return replace(mailbox, unconfirmed=None, code=None, code_expires_at=None, wrong_codes=0)
