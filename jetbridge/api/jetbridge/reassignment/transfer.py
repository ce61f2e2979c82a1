"""Stores the new owner and project of a server, a volume or an image."""

from __future__ import annotations

from dataclasses import replace

from jetbridge.api.jetbridge.reassignment.changes import Change, Owner
from jetbridge.db import (
    floating_ips,
    images,
    interfaces,
    notices,
    ports,
    request_specs,
    reservation_members,
    reservations,
    routed,
    security_groups,
    servers,
    volumes,
)
from jetbridge.db import owners as owner_rows
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict
from jetbridge.identity.resources import People
from jetbridge.model.context import RequestContext
from jetbridge.model.notice import Kind, for_owner
from jetbridge.model.operation import Operation
from jetbridge.model.server import Server
from jetbridge.model.server_changes import caused_by
from jetbridge.model.workflow import GIVE
from jetbridge.network import groups
from jetbridge.sentences import Sentence
from jetbridge.steps import notice_events, owners, reservation_notices, workflows


def store(conn: Connection, caller: RequestContext, people: People, change: Change, to: Owner) -> Operation | None:
    """Make a checked change. For a server, return the operation that tells Placement and its host."""
    for each in change.volumes:
        if volume := volumes.find(conn, each.id):  # the host's periodic pass then rewrites its note
            volumes.save(conn, replace(volume, user_id=to.user_id, project_id=to.project_id))
    if change.image is not None:
        _pass_on_image(conn, change.image.id, to)
    if (before := change.server) is None:
        return None
    project = None
    if change.action == "move":
        _move(conn, caller, before, to.project_id)
        project = people.project_name(to.project_id)
    server = owners.change(conn, servers.get(conn, before.uuid), to.user_id)
    if change.renamed is not None:
        server = _rename(conn, caller, server, change.renamed)
    owners.announce(conn, caller, server, people.user_name(to.user_id), before.user_id, project)
    home = people.project_of(before.user_id)
    if before.user_id != to.user_id and home is not None and (project or home != to.project_id):
        _tell_former_owner(conn, caller, replace(before, project_id=home, asker_id=None), was_moved=bool(project))
    return workflows.begin(conn, caller, server, GIVE)


def _pass_on_image(conn: Connection, image_id: str, to: Owner) -> None:
    """An image of a whole project becomes one of the whole new project."""
    image = images.get(conn, image_id, lock=True)
    user_id = to.user_id if image.user_id else None
    images.update(conn, replace(image, owner=to.project_id, user_id=user_id, updated_at=utcnow()))


def _tell_former_owner(conn: Connection, caller: RequestContext, before: Server, *, was_moved: bool) -> None:
    """The former owner is outside the server's project, so the notice is in their own, and names nobody."""
    now = utcnow()
    sentence = caused_by(caller, Sentence.of("changed.taken", at=now, moved=was_moved))
    notices.add(conn, for_owner(before, Kind.GIVEN, sentence, now, caller.request_id, sentence.code))


def _rename(conn: Connection, caller: RequestContext, server: Server, renamed: Server) -> Server:
    """Call after the move, so that only the new project is told the name."""
    servers.update(conn, server.uuid, display_name=renamed.display_name, hostname=renamed.hostname)
    notice_events.server_changed(conn, caller, server, "rename", new_name=renamed.display_name)
    return servers.get(conn, server.uuid)


def _move(conn: Connection, caller: RequestContext, server: Server, project_id: str) -> None:
    """Only a guest that is off can move: it then has no open connection, console, share or reserved place."""
    if server.host is not None and not server.is_released:
        raise Conflict(f"Server {server.uuid} must be stopped first. Repeat `jetbridge user reassign`.")
    now = utcnow()
    for reservation in reservations.current(conn, now, server.project_id):
        if reservation.server == server.uuid:
            with reservation_notices.changing(conn, caller, reservation, now):
                reservations.cancel(conn, reservation, now)
    reservation_members.enter(conn, server.uuid, None, now)
    owner_rows.move_server(conn, server.uuid, project_id)
    request_specs.save(conn, replace(request_specs.get(conn, server.uuid), project_id=project_id))
    _move_ports(conn, server, project_id)


def _move_ports(conn: Connection, server: Server, project_id: str) -> None:
    """Each port keeps its address. It leaves the old project's groups, and so its trust, for the new default group."""
    routed.lock(conn)
    for nic in server.networks:
        interfaces.set_groups(conn, nic.id, ())
    for port_id in ports.find(conn, [nic.port_id for nic in server.networks if nic.port_id]):
        port = replace(ports.get(conn, port_id), project_id=project_id)
        floating_ips.disassociate(conn, port_id)
        security_groups.forget_port(conn, port_id)
        ports.save(conn, port)
        groups.bind_new_port(conn, port, ())
