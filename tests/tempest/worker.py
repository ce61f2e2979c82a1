"""Runs Tempest's compute API tests in Tempest's environment and writes their outcomes as JSON.

Arguments: a pattern of tests to leave out. The working folder holds tempest.conf and a folder of accounts per class.
"""

import json
import logging
import os
import re
import sys
import unittest
from itertools import groupby
from multiprocessing import Pool
from pathlib import Path

import tempest
from testtools import iterate_tests

FOLDER = Path.cwd()
MISSING_FEATURE = re.compile(r"no such action|The resource /\S+ could not|is not allowed for /|was unexpected")


class Outcomes(unittest.TestResult):
    """A pass after Jetbridge refused an unknown route, action or field proves nothing, so it counts as a failure."""

    def __init__(self):
        super().__init__()
        self.by_test = {}
        self._refusal = None

    def watch(self, record):
        self._refusal = self._refusal or MISSING_FEATURE.search(record.getMessage())
        return True

    def startTest(self, test):
        self._refusal = None

    def addSuccess(self, test):
        self.by_test[test.id()] = f"passed only on the refusal {self._refusal[0]!r}" if self._refusal else "passed"

    def addError(self, test, error):
        self.by_test[test.id()] = str(error[1])[-600:]

    addFailure = addError


def classes_of(package):
    root = Path(tempest.__file__).parent
    suite = unittest.TestLoader().discover(str(root / package), top_level_dir=str(root.parent))
    wanted = (test for test in iterate_tests(suite) if not re.search(sys.argv[1], test.id().partition("[")[0]))
    return [list(tests) for _, tests in groupby(wanted, type)]


def run_class(number):
    os.chdir(FOLDER / "accounts" / str(number))
    outcomes, requests = Outcomes(), logging.getLogger("tempest.lib.common.rest_client")
    requests.addFilter(outcomes.watch)
    unittest.TestSuite(CLASSES[number]).run(outcomes)
    requests.removeFilter(outcomes.watch)
    return outcomes.by_test


if __name__ == "__main__":
    classes = classes_of("api/compute")
    # These add 100 to every default quota, which turns "unlimited" (-1) into 99 for all projects.
    alone = [tests for tests in classes if "QuotaClasses" in tests[0].id()]
    parallel = [tests for tests in classes if tests not in alone]
    CLASSES = parallel + alone + classes_of("serial_tests/api/compute")
    with Pool(4) as pool:
        results = pool.map(run_class, range(len(parallel)), chunksize=1)
    results += map(run_class, range(len(parallel), len(CLASSES)))
    (FOLDER / "outcomes.json").write_text(json.dumps({name: text for each in results for name, text in each.items()}))
