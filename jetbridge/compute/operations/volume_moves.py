"""The steps that bring local volumes to the host on which they run: a server's volumes, or one that no guest has.

The same steps take a server's volumes to the destination of its move, and back. ``model/volume_copy.py`` has the order
of events.
"""

from __future__ import annotations

import logging
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import replace
from functools import partial
from typing import Any

from jetbridge.compute import kept_disks, peers, volume_copies, volume_files
from jetbridge.compute.host import AgentHost, log_fields
from jetbridge.compute.operations import guest
from jetbridge.db import operations, servers, volumes
from jetbridge.db import volume_copies as copy_rows
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict, JetbridgeError, error_text
from jetbridge.model import states
from jetbridge.model.local_volume import LocalVolume
from jetbridge.model.operation import IN_PROGRESS, Operation
from jetbridge.model.volume_copy import CopyRole, VolumeCopy
from jetbridge.model.workflow import Subject, storing
from jetbridge.sentences.message import own, worded
from jetbridge.steps import workflows
from jetbridge.steps.runner import Interrupted, StepRun
from jetbridge.virt.storage import Progress, Relay, Remote
from jetbridge.volume import moves

logger = logging.getLogger(__name__)


def reserve(host: AgentHost, run: StepRun, conn: Connection) -> list[VolumeCopy]:
    """Reserve space for the volumes that are on other hosts. Raises ``Conflict``."""
    down_time = host.settings.service_down_time
    reserved = [moves.reserve(conn, each, host.name, run.operation.id, down_time) for each in _volume_ids(run)]
    return [each for each in reserved if each is not None]


def _volume_ids(run: StepRun) -> list[str]:
    if run.subject is None:
        return [run.operation.instance_uuid]
    return sorted(str(each.volume_id) for each in run.server.local_volumes)


def disks_share(host: AgentHost, run: StepRun) -> float:
    """Return the part of a move's progress that the server's own disks take, by their sizes."""
    if run.subject is None or not run.server.local_volumes:
        return float(run.subject is not None)
    with host.database.read() as conn:
        volumes_gb = sum(each.size_gb for each in _incoming(conn, host, run))
    disks_gb = run.server.flavor.root_disk_gb + run.server.flavor.ephemeral_gb
    return disks_gb / (disks_gb + volumes_gb) if volumes_gb else 1.0


def _incoming(conn: Connection, host: AgentHost, run: StepRun) -> list[VolumeCopy]:
    return copy_rows.listing(conn, operation_id=run.operation.id, host=host.name, role=CopyRole.INCOMING.value)


def copy(host: AgentHost, run: StepRun, *, after_disks: bool = True) -> None:
    """Copy the volumes into inactive files. Their hosts keep the valid copies."""

    def write(conn: Connection) -> list[VolumeCopy]:
        run.check(conn)
        _request_of(run, conn)
        return reserve(host, run, conn)

    volume_copies.tidy(host)
    copies = host.database.write(write)
    volume_files.report_capacity(host)
    done = 100 * disks_share(host, run) if after_disks else 0.0
    per_gb = (100 - done) / max(sum(each.size_gb for each in copies), 1)
    for incoming in copies:
        with host.database.read() as conn:
            volume, _ = moves.require_arriving(conn, incoming.volume_id, incoming.uuid)
            # A step that also switches can be interrupted after the source has deactivated its file.
            is_switching = copy_rows.listing(conn, uuid=incoming.uuid, role=CopyRole.CURRENT.value)
        if volume.folder_id is not None and not is_switching:
            progress = _progress_of(host, run, incoming, done, per_gb * incoming.size_gb)
            attempt = partial(_copy, host, run, volume, incoming, progress)
            peers.retry_after_lost_link(host, run.context, volume.host, attempt)
        done += per_gb * incoming.size_gb


