"""The caller's address for notices."""

from __future__ import annotations

from typing import TYPE_CHECKING

from jetbridge.client.resources import V1, Resource

if TYPE_CHECKING:
    from jetbridge.views.notices import EmailResult, EmailView

_PATH = f"{V1}/email"


class Email(Resource):
    def show(self) -> EmailView:
        result: EmailResult = self._session.get(_PATH)
        return result["email"]

    def send_code(self, address: str) -> EmailView:
        result: EmailResult = self._session.send("PUT", _PATH, {}, {"address": address})
        return result["email"]

    def confirm(self, code: str) -> EmailView:
        result: EmailResult = self._session.post(f"{_PATH}/confirm", {"code": code})
        return result["email"]

    def switch(self, *, enabled: bool) -> EmailView:
        result: EmailResult = self._session.send("PATCH", _PATH, {}, {"enabled": enabled})
        return result["email"]

    def remove(self) -> EmailView:
        result: EmailResult = self._session.send("DELETE", _PATH, {})
        return result["email"]
