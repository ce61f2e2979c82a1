"""``python -m tests.mutants``: mutate ``pci/``, ``numa/`` and ``mdev/`` and check that their tests detect each mutant.

The working tree is not changed: each worker uses a temporary copy of the package and the tests. Equivalent mutants are
listed with a reason in ``equivalent.yaml`` and skipped. Exits 1 if a mutant survives, and 2 if the tests fail without a
mutation.
"""

from __future__ import annotations

import argparse
import os
import random
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from queue import SimpleQueue

import yaml
from rich.console import Console
from rich.table import Table

from tests.mutants.changes import Change, changes

ROOT = Path(__file__).parents[2]
PACKAGES = ("pci", "numa", "mdev")
EQUIVALENT = Path(__file__).with_name("equivalent.yaml")
TESTED_WITH = {
    **{f"jetbridge/pci/{module}.py": "fit" for module in ("eligible", "explain", "pool")},
    **{f"jetbridge/numa/{module}.py": "usage_and_serial" for module in ("serial", "topology", "usage")},
    "jetbridge/numa/cpulist.py": "request",
    "jetbridge/numa/order.py": "fit",
}
"""Modules that have no test file of their own name."""

CPU_SECONDS = 60
"""The CPU limit for a test run, which catches endless loops. Wall time would depend on the machine's load."""

CONFTEST = f"""
import resource

from hypothesis import Phase, settings

resource.setrlimit(resource.RLIMIT_CPU, ({CPU_SECONDS}, {CPU_SECONDS + 5}))
settings.register_profile("mutants", database=None, derandomize=True, phases=[Phase.explicit, Phase.generate])
settings.load_profile("mutants")
"""
"""The conftest.py of the copies. It makes Hypothesis deterministic and turns off shrinking."""

TIMEOUT = 1800.0
"""The wall-clock limit in seconds, for tests that block forever."""


def main(arguments: Sequence[str] | None = None) -> int:
    parser = _parser()
    options = parser.parse_args(arguments)
    seed = random.SystemRandom().randrange(10**6) if options.seed is None else options.seed
    mutations = [
        change for change in _all_changes(options.packages) if not options.files or change.file in options.files
    ]
    if unknown := sorted(set(options.files or ()) - {change.file for change in mutations}):
        parser.error(f"--files: nothing to change in {', '.join(unknown)}: give paths such as jetbridge/numa/fit.py")
    excluded = _equivalent(mutations)
    candidates = [change for change in mutations if _identity(change) not in excluded]
    amount = len(candidates) if options.all else min(options.count, len(candidates))
    # Each fault has a rank of its own, so that a seed keeps its sample when other lines change or a fault is excluded.
    ranked = sorted(candidates, key=lambda change: random.Random(f"{seed} {_identity(change)}").random())
    picked = candidates if options.all else ranked[:amount]
    console = Console(highlight=False, width=160)
    console.print(
        f"seed {seed}: {amount} of {len(candidates)} faults, {len(excluded)} changes alter nothing", markup=False
    )
    with tempfile.TemporaryDirectory(prefix="mutants-") as folder:
        copies = [_copy(Path(folder, str(number))) for number in range(options.jobs)]
        baseline = _run_tests(copies[0], [f"tests/unit/{package}" for package in PACKAGES])
        if baseline != "survived":
            console.print("the tests fail without any fault: mend them first")
            return 2
        results = _test_mutants(picked, copies, console if options.all else None)
    table = Table("file", "line", "change", "noticed", box=None)
    for change, outcome in results:
        noticed = "NO" if outcome == "survived" else outcome
        table.add_row(change.file, f"{change.number}: {change.line[:80]}", change.what[:48], noticed)
    survivors = [change for change, outcome in results if outcome == "survived"]
    if not options.all:
        console.print(table, markup=False)
    for change in survivors:
        console.print(f"survived: {change.file}:{change.number}: {change.what}\n    {change.line}", markup=False)
    console.print(f"{amount - len(survivors)} of {amount} noticed (seed {seed})")
    return 1 if survivors else 0


def _parser() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(prog="python -m tests.mutants", description=__doc__)
    parser.add_argument("--seed", type=int, help="repeats a run; random otherwise")
    parser.add_argument("--count", type=int, default=20, help="how many faults (20)")
    parser.add_argument("--all", action="store_true", help="every fault there is: takes long")
    parser.add_argument("--jobs", type=int, default=min(4, os.cpu_count() or 1), help="how many at once")
    parser.add_argument("--packages", "--rooms", nargs="+", choices=PACKAGES, default=list(PACKAGES))
    parser.add_argument("--files", nargs="+", help="only these, such as jetbridge/numa/fit.py")
    return parser


