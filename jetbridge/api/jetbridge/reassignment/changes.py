"""Lists the changes that reassign a person's things."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace

from jetbridge.api.jetbridge.reassignment import names
from jetbridge.db import images, owners, servers, volumes
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.db.server_filter import ServerFilter
from jetbridge.identity.resources import People, Resources
from jetbridge.model.image import Image, ImageStatus, Visibility
from jetbridge.model.local_volume import LocalVolume
from jetbridge.model.reservation import Reservation
from jetbridge.model.server import Server, VmState
from jetbridge.views.reassignment import ChangeAction, ChangeKind


@dataclass(frozen=True)
class Owner:
    user_id: str
    project_id: str


@dataclass(frozen=True)
class Change:
    """One line of the plan. ``project_id`` is its subject's present project, and ``to`` its next owner.

    ``server``, ``volumes`` and ``image`` are all that its transaction passes on. ``volumes`` includes snapshots.
    ``renamed`` is the server with its next name and hostname, if the new project has one of its present ones.
    """

    kind: ChangeKind
    id: str
    name: str
    project_id: str
    to: Owner | None = None
    server: Server | None = None
    volumes: tuple[LocalVolume, ...] = ()
    image: Image | None = None
    renamed: Server | None = None

    @property
    def action(self) -> ChangeAction:
        if self.to is None:
            return "cancel" if self.kind == "reservation" else "stop"
        return "give" if self.to.project_id == self.project_id else "move"


def of_user(conn: Connection, people: People, owned: Resources, to: Owner | None) -> list[Change]:
    """Return the changes in the order in which to make them.

    Without ``to``, only their GPUs are freed. The images come first: their project is found through the servers in it.
    """
    cancelled = [_cancel(each) for each in owned.reservations if each.project != people.project_of(owned.user_id)]
    if to is None:
        return [*(_stop(each) for each in owned.servers if _may_hold_gpus(each)), *cancelled]
    passed_on = _with_free_names(conn, _servers_and_volumes(conn, owned, to), owned.name, to)
    return [*_images(conn, owned, to), *passed_on, *cancelled]


def _with_free_names(conn: Connection, planned: list[Change], owner: str, to: Owner) -> Iterator[Change]:
    present = list(servers.find(conn, ServerFilter(project_id=to.project_id)))
    for change in planned:
        if change.server is None or change.action != "move":
            yield change
            continue
        present.append(named := names.among(change.server, owner, present))
        yield change if named == change.server else replace(change, renamed=named)


def _servers_and_volumes(conn: Connection, owned: Resources, to: Owner) -> list[Change]:
    stored = {each.id: each for each in volumes.all_without_metadata(conn)}
    moved = [
        _server(conn, each, to, stored) for each in owned.servers if _owner_of(each) != to and not was_never_built(each)
    ]
    carried = {volume.id for change in moved for volume in change.volumes}
    others = [each for each in owned.volumes if each.id not in carried and _owner_of(each) != to]
    return [*moved, *_volumes(conn, others, to, stored)]


def was_never_built(server: Server) -> bool:
    """Such a server has nothing to pass on. A removal leaves one behind if it cancels a new server's wait."""
    return server.launched_at is None and server.vm_state is VmState.ERROR


def is_usable_by(image: Image, project_id: str) -> bool:
    return image.owner == project_id or image.visibility in (Visibility.PUBLIC, Visibility.COMMUNITY)


def _owner_of(owned: Server | LocalVolume) -> Owner:
    return Owner(owned.user_id, owned.project_id)


def _may_hold_gpus(server: Server) -> bool:
    """A busy server may be about to start."""
    return server.task_state is not None or (server.host is not None and not server.is_released)


def _stop(server: Server) -> Change:
    return Change("server", server.uuid, server.display_name, server.project_id, server=server)


def _cancel(reservation: Reservation) -> Change:
    return Change("reservation", reservation.id, reservation.name, reservation.project)


def _server(conn: Connection, server: Server, to: Owner, stored: dict[str, LocalVolume]) -> Change:
    """A server that changes project takes its volumes and its shelved disk along."""
    if to.project_id == server.project_id:
        return Change("server", server.uuid, server.display_name, server.project_id, to, server)
    attached = {str(each.volume_id) for each in server.listed_volumes}
    disk = images.find(conn, server.shelved_image) if server.shelved_image else None
    carried = _with_snapshots(attached, stored)
    return Change("server", server.uuid, server.display_name, server.project_id, to, server, carried, disk)


def _with_snapshots(volume_ids: set[str], stored: dict[str, LocalVolume]) -> tuple[LocalVolume, ...]:
    found = [each for each in stored.values() if each.id in volume_ids or each.snapshot_of in volume_ids]
    return tuple(sorted(found, key=lambda each: (each.snapshot_of or "", each.id)))


def _volumes(conn: Connection, own: list[LocalVolume], to: Owner, stored: dict[str, LocalVolume]) -> Iterator[Change]:
    own_ids = {each.id for each in own}
    for volume in own:
        carried: tuple[LocalVolume, ...] = (volume,)
        next_owner = to
        if volume.project_id != to.project_id:
            if volume.snapshot_of in own_ids:
                continue  # it goes with its volume
            carried = _with_snapshots({volume.id}, stored)
            if holder := _inseparable_from(conn, volume, stored):
                next_owner = _owner_of(holder)
                carried = tuple(each for each in carried if each.id in own_ids)
        kind: ChangeKind = "snapshot" if volume.snapshot_of else "volume"
        yield Change(kind, volume.id, volume.name or "", volume.project_id, next_owner, volumes=carried)


def _inseparable_from(
    conn: Connection, volume: LocalVolume, stored: dict[str, LocalVolume]
) -> Server | LocalVolume | None:
    """Return a snapshot's volume, or the server that boots from a volume. It cannot leave their project without them."""
    if volume.snapshot_of:
        return stored.get(volume.snapshot_of)
    uuids = [each.server_uuid for each in volumes.attachments(conn, volume_id=volume.id)]
    for server in servers.get_unlocked(conn, uuids).values():
        if any(each.boots and each.volume_id == volume.id for each in server.volumes):
            return server
    return None


def _images(conn: Connection, owned: Resources, to: Owner) -> Iterator[Change]:
    """Give the user's images to a colleague, and take the images of a project in which nothing else remains.

    A public one stays in its project: the new one could delete it.
    """
    in_use = {project_id for user_id, project_id in owners.current(conn, utcnow()) if user_id != owned.user_id}
    shelved = {each.shelved_image for each in owned.servers}
    for image in owned.images:
        is_abandoned = image.owner in owned.vacated - in_use and image.status is ImageStatus.ACTIVE
        moves = is_abandoned and not is_usable_by(image, to.project_id)
        if (moves or _is_given(image, owned.user_id, to)) and image.id not in shelved:
            yield Change("image", image.id, image.name or "", image.owner, to, image=image)


def _is_given(image: Image, user_id: str, to: Owner) -> bool:
    """Return whether the image is the user's, and ``to`` is another member of its project."""
    return image.user_id == user_id and to.user_id != user_id and image.owner == to.project_id
