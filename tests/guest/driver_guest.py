"""A real Debian root without a route out, in which the driver recipe runs with real apt against signed stand-ins.

The stand-ins have the names and dependencies of Debian's, NVIDIA's and Ubuntu's packages. The card is a folder.
"""

import hashlib
import shutil
import subprocess
from email.utils import formatdate
from typing import NamedTuple

from jetbridge.model.guests.recipes import GPU_DRIVER
from jetbridge.virt.in_guest.recipe_script import Downloads, recipe_script
from lab.cache import run
from lab.driver_parts import guest_root
from lab.stand_in_driver import CARD, libraries, module, package, write

A100, V100, RTX_5090 = "0x20b0", "0x1db4", "0x2b85"
DEBIAN_KERNEL, UBUNTU_KERNEL = "6.1.0-9-cloud-amd64", "6.8.0-50-generic"
SERVER = "http://127.0.0.1:8000"
KEY_FILE = "vendor.pub"

_ENTER = """set -e
mount -t overlay overlay -o "lowerdir=$1,upperdir=$2/changes,workdir=$2/work" "$2/root"
mount --bind "$2/served" "$2/root/srv"; mount -t proc proc "$2/root/proc"
for name in null zero urandom; do touch "$2/root/dev/$name" 2>/dev/null; mount --bind /dev/$name "$2/root/dev/$name"; done
ip link set lo up
/usr/bin/python3 -m http.server --bind 127.0.0.1 --directory "$2/served" 8000 >/dev/null 2>"$2/requests" &
until ss -Hltn | grep -q :8000; do sleep 0.05; done
exec chroot "$2/root" setpriv --bounding-set=-sys_module,-sys_boot,-syslog env -i PATH=/usr/sbin:/usr/bin sh -c "$3"
"""
_UNAME = '#!/bin/sh\nif [ "$*" = -r ]; then cat /etc/running-kernel; else exec /usr/bin/uname "$@"; fi\n'


class Key(NamedTuple):
    home: str
    fingerprint: str

    @classmethod
    def generate(cls, home):
        home.mkdir(mode=0o700, exist_ok=True)
        gpg = ["gpg", "--batch", f"--homedir={home}"]
        run([*gpg, "--passphrase=", "--quick-generate-key", "A stand-in", "ed25519", "sign", "never"])
        listed = run([*gpg, "--list-keys", "--with-colons"]).decode()
        return cls(str(home), listed.split("\nfpr:")[1].split(":")[8])

    @property
    def public(self):
        return run(["gpg", f"--homedir={self.home}", "--export", "--armor"])

    def publish(self, folder, origin):
        """Index the folder's packages as a flat repository, and sign it."""
        index = run(["dpkg-scanpackages", "--multiversion", "."], cwd=folder)
        (folder / "Packages").write_bytes(index)
        release = f"Origin: {origin}\nDate: {formatdate(usegmt=True)}\n"
        release += f"SHA256:\n {hashlib.sha256(index).hexdigest()} {len(index)} Packages\n"
        (folder / "InRelease").write_bytes(
            run(["gpg", f"--homedir={self.home}", "--clearsign"], input=release.encode())
        )

    def stop_agent(self):
        run(["gpgconf", f"--homedir={self.home}", "--kill", "gpg-agent"])


def add_tools(folder):
    for name in ("g++", "python3-dev", "python3-venv"):
        package(folder, name, "99")  # the real python3 breaks older ones


def add_debians_driver(folder, version="550.163.01"):
    exact = {"Depends": f"libcuda1 (= {version}-1)"}
    package(folder, "libcuda1", f"{version}-1", libraries(version))
    package(folder, "nvidia-smi", f"{version}-1", **exact)
    package(folder, "nvidia-kernel-dkms", f"{version}-1", module(version, DEBIAN_KERNEL, "nvidia-current"))
    for name in ("cloud-amd64", DEBIAN_KERNEL):
        package(folder, f"linux-headers-{name}", "6.1")


def add_vendors_driver(folder, version):
    branch, full = version.partition(".")[0], f"{version}-1"
    pin = f"Package: libcuda1 nvidia-driver-cuda nvidia-kernel-open-dkms\nPin: version {branch}*\nPin-Priority: 1000\n"
    only_one = {"Provides": "nvidia-driver-pinning", "Conflicts": "nvidia-driver-pinning"}
    package(
        folder, f"nvidia-driver-pinning-{branch}", "1", {"etc/apt/preferences.d/nvidia-driver-pin": pin}, **only_one
    )
    package(folder, "libcuda1", full, libraries(version))
    replaces = {"Provides": "nvidia-smi", "Conflicts": "nvidia-smi"}
    package(folder, "nvidia-driver-cuda", full, Depends=f"libcuda1 (= {full})", **replaces)
    package(folder, "nvidia-kernel-open-dkms", full, module(version, DEBIAN_KERNEL), Conflicts="nvidia-kernel-dkms")


