"""Every imported package is declared in pyproject.toml, and no module imports a library's private names."""

import ast
import re
import sys
import tomllib
from functools import cache
from importlib.metadata import packages_distributions
from pathlib import Path

import pytest
from packaging.requirements import Requirement
from packaging.utils import canonicalize_name

ROOT = Path(__file__).parents[2]
PROJECT = tomllib.loads((ROOT / "pyproject.toml").read_text())["project"]
TOOLS = ("tests", "benchmarks", "lab", "scripts")
OTHER_ENVIRONMENTS = {"cinder", "nova", "cyborg", "tempest", "libcloud", "torch", "django"}
"""A file that imports one of these runs in a guest, or in that project's environment, which has its own lock file."""


@cache
def third_party_imports(folder):
    found = set()
    for path in (ROOT / folder).rglob("*.py"):
        names = set()
        for node in ast.walk(ast.parse(path.read_text())):
            if isinstance(node, ast.Import):
                names.update(alias.name for alias in node.names)
            elif isinstance(node, ast.ImportFrom) and not node.level:
                names.update(f"{node.module}.{alias.name}" for alias in node.names)
        if OTHER_ENVIRONMENTS.isdisjoint(name.partition(".")[0] for name in names):
            found |= names
    own = {*sys.stdlib_module_names, "jetbridge", *TOOLS}
    return {name for name in found if name.partition(".")[0] not in own}


@pytest.fixture(scope="module")
def distributions():
    return packages_distributions()


@pytest.mark.parametrize("folder", ["jetbridge", *TOOLS])
def test_every_imported_package_is_declared(folder, distributions):
    extras = [lines for name, lines in PROJECT["optional-dependencies"].items() if name != "dev" or folder in TOOLS]
    declared = {
        canonicalize_name(Requirement(line).name) for lines in (PROJECT["dependencies"], *extras) for line in lines
    }
    imported = {name.partition(".")[0] for name in third_party_imports(folder)}
    assert (
        sorted(name for name in imported if declared.isdisjoint(map(canonicalize_name, distributions.get(name, ()))))
        == []
    )


def test_no_private_name_of_a_library_is_imported():
    assert sorted(name for name in third_party_imports("jetbridge") if "._" in name) == []


def test_the_demos_lock_file_is_a_part_of_the_whole_one_without_the_tools():
    demo, whole = (
        dict(re.findall(r"(?m)^([a-z][\w-]*)==(\S+)", (ROOT / name).read_text()))
        for name in ("requirements-demo.lock", "requirements.lock")
    )
    assert demo.items() <= whole.items(), "Run `make lock`."
    assert {canonicalize_name(Requirement(line).name) for line in PROJECT["dependencies"]} <= demo.keys()
    assert {"playwright", "mypy", "ruff", "pytest", "uv", "mkdocs"}.isdisjoint(demo)
