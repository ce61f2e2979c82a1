"""Reads what a person owns. The API and ``jetbridge user`` share it, because the command also works without the service."""

from __future__ import annotations

from collections import Counter
from collections.abc import Container, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime

from jetbridge.db import floating_ips, images, keypairs, owners, queue, reservations, servers, volumes
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.db.gpus import Gpus, gpu_models
from jetbridge.db.server_filter import ServerFilter
from jetbridge.db.users import read_former_names
from jetbridge.errors import NotFound
from jetbridge.identity.overrides import Account
from jetbridge.identity.views import user_view
from jetbridge.model.image import Image
from jetbridge.model.local_volume import LocalVolume
from jetbridge.model.networks.routed import FloatingIp
from jetbridge.model.reservation import Reservation
from jetbridge.model.server import Server
from jetbridge.model.user import PROJECT, USER, stable_id
from jetbridge.views.user_resources import OwnedResource, OwnedServer, UserResources
from jetbridge.views.users import UserView


@dataclass(frozen=True)
class People:
    """The present users, and the names and last projects of all who ever were. Each is by ID."""

    users: Mapping[str, UserView]
    user_names: Mapping[str, str]
    project_names: Mapping[str, str]
    last_projects: Mapping[str, str | None]

    @classmethod
    def read(cls, conn: Connection, accounts: Mapping[str, Account]) -> People:
        users = {each["id"]: each for each in map(user_view, accounts.values())}
        names: dict[str, dict[str, str]] = {USER: {}, PROJECT: {}}
        last_projects = {}
        for former in read_former_names(conn).values():
            names[former.kind][former.id] = former.name
            if former.kind == USER:
                last_projects[former.id] = former.project_id
        for user in users.values():
            names[USER][user["id"]], names[PROJECT][user["project_id"]] = user["name"], user["project"]
        return cls(users, names[USER], names[PROJECT], last_projects)

    def project_of(self, user_id: str) -> str | None:
        return self.users[user_id]["project_id"] if user_id in self.users else None

    def project_name(self, project_id: str) -> str:
        return self.project_names.get(project_id, project_id)

    def user_name(self, user_id: str) -> str:
        return self.user_names.get(user_id, user_id)

    @property
    def staffed_projects(self) -> set[str]:
        return {each["project_id"] for each in self.users.values()}


@dataclass(frozen=True)
class Resources:
    """What one user owns. ``vacated`` are the projects that the user has worked in and that have no members now."""

    user_id: str
    name: str
    servers: Sequence[Server]
    volumes: Sequence[LocalVolume]
    reservations: Sequence[Reservation]
    images: Sequence[Image]
    floating_ips: Sequence[FloatingIp]
    key_pairs: Sequence[str]
    vacated: frozenset[str]


def find(conn: Connection, people: People, key: str) -> Resources:
    """Return what the user with this name or ID owns, also a removed one. Raises ``NotFound``."""
    known = people.user_names.keys() | {user_id for user_id, _ in owners.current(conn, utcnow())}
    if key in known:
        return read(conn, people, key, people.user_name(key))
    found = read(conn, people, stable_id(USER, key), key)
    if found.user_id not in known and not found.key_pairs:
        raise NotFound(f"User {key!r} could not be found. `jetbridge user list` shows the users.")
    return found


def of_former_users(conn: Connection, people: People) -> list[Resources]:
    """Return the removed users who still own a server, a volume or a reservation, by name."""
    removed = {user_id for user_id, _ in owners.current(conn, utcnow())} - people.users.keys()
    return [read(conn, people, each, people.user_name(each)) for each in sorted(removed, key=people.user_name)]


def read(conn: Connection, people: People, user_id: str, name: str) -> Resources:
    own_volumes = [each for each in volumes.all_without_metadata(conn) if each.user_id == user_id]
    servers_ever = owners.servers_ever(conn, user_id)
    worked_in = {*servers_ever.values(), *(each.project_id for each in own_volumes), stable_id(PROJECT, name)}
    worked_in.update(filter(None, [people.last_projects.get(user_id)]))
    vacated = frozenset(worked_in - people.staffed_projects)
    return Resources(
        user_id,
        name,
        sorted(servers.find(conn, ServerFilter(user_id=user_id)), key=lambda each: (each.display_name, each.uuid)),
        sorted(own_volumes, key=lambda each: (each.name or "", each.id)),
        [each for each in reservations.current(conn, utcnow()) if each.user == user_id],
        _images(conn, user_id, vacated, servers_ever),
        [each for each in floating_ips.listing(conn) if each.project_id in vacated],
        [each.name for each in keypairs.find(conn, user_id)],
        vacated,
    )


def _images(conn: Connection, user_id: str, projects: Container[str], server_uuids: Container[str]) -> list[Image]:
    """Return the user's images, those of these projects, and the snapshots of these servers."""
    return [
        each
        for each in images.listing(conn)
        if each.user_id == user_id or each.owner in projects or each.properties.get("instance_uuid") in server_uuids
    ]


def held_gpus(conn: Connection) -> Counter[str]:
    """Count each server's GPUs, of all device kinds."""
    held: Counter[str] = Counter()
    for server_uuid, _, count in Gpus(gpu_models(conn)).held(conn):
        held[server_uuid] += count
    return held


def view(conn: Connection, people: People, found: Resources) -> UserResources:
    user, home = people.users.get(found.user_id), people.project_of(found.user_id)
    gpus, waiting = held_gpus(conn), {each.instance_uuid for each in queue.entries(conn) if each.parked}

    def owned(key: str, name: str | None, project_id: str) -> OwnedResource:
        project, left_behind = people.project_name(project_id), project_id != home
        return {"id": key, "name": name or "", "project": project, "project_id": project_id, "left_behind": left_behind}

    def server_view(server: Server) -> OwnedServer:
        return {
            **owned(server.uuid, server.display_name, server.project_id),
            "state": "waiting" if server.uuid in waiting else server.vm_state.value,
            "gpus": gpus[server.uuid],
        }

    return {
        "id": found.user_id,
        "name": found.name,
        "status": user["status"] if user else "removed",
        "project": user["project"] if user else None,
        "project_id": home,
        "servers": list(map(server_view, found.servers)),
        "volumes": [
            {
                **owned(each.id, each.name, each.project_id),
                "size_gb": each.size_gb,
                "is_snapshot": bool(each.snapshot_of),
            }
            for each in found.volumes
        ],
        "reservations": [
            {**owned(each.id, each.name, each.project), "start": _time(each.start), "end": _time(each.end)}
            for each in found.reservations
        ],
        "images": [owned(each.id, each.name, each.owner) for each in found.images],
        "floating_ips": [owned(each.id, each.address, each.project_id) for each in found.floating_ips],
        "key_pairs": list(found.key_pairs),
    }


def _time(when: datetime) -> str:
    return f"{when:%Y-%m-%dT%H:%M:%SZ}"
