"""Fast stand-ins for ``openstack`` and ``jetbridge``, whose imports take longer than most commands.

Each script in PATH passes its arguments, environment, working folder and standard streams to a fork server (``python -m
tests.system.support.forked_commands SOCKET``), and exits with the child's code.
"""

from __future__ import annotations

import io
import json
import socket
import sys
from contextlib import redirect_stdout
from functools import cache
from importlib import import_module
from importlib.metadata import entry_points
from pathlib import Path

from tests.servers.forks import ChildMain, run_as_command, serve, start

_COMMANDS = ("openstack.compute.v2", "openstack.network.v2", "openstack.placement.v1", "openstack.accelerator.v2")

_OURS = (
    "jetbridge.client.connection",
    "jetbridge.cli.machine.configuration",
    "jetbridge.cli.shared.output",
    "jetbridge.client.transport",
    "jetbridge.db.sql",
    "lxml.etree",
)
"""The modules that `jetbridge` commands import lazily."""

_SCRIPT = """#!{python} -IS
import json, os, socket, struct, sys
server = socket.socket(socket.AF_UNIX, socket.SOCK_STREAM)
server.connect({path!r})
text = json.dumps([{name!r}, sys.argv[1:], dict(os.environ), os.getcwd()]).encode()
socket.send_fds(server, [struct.pack("!I", len(text))], [0, 1, 2])
server.sendall(text)
answer = server.recv(4)
sys.exit(struct.unpack("!I", answer)[0] if len(answer) == 4 else "{name} ended without a word")
"""


@cache
def folder_with_commands() -> Path:
    """Return a folder for PATH with both scripts. One fork server serves the whole run and exits with this process."""
    path = start("tests.system.support.forked_commands", "-W", "ignore")
    folder = path.parent / "bin"
    folder.mkdir()
    for name in ("openstack", "jetbridge"):
        script = folder / name
        script.write_text(_SCRIPT.format(python=sys.executable, path=str(path), name=name))
        script.chmod(0o755)
    return folder


def _prepare() -> ChildMain:
    import openstackclient.shell

    import jetbridge.cli.main

    for module in _OURS:
        import_module(module)
    with redirect_stdout(io.StringIO()):
        jetbridge.cli.main.run(["help"])  # builds every parser
    programs = {"openstack": openstackclient.shell.main, "jetbridge": jetbridge.cli.main.run}
    for group in _COMMANDS:
        for command in entry_points(group=group):
            command.load()

    def run(connection: socket.socket, text: str, files: list[int]) -> None:
        name, words, environment, folder = json.loads(text)
        run_as_command(connection, files, environment, folder, lambda: programs[name](words))

    return run


if __name__ == "__main__":
    serve(sys.argv[1], _prepare)