def _copy(host: AgentHost, run: StepRun, volume: LocalVolume, incoming: VolumeCopy, progress: Progress) -> None:
    """Copy nothing if this host has the data: in a shared folder, or in an unchanged copy that an earlier move kept."""
    files, exported = host.connection.volumes, _ask(host, run, volume, "export_volume")
    described = replace(incoming, version=exported["version"])
    if (active := files.version(volume.id)) is not None:
        if (files.facts().folder_id, volume_copies.version_text(active)) != (volume.folder_id, described.version):
            raise Conflict(
                f"Host {host.name} has another file of {str(volume).lower()}, which may be newer than the database."
                " An administrator can find it with `jetbridge audit`"
            )
    elif _file_with_data(host, described, has_arrived=incoming.version == described.version) is None:
        files.discard(volume.id, incoming.uuid)  # what an interrupted attempt left
        volume_files.prepare(host, replace(volume, host=host.name))
        fetch(
            host,
            run,
            volume,
            exported["bytes"],
            partial(files.fetch, volume.id, incoming.uuid, volume.size_gb),
            progress,
        )
    run.commit(partial(_record, described, 100))


def fetch(
    host: AgentHost,
    run: StepRun,
    source: LocalVolume,
    size: int,
    store: Callable[[Remote, Progress], None],
    progress: Progress,
) -> None:
    """Pass ``store`` the way to another host's exported volume, which has ``size`` bytes of data."""
    kept_disks.make_room(host, size, host.connection.volumes.facts().path)
    if refusal := host.connection.volumes.space(host.settings.min_free_disk_mb).refusal(size):
        raise Conflict(f"The copy of {str(source).lower()} does not fit: {refusal}")
    server = run.subject.uuid if run.subject else None
    with host.hypervisor_span(run.context, "fetch_volume", server, volume=source.id, bytes=str(size)):
        relay = Relay(**_ask(host, run, source, "open_volume"))
        store(Remote(str(source.host), relay=relay, min_free_mb=host.settings.min_free_disk_mb), progress)


def create_from_snapshot(
    host: AgentHost, run: StepRun, volume: LocalVolume, snapshot: LocalVolume, progress: Progress
) -> None:
    """Write a new volume's file from a snapshot on another host, which stays there."""

    def attempt() -> None:
        store = partial(host.connection.volumes.fetch, volume.id, None, volume.size_gb)
        fetch(host, run, snapshot, _ask(host, run, snapshot, "export_volume")["bytes"], store, progress)

    peers.retry_after_lost_link(host, run.context, snapshot.host, attempt)


def _file_with_data(host: AgentHost, incoming: VolumeCopy, *, has_arrived: bool = True) -> tuple[str, str] | None:
    """Return the key and the version of an inactive file that equals the source's file."""
    with host.database.read() as conn:
        kept = moves.kept_on(conn, incoming.volume_id, host.name)
    for each in (*kept, *([incoming] if has_arrived else ())):
        if each.version == incoming.version and (version := host.connection.volumes.version(each.volume_id, each.uuid)):
            return each.uuid, volume_copies.version_text(version)
    return None


def _progress_of(host: AgentHost, run: StepRun, incoming: VolumeCopy, start: float, span: float) -> Progress:
    """Return a callback that records a copy's progress, and raises when its volume or its request is gone."""
    last = time.monotonic()

    def write(percent: int, conn: Connection) -> None:
        request = _request_of(run, conn)
        if workflows.workflow_of(request).subject is Subject.SERVER:
            servers.update(conn, request.instance_uuid, progress=int(start + span * percent / 100))
        _record(replace(incoming, version=None), percent, conn)

    def report(percent: int) -> None:
        nonlocal last
        if host.stopping.is_set():
            raise Interrupted
        if time.monotonic() - last >= guest.PROGRESS_SECONDS:
            last = time.monotonic()
            run.commit(partial(write, percent))

    return report


def _request_of(run: StepRun, conn: Connection) -> Operation:
    """Return the operation that needs the volumes. Raises ``Conflict`` if that has ended."""
    request = run.operation if run.subject else operations.get(conn, int(run.details.parent or run.operation.id))
    if request.state not in IN_PROGRESS:
        raise Conflict(own("The request that needed the volume has ended"))
    return request


def _record(incoming: VolumeCopy, percent: int, conn: Connection) -> None:
    moves.require_arriving(conn, incoming.volume_id, incoming.uuid)
    copy_rows.save(conn, replace(incoming, progress=percent))