def _all_changes(packages: Sequence[str]) -> list[Change]:
    files = [file for package in packages for file in sorted((ROOT / "jetbridge" / package).rglob("*.py"))]
    return [
        change
        for file in files
        for change in changes(file.relative_to(ROOT).as_posix(), file.read_text(encoding="utf-8"))
    ]


def _identity(change: Change) -> tuple[str, str, str]:
    return change.file, change.line, change.what


def _equivalent(mutations: Sequence[Change]) -> set[tuple[str, str, str]]:
    """Return the equivalent mutants, and warn about entries that no longer match the source."""
    entries = yaml.safe_load(EQUIVALENT.read_text(encoding="utf-8")) or []
    listed = {(entry["file"], entry["line"], change) for entry in entries for change in entry["changes"]}
    files = {change.file for change in mutations}
    for file, line, what in sorted(listed - {_identity(change) for change in mutations}):
        if file in files or not (ROOT / file).exists():
            print(f"equivalent.yaml lists what isn't there any more: {file}: {line!r}: {what}", file=sys.stderr)
    return listed & {_identity(change) for change in mutations}


def _copy(folder: Path) -> Path:
    """Copy the package, the tests and the benchmarks that they import. The conftest.py files would load the services."""
    ignore = shutil.ignore_patterns("__pycache__", "conftest.py", "node_modules")
    for name in ("jetbridge", "tests", "benchmarks"):
        shutil.copytree(ROOT / name, folder / name, ignore=ignore)
    (folder / "conftest.py").write_text(CONFTEST, encoding="utf-8")
    return folder


def _test_mutants(
    picked: Sequence[Change], copies: Sequence[Path], progress: Console | None
) -> list[tuple[Change, str]]:
    free: SimpleQueue[Path] = SimpleQueue()
    for copy in copies:
        free.put(copy)

    def test_one(change: Change) -> tuple[Change, str]:
        copy = free.get()
        try:
            outcome = _test_mutant(copy, change)
        finally:
            free.put(copy)
        if progress and outcome == "survived":
            progress.print(f"survived: {change.file}:{change.number}: {change.what}", markup=False)
        return change, outcome

    with ThreadPoolExecutor(max_workers=len(copies)) as pool:
        return list(pool.map(test_one, picked))


def _test_mutant(copy: Path, change: Change) -> str:
    target = copy / change.file
    original = target.read_text(encoding="utf-8")
    try:
        target.write_text(change.source, encoding="utf-8")
        return _run_tests(copy, _stages(copy, change.file))
    finally:
        target.write_text(original, encoding="utf-8")


def _stages(copy: Path, file: str) -> list[str]:
    """Return the test paths, likeliest to fail first: the module's tests, its package's, then the other packages'."""
    _, package, module = Path(file).with_suffix("").parts
    own = f"tests/unit/{package}/test_{TESTED_WITH.get(file, module)}.py"
    packages = [f"tests/unit/{name}" for name in sorted(PACKAGES, key=lambda name: name != package)]
    return [stage for stage in (own, *packages) if (copy / stage).exists()]


def _run_tests(copy: Path, stages: Sequence[str]) -> str:
    """Return ``survived``, or how the tests detected the mutant."""
    started = time.monotonic()
    for stage in stages:
        command = [
            sys.executable,
            "-B",
            "-m",
            "pytest",
            "-x",
            "-q",
            "--assert=plain",
            "--tb=no",
            "-p",
            "no:cacheprovider",
            stage,
        ]
        try:
            ended = subprocess.run(
                command, cwd=copy, env=_environment(copy), capture_output=True, timeout=TIMEOUT, check=False
            )
        except subprocess.TimeoutExpired:
            return "timeout"
        if ended.returncode == -signal.SIGXCPU:
            return "endless"
        if ended.returncode != 0:
            return f"failed after {time.monotonic() - started:.1f} s"
    return "survived"


def _environment(copy: Path) -> dict[str, str]:
    """Return the environment for a test run.

    Bytecode caching is off, because a file written twice within a second could reuse a stale .pyc. pytest's plugins are
    off, because they take longer to load than the tests take to run.
    """
    added = {
        "PYTHONPATH": str(copy),
        "PYTHONDONTWRITEBYTECODE": "1",
        "PYTHONHASHSEED": "0",
        "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1",
    }
    return {**os.environ, **added}


if __name__ == "__main__":
    sys.exit(main())
