"""Starts `jetbridge up` with simulated hosts, and boots servers on it."""

from __future__ import annotations

import json
import os
import subprocess
import sys
import tempfile
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from datetime import UTC, datetime
from http.client import HTTPConnection
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

from jetbridge.hostlink import credentials
from jetbridge.service.host_process import credential_path, write_credential

GPUS = 8
HERE = Path(__file__).parents[1]
IDLE_SECONDS = 10
"""The client reopens a connection that has been idle this long."""


MODES = ("alias", "placement", "vgpu", "accelerator")
"""The four models: alias passthrough, PCI in Placement, vGPU and device profile."""


def fleet(hosts: int, mode: str, names: str | None = None) -> str:
    """Return a fleet file whose hosts offer eight GPUs in one of ``MODES``."""
    t4 = "vendor_id: '10de', product_id: '1eb8'"
    vgpus = ", driver: nvidia, mdev_types: {nvidia-230: {available: 4}}" if mode == "vgpu" else ""
    devices = "\n".join(
        f"      - {{address: '0000:{bus:02x}:00.0', {t4}, numa_node: {at // 4},"
        f" switch: '0000:{bus - 1 - at % 2:02x}:01.0'{vgpus}}}"
        for at, bus in enumerate((0x12, 0x13, 0x22, 0x23, 0x82, 0x83, 0x92, 0x93))
    )
    pci = f"device_spec: [{{{t4}}}], alias: [{{name: gpu, {t4}, device_type: type-PCI}}]"
    config = {
        "alias": f"pci: {{{pci}}}",
        "placement": f"pci: {{{pci}, report_in_placement: true}}, filter_scheduler: {{pci_in_placement: true}}",
        "vgpu": "devices: {enabled_mdev_types: [nvidia-230]}",
        "accelerator": f"accelerator: {{device_spec: [{{{t4}, type: GPU}}]}}",
    }
    return f"""hosts:
  - name: {names or f"node[0001-{hosts:04}]"}
    numa: {{cells: 2, cpus_per_cell: 32, sockets: 2, memory_mb_per_cell: 262144}}
    devices:
{devices}
config: {{{config[mode]}}}
"""


@dataclass
class Service:
    """A running deployment. ``pids`` maps process names to PIDs."""

    url: str
    ready_s: float
    pids: dict[str, int]

    def rss_mb(self) -> int:
        return sum(_status(pid, "VmHWM") for pid in self.pids.values()) // 1024

    def cpu_s(self) -> dict[str, float]:
        """Return each process's CPU seconds since it started."""
        return {what: _cpu(pid) for what, pid in self.pids.items()}


@contextmanager
def agent_process(state: Path, *options: str) -> Iterator[int]:
    """Run `jetbridge compute`, and yield its PID once it is ready."""
    command = [sys.executable, "-m", "jetbridge.cli.main", "compute", "--state-dir", str(state), *options]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True, cwd=HERE) as process:
        try:
            assert process.stdout is not None
            if not process.stdout.readline().startswith("ready "):
                raise SystemExit(f"jetbridge compute ended with {process.wait()}")
            yield process.pid
        finally:
            process.terminate()


def children_of(pid: int) -> list[int]:
    return [int(child) for child in Path(f"/proc/{pid}/task/{pid}/children").read_text().split()]


def resident_mb(pid: int) -> float:
    return round(_status(pid, "VmRSS") / 1024, 1)


def peak_mb(pid: int) -> float:
    return round(_status(pid, "VmHWM") / 1024, 1)


def _status(pid: int, key: str) -> int:
    lines = Path(f"/proc/{pid}/status").read_text().splitlines()
    return next(int(line.split()[1]) for line in lines if line.startswith(key))


def _cpu(pid: int) -> float:
    fields = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


@contextmanager
def all_in_one(
    hosts: int,
    mode: str,
    database: str | None = None,
    kept: Path | None = None,
    fleet_file: str | None = None,
    source: Path = HERE,
    config_file: Path | None = None,
) -> Iterator[Service]:
    """Run `jetbridge up` with its state in ``kept``, or in a temporary folder. ``fleet_file`` replaces the default hosts.

    ``source`` is the folder with the package to run.
    """
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name) if kept is None else kept
        folder.mkdir(parents=True, exist_ok=True)
        (folder / "fleet.yaml").write_text(fleet_file or fleet(hosts, mode))
        command = [sys.executable, "-m", "jetbridge.cli.main", "up"]
        command += ["--fleet", str(folder / "fleet.yaml"), "--state-dir", str(folder / "state"), "--port", "0"]
        command += ["--placement-port", "0"]
        if database is not None:
            command += ["--database", database]
        if config_file is not None:
            command += ["--config-file", str(config_file)]
        start = time.monotonic()
        environment = {**os.environ, "PYTHONPATH": str(source)}  # also for the process of Placement
        process = subprocess.Popen(command, stdout=subprocess.PIPE, text=True, cwd=source, env=environment)
        try:
            assert process.stdout is not None
            url = next((line.split()[1] for line in process.stdout if line.startswith("ready ")), None)
            if url is None:
                raise SystemExit(f"jetbridge up ended with {process.wait()}")
            [placement_pid] = children_of(process.pid)
            pids = {"jetbridge": process.pid, "placement": placement_pid}
            yield Service(url, time.monotonic() - start, pids)
        finally:
            process.terminate()
            process.wait(60)


