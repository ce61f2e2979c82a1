"""Schedules the cleaner for released devices, and records its results.

The record is written before the command starts. After a crash, the next process kills the command and runs it again.
"""

from __future__ import annotations

import logging
from collections.abc import Callable, Collection
from dataclasses import replace
from functools import partial

from jetbridge.compute.devices.pci.cleaner import MARK as MARK
from jetbridge.compute.devices.pci.cleaner import Outcome, kill_marked, run_cleaner
from jetbridge.compute.devices.pci.one_time_use import LAST_SERVER, cleaned, waits
from jetbridge.compute.holders import unknown_holders
from jetbridge.compute.host import AgentHost
from jetbridge.db import cleanings, compute_nodes, pci_devices
from jetbridge.db.cleanings import CUT, DONE, RUNNING, Cleaning
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict, HypervisorError, NotFound
from jetbridge.pci.device import Condition, PciDevice

logger = logging.getLogger(__name__)

NOT_WAITING = "not waiting"


def clean_waiting(
    host: AgentHost, background: Callable[[Callable[[], None]], None], changed: Callable[[], None]
) -> None:
    """Start the cleaner for each waiting device that it has not failed on. Call ``changed`` when a device is clean."""
    if host.settings.pci_cleaner is None:
        return
    with host.database.read() as conn:
        node = compute_nodes.of_host(conn, host.name)
        waiting = [device for device in pci_devices.of_host(conn, node.id) if device.condition is Condition.CLEANING]
        last = cleanings.last_of_host(conn, node.id)
    for device in waiting:
        if device.address not in last or last[device.address].state in (DONE, CUT):
            _begin(host, node.id, device.address, background, changed)


def clean(
    host: AgentHost,
    address: str,
    background: Callable[[Callable[[], None]], None],
    changed: Callable[[], None],
    *,
    by_hand: bool,
) -> str:
    """Run the cleaner again, or mark the device clean if ``by_hand`` is set or there is no cleaner.

    Return the cleaning's state, or ``NOT_WAITING``. Raises ``NotFound`` or ``Conflict``.
    """
    with host.database.read() as conn:
        node = compute_nodes.of_host(conn, host.name)
    if host.settings.pci_cleaner is not None and not by_hand:
        if not _begin(host, node.id, address, background, changed):
            raise Conflict(reason=f"device {address} of host {host.name} is being cleaned already")
        return RUNNING

    def write(conn: Connection) -> PciDevice | None:
        compute_nodes.lock(conn, node.id)
        device = _free_device(host, conn, node.id, address)
        if not waits(device):
            return None
        now = host.now()
        if _running(conn, node.id, address):
            raise Conflict(reason=f"device {address} of host {host.name} is being cleaned: wait until that has ended")
        cleanings.start(
            conn,
            Cleaning(node.id, address, DONE, now, instance_uuid=device.extra_info.get(LAST_SERVER), finished_at=now),
        )
        pci_devices.save(conn, [cleaned(device)], now=now)
        return device

    device = host.database.write(write)
    if device is None:
        return NOT_WAITING
    logger.info("Device %s of host %s was marked clean by an operator", device.identity, host.name)
    changed()
    return DONE


def resume(host: AgentHost, gone_owners: Collection[str], *, starting: bool) -> None:
    """Kill and requeue the cleanings whose process died or whose result was not stored. With ``starting``, that is all of them."""
    with host.database.read() as conn:
        node = compute_nodes.of_host(conn, host.name)
        running = [each for each in cleanings.last_of_host(conn, node.id).values() if each.state == RUNNING]
    for each in running:
        unwritten = each.id in host.unwritten_cleanings
        if not (starting or unwritten) and (each.owner == host.owner or each.owner not in gone_owners):
            continue
        kill_marked(_mark(node.uuid, each.id))
        if host.database.write(partial(cleanings.cut, cleaning_id=each.id, now=host.now())):
            logger.warning(
                "The cleaning of device %s on host %s %s: it is run again",
                each.address,
                host.name,
                "ended while the database was unreachable" if unwritten else "was interrupted when its process ended",
            )
        host.unwritten_cleanings.discard(each.id)


