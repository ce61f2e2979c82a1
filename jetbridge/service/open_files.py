"""Raises the process's limit on open files. systemd and most shells start a process with 1,024."""

from __future__ import annotations

import resource

MIN_DESCRIPTORS = 65536


def raise_limit(needed: int = 0) -> int:
    """Raise the soft limit to ``needed`` or ``MIN_DESCRIPTORS``, as far as the hard limit allows. Return the result."""
    soft, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
    soft = max(soft, min(hard, max(needed, MIN_DESCRIPTORS)))
    resource.setrlimit(resource.RLIMIT_NOFILE, (soft, hard))
    return soft
