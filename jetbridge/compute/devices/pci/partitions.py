"""Keeps a server's NVLink partition active exactly while its guest runs. Each activation is recorded first."""

from __future__ import annotations

import logging
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace

from jetbridge.compute import store
from jetbridge.compute.devices.base import AuditFinding, HostView
from jetbridge.compute.holders import unknown_holders
from jetbridge.compute.host import AgentHost, log_fields
from jetbridge.config.device_options import read_nvlink_options
from jetbridge.db import compute_nodes, nvlink, pci_devices
from jetbridge.errors import HostNotFound, HypervisorError, InvalidConfiguration
from jetbridge.model.claim import Claim
from jetbridge.pci.iommu import Reports, is_gpu
from jetbridge.pci.nvlink import NVIDIA, Fabric, addresses_of, configured_fabric, managed_fabric
from jetbridge.pci.problem import Problem
from jetbridge.virt.fabric_manager import FabricManager
from jetbridge.virt.holders import RUNNING

logger = logging.getLogger(__name__)

_LOCK = "nvlink"
"""Held while Fabric Manager and the records may disagree."""


def read_fabric(host: AgentHost, reports: Reports) -> Fabric:
    """Return the host's NVLink topology. While Fabric Manager fails, each of its GPUs has a problem."""
    groups, modules = read_nvlink_options(host.settings)
    configured, manager = configured_fabric(groups), host.fabric_manager
    if manager is None:
        return configured
    gpus = _managed_gpus(host, reports)
    try:
        with host.locks.hold(_LOCK):
            fabric = managed_fabric(manager.partitions(), modules, gpus, _recorded_activations(host))
    except (HypervisorError, InvalidConfiguration) as error:
        cause = f"The NVLink partitions are unknown: {error.facts['reason']}."
        problem = Problem("fabric_manager", cause, "Test [pci]fabric_manager_command with -l on the host.")
        return replace(configured, problems=dict.fromkeys(gpus, problem))
    return replace(fabric, groups={**fabric.groups, **configured.groups})


def activate(host: AgentHost, claim: Claim) -> None:
    """Activate the partition that consists of the claim's GPUs. Raises ``HypervisorError``."""
    manager, uuid = host.fabric_manager, claim.server.uuid
    if manager is None or not (gpus := _gpus_of(host, claim)) or _is_running(host, uuid):
        return

    def refused(reason: str) -> HypervisorError:
        return HypervisorError(
            operation=f"activating NVLink for {', '.join(sorted(gpus))}", host=host.name, reason=reason
        )

    with host.locks.hold(_LOCK):
        gpus_by_partition, active = _partitions(host, manager)
        partition_id = next((key for key, addresses in gpus_by_partition.items() if addresses == gpus), None)
        if partition_id is None:
            raise refused(
                "Fabric Manager has no such partition. Run `jetbridge devices replace`, or migrate the server"
            )
        overlapping = {key for key, addresses in gpus_by_partition.items() if addresses & gpus}
        for key, owner in _recorded_activations(host).items():
            if key in overlapping and _deactivate(host, manager, key, owner):
                active.discard(key)
        if not overlapping & (active | _recorded_activations(host).keys()):
            host.database.write(lambda conn: nvlink.record(conn, claim.compute_node_id, partition_id, uuid))
            if manager.activate(partition_id):
                logger.info(
                    "Activated NVLink partition %s on host %s", partition_id, host.name, extra=log_fields(None, uuid)
                )
                return
            host.database.write(lambda conn: nvlink.forget(conn, claim.compute_node_id, partition_id))
        raise refused(f"partition {partition_id} or one that overlaps it is in use outside this server. See `fmpm -l`")


def deactivate(host: AgentHost, server_uuid: str) -> None:
    """Deactivate the server's partition unless its guest runs. Reconciliation retries after a failure."""
    if (manager := host.fabric_manager) is None:
        return
    with host.locks.hold(_LOCK):
        for key in (key for key, owner in _recorded_activations(host).items() if owner == server_uuid):
            try:
                _deactivate(host, manager, key, server_uuid)
            except (HypervisorError, InvalidConfiguration) as error:
                logger.error(
                    "NVLink partition %s stays active; will retry: %s", key, error, extra=log_fields(None, server_uuid)
                )


def reconcile(host: AgentHost) -> None:
    if host.fabric_manager:
        for uuid in set(_recorded_activations(host).values()):
            with host.locks.try_hold(uuid) as free:
                if free:
                    deactivate(host, uuid)


def findings(host: AgentHost, view: HostView) -> Iterator[AuditFinding]:
    """Report the partitions whose state does not match their guest's.

    A running guest's inactive partition is not repaired, because activation resets the GPUs.
    """
    if (manager := host.fabric_manager) is None:
        return
    with host.locks.hold(_LOCK):
        (_, active), recorded = _partitions(host, manager), _recorded_activations(host)
    for key, uuid in recorded.items():
        if uuid not in view.busy and _is_running(host, uuid) != (key in active):
            text = f"is inactive while server {uuid} runs. Reboot the server hard"
            if key in active:
                text = f"is active while server {uuid} is stopped. The next pass deactivates it"
            yield AuditFinding("devices", f"NVLink partition {key}", text)


def _deactivate(host: AgentHost, manager: FabricManager, key: str, owner: str) -> bool:
    """Deactivate the partition, or return False if a guest uses it.

    After a database restore, that may be an unknown guest.
    """
    if _is_running(host, owner):
        return False
    foreign = {address for address, domain in unknown_holders(host).items() if domain.state in RUNNING}
    if foreign and foreign & _partitions(host, manager)[0].get(key, set()):
        return False
    manager.deactivate(key)
    node = store.node(host)
    host.database.write(lambda conn: nvlink.forget(conn, node.id, key))
    logger.info("Deactivated NVLink partition %s on host %s", key, host.name, extra=log_fields(None, owner))
    return True


def _partitions(host: AgentHost, manager: FabricManager) -> tuple[dict[str, set[str]], set[str]]:
    """Return the GPU addresses of each partition id, and the active ids."""
    listed, (_, modules) = manager.partitions(), read_nvlink_options(host.settings)
    return {each.id: set(addresses_of(each, modules)) for each in listed}, {each.id for each in listed if each.active}


def _managed_gpus(host: AgentHost, reports: Reports) -> set[str]:
    _, modules = read_nvlink_options(host.settings)
    if modules:
        return reports.keys() & modules.values()
    return {address for address, report in reports.items() if report["vendor_id"] == NVIDIA and is_gpu(report)}


def _gpus_of(host: AgentHost, claim: Claim) -> set[str]:
    with host.database.read() as conn:
        devices = pci_devices.of_claim(conn, claim)
    return _managed_gpus(host, {device.address: {**device.extra_info, **vars(device)} for device in devices})


def _recorded_activations(host: AgentHost) -> dict[str, str]:
    with suppress(HostNotFound), host.database.read() as conn:
        return nvlink.activations(conn, compute_nodes.of_host(conn, host.name).id)
    return {}


def _is_running(host: AgentHost, server_uuid: str) -> bool:
    info = host.connection.domain_by_uuid(server_uuid)
    return info is not None and info.state in RUNNING
