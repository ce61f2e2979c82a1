"""Checks that each lock file is complete for every supported Python, and installs there without a compiler."""

from __future__ import annotations

import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

ROOT = Path(__file__).parents[1]
PYTHONS = ("3.11", "3.12", "3.13", "3.14", "3.15")
LOCKS = {
    "requirements.lock": ("pyproject.toml", "--extra", "dev"),
    "requirements-demo.lock": ("pyproject.toml", "--group", "build"),
    "tests/peer/requirements.lock": ("tests/peer/requirements.in",),
}
SOURCE_ONLY = ("ovs",)
"""Packages that publish no wheels and build without a compiler."""


def pins(*arguments: str, python: str) -> set[str]:
    """Resolve for one Python on Linux. Raises ``CalledProcessError`` if a package has no wheel for it."""
    command = [sys.executable, "-m", "uv", "pip", "compile", "--quiet", "--no-header", "--no-annotate"]
    target = ["--python-version", python, "--python-platform", "x86_64-manylinux_2_36", "--only-binary", ":all:"]
    target += [f"--no-binary={name}" for name in SOURCE_ONLY]
    result = subprocess.run([*command, *target, *arguments], cwd=ROOT, stdout=subprocess.PIPE, text=True, check=True)
    return set(result.stdout.split())


def check(lock: str, python: str) -> bool:
    needed = pins(*LOCKS[lock], "--constraints", lock, python=python)
    missing = needed - set((ROOT / lock).read_text().split())
    print(f"{lock} on Python {python}:", f"lacks {', '.join(sorted(missing))}" if missing else "complete")
    return not missing


if __name__ == "__main__":
    with ThreadPoolExecutor() as pool:
        checks = [pool.submit(check, lock, python) for lock in LOCKS for python in PYTHONS]
    sys.exit(not all(each.result() for each in checks))
