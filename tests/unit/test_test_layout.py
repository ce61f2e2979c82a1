"""Tests share code through helper modules."""

import ast
from pathlib import Path

PROJECT = Path(__file__).parents[2]


def imported_by(path):
    for node in ast.walk(ast.parse(path.read_text())):
        if isinstance(node, ast.ImportFrom):
            yield from (f"{node.module}.{each.name}" for each in node.names)
        elif isinstance(node, ast.Import):
            yield from (each.name for each in node.names)


def test_no_test_imports_another():
    imports = [(path.name, name) for path in (PROJECT / "tests").rglob("*.py") for name in imported_by(path)]
    assert len(imports) > 1000
    of_tests = [(file, name) for file, name in imports if ".test_" in name]
    assert of_tests == [], "move what they share into a helper module"
