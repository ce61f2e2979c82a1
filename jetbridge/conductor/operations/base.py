"""The dependencies that the conductor's operations share."""

from __future__ import annotations

import logging
from collections.abc import Callable
from dataclasses import dataclass
from datetime import datetime

from jetbridge.accelerator.bindings import ServerBindings
from jetbridge.conductor.ledger import Ledger
from jetbridge.config.settings import Settings
from jetbridge.db.engine import Database
from jetbridge.model.context import RequestContext
from jetbridge.rpc.bus import Bus
from jetbridge.steps.runtime import Observer

logger = logging.getLogger(__name__)

TOPIC = "conductor"


@dataclass(frozen=True)
class ConductorOperations:
    """``owner`` names the process. ``now`` returns naive UTC."""

    database: Database
    bus: Bus
    settings: Settings
    owner: str
    now: Callable[[], datetime]
    bindings: ServerBindings
    observe: Observer
    ledger: Ledger

    def log(self, context: RequestContext, uuid: str, text: str, *values: object, level: int = logging.INFO) -> None:
        logger.log(level, text, *values, extra={"request_id": context.request_id, "server": uuid})

    def drop_accelerators(self, context: RequestContext, uuid: str) -> None:
        self.bindings.by(TOPIC, context, uuid).drop(uuid)
