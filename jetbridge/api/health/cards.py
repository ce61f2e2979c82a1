"""The faults of cards of every device kind, and of the flavors that ask for them."""

from __future__ import annotations

from collections.abc import Iterator

from jetbridge.api.health.faults import Fault
from jetbridge.api.health.survey import Survey
from jetbridge.db import device_health, notices, used_devices
from jetbridge.model.notice import NEWS_FOR, Kind
from jetbridge.pci.iommu import slot_of
from jetbridge.pci.problem import LOST_CODES, Problem
from jetbridge.steps import card_errors, lost_cards

_BY_CONDITION = {
    "disabled": Kind.CARD_DISABLED,
    "quarantined": Kind.CARD_QUARANTINED,
    "suspect": Kind.CARD_SUSPECT,
    "cleaning": Kind.CARD_UNCLEANED,
}
_LEAVING_GPUS_UNUSED = ("flavor.missing", "flavor.too-large", "flavor.no-nvlink")


def cards(survey: Survey) -> Iterator[Fault]:
    """A card's other functions inherit its problem, so only the first address with each problem counts."""
    reported = list(_reported(survey))
    yield from reported
    with survey.services.database.read() as conn:
        withheld = [*device_health.listing(conn), *device_health.held(conn), *used_devices.problems(conn)]
        kept_drives = used_devices.kept_for_projects(conn)
    lost_slots = _lost_slots(reported)
    first_addresses: dict[tuple[str, Problem], str] = {}
    for host, address, problem in (*withheld, *survey.suspect_cards):
        first_addresses.setdefault((host, problem), address)
    for (host, problem), address in first_addresses.items():
        if problem.code in LOST_CODES and (host, slot_of(address)) in lost_slots:
            continue
        kind = _BY_CONDITION.get(problem.condition, Kind.CARD_UNUSABLE)
        if kind is Kind.CARD_UNCLEANED and (host, address) in kept_drives:
            kind = Kind.DRIVE_KEPT
        yield Fault.of(kind, f"{address} of {host}", host=host, address=address, detail=problem.text)


def _reported(survey: Survey) -> Iterator[Fault]:
    """Yield the faults that begin with their notice: only an inventory sees a free card go, and only a guest its errors."""
    with survey.services.database.read() as conn:
        losses = [notice for notice in notices.open_faults(conn) if notice.kind is Kind.CARD_LOST]
        errors = notices.for_admins(conn, Kind.CARD_ERRORS, survey.now - NEWS_FOR)
        records = device_health.of_hosts(conn, {notice.fields["host"] for notice in (*losses, *errors)})
    lasting = [
        notice for notice in losses if lost_cards.fault_lasts(notice, records[notice.fields["host"]], survey.now)
    ]
    lasting += [notice for notice in errors if card_errors.is_still_offered(notice, records[notice.fields["host"]])]
    for notice in lasting:
        yield Fault(notice.kind, notice.name, notice.sentence)


def _lost_slots(faults: list[Fault]) -> set[tuple[str, str]]:
    losses = [fault.sentence.fields for fault in faults if fault.kind is Kind.CARD_LOST]
    return {(str(loss["host"]), slot_of(address)) for loss in losses for address in str(loss["addresses"]).split()}


def flavors(survey: Survey) -> Iterator[Fault]:
    for finding in survey.flavor_findings:
        kind = Kind.FLAVORS_LEAVE_GPUS if finding["code"] in _LEAVING_GPUS_UNUSED else Kind.FLAVOR_UNUSABLE
        location = finding["location"]
        yield Fault.of(kind, location, location=location, detail=finding["cause"], fix=finding["fix"])
