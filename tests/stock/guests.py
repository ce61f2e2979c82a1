"""Drives the guests of a stock host."""

import time
import warnings

import pytest

from jetbridge.image import tiny
from lab.small_linux import READY
from tests.stock.server import SECONDS

BOOTED = tiny.MESSAGE.decode().strip()
IGNORES_POWER_BUTTON = {"os_shutdown_timeout": "1"}


def act(guest, action, argument=None, status="ACTIVE"):
    guest.act(action, argument)
    return guest.wait(status)


def snapshot(server, guest):
    image = guest.act("createImage", {"name": "snapshot"})["image_id"]
    guest.wait("ACTIVE")
    assert server.request("GET", f"/image/v2/images/{image}").json()["status"] == "active"
    return image


def boot_log(guest, earlier_boots=0):
    """Wait for Linux, and return the output of this boot.

    Its kernel sometimes deadlocks early on the emulated AMD-V. A reset keeps the same QEMU process, profile and devices.
    Without KVM there is no deadlock, and a boot can take over five minutes, so a reset would only start it again.
    """
    attempts = 6 if "<domain type='kvm'" in guest.virsh("dumpxml") else 1
    for attempt in range(attempts):
        if attempt:
            warnings.warn("Linux did not boot within five minutes, and was reset", stacklevel=2)
            guest.virsh("reset")
        deadline = time.monotonic() + SECONDS / attempts
        while time.monotonic() < deadline:
            if len(boots := guest.log().split(READY)) > earlier_boots + 1:
                return boots[earlier_boots]
            time.sleep(5)
    pytest.fail(f"Linux did not boot:\n{guest.log()}")
