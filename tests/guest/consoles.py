"""Reads a real guest's serial console, and types into it."""

from tests.system.support.moves import post


def console(guest):
    return post(guest.cloud, f"/compute/v2.1/servers/{guest.id}/action", {"os-getConsoleOutput": {}})["output"]


def type_in(host, guest, command):
    """QEMU reads a terminal only while it is open."""
    host.run(f"(echo '{command}'; sleep 60) >$(virsh ttyconsole {guest.id}) 2>/dev/null &")


# This Linux has a shell in place of a login prompt. The quotes keep the echo of the command from looking like one.
PROMPT = 'echo disks: $(ls /dev/[sv]d?) log"in: "'
REPAIR = "until [ -e /dev/sda ]; do sleep 1; done; echo found: $(head -c 6 /dev/sda); printf repaired >/dev/sda; sync; echo do\\ne"


def wait_for_output(guest, text):
    guest.cloud.until(lambda: text in console(guest), text, lambda: console(guest), back_off=True)
