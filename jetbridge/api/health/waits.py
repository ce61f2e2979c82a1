"""The faults that keep GPUs from those who wait for them."""

from __future__ import annotations

import logging
from collections.abc import Collection, Iterator, Mapping
from datetime import timedelta

from jetbridge.api.health import former_members
from jetbridge.api.health.faults import Fault
from jetbridge.api.health.survey import CONTEXT, Survey
from jetbridge.api.shortages import TIMEOUT_SECONDS
from jetbridge.db import queue, reservations, servers, unused_reservations
from jetbridge.errors import JetbridgeError
from jetbridge.model.notice import Kind
from jetbridge.model.reservation import Reservation
from jetbridge.model.server import Server
from jetbridge.quota.demand import devices_without_ports
from jetbridge.rpc.replies import KeptDevices, QueuePlace
from jetbridge.sentences import Sentence

logger = logging.getLogger(__name__)

MAX_NAMED = 3
"""The number of servers that one fault names."""

UNUSED_AFTER = timedelta(minutes=15)
"""The time that a reservation's owner has to start a server, or to replace one."""


def idle(survey: Survey) -> Iterator[Fault]:
    """Yield one fault for each model, because one request can leave GPUs idle on many hosts."""
    for model, sentence in survey.idle_gpus.sentences.items():
        yield Fault(Kind.GPU_IDLE, model, sentence, ("gpu",), survey.idle_gpus.stopped[model])


def left_behind(survey: Survey) -> Iterator[Fault]:
    """Yield two faults for each person, so that admins hear again when someone begins to wait."""
    if not (present := survey.users.own_users()):
        return
    for user, sentence, is_wanted in former_members.find(survey.services.database, present, survey.users.user_name):
        yield Fault(Kind.GPUS_LEFT, user, sentence, ("user",))
        if is_wanted:
            yield Fault(Kind.LEFT_GPU_WANTED, user, Sentence("fault.left_gpu_wanted", sentence.fields), ("user",))


def held_back(survey: Survey) -> Iterator[Fault]:
    places = _ask_for_forecast(survey)
    if kept := {place["server"]: place["kept"] for place in places if "kept" in place}:
        yield from _kept_devices(survey, kept)
    if wanted := {place["server"]: place["unused_reservations"] for place in places if "unused_reservations" in place}:
        yield from _unused_reservations(survey, wanted)


def _ask_for_forecast(survey: Survey) -> list[QueuePlace]:
    with survey.services.database.read() as conn:
        waiting = [entry.instance_uuid for entry in queue.entries(conn) if entry.parked]
    if not (waiting and survey.has_scheduler):
        return []
    try:
        reply = survey.services.bus.call(
            CONTEXT, "scheduler", "forecast_queue", {"server_uuids": waiting}, source="api", timeout=TIMEOUT_SECONDS
        )
    except JetbridgeError as error:  # the other faults must still be found
        logger.warning("Could not forecast the queue: %s", error)
        return []
    places: list[QueuePlace] = reply["waiting"]
    return places


def _unused_reservations(survey: Survey, wanted: Mapping[str, Collection[str]]) -> Iterator[Fault]:
    """Yield the reservations for whose unused devices someone other than their owner waits."""
    with survey.services.database.read() as conn:
        waiting = [entry for entry in queue.entries(conn) if entry.instance_uuid in wanted]
        periods, current = unused_reservations.current(conn), reservations.current(conn, survey.now)
    overdue = {key for key, period in periods.items() if survey.now - period.started_at >= UNUSED_AFTER}
    for reservation in current:
        key, owner = reservation.id, reservation.user
        if key in overdue and any(entry.user_id != owner and key in wanted[entry.instance_uuid] for entry in waiting):
            yield _unused_reservation(reservation, survey.users.user_name(owner), periods[key].devices)


def _unused_reservation(reservation: Reservation, owner: str | None, unused_devices: int) -> Fault:
    sentence = Sentence.of(
        "fault.reservation_unused",
        reservation=reservation.name or None,
        reservation_id=reservation.id,
        user=owner or reservation.user,
        end=reservation.end,
        in_use=unused_devices < reservation.count * devices_without_ports(reservation.spec),
    )
    name = f"{reservation.name[:200]} ({reservation.id[:8]})" if reservation.name else reservation.id
    return Fault(Kind.RESERVATION_UNUSED, name, sentence, ("reservation_id",))


def _kept_devices(survey: Survey, kept: Mapping[str, KeptDevices]) -> Iterator[Fault]:
    """Names are unique only in a project, so each server is also given by its UUID."""

    def described(holder: Server) -> str:
        return (
            f"{holder.display_name} ({holder.uuid}) of user {survey.users.user_name(holder.user_id) or holder.user_id}"
        )

    in_the_way = [uuid for devices in kept.values() for uuid in devices["in_the_way"]]
    with survey.services.database.read() as conn:
        existing = servers.get_many(conn, [*kept, *in_the_way])
    for uuid, devices in kept.items():
        holders = [existing[other] for other in devices["in_the_way"] if other in existing]
        if uuid in existing and holders:
            more = f" and {len(holders) - MAX_NAMED} more" if len(holders) > MAX_NAMED else ""
            sentence = Sentence.of(
                "fault.devices_kept",
                host=devices["host"],
                waiting=existing[uuid].display_name,
                waiting_id=uuid,
                holders=", ".join(map(described, holders[:MAX_NAMED])) + more,
                first_holder_id=holders[0].uuid,
                several=len(holders) > 1,
                jobs=all(holder.has_open_job for holder in holders),
            )
            yield Fault(Kind.DEVICES_KEPT, devices["host"], sentence, ("waiting_id", "first_holder_id"))
