"""The embedded Placement reports startup errors, and ignores the files of other Placements."""

from __future__ import annotations

import sqlite3
from collections.abc import Callable
from contextlib import closing
from dataclasses import replace
from pathlib import Path

import httpx
import pytest

from jetbridge.config.fleet import load_fleet
from jetbridge.config.settings import Settings
from jetbridge.errors import InvalidConfiguration, JetbridgeError
from jetbridge.identity.authenticator import Authenticator
from jetbridge.service.allinone import AllInOne
from jetbridge.service.api import ApiProcess
from jetbridge.service.placement import EmbeddedPlacement, spawn_process
from jetbridge.service.placement_process import PlacementProcess
from jetbridge.service.process import Process

ProcessFactory = Callable[[Settings, Path], Process]


@pytest.mark.parametrize(
    "make",
    [
        pytest.param(lambda settings, state: AllInOne(settings, None, state, port=0), id="up"),
        pytest.param(lambda settings, state: PlacementProcess(settings, state, "127.0.0.1", 0), id="placement"),
        pytest.param(lambda settings, state: ApiProcess(settings, None, state, port=0), id="api"),
    ],
)
def test_a_bad_line_in_the_password_file_fails_before_anything_starts(tmp_path: Path, make: ProcessFactory) -> None:
    users = tmp_path / "users"
    users.write_text("# people\nbob:secret:research:member\n")
    settings = replace(Settings(), auth_strategy="http_basic", http_basic_auth_user_file=users)
    with pytest.raises(InvalidConfiguration, match=rf"{users} line 2: .*not a bcrypt hash .*htpasswd -nBC 10 bob"):
        make(settings, tmp_path / "state").start()
    assert not (tmp_path / "state").exists()


def placement(folder: Path) -> EmbeddedPlacement:
    """Return an embedded Placement that runs in a new interpreter, as in production."""
    database, log = folder / "placement.sqlite3", folder / "placement.log"
    return EmbeddedPlacement(Authenticator(), database, log, "127.0.0.1", 0, spawn_process)


def test_a_policy_file_in_the_home_folder_is_ignored(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (tmp_path / "policy.yaml").write_text("no: [yaml")
    monkeypatch.setenv("HOME", str(tmp_path))
    server = placement(tmp_path)
    server.start()
    try:
        server.wait_until_serving()
        assert httpx.get(server.url).status_code == 200
    finally:
        server.stop()


def create_newer_database(folder: Path) -> None:
    """Create a database at a revision that this Placement does not know."""
    with closing(sqlite3.connect(folder / "placement.sqlite3")) as database:
        database.execute("CREATE TABLE alembic_version (version_num VARCHAR(32))")
        database.execute("INSERT INTO alembic_version VALUES ('of-a-newer-one')")
        database.commit()


def test_an_unusable_database_fails_the_start_with_placements_error(tmp_path: Path) -> None:
    create_newer_database(tmp_path)
    server = placement(tmp_path)
    server.start()
    with pytest.raises(JetbridgeError, match=r"placement\.sqlite3: .*'of-a-newer-one' \(more in .*placement\.log\)"):
        server.wait_until_serving()


@pytest.mark.parametrize("alone", [False, True])
def test_a_process_does_not_start_if_its_embedded_placement_fails(tmp_path: Path, alone: bool) -> None:
    create_newer_database(tmp_path)
    file = tmp_path / "fleet.yaml"
    file.write_text("hosts: [{name: h1, vcpus: 8, memory_mb: 8192}]")
    process: Process = (
        PlacementProcess(Settings(), tmp_path, "127.0.0.1", 0)
        if alone
        else AllInOne(Settings(), load_fleet(file), tmp_path, port=0)
    )
    try:
        with pytest.raises(JetbridgeError, match="of-a-newer-one"):
            process.start()
    finally:
        process.stop()
