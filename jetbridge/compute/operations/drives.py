"""The host's steps that grow a server's root disk and change its CDs, also while the guest runs."""

from __future__ import annotations

import logging
from dataclasses import replace

from jetbridge.compute import cds, lost_disks, ownership, root_disk
from jetbridge.compute.host import AgentHost, log_fields
from jetbridge.compute.hot_plug import attach_device
from jetbridge.compute.operations import power
from jetbridge.db import request_specs
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict, JetbridgeError
from jetbridge.extra_specs.buses import cd_bus
from jetbridge.extra_specs.resolve import stored_settings
from jetbridge.model.claim import Claim
from jetbridge.model.refusals import advice_to_stop
from jetbridge.sentences.message import own, worded
from jetbridge.steps.runner import StepRun
from jetbridge.virt.guest import cds as guest_cds
from jetbridge.virt.guest import parse_domain
from jetbridge.virt.guest.volumes import with_controller

logger = logging.getLogger(__name__)


def grow_root_disk(host: AgentHost, run: StepRun) -> None:
    assert run.current is not None
    try:
        ownership.require_folder(host, run.server)
        lost_disks.write_server_note(host, run.current)  # first, so that the disk is never larger than its note says
        root_disk.grow(host, run.context, run.server)
    except JetbridgeError as error:
        advice = advice_to_stop(run.server, "Repeat the request, or stop and start the server.")
        raise Conflict(
            worded(
                "The root disk now counts as {size} GiB, but could not be grown yet: {error}",
                size=run.details.root_gb,
                error=error.message,
            ),
            fix=own(advice),
        ) from error


def change_cds(host: AgentHost, run: StepRun) -> None:
    """Copy the new CD, put it into the guest, and only then record it and delete the old one."""
    before = run.current
    assert before is not None
    ownership.require_folder(host, run.server)
    wanted = request_specs.cds_from_json(run.details.cds)
    after = replace(before, spec=replace(before.spec, cds=wanted))

    def record(conn: Connection) -> None:
        request_specs.save(conn, replace(request_specs.get(conn, run.server.uuid), cds=wanted))

    try:
        for image_id in set(wanted.inserted) - set(before.spec.cds.inserted):
            cds.copy(host, run.context, after, image_id)
        at_next_start = not _put_into_guest(host, run, after)
    except JetbridgeError:
        _remove_unused(host, run, before)
        raise
    run.commit(record, at_next_start=at_next_start)
    lost_disks.write_server_note(host, after)
    cds.end_warnings(host, run.context, after)
    _remove_unused(host, run, after)


def _put_into_guest(host: AgentHost, run: StepRun, claim: Claim) -> bool:
    """Change the definition and the running guest. Return False if that guest lacks a drive until its next start."""
    connection, uuid, paths = host.connection, run.server.uuid, cds.in_folder(host, claim).paths
    if (info := power.info_of(host, run.server)) is None:
        return True
    defined = guest_cds.with_media(connection.domain_xml(info.name, defined=True), paths)
    with host.hypervisor_span(run.context, "change_cd", uuid, domain=info.name):
        if info.state != "shutoff":
            for disk in guest_cds.live_changes(connection.domain_xml(info.name), defined):
                connection.change_medium(info.name, disk)
        connection.define_domain(defined)
    if info.state == "shutoff":
        return True
    settings = stored_settings(run.server.flavor, claim.spec.image_properties)
    bus = cd_bus(settings, parse_domain(defined).arch, installer=claim.spec.cds.installer)
    for number, path in enumerate(paths):
        live = connection.domain_xml(info.name)
        if path is not None and path not in guest_cds.files_in(live):
            drive = guest_cds.cd_drive(number, path, bus, ())
            if bus != "scsi" or drive.target in guest_cds.targets_of(live):
                return False
            elements = with_controller(live, drive)
            if number in guest_cds.media_of(defined):  # an eject has removed it from the running guest
                connection.detach_device(info.name, elements[-1], defined=True)
            for element in elements:
                attach_device(host, run.context, run.server, info.name, element, what="a CD drive")
    return True


def _remove_unused(host: AgentHost, run: StepRun, claim: Claim) -> None:
    try:
        cds.remove_unused(host, claim)
    except JetbridgeError as error:
        uuid = run.server.uuid
        fields = log_fields(run.context, uuid)
        logger.warning("Server %s keeps the copy of a CD until its next change: %s", uuid, error, extra=fields)
