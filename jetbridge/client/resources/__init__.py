"""The API's routes as typed methods, with one module for each noun. No other code spells a URL."""

from __future__ import annotations

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from jetbridge.client.session import Session

V1 = "/jetbridge/v1"
COMPUTE = "/compute/v2.1"


class Resource:
    def __init__(self, session: Session) -> None:
        self._session = session
