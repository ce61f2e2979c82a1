"""Says what a change loses, and what it leaves open to the old project."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, replace

from jetbridge.api.call import Call
from jetbridge.api.jetbridge.reassignment.changes import Change, Owner, is_usable_by
from jetbridge.db import (
    flavors,
    floating_ips,
    images,
    request_specs,
    reservation_members,
    reservations,
    security_groups,
    servers,
    shares,
    volume_lists,
)
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.db.volume_lists import VolumeFilter
from jetbridge.errors import OverQuota
from jetbridge.identity.resources import People
from jetbridge.model import server_changes
from jetbridge.model.footprint import restored
from jetbridge.model.image_use import images_of
from jetbridge.model.networks.routed import NETWORK_ID
from jetbridge.model.networks.security_group import default_group_id
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server import Server
from jetbridge.model.share import requested_shares
from jetbridge.network import groups
from jetbridge.reasons import some


def of_change(call: Call, conn: Connection, people: People, change: Change, planned: Mapping[str, Change]) -> list[str]:
    """``planned`` has all changes of the plan, by ID."""
    if change.action == "cancel":
        return list(_stopped_by_cancel(conn, people, change, planned))
    found = list(_interrupted(change.server)) if change.server and change.action != "give" else []
    if change.to is not None and change.action == "move":
        old, new = people.project_name(change.project_id), people.project_name(change.to.project_id)
        move = _Move(call, conn, change.to, old, new)
        found += move.of_name(change)
        found += move.of_server(change.server, planned) if change.server else ()
        found += move.of_volumes(change)
    return found


def _interrupted(server: Server) -> Iterator[str]:
    if server.has_open_job:
        yield "Its job is ended."
    elif server_changes.is_on(server):
        yield "It is shut down, which ends its programs."


def _stopped_by_cancel(
    conn: Connection, people: People, change: Change, planned: Mapping[str, Change]
) -> Iterator[str]:
    inside = [uuid for uuid, within in reservation_members.current(conn, utcnow()).items() if within == change.id]
    for server in servers.get_unlocked(conn, inside).values():
        is_stopped_anyway = server.uuid in planned and planned[server.uuid].action != "give"
        if server_changes.is_on(server) and not is_stopped_anyway:
            yield f"Server {server.display_name} of {people.user_name(server.user_id)} runs in it, and is stopped."


@dataclass(frozen=True)
class _Move:
    """``old`` and ``new`` are the names of the two projects."""

    call: Call
    conn: Connection
    to: Owner
    old: str
    new: str

    def of_name(self, change: Change) -> Iterator[str]:
        if (before := change.server) is None or (after := change.renamed) is None:
            return
        yield f"It is renamed to {after.display_name}, because project {self.new} has a server with its name or hostname."
        if after.hostname != before.hostname:
            yield f"Its hostname changes too, so run `sudo hostnamectl set-hostname {after.hostname}` in it."

    def of_server(self, server: Server, planned: Collection[str]) -> Iterator[str]:
        spec = request_specs.get(self.conn, server.uuid)
        yield from self._network_losses(server)
        yield from self._open_networks(server)
        yield from self._images(server, spec, planned)
        yield from self._limits(server, spec)
        if lost := set(requested_shares(spec.hints)) - shares.of_project(self.conn, self.to.project_id).keys():
            yield f"It loses the shares {some(lost)}, which no host offers to project {self.new}."
        for each in reservations.current(self.conn, utcnow(), server.project_id):
            if each.server == server.uuid and each.id not in planned:
                yield f"Its reservation {each.name or each.id} is cancelled."

    def of_volumes(self, change: Change) -> Iterator[str]:
        for name in sorted({each.name for each in change.volumes if each.name and not each.snapshot_of}):
            if volume_lists.count(self.conn, VolumeFilter(False, {"project_id": self.to.project_id, "name": name})):
                yield f"Project {self.new} also has a volume {name}, so commands need their IDs until you rename one."

    def _network_losses(self, server: Server) -> Iterator[str]:
        for floating in floating_ips.of_ports(
            self.conn, [nic.port_id for nic in server.networks if nic.port_id]
        ).values():
            yield f"It loses the floating IP {floating.address}, which stays in project {self.old}."
        if all(nic.network_id != NETWORK_ID for nic in server.networks):
            return
        had = groups.of_servers(self.conn, [server]).get(server.uuid, [])
        if [each.is_default for each in had] != [True]:
            names = some([each.name for each in had]) or "none"
            yield f"It gets the default security group of project {self.new} in place of its own: {names}."

    def _open_networks(self, server: Server) -> Iterator[str]:
        for name in sorted({nic.network for nic in server.networks if nic.network_id != NETWORK_ID}):
            yield f"Its network {name} is not filtered, so project {self.old} may still reach it there."
        default = default_group_id(self.to.project_id)
        rules = security_groups.rules_by_group(self.conn, [default]).get(default, ())
        sources = {
            each.remote_prefix or "any address"
            for each in rules
            if each.direction == "ingress" and not each.remote_group_id
        }
        if sources and any(nic.network_id == NETWORK_ID for nic in server.networks):
            yield f"The default security group of project {self.new} also admits connections from {some(sources)}."

    def _images(self, server: Server, spec: RequestSpec, planned: Collection[str]) -> Iterator[str]:
        needed = {*images_of(spec.image_ref, spec.image_properties), *spec.cds.inserted}
        for image in images.listing(self.conn):
            name, moves = image.name or image.id, image.id in planned or image.id == server.shelved_image
            if moves or is_usable_by(image, self.to.project_id):
                continue
            if image.id in needed:
                yield f"Its image {name} stays in project {self.old}. It starts, but cannot be rebuilt from that image."
            elif image.properties.get("instance_uuid") == server.uuid:
                yield f"Its snapshot {name} stays in project {self.old}, whose members can read the files in it."

    def _limits(self, server: Server, spec: RequestSpec) -> Iterator[str]:
        project_id = self.to.project_id
        try:
            self.call.services.quotas.admit(
                self.conn, replace(restored(spec), project_id=project_id), self.to.user_id, 1, 1
            )
        except OverQuota as error:
            yield f"It cannot start in project {self.new} now, because of the quota for {error.facts['limits']}."
        if not server.flavor.is_public:
            usable = flavors.find(self.conn, is_public=None, project_id=project_id, include_disabled=True)
            if all(each.flavorid != server.flavor.flavorid for each in usable):
                yield f"It keeps the private flavor {server.flavor.name}, which project {self.new} could not choose."
