"""Schedules the cleaner for released devices, and records its results.

The record is written before the command starts. After a crash, the next process kills the command and runs it again.
"""

from __future__ import annotations

import logging
from collections.abc import Callable, Collection
from dataclasses import replace
from functools import partial

from jetbridge.compute.devices.base import Background, FollowUp
from jetbridge.compute.devices.pci import used
from jetbridge.compute.devices.pci.one_time_use import after_cleaning
from jetbridge.compute.devices.pci.used import Functions
from jetbridge.compute.holders import holders_of
from jetbridge.compute.host import AgentHost
from jetbridge.compute.host_use import require_unused
from jetbridge.db import cleanings, compute_nodes, pci_devices, used_devices
from jetbridge.db.cleanings import DONE, INTERRUPTED, RUNNING, Cleaning
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict, HypervisorError, NotFound
from jetbridge.model.claim import Claim
from jetbridge.pci.device import Condition
from jetbridge.pci.used import Clearance, Use, exposed_by
from jetbridge.virt.cleaner import Outcome
from jetbridge.virt.holders import RUNNING as GUEST_RUNS

logger = logging.getLogger(__name__)

NOT_WAITING = "not waiting"
WAIT_SECONDS = 0.5
"""How often a start checks whether a cleaning that it waits for has ended."""


def clean_waiting(host: AgentHost, background: Background, changed: Callable[[], None]) -> None:
    """Start the cleaner for each waiting device, unless its last cleaning failed.

    Call ``changed`` when a device is clean.
    """
    with host.database.read() as conn:
        node = compute_nodes.of_host(conn, host.name)
        if not used_devices.of_node(conn, node.id):
            return
        functions = Functions.read(conn, node.id)
        orphaned = used.orphaned(conn, node.id, functions)
        last_cleanings = cleanings.last_of_host(conn, node.id)

    def release_orphans(conn: Connection) -> Functions:
        compute_nodes.lock(conn, node.id)
        used_devices.change(conn, node.id, save=used.orphaned(conn, node.id, Functions.read(conn, node.id)))
        return Functions.read(conn, node.id)

    if orphaned:
        functions = host.database.write(release_orphans)
    if host.settings.pci_cleaner:
        for address in used.due(functions):
            if address not in last_cleanings or last_cleanings[address].state in (DONE, INTERRUPTED):
                _start_cleaner(host, node.id, address, background, changed, requested=False)


def clean(host: AgentHost, address: str, background: Background, changed: Callable[[], None], *, by_hand: bool) -> str:
    """Run the cleaner again, or mark the device clean if ``by_hand`` is set or there is no cleaner. A drive needs ``by_hand``.

    Return the cleaning's state, or ``NOT_WAITING``. Raises ``NotFound`` or ``Conflict``.
    """
    with host.database.read() as conn:
        node = compute_nodes.of_host(conn, host.name)
    if host.settings.pci_cleaner is not None and not by_hand:
        if not _start_cleaner(host, node.id, address, background, changed, requested=True):
            raise Conflict(reason=f"device {address} of host {host.name} is being cleaned already")
        return RUNNING

    def write(conn: Connection) -> bool:
        compute_nodes.lock(conn, node.id)
        functions, now = Functions.read(conn, node.id), host.now()
        _require_free(host, functions, address)
        if not any(use.awaits_cleaning for use in functions.covered_by(address)):
            return False
        if not by_hand and any(use.released and use.awaits_admin for use in functions.covered_by(address)):
            raise Conflict(
                reason=f"drive {address} of host {host.name} holds a guest's data, and the host has no [pci]cleaner."
                " Erase the drive yourself, then repeat with --by-hand"
            )
        if _is_being_cleaned(conn, node.id, address):
            raise Conflict(reason=f"device {address} of host {host.name} is being cleaned: wait until that has ended")
        server = _last_server(functions, address)
        cleanings.start(conn, Cleaning(node.id, address, DONE, now, instance_uuid=server, finished_at=now))
        _record_clean(host, conn, node.id, functions, address)
        return True

    if not host.database.write(write):
        return NOT_WAITING
    logger.info("Device %s of host %s was marked clean by an operator", address, host.name)
    changed()
    return DONE


