"""Disables, quarantines, enables and replaces PCI functions.

A change takes effect for all device kinds at the host's next device inventory.
A *hold* is the stored reason why a function is not offered: an administrator disabled it, or a guest failed to start.
"""

from __future__ import annotations

import logging
from collections.abc import Callable, Collection
from contextlib import suppress
from dataclasses import replace

from jetbridge.compute import store
from jetbridge.compute.devices.base import FollowUp, HostTransaction, ReplacesDevices, drivers_with
from jetbridge.compute.fitting import require_discovered
from jetbridge.compute.holders import RUNNING
from jetbridge.compute.host import AgentHost, log_fields
from jetbridge.db import device_health
from jetbridge.errors import Conflict, JetbridgeError, NotFound
from jetbridge.model.claim import Claim
from jetbridge.model.context import RequestContext
from jetbridge.model.server import VmState
from jetbridge.pci import health
from jetbridge.pci.problem import START_FAILED, Problem

logger = logging.getLogger(__name__)


def problems(host: AgentHost) -> dict[str, Problem]:
    """Return the health problem of each unusable PCI function, by address."""
    node = store.node(host)
    with host.database.read() as conn:
        return device_health.problems(conn, node.id)


def set_enabled(host: AgentHost, context: RequestContext, address: str, reason: str | None, *, enabled: bool) -> None:
    """Enable or disable a device. Enabling also ends a quarantine. Raises ``NotFound``."""
    hold = None if enabled else health.disabled(host.name, address, reason)
    if not _change_holds(host, [address], lambda _address, _hold: hold):
        raise NotFound(f"Host {host.name} offers no device {address}. See `jetbridge devices --host {host.name}`.")
    verb, note = "enabled" if enabled else "disabled", reason or "no reason given"
    logger.info(
        "User %s %s device %s of host %s: %s", context.user, verb, address, host.name, note, extra=log_fields(context)
    )


def replace_devices(host: AgentHost, context: RequestContext, server_uuid: str) -> list[tuple[str | None, str | None]]:
    """Exchange the unhealthy devices of a stopped server, and return pairs of old and new address.

    The next start redefines the domain. Raises ``Conflict``.
    """
    claim = store.current_claim(host, server_uuid)
    require_discovered(store.node(host))
    if claim.server.vm_state is VmState.RESIZED:
        raise Conflict(f"Server {server_uuid} has an open resize or migration. Confirm or revert it first.")
    domain = host.connection.domain_by_uuid(server_uuid)
    if claim.server.task_state or store.is_busy(host, server_uuid) or (domain and domain.state in RUNNING):
        raise Conflict(f"Server {server_uuid} is running or busy. Stop it first: openstack server stop {server_uuid}")
    drivers, unhealthy = host.drivers_of(claim), problems(host).keys()
    for driver in drivers:
        if not isinstance(driver, ReplacesDevices) and (
            irreplaceable := unhealthy & set(driver.functions(claim).values())
        ):
            raise Conflict(
                f"{min(irreplaceable)} provides {driver.noun} to server {server_uuid}, which cannot be replaced in place."
                " Shelve and unshelve the server, or migrate it."
            )
    return [pair for each in drivers_with(ReplacesDevices, drivers) for pair in each.replace_unhealthy(context, claim)]


def after_failed_start(host: AgentHost, claim: Claim, error: str) -> list[str]:
    """Quarantine the devices that caused the error. Return all functions that the error names."""
    named: list[str] = []
    for driver in host.drivers_of(claim):
        functions = driver.functions(claim)
        named += [address for key, address in functions.items() if key in error]
        blamed = [functions[key] for key in health.faulty_devices_in(error, functions)]
        if blamed and (len(functions) == 1 or driver.independent_devices):
            _change_holds(host, blamed, lambda address, hold: hold or health.start_failed(host.name, address, error))
    return named


def refresh_withholds_device(host: AgentHost, suspects: Collection[str], refresh_host: Callable[[], None]) -> bool:
    """Rescan the host, and return whether any of ``suspects``, the devices in a start error, is now unusable."""
    if not suspects:
        return False
    with suppress(JetbridgeError):  # the periodic pass reports the error
        refresh_host()
    return not problems(host).keys().isdisjoint(suspects)


def after_start(host: AgentHost, claim: Claim) -> None:
    """End the quarantine of the claim's devices after its guest has started successfully."""
    failed = {address for address, problem in problems(host).items() if problem.code == START_FAILED}
    if failed and (working := failed & set(host.functions_of(claim).values())):
        _change_holds(host, working, lambda _address, hold: None if hold and hold.code == START_FAILED else hold)


def _change_holds(
    host: AgentHost, addresses: Collection[str], change: Callable[[str, Problem | None], Problem | None]
) -> bool:
    """Apply ``change`` to the hold of each address. Return whether the host has any of the addresses."""
    node = store.node(host)

    def write(tx: HostTransaction) -> bool:
        records = device_health.of_node(tx.conn, node.id)
        changed = {key: replace(each, hold=change(key, each.hold)) for key, each in records.items() if key in addresses}
        device_health.replace(tx.conn, node.id, records | changed)
        tx.follow_ups.add(FollowUp.INVENTORY)
        return bool(changed)

    return store.locked(host, None, node.id, write)
