"""The driver recipe builds NVIDIA's module from Debian's own packages, in a new Debian root with a cloud image's kernel.

An emulated guest would take hours. The root has a stand-in for the card and for `uname`, and cannot load a module.
"""

import shutil
import subprocess
import tempfile
from pathlib import Path

import pytest

from jetbridge.model.guests.recipes import GPU_DRIVER
from jetbridge.virt.in_guest.recipe_script import recipe_script
from lab.cache import run
from lab.debian import CODENAMES, mirror

pytestmark = [pytest.mark.long_only, pytest.mark.timeout(3600)]

A100, RTX_5090 = "0x20b0", "0x2b85"
CARD = "sys/bus/pci/devices/0000:05:00.0"
UNAME = '#!/bin/sh\nif [ "$*" = -r ]; then echo {kernel}; else exec uname.real "$@"; fi\n'
SOURCES = """Types: deb
URIs: {mirror}
Suites: {codename}
Components: main
Signed-By: /usr/share/keyrings/debian-archive-keyring.gpg
"""


class Root:
    def __init__(self, path, release):
        self.path, codename = path, CODENAMES[release]
        options = ["--mode=root", "--variant=minbase", "--dpkgopt=force-unsafe-io"]
        packages = "--include=linux-image-cloud-amd64,tiny-initramfs"
        run(["unshare", "--mount", "mmdebstrap", *options, packages, codename, path, mirror()])
        (self.kernel,) = (each.name for each in (path / "lib/modules").iterdir())
        for proxy in Path("/etc/apt/apt.conf.d").glob("*[Pp]roxy*"):
            shutil.copy(proxy, path / "etc/apt/apt.conf.d")
        shutil.copy("/etc/hosts", path / "etc")
        if release >= 13:  # so that both formats are tested
            (path / "etc/apt/sources.list").unlink()
            self.write("etc/apt/sources.list.d/debian.sources", SOURCES.format(mirror=mirror(), codename=codename))
        (path / "usr/bin/uname").rename(path / "usr/bin/uname.real")
        self.write("usr/bin/uname", UNAME.format(kernel=self.kernel)).chmod(0o755)
        self.write("usr/sbin/policy-rc.d", "#!/bin/sh\nexit 101\n").chmod(0o755)
        self.write(f"{CARD}/vendor", "0x10de\n")
        self.write(f"{CARD}/class", "0x030200\n")

    def write(self, name, text):
        (file := self.path / name).parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)
        return file

    def shell(self, command):
        isolated = ["unshare", "--mount", "--pid", "--kill-child", f"--root={self.path}", "--mount-proc"]
        confined = ["setpriv", "--bounding-set=-sys_module,-sys_boot,-syslog", "env", "-i", "PATH=/usr/sbin:/usr/bin"]
        done = subprocess.run([*isolated, *confined, "sh", "-c", command], capture_output=True, text=True)
        print(done.stdout, done.stderr)
        return done.stdout.strip()

    def result(self, product, *, accepts_nvidia):
        self.write(f"{CARD}/device", f"{product}\n")
        self.write("recipes.sh", recipe_script([GPU_DRIVER], accepts_nvidia=accepts_nvidia).decode())
        self.shell(f"sh /recipes.sh; tail -n 60 /var/log/jetbridge-{GPU_DRIVER}.log")
        return (self.path / "run/jetbridge-recipes.d" / GPU_DRIVER).read_text().strip()


@pytest.mark.parametrize("release", CODENAMES, ids=CODENAMES.values())
def test_the_recipe_builds_nvidias_module_for_the_guests_kernel(release):
    with tempfile.TemporaryDirectory(prefix="jetbridge-driver-", dir="/var/tmp") as folder:
        root = Root(Path(folder, "root"), release)
        assert root.result(A100, accepts_nvidia=False) == "licence-needed"
        assert root.result(RTX_5090, accepts_nvidia=True) == "driver-too-old"
        assert "nvidia" not in root.shell("dpkg-query -W '*nvidia*'")

        # The module is built, and then nothing can load it.
        assert root.result(A100, accepts_nvidia=True) == "driver-failed"
        for module in ("nvidia-current", "nvidia-current-uvm"):
            assert root.shell(f"modinfo -k {root.kernel} -F vermagic {module}").split()[0] == root.kernel
        assert "pci:v000010DEd*" in root.shell(f"modinfo -k {root.kernel} -F alias nvidia-current")
        assert "nvidia-current" in root.shell(f"modprobe -S {root.kernel} --show-depends nvidia")
        assert "blacklist nouveau" in root.shell(f"modprobe -S {root.kernel} --showconfig | grep ^blacklist")
        assert "couldn't communicate with the NVIDIA driver" in root.shell("nvidia-smi")
        assert "libcuda.so.1" in root.shell("ldconfig -p | grep libcuda")

        # Triton builds such a module at the first `torch.compile`.
        root.shell("sh /recipes.sh for=10de:20b0 gpu-driver")
        root.write("module.c", "#include <Python.h>\n")
        assert (
            root.shell("cc -shared -fPIC $(python3-config --includes) module.c && python3 -m venv /venv && echo ok")
            == "ok"
        )
