"""The mail server and the chats to which notices are sent."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from jetbridge.client.resources import V1, Resource
from jetbridge.client.session import segment

if TYPE_CHECKING:
    from jetbridge.views.channels import ChannelList, ChannelResult, ChannelView

_PATH = f"{V1}/channels"


class Channels(Resource):
    def list(self) -> list[ChannelView]:
        result: ChannelList = self._session.get(_PATH)
        return result["channels"]

    def add_mail(
        self, server: str, *, sender: str, test_to: str, security: str = "starttls", user: str = "", password: str = ""
    ) -> ChannelResult:
        mail = {"server": server, "security": security, "sender": sender, "user": user, "password": password}
        result: ChannelResult = self._session.send("PUT", f"{_PATH}/mail", {}, {"mail": mail, "test_to": test_to})
        return result

    def add_chat(self, name: str, url: str, *, projects: Sequence[str] = (), for_admins: bool = False) -> ChannelResult:
        body = {"url": url, "projects": projects, "for_admins": for_admins}
        result: ChannelResult = self._session.send("PUT", f"{_PATH}/{segment(name)}", {}, body)
        return result

    def send_test(self, name: str, to: str | None = None) -> None:
        self._session.post(f"{_PATH}/{segment(name)}/test", {"test_to": to})

    def remove(self, name: str) -> None:
        self._session.send("DELETE", f"{_PATH}/{segment(name)}", {})
