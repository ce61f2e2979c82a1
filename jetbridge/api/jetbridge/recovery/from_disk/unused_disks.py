"""Lists the disks that no server uses: lost and retained guest folders, and images and volumes without a record."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from datetime import UTC, datetime

from jetbridge.api.jetbridge.recovery.from_disk import other_copies
from jetbridge.api.jetbridge.recovery.rules import disk_checks
from jetbridge.api.services import ApiServices
from jetbridge.db import claims, host_credentials, lost_disks, operations, restore_holds, server_notes, servers
from jetbridge.db import services as service_rows
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.db.server_filter import ServerFilter
from jetbridge.errors import JetbridgeError
from jetbridge.image import notes
from jetbridge.model import recovery
from jetbridge.model.context import RequestContext
from jetbridge.model.disk import DiskKind, UnusedDisk
from jetbridge.model.image import Image, ImageStatus
from jetbridge.views.audit import AuditFindingView


def listing(services: ApiServices, context: RequestContext, host: str | None = None) -> list[UnusedDisk]:
    """Return the unused disks. With ``host``, return only that host's folders."""
    with services.database.read() as conn:
        found = [*disk_checks.deduplicated(lost_disks.listing(conn, host)), *retained(conn, host)]
        found += other_copies.kept(conn, host, services.settings.service_down_time)
    return found if host else [*found, *images(services, context)]


def down_hosts(conn: Connection, service_down_time: int) -> list[str]:
    """Return the hosts whose disks may be missing from the listing, including those that have never connected."""
    joined = {host for host, each in host_credentials.listing(conn).items() if each.credential}
    known = service_rows.hosts_of(conn, service_rows.COMPUTE) | joined
    return sorted(known - service_rows.live_hosts(conn, utcnow(), service_down_time))


def find(services: ApiServices, context: RequestContext, disk_id: str, host: str | None) -> UnusedDisk:
    return disk_checks.named(listing(services, context, host), disk_id, host)


def latest(services: ApiServices, context: RequestContext, disks: list[UnusedDisk]) -> list[UnusedDisk]:
    """Return the disks that `disks recover --all` takes."""
    uuids = frozenset(disk.server for disk in disks if disk.server)
    files = other_copies.recorded_files(services, context, (each for each in disks if each.kind is DiskKind.VOLUME))
    with services.database.read() as conn:
        existing = servers.get_many(conn, list(uuids))
        recorded = servers.find_uuids(conn, ServerFilter(uuids=uuids, deleted=None)) if uuids else ()
        recorded = tuple(set(recorded) - restore_holds.deleted_in_backup(conn, recorded))
        down = down_hosts(conn, services.settings.service_down_time)
    intact = {key for key, state in files.items() if state is not recovery.VolumeFile.MISSING}
    return recovery.latest(disks, existing, set(recorded) - existing.keys(), intact_volumes=intact, down_hosts=down)


def retained(conn: Connection, host: str | None) -> list[UnusedDisk]:
    in_use = {each.fields.target for each in operations.unfinished(conn)}  # the spare folder of a rebuild
    return [
        UnusedDisk(
            claim.server.folder,
            DiskKind.RETAINED,
            claim.host,
            claim.server.uuid,
            server_notes.describe(claim.server, claim.spec),
        )
        for claim in claims.retained(conn)
        if host in (None, claim.host) and claim.uuid not in in_use
    ]


def images(services: ApiServices, context: RequestContext) -> list[UnusedDisk]:
    return [*(() if services.glance else _unrecorded_files(services)), *_unlinked_shelve_images(services, context)]


def update_holds(services: ApiServices, disks: list[UnusedDisk]) -> None:
    """Record which servers have a shelved disk among these, which must include all unused images."""
    shelved = {disk.server for disk in disks if disk.kind is DiskKind.SHELVED and disk.server}
    services.database.write(lambda conn: restore_holds.store_shelved_images(conn, shelved))


def image_findings(services: ApiServices, context: RequestContext) -> list[AuditFindingView]:
    """Return the audit's findings about images. They belong to no host. ``ledger`` is a finding's category."""

    def finding(subject: str, text: str) -> AuditFindingView:
        return {"host": "", "ledger": "images", "subject": subject, "text": text, "notice": False}

    def text(disk: UnusedDisk) -> str:
        name = f" ({disk.image_name})" if disk.image_name else ""
        if disk.kind is DiskKind.SHELVED:
            return f"is a shelved disk{name} of server {disk.server} that the database has lost track of. {disk.advice}"
        return f"is an image file{name} that the database has no record of. {disk.advice}"

    try:
        return [finding(disk.id, text(disk)) for disk in images(services, context)]
    except JetbridgeError as error:
        return [finding("images", f"can't be audited: {error.message}")]


def _unrecorded_files(services: ApiServices) -> Iterator[UnusedDisk]:
    for path in services.images.unrecorded_files():
        note = notes.read(path)
        server = note.shelved if note else None
        with suppress(FileNotFoundError):
            status = path.stat()
            yield UnusedDisk(
                path.name,
                DiskKind.SHELVED if server else DiskKind.IMAGE,
                server=server.uuid if server else None,
                note=server,
                path=str(path),
                size=status.st_size,
                modified=_time(datetime.fromtimestamp(status.st_mtime, UTC)),
                image_name=note.image.name if note else None,
            )


def _unlinked_shelve_images(services: ApiServices, context: RequestContext) -> Iterator[UnusedDisk]:
    """Yield the recorded shelve images that their server no longer refers to, as after a database restore."""
    candidates = [
        image
        for image in services.image_catalog.list(context)
        if image.protected and image.status is ImageStatus.ACTIVE and _is_from_shelve(services, image)
    ]
    with services.database.read() as conn:
        owners = servers.get_many(conn, [image.properties.get("instance_uuid", "") for image in candidates])
    for image in candidates:
        server = owners.get(image.properties.get("instance_uuid", ""))
        # Users can set the property, so it counts only within the image's project.
        if server is not None and server.project_id == image.owner and server.shelved_image != image.id:
            yield UnusedDisk(
                image.id,
                DiskKind.SHELVED,
                server=server.uuid,
                size=image.size,
                modified=_time(image.created_at),
                image_name=image.name,
            )


def _is_from_shelve(services: ApiServices, image: Image) -> bool:
    """The owner can rename an image, so its note counts too. Glance's images and those of old releases have none."""
    if (image.name or "").endswith("-shelved"):
        return True
    note = None if services.glance else notes.read(services.images.folder / image.id)
    return note is not None and note.shelved is not None


def _time(moment: datetime) -> str:
    return f"{moment:%Y-%m-%dT%H:%M:%SZ}"
