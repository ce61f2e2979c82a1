"""A folder that stands for a guest's root, in which a shell runs the recipe script against stand-in programs."""

import subprocess
from datetime import datetime

from jetbridge.model.guests.recipe_report import RecipeReport, after_reading
from jetbridge.virt.in_guest.recipe_script import recipe_script

A100, V100, K80, RTX_5090 = (("0x10de", product) for product in ("0x20b0", "0x1db4", "0x102d", "0x2b85"))
RADEON, ARC = ("0x1002", "0x744c"), ("0x8086", "0x56a0")
CARD = "sys/bus/pci/devices/0000:05:00.0"
KFD_GPU = "sys/class/kfd/kfd/topology/nodes/1/properties"
KERNEL = "6.1.0-9-amd64"

_APT_GET = """case "$*" in *--simulate*) exit ;; *" install "*) ;; *) exit ;; esac
[ ! -e apt-error ] || { cat apt-error; exit 100; }
case "$*" in *--download-only*) exit ;; esac
printf "%s\\n" "$@" | grep '^[a-z][a-z0-9.+-]*$' >>installed
! grep -qx nvidia-smi installed || ln -sf ../programs/nvidia-smi bin"""
_MODPROBE = f"""case $1 in
    -r) [ ! -e busy ] && rm {CARD}/driver ;;
    -R) [ ! -e unknown-card ] ;;
    -S) [ -e "lib/modules/$2/knows-card" ] ;;
    --showconfig) cat etc/modprobe.d/* ;;
    *) [ ! -e load-error ] || {{ cat load-error | tee -a kernel-log; exit 1; }}
       grep -qE 'dkms|firmware' installed || exit
       [ -L {CARD}/driver ] || ln -s "../$1" {CARD}/driver
       [ "$1" = nvidia ] && [ ! -d sys/module/nvidia ] || exit 0
       mkdir -p sys/module/nvidia proc/driver/nvidia; cp module-version sys/module/nvidia/version
       echo "NvLinkDisable: $(cat etc/modprobe.d/* | grep -c 'nvidia NVreg_NvLinkDisable=1')" >proc/driver/nvidia/params ;;
esac"""
# The answer of the CUDA check, which may differ for root.
_PYTHON = """case "$*" in
    *cuInit*) cat "cuda-for-${AS_USER:-root}" 2>/dev/null || cat cuda ;;
    *mmap*) exec /usr/bin/python3 "$@" ;;
    *) grep -qx python3-dev installed ;;
esac"""
_PROGRAMS = {
    "uname": "cat kernel",
    "apt-cache": 'sed -n "s/^$2 /  Candidate: /p" offered',
    "apt-get": _APT_GET,
    "dpkg": '[ "$1" != --print-architecture ] || echo amd64',
    "dpkg-query": "sed 's/.*/installed & 1/' installed",
    "dkms": "",
    "modinfo": "grep -q 'nvidia.*dkms' installed && { cat lib/modules/$2/module-version || cat module-version; }",
    "modprobe": _MODPROBE,
    "rmmod": '[ ! -e busy ] && rm -r "sys/module/$1"',
    "nvidia-smi": f'case "$*" in *mig*) cat mig ;; -q) cat licence ;; *) [ "$(readlink {CARD}/driver)" = ../nvidia ] ;; esac',
    "python3": _PYTHON,
    "runuser": 'export AS_USER=$2; shift 3; [ "$1" != dd ] || [ ! -e kfd-denied ] && exec "$@"',
    "cc": "",
    "c++": "",
    "dmesg": "cat kernel-log",
    "loginctl": "cat sessions",
    "systemctl": "",
    "busctl": "",
    "systemd-run": "",
    "usermod": "",
    "sync": "",
}


class Guest:
    """``calls`` has the command line of each stand-in that ran."""

    def __init__(self, root, card=None, distribution="debian"):
        self.root = root
        for name, body in _PROGRAMS.items():
            self.write(
                f"programs/{name}", f'#!/bin/sh\ncd {root}\necho {name} "$@" | head -n 1 >>calls\n{body}\n'
            ).chmod(0o755)
        (root / "bin").mkdir()
        for name in _PROGRAMS.keys() - {"nvidia-smi"}:
            (root / "bin" / name).symlink_to(root / "programs" / name)
        empty = ("calls", "installed", "kernel-log", "sessions", "dev/ttyS0", "run/cloud-init/result.json", "var/log/x")
        for name in (*empty, "run/systemd/system/x", "dev/kfd", "etc/apt/apt.conf.d/x"):
            self.write(name, "")
        self.write("etc/os-release", f"ID={distribution}\nVERSION_CODENAME=bookworm\n")
        self.write("etc/passwd", "root:x:0:0::/root:/bin/sh\ndebian:x:1000:1000::/home/debian:/bin/sh\n")
        self.write("etc/cloud/cloud.cfg", "system_info:\n  default_user:\n    name: debian\n")
        self.write("kernel", KERNEL)
        self.write("module-version", "550.163.01\n")
        self.write("cuda", "12.4 0 1 80\n")
        self.write(KFD_GPU, "simd_count 192\ngfx_target_version 110000\n")
        self.offer("550.163.01-2")
        self.insert(card or ("0x1af4", "0x1050"))

    def write(self, name, text):
        (path := self.root / name).parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
        return path

    def read(self, name):
        return (self.root / name).read_text()

    def offer(self, version, kernel=KERNEL):
        names = "nvidia-kernel-dkms nvidia-open-kernel-dkms nvidia-smi libcuda1 linux-headers-amd64 linux-image-amd64"
        names += f" linux-headers-{kernel} firmware-amd-graphics firmware-misc-nonfree"
        self.write("offered", "".join(f"{name} {version}\n" for name in names.split()))

    def add_kernel(self, version, files=()):
        """Install a kernel. ``files`` can give it a ``module-version`` of its own, or say that it ``knows-card``."""
        self.write(f"boot/vmlinuz-{version}", "")
        for name in files:
            self.write(f"lib/modules/{version}/{name}", "550.163.01\n")

    def insert(self, card, driver=None):
        for name, text in {"vendor": card[0], "device": card[1], "class": "0x030000", "modalias": "pci:v0"}.items():
            self.write(f"{CARD}/{name}", f"{text}\n")
        (self.root / CARD / "driver").unlink(missing_ok=True)
        if driver:
            (self.root / CARD / "driver").symlink_to(f"../{driver}")

    def run(self, *arguments, chosen=("gpu-driver",), **options):
        """Run the script, and return its report as the host reads it."""
        self.write("calls", "")
        script = self.write("recipes.sh", recipe_script(chosen, root=str(self.root), **options).decode())
        subprocess.run(["sh", script, *arguments], env={"PATH": f"{self.root}/bin:/usr/bin"}, capture_output=True)
        now = datetime(2027, 1, 1)
        self.report = after_reading(RecipeReport(now), (self.root / "dev/ttyS0").read_bytes(), now)
        return self.report

    def boot(self, *, accepts_nvidia=True, **options):
        """Return the result of the driver's recipe."""
        return self.run("boot", accepts_nvidia=accepts_nvidia, **options).results["gpu-driver"]

    def finding(self, name):
        """Return what the last line on the console says under this name."""
        return self.report.results.get(name)

    @property
    def installed(self):
        return {line for line in self.read("installed").split() if line.startswith(("nvidia", "linux", "firmware"))}
