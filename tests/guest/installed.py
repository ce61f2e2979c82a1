"""Jetbridge installed from its wheel on a private host, and an administrator's shell and HTTP client there."""

import base64
import ctypes
import re
import shlex
import shutil
import ssl
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from functools import cached_property
from pathlib import Path

import httpx
import yaml
from websockets.sync.client import connect

from jetbridge.api.console_proxy import SOCKET
from lab.cache import PROJECT, run

CLONE_NEWNET = 0x40000000
DEPENDENCIES = Path(yaml.__file__).parents[1]


def until(check, seconds=900, pause=1):
    deadline = time.monotonic() + seconds
    while not (result := check()):
        assert time.monotonic() < deadline, f"timed out after {seconds} s"
        time.sleep(pause)
    return result


def build_wheel(folder, change=lambda source: None):
    source = folder / "source"
    shutil.copytree(PROJECT / "jetbridge", source / "jetbridge", ignore=shutil.ignore_patterns("__pycache__"))
    for name in ("pyproject.toml", "README.md", "LICENSE"):
        shutil.copy(PROJECT / name, source)
    change(source)
    run([sys.executable, "-m", "pip", "wheel", "--no-deps", "--no-index", "--no-build-isolation", "-w", folder, source])
    return next(folder.glob("*.whl"))


class Machine:
    """A private host with Jetbridge installed.

    The host has no route to a package index, so the wheel uses the dependencies of the test environment.
    """

    def __init__(self, host, wheel=None):
        self.host = host
        self.wheel = wheel = wheel or build_wheel(host.folder)
        self._mount()
        host.run(
            f"""{sys.executable} -m venv --without-pip /opt/jetbridge
            echo /opt/dependencies > $(echo /opt/jetbridge/lib/*/site-packages)/dependencies.pth
            /opt/jetbridge/bin/python -m pip install --no-index --no-deps --ignore-installed {wheel}
            cp {Path(sys.executable).with_name("openstack")} {Path(__file__).with_name("systemctl")} /opt/jetbridge/bin
            printf '%s\n' 'UserKnownHostsFile {host.folder}/known_hosts' 'IdentitiesOnly yes' 'BatchMode yes' > /etc/ssh/ssh_config
            echo 'export PATH=/opt/jetbridge/bin:$PATH' > environment"""
        )

    def _mount(self):
        if (python := Path(sys.base_prefix)).is_relative_to("/opt"):  # the private /opt would hide it
            self.host.run(f"mkdir -p .{python}; mount --bind -o ro {python} .{python}")
        self.host.run(
            f"mkdir -p opt/dependencies; mount --bind -o ro {DEPENDENCIES} opt/dependencies; mount --rbind opt /opt"
        )

    def power_cycle(self, unit="jetbridge"):
        self.host.power_off()
        vars(self).pop("_client", None)
        self.host.power_on()
        self._mount()
        self.shell(f"systemctl enable --now {unit}")

    def shell(self, command):
        """Exported variables are kept between commands. `jetbridge launch` lasts for a whole emulated boot."""
        return self.host.run(f". ./environment\n{command}\nexport -p > environment", timeout=1200)

    def until(self, check, seconds=900):
        return until(check, seconds)

    def ssh(self, address, command):
        return self.shell(f"ssh -i key -o StrictHostKeyChecking=accept-new debian@{address} {shlex.quote(command)}")

    def inside(self, function):
        """Call a function in a thread that has the host's network."""

        def call():
            with self.host.path("/proc/1/ns/net").open() as namespace:
                assert ctypes.CDLL(None).setns(namespace.fileno(), CLONE_NEWNET) == 0
            return function()

        with ThreadPoolExecutor(1) as thread:
            return thread.submit(call).result()

    @cached_property
    def _client(self):
        cloud = yaml.safe_load(self.host.path("/etc/jetbridge/clouds.yaml").read_text())["clouds"]["jetbridge"]
        auth, authority = cloud["auth"], cloud.get("cacert")
        return httpx.Client(
            base_url=auth["auth_url"].removesuffix("/identity/v3"),
            auth=(auth["username"], auth["password"]),
            headers={"OpenStack-API-Version": "compute 2.96"},
            timeout=300,
            trust_env=False,
            verify=ssl.create_default_context(cafile=authority and self.host.path(authority)),
        )

    def request(self, method, path, **options):
        return self.inside(lambda: self._client.request(method, path, **options))

    def compute(self, path, body=None):
        response = self.request("GET" if body is None else "POST", f"/compute/v2.1{path}", json=body)
        assert response.is_success, response.text
        return response.json() if response.content else None

    def image(self, file, disk_format, **properties):
        body = {"name": file.name, "disk_format": disk_format, "container_format": "bare", **properties}
        image = self.request("POST", "/image/v2/images", json=body).json()["id"]
        with file.open("rb") as content:
            headers = {"Content-Type": "application/octet-stream"}
            response = self.request("PUT", f"/image/v2/images/{image}/file", content=content, headers=headers)
        assert response.is_success, response.text
        return image

    def flavor(self, name, specs, ram=256, disk=1, ephemeral=0, swap=0):
        sizes = {"vcpus": 1, "ram": ram, "disk": disk, "swap": swap, "OS-FLV-EXT-DATA:ephemeral": ephemeral}
        self.compute("/flavors", {"flavor": {"id": name, "name": name, **sizes}})
        self.compute(f"/flavors/{name}/os-extra_specs", {"extra_specs": specs})
        return name

    def boot(self, name, flavor, image, user_data="", hints=None, **fields):
        body = {"name": name, "flavorRef": flavor, "imageRef": image, "networks": "auto", **fields}
        body["user_data"] = base64.b64encode(user_data.encode()).decode()
        created = self.compute("/servers", {"server": body, "os:scheduler_hints": hints or {}})
        return Guest(self, created["server"]["id"]).wait("ACTIVE")


class Guest:
    def __init__(self, machine, uuid):
        self.machine, self.id, self.path = machine, uuid, f"/servers/{uuid}"

    def show(self):
        return self.machine.compute(self.path)["server"]

    @property
    def address(self):
        networks = self.show()["addresses"]
        return (networks.get("default") or networks["libvirt-default"])[0]["addr"]

    def act(self, action, argument=None):
        return self.machine.compute(f"{self.path}/action", {action: argument})

    def wait(self, status, seconds=300):
        self.machine.until(lambda: self.show()["OS-EXT-STS:task_state"] is None, seconds)
        assert self.show()["status"] == status, str(self.show().get("fault"))  # pytest would shorten a dict
        return self

    def log(self, wait_for=""):
        def read():
            return self.act("os-getConsoleOutput", {})["output"]

        self.machine.until(lambda: wait_for in read())
        return read()

    def console(self, protocol, kind):
        body = {"remote_console": {"protocol": protocol, "type": kind}}
        offered = self.machine.compute(f"{self.path}/remote-consoles", body)["remote_console"]["url"]
        token = re.search(r"token(?:=|%3D)([\w-]+)", offered)[1]
        url = f"ws://127.0.0.1:{self.machine._client.base_url.port}{SOCKET}?token={token}"
        options = {"subprotocols": ["binary"], "proxy": None, "open_timeout": 1800, "ping_interval": None}
        return self.machine.inside(lambda: connect(url, **options))

    def virsh(self, command):
        return self.machine.host.run(f"virsh {command} {self.id}")

    def delete(self):
        self.machine.request("DELETE", f"/compute/v2.1{self.path}")
        self.machine.until(lambda: self.machine.request("GET", f"/compute/v2.1{self.path}").status_code == 404, 120)
