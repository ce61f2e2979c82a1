"""Tells owners and admins of a lost card, and turns the start of a server that holds one into a search for another."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from jetbridge.config.settings import Settings
from jetbridge.db import actions, device_health, notices, quota_usage, request_specs
from jetbridge.db.connection import Connection
from jetbridge.db.lost_devices import LostDevice
from jetbridge.formats.pci_ids import product_name
from jetbridge.jsonform import to_json
from jetbridge.model.host_search import HostSearch
from jetbridge.model.notice import MAX_OPEN_PER_KIND, NEWS_FOR, Kind, Notice, event_of, for_owner
from jetbridge.model.server import Footprint, Server
from jetbridge.model.server_changes import is_on
from jetbridge.model.workflow import CLAIM_AND_START, storing
from jetbridge.pci.lost_cards import is_lost, new_equals, working
from jetbridge.pci.survey import Records
from jetbridge.quota import demand
from jetbridge.reasons import some
from jetbridge.sentences import Sentence
from jetbridge.sentences.message import own
from jetbridge.steps import turns
from jetbridge.steps.runner import StepRun

CODE = "unavailable.lost_card"
EXCHANGED = "changed.lost_card"
NOT_ADOPTED = "changed.card_in_restore"
EVENT = "compute_give_up_lost_card"


def sentence(server: Server, lost: LostDevice) -> Sentence:
    """Return what the owner reads while the server holds the device."""
    remedy = "stop_for_card" if is_on(server) else "release_for_card"
    if is_on(server) and server.has_open_job:
        remedy = "job_without_card"
    return Sentence.of(CODE, gpu=lost.model, remedy="ask_admin" if lost.stays else remedy)


def owner_notice(server: Server, lost: LostDevice, now: datetime) -> Notice:
    """Return the same event for as long as the server holds the device, so that its owner is told once."""
    return for_owner(server, Kind.DEVICE_LOST, sentence(server, lost), now, lost.holding_id)


def record_for_admins(
    conn: Connection,
    host: str,
    lost: Sequence[str],
    before: Records,
    after: Records,
    now: datetime,
    *,
    is_off_bus: bool,
) -> None:
    """Begin the fault that a host has lost the cards at these addresses, unless it is open. Hold the host's lock."""
    name = f"{lost[0]} of {host}"
    faults = [each for each in notices.open_faults(conn) if each.kind is Kind.CARD_LOST]
    earlier = [each for each in faults if each.name == name]
    if len(faults) >= MAX_OPEN_PER_KIND or any(set(lost) <= set(each.fields["addresses"].split()) for each in earlier):
        return
    notices.mark_ended(conn, [each.id for each in earlier], now)
    said = _fault_sentence(lost, before, after).with_fields(host=host, at=now, off_bus=is_off_bus)
    subject = f"{Kind.CARD_LOST} {name}"
    event = event_of(subject, *lost, now)
    notices.add(conn, Notice(event, Kind.CARD_LOST, subject, name, said.code, said.fields, now, seen_at=now))


def _fault_sentence(lost: Sequence[str], before: Records, after: Records) -> Sentence:
    """``_is_complete`` reads the fields ``addresses``, ``models`` and ``count``."""
    models, equals = sorted({before[address].ids for address in lost}), new_equals(before, after, lost)
    return Sentence.of(
        "fault.card_lost",
        cards=some([f"{product_name(*before[address].ids.split(':'))} at {address}" for address in lost]),
        equals=some(equals) if equals else None,
        addresses=" ".join(lost),
        models=" ".join(models),
        count=len(working(before, models)),
    )


def fault_lasts(fault: Notice, records: Records, now: datetime) -> bool:
    """Return whether the cards are still lost. One that no server holds may have been removed on purpose, so it expires."""
    if _is_faulty(fault, records):
        return True
    return now - fault.created_at <= NEWS_FOR and not _is_complete(fault, records)


def has_returned(conn: Connection, fault: Notice) -> bool:
    """Return whether the cards work again, or the host has as many of their models as before."""
    (records,) = device_health.of_hosts(conn, [fault.fields["host"]]).values()
    return _is_complete(fault, records) and not _is_faulty(fault, records)


def _is_complete(fault: Notice, records: Records) -> bool:
    found = working(records, fault.fields["models"].split())
    return found >= set(fault.fields["addresses"].split()) or len(found) >= fault.fields["count"]


def _is_faulty(fault: Notice, records: Records) -> bool:
    """Return whether one of the cards is off the bus, or is missing while a server holds it."""
    return any(is_lost(records.get(address)) for address in fault.fields["addresses"].split())


def start_again(conn: Connection, run: StepRun, settings: Settings, now: datetime) -> None:
    """Continue a start or a reboot as the start of a released server, which first gives everything back."""
    server, request_id = run.server, run.context.request_id
    without_gpus = server.footprint is Footprint.WITHOUT_GPUS
    spec = turns.start_spec(conn, server, settings, without_gpus=without_gpus)
    update = storing(
        spec=request_specs.to_json(spec),
        search=to_json(HostSearch(CLAIM_AND_START)),
        start_guest=True,
        without_gpus=without_gpus,
    )
    run.continue_as(conn, CLAIM_AND_START, update, step="give-back")
    # It asks only for what it had, so its quota needs no check. But no colleague may take that quota meanwhile.
    quota_usage.reserve(conn, server, request_id, demand.of_server(spec, quota_usage.device_kinds(conn)))
    said = Sentence.of(EXCHANGED, at=now)
    notices.add(conn, for_owner(server, Kind.DEVICE_LOST, said, now, request_id))
    text = own("A card of the server is missing or does not respond, so the server asks for an equal one.")
    actions.note(conn, server.uuid, request_id, EVENT, text, host=str(server.host), now=now)
