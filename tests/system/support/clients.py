"""The ``openstack`` command, configured by the clouds.yaml that the service writes.

Importing the client takes seconds. It is imported once, and a fork of that process runs the commands of each cloud.
"""

from __future__ import annotations

import contextlib
import io
import json
import logging
import os
import socket
import sys
from collections.abc import Iterator
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Any

from tests.servers import forks
from tests.system.support.cloud import Cloud


@dataclass(frozen=True)
class Result:
    code: int
    out: str
    err: str


@dataclass(frozen=True)
class OpenStack:
    cloud: Cloud
    stream: io.TextIOWrapper

    def run(self, *words: str, version: str | None = None) -> Result:
        """Run a command, and check that it prints no traceback."""
        arguments = [*(() if version is None else ("--os-compute-api-version", version)), *words]
        print(json.dumps(arguments), file=self.stream, flush=True)
        result = Result(**json.loads(self.stream.readline()))
        assert "Traceback" not in result.err + result.out, result.err
        return result

    def ok(self, *words: str, version: str | None = None) -> str:
        result = self.run(*words, version=version)
        assert result.code == 0, f"openstack {' '.join(words)}: {result.err}\n{self.cloud.log()[-3000:]}"
        return result.out

    def json(self, *words: str, version: str | None = None) -> Any:
        return json.loads(self.ok(*words, "-f", "json", version=version))

    def refused(self, *words: str, version: str | None = None) -> str:
        """Run a command that must fail, and return its stderr."""
        result = self.run(*words, version=version)
        assert result.code != 0, result.out
        return result.err


@contextlib.contextmanager
def openstack_client(cloud: Cloud, clouds: Path | None = None) -> Iterator[OpenStack]:
    """Yield a client for the cloud. ``clouds`` replaces the state folder's clouds.yaml."""
    kept = {name: value for name, value in os.environ.items() if not name.startswith("OS_")}
    environment = {**kept, "OS_CLIENT_CONFIG_FILE": str(clouds or cloud.state / "clouds.yaml"), "OS_CLOUD": "jetbridge"}
    with (
        forks.request_child(_parent(), json.dumps(environment), [2]) as connection,
        connection.makefile("rw") as stream,
    ):
        yield OpenStack(cloud, stream)


@cache
def _parent() -> str:
    return str(forks.start("tests.system.support.clients", "-W", "ignore"))


def _run(words: list[str]) -> dict[str, Any]:
    from openstackclient.shell import OpenStackShell

    out, err = io.StringIO(), io.StringIO()
    with contextlib.redirect_stdout(out), contextlib.redirect_stderr(err):
        try:
            code = OpenStackShell().run(words)
        except SystemExit as ending:
            code = ending.code if isinstance(ending.code, int) else 1
    logging.getLogger().handlers.clear()  # each shell adds its own, with its streams
    return {"code": code, "out": out.getvalue(), "err": err.getvalue()}


def _serve_commands(connection: socket.socket, environment: str, files: list[int]) -> None:
    os.environ.clear()
    os.environ.update(json.loads(environment))
    for line in connection.makefile():
        connection.sendall(f"{json.dumps(_run(json.loads(line)))}\n".encode())


def _prepare() -> forks.ChildMain:
    _run(["help", "server", "list"])  # loads the plugins without contacting a cloud
    return _serve_commands


if __name__ == "__main__":
    forks.serve(sys.argv[1], _prepare)