def before_start(host: AgentHost, claim: Claim) -> None:
    """Clean the claim's functions that may have changed hands before a restore. Raises ``Conflict`` if one stays uncleaned."""
    node_id, attempted = claim.compute_node_id, set()
    while True:
        with host.database.read() as conn:
            unexamined = used_devices.is_restored(conn, node_id)
            if not (unexamined or any(use.changed_hands for use in used_devices.of_node(conn, node_id).values())):
                return
            functions, last_cleanings = Functions.read(conn, node_id), cleanings.last_of_host(conn, node_id)
        own = [key for key, address in host.functions_of(claim).items() if key == address]  # not the card of an mdev
        if unexamined and ((host.settings.pci_cleaner and own) or functions.uses.keys() & own):
            raise Conflict("The host has not examined its devices since the database was restored. Retry later")
        if not (due := used.due_before_start(functions, own)):
            return
        address, last = due[0], last_cleanings.get(due[0])
        if last is not None and last.state == RUNNING and not host.stopping.wait(WAIT_SECONDS):
            host.check_link()
            continue
        if host.settings.pci_cleaner is None or functions.awaits_admin(address) or address in attempted:
            failure = f" Its cleaning failed: {last.reason}." if address in attempted and last and last.reason else ""
            raise Conflict(
                f"Another guest may have used device {address} before the database was restored.{failure}"
                f" An administrator can free it with `jetbridge devices clean {host.name} {address}`"
            )
        attempted.add(address)
        _start_cleaner(host, node_id, address, lambda work: work(), lambda: None, requested=True)
        host.follow_ups.add(FollowUp.REPORT)


def resume(host: AgentHost, dead_owners: Collection[str], *, starting: bool) -> None:
    """Kill and requeue the cleanings whose process died or whose result was not stored.

    With ``starting``, do so for every running cleaning.
    """
    with host.database.read() as conn:
        node = compute_nodes.of_host(conn, host.name)
        running = [each for each in cleanings.last_of_host(conn, node.id).values() if each.state == RUNNING]
    for each in running:
        unwritten = each.id in host.unwritten_cleanings
        if not (starting or unwritten) and (each.owner == host.owner or each.owner not in dead_owners):
            continue
        host.cleaner.kill(_process_tag(node.uuid, each.id))
        if host.database.write(partial(cleanings.mark_interrupted, cleaning_id=each.id, now=host.now())):
            logger.warning(
                "The cleaning of device %s on host %s %s: it is run again",
                each.address,
                host.name,
                "ended while the database was unreachable" if unwritten else "was interrupted when its process ended",
            )
        host.unwritten_cleanings.discard(each.id)


def _run_cleaner(host: AgentHost, address: str, process_tag: str) -> Outcome:
    try:
        # A device is also due after a boot that failed because the host had mounted it. It must not be erased then.
        require_unused(host, [address], "cleaning")
        return host.cleaner.run(address, process_tag, host.stopping)
    except HypervisorError as error:
        return Outcome(None, 0.0, "", error.message, cut=host.stopping.is_set())


def _start_cleaner(
    host: AgentHost, node_id: int, address: str, background: Background, changed: Callable[[], None], *, requested: bool
) -> bool:
    """Start the cleaner. Return False if it is running already, or if it was not ``requested`` and is no longer due."""
    command = host.settings.pci_cleaner
    assert command is not None

    def write(conn: Connection) -> int | None:
        compute_nodes.lock(conn, node_id)
        functions = Functions.read(conn, node_id)
        if _is_being_cleaned(conn, node_id, address) or not (requested or address in used.due(functions)):
            return None
        _require_free(host, functions, address)
        _require_cleanable(host, functions, address)
        uses = {each.address: each for each in (functions.offered[address], *functions.covered_by(address))}
        used_devices.change(conn, node_id, save=list(map(_approved, uses.values())))
        return cleanings.start(
            conn,
            Cleaning(
                node_id,
                address,
                RUNNING,
                host.now(),
                instance_uuid=_last_server(functions, address),
                owner=host.owner,
                command=command,
            ),
        )

    cleaning_id = host.database.write(write)
    if cleaning_id is None:
        return False
    background(lambda: _run_or_requeue(host, node_id, address, command, cleaning_id, changed))
    return True


def _approved(use: Use) -> Use:
    if use.changed_hands:
        return replace(use, clearance=Clearance.BEFORE_START)
    return replace(use, clearance=Clearance.CLEANER, claim_uuid=None)


def _run_or_requeue(
    host: AgentHost, node_id: int, address: str, command: str, cleaning_id: int, changed: Callable[[], None]
) -> None:
    try:
        _run_and_record(host, node_id, address, command, cleaning_id, changed)
    except Exception:
        # The record still says RUNNING and would block further cleanings until this process ends. Let ``resume``
        # requeue it.
        host.unwritten_cleanings.add(cleaning_id)
        raise


def _refusal_if_assigned(host: AgentHost, node_id: int, address: str) -> Outcome | None:
    """Return a failed outcome if the cleaner could erase or reset a function that any guest holds."""
    try:
        holders = holders_of(host, host.connection.domains())
    except HypervisorError as error:
        return Outcome(None, 0.0, "", f"the cleaner was not run: {error.message}")
    with host.database.read() as conn:
        functions = Functions.read(conn, node_id)
    affected = functions.disturbed_by(address, holders)
    if functions.disturbed_by(address, functions.assigned()):  # its owner has precedence over a stopped, unknown guest
        affected = [each for each in affected if holders[each].state in GUEST_RUNS]
    if not affected:
        return None
    return Outcome(
        None, 0.0, "", f"the cleaner was not run: {affected[0]} is assigned to domain {holders[affected[0]].name}"
    )


