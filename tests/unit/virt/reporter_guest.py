"""A folder that stands for the root of a guest with GPUs, in which a shell runs the reporter.

The files and the output of nvidia-smi have the formats of the real drivers. ``sleep`` only advances the uptime.
"""

import struct
import subprocess

from jetbridge.model.guests.load import PORT
from jetbridge.virt.in_guest.load_reporter import reporter

MEMORY_32, MEMORY_64, IO = 0x40200, 0x14220C, 0x40101
NO_BAR = (0, 0, 0, 0)
BAR_0 = (0xC0000000, 0xC0000000, 0xC0FFFFFF, MEMORY_32)
"""A BAR is its register, and the start, end and flags of its line in ``resource``."""
BARS = (BAR_0, (0xC, 0x380000000000, 0x380FFFFFFFFF, MEMORY_64), (0x3800, 0, 0, 0), NO_BAR, NO_BAR, NO_BAR)

L40S = ("10de", "26b9", "030200")
RADEON = ("1002", "744c", "030000")
INSTINCT = ("1002", "74a1", "120000")
ARC = ("8086", "56a0", "030000")

SLEEP = """#!/bin/sh
read -r now _ <"{root}/proc/uptime"
now=$((${{now%.*}} + {step}))
echo "$now.00 0.00" >"{root}/proc/uptime"
[ ! -e "{root}/work" ] || . "{root}/work"
[ $now -le {end} ] || rm -f "{root}/sys/class/virtio-ports/vport1p1/name"
"""
NVIDIA_SMI = """#!/bin/sh
echo "$3" >>"{root}/queried"
cat "{root}/smi/$3"
! grep -qE '^(No devices|Failed)' "{root}/smi/$3"
"""


def smi_output(gpu=0, encoder=0, decoder=0, jpeg=0, *, label="GPU", process=True):
    """Return the output of `nvidia-smi -q -d UTILIZATION,PIDS`. Older drivers write the label Gpu."""
    figures = {label: gpu, "Memory": 31, "Encoder": encoder, "Decoder": decoder, "JPEG": jpeg, "OFA": 0}
    rows = [f"        {name:<34}: {'N/A' if value is None else f'{value} %'}" for name, value in figures.items()]
    processes = """    Processes
        GPU instance ID                   : N/A
        Process ID                        : 812
            Type                          : C
            Name                          : python3
            Used GPU Memory               : 414 MiB"""
    return "\n".join(
        [
            "\n==============NVSMI LOG==============\n",
            "Attached GPUs                             : 1",
            "GPU 00000000:05:00.0",
            "    Utilization",
            *rows,
            "    GPU Utilization Samples",
            "        Number of Samples                 : 71",
            "        Max                               : 100 %",
            processes if process else "    Processes                             : None",
            "",
        ]
    )


class ReporterGuest:
    def __init__(self, root):
        self.root, self.cards, self.open_files = root, [], 0
        self.write("proc/uptime", "0.00 0.00\n")
        self.write("kernel.log", "")
        self.console = self.write("dev/ttyS0", "")
        self.program("nvidia-smi", NVIDIA_SMI.format(root=root))
        self.program("dmesg", f"#!/bin/sh\ncat {root}/kernel.log\n")
        self._function("0000:00:01.0", ("1af4", "1050", "030000"), "virtio-pci", BARS)

    def write(self, name, content):
        (path := self.root / name).parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(content if isinstance(content, bytes) else content.encode())
        return path

    def program(self, name, text):
        self.write(f"bin/{name}", text).chmod(0o755)

    def add(self, model, driver=None, *, bars=BARS, power="active", **files):
        """Add a card, and return its address. ``files`` are further sysfs attributes."""
        number = len(self.cards)
        self.cards.append(address := f"0000:{5 + number:02x}:00.0")
        device = self._function(address, model, driver, bars)
        for name, value in {"power/runtime_status": power, **files}.items():
            self.write(f"{device}/{name}", f"{value}\n")
        if driver == "nvidia":
            text = f"Model: \t\t NVIDIA L40S\nBus Location: \t {address}\nDevice Minor: \t {number}\n"
            self.write(f"proc/driver/nvidia/gpus/{address}/information", text)
        elif driver:
            for node in (f"card{number + 1}", f"renderD{128 + number}"):
                self.write(f"{device}/drm/{node}/dev", "")
        return address

    def open(self, path, fdinfo=""):
        """Let a process open a device file. Return the path of its fdinfo."""
        self.open_files += 1
        (folder := self.root / "proc/812/fd").mkdir(parents=True, exist_ok=True)
        (folder / str(self.open_files)).symlink_to(path)
        return self.write(f"proc/812/fdinfo/{self.open_files}", f"pos:\t0\nflags:\t02100002\n{fdinfo}")

    @property
    def queried(self):
        """The cards that nvidia-smi was asked about."""
        path = self.root / "queried"
        return set(path.read_text().split()) if path.exists() else set()

    def run(self, *, minutes=1, work=""):
        """Return the lines that the reporter sends, with two samples a minute. ``work`` runs after each, at ``$now``."""
        self.write("proc/uptime", "0.00 0.00\n")
        self.write("sys/class/virtio-ports/vport1p1/name", f"{PORT}\n")
        self.write("work", work)
        port = self.write("dev/vport1p1", "")
        self.program("sleep", SLEEP.format(root=self.root, step=30, end=60 * minutes))
        path = self.write("reporter", reporter(str(self.root)))
        environment = {"PATH": f"{self.root}/bin:/usr/bin:/bin"}
        done = subprocess.run(["sh", path], env=environment, check=True, capture_output=True, timeout=120)
        assert done.stderr == b""
        return port.read_text().splitlines()

    def _function(self, address, model, driver, bars):
        device = f"sys/bus/pci/devices/{address}"
        (folder := self.root / f"sys/devices/pci0000:00/0000:00:02.{len(self.cards)}/{address}").mkdir(parents=True)
        (self.root / device).parent.mkdir(parents=True, exist_ok=True)
        (self.root / device).symlink_to(folder)
        for name, value in zip(("vendor", "device", "class"), model, strict=True):
            self.write(f"{device}/{name}", f"0x{value}\n")
        self.write(f"{device}/config", bytes(16) + struct.pack("<6I", *(bar[0] for bar in bars)) + bytes(216))
        lines = (" ".join(f"0x{number:016x}" for number in bar[1:]) for bar in (*bars, NO_BAR))
        self.write(f"{device}/resource", "".join(f"{line}\n" for line in lines))
        if driver:
            (self.root / device / "driver").symlink_to(f"../../../bus/pci/drivers/{driver}")
        return device
