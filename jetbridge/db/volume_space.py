"""Counts the hosts' capacity for volumes. Volumes and snapshots count with their full size, although they are sparse.
So does each copy that a move is making or has kept.

A volume folder on the guests' file system shares their capacity: its volumes add to the host's reserved disk, which the
scheduler, Placement and each claim already subtract.
"""

from __future__ import annotations

import math
from dataclasses import dataclass

import sqlalchemy as sa

from jetbridge.db import compute_nodes, tables
from jetbridge.db.codec import from_row
from jetbridge.db.compute_nodes import ComputeNode
from jetbridge.db.connection import Connection
from jetbridge.db.tables import volume_copies, volume_folders, volumes
from jetbridge.model.volume_copy import CopyRole

_FILES = sa.union_all(
    sa.select(volumes.c.host, (volumes.c.size_gb + volumes.c.growth_gb).label("size_gb")),
    sa.select(volume_copies.c.host, volume_copies.c.size_gb).where(volume_copies.c.role != CopyRole.CURRENT.value),
).subquery()
_v, _f, _n = _FILES.c, volume_folders.c, tables.compute_nodes.c
_SIZE = sa.func.sum(_v.size_gb)
_GB_ON_GUEST_FILE_SYSTEM = sa.select(_SIZE).where(
    _v.host == sa.bindparam("host"), ~sa.exists().where(_f.host == _v.host, _f.separate_gb.is_not(None))
)
_FOLDER = sa.select(volume_folders).where(_f.host == sa.bindparam("host"))


@dataclass(frozen=True)
class VolumeFolder:
    """A host's folder for volumes. ``separate_gb`` is its file system's size, or None if the guests' disks share it."""

    separate_gb: int | None = None
    problem: str | None = None


@dataclass(frozen=True)
class Capacity:
    """The GiB that a host has left for volumes."""

    free_gb: int
    folder: VolumeFolder


def folder(conn: Connection, host: str) -> VolumeFolder:
    row = conn.execute(_FOLDER, {"host": host}).first()
    return VolumeFolder() if row is None else from_row(VolumeFolder, row)


def special_folders(conn: Connection) -> dict[str, VolumeFolder]:
    """Return the folders that differ from the default, by host."""
    return {row.host: from_row(VolumeFolder, row) for row in conn.execute(sa.select(volume_folders))}


def save_folder(conn: Connection, host: str, reported: VolumeFolder) -> None:
    conn.execute(volume_folders.delete().where(_f.host == host))
    if reported != VolumeFolder():
        conn.execute(volume_folders.insert().values(host=host, **vars(reported)))


def reserved_gb(conn: Connection, node: ComputeNode) -> int:
    """Return what the host's volumes add to its reserved disk, which is not multiplied by the allocation ratio."""
    shared = int(conn.scalar(_GB_ON_GUEST_FILE_SYSTEM, {"host": node.host}) or 0)
    return math.ceil(shared / node.disk_allocation_ratio) if shared else 0


def add_reserved(conn: Connection, node: ComputeNode, added_gb: int) -> None:
    """Change the reserved disk of a locked host at once, so that no claim takes the space before its next inventory."""
    change = tables.compute_nodes.update().where(_n.id == node.id)
    conn.execute(change.values(reserved_disk_gb=_n.reserved_disk_gb + added_gb))


def capacities(conn: Connection, nodes: list[ComputeNode]) -> dict[str, Capacity]:
    """Return the capacity of one host, or of many."""
    single_node = nodes[0] if len(nodes) == 1 else None
    sizes = sa.select(_v.host, _SIZE).group_by(_v.host)
    used = {
        host: int(size)
        for host, size in conn.execute(sizes.where(_v.host == single_node.host) if single_node else sizes)
    }
    folders = special_folders(conn)
    claimed = compute_nodes.usage(conn, [single_node.id] if single_node else None)
    found = {}
    for node in nodes:
        volume_folder, ratio = folders.get(node.host, VolumeFolder()), node.disk_allocation_ratio
        if volume_folder.separate_gb is None:
            guest_disks_gb = claimed[node.id].disk_gb if node.id in claimed else 0
            free = (node.local_gb - node.reserved_disk_gb) * ratio - guest_disks_gb
        else:
            free = volume_folder.separate_gb * ratio - used.get(node.host, 0)
        found[node.host] = Capacity(max(int(free), 0), volume_folder)
    return found
