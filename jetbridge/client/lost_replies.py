"""Finds out what has become of a change whose reply was lost. The change itself is never sent again."""

from __future__ import annotations

import time
from collections.abc import Callable
from contextlib import suppress
from itertools import filterfalse
from typing import TYPE_CHECKING

from jetbridge.client import polling
from jetbridge.client.errors import UNREACHABLE, ClientError

if TYPE_CHECKING:
    from jetbridge.views.requests import RequestOutcome
    from jetbridge.views.states import RequestState

KEY_HEADER = "Jetbridge-Request-Key"
ARRIVAL_SECONDS = 2.0
"""How long a request that the service does not know may still be on its way."""
RECONNECT_SECONDS = 30.0
"""How long a command that otherwise waits for nothing tries to reach the service again."""
_KNOWN: tuple[RequestState, ...] = ("answered", "accepted")


class NoReply(ClientError):
    """A request may have reached the service, but no reply came."""


class OutcomeUnknown(ClientError):
    """A change was not refused, and may have been carried out."""


class AcceptedWithoutReply(OutcomeUnknown):
    """A change is in its server's history, but the service no longer has its reply."""

    def __init__(self, message: str, server_id: str) -> None:
        headline = "The request was accepted, but its reply was lost. Do not repeat it."
        super().__init__(message, UNREACHABLE, headline=headline)
        self.server_id = server_id


def find_outcome(
    ask: Callable[[], RequestOutcome], loss: NoReply, *, outage_seconds: float, running_seconds: float
) -> RequestOutcome:
    """Return the outcome of a request that was answered or accepted. Raises ``OutcomeUnknown``."""
    with suppress(ClientError):
        outcome = polling.outlast(ask, deadline=time.monotonic() + outage_seconds)
        if _is_open(outcome):
            seconds = running_seconds if outcome["state"] == "running" else ARRIVAL_SECONDS
            outcome = next(filterfalse(_is_open, polling.polls(ask, timeout=seconds)), outcome)
        if not _is_open(outcome):
            return outcome
    headline = "No reply came, so the request may have been carried out. Check that before you repeat it."
    raise OutcomeUnknown(loss.message, UNREACHABLE, headline=loss.headline or headline)


def _is_open(outcome: RequestOutcome) -> bool:
    return outcome["state"] not in _KNOWN
