"""``jetbridge up`` inside L1, and its clients outside of it."""

from __future__ import annotations

import compileall
import json
import os
import re
import shlex
import subprocess
import sys
import time
from collections.abc import Callable, Iterator, Mapping
from contextlib import closing
from dataclasses import dataclass
from pathlib import Path
from typing import Any, TypeVar

import bcrypt
from openstack.config import OpenStackConfig
from openstack.connection import Connection

from jetbridge.client.api import Client
from jetbridge.service.statedir import write_clouds
from jetbridge.steps.observer import Moment
from lab import small_linux
from lab.cache import PROJECT
from lab.machine import SERVICE_PORT, Machine
from tests.lab.console import READY, Report, read_report
from tests.lab.fork_server import REQUEST_FIFO
from tests.lab.setups import USERS, Setup

T = TypeVar("T")
BIN = Path(sys.executable).parent
CONFIG = "/etc/jetbridge/jetbridge.conf"
OUTPUT = "/var/log/jetbridge.out"
PASSWORD = "lab"
FORK_SERVER = "tests.lab.fork_server"
SECONDS = 900
"""Default timeout. It is long because guests run in nested emulation, on a machine that may be busy."""
LINUX_BOOT_SECONDS = 1800
"""On a slow machine, a Linux guest can need ten minutes to reach its PCI drivers."""
LINUX_COMMAND_LINE = (
    f"{small_linux.COMMAND_LINE} nowatchdog noreplace-smp tsc=reliable psi=0 rodata=off init_on_alloc=0"
)
"""A guest that is emulated twice spends a third of its time on timer ticks. These options shorten the ticks and the boot."""


def wait_for(what: str, poll: Callable[[], T | None], seconds: float = SECONDS, pause: float = 1) -> T:
    """Poll ``poll`` and return its first result other than None. On timeout, fail with ``what`` in the message."""
    deadline = time.monotonic() + seconds
    while True:
        began = time.monotonic()
        found = poll()
        if found is not None:
            return found
        assert time.monotonic() < deadline, f"not within {seconds:g} s: {what}"
        time.sleep(pause + min(3 * (time.monotonic() - began), 3))  # each poll takes emulated CPU from the service


def stop_service(machine: Machine) -> None:
    """Stop the service of any setup with SIGTERM, and wait until it has exited."""
    machine.run(
        "for file in /run/jetbridge-*.pid; do [ -e $file ] || continue; read process <$file; kill $process 2>/dev/null;"
        " while kill -0 $process 2>/dev/null; do sleep 0.2; done; rm $file; done"
    )


def refresh(machine: Machine) -> None:
    """Remount the project in a reused L1 and restart the fork server, because the files may have changed."""
    stop_service(machine)
    nine_p = "trans=virtio,version=9p2000.L,msize=512000,cache=loose,ro"
    machine.run(
        f"pkill -f '[-]m {FORK_SERVER}'; while pgrep -f '[-]m {FORK_SERVER}'; do sleep 0.2; done; rm -f {REQUEST_FIFO}*; cd {PROJECT}/..;"
        f" for folder in jetbridge tests .venv; do umount {PROJECT}/$folder; done; umount {PROJECT};"
        f" mount -t 9p -o {nine_p} project {PROJECT} && mount --bind /image/venv {PROJECT}/.venv && cd {PROJECT} &&"
        f" setsid {BIN}/python -m {FORK_SERVER} >/run/early.out 2>&1 </dev/null &"
    )


def compile_project() -> None:
    """Compile the bytecode here. L1 mounts the project read-only and would recompile it at every start."""
    for folder in ("jetbridge", "tests/kill", "tests/lab", "tests/system"):
        compileall.compile_dir(PROJECT / folder, quiet=2)


