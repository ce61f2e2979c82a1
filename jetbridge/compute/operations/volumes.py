"""The host's steps that add a volume to a guest, remove it, and tell the guest its new size."""

from __future__ import annotations

import time
from dataclasses import replace
from functools import partial

from jetbridge.compute import store, volumes
from jetbridge.compute.devices.base import HostView
from jetbridge.compute.host import AgentHost
from jetbridge.compute.hot_plug import attach_device
from jetbridge.compute.operations import delete, power
from jetbridge.compute.operations.interface import POLL_SECONDS, UNPLUG_SECONDS
from jetbridge.db import block_devices, operations, servers
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict
from jetbridge.model.block_device import BlockDevice, BlockDeviceState
from jetbridge.model.context import RequestContext
from jetbridge.model.operation import IN_PROGRESS
from jetbridge.model.refusals import advice_to_stop
from jetbridge.model.space import GIB
from jetbridge.steps.runner import StepRun
from jetbridge.virt.connection import DomainInfo
from jetbridge.virt.guest.volumes import hot_plug_xml, volumes_of
from jetbridge.virt.holders import RUNNING


def plug(host: AgentHost, run: StepRun) -> None:
    """Add the volume to the guest and its definition. A missing domain gets it when it is defined again.

    So does a stopped guest get its boot volume, at the next start.
    """
    device, claim, info = _device(run), run.current, power.info_of(host, run.server)
    assert device is not None
    assert claim is not None
    volumes.require_exclusive(host, run.server.uuid, [device])
    volume = volumes.guest_volume(host, claim, device)
    if info and not device.boots and device.volume_id not in volumes_of(xml := host.connection.domain_xml(info.name)):
        _detach(host, run.context, info, device.volume_id, defined=True)  # a detach may have stopped halfway
        for element in hot_plug_xml(xml, volume):
            attach_device(host, run.context, run.server, info.name, element, what="its first volume")
    attached = replace(device, state=BlockDeviceState.ATTACHED)
    run.commit(lambda conn: block_devices.save(conn, attached, "state"))


def unplug(host: AgentHost, run: StepRun) -> None:
    """Remove the volume from the guest. It stays attached unless libvirt confirms that QEMU has closed it."""
    device, info = _device(run), power.info_of(host, run.server)
    if device is None:  # an earlier request has detached it
        return
    if info is not None:
        _detach(host, run.context, info, device.volume_id, defined=False)
        deadline = time.monotonic() + UNPLUG_SECONDS
        while device.volume_id in volumes_of(host.connection.domain_xml(info.name)):  # a live detach returns early
            if time.monotonic() > deadline:
                advice = advice_to_stop(run.server, "Retry, or stop the server first.")
                raise Conflict(
                    f"The guest did not give back volume {device.volume_id} within {UNPLUG_SECONDS:g} s. {advice}"
                )
            time.sleep(POLL_SECONDS)
        _detach(host, run.context, info, device.volume_id, defined=True)
    run.commit(lambda conn: block_devices.save(conn, device.detached(), *BlockDevice.RELEASE_FIELDS))


def remove_detached(host: AgentHost, view: HostView) -> bool:
    """Take from the stopped guests the volumes that were detached while this host was down. Return whether any were.

    A running guest keeps them: after a restore of the database, it may have got them back since.
    """
    removed = False
    for uuid in sorted({uuid for uuid, each in view.servers.items() if each.detached_volumes} - view.busy):
        with store.idle_server(host, uuid) as server:
            if server is None or server.compute_node_id != view.node.id:
                continue
            if (info := power.info_of(host, server)) is not None:
                if info.state in RUNNING:
                    continue
                attached = {each.volume_id for each in server.listed_volumes}
                for volume_id in sorted(set(server.detached_volumes) - attached):
                    _detach(host, None, info, volume_id, defined=True)
            host.database.write(partial(servers.set_detached_volumes, uuid=uuid, volume_ids=()))
            removed = True
    return removed


def _detach(
    host: AgentHost, context: RequestContext | None, info: DomainInfo, volume_id: str | None, *, defined: bool
) -> None:
    if disk := volumes_of(host.connection.domain_xml(info.name, defined=defined)).get(str(volume_id)):
        with host.hypervisor_span(context, "detach_device", info.uuid, domain=info.name):
            host.connection.detach_device(info.name, disk, defined=defined)


def grow(host: AgentHost, run: StepRun) -> None:
    """Tell a running guest the volume's new size. A stopped guest sees it when it starts."""
    device, info = _device(run), power.info_of(host, run.server)
    if device is not None and info is not None and info.state in RUNNING:
        # Events can arrive out of order.
        with host.database.read() as conn:
            known = operations.of_server(conn, run.server.uuid)
        size_gb = max(each.fields.volume_gb for each in known if each.fields.volume == device.uuid)
        with host.hypervisor_span(run.context, "resize_volume", run.server.uuid, domain=info.name):
            host.connection.resize_volume(info.name, str(device.volume_id), size_gb * GIB)


def remove_guest(host: AgentHost, run: StepRun, waits: power.StopWaits) -> None:
    """Begin a delete by removing the guest, so that the volumes are free by the time the server disappears."""
    uuid, possibly_detached = run.server.uuid, volumes.unsafe_to_delete(host, run.server)

    def preserve(conn: Connection) -> None:
        for device in (each for each in run.server.volumes if each.volume_id in possibly_detached):
            block_devices.save(conn, replace(device, delete_on_termination=False), "delete_on_termination")

    if possibly_detached:  # record this first: without the domain, a repeated step cannot detect them
        run.commit(preserve)
    with waits.ignoring(run.server.domain_name):
        delete.remove_domain(host, run, waits)

    def release(conn: Connection) -> None:
        server, _ = run.check(conn)
        others = [each for each in operations.unfinished(conn, instance_uuid=uuid) if each.id != run.operation.id]
        if server is not None and not any(each.state in IN_PROGRESS for each in others):  # a move has another guest
            for device in server.volumes:
                block_devices.save(conn, device.terminated(), *BlockDevice.RELEASE_FIELDS)

    run.database.write(release)


def _device(run: StepRun) -> BlockDevice | None:
    return next((each for each in run.server.volumes if each.uuid == run.details.volume), None)
