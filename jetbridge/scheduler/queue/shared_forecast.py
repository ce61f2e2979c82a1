"""Keeps the one forecast that all readers of the queue share, so that a poll does not plan the queue again.

It is only shown. Grants, admissions and reservations read the state themselves, under the queue's lock.
"""

from __future__ import annotations

import threading
from collections.abc import Sequence
from datetime import datetime, timedelta

from jetbridge.db.clock import utcnow
from jetbridge.db.codec import canonical
from jetbridge.model.context import RequestContext
from jetbridge.rpc import payloads, replies
from jetbridge.rpc.bus import Handler, Payload
from jetbridge.scheduler.queue.forecast import queue_positions
from jetbridge.scheduler.queue.reader import StateReader

MAX_AGE = timedelta(minutes=1)
"""Some inputs drift without a stored change: recent usage, an overdue shutdown, and Placement's traits."""

LONG_QUEUE = 20
MIN_AGE = timedelta(seconds=5)
"""The forecast of a long queue is costly, and one hand-over changes its inputs about seven times. It is therefore made
at most this often, which is the commands' interval of polling, unless a request has joined since.
"""

MAX_ANSWERS = 256


class SharedForecast:
    """Thread-safe. The first reader after a change makes the forecast, and the others wait for it."""

    def __init__(self, reader: StateReader) -> None:
        self._reader = reader
        self._lock = threading.Lock()  # guards the fields below
        self._revision: object = None
        self._made_at = datetime.min
        self._places: dict[str, tuple[int, replies.QueuePlace]] | None = None  # by server, with its position
        self._answers: dict[tuple[Handler, str], Payload | None] = {}

    def handle_forecast(self, context: RequestContext, payload: payloads.Servers) -> replies.QueueForecast:
        """Return the places of those of the servers that wait."""
        with self._lock:
            self._drop_if_outdated(payload["server_uuids"])
            if self._places is None:
                in_order = enumerate(queue_positions(self._reader.read()), start=1)
                self._places = {place["server"]: (position, place) for position, place in in_order}
            found = [self._places[uuid] for uuid in payload["server_uuids"] if uuid in self._places]
        return {"positions": [position for position, _ in found], "waiting": [place for _, place in found]}

    def sharing(self, handler: Handler) -> Handler:
        """Wrap a handler that plans the queue with one more request. A ``shared`` question gets the same answer again."""

        def handle(context: RequestContext, payload: Payload) -> Payload | None:
            if not payload.get("shared"):
                return handler(context, payload)
            key = handler, canonical(payload)
            with self._lock:
                self._drop_if_outdated()
                if key not in self._answers:
                    if len(self._answers) >= MAX_ANSWERS:
                        self._answers.clear()
                    self._answers[key] = handler(context, payload)
                return self._answers[key]

        return handle

    def _drop_if_outdated(self, wanted: Sequence[str] = ()) -> None:
        age, known = utcnow() - self._made_at, self._places or {}
        if len(known) >= LONG_QUEUE and timedelta(0) <= age < MIN_AGE and all(each in known for each in wanted):
            return
        # The revision is read before the state. A change between the two then costs one more forecast, and is not missed.
        revision = self._reader.revision()
        if revision != self._revision or not timedelta(0) <= age < MAX_AGE:
            self._revision, self._made_at = revision, utcnow()
            self._places, self._answers = None, {}