def _execute(host: AgentHost, command: str, address: str, mark: str) -> Outcome:
    if host.helper is None:
        return run_cleaner(command, address, host.settings.pci_cleaner_timeout, mark, host.stopping)
    try:
        return Outcome(**host.helper.call("clean_device", host.stopping, address=address, mark=mark))
    except HypervisorError as error:
        return Outcome(None, 0.0, "", error.message, cut=host.stopping.is_set())


def _begin(
    host: AgentHost,
    node_id: int,
    address: str,
    background: Callable[[Callable[[], None]], None],
    changed: Callable[[], None],
) -> bool:
    """Start the cleaner. Return False if it is running already."""
    command = host.settings.pci_cleaner
    assert command is not None

    def write(conn: Connection) -> int | None:
        compute_nodes.lock(conn, node_id)
        device = _free_device(host, conn, node_id, address)
        if _running(conn, node_id, address):
            return None
        if device.condition is not Condition.CLEANING:
            pci_devices.save(conn, [replace(device, condition=Condition.CLEANING)], now=host.now())
        return cleanings.start(
            conn,
            Cleaning(
                node_id,
                address,
                RUNNING,
                host.now(),
                instance_uuid=device.extra_info.get(LAST_SERVER),
                owner=host.owner,
                command=command,
            ),
        )

    begun = host.database.write(write)
    if begun is None:
        return False
    background(lambda: _run_on_record(host, node_id, address, command, begun, changed))
    return True


def _run_on_record(
    host: AgentHost, node_id: int, address: str, command: str, cleaning_id: int, changed: Callable[[], None]
) -> None:
    try:
        _run(host, node_id, address, command, cleaning_id, changed)
    except Exception:
        # By its record it would run for as long as this process, and nobody could clean the device.
        host.unwritten_cleanings.add(cleaning_id)
        raise


def _refusal(host: AgentHost, address: str) -> Outcome | None:
    """Return a failed outcome if the cleaner could erase the device of an unknown guest."""
    try:
        holder = unknown_holders(host).get(address)
    except HypervisorError as error:
        return Outcome(None, 0.0, "", f"the cleaner was not run: {error.message}")
    if holder is None:
        return None
    return Outcome(None, 0.0, "", f"the cleaner was not run: the device is assigned to domain {holder.name}")


def _run(
    host: AgentHost, node_id: int, address: str, command: str, cleaning_id: int, changed: Callable[[], None]
) -> None:
    with host.database.read() as conn:
        mark = _mark(compute_nodes.get(conn, node_id).uuid, cleaning_id)
    logger.info("Cleaning device %s of host %s: %s", address, host.name, command)
    outcome = _refusal(host, address) or _execute(host, command, address, mark)
    if outcome.cut:
        host.database.write(partial(cleanings.cut, cleaning_id=cleaning_id, now=host.now()))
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
        device = pci_devices.get(conn, node_id, address)
        if not ended or outcome.reason is not None or device is None or device.owned:
            return False
        pci_devices.save(conn, [cleaned(device)], now=host.now())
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


def _free_device(host: AgentHost, conn: Connection, node_id: int, address: str) -> PciDevice:
    device = pci_devices.get(conn, node_id, address)
    if device is None:
        raise NotFound(noun="Device", key=f"{address} of host {host.name}")
    if device.owned:
        raise Conflict(
            reason=f"device {address} of host {host.name} is {device.status} by server {device.instance_uuid}"
        )
    if device.condition not in (Condition.OK, Condition.CLEANING):
        raise Conflict(
            reason=f"device {address} of host {host.name} is {device.condition}: only a healthy, free device can be cleaned"
        )
    return device


def _running(conn: Connection, node_id: int, address: str) -> bool:
    last = cleanings.last_of_host(conn, node_id).get(address)
    return last is not None and last.state == RUNNING


def _mark(node_uuid: str, cleaning_id: int) -> str:
    return f"{node_uuid}/{cleaning_id}"
