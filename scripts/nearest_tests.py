"""Runs the tests nearest to what differs from a commit, until its time is up: `make test-changed`.

System tests import almost nothing of what they test, so imports alone would not find them. A test file is near if it
imports a changed module, is named like one, or shares rare words with the changed lines. This module is also the
pytest plug-in that keeps the time limit.
"""

from __future__ import annotations

import argparse
import math
import os
import re
import subprocess
import sys
import time
from collections import Counter
from collections.abc import Mapping
from itertools import pairwise
from pathlib import Path

import pytest

SUITES = ("tests/unit/", "tests/contract/", "tests/system/")
WHOLE_PROJECT = ("reference", "manual_commands", "manual_structure", "sentences")
"""The files of tests/unit that compare the whole package with the manual."""
SECONDS_PER_FILE = 2
"""Less than most files take. It only keeps pytest from collecting files that it would never reach."""
IMPORT_WEIGHT, NAME_WEIGHT = 0.5, 0.5
"""Beside the shared words, which give the best file 1."""
DEADLINE, REQUIRED = "JETBRIDGE_TEST_DEADLINE", "JETBRIDGE_TEST_REQUIRED"
OUT_OF_TIME = "out of time"


def git(*arguments: str) -> str:
    return subprocess.run(["git", *arguments], stdout=subprocess.PIPE, errors="replace", check=True).stdout


def changes_since(base: str) -> dict[str, str]:
    """Return the changed lines of each file, with the names of their functions. Uncommitted and new files count."""
    changes = {}
    for path in git("diff", "--name-only", "-z", base, "--").split("\0")[:-1]:
        changes[path] = git("diff", "--unified=2", base, "--", path).partition("@@")[2]
    for path in git("ls-files", "--others", "--exclude-standard", "-z").split("\0")[:-1]:
        changes[path] = Path(path).read_text(errors="replace") if Path(path).is_file() else ""
    return changes


def words_of(text: str) -> list[str]:
    return [word.lower().removesuffix("s") for word in re.findall(r"[A-Z]?[a-z]{2,}|[A-Z]{2,}", text)]


def terms_of(text: str) -> set[str]:
    """Return the words and the pairs of neighbouring words, which match parts of names and of messages."""
    words = words_of(text)
    return {*words, *map(" ".join, pairwise(words))}


def is_imported(path: str, test: str) -> bool:
    package, _, name = path.removesuffix(".py").removesuffix("/__init__").replace("/", ".").rpartition(".")
    if f"{package}.{name} import" in test:
        return True
    names = re.findall(rf"^from {re.escape(package)} import (\([^)]*|.*)", test, re.MULTILINE)
    return name in re.findall(r"\w+", " ".join(names))


def by_nearness(changes: Mapping[str, str], tests: Mapping[str, str]) -> list[str]:
    """Order the test files, given with their texts. Each changed file has the same weight, however large its change."""
    terms = {test: terms_of(text) for test, text in tests.items()}
    files_with = Counter(term for each in terms.values() for term in each)
    scores: Counter[str] = Counter()
    for path, lines in changes.items():
        rarity = {term: math.log(len(tests) / files_with[term]) for term in files_with.keys() & terms_of(path + lines)}
        # A long file shares words with everything, and takes longer to run.
        shared = {
            test: sum(rarity.get(term, 0) ** 2 for term in own) / math.sqrt(len(own) + 1) for test, own in terms.items()
        }
        best = max(shared.values()) or 1
        name = set(words_of(Path(path).stem))
        for test, text in tests.items():
            score = shared[test] / best
            score += IMPORT_WEIGHT * is_imported(path, text)
            score += NAME_WEIGHT * len(name.intersection(words_of(test))) / max(len(name), 1)
            scores[test] += score**2  # one close match counts for more than several loose ones
    return [test for test, _ in scores.most_common()]


def pytest_runtest_setup(item: pytest.Item) -> None:
    is_required = item.nodeid.partition("::")[0] in os.environ[REQUIRED].split() and not item.get_closest_marker("slow")
    if time.time() > float(os.environ[DEADLINE]) and not is_required:
        pytest.skip(OUT_OF_TIME)


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter) -> None:
    skipped = [each for each in terminalreporter.stats.get("skipped", ()) if OUT_OF_TIME in each.longreprtext]
    files = dict.fromkeys(Path(each.fspath).stem for each in skipped)
    if files:
        terminalreporter.write_line(f"Out of time for {len(skipped)} tests in: {', '.join(files)}")


def run_tests(required: list[str], nearest: list[str], seconds: int) -> int:
    environment = {**os.environ, DEADLINE: str(time.time() + seconds), REQUIRED: " ".join(required)}
    in_order = ["-n", "2", "--dist", "loadfile", "--no-loadscope-reorder"]
    # The regression test of a fix is often slow. A near slow test finds more than a far quick one.
    with_slow = ["--all", "--no-servers"]
    command = [
        sys.executable,
        "-m",
        "pytest",
        "-p",
        "scripts.nearest_tests",
        *in_order,
        *with_slow,
        *required,
        *nearest,
    ]
    return subprocess.run(command, env=environment).returncode


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m scripts.nearest_tests", description=__doc__)
    parser.add_argument("--base", default="main", help="compare with the last commit that HEAD shares with this one")
    parser.add_argument("--seconds", type=int, default=150, help="start no further test after this time")
    options = parser.parse_args()
    try:
        changes = changes_since(git("merge-base", options.base, "HEAD").strip())
    except subprocess.CalledProcessError:
        parser.error(f"Git cannot compare with {options.base!r}. Name a commit: make test-changed BASE=COMMIT")
    if not changes:
        print(f"Nothing differs from {options.base}. To test your last commit: make test-changed BASE=HEAD~1")
        return 0

    every_test = {str(path): path for path in sorted(Path("tests").rglob("test_*.py"))}
    tests = {name: path.read_text() for name, path in every_test.items() if name.startswith(SUITES)}
    changed_tests = [name for name in every_test if name in changes]
    required = [name for name in changed_tests if name in tests]
    required += [name for each in WHOLE_PROJECT if (name := f"tests/unit/test_{each}.py") not in required]
    nearest = [name for name in by_nearness(changes, tests) if name not in required]
    nearest = nearest[: options.seconds // SECONDS_PER_FILE]
    status = run_tests(required, nearest, options.seconds)

    farther = len(tests) - len(required) - len(nearest)
    print(f"Left out: {farther} farther files, the cases on database servers or RabbitMQ, and the other suites.")
    if elsewhere := [name for name in changed_tests if name not in tests]:
        print(f"Changed, but in other suites: {' '.join(elsewhere)}")
    return status


if __name__ == "__main__":
    sys.exit(main())
