"""The caller's notices."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from jetbridge.client.resources import V1, Resource

if TYPE_CHECKING:
    from jetbridge.views.notices import NoticeList, NoticeView

_PATH = f"{V1}/notices"


class Notices(Resource):
    def list(self, *, current: bool = False, project: bool = False) -> list[NoticeView]:
        """Return the notices, the newest first. ``project`` adds those of the project's other members."""
        result: NoticeList = self._session.get(_PATH, current=str(current), project=str(project))
        return result["notices"]

    def dismiss(self, ids: Sequence[int]) -> None:
        self._session.post(f"{_PATH}/dismiss", {"ids": ids})
