"""Reservations. A key is an ID or a name."""

from __future__ import annotations

from typing import TYPE_CHECKING

from jetbridge.client.resources import V1, Resource
from jetbridge.client.session import segment

if TYPE_CHECKING:
    from jetbridge.views.reservations import CreatedReservation, ReservationList, ReservationResult, ReservationView


_PATH = f"{V1}/reservations"


class Reservations(Resource):
    def list(self, *, ended: bool = False) -> ReservationList:
        result: ReservationList = self._session.get(_PATH, ended="true" if ended else None)
        return result

    def show(self, key: str) -> ReservationView:
        result: ReservationResult = self._session.get(f"{_PATH}/{segment(key)}")
        return result["reservation"]

    def create(
        self,
        *,
        duration: str,
        flavor: str | None = None,
        server: str | None = None,
        count: int = 1,
        start: str = "now",
        name: str | None = None,
    ) -> CreatedReservation:
        """Reserve the devices of either a flavor or an existing server."""
        new = {"flavor": flavor, "server": server, "count": count, "start": start, "duration": duration, "name": name}
        result: CreatedReservation = self._session.post(_PATH, {"reservation": new})
        return result

    def change(self, key: str, *, end: str | None = None, duration: str | None = None) -> ReservationView:
        body = {"reservation": {"end": end, "duration": duration}}
        result: ReservationResult = self._session.send("PATCH", f"{_PATH}/{segment(key)}", {}, body)
        return result["reservation"]

    def delete(self, key: str) -> None:
        self._session.send("DELETE", f"{_PATH}/{segment(key)}", {})
