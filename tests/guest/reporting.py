"""Helpers for real guests with the load reporter."""

from jetbridge.virt.load_reporter import BOOT_PART

NVIDIA_SMI = """mkdir -p /run /usr/local/bin; echo {percent} >/run/utilisation
printf '#!/bin/sh\\ncat /run/utilisation\\n' >/usr/local/bin/nvidia-smi; chmod +x /usr/local/bin/nvidia-smi
"""
"""Installs an nvidia-smi that prints a file."""


def small_linux_reporting(percent):
    """Return user data for the small Linux, which has no cloud-init to run the boot hook."""
    return f"modprobe virtio_console\n{NVIDIA_SMI.format(percent=percent)}({BOOT_PART})\n"


def load_of(guest):
    response = guest.machine.request("GET", f"/jetbridge/v1{guest.path}/load")
    assert response.is_success, response.text
    return response.json()


def gpu_load(guest):
    return (load_of(guest)["load"] or {}).get("gpu")


def idle_actions(guest):
    found = guest.machine.compute(f"{guest.path}/os-instance-actions")["instanceActions"]
    return [each["action"] for each in reversed(found) if each["user_id"] == "idle-limit"]
