"""jetbridge api: runs the HTTP APIs as a separate process."""

from __future__ import annotations

from pathlib import Path

from jetbridge.api.middleware.guards import check_encrypted, check_listen
from jetbridge.config.fleet import Fleet
from jetbridge.config.settings import Settings, naming_origin
from jetbridge.errors import InvalidConfiguration
from jetbridge.identity.authenticator import Authenticator
from jetbridge.model.events import EventSink, no_events
from jetbridge.pci.alias import parse_aliases
from jetbridge.service.http import Certificate, HttpServer, leads_to
from jetbridge.service.http_api import start_http_api
from jetbridge.service.image_folder import require_writable
from jetbridge.service.separate import SeparateProcess


class ApiProcess(SeparateProcess):
    """The API process. A ``port`` of 0 picks a free one. Of ``fleet``, only global options apply, such as aliases."""

    role = "api"
    needs_placement = False

    def __init__(
        self,
        settings: Settings,
        fleet: Fleet | None,
        state_dir: Path,
        listen: str = "127.0.0.1",
        port: int = 8774,
        *,
        events: EventSink = no_events,
    ) -> None:
        super().__init__(settings, fleet, state_dir, events=events)
        self._listen = listen
        self._port = port

    def _start(self) -> str:
        settings = self.settings
        check_listen(settings, self._listen)
        check_encrypted(settings, self._listen)
        authenticator = Authenticator.from_settings(settings)
        with naming_origin(settings, "pci", "alias"):
            aliases = parse_aliases(settings.pci_alias, pci_in_placement=settings.pci_in_placement)
        server = HttpServer(self._listen, self._port, Certificate.from_settings(settings))
        self._undo.callback(server.stop)
        _refuse_placement_loop(settings.placement.endpoint_override, server.port)
        require_writable(settings.image_dir)
        self._open(server.port)
        with self.state.exclusive("images"):
            self.images.install_builtin()
        self._start_heartbeat()
        return start_http_api(self, server, self._listen, authenticator, aliases, self._undo.callback)


def _refuse_placement_loop(url: str | None, port: int) -> None:
    """The API forwards /placement to this URL."""
    if url and leads_to(url, port):
        raise InvalidConfiguration(
            reason=f"[placement]endpoint_override={url} is this API, which would forward each request to itself. On"
            " the machine that runs `jetbridge placement`, write http://127.0.0.1:8778"
        )
