"""Runs the outbox in a process that has an API."""

from __future__ import annotations

import threading
from collections.abc import Callable

from jetbridge.db import channels
from jetbridge.identity.authenticator import Authenticator
from jetbridge.sending.members import Members
from jetbridge.sending.outbox import Outbox
from jetbridge.service.liveness import exited_locally, new_owner
from jetbridge.service.process import Process

POLL_SECONDS = 2.0
REVIEW_SECONDS = 60.0


class Sending:
    """Polls the outbox only while a channel exists, so a service without one does almost nothing."""

    def __init__(self, process: Process, authenticator: Authenticator) -> None:
        self._database = process.database
        self._ticker = process.ticker
        self._is_polling = False
        self._lock = threading.Lock()
        endpoint = process.settings.api_public_endpoint
        self.outbox = Outbox(process.database, Members(authenticator), endpoint, new_owner(), exited_locally)

    def start(self) -> None:
        self.review()
        self._ticker.add("channels", REVIEW_SECONDS, self.review)

    def review(self) -> None:
        """Follow a change of the channels, which another process may have made."""
        with self._lock:
            with self._database.read() as conn:
                has_channels = bool(channels.listing(conn))
            if has_channels and not self._is_polling:
                self._ticker.with_submit(_in_new_thread).add("outbox", POLL_SECONDS, self.outbox.poll, after=0)
                self._ticker.add("old deliveries", REVIEW_SECONDS, self.outbox.expire, after=0)
            elif not has_channels:
                self._ticker.remove("outbox")
                self._ticker.remove("old deliveries")
            self._is_polling = has_channels


def _in_new_thread(work: Callable[[], None]) -> None:
    """Behind a hundred builds in the workers' queue, a warning would come late."""
    threading.Thread(target=work, name="outbox", daemon=True).start()
