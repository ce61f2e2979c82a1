"""Finds the servers and volumes whose files are gone, and describes every record for the plan of a restore."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import datetime

from jetbridge.api.agents import SOURCE
from jetbridge.api.call import Call
from jetbridge.api.jetbridge.recovery.rules import data_state
from jetbridge.api.jetbridge.recovery.rules.data_state import Survey
from jetbridge.db import backups, servers, services, volumes
from jetbridge.db.clock import utcnow
from jetbridge.db.server_filter import ServerFilter
from jetbridge.errors import JetbridgeError
from jetbridge.image.snapshots import Snapshots
from jetbridge.model.backup import DataState, Kind, has_local_disks
from jetbridge.model.image import ImageStatus
from jetbridge.model.local_volume import LocalVolume
from jetbridge.model.server import Server
from jetbridge.sentences.prose import unclosed
from jetbridge.views.backups import BackupIdentity
from jetbridge.views.restores import RestoreInventory, ServerDataRecord, VolumeDataRecord


def survey(call: Call, wanted: Sequence[Server], wanted_volumes: Sequence[LocalVolume]) -> Survey:
    """Ask the hosts. Everything on a host that is forced down or removed counts as lost."""
    states: dict[str, DataState] = {}
    held: dict[str, set[str]] = {}
    for key, state, host in _without_asking_hosts(call, wanted, wanted_volumes):
        if state is None:
            held.setdefault(str(host), set()).add(key)
        else:
            states[key] = state
    on_hosts = _ask_hosts(call, held)
    states |= on_hosts.states
    for server in wanted:
        if states[server.uuid] is DataState.MISSING and not has_local_disks(server):
            states[server.uuid] = DataState.EMPTY
    return Survey(states, on_hosts.unknown_hosts)


def _without_asking_hosts(
    call: Call, wanted: Sequence[Server], wanted_volumes: Sequence[LocalVolume]
) -> Iterator[tuple[str, DataState | None, str | None]]:
    """Yield the ID, the state and the host of each. The state is None if only that host knows it."""
    with call.services.database.read() as conn:
        records = {each.id: backups.find(conn, each.id) for each in wanted_volumes if each.folder_id is None}
    for server in wanted:
        state = data_state.of_server(server)
        if state is None and server.host is None:
            state = DataState.MISSING if _lacks_file(call, str(server.shelved_image)) else DataState.INTACT
        yield server.uuid, state, server.host
    for volume in wanted_volumes:
        yield volume.id, data_state.of_volume(volume, records.get(volume.id)), volume.host


def _ask_hosts(call: Call, held: dict[str, set[str]]) -> Survey:
    with call.services.database.read() as conn:
        agents, now = services.computes(conn), utcnow()
    states: dict[str, DataState] = {}
    unknown_hosts: dict[str, str] = {}
    for host, keys in sorted(held.items()):
        lost: set[str] = set()
        if host not in agents or agents[host].forced_down:
            lost = keys
        elif not agents[host].is_alive(now, call.services.settings.service_down_time):
            unknown_hosts[host] = "It is down"
        else:
            try:
                bus = call.services.bus
                reply = bus.call(call.context, "compute", "find_missing_data", {}, source=SOURCE, server=host)
                lost = {*reply["servers"], *reply["volumes"]}
            except JetbridgeError as error:
                unknown_hosts[host] = unclosed(error.message)
        otherwise = DataState.UNKNOWN if host in unknown_hosts else DataState.INTACT
        states |= {key: DataState.MISSING if key in lost else otherwise for key in keys}
    return Survey(states, unknown_hosts)


def _lacks_file(call: Call, image_id: str) -> bool:
    return not Snapshots(call.services.settings, call.services.images).has_data(call.context, image_id)


def inventory(call: Call) -> RestoreInventory:
    """Return the body of ``GET /restores``."""
    with call.services.database.read() as conn:
        all_servers, all_volumes = servers.find(conn, ServerFilter()), volumes.all_without_metadata(conn)
        results, deleted = backups.all_records(conn), backups.deleted_servers(conn)
    found = survey(call, all_servers, all_volumes)
    records = list(_records(all_servers, all_volumes, found))
    stored = () if call.services.glance else call.services.images.list()
    images = [each for each in stored if each.status is ImageStatus.ACTIVE and _lacks_file(call, each.id)]
    return {
        "missing": [
            *(BackupIdentity(id=each.id, kind="image", name=each.name) for each in images),
            *(each for each in records if each["state"] == DataState.MISSING.value),
        ],
        "unknown_hosts": dict(found.unknown_hosts),
        "known": list(found.states),
        "records": records,
        "saved_at": {key: _time(each.saved_at) for key, each in results.items() if each.saved_at},
        "deleted": sorted({*deleted, *results} - found.states.keys()),
    }


def _records(
    all_servers: Sequence[Server], all_volumes: Sequence[LocalVolume], found: Survey
) -> Iterator[ServerDataRecord | VolumeDataRecord]:
    for server in all_servers:
        yield {
            "id": server.uuid,
            "kind": Kind.SERVER,
            "name": server.display_name,
            "created_at": _time(server.created_at),
            "size_gb": server.flavor.root_disk_gb,
            "flavor": server.flavor.name,
            "is_shelved": server.host is None and server.launched_at is not None,
            "shelved_image": server.shelved_image,
            "state": found.states[server.uuid].value,
        }
    devices = {device.volume_id: (each.uuid, device.boots) for each in all_servers for device in each.attached_volumes}
    for volume in all_volumes:
        server_id, boots = devices.get(volume.id, (None, False))
        yield {
            "id": volume.id,
            "kind": Kind.VOLUME,
            "name": volume.name,
            "created_at": _time(volume.created_at) if volume.created_at else None,
            "size_gb": volume.size_gb,
            "server_id": server_id,
            "boots": boots,
            "state": found.states[volume.id].value,
        }


def _time(moment: datetime) -> str:
    return f"{moment:%Y-%m-%dT%H:%M:%S.%fZ}"
