"""An installation that `jetbridge init` has opened to other computers, with TLS and simulated hosts."""

import shlex
import socket
import subprocess
import sys
from contextlib import contextmanager

from jetbridge.cli.main import run
from jetbridge.install.layout import STATE
from tests.system.support.cloud import Cloud

ADDRESS = "127.0.0.2"


@contextmanager
def installed(root, hosts, before_start=lambda: None):
    """Run the command of the installation's unit. Yield its ``Cloud``, which has a URL but no logged-in client."""
    with socket.create_server((ADDRESS, 0)) as probe:
        port = probe.getsockname()[1]
    assert run(["init", "--root", str(root), "--yes", "--port", str(port)]) == 0
    assert run(["init", "--root", str(root), "--yes", "--listen", ADDRESS]) == 0
    before_start()
    unit = (root / "etc/systemd/system/jetbridge.service").read_text()
    words = shlex.split(next(line for line in unit.splitlines() if line.startswith("ExecStart=")))[1:]
    words = [f"{root}{word}" if word.startswith("/") else word for word in words]
    cloud = Cloud(root)
    cloud.write_fleet(hosts)
    command = [sys.executable, "-m", "jetbridge.cli.main", *words, "--fleet", cloud.fleet_file, "--placement-port=0"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as service:
        try:
            cloud.url = next(line for line in service.stdout if line.startswith("ready ")).split()[1]
            cloud.state = root / STATE
            yield cloud
        finally:
            service.terminate()