@dataclass
class Client:
    """Boots and deletes servers, and records each boot's duration in ``seconds``.

    A duration ends at the server's launched_at, so polling does not affect it. The poll interval starts at ``poll_s``
    and grows by half each time, up to a second.
    """

    url: str
    seconds: list[float] = field(default_factory=list)
    failed: list[str] = field(default_factory=list)
    deleted: int = 0
    poll_s: float = 0.2
    _local: threading.local = field(default_factory=threading.local)

    def _request(self, method: str, path: str, body: Any = None) -> tuple[int, Any]:
        """Send a request on this thread's connection, and return the status and JSON body.

        This uses http.client because, on two cores, a heavier client would distort the measurement.
        """
        if not hasattr(self._local, "connection"):
            parts = urlsplit(self.url)
            self._local.connection = HTTPConnection(str(parts.hostname), parts.port, timeout=120)
        connection: HTTPConnection = self._local.connection
        if time.monotonic() - getattr(self._local, "used", 0.0) > IDLE_SECONDS:
            connection.close()  # before the service closes it during a request
        self._local.used = time.monotonic()
        headers = {"OpenStack-API-Version": "compute 2.90", "Content-Type": "application/json"}
        connection.request(method, path, None if body is None else json.dumps(body), headers)
        response = connection.getresponse()
        text = response.read()
        return response.status, json.loads(text) if text else None

    def flavor(self, count: int, mode: str = "alias") -> str:
        """Return the id of a flavor with ``count`` GPUs, creating it if needed."""
        return self.flavor_with(f"gpu{count}", self.extra_specs(mode, count))

    def extra_specs(self, mode: str, count: int = 1) -> dict[str, str]:
        if mode == "vgpu":
            return {"resources:VGPU": str(count)}
        if mode == "accelerator":
            self.device_profile(f"gpu{count}", {"resources:PGPU": str(count)})
            return {"accel:device_profile": f"gpu{count}"}
        return {"pci_passthrough:alias": f"gpu:{count}"}

    def flavor_with(self, name: str, extra_specs: dict[str, str]) -> str:
        known = {each["name"]: str(each["id"]) for each in self._json("GET", "/flavors")["flavors"]}
        if name in known:
            return known[name]
        body = {"name": name, "vcpus": 2, "ram": 2048, "disk": 1}
        flavor = self._json("POST", "/flavors", {"flavor": body})["flavor"]["id"]
        self._json("POST", f"/flavors/{flavor}/os-extra_specs", {"extra_specs": extra_specs})
        return str(flavor)

    def device_profile(self, name: str, group: dict[str, str]) -> None:
        """Create a device profile of one group, unless it exists."""
        status, response = self._request("POST", "/accelerator/v2/device_profiles", [{"name": name, "groups": [group]}])
        if status >= 400 and status != 409:
            raise SystemExit(f"Could not create device profile {name}: {status} {response}")

    def await_reports(self) -> float:
        """Wait until every host is in Placement, and return the seconds waited."""
        start = time.monotonic()
        while self._request("GET", "/jetbridge/v1/status")[1]["hosts"]["not_reported"]:
            time.sleep(5)
        return time.monotonic() - start

    def join(self, host: str, state: Path) -> None:
        """Exchange a new token for the host's credential, and store that in its state folder."""
        token = credentials.JoinToken.decode(self._request("POST", f"/jetbridge/v1/hosts/{host}/token", {})[1]["token"])
        credential = credentials.new_credential(token)
        credentials.redeem(token, credential)
        state.mkdir(exist_ok=True)
        write_credential(credential_path(state, host), credential)

    def servers_with_gpu_load(self) -> int:
        listed = self._request("GET", "/jetbridge/v1/servers")[1]["servers"]
        return sum((each["load"] or {}).get("gpu") is not None for each in listed)

    def image(self) -> str:
        return str(self._request("GET", "/image/v2/images")[1]["images"][0]["id"])

    def _json(self, method: str, path: str, body: Any = None) -> Any:
        status, response = self._request(method, f"/compute/v2.1{path}", body)
        if status >= 400:
            raise SystemExit(f"{method} {path}: {status} {response}")
        return response

    def boot(self, flavor: str, image: str, **more: str) -> str | None:
        """Boot a server and return its id once it is ACTIVE, or None if it failed."""
        start = time.time()
        body = {"name": "bench", "flavorRef": flavor, "imageRef": image, "networks": "none", **more}
        server = str(self._json("POST", "/servers", {"server": body})["server"]["id"])
        for wait in self._waits():
            time.sleep(wait)
            found = self._json("GET", f"/servers/{server}")["server"]
            if found["status"] == "ACTIVE":
                launched = datetime.fromisoformat(found["OS-SRV-USG:launched_at"]).replace(tzinfo=UTC)
                self.seconds.append(launched.timestamp() - start)
                return server
            if found["status"] == "ERROR":
                self.failed.append(found.get("fault", {}).get("message", "ERROR"))
                return None
        raise AssertionError("it waits for ever")

    def delete(self, server: str) -> None:
        self._json("DELETE", f"/servers/{server}")
        for wait in self._waits():
            time.sleep(wait)
            if self._request("GET", f"/compute/v2.1/servers/{server}")[0] == 404:
                break
        self.deleted += 1

    def _waits(self) -> Iterator[float]:
        wait = self.poll_s
        while True:
            yield wait
            wait = min(1.5 * wait, 1.0)
