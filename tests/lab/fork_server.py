"""A fork server in L1 that imports the service once, because imports take minutes in an emulator.

A JSON line written to ``REQUEST_FIFO`` forks a process that runs ``jetbridge up`` with the given arguments. The embedded
Placement is forked from a second interpreter, so that both import in parallel. One scenario runs the real command
instead (``Cloud.start(cold=True)``).
"""

from __future__ import annotations

import contextlib
import gc
import importlib
import json
import logging
import os
import signal
import socket
import subprocess
import sys
import time
from pathlib import Path
from typing import Any

REQUEST_FIFO = "/run/jetbridge-warm"
PLACEMENT_SOCKET = "/run/jetbridge-warm-placement"
MODULES = (
    *(
        "jetbridge.service.allinone",
        "jetbridge.cli.main",
        "jetbridge.cli.machine.up",
        "jetbridge.cli.machine.configuration",
    ),
    *("jetbridge.config.fleet", "jetbridge.db.migrations.runner"),
    *("jetbridge.virt.libvirt.connection", "jetbridge.virt.libvirt.files"),
    *("uvicorn.lifespan.off", "uvicorn.loops.auto", "uvicorn.protocols.http.auto"),
    *("uvicorn.protocols.websockets.auto", "sqlalchemy.dialects.sqlite"),
)
"""The modules that `jetbridge up` imports, including its lazy imports."""


def main(words: list[str]) -> None:
    if words == ["placement"]:
        serve_placement_forks()
    subprocess.Popen([sys.executable, "-m", "tests.lab.fork_server", "placement"])
    import_all(*MODULES)
    from jetbridge.service.allinone import AllInOne

    defaults: Any = AllInOne.__init__.__kwdefaults__
    defaults["spawn"] = spawn
    os.mkfifo(REQUEST_FIFO)
    while True:
        with open(REQUEST_FIFO, encoding="utf-8") as fifo:
            for line in fifo:
                if os.fork() == 0:
                    run_service(json.loads(line))


def import_all(*modules: str) -> None:
    gc.disable()  # imports leave no garbage to collect
    for name in modules:
        importlib.import_module(name)
    gc.enable()
    gc.freeze()
    signal.signal(signal.SIGCHLD, signal.SIG_IGN)


def run_service(request: dict[str, Any]) -> None:
    """Run the CLI with ``request["words"]``. ``request["kill_point"]`` is the step and moment at which it kills itself."""
    detach_child(os.open(request["output"], os.O_WRONLY | os.O_CREAT | os.O_APPEND, 0o644))
    Path(request["pid_file"]).write_text(f"{os.getpid()}\n", encoding="ascii")
    sys.argv = ["jetbridge", *request["words"]]
    code = 1
    try:
        if request["kill_point"]:
            from tests.kill.self_kill import arm

            step, moment = request["kill_point"]
            arm(step, moment, "0")
        from jetbridge.cli.main import main as command

        command()
    except SystemExit as error:
        code = error.code if isinstance(error.code, int) else 1
    finally:
        sys.stdout.flush()
        os._exit(code)


def detach_child(output: int) -> None:
    """Detach a forked child: reset SIGCHLD, start a session, and redirect its output."""
    signal.signal(signal.SIGCHLD, signal.SIG_DFL)
    os.setsid()
    os.dup2(output, 1)
    os.dup2(output, 2)


# --- the embedded Placement -------------------------------------------------------------------------------------


def spawn(config: Any, listener: socket.socket, log: Path) -> Placement:
    """Replace ``jetbridge.service.placement.spawn_process`` with a request to the Placement fork server."""
    lifeline, other_end = os.pipe()
    output = os.open(log, os.O_WRONLY | os.O_CREAT | os.O_APPEND, 0o644)
    with socket.socket(socket.AF_UNIX) as caller:
        while caller.connect_ex(PLACEMENT_SOCKET):  # the fork server is still importing
            time.sleep(0.5)
        socket.send_fds(caller, [config.to_json().encode()], [listener.fileno(), lifeline, output])
        pid = int(caller.recv(64))
    os.close(lifeline)
    os.close(output)
    return Placement(pid, other_end)


class Placement:
    """A forked Placement process. Implements ``jetbridge.service.placement.Child``."""

    def __init__(self, pid: int, lifeline: int) -> None:
        self._pid, self._lifeline = pid, lifeline

    def wait(self, seconds: float | None = None) -> int | None:
        deadline = None if seconds is None else time.monotonic() + seconds
        while deadline is None or time.monotonic() < deadline:
            try:
                os.kill(self._pid, 0)
            except ProcessLookupError:
                return 0
            time.sleep(1 if deadline is None else 0.2)
        return None

    def end(self) -> None:
        os.close(self._lifeline)

    def kill(self) -> None:
        with contextlib.suppress(ProcessLookupError):
            os.kill(self._pid, signal.SIGKILL)


def serve_placement_forks() -> None:
    import_all("jetbridge.service.placement_child", "sqlalchemy.dialects.sqlite")
    with socket.socket(socket.AF_UNIX) as listener:
        listener.bind(PLACEMENT_SOCKET)
        listener.listen()
        while True:
            caller, _ = listener.accept()
            with caller:
                text, fds, *_ = socket.recv_fds(caller, 65536, 3)
                pid = os.fork()
                if pid == 0:
                    run_placement(text.decode(), *fds)
                caller.sendall(str(pid).encode())
                for fd in fds:
                    os.close(fd)


def run_placement(config: str, listener: int, lifeline: int, output: int) -> None:
    from jetbridge.service.placement_child import serve
    from jetbridge.service.placement_config import ChildConfig

    try:
        detach_child(output)
        serve(ChildConfig.from_json(config), socket.socket(fileno=listener), lifeline)
    except Exception:
        logging.exception("Placement ended")
    finally:
        os._exit(1)


if __name__ == "__main__":
    main(sys.argv[1:])
