"""What an admin has allowed members."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from jetbridge.client.resources import V1, Resource

if TYPE_CHECKING:
    from jetbridge.views.choices import ChoicesView


class Choices(Resource):
    def show(self) -> ChoicesView:
        result: ChoicesView = self._session.get(f"{V1}/choices")
        return result

    def update(self, changes: Mapping[str, str | int | bool | None]) -> ChoicesView:
        """Change ``extend``, ``grow_disk``, ``reserve`` or ``names``."""
        result: ChoicesView = self._session.send("PATCH", f"{V1}/choices", {}, dict(changes))
        return result
