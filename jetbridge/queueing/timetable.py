"""The calendars of all hosts, filled with the running servers and the reservations of one ``State``.

The package's docstring defines the terms.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime, timedelta
from math import ceil, inf

from jetbridge.queueing.calendar import Booking, Calendar, Hold
from jetbridge.queueing.decisions import Cause
from jetbridge.queueing.state import Demand, Holder, Reservation, Shape, State


@dataclass
class Slot:
    """The place of one server in a reservation. It is unused from ``start`` on, and ``missing`` if no host has room."""

    reservation: Reservation
    host: str
    start: float
    end: float
    occupied: bool = False
    missing: bool = False
    booking: Booking | None = None


class Timetable:
    """Each host has two calendars, which are built on first use.

    ``firm`` omits the preemptible servers, and has the reservations and all promises to other requests. ``actual`` has
    all servers, and only the promises that are about to be fulfilled and those to preemptible requests.
    """

    def __init__(self, state: State) -> None:
        self.now, self.turnover = state.now, state.rules.turnover
        self.hosts = {host.name: host for host in state.hosts if host.available}
        self._reservations = {each.id: each for each in state.reservations if each.end > state.now}
        self._holds: dict[str, list[Hold]] = {}
        self._firm: dict[str, Calendar] = {}
        self._actual: dict[str, Calendar] = {}
        members: dict[str | None, list[Hold]] = {}
        for holder in state.holders:
            hold = Hold(holder, self.free_at(holder))
            self._holds.setdefault(holder.host, []).append(hold)
            members.setdefault(holder.reservation, []).append(hold)
        self.preemption = any(each.preemptible for servers in (state.holders, state.waiting) for each in servers)
        self.slots = {name: self._slots(each, members.get(name, [])) for name, each in self._reservations.items()}
        self._enter_reservations()

    def seconds(self, time: datetime) -> float:
        return (time - self.now).total_seconds()

    def time(self, seconds: float) -> datetime:
        """Return a time as a date, rounded up to a whole second."""
        microseconds = self.now.microsecond + round(seconds * 1e6)
        return self.now.replace(microsecond=0) + timedelta(seconds=ceil(microseconds / 1e6))

    def free_at(self, holder: Holder) -> float:
        """Return when the holder's devices will be free and clean.

        An overdue shutdown is assumed to need one more turnover.
        """
        end = inf if holder.ends is None else self.seconds(holder.ends)
        if holder.reservation is not None:
            reservation = self._reservations.get(holder.reservation)
            end = min(end, self.seconds(reservation.end) if reservation else 0)
        if holder.leaving:
            end = min(end, 0)
        return end + self.turnover if end + self.turnover > 0 else self.turnover + 1

    def firm(self, host: str) -> Calendar:
        """Return the host's calendar without preemptible servers."""
        if host not in self._firm:
            holds = (each for each in self._holds.get(host, ()) if not each.holder.preemptible)
            self._firm[host] = Calendar(self.hosts[host], holds)
        return self._firm[host]

    def actual(self, host: str) -> Calendar:
        """Return the host's calendar with all running servers."""
        if host not in self._actual:
            self._actual[host] = Calendar(self.hosts[host], self._holds.get(host, ()))
        return self._actual[host]

    def demands(self, shape: Shape, only: str | None = None) -> Iterator[tuple[str, Demand]]:
        """Yield the available hosts that a shape may use, with its demand there."""
        for host in shape.demands if only is None else shape.demands.keys() & {only}:
            if host in self.hosts:
                yield host, shape.demands[host]

    def hold(self, holder: Holder, until: float) -> None:
        self._actual[holder.host] = self.actual(holder.host).with_hold(Hold(holder, until))
        if not holder.preemptible:
            self._firm[holder.host] = self.firm(holder.host).with_hold(Hold(holder, until))

    def vacate(self, host: str, servers: tuple[str, ...], time: float) -> None:
        """Free the resources of these servers at ``time``, in both calendars."""
        self._actual[host] = self.actual(host).with_leaving(servers, time)
        self._firm[host] = self.firm(host).with_leaving(servers, time)

    def book(self, slot: Slot) -> None:
        demand = slot.reservation.shape.demands.get(slot.host)
        if demand is not None and slot.host in self.hosts and slot.start < slot.end:
            slot.booking = Booking(demand, slot.start, slot.end, Cause.RESERVED)
            self.firm(slot.host).book(slot.booking)

    def unbook(self, slot: Slot) -> None:
        if slot.booking is not None:
            self.firm(slot.host).cancel(slot.booking)
            slot.booking = None

    def best_fit_host(self, shape: Shape, start: float, end: float, only: str | None = None) -> str | None:
        """Return the best-fitting host: it has capacity for the whole interval, and the fewest devices left over."""
        fitting = (
            (self.firm(host).spare(demand, start), host)
            for host, demand in self.demands(shape, only)
            if self.firm(host).fits(demand, start, end)
        )
        return min(fitting, default=(0, None))[1]

    def _slots(self, reservation: Reservation, members: list[Hold]) -> list[Slot]:
        start, end = max(self.seconds(reservation.start), 0), self.seconds(reservation.end) + self.turnover
        servers = {hold.holder.server: hold for hold in members}.values()  # a moving server has two holders
        unused = list(reservation.hosts)
        for holder, _ in servers:
            if holder.host in unused:
                unused.remove(holder.host)
        slots = [Slot(reservation, holder.host, until, end, occupied=True) for holder, until in servers]
        slots += [Slot(reservation, host, start, end) for host in unused]
        return slots[: len(reservation.hosts)]

    def _enter_reservations(self) -> None:
        """Keep each slot on its host if possible, older reservations first. Only then move the others."""
        displaced = []
        for slots in self.slots.values():
            for slot in slots:
                if slot.start >= slot.end or self._host_for(slot, slot.host):
                    self.book(slot)
                else:
                    displaced.append(slot)
        for slot in displaced:
            if host := self._host_for(slot):
                slot.host = host
                self.book(slot)
            else:
                slot.missing = True
        for slot in displaced:
            if slot.missing:
                self.book(slot)  # so that the reservation gets the devices when they are back in service

    def _host_for(self, slot: Slot, only: str | None = None) -> str | None:
        # Devices that are being cleaned or handed over are no reason to move a slot.
        return self.best_fit_host(slot.reservation.shape, max(slot.start, self.turnover), slot.end, only)
