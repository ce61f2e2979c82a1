"""The conductor's message handlers."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from datetime import datetime

from jetbridge.accelerator.bindings import ServerBindings
from jetbridge.conductor.ledger import Ledger
from jetbridge.conductor.operations.build import Builds
from jetbridge.conductor.operations.delete import Deletes
from jetbridge.config.settings import Settings
from jetbridge.db.engine import Database
from jetbridge.rpc.bus import Bus, Handler
from jetbridge.steps.runtime import Observer, nobody


class ConductorManager:
    """Serves the conductor's topic, one per process. ``owner`` names the process; ``now`` returns naive UTC."""

    def __init__(
        self,
        database: Database,
        bus: Bus,
        settings: Settings,
        *,
        owner: str,
        now: Callable[[], datetime],
        bindings: ServerBindings | None = None,
        observe: Observer = nobody,
        ledger: Ledger | None = None,
    ) -> None:
        bindings = bindings or ServerBindings(database, None, now)
        shared = (database, bus, settings, owner, now, bindings, observe, ledger or Ledger(database, None))
        builds = Builds(*shared)
        self.build_servers = builds.build_servers
        self.build_failed = builds.build_failed
        self.send_again = builds.send_again
        self.delete_server = Deletes(*shared).delete_server

    def handlers(self) -> Mapping[str, Handler]:
        return {
            "build_servers": self.build_servers,
            "build_failed": self.build_failed,
            "delete_server": self.delete_server,
        }
