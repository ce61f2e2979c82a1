"""The route that lists the errors which guests have reported, by card."""

from __future__ import annotations

from fastapi import APIRouter

from jetbridge.api.call import ServicesOf
from jetbridge.api.compute.server_views import timestamp
from jetbridge.api.jetbridge.access import PREFIX
from jetbridge.api.jetbridge.names import Names, NamesOf
from jetbridge.api.policy import needs
from jetbridge.api.results import returns
from jetbridge.db import card_errors, compute_nodes
from jetbridge.db.card_errors import Card, CardError
from jetbridge.formats.pci_ids import product_name
from jetbridge.model.guests import xid
from jetbridge.views.devices import CardErrorList, CardErrors, CardErrorView

router = APIRouter(prefix=PREFIX)


@router.get("/device-errors", dependencies=[needs("jetbridge:devices:list")], **returns(CardErrorList))
def errors(services: ServicesOf, names: NamesOf, host: str | None = None) -> CardErrorList:
    """List the ``cards`` for which guests have reported hardware errors, each with its ``errors``, newest first.

    The history of a card with a ``serial`` follows it to other slots. Any other history is the slot's.
    Only the newest 1,000 errors of all cards are listed.
    """
    with services.database.read() as conn:
        if host is not None:
            compute_nodes.of_host(conn, host)
        found, slots = card_errors.newest(conn), card_errors.present_slots(conn)
    histories: dict[Card, list[CardError]] = {}
    for error in found:
        card = slots.setdefault(error.card.identity, error.card)
        if host in (None, card.host):
            histories.setdefault(card, []).append(error)
    return {"cards": [_card_view(card, history, names) for card, history in histories.items()]}


def _card_view(card: Card, history: list[CardError], names: Names) -> CardErrors:
    return {
        "host": card.host,
        "address": card.address,
        "product_name": product_name(*card.ids.split(":")),
        "serial": card.serial,
        "errors": [_error_view(each, names) for each in history],
    }


def _error_view(error: CardError, names: Names) -> CardErrorView:
    return {
        "xid": error.xid,
        "meaning": xid.OF_CARD[error.xid],
        "reported_at": timestamp(error.reported_at),
        "host": error.host,
        "address": error.address,
        "server_id": error.instance_uuid,
        "server_name": error.server_name,
        "user": names.user(error.user_id),
    }
