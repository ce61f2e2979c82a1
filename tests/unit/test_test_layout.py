"""Tests share code through helper modules."""

import re
from pathlib import Path

PROJECT = Path(__file__).parents[2]
IMPORT = re.compile(r"^ *(?:from (?:tests\b|\.)[\w.]* import (?:\([^)]*|.*)|import tests\b.*)", re.MULTILINE)


def test_no_test_module_is_imported():
    imports = [
        (str(path.relative_to(PROJECT)), statement)
        for folder in ("tests", "benchmarks")
        for path in (PROJECT / folder).rglob("*.py")
        for statement in IMPORT.findall(path.read_text())
    ]
    assert len(imports) > 1000
    of_tests = [(path, statement) for path, statement in imports if re.search(r"\btest_", statement)]
    assert of_tests == [], "move what they share into a helper module"
