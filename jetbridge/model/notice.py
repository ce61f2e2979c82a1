"""A notice: what the owner of a server or a reservation is told, or all admins."""

from __future__ import annotations

import enum
import hashlib
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any
from urllib.parse import quote


class Kind(enum.StrEnum):
    STARTED = "started"
    WAIT_FAILED = "wait_failed"
    STOP_WARNING = "stop_warning"
    STOPPED = "stopped"
    RESERVATION_BEGUN = "reservation_begun"
    RESERVATION_AT_RISK = "reservation_at_risk"
    HOST_DOWN = "host_down"
    CARD_QUARANTINED = "card_quarantined"
    BACKUP_FAILED = "backup_failed"
    DISK_LOW = "disk_low"
    CERTIFICATE_EXPIRING = "certificate_expiring"
    RESOLVED = "resolved"


OF_SERVERS = (Kind.STARTED, Kind.WAIT_FAILED, Kind.STOP_WARNING, Kind.STOPPED)
OF_RESERVATIONS = (Kind.RESERVATION_BEGUN, Kind.RESERVATION_AT_RISK)

KEPT_FOR = timedelta(days=30)
KEPT_PER_RECIPIENT = 500
"""The admins count as one recipient."""

_TITLES = {
    Kind.STARTED: "Server {} has started",
    Kind.WAIT_FAILED: "Server {} did not start",
    Kind.STOP_WARNING: "Server {} will be stopped soon",
    Kind.STOPPED: "Server {} was stopped",
    Kind.RESERVATION_BEGUN: "Reservation {} has begun",
    Kind.RESERVATION_AT_RISK: "Reservation {} is at risk",
    Kind.HOST_DOWN: "Host {} is down",
    Kind.CARD_QUARANTINED: "Card {} is quarantined",
    Kind.BACKUP_FAILED: "The nightly backup has failed",
    Kind.DISK_LOW: "The disk for {} is nearly full",
    Kind.CERTIFICATE_EXPIRING: "The certificate of {} must be renewed",
    Kind.RESOLVED: "Resolved: {}",
}


@dataclass(frozen=True)
class Notice:
    """A notice for one user in one project or, without either, for all admins.

    ``subject`` is the UUID of a server or a reservation, or it identifies a fault, and ``name`` is what people call it.
    ``code`` and ``fields`` make its sentence. ``due_at`` is the stop that a warning announces, or a reservation's end.
    A fault was last observed at ``seen_at``, and its end was announced at ``ended_at``.
    """

    event: str
    kind: Kind
    subject: str
    name: str
    code: str
    fields: Mapping[str, Any]
    created_at: datetime
    project_id: str | None = None
    user_id: str | None = None
    due_at: datetime | None = None
    seen_at: datetime | None = None
    ended_at: datetime | None = None
    dismissed: bool = False
    id: int = 0

    @property
    def title(self) -> str:
        return _TITLES[self.kind].format(" ".join(self.name.split()))

    @property
    def is_warning(self) -> bool:
        """Whether it announces a stop at ``due_at``."""
        return self.kind is Kind.STOP_WARNING

    @property
    def path(self) -> str:
        """The console's page about its subject."""
        if self.kind in OF_SERVERS:
            return f"/ui/#/servers/{self.subject}"
        if self.kind in OF_RESERVATIONS:
            return "/ui/#/queue"
        if host := self.fields.get("host"):
            return f"/ui/#/hosts/{quote(host, safe='')}"
        return "/ui/#/notices"

    def link(self, public_endpoint: str | None) -> str | None:
        return public_endpoint.rstrip("/") + self.path if public_endpoint else None


def event_of(*parts: object) -> str:
    """Return the key of the event that these values identify."""
    return hashlib.sha256("\n".join(map(str, parts)).encode()).hexdigest()
