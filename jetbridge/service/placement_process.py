"""jetbridge placement: runs the embedded Placement for separate services."""

from __future__ import annotations

from pathlib import Path

from jetbridge.api.middleware.guards import check_listen, check_placement_listen
from jetbridge.config.settings import Settings
from jetbridge.errors import InvalidConfiguration
from jetbridge.identity.authenticator import Authenticator
from jetbridge.service.placement import EmbeddedPlacement, spawn_process
from jetbridge.service.process import Process


class PlacementProcess(Process):
    """The Placement process. Its state is an SQLite file in the state folder, so it needs no bus.

    It reads only users from the main database, and works with the password file alone if it cannot reach that.

    A ``port`` of 0 picks a free one.
    """

    role = "placement"

    def __init__(self, settings: Settings, state_dir: Path, listen: str, port: int) -> None:
        super().__init__(settings, None, state_dir)
        self._listen = listen
        self._port = port

    def _start(self) -> str:
        if self.settings.auth_strategy == "keystone":
            raise InvalidConfiguration(
                reason="jetbridge placement does not support [api]auth_strategy=keystone. Use the cloud's Placement"
            )
        check_listen(self.settings, self._listen)
        check_placement_listen(self.settings, self._listen)
        authenticator = Authenticator.from_settings(self.settings)
        self.state.lock_role(self.role, 1)
        self._undo.callback(self.state.release)
        self._open_log(self.state.log_of(f"{self.role}-service", 1))
        placement = EmbeddedPlacement(
            authenticator,
            self.state.placement_database,
            self.state.placement_log,
            self._listen,
            self._port,
            spawn_process,
            self.settings,
            self.settings.database_connection or self.state.database_url,
        )
        self._undo.callback(placement.stop)
        placement.start()
        placement.wait_until_serving()
        return placement.url
