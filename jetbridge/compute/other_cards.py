"""Repeats a failed start with other cards of the same host.

Only the cards change. The claim keeps its disks and its number of devices, so the queue and the quota are not involved.
The failed card may be unusable, so the claim gets no card that a reservation needs.
Of several cards, those that the error names are exchanged. If it names none, as many as possible are. The guest follows
its new cards to another NUMA node, unless one of its PCI devices stays.
The attempts are recorded in ``Details.failed_starts``. If the host has no card that works, the step fails with the last error.
"""

from __future__ import annotations

import logging
from collections.abc import Callable, Collection, Sequence
from contextlib import suppress
from dataclasses import replace

from jetbridge.compute import card_exchange, quarantine, store
from jetbridge.compute.devices.base import Card, HostTransaction, WithholdsUsedDevices, drivers_with
from jetbridge.compute.host import AgentHost, log_fields
from jetbridge.db import actions
from jetbridge.db.connection import Connection
from jetbridge.errors import CallStillRunning, HypervisorError, HypervisorUnavailable, JetbridgeError, Promised
from jetbridge.jsonform import from_json, to_json
from jetbridge.model.claim import Claim
from jetbridge.model.workflow import storing
from jetbridge.pci.start_failures import MAX_ERROR_LENGTH, MAX_EXCHANGES, FailedStart, cards_to_avoid
from jetbridge.steps.runner import StepRun
from jetbridge.virt.holders import RUNNING

logger = logging.getLogger(__name__)

EVENT = "compute_try_other_card"

Attempt = Callable[[Claim], None]
"""Does a step's work with the claim. After an exchange, the claim's server has a ``stale_definition``."""


def start(host: AgentHost, run: StepRun, attempt: Attempt) -> Claim:
    """Like ``repeat``, for an attempt that starts the guest. Then blame the cards with which it failed."""
    claim = repeat(host, run, attempt)
    if failures := _failures_here(host, run):
        elsewhere = [each for each in run.details.failed_starts if each["host"] != host.name]
        quarantine.blame(host, claim, failures, lambda conn: run.save(conn, storing(failed_starts=elsewhere)))
    return claim


def repeat(host: AgentHost, run: StepRun, attempt: Attempt) -> Claim:
    """Run ``attempt`` on the current claim, whose devices are new, until it works. Return the claim as it then is."""
    claim = run.current
    assert claim is not None
    card_exchange.undo_unfinished(host, run)
    while True:
        drivers = drivers_with(WithholdsUsedDevices, host.drivers_of(claim))
        unused = [(driver, addresses) for driver in drivers if (addresses := driver.unused(claim))]
        try:
            attempt(claim)
        except JetbridgeError as error:
            if _may_have_started(host, claim, error):
                raise
            if unused:
                _mark_unused(host, run, claim, unused)
            if not isinstance(error, HypervisorError) or not _take_other_cards(host, run, error):
                raise
        else:
            return claim
        claim = store.current_claim(host, claim.server.uuid)


def _may_have_started(host: AgentHost, claim: Claim, error: JetbridgeError) -> bool:
    if isinstance(error, HypervisorUnavailable | CallStillRunning):
        return True
    try:
        info = host.connection.domain_by_uuid(claim.server.uuid)
    except HypervisorError:
        return True
    return info is not None and info.state in (*RUNNING, "crashed")


def _mark_unused(
    host: AgentHost, run: StepRun, claim: Claim, unused: Sequence[tuple[WithholdsUsedDevices, Collection[str]]]
) -> None:
    def write(tx: HostTransaction) -> None:
        for driver, addresses in unused:
            driver.mark_unused(tx, claim, addresses)

    store.locked(host, run.context, claim.compute_node_id, write)


def _take_other_cards(host: AgentHost, run: StepRun, error: HypervisorError) -> bool:
    """Record the failure, and return whether the claim has got other cards."""
    claim = store.current_claim(host, run.server.uuid)
    try:
        cards = card_exchange.cards_of(host, run, claim)
        if not cards:
            return False
        failure = _failed_start(host, cards, error.message)
        run.commit(failed_starts=[*run.details.failed_starts, to_json(failure)])
        if sum(each["exchanged"] for each in run.details.failed_starts) >= MAX_EXCHANGES:
            return False
        failures = _failures_here(host, run)
        for avoided in cards_to_avoid(failures, quarantine.suspects(host)):
            if exchanges := card_exchange.plan(host, run, claim, cards, avoided):
                with suppress(Promised):
                    _exchange(host, run, claim, exchanges, failure)
                    return True
        if not any(each.exchanged for each in failures):
            quarantine.after_only_attempt(host, claim, failure)
    except JetbridgeError as obstacle:
        uuid = claim.server.uuid
        logger.warning("Server %s cannot try another card: %s", uuid, obstacle, extra=log_fields(run.context, uuid))
    return False


def _exchange(host: AgentHost, run: StepRun, claim: Claim, exchanges: card_exchange.Plan, failure: FailedStart) -> None:
    uuid, request_id = claim.server.uuid, run.context.request_id

    def note(conn: Connection) -> None:
        text = "The guest failed to start with its device, so another one was tried."
        actions.start_event(conn, uuid, request_id, EVENT, host=host.name, now=host.now())
        actions.finish_events(conn, uuid, request_id, only=EVENT, details=text)

    recorded = [*run.details.failed_starts[:-1], to_json(replace(failure, exchanged=True))]
    card_exchange.apply(host, run, claim, exchanges, note, storing(failed_starts=recorded))
    logger.warning(
        "Server %s failed to start with %s of host %s, and tries another card: %s",
        uuid,
        ", ".join(failure.likely),
        host.name,
        failure.error,
        extra=log_fields(run.context, uuid),
    )


def _failed_start(host: AgentHost, cards: Sequence[Card], error: str) -> FailedStart:
    providers = {card.address: card.provider for card in cards}
    named = {card.address for card in cards if any(name in error for name in card.names)}
    return FailedStart(host.name, providers, tuple(sorted(named or providers)), error[:MAX_ERROR_LENGTH])


def _failures_here(host: AgentHost, run: StepRun) -> list[FailedStart]:
    return [from_json(FailedStart, each) for each in run.details.failed_starts if each["host"] == host.name]
