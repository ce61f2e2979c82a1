"""Builds get rising versions, and status shows which services run which."""

import shutil
import subprocess
from pathlib import Path

import pytest
import versioningit
from packaging.version import Version

from jetbridge import __version__
from jetbridge.cli.admin.status import status
from tests.system.support.cloud import fleet, host, running

ROOT = Path(__file__).parents[3]


def git(folder, *arguments):
    identity = ["-c", "user.name=test", "-c", "user.email=test@example.org"]
    return subprocess.check_output(["git", *identity, *arguments], cwd=folder, text=True).strip()


def test_each_commit_has_a_higher_version_that_names_it(tmp_path):
    shutil.copy(ROOT / "pyproject.toml", tmp_path)
    git(tmp_path, "init", "-q")
    git(tmp_path, "add", ".")
    git(tmp_path, "commit", "-q", "-m", "Start")
    previous = Version("0.1.0")
    for _ in range(3):
        git(tmp_path, "commit", "-q", "--allow-empty", "-m", "Change")
        version = Version(versioningit.get_version(tmp_path))
        assert Version(version.public) > previous
        assert version.local == "g" + git(tmp_path, "rev-parse", "--short", "HEAD")
        previous = version


@pytest.mark.all_in_one
def test_status_counts_services_by_version_and_names_those_that_differ(tmp_path, capsys):
    with running(tmp_path, fleet(host("h1", []), host("h2", []))) as cloud:
        cloud.execute_sql("UPDATE services SET version = '0.2.1' WHERE host = 'h2'")
        response = cloud.client.get(f"{cloud.url}/jetbridge/v1/status").json()
        status(url=cloud.url)
    assert response["versions"] == {__version__: 4, "0.2.1": 1}
    assert response["other_versions"] == [{"binary": "nova-compute", "host": "h2", "version": "0.2.1"}]
    printed = capsys.readouterr().out
    assert "version  0.2.1: 1 service" in printed
    assert "Version 0.2.1, unlike that of the API, runs in nova-compute on h2." in printed