class Cloud:
    """The service with one setup. ``folder`` is for the clients' clouds.yaml."""

    def __init__(self, machine: Machine, folder: Path, setup: Setup) -> None:
        self.machine = machine
        self.setup = setup
        self.state = f"/var/lib/jetbridge-{setup.name}"
        self._arguments = ("up", "--config-file", CONFIG, "--state-dir", self.state)
        self._pid_file = f"/run/jetbridge-{setup.name}.pid"
        self.program = BIN / "jetbridge"
        self.url = f"http://127.0.0.1:{machine.port}"
        self._clouds = folder / "clouds.yaml"
        write_clouds(self._clouds, self.url, "http_basic", f"http://127.0.0.1:{machine.placement_port}")
        self.environment = {
            **{name: value for name, value in os.environ.items() if not name.startswith(("OS_", "JETBRIDGE_"))},
            "OS_CLIENT_CONFIG_FILE": str(self._clouds),
            "OS_CLOUD": "jetbridge",
            "OS_USERNAME": "admin",
            "OS_PASSWORD": PASSWORD,
            "JETBRIDGE_URL": self.url,
            "JETBRIDGE_USER": "admin",
            "JETBRIDGE_PASSWORD": PASSWORD,
            "COLUMNS": "200",
        }
        self.kill_point: tuple[str, Moment] | None = None
        self._sdk: Connection | None = None

    # --- the service ---

    def start(self, kill_point: tuple[str, Moment] | None = None, *, cold: bool = False) -> None:
        """Start the service on the existing state folder and wait until it is ready.

        ``kill_point`` is the step and moment of a build or delete at which the service kills itself. ``cold`` runs the real
        command instead of using the fork server.
        """
        self.kill_point = kill_point
        words = [*self._arguments, "--listen", "0.0.0.0", "--port", str(SERVICE_PORT)]
        self.machine.run(f"rm -f {OUTPUT} {self._pid_file}")
        if cold:
            assert kill_point is None
            program = shlex.join([f"{BIN}/jetbridge", *words])
            self.machine.run(
                f"cd {PROJECT}; setsid nohup {program} >{OUTPUT} 2>&1 </dev/null & echo $! >{self._pid_file}"
            )
        else:
            request = {"words": words, "output": OUTPUT, "pid_file": self._pid_file, "kill_point": kill_point}
            self.machine.run(
                f"until [ -p {REQUEST_FIFO} ]; do pgrep -f '[-]m {FORK_SERVER}' >/dev/null || {{ cat /run/early.out; exit 1; }}; sleep 2; done;"
                f" echo {shlex.quote(json.dumps(request))} >{REQUEST_FIFO};"
                f" until [ -s {self._pid_file} ]; do sleep 0.2; done",
                timeout=SECONDS,
            )

        def ready() -> bool | None:
            # Check liveness before reading the output, so that the output includes a dead process's last lines.
            code, printed = self.machine.attempt(f"kill -0 $(cat {self._pid_file}); code=$?; cat {OUTPUT}; exit $code")
            if re.search("^ready http", printed, re.MULTILINE):
                return True
            assert code == 0, f"jetbridge up ended: {printed}"
            return None

        wait_for("jetbridge up is ready", ready, pause=2)

    @property
    def process(self) -> str | None:
        """The service's PID, or None if it is not running with this setup."""
        code, found = self.machine.attempt(f"read process <{self._pid_file} && kill -0 $process && echo $process")
        return found.strip() if code == 0 else None

    def kill(self) -> None:
        """Kill the service with SIGKILL, so that it cannot clean up."""
        if process := self.process:
            self.machine.run(f"kill -9 {process}")
            self.wait_killed()

    def wait_killed(self) -> None:
        wait_for("the service is dead", lambda: None if self.process else True, pause=1)

    def install(self) -> None:
        """Stop the service, remove its state folder and write the configuration."""
        stop_service(self.machine)
        hashed = bcrypt.hashpw(PASSWORD.encode(), bcrypt.gensalt(4)).decode()
        self.machine.run(f"rm -rf {self.state}")
        self.machine.put(USERS, f"admin:{hashed}:admin:admin\n")
        self.machine.put(CONFIG, self.setup.configuration())

    def populate(self, kernel: Path, folder: Path) -> None:
        """Upload the kernel and the guest images through the Image API."""
        disk = folder / "empty.raw"
        with disk.open("wb") as file:
            file.truncate(1 << 20)
        images = self.sdk.image
        aki = images.create_image("kernel", filename=str(kernel), disk_format="aki", container_format="aki")
        more: dict[str, Any] = {
            "filename": str(disk),
            "disk_format": "raw",
            "container_format": "bare",
            "kernel_id": aki.id,
        }
        images.create_image("guest", **more)
        images.create_image("brief-guest", **more, os_command_line="poweroff")

    def upload_linux(self, name: str = "linux", kernel_options: str = LINUX_COMMAND_LINE) -> str:
        """Upload the small Linux as a kernel, an initrd and an empty disk, and return the image's id."""
        files = small_linux.small_linux()

        def upload(image_name: str, disk_format: str, content: bytes, **properties: Any) -> str:
            container_format = "bare" if disk_format == "raw" else disk_format
            image = self.sdk.image.create_image(
                image_name, data=content, disk_format=disk_format, container_format=container_format, **properties
            )
            return str(image.id)

        kernel = upload(f"{name}-kernel", "aki", files.kernel.read_bytes())
        initrd = upload(f"{name}-initrd", "ari", files.initrd.read_bytes())
        return upload(name, "raw", bytes(1 << 20), kernel_id=kernel, ramdisk_id=initrd, os_command_line=kernel_options)

    def flavor(self, name: str) -> str:
        """Return the id of one of the setup's flavors, creating it on first use."""
        if found := self.sdk.compute.find_flavor(name):
            return str(found.id)
        flavor = self.sdk.compute.create_flavor(name=name, ram=64, vcpus=1, disk=0)
        self.sdk.compute.create_flavor_extra_specs(flavor, dict(self.setup.flavors[name]))
        return str(flavor.id)

    def wait_reported(self) -> None:
        """Wait until the host's providers are in Placement. The host accepts no servers before that."""

        def poll() -> bool | None:
            with closing(Client(self.url, "admin", PASSWORD)) as client:
                hosts = client.get("/jetbridge/v1/hosts")["hosts"]
            return True if hosts and all(host["reported"] for host in hosts) else None

        wait_for("the host is reported to Placement", poll, pause=2)

    def log_has(self, *texts: str) -> bool | None:
        """Return True if one log line contains all the texts, otherwise None."""
        greps = " | ".join(f"grep -F {shlex.quote(text)}" for text in texts)
        return True if self.machine.attempt(f"cat {self.state}/jetbridge.log | {greps} >/dev/null")[0] == 0 else None

    def log(self, lines: int = 60) -> str:
        return self.machine.attempt(f"tail -n {lines} {self.state}/jetbridge.log; cat {OUTPUT}")[1]

    # --- clients ---

    @property
    def sdk(self) -> Connection:
        if self._sdk is None:
            config = OpenStackConfig(config_files=[str(self._clouds)], load_envvars=False)
            self._sdk = Connection(config=config.get_one("jetbridge", username="admin", password=PASSWORD))
        return self._sdk

    def openstack(self, *words: str) -> str:
        return self._client("openstack", *words)

    def jetbridge(self, *words: str) -> str:
        return self._client("jetbridge", *words)

    def _client(self, program: str, *words: str) -> str:
        done = subprocess.run(
            [str(BIN / program), *words],
            env=self.environment,
            capture_output=True,
            text=True,
            timeout=SECONDS,
            check=False,
        )
        assert done.returncode == 0, f"{program} {shlex.join(words)}: {done.stdout}{done.stderr}\n{self.log()}"
        return done.stdout

    def devices(self) -> Mapping[str, Mapping[str, Any]]:
        """Return the service's device records by address."""
        # Use HTTP, not the CLI: this is polled, and starting Python each time would slow the service down.
        with closing(Client(self.url, "admin", PASSWORD)) as client:
            return {device["address"]: device for device in client.get("/jetbridge/v1/devices")["devices"]}

    def device_is(self, address: str, status: str, condition: str = "ok") -> Mapping[str, Any]:
        def poll() -> Mapping[str, Any] | None:
            device = self.devices().get(address)
            return device if device and (device["status"], device["condition"]) == (status, condition) else None

        return wait_for(f"{address} is {status}, {condition}", poll)

    # --- servers ---

    def create(self, flavor: str, name: str | None = None, image: str = "guest") -> str:
        """Request a server and return its id."""
        server = self.sdk.compute.create_server(
            name=name or flavor,
            flavor_id=self.flavor(flavor),
            image_id=self.sdk.image.find_image(image, ignore_missing=False).id,
            networks="none",
        )
        return str(server.id)

    def boot(self, flavor: str, name: str | None = None) -> Guest:
        """Boot a server and wait until it is ACTIVE and its guest has printed its report."""
        guest = Guest(self, self.create(flavor, name))
        server = self.settled(guest.id)
        assert server.status == "ACTIVE", f"{flavor} is {server.status}: {server.fault}\n{self.log()}"
        guest.wait_ready()
        return guest

    def refused(self, flavor: str) -> str:
        """Boot a server that must fail, delete it, and return its fault text."""
        server_id = self.create(flavor)
        try:
            server = self.settled(server_id)
            assert server.status == "ERROR", f"{flavor} is {server.status}"
            fault = server.fault or {}
            return str(fault.get("details") or fault.get("message"))
        finally:
            self.delete(server_id)

    def settled(self, server_id: str) -> Any:
        """Wait until the server has left BUILD and has no task state, and return it."""

        def poll() -> Any:
            server = self.sdk.compute.get_server(server_id)
            return server if server.status != "BUILD" and not server.task_state else None

        return wait_for(f"server {server_id} is built or failed", poll)

    def state_is(self, server_id: str, status: str) -> None:
        def poll() -> bool | None:
            server = self.sdk.compute.get_server(server_id)
            return True if server.status == status and not server.task_state else None

        wait_for(f"server {server_id} is {status}", poll)

    def delete(self, server_id: str) -> None:
        """Delete the server, if it exists, and wait until it is gone."""
        self.sdk.compute.delete_server(server_id, ignore_missing=True)
        wait_for(f"server {server_id} is gone", lambda: True if server_id not in set(self.servers()) else None)

    def servers(self) -> Iterator[str]:
        for server in self.sdk.compute.servers(details=False):
            yield str(server.id)


@dataclass(frozen=True)
class Guest:
    cloud: Cloud
    id: str

    @property
    def domain(self) -> str:
        return str(self.cloud.sdk.compute.get_server(self.id).instance_name)

    def console(self) -> str:
        return str(self.cloud.sdk.compute.get_server_console_output(self.id)["output"])

    def wait_ready(self) -> None:
        wait_for(f"the guest of {self.id} reports", lambda: True if READY in self._since_boot() else None)

    def wait_for_linux(self) -> None:
        wait_for("Linux has booted", lambda: small_linux.READY in self.console() or None, LINUX_BOOT_SECONDS, 15)

    def _since_boot(self) -> str:
        return self.console().rpartition("guest: up")[2]

    def report(self) -> Report:
        return read_report(self.console())

    def xml(self) -> str:
        return self.cloud.machine.run(f"virsh dumpxml {self.domain}")
