"""Reads where a server's local volumes are, and whether they can move."""

from __future__ import annotations

from jetbridge.db import block_devices, compute_nodes, services, volume_space, volumes
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.model.block_device import BlockDeviceState
from jetbridge.model.local_volume import LocalVolume
from jetbridge.model.volume import VolumeStatus
from jetbridge.model.volume_copy import VolumePlace, VolumeRoom


def of_server(conn: Connection, server_uuid: str, down_time: int | None = None) -> tuple[VolumePlace, ...]:
    """Return the server's volumes, as the embedded service would store them. Obstacles need ``down_time``."""
    places = []
    for device in block_devices.of_servers(conn, [server_uuid]).get(server_uuid, ()):
        new = None if device.volume_id else device.source
        data_id = new.snapshot_id if new else device.volume_id
        data = volumes.peek(conn, data_id) if data_id else None
        if device.state is BlockDeviceState.RELEASED or not (sized := new or data):
            continue
        reason = data and down_time is not None and obstacle(conn, data, down_time, only_read=bool(new))
        text = f"local {str(data).lower()} {reason}" if reason else None
        places.append(VolumePlace(device.volume_id, sized.size_gb, data.host if data else None, text))
    return tuple(places)


def rooms(conn: Connection) -> dict[str, VolumeRoom]:
    """Return the volume folders that differ from the default, by host."""
    folders = volume_space.special_folders(conn)
    separate = {host for host, each in folders.items() if each.separate_gb is not None}
    nodes = [node for node in compute_nodes.listing(conn) if node.host in separate] if separate else []
    free = {host: each.free_gb for host, each in volume_space.capacities(conn, nodes).items()} if nodes else {}
    return {host: VolumeRoom(free.get(host), each.problem is None) for host, each in folders.items()}


def obstacle(conn: Connection, volume: LocalVolume, down_time: int, *, only_read: bool = False) -> str | None:
    """Say why a volume or snapshot cannot move now, as the words after "it". With ``only_read``, a copy of it leaves."""
    if volume.host is None:
        return None
    if volume.status != VolumeStatus.AVAILABLE:
        return f"has the status {volume.status}"
    if not only_read and volumes.is_being_copied(conn, volume.id):
        return "is being copied"
    if volume.folder_id is None:  # it has no data yet
        return None
    if not is_up(conn, volume.host, down_time):
        return "is on a host that is down"
    folder = volume_space.folder(conn, volume.host)
    return "is on a host that cannot use its volume folder" if folder.problem else None


def is_up(conn: Connection, host: str, down_time: int) -> bool:
    agent = services.computes(conn, [host]).get(host)
    return agent is not None and agent.is_alive(utcnow(), down_time)
