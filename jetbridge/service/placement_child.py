"""The child process that serves the embedded Placement. It exits with its parent.

``python -m jetbridge.service.placement_child FD`` listens on the inherited socket ``FD``. The first line of stdin is
its configuration. EOF on stdin means that the parent has exited.
"""

from __future__ import annotations

import gc
import logging
import os
import signal
import socket
import sys
import threading
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path

import waitress.server

from jetbridge.api.middleware.auth import basic_credentials
from jetbridge.api.middleware.guards import is_loopback, refusal_reason
from jetbridge.db.engine import Database
from jetbridge.errors import InvalidConfiguration, Unauthorized
from jetbridge.identity.authenticator import Authenticator
from jetbridge.identity.throttle import LoginThrottle
from jetbridge.identity.users import parse_user
from jetbridge.placement.application import Application, load_application
from jetbridge.placement.auth import AuthMiddleware, Caller
from jetbridge.service.logs import LogFile
from jetbridge.service.placement_config import ChildConfig

KEEP_ALIVE_SECONDS = 75
CONNECTIONS = 1000


def serve(
    config: ChildConfig,
    listener: socket.socket,
    parent_pipe: int,
    load: Callable[[Path], Application] = load_application,
) -> None:
    """Serve until EOF on the file descriptor ``parent_pipe``. SQLite keeps all commits, so no cleanup is needed then."""
    threading.Thread(target=_exit_with_parent, args=(parent_pipe,), name="lifeline", daemon=True).start()
    # Ctrl-C is for the parent, which stops this process when it no longer needs it.
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    logging.getLogger("waitress.queue").setLevel(logging.ERROR)  # it warns of each request that waits for another
    log = LogFile(Path(config.log), config.log_max_mb, config.log_backups) if config.log else logging.StreamHandler()
    logging.basicConfig(
        level=logging.WARNING, format="%(asctime)s %(levelname)s %(name)s %(message)s", handlers=[log], force=True
    )
    entries = None if config.users is None else [parse_user(line) for line in config.users]
    authenticator = Authenticator(None if entries is None else {entry.principal.user_name: entry for entry in entries})
    if config.password_file:
        with suppress(InvalidConfiguration):  # the parent logs the cause, and keeps its users too
            authenticator = Authenticator(Path(config.password_file))
    if config.password_file and config.users_database:
        authenticator.use_stored_users(Database(config.users_database), records_edits=False)
    authenticator.throttle = LoginThrottle(config.failed_login_burst, config.failed_login_delay)
    loopback = is_loopback(config.listen)
    middleware = AuthMiddleware(
        load(Path(config.database)),
        check_headers=lambda host, origins: refusal_reason(host, origins, loopback=loopback),
        identify=_identify(authenticator),
        own_token=config.own_token,
    )
    server = waitress.server.create_server(
        middleware,
        sockets=[listener],
        threads=1,  # SQLite has one writer, and Placement's reads must stay valid until its write
        ident=None,
        channel_timeout=KEEP_ALIVE_SECONDS,
        connection_limit=CONNECTIONS,
        asyncore_use_poll=True,
        clear_untrusted_proxy_headers=True,
    )
    gc.freeze()  # full collections then skip everything that was loaded at start
    gc.set_threshold(10_000, 20, 20)  # the default of 700 objects triggers several collections per request
    server.run()


def _identify(authenticator: Authenticator) -> Callable[[str | None, str], Caller]:
    def identify(authorization: str | None, client: str) -> Caller:
        if authenticator.open_to_all:
            (principal,) = authenticator.principals()
        elif authorization is None:
            raise Unauthorized(reason="send user and password (http_basic)")
        else:
            principal = authenticator.check_password(*basic_credentials(authorization), client)
        return Caller(principal.user_id, principal.project_id, principal.roles)

    return identify


def _exit_with_parent(parent_pipe: int) -> None:
    while os.read(parent_pipe, 1):
        pass
    os._exit(0)


def _read_line(fd: int) -> str:
    """Read one line without buffering: a thread blocked in a buffered read would hold a lock at interpreter exit."""
    text = b""
    while (byte := os.read(fd, 1)) not in (b"", b"\n"):
        text += byte
    return text.decode()


def main() -> None:
    listener = socket.socket(fileno=int(sys.argv[1]))
    config = ChildConfig.from_json(_read_line(sys.stdin.fileno()))
    serve(config, listener, sys.stdin.fileno())


if __name__ == "__main__":
    main()
