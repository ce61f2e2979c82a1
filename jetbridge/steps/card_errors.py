"""Adds a reported error to its card's history, and tells the server's owner and the admins.

A guest can lie, so nothing here withholds a card.
"""

from __future__ import annotations

from datetime import datetime

from jetbridge.db import card_errors, locks, notices
from jetbridge.db.card_errors import Card, CardError
from jetbridge.db.connection import Connection
from jetbridge.formats.pci_ids import product_name
from jetbridge.model.guests import xid
from jetbridge.model.notice import NEWS_FOR, Kind, Notice, event_of, for_owner
from jetbridge.model.server import Server
from jetbridge.pci.survey import Records
from jetbridge.sentences import Sentence
from jetbridge.steps.notice_events import LOCK


def tell_owner(conn: Connection, server: Server, number: int, now: datetime, *, admins_know: bool) -> None:
    said = Sentence.of(
        "changed.card_error",
        error=xid.described(number),
        at=now,
        needs_reset=number in xid.NEEDS_RESET,
        admins_know=admins_know,
    )
    notices.add(conn, for_owner(server, Kind.GPU_ERROR, said, now, now))


def record(conn: Connection, server: Server, card: Card, number: int, now: datetime) -> None:
    """Admins get one notice for the card. While that is news, further errors only update it. Routine events give none."""
    locks.acquire(conn, LOCK)  # servers with vGPUs share a card
    reporter = server.uuid, server.display_name, server.user_id
    card_errors.add(conn, CardError(card.host, card.address, card.ids, card.serial, number, *reporter, now))
    if number in xid.ROUTINE:
        return
    errors = [error for error in card_errors.of_card(conn, card) if error.xid not in xid.ROUTINE]
    said, name = _for_admins(card, errors), f"{card.address} of {card.host}"
    subject = f"{Kind.CARD_ERRORS} {name} {card.ids} {card.serial or ''}"
    earlier = notices.newest_for_admins(conn, subject)
    if earlier is not None and now - earlier.created_at <= NEWS_FOR:
        notices.set_fields(conn, earlier.id, said.fields)
    else:
        notices.add(conn, Notice(event_of(subject, now), Kind.CARD_ERRORS, subject, name, said.code, said.fields, now))


def is_still_offered(notice: Notice, records: Records) -> bool:
    """Return whether the card of an admins' notice has neither been disabled, nor left its slot."""
    health = records.get(notice.fields["address"])
    if health is None or health.hold is not None:
        return False
    return (health.ids, health.serial) == (notice.fields["ids"], notice.fields.get("serial"))


def _for_admins(card: Card, history: list[CardError]) -> Sentence:
    servers, people = {each.instance_uuid for each in history}, {each.user_id for each in history}
    return Sentence.of(
        "fault.card_errors",
        host=card.host,
        address=card.address,
        ids=card.ids,
        serial=card.serial,
        gpu=product_name(*card.ids.split(":")),
        server=history[0].server_name,
        error=xid.described(history[0].xid),
        needs_reset=history[0].xid in xid.NEEDS_RESET,
        servers=len(servers) if len(servers) > 1 else None,
        people=f"{len(people)} people" if len(people) > 1 else "one person",
        place="of this card" if card.serial else "in this slot",
    )