def add_ubuntus_driver(folder, version, kernel=UBUNTU_KERNEL):
    """Add a kernel with its prebuilt modules, each of which needs its exact version of the driver."""
    server, full, abi = f"{version.partition('.')[0]}-server", f"{version}-1", kernel.removesuffix("-generic")
    common = f"nvidia-kernel-common-{server} (= {full})"
    only_one = {"Provides": "nvidia-kernel-common", "Conflicts": "nvidia-kernel-common"}
    package(folder, f"nvidia-kernel-common-{server}", full, **only_one)
    package(folder, f"libnvidia-compute-{server}", full, libraries(version), Depends=common)
    compute = f"libnvidia-compute-{server} (= {full})"
    package(folder, f"nvidia-utils-{server}", full, Depends=compute)
    package(folder, f"linux-image-{kernel}", abi, {f"boot/vmlinuz-{kernel}": ""})
    package(folder, "linux-image-virtual", abi, Depends=f"linux-image-{kernel}")
    for kind in (server, f"{server}-open"):
        package(folder, f"nvidia-headless-no-dkms-{kind}", full, Depends=compute)
        name = f"linux-modules-nvidia-{kind}"
        package(folder, f"{name}-{kernel}", abi, module(version, kernel), Depends=f"linux-image-{kernel}, {common}")
        package(folder, f"{name}-generic", abi, Depends=f"{name}-{kernel}")


class Guest:
    """``distribution`` and ``vendor`` are the folders of the two repositories. Call ``publish`` after a change."""

    def __init__(self, folder, release, key, *, is_ubuntu=False):
        self.folder, self.release, self.key = folder, release, key
        self.distribution = folder / "served/distribution"
        self.vendor = folder / f"served/vendor/debian{release}/x86_64"
        for each in (folder / "root", folder / "work", self.distribution, self.vendor):
            each.mkdir(parents=True)
        self.write("etc/apt/sources.list", f"deb [signed-by=/etc/apt/stand-in.asc] {SERVER}/distribution/ /\n")
        self.write("etc/apt/stand-in.asc", key.public)
        self.write(
            "etc/apt/apt.conf.d/99tests", 'Acquire::Retries "0";\nUnattended-Upgrade::Origins-Pattern { "o=*"; };\n'
        )
        self.write("usr/sbin/uname", _UNAME)
        self.write("etc/running-kernel", UBUNTU_KERNEL if is_ubuntu else DEBIAN_KERNEL)
        self.write("run/cloud-init/result.json", "")
        for name, value in {"vendor": "0x10de", "class": "0x030200", "device": A100}.items():
            self.write(f"{CARD[1:]}/{name}", f"{value}\n")
        if is_ubuntu:
            self.write("etc/os-release", 'ID=ubuntu\nVERSION_ID="24.04"\nVERSION_CODENAME=noble\n')
        (self.vendor / KEY_FILE).write_bytes(key.public)
        add_tools(self.distribution)
        self.shell("useradd --uid 1000 ada")

    def write(self, name, content):
        write(self.folder / "changes" / name, content)

    def insert(self, product):
        self.write(f"{CARD[1:]}/device", f"{product}\n")

    def publish(self):
        # The server's dates have whole seconds, so apt could take a new index for the one that it has.
        shutil.rmtree(self.folder / "changes/var/lib/apt/lists", ignore_errors=True)
        self.key.publish(self.distribution, "Distribution")
        self.key.publish(self.vendor, "NVIDIA")

    def shell(self, command):
        isolated = ["unshare", "--mount", "--net", "--pid", "--fork", "--kill-child", "sh", "-c", _ENTER, "-"]
        done = subprocess.run(
            [*isolated, guest_root(self.release), self.folder, command], capture_output=True, text=True
        )
        print(done.stdout, done.stderr)
        return done.stdout.strip()

    @property
    def requests(self):
        """The server's log during the last command."""
        return (self.folder / "requests").read_text()

    def script(self, *, accepts_nvidia=True, **downloads):
        keys = {f"debian{self.release}": (KEY_FILE, self.key.fingerprint)}
        downloads = Downloads(**{"nvidia_repository": f"{SERVER}/vendor", "nvidia_keys": keys, **downloads})
        return recipe_script([GPU_DRIVER], accepts_nvidia=accepts_nvidia, downloads=downloads)

    def run(self, arguments="boot", script=None, **options):
        """Run the recipe as after a boot, and return its results and its ``exit`` code."""
        self.write("recipes.sh", script or self.script(**options))
        printed = self.shell(
            f"rm -rf /run/jetbridge-recipes.d {CARD}/driver; sh /recipes.sh {arguments} >&2; echo exit:$?;"
            f" cat /var/log/jetbridge-{GPU_DRIVER}.log >&2; cd /run/jetbridge-recipes.d; grep . *"
        )
        results = dict(line.split(":") for line in printed.splitlines())
        return {name: value for name, value in results.items() if name not in ("boot", "login")}

    def versions(self, pattern="nvidia|cuda"):
        listed = self.shell(
            f"dpkg-query -W -f '${{db:Status-Status}} ${{Package}} ${{Version}}\\n' | grep -E '{pattern}'"
        )
        return {
            name: version
            for state, name, version in (each.split(" ") for each in listed.splitlines())
            if state == "installed"
        }

    def upgrade_unattended(self):
        self.publish()
        self.shell("apt-get -q update && unattended-upgrade --verbose")
