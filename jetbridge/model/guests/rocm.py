"""PyTorch's build for AMD's GPUs, and the chips that it has kernels for. Pure."""

from __future__ import annotations

BUILD = "rocm7.2"
_TARGETS = frozenset({
    "gfx900", "gfx906", "gfx908", "gfx90a", "gfx942", "gfx950", "gfx1030",
    "gfx1100", "gfx1101", "gfx1102", "gfx1103", "gfx1150", "gfx1151", "gfx1200", "gfx1201",
})  # fmt: skip
"""``PYTORCH_ROCM_ARCH`` of that build in PyTorch 2.13. A kernel runs only on its own target."""


def targets_without_kernels(versions: str) -> list[str]:
    """Return the targets that the build lacks. ``versions`` are Linux's numbers, joined by dots: ``100301.110000``."""
    targets = (_target(int(each)) for each in versions.split(".") if each.isdecimal())
    return [each for each in targets if each not in _TARGETS]


def _target(version: int) -> str:
    """Linux writes gfx90a as 90010: two decimal digits each for the minor version and the stepping."""
    return f"gfx{version // 10000}{version // 100 % 100:x}{version % 100:x}"
