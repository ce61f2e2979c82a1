"""An operation: the durable record of a change to a server."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime
from typing import Any, Literal

from jetbridge.model.workflow import Details, Update

OperationState = Literal["running", "queued", "waiting", "done", "failed"]
"""``running`` needs a heartbeat. ``queued`` waits for a service and ``waiting`` for the user; both survive restarts."""

IN_PROGRESS = ("running", "queued")
UNFINISHED = (*IN_PROGRESS, "waiting")


@dataclass(frozen=True)
class Operation:
    """``owner`` is the process that runs it. ``attempts`` counts the hosts that failed, and ``tried_hosts`` names them."""

    id: int
    instance_uuid: str
    kind: str
    host: str | None
    step: str | None
    state: OperationState
    owner: str
    heartbeat: datetime
    attempts: int
    tried_hosts: tuple[str, ...]
    reason: str | None
    created_at: datetime
    updated_at: datetime | None
    details: Mapping[str, Any] = field(default_factory=dict)
    """The stored form. Read it through ``fields``, and change it with ``updated``."""

    @property
    def fields(self) -> Details:
        """A typed copy of the details."""
        return Details.from_stored(self.details)

    def updated(self, update: Update) -> Operation:
        return replace(self, details={**self.details, **update.values})