@contextmanager
def switching(host: AgentHost, run: StepRun) -> Iterator[Callable[[Connection], None]]:
    """Deactivate the sources of the copied volumes. Yield the work that makes the copies valid, for one transaction."""
    with host.database.read() as conn:
        copies = _incoming(conn, host, run) if _volume_ids(run) else []
        sources = [moves.require_arriving(conn, each.volume_id, each.uuid)[0] for each in copies]
    arrivals = [_take_over(host, run, *each) for each in zip(sources, copies, strict=True)]
    keep_on = run.details.source_host if run.subject else None

    def write(conn: Connection) -> None:
        for arrival in arrivals:
            moves.switch(conn, arrival, keep_on)

    yield write
    for source in sources:
        volume_files.activate(host, source.id)
    if sources:
        volume_copies.tidy(host)
    for name in sorted({str(each.host) for each in sources} - {keep_on}):
        try:
            host.bus.call(run.context, "compute", "tidy_volumes", {}, source=host.source, server=name)
        except JetbridgeError as error:
            logger.warning("Host %s deletes its old volume files later: %s", name, error, extra=log_fields(run.context))


def _take_over(host: AgentHost, run: StepRun, volume: LocalVolume, incoming: VolumeCopy) -> moves.Arrival:
    files = host.connection.volumes
    if volume.folder_id is None:
        return moves.Arrival(incoming)
    if volume_copies.version_text(files.version(volume.id)) == incoming.version:  # the folder is shared
        return moves.Arrival(incoming, volume.folder_id, incoming.uuid)
    if incoming.version is None or (found := _file_with_data(host, incoming)) is None:
        raise Conflict(own(f"The copy of {str(volume).lower()} is missing or outdated. Retry"))
    deactivate = partial(_ask, host, run, volume, "deactivate_volume", copy_uuid=incoming.uuid)
    peers.retry_after_lost_link(host, run.context, volume.host, deactivate)
    return moves.Arrival(incoming, files.initialise(), *found)


def switch(host: AgentHost, run: StepRun) -> None:
    """Make the copies valid."""
    with switching(host, run) as write:
        run.commit(write)


def bring_back(host: AgentHost, run: StepRun) -> None:
    """Return the volumes to the source of a move, with what was written to them.

    If that fails in a revert, the server stays with its volumes, and the move can be confirmed or reverted again.
    """
    with host.database.read() as conn:
        stray = [each for each in copy_rows.listing(conn, operation_id=run.operation.id) if each.host != host.name]
    if any(each.role is CopyRole.INCOMING for each in stray):
        run.commit(partial(moves.abandon, operation_id=run.operation.id))
    try:
        copy(host, run, after_disks=False)
        switch(host, run)
    except JetbridgeError as error:
        host.check_link()
        if host.stopping.is_set():
            raise
        run.commit(partial(moves.abandon, operation_id=run.operation.id))
        volume_copies.tidy(host)
        if run.details.action != states.REVERT.name or run.details.error is not None or not _are_away(host, run):
            raise
        reason = worded(
            "The revert was given up, because the server's volumes could not return: {error}", error=error_text(error)
        )
        host.database.write(
            partial(run.complete, following="spawn", update=storing(error=reason, error_code=error.code))
        )


def recall(host: AgentHost, run: StepRun) -> None:
    """Return volumes that no guest has used since they left. If their host is lost, the kept copies are as good."""
    try:
        bring_back(host, run)
    except JetbridgeError:
        host.check_link()
        with host.database.read() as conn:
            kept = copy_rows.listing(conn, operation_id=run.operation.id, host=host.name, role=CopyRole.KEPT.value)
            sizes = {each.volume_id: found.size_gb for each in kept if (found := volumes.peek(conn, each.volume_id))}
        if host.stopping.is_set() or not kept or any(sizes.get(each.volume_id) != each.size_gb for each in kept):
            raise
        folder_id = host.connection.volumes.initialise()
        for each in kept:
            run.commit(partial(moves.fall_back, kept=each, folder_id=folder_id))
        volume_copies.tidy(host)


def _are_away(host: AgentHost, run: StepRun) -> bool:
    with host.database.read() as conn:
        found = [volumes.peek(conn, each) for each in _volume_ids(run)]
    return all(each is not None and each.host != host.name for each in found)


def require_files(host: AgentHost, run: StepRun) -> None:
    """Raise ``Conflict`` unless this host has the files of the server's local volumes."""
    for volume_id in _volume_ids(run):
        volume_files.path_of(host, volume_id)


def _ask(host: AgentHost, run: StepRun, volume: LocalVolume, method: str, **more: str) -> Any:
    payload = {"volume_id": volume.id, **more}
    return host.bus.call(run.context, "compute", method, payload, source=host.source, server=volume.host)
