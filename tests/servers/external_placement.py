"""A standalone Placement: the released application with its defaults and several threads, on a database server.

``python -m tests.servers.external_placement FD URL`` serves on an open socket until its standard input closes.
"""

from __future__ import annotations

import atexit
import os
import socket
import subprocess
import sys
import threading
from functools import cache
from pathlib import Path
from typing import Any

import httpx

from tests.servers.databases import SERVERS, DatabaseServer
from tests.servers.ports import free_port

DATABASE_VARIABLE = "JETBRIDGE_TEST_PLACEMENT"
"""Set this variable to postgresql or mariadb to run system tests with this Placement instead of the embedded one."""
THREADS = 4
START_SECONDS = 120.0


class ExternalPlacement:
    """A Placement process that starts on construction and keeps its address across ``stop`` and ``start``.

    ``database_url`` comes from ``DatabaseServer.new_database``.
    """

    def __init__(self, database_url: str, log: Path) -> None:
        self._database_url = _with_driver_name(database_url)
        self._log = log
        self._process: subprocess.Popen[bytes] | None = None
        self._port = free_port()
        self.url = f"http://127.0.0.1:{self._port}"
        self.start()

    def start(self) -> None:
        listener = socket.create_server(("127.0.0.1", self._port), backlog=512)
        with self._log.open("ab") as stream, listener:
            self._process = subprocess.Popen(
                [sys.executable, "-m", "tests.servers.external_placement", str(listener.fileno()), self._database_url],
                stdin=subprocess.PIPE,
                stdout=stream,
                stderr=stream,
                pass_fds=(listener.fileno(),),
            )
        # The socket is already listening, so this request blocks until Placement is ready.
        response = httpx.get(self.url, timeout=START_SECONDS)
        assert response.status_code == 200, self._log.read_text()[-2000:]

    def stop(self) -> None:
        if self._process is not None:
            self._process.kill()
            self._process.communicate()
            self._process = None


def chosen_placement(log: Path) -> ExternalPlacement | None:
    """Start a Placement on an empty database if ``DATABASE_VARIABLE`` is set in the environment."""
    kind = os.environ.get(DATABASE_VARIABLE)
    return None if kind is None else ExternalPlacement(_database_server(kind).new_database(), log)


@cache
def _database_server(kind: str) -> DatabaseServer:
    server = SERVERS[kind]()
    atexit.register(server.close)
    return server


def _with_driver_name(url: str) -> str:
    """Add the SQLAlchemy driver name, which Jetbridge's URLs omit."""
    scheme, rest = url.split("://", 1)
    return {"postgresql": "postgresql+psycopg", "mariadb": "mysql+pymysql"}[scheme.split("+")[0]] + f"://{rest}"


def _serve(fd: int, url: str) -> None:
    threading.Thread(target=_end_with_parent, daemon=True).start()
    os.environ["OS_PLACEMENT_DATABASE__CONNECTION"] = url
    import psycopg
    import waitress.server
    from oslo_config import cfg
    from placement import conf, db_api, deploy

    # Placement reads lastrowid after an insert but never uses it. psycopg lacks it, and psycopg2 returns 0.
    psycopg.Cursor.lastrowid = 0  # type: ignore[attr-defined]
    config = cfg.ConfigOpts()
    conf.register_opts(config)
    config([], project="placement", default_config_files=[], default_config_dirs=[])
    config.set_override("connection", url, group="placement_database")
    config.set_override("sync_on_startup", True, group="placement_database")
    config.set_override("auth_strategy", "noauth2", group="api")
    db_api.configure(config)
    application = deploy.loadapp(config)

    def with_admin_token(environ: dict[str, Any], start_response: Any) -> Any:
        environ["HTTP_X_AUTH_TOKEN"] = "admin"  # clients without a password send no usable token
        return application(environ, start_response)

    waitress.server.create_server(with_admin_token, sockets=[socket.socket(fileno=fd)], threads=THREADS).run()


def _end_with_parent() -> None:
    while os.read(0, 1):
        pass
    os._exit(0)


if __name__ == "__main__":
    _serve(int(sys.argv[1]), sys.argv[2])
