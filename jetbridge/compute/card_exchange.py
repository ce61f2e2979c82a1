"""Gives a new claim other cards of its host: first in Placement, and then in one transaction."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import replace

from jetbridge.compute import domain, store
from jetbridge.compute.devices.base import Card, Exchange, ExchangesCards, HostTransaction, drivers_with
from jetbridge.compute.host import AgentHost
from jetbridge.db import claims, servers
from jetbridge.db.connection import Connection
from jetbridge.errors import JetbridgeError
from jetbridge.model.claim import Claim
from jetbridge.model.workflow import Allocation, Update, storing, surplus
from jetbridge.pci.start_failures import Cards
from jetbridge.steps.observer import Moment
from jetbridge.steps.runner import StepRun

PART = "exchange-cards"

Plan = Sequence[Exchange]


def cards_of(host: AgentHost, run: StepRun, claim: Claim) -> list[Card]:
    """Return the cards that may be exchanged. Drives, ports and what the server had before the operation must stay."""
    details = run.details
    kept = {*_drives_and_ports(host, run, claim), *details.shared, *details.allocations.get(str(details.source), {})}
    return [
        card for driver in drivers_with(ExchangesCards, host.drivers_of(claim)) for card in driver.cards(claim, kept)
    ]


def _drives_and_ports(host: AgentHost, run: StepRun, claim: Claim) -> set[str]:
    return {key for driver in host.drivers_of(claim) for key in driver.kept(run.context, claim)}


def plan(host: AgentHost, run: StepRun, claim: Claim, cards: Sequence[Card], avoided: Cards) -> Plan | None:
    """Choose replacements for those of ``cards`` that are ``avoided``. Return None if the host lacks one."""
    exchanges = []
    for driver in drivers_with(ExchangesCards, host.drivers_of(claim)):
        if any(card.kind == driver.kind and card.address in avoided for card in cards):
            own_cards = [card for card in cards if card.kind == driver.kind]
            if (exchange := driver.plan_exchange(run.context, claim, own_cards, avoided)) is None:
                return None
            exchanges.append(exchange)
    return exchanges


def apply(
    host: AgentHost,
    run: StepRun,
    claim: Claim,
    exchanges: Plan,
    in_transaction: Callable[[Connection], None],
    update: Update,
) -> None:
    """Carry out a plan for a guest that is off, and store ``update`` of the details with it.

    Raises ``JetbridgeError`` if another server took a card first, or ``Promised`` if a reservation needs one. The claim
    then has its old cards.
    """
    context, uuid, consumer = run.context, claim.server.uuid, _consumer(run)
    allocations = {
        key: _exchanged(each, exchanges) if key == consumer else each for key, each in run.details.allocations.items()
    }
    taken = {provider: amounts for each in exchanges for provider, amounts in each.taken.items()}
    update |= storing(allocations=allocations, allocation_before=None)

    def write(tx: HostTransaction) -> None:
        run.save(tx.conn, update)
        changed = claim
        for exchange in exchanges:
            changed = exchange.reserve(tx, changed)
        providers = {key: each for exchange in exchanges for key, each in exchange.providers.items()}
        groups = (
            replace(each, providers=providers.get(each.requester_id, each.providers)) for each in claim.spec.groups
        )
        claims.resize(tx.conn, replace(changed, spec=replace(claim.spec, groups=tuple(groups))))
        in_transaction(tx.conn)

    # The cards leave the domain's definition before they are freed.
    run.commit(lambda conn: servers.update(conn, uuid, stale_definition=True))
    domain.vacate(host, context, uuid, _drives_and_ports(host, run, claim))
    with host.report_lock:  # a report would restore the allocation of the old cards
        try:
            if host.placement is not None and taken:
                before = host.placement.by(host.source, context, uuid).allocations(consumer).by_provider
                run.commit(allocation_before=before)
                _allocate(host, run, _exchanged(before, exchanges))
            run.runner.observe(PART, Moment.RECORDED)
            store.taking_devices(host, context, run.operation.kind, claim, write, taken)
        except JetbridgeError:
            undo_unfinished(host, run)
            raise
    run.details = update.applied_to(run.details)
    run.runner.observe(PART, Moment.CHANGED)


def undo_unfinished(host: AgentHost, run: StepRun) -> None:
    """Restore the allocation after an exchange that changed only Placement."""
    if run.details.allocation_before is not None:
        with suppress(JetbridgeError):  # the operation's last step or the host's report then corrects it
            _allocate(host, run, run.details.allocation_before)
        run.commit(allocation_before=None)


def _allocate(host: AgentHost, run: StepRun, allocation: Allocation) -> None:
    assert host.placement is not None
    server = run.server
    client = host.placement.by(host.source, run.context, server.uuid)
    client.replace_allocations(_consumer(run), allocation, server.project_id, server.user_id)


def _consumer(run: StepRun) -> str:
    """Return the consumer for which the scheduler allocated the new devices."""
    details = run.details
    return details.uuid if details.uuid in details.allocations else details.target or run.server.uuid


def _exchanged(allocation: Allocation, exchanges: Plan) -> Allocation:
    for exchange in exchanges:
        amounts = {provider: Counter(each) for provider, each in surplus(allocation, exchange.freed).items()}
        for provider, taken in exchange.taken.items():
            amounts.setdefault(provider, Counter()).update(taken)
        allocation = {provider: dict(each) for provider, each in amounts.items()}
    return allocation
