"""Only a kernel that has halted counts as dead, because that ends a job."""

import pytest

from jetbridge.model.guests.kernel_panic import has_panicked, has_panicked_since

BOOT = "[    0.000000] Linux version 6.1.0\n[  OK  ] Started ssh.service.\n\ntrain login: "
BEGIN = "[   81.500000] Kernel panic - not syncing: Fatal exception\n[   81.600000] Kernel Offset: disabled\n"
END = "[   81.700000] ---[ end Kernel panic - not syncing: Fatal exception ]---\n"
NO_ROOT = "Kernel panic - not syncing: VFS: Unable to mount root fs on unknown-block(0,0)"

DEAD = {
    "after the login prompt": BOOT + BEGIN + END,
    "hung before its end line": BOOT + BEGIN,
    "with later kernel messages": BOOT
    + BEGIN
    + END
    + "[   82.000000] sched: Unexpected reschedule of offline CPU#1!\n",
    "without times": BOOT + "---[ end Kernel panic - not syncing: Fatal exception ]---\n",
    "again after a reboot": BOOT + BEGIN + BOOT + BEGIN + END,
    "for lack of a root": f"[    1.000000] {NO_ROOT}\n[    1.100000] ---[ end {NO_ROOT} ]---\n",
}
ALIVE = {
    "no panic": BOOT,
    "about to reboot": BOOT + BEGIN + "[   81.700000] Rebooting in 10 seconds..\n",
    "booting again": BOOT + BEGIN + END + "[    0.000000] Linux version 6.1.0\n",
    "Ubuntu's attempt without an initramfs": f"[    1.000000] {NO_ROOT}\n[    1.100000] Kernel Offset: disabled\n",
    "an old log in a shell": BOOT + "ann\n$ cat crash.txt\n" + BEGIN + END + "$ ",
    "the output of user data": "[   20.000000] cloud-init[500]: Kernel panic - not syncing: an example\n",
}


@pytest.mark.parametrize("name", [*DEAD, *ALIVE])
def test_a_panic_counts_only_as_the_guests_last_word(name):
    console = (DEAD | ALIVE)[name].replace("\n", "\r\n").encode()
    assert has_panicked(console) == (name in DEAD)


@pytest.mark.parametrize("panic", [BEGIN, ""], ids=["panic", "reboot"])
def test_ubuntus_attempt_without_an_initramfs_does_not_make_a_reboot_a_panic(panic):
    console = BOOT + "job running\n" + panic + ALIVE["Ubuntu's attempt without an initramfs"] + BOOT
    assert has_panicked_since(console.encode(), b"job running") == bool(panic)
