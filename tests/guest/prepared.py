"""A real libvirt host on which an admin has prepared an image, for its test and its benchmark.

The card and Debian's driver packages are stand-ins, so no module is built or loaded. The base image has JupyterLab's
files already, which saves minutes of emulation; test_recipes.py installs them. NVIDIA's repository is turned off.
"""

import os
from pathlib import Path

from jetbridge.model.guests.load import REPORT_KEY
from lab.recipe_packages import FOLDER, NVIDIA_CARD, image_with_packages
from tests.guest.installed import Machine
from tests.guest.members import ADDRESS, NETWORK
from tests.stock.server import CONFIG

_HAS_VMX_OR_SVM = not {"vmx", "svm"}.isdisjoint(Path("/proc/cpuinfo").read_text().split())
"""Without them, /dev/kvm can belong to PVM, on which an ordinary guest hangs."""
VIRT_TYPE = "kvm" if _HAS_VMX_OR_SVM and os.access("/dev/kvm", os.R_OK | os.W_OK) else "qemu"
CARD_AND_NO_PACKAGES = f"{NVIDIA_CARD}mount -t tmpfs tmpfs {FOLDER}\n"
"""User data that adds the card, and hides the guest's only source of packages."""
PREPARE = "jetbridge image prepare --gpu 10de:20b0 --accept-licence --allow-older-driver --cpus 1 --ram 1024 --disk 3"
LAUNCH = "--image debian-gpu --flavor reporting --driver --user-data"
"""The options of `jetbridge launch`, up to the file of the user data. No flavor has a GPU, so the image is named."""


def install(host, virt_type=VIRT_TYPE):
    """Return a machine whose admin has an SSH key, as in the tutorial."""
    machine = Machine(host)
    machine.shell(
        rf"""{NETWORK}
        jetbridge init --yes --listen {ADDRESS}
        sed -i 's/^virt_type.*/virt_type = {virt_type}/; /^device_spec/d' {CONFIG}
        printf '[recipes]\nnvidia_mirror = none\n' >>{CONFIG}
        systemctl enable --now jetbridge
        ssh-keygen -q -t ed25519 -N '' -f key"""
    )
    machine.compute("/os-keypairs", {"keypair": {"name": "admin", "public_key": machine.shell("cat key.pub")}})
    machine.flavor("reporting", {REPORT_KEY: "true"}, ram=1024, disk=5)
    (host.folder / "card").write_text(CARD_AND_NO_PACKAGES)
    return machine


def prepare_image(machine):
    """Return the output of `jetbridge image prepare`."""
    machine.shell(f"jetbridge image add {image_with_packages(has_jupyter=True)} --name debian --public")
    return machine.host.run(f". ./environment; {PREPARE} 2>&1", timeout=3600)
