"""An administrator's shell and HTTP client on a stock host."""

import base64
import re
from functools import cached_property

import httpx
import yaml

from jetbridge.image import tiny
from lab.cache import PROJECT, run
from lab.stock_host import install
from scripts import deb
from tests.guest.installed import Machine, build_wheel, until
from tests.system.support.transcript import commands_of, matches

CONFIG = "/etc/jetbridge/jetbridge.conf"
SECONDS = 1800
# Debian's profile for all libvirt guests denies this read. swtpm works without the file.
SWTPM_PROBE = re.compile(r'name="/etc/ssl/openssl.cnf" pid=\d+ comm="swtpm" requested_mask="r" ')
EXTRA_PACKAGES = ["ufw"]
"""Packages that some tests need, and that the tutorial does not. ufw is off until a test enables it."""


def tutorial(*kinds):
    page = PROJECT / "docs/tutorials/gpu-machine.md"
    return sorted((each for kind in kinds for each in commands_of(page, f"console {kind}")), key=lambda each: each.line)


def build_package(folder, wheel=None):
    (folder / "dist").mkdir(parents=True, exist_ok=True)
    return deb.build(wheel or build_wheel(folder), folder / "dist")


def install_tutorial(release, folder, way="apt", packages=EXTRA_PACKAGES, earlier_commands=""):
    """Run the tutorial's "Install" with a package of this checkout."""
    build_package(folder)
    commands = [earlier_commands, *(command.text for command in tutorial("install"))]
    install(release, way, packages, "\n".join(commands), folder)


class Server(Machine):
    def __init__(self, host):
        self.host = host
        host.run("virsh net-autostart default; virsh net-start default; virsh net-list --name | grep default")
        host.run("touch /root/environment")

    def shell(self, command):
        return self.host.run(f"set -e; cd /root; . ./environment\n{command}\nexport -p >environment", timeout=SECONDS)

    def follow(self, first, end):
        """Run the tutorial from the command that starts with ``first`` up to the one that starts with ``end``."""
        commands = tutorial("machine", "gpu")
        start, stop = (
            next(i for i, each in enumerate(commands) if each.text.startswith(text)) for text in (first, end)
        )
        for command in commands[start:stop]:
            output = self.shell(command.text)
            # systemctl and ssh-keygen may write to standard error, which the tutorial leaves out.
            assert not command.output or matches(command.output, output), f"$ {command.text}\n{output}"

    def until(self, check, seconds=0):
        """Wait longer and poll less often, because each request slows the emulated machine."""
        return until(check, max(seconds, SECONDS), pause=5)

    def inside(self, function):
        return function()

    @cached_property
    def password(self):
        return yaml.safe_load(self.host.read("/etc/jetbridge/clouds.yaml"))["clouds"]["jetbridge"]["auth"]["password"]

    @cached_property
    def _client(self):
        return httpx.Client(
            base_url=f"http://127.0.0.1:{self.host.port}",
            auth=("admin", self.password),
            headers={"OpenStack-API-Version": "compute 2.96", "Connection": "close"},
            timeout=SECONDS,
            trust_env=False,
        )

    @cached_property
    def gpu(self):
        """The extra specs of the flavor that init made."""
        (flavor,) = (each for each in self.compute("/flavors/detail")["flavors"] if each["name"].startswith("gpu."))
        return flavor["extra_specs"]

    @cached_property
    def boot_sector_image(self):
        """A qcow2 file that prints one line and halts. A cloud image would take an hour in two emulators."""
        raw, image = self.host.folder / "tiny.raw", self.host.folder / "tiny.qcow2"
        raw.write_bytes(tiny.tiny_disk())
        run(["qemu-img", "convert", "-c", "-O", "qcow2", raw, image])
        return image

    def copy_in(self, file, name):
        self.shell(f"rm -f {name}.base64")
        for part in re.findall(".{1,60000}", base64.b64encode(file.read_bytes()).decode()):
            self.shell(f"echo {part} >>{name}.base64")
        self.shell(f"base64 -d {name}.base64 >{name}")

    def assert_confined(self, guest):
        name = guest.virsh("domname").strip()
        label = self.host.run(f"cat /proc/$(cat /run/libvirt/qemu/{name}.pid)/attr/current")
        assert label.strip() == f"libvirt-{guest.id} (enforce)"

    def denials(self):
        lines = self.host.run("dmesg").splitlines()
        return [line for line in lines if 'apparmor="DENIED"' in line and not SWTPM_PROBE.search(line)]
