"""Chooses the host of a local volume, and checks and reserves disk space for it."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import contextmanager

from jetbridge.config.settings import Settings
from jetbridge.db import aggregates, compute_nodes, services, volume_space, volumes
from jetbridge.db.clock import utcnow
from jetbridge.db.compute_nodes import ComputeNode
from jetbridge.db.connection import Connection
from jetbridge.db.volume_space import Capacity
from jetbridge.errors import Conflict, Promised
from jetbridge.model.local_volume import LocalVolume
from jetbridge.steps import gate


def choose(conn: Connection, size_gb: int, project_id: str, settings: Settings, *, blank: bool) -> str | None:
    """Return the usable host with the most free capacity. Raises ``Conflict`` if the volume fits nowhere.

    Return None for a blank volume if there are several hosts. It is then created on the host of the first server that
    attaches it. For any other, call this within the gate: it prefers a host whose space is not promised.
    """
    nodes = compute_nodes.listing(conn)
    if len(nodes) == 1:
        return nodes[0].host
    capacities = _usable(conn, nodes, project_id, settings)
    if not capacities:
        raise Conflict("No host can store a volume now. An administrator can find the cause with `jetbridge audit`.")
    by_room = sorted(capacities, key=lambda host: -capacities[host].free_gb)
    _require(capacities[by_room[0]], size_gb)
    if blank:
        return None
    return next((host for host in by_room if _spare_gb(conn, host, capacities[host]) >= size_gb), by_room[0])


def choose_for_move(conn: Connection, volume: LocalVolume, settings: Settings, planned_gb: Mapping[str, int]) -> str:
    """Return another host for a volume or snapshot. Raises ``Conflict``. ``planned_gb`` is what earlier moves will take.

    A snapshot prefers the host of its volume. Otherwise the host with the most free capacity wins. Call it within the gate.
    """
    nodes = [node for node in compute_nodes.listing(conn) if node.host != volume.host]
    capacities = _usable(conn, nodes, volume.project_id, settings)
    free = {host: each.free_gb - planned_gb.get(host, 0) for host, each in capacities.items()}
    fitting = [host for host in free if free[host] >= volume.size_gb]
    if not fitting:
        raise Conflict(f"No other enabled host can take its {volume.size_gb} GiB.")
    original = volumes.peek(conn, volume.snapshot_of) if volume.snapshot_of else None
    fitting.sort(key=lambda host: (original is None or original.host != host, -free[host]))
    for host in fitting:
        if _spare_gb(conn, host, capacities[host]) - planned_gb.get(host, 0) >= volume.size_gb:
            return host
    raise Promised(
        f"No other enabled host can take its {volume.size_gb} GiB: their free space is promised to reservations or to"
        " requests in the queue."
    )


def _spare_gb(conn: Connection, host: str, capacity: Capacity) -> int:
    """Return the free GiB that are not promised. Nothing is promised of a file system that has only volumes."""
    if capacity.folder.separate_gb is not None:
        return capacity.free_gb
    return capacity.free_gb - gate.disk_limit(conn, host).promised_gb


def _usable(conn: Connection, nodes: list[ComputeNode], project_id: str, settings: Settings) -> dict[str, Capacity]:
    """Return the capacity of those hosts that can take a volume of the project now."""
    agents, now = services.computes(conn), utcnow()
    down_time = settings.service_down_time
    usable = {host for host, agent in agents.items() if agent.is_alive(now, down_time) and not agent.disabled}
    if "AggregateMultiTenancyIsolation" in settings.enabled_filters:  # the host gets the volume's image and data
        members = aggregates.memberships(conn)
        usable -= {node.host for node in nodes if node.id in members and not members[node.id].admits(project_id)}
    capacities = volume_space.capacities(conn, [node for node in nodes if node.host in usable])
    return {host: each for host, each in capacities.items() if each.folder.problem is None}


def require_one_with_room(conn: Connection, volumes_gb: int, own_disks_gb: int) -> None:
    """Raise ``Conflict`` unless an enabled host can spare a server's new volumes and disks. Call it within the gate."""
    enabled = {host for host, agent in services.computes(conn).items() if not (agent.disabled or agent.forced_down)}
    capacities = volume_space.capacities(conn, [node for node in compute_nodes.listing(conn) if node.host in enabled])
    most = 0
    for host, each in sorted(capacities.items(), key=lambda pair: -pair[1].free_gb):
        if each.folder.problem is None and most < min(volumes_gb, each.free_gb):
            shared_gb = own_disks_gb if each.folder.separate_gb is None else 0
            most = max(most, _spare_gb(conn, host, each) - shared_gb)
    if volumes_gb > most:
        raise Conflict(
            f"The server's volumes need {volumes_gb} GiB on one host, but no host has more than {most} GiB left for"
            " them. Delete unused volumes, snapshots or servers, or ask an admin for more space."
        )


@contextmanager
def admitting(conn: Connection, host: str | None, size_gb: int, server_uuid: str | None = None) -> Iterator[None]:
    """Check that the host can spare ``size_gb`` more, run the block, and update the host's reserved disk space.

    Call it within the gate. ``server_uuid`` is the server that the volume is for. Raises ``Conflict`` and ``HostNotFound``.
    """
    if host is None:
        yield
        return
    with reserving(conn, host, size_gb):
        if volume_space.folder(conn, host).separate_gb is None:
            gate.require_disk(conn, host, size_gb, server_uuid)
        yield


@contextmanager
def reserving(conn: Connection, host: str, size_gb: int) -> Iterator[None]:
    """Like ``admitting``, for space that the scheduler or the gate has granted already, or that a rollback needs."""
    compute_nodes.lock(conn, compute_nodes.of_host(conn, host).id)
    node = compute_nodes.of_host(conn, host)
    _require(volume_space.capacities(conn, [node])[host], size_gb)
    before = volume_space.reserved_gb(conn, node)
    yield
    volume_space.add_reserved(conn, node, volume_space.reserved_gb(conn, node) - before)


def _require(capacity: Capacity, size_gb: int) -> None:
    if capacity.folder.problem is not None:
        raise Conflict(f"The host cannot store volumes now: {capacity.folder.problem}.")
    if size_gb > capacity.free_gb:
        raise Conflict(
            f"Not enough space for {size_gb} GiB: the host has {capacity.free_gb} GiB left for volumes. Choose a smaller"
            " size, or delete unused volumes, snapshots or servers."
        ).with_sentence("busy.disk")
