"""The library's own list of dependencies. tests/small_client really installs it."""

import subprocess
import sys
import tomllib
from importlib.metadata import distribution

import pytest
from packaging.requirements import Requirement

from tests.unit.core.page import PAGE, ROOT, blocks

WHOLE, LIBRARY = (tomllib.loads((ROOT / each / "pyproject.toml").read_text()) for each in (".", "packaging/library"))
LOAD_EVERY_PART = "import jetbridge.core.discovery, jetbridge.virt.libvirt.connection, jetbridge.virt.simulated"


def installed_for(lines):
    """Return these installed packages and all that they require, by name."""
    packages, waiting = {}, list(lines)
    while waiting:
        requirement = Requirement(waiting.pop())
        if requirement.marker is None or requirement.marker.evaluate({"extra": ""}):
            package = distribution(requirement.name)
            if packages.setdefault(package.name.lower(), package) is package:
                waiting += package.requires or ()
    return packages


@pytest.fixture(scope="module")
def run_alone(tmp_path_factory):
    """Run a script where only the package and the library's dependencies can be imported."""
    folder = tmp_path_factory.mktemp("site-packages")
    (folder / "jetbridge").symlink_to(ROOT / "jetbridge")
    for package in installed_for(LIBRARY["project"]["dependencies"]).values():
        for name in {file.parts[0] for file in package.files} - {"..", "__pycache__"}:
            (folder / name).symlink_to(package.locate_file(name))

    def run(script):
        done = subprocess.run([sys.executable, "-S", "-E", "-c", script], cwd=folder, capture_output=True, text=True)
        assert done.stderr == ""
        return done.stdout

    return run


@pytest.mark.parametrize("number", range(len(blocks(PAGE, "python"))))
def test_each_example_needs_only_these_dependencies(run_alone, number):
    assert run_alone(blocks(PAGE, "python")[number]) == blocks(PAGE, "text")[number]


def test_reading_a_real_host_needs_only_these_dependencies(run_alone):
    assert run_alone(f"{LOAD_EVERY_PART}; print('loaded')") == "loaded\n"


def test_no_database_broker_or_service_is_installed():
    unwanted = {"sqlalchemy", "psycopg", "pymysql", "kombu", "amqp", "fastapi", "openstacksdk", "openstack-placement"}
    assert unwanted.isdisjoint(installed_for(LIBRARY["project"]["dependencies"]))


def test_it_agrees_with_the_whole_product():
    assert set(LIBRARY["project"]["dependencies"]) < set(WHOLE["project"]["dependencies"])
    assert LIBRARY["project"]["requires-python"] == WHOLE["project"]["requires-python"]
    assert LIBRARY["build-system"] == WHOLE["build-system"]
    assert LIBRARY["tool"]["versioningit"]["format"] == WHOLE["tool"]["versioningit"]["format"]
