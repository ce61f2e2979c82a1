"""Folders that are laid out like a Debian machine with GPUs, for `jetbridge bind` and `init`."""

import json
import re
import shutil
import subprocess
from pathlib import Path

from jetbridge.cli.main import run
from jetbridge.config.loader import load_settings
from jetbridge.config.settings import Settings
from jetbridge.diagnose.doctor import examine
from jetbridge.diagnose.machine import Hardware, Machine
from jetbridge.diagnose.probe import Probe
from jetbridge.install.boot_files import BootFiles
from jetbridge.install.layout import CONFIG
from jetbridge.virt.host_boot.script import SCRIPT
from jetbridge.virt.libvirt.files import LocalHostFiles
from jetbridge.virt.sysfs_documents import host_documents

POSTRM = Path(__file__).parents[3] / "packaging/debian/postrm"
DEVICES = "sys/bus/pci/devices"
DISPLAY, CARD, SOUND = "0000:01:00.0", "0000:02:00.0", "0000:02:00.1"
USB, OTHER = "0000:02:00.2", "0000:05:00.0"
DEBIAN = {
    "usr/sbin/update-initramfs": "#!/bin/sh\nmkinitramfs -o new\n",
    "usr/sbin/update-grub": "",
    "boot/initrd.img-6.1.0": "",
    "boot/grub/grub.cfg": "",
    "proc/cmdline": "BOOT_IMAGE=/vmlinuz ro quiet\n",
    "dev/kmsg": "",
}


def function(address, ids, class_code, driver, group):
    folder, (vendor, product) = f"{DEVICES}/{address}", ids.split(":")
    return {
        f"{folder}/vendor": f"0x{vendor}\n",
        f"{folder}/device": f"0x{product}\n",
        f"{folder}/class": f"0x{class_code}\n",
        f"{folder}/driver": f"->{driver}" if driver else None,
        f"{folder}/driver_override": "(null)\n",
        f"{folder}/iommu_group": f"->{group}",
        f"sys/kernel/iommu_groups/{group}/devices/{address}": "",
    }


def nvidia_gpu(address, product, group, holder=None):
    """A GPU on the nvidia driver. ``holder`` is a process that has it open."""
    files = function(address, f"10de:{product}", "030000", "nvidia", group)
    files[f"proc/driver/nvidia/gpus/{address}/information"] = f"Device Minor: \t {group}\n"
    if holder:
        files |= {f"proc/9/fd/{group}": f"->/dev/nvidia{group}", "proc/9/comm": holder}
    return files


DESKTOP = {
    **nvidia_gpu(DISPLAY, "2684", 1, "Xorg"),
    **nvidia_gpu(CARD, "2684", 2, "Xorg"),
    **function(SOUND, "10de:22ba", "040300", "snd_hda_intel", 2),
    f"{DEVICES}/{DISPLAY}/boot_vga": "1\n",
    f"{DEVICES}/{CARD}/boot_vga": "0\n",
}
"""Two RTX 4090 under a desktop."""
ENCRYPTED = {
    "etc/crypttab": "# <target name> <source device> <key file> <options>\nsda3_crypt UUID=1f none luks,discard\n",
    "proc/self/mountinfo": "25 1 253:1 / / rw - ext4 /dev/mapper/vg-root rw\n",
    "sys/class/block/dm-1/dm/name": "vg-root\n",
    "sys/class/block/dm-1/slaves/dm-0": "",
    "sys/class/block/dm-0/dm/name": "sda3_crypt\n",
}
NIC = function(OTHER, "8086:1572", "020000", "i40e", 5) | {
    f"{DEVICES}/{OTHER}/net/eno1/address": "",
    "proc/net/route": "Iface\tDest\neno1\t00000000\t01\n",
}


def write(root, files):
    """Write the files below ``root``. "->X" is a link to X, and None removes the file."""
    for name, text in files.items():
        path = root / name
        path.unlink(missing_ok=True)
        if text is not None:
            path.parent.mkdir(parents=True, exist_ok=True)
            path.symlink_to(text[2:]) if text.startswith("->") else path.write_text(text)
    return root


def turn_iommu_off(root):
    shutil.rmtree(root / "sys/kernel/iommu_groups")
    for link in root.glob(f"{DEVICES}/*/iommu_group"):
        link.unlink()


def contents(root):
    return {path: path.read_bytes() for path in root.rglob("*") if path.is_file()}


def jetbridge(root, *arguments):
    return run([*arguments, "--root", str(root)])


def bound(root):
    return [card.address for card in BootFiles(root).read().cards]


def doctor(root, **settings):
    files = LocalHostFiles(root)
    result = examine(
        Machine("gpu1", Settings(**settings)), Probe(Hardware(host_documents(files), files), error="no libvirt")
    )
    return [each for each in result["findings"] if each["code"].startswith("boot.")]


def purge_package(root, action, status=0):
    """Run the package's postrm on the folder, with tools that end with ``status``. Return their calls."""
    write(root, {"calls": ""})
    for name in ("update-grub", "update-initramfs", "dracut"):
        write(root, {f"tools/{name}": f"#!/bin/sh\necho {name} $* >>{root}/calls; exit {status}"})
        (root / "tools" / name).chmod(0o755)
    script = re.sub(r"""(?<=[ "#])/(?=etc/|var/|usr/|boot/)""", f"{root}/", POSTRM.read_text())
    subprocess.run(["sh", "-c", script, "postrm", action], env={"PATH": f"{root}/tools:/usr/bin"}, check=True)
    return (root / "calls").read_text().replace(str(root), "").splitlines()


def offered(root):
    loaded = load_settings([root / CONFIG])
    assert not loaded.warnings
    return [json.loads(line)["address"] for line in loaded.settings.pci_device_spec]


def run_boot_script(root, *arguments, shell=("sh", "-eu"), while_it_sleeps=":"):
    """Run the script on the folder's sysfs, with an initramfs's few programs. Return the functions that it reserves."""
    shutil.rmtree(root / "run", ignore_errors=True)
    (root / "run").mkdir()
    write(root, {"bin/mkdir": f"->{shutil.which('mkdir')}", "bin/sleep": f"#!/bin/sh\n{while_it_sleeps}\n"})
    (root / "bin/sleep").chmod(0o755)
    text = (root / SCRIPT).read_text()
    text = re.sub("/sys/|/proc/|/run/|/dev/kmsg", lambda folder: f"{root}{folder[0]}", text)
    command = [shutil.which(shell[0]), *shell[1:], "-c", text, "script", *arguments]
    done = subprocess.run(command, env={"PATH": f"{root}/bin"}, capture_output=True, text=True, check=True)
    assert done.stdout + done.stderr == ""
    overrides = sorted(root.glob(f"{DEVICES}/*/driver_override"))
    return [path.parent.name for path in overrides if path.read_text() == "vfio-pci\n"]


def reboot(root):
    """Run the boot script, and put the functions that it reserves on vfio-pci."""
    for address in run_boot_script(root):
        write(root, {f"{DEVICES}/{address}/driver": "->vfio-pci"})
