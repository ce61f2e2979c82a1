"""Tells from a guest's serial console whether its kernel has panicked. Pure.

QEMU goes on running such a guest. A pvpanic device would need a driver that cloud kernels may lack, and existing
servers would not have it.
"""

from __future__ import annotations

import re

CODE = "kernel-panic"
"""The code of the guest's warning, and of its readiness."""

_TAIL_BYTES = 256 * 1024
"""More than the stack traces of a panic."""

_TIME = rb"\[ *\d+\.\d+\](?:\[ *[TC]\d+\])? "
_PANIC = re.compile(rb"(?:---\[ end |" + _TIME + rb")Kernel panic - not syncing.*")
_KERNEL_LINE = re.compile(_TIME.rstrip())
_RESTART = re.compile(rb"Rebooting in \d+ seconds|Linux version \d")


def has_panicked(console: bytes) -> bool:
    """Return whether a panic is the last thing that the guest has done.

    Any line that is not the kernel's shows that the guest has rebooted, or that a user has only printed an old log.
    """
    tail = console[-_TAIL_BYTES:]
    panics = list(_PANIC.finditer(tail))
    if not panics:
        return False
    panic, after = panics[-1][0], tail[panics[-1].end() :]
    if _is_part_of_a_boot(panic):
        return False
    lines = filter(bytes.strip, after.splitlines())
    return not _RESTART.search(after) and all(_KERNEL_LINE.match(line) for line in lines)


def has_panicked_since(console: bytes, text: bytes) -> bool:
    """Return whether a panic follows the first occurrence of this text, even if the guest has rebooted since."""
    return not all(map(_is_part_of_a_boot, _PANIC.findall(console.partition(text)[2])))


def _is_part_of_a_boot(panic: bytes) -> bool:
    """Ubuntu's images first try to boot without an initramfs, and reboot without a word if that panics.

    The kernel prints the end line only if it halts.
    """
    return b"Unable to mount root fs" in panic and not panic.startswith(b"---[ end")
