"""Helpers for real guests with the load reporter."""

from jetbridge.virt.in_guest.load_reporter import BOOT_PART

RADEON = """card=/run/stand-in/0000:05:00.0
mkdir -p $card/power $card/drm/renderD128 /dev/dri; cd $card
echo 0x1002 >vendor; echo 0x744c >device; echo 0x030000 >class; echo active >power/runtime_status
head -c 64 /dev/zero >config; for bar in 0 1 2 3 4 5; do echo 0xc0000000 0xc0ffffff 0x40200; done >resource
ln -s ../amdgpu driver; echo {percent} >gpu_busy_percent; cd /
mount --bind /run/stand-in /sys/bus/pci/devices
setsid sleep 86400 </dev/null >/dev/dri/renderD128 2>&1 &
"""
"""Replaces the guest's list of PCI devices with a Radeon that a process has open."""


def small_linux_reporting(percent):
    """Return user data for the small Linux, which has no cloud-init to run the boot hook."""
    return f"modprobe virtio_console\n{RADEON.format(percent=percent)}({BOOT_PART})\n"


def load_of(guest):
    response = guest.machine.request("GET", f"/jetbridge/v1{guest.path}/load")
    assert response.is_success, response.text
    return response.json()


def gpu_load(guest):
    return (load_of(guest)["load"] or {}).get("gpu")


def idle_actions(guest):
    found = guest.machine.compute(f"{guest.path}/os-instance-actions")["instanceActions"]
    return [each["action"] for each in reversed(found) if each["user_id"] == "idle-limit"]