def _run_and_record(
    host: AgentHost, node_id: int, address: str, command: str, cleaning_id: int, changed: Callable[[], None]
) -> None:
    with host.database.read() as conn:
        process_tag = _process_tag(compute_nodes.get(conn, node_id).uuid, cleaning_id)
    logger.info("Cleaning device %s of host %s: %s", address, host.name, command)
    outcome = _refusal_if_assigned(host, node_id, address) or _run_cleaner(host, address, process_tag)
    if outcome.cut:  # the service stopped the cleaner
        host.database.write(partial(cleanings.mark_interrupted, cleaning_id=cleaning_id, now=host.now()))
        logger.warning(
            "The cleaning of device %s on host %s is interrupted because the service is stopping: the next start runs it again",
            address,
            host.name,
        )
        return

    def write(conn: Connection) -> bool:
        compute_nodes.lock(conn, node_id)
        ended = cleanings.finish(
            conn,
            cleaning_id,
            exit_code=outcome.exit_code,
            seconds=outcome.seconds,
            output=outcome.output,
            reason=outcome.reason,
            now=host.now(),
        )
        functions = Functions.read(conn, node_id)
        if not ended or outcome.reason is not None or address in functions.in_the_way(address):
            return False
        _record_clean(host, conn, node_id, functions, address)
        return True

    if host.database.write(write):
        logger.info(
            "Device %s of host %s is clean after %.1f s and is available again", address, host.name, outcome.seconds
        )
        changed()
    else:
        logger.error(
            "Device %s of host %s stays unavailable: %s. Last output: %s. Fix the cause, then run: jetbridge devices clean %s %s",
            address,
            host.name,
            outcome.reason or "its cleaning was abandoned after a heartbeat timeout",
            outcome.output or "none",
            host.name,
            address,
        )


def _record_clean(host: AgentHost, conn: Connection, node_id: int, functions: Functions, address: str) -> None:
    if (device := functions.devices.get(address)) and not device.owned:
        pci_devices.save(conn, [after_cleaning(device)], now=host.now())
    covered = functions.covered_by(address)
    owners_again = [replace(use, clearance=Clearance.CLEANER) for use in covered if use.changed_hands]
    used_devices.change(conn, node_id, save=owners_again, drop=[use.address for use in covered if use.released])


def _last_server(functions: Functions, address: str) -> str | None:
    return next((use.instance_uuid for use in functions.covered_by(address)), None)


def _require_free(host: AgentHost, functions: Functions, address: str) -> None:
    """Raise ``NotFound`` for an unknown function, and ``Conflict`` if it is in use or another must be cleaned instead."""
    name, covered = f"device {address} of host {host.name}", functions.covered_by(address)
    if address not in functions.offered and not covered:
        raise NotFound(
            noun="Device", key=f"{address} of host {host.name}", fix="`jetbridge devices` lists the existing ones"
        )
    if address in functions.uses and functions.uses[address].changed_hands:
        return
    if (device := functions.devices.get(address)) and device.owned:
        raise Conflict(reason=f"{name} is {device.status} by server {device.instance_uuid}")
    if address in functions.assigned() or not all(use.awaits_cleaning for use in covered):
        raise Conflict(reason=f"{name} is in use by server {_last_server(functions, address) or 'of a device profile'}")
    uncleaned = exposed_by(functions.uses.values(), functions.devices, address, functions.parent(address))
    if uncleaned and not covered:
        raise Conflict(
            reason=f"{name} is withheld because it gives access to {uncleaned[0].address}, which is not cleaned yet."
            f" Run: jetbridge devices clean {host.name} {uncleaned[0].address}"
        )


def _require_cleanable(host: AgentHost, functions: Functions, address: str) -> None:
    name = f"device {address} of host {host.name}"
    if address not in functions.offered:
        raise Conflict(reason=f"{name} is not offered to guests. Clean it yourself, then repeat with --by-hand")
    condition = (functions.devices.get(address) or functions.handles[address]).condition
    # The cleaner itself is refused while an unknown guest runs with an assigned device.
    is_assigned_and_held = condition == Condition.HELD and functions.disturbed_by(address, functions.assigned())
    if condition not in (Condition.OK, Condition.CLEANING) and not is_assigned_and_held:
        raise Conflict(reason=f"{name} is {condition}: only a healthy, free device can be cleaned")
    if busy := functions.in_the_way(address):
        raise Conflict(reason=f"{name} cannot be cleaned while a server has {busy[0]}, a function of the same card")


def _is_being_cleaned(conn: Connection, node_id: int, address: str) -> bool:
    last = cleanings.last_of_host(conn, node_id).get(address)
    return last is not None and last.state == RUNNING


def _process_tag(node_uuid: str, cleaning_id: int) -> str:
    return f"{node_uuid}/{cleaning_id}"
