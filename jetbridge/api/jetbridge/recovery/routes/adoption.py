"""The routes of `jetbridge adopt`. The command carries out most of its plan through the ordinary routes."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from contextvars import copy_context
from dataclasses import replace
from functools import partial

from fastapi import APIRouter, Response

from jetbridge.api.call import Call, ComputeCall
from jetbridge.api.compute import server_flavors, server_workflows
from jetbridge.api.jetbridge.access import PREFIX, find_server
from jetbridge.api.jetbridge.recovery.from_disk import disk_recovery, unused_disks
from jetbridge.api.jetbridge.recovery.rules import adoption_items, after_recovery
from jetbridge.api.policy import needs
from jetbridge.api.results import returns, returns_nothing
from jetbridge.db import actions, adoption_goals, mobility, notices, request_specs, restore_holds, servers, services
from jetbridge.db.actions import Action
from jetbridge.db.adoption_goals import StoredGoal
from jetbridge.db.clock import utcnow
from jetbridge.db.codec import flavor_from_json
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict, Invalid, JetbridgeError, NotFound
from jetbridge.model import adoption, server_changes
from jetbridge.model.adoption import Change, Goal, Item
from jetbridge.model.disk import DiskKind, UnusedDisk
from jetbridge.model.footprint import wants_devices
from jetbridge.model.notice import Kind, for_owner
from jetbridge.model.server import Server
from jetbridge.rpc.bus import Payload
from jetbridge.sentences import Sentence
from jetbridge.steps import lost_cards
from jetbridge.views.adoption import AdoptionChange, AdoptionPlan, ChangeNotKept

HOSTS_AT_ONCE, HOST_SECONDS = 16, 30.0

router = APIRouter(prefix=PREFIX)


@router.post("/adoption-plan", dependencies=[needs("jetbridge:disks:recover")], **returns(AdoptionPlan))
def plan(call: ComputeCall, begin: bool = False) -> AdoptionPlan:
    """List the ``changes`` that ``jetbridge adopt`` would record. Every host looks for them now.

    ``skipped`` has the disks that may not be the ones last in use. ``not_kept`` has the changes that it cannot record.
    ``begin`` stores each server's ``goal``, which later plans keep to until it is reached.
    """
    reports, unseen = _ask_hosts(call)
    disks = unused_disks.listing(call.services, call.context)
    unused_disks.update_holds(call.services, disks)
    latest = unused_disks.latest(call.services, call.context, disks)
    with call.services.database.read() as conn:
        stored = adoption_goals.read(conn)
    items = [item for disk in latest for item in _items_of_disk(call, disk, stored)]
    replaced = {item.id for item in items if item.disk}
    items += [each for each in _items_of_hosts(call, reports, disks, unseen) if each.id not in replaced]
    items = [adoption.with_lost_cards(each, _lost_cards(reports, each)) for each in items]
    owed = _owed_starts(call, stored, adoption_items.planned_ids(items))
    items = adoption_items.with_owed_starts(items, owed)
    if begin:
        call.services.database.write(partial(_begin, items))
    return {
        "changes": [_view(item) for item in sorted(items, key=adoption.order)],
        "skipped": [
            {"disk": disk.id, "host": disk.host} for disk in disks if disk not in latest and _may_be_in_use(disk)
        ],
        "unseen": unseen,
        "not_kept": _not_kept(call, latest, reports),
    }


def _may_be_in_use(disk: UnusedDisk) -> bool:
    return disk.kind is not DiskKind.RETAINED and not disk.is_of_deleted_server


def _items_of_hosts(
    call: Call, reports: dict[str, Payload], disks: list[UnusedDisk], unseen: dict[str, str]
) -> Iterator[Item]:
    for host, report in reports.items():
        for item in _items_of_host(call, host, report):
            if not (item.change is Change.SHELVED and adoption_items.may_be_elsewhere(item.id, disks, unseen)):
                yield item


def _lost_cards(reports: dict[str, Payload], item: Item) -> list[str]:
    lost: dict[str, list[str]] = reports.get(str(item.host), {}).get("lost_cards", {})
    return lost.get(item.id, [])


def _begin(items: list[Item], conn: Connection) -> None:
    """Store the goals, and tell the owners of the known servers that are left running."""
    now = utcnow()
    adoption_goals.save(conn, {item.id: item.goal for item in items if item.goal and not item.obstacle}, now)
    for server in servers.get_many(conn, sorted(item.id for item in items if item.obstacle)).values():
        notices.add(conn, for_owner(server, Kind.DEVICE_LOST, Sentence(lost_cards.NOT_ADOPTED), now, now.date()))


def _owed_starts(call: Call, stored: Mapping[str, StoredGoal], planned: set[str]) -> dict[str, Item]:
    """Return the starts that an earlier adoption owes, by server. Forget the goals that no longer matter."""
    with call.services.database.read() as conn:
        found = servers.get_many(conn, stored)
        starts = actions.latest(conn, list(found), server_changes.STARTS)
    owed, reached = {}, []
    for uuid, server in sorted(found.items()):
        if _is_start_owed(server, stored[uuid], starts.get(uuid)):
            owed[uuid] = Item("server", uuid, server.display_name, Change.STARTED, server.host, goal=stored[uuid].goal)
        elif server.host and uuid not in planned:
            reached.append(uuid)
    if reached:
        call.services.database.write(lambda conn: adoption_goals.delete(conn, reached))
    return owed


def _is_start_owed(server: Server, stored: StoredGoal, last_start: Action | None) -> bool:
    started_at = last_start.start_time if last_start and not last_start.failure else None
    return adoption_items.is_start_owed(
        server, stored.goal, since=stored.created_at, started_at=started_at, now=utcnow()
    )


def _view(item: Item) -> AdoptionChange:
    return {
        "kind": item.kind,
        "id": item.id,
        "name": item.name,
        "change": item.change,
        "host": item.host,
        "recorded_host": item.recorded_host,
        "disk": item.disk,
        "volume": item.volume,
        "flavor": item.flavor,
        "goal": item.goal,
        "may_release": item.may_release,
        "risks": list(item.risks),
        "size_gb": item.size_gb,
        "restarts": item.restarts,
        "obstacle": item.obstacle,
    }


def _not_kept(call: Call, disks: list[UnusedDisk], reports: dict[str, Payload]) -> list[ChangeNotKept]:
    texts = {uuid: each for report in reports.values() for uuid, each in report.get("nics", {}).items()}
    guests = {disk.server: disk for disk in disks if disk.server and disk.guest}
    with call.services.database.read() as conn:
        found = servers.get_many(conn, [*texts, *guests])
    for uuid in guests.keys() & found.keys():
        texts[uuid] = adoption.nic_differences(found[uuid], guests[uuid].macs)
    return [
        {"id": uuid, "name": server.display_name, "text": text}
        for uuid, server in sorted(found.items())
        for text in texts[uuid]
    ]


@router.post("/servers/{server_id}/adopt-flavor", dependencies=[needs("jetbridge:disks:recover")], **returns_nothing())
def adopt_flavor(call: ComputeCall, server_id: str) -> None:
    """Give a released server the flavor that its host has noted next to its disk, if that is another one."""
    server = find_server(call.services, call.context, server_id)
    if server.host and (flavor := _ask_host(call, server.host)["flavors"].get(server.uuid)):
        server_flavors.adopt_flavor(call, server.uuid, flavor_from_json(flavor))


@router.post(
    "/servers/{server_id}/adopt-shelve", dependencies=[needs("jetbridge:disks:recover")], **returns_nothing(202)
)
def adopt_shelve(call: ComputeCall, server_id: str) -> Response:
    """Take a server that boots from a volume off its host, if no host has a guest or a folder of it."""
    server = find_server(call.services, call.context, server_id)
    uuid, (reports, unseen) = server.uuid, _ask_hosts(call)
    is_gone = server.host in reports and reports[server.host]["goals"].get(uuid) == Goal.SHELVED
    if not is_gone or adoption_items.may_be_elsewhere(uuid, unused_disks.listing(call.services, call.context), unseen):
        raise Conflict(f"Server {uuid} may still have a guest on a host. See `jetbridge adopt --dry-run`.")
    call.services.database.write(lambda conn: restore_holds.end(conn, uuid))
    return server_workflows.start(call, server, "shelve", step="offload")


def _ask_host(call: Call, host: str) -> Payload:
    bus = call.services.bus
    return bus.call(call.context, "compute", "find_changes", {}, source="api", server=host, timeout=HOST_SECONDS)


def _ask_hosts(call: Call) -> tuple[dict[str, Payload], dict[str, str]]:
    """Return the report of each host, and the reason for each that is missing."""
    down_time = call.services.settings.service_down_time
    with call.services.database.read() as conn:
        hosts = sorted(services.live_hosts(conn, utcnow(), down_time))
        unseen = dict.fromkeys(unused_disks.down_hosts(conn, down_time), "it is down")

    with ThreadPoolExecutor(HOSTS_AT_ONCE, thread_name_prefix="adopt") as threads:
        results = {host: threads.submit(copy_context().run, _ask_host, call, host) for host in hosts}
    reports = {}
    for host, result in results.items():
        try:
            reports[host] = result.result()
        except JetbridgeError as error:
            unseen[host] = error.message
    return reports, unseen


def _items_of_disk(call: Call, disk: UnusedDisk, stored: Mapping[str, StoredGoal]) -> Iterator[Item]:
    with call.services.database.read() as conn:
        server = servers.get_many(conn, [disk.server]).get(disk.server) if disk.server else None
        spec = request_specs.get(conn, server.uuid) if server else None
        has_drive = server is not None and mobility.has_drive(conn, server)
    spec = request_specs.from_json(disk.note.spec) if disk.note else spec
    is_released = spec is not None and (
        after_recovery.was_released(disk, spec) or (spec.omitted is not None and not disk.has_devices)
    )
    item = adoption.of_disk(
        disk,
        server,
        wants_devices=spec is not None and wants_devices(spec),
        is_released=is_released,
        has_drive=has_drive,
        earlier=_earlier_goal(disk, stored),
    )
    # The recovery itself reports such an error, unless an earlier item removes its cause.
    with suppress(Conflict, Invalid, NotFound):
        item = replace(item, risks=disk_recovery.recover(call, disk, disk_recovery.Choices(dry_run=True)).review.risks)
    yield item
    if server and disk.guest:
        for device in server.attached_volumes:
            if device.volume_id not in disk.volumes and not device.boots:
                yield Item(
                    "server", item.id, item.name, Change.DETACHED, disk.host, volume=device.volume_id, risks=item.risks
                )


def _earlier_goal(disk: UnusedDisk, stored: Mapping[str, StoredGoal]) -> Goal | None:
    found = stored.get(str(disk.server))
    return found.goal if found and disk.kind is DiskKind.LOST else None


def _items_of_host(call: Call, host: str, report: Payload) -> Iterator[Item]:
    with call.services.database.read() as conn:
        found = servers.get_many(conn, [*report["goals"], *report["grown"], *report["detached"].values()])
    return adoption_items.of_report(host, report, found)
