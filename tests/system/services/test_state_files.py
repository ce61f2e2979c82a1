"""An unusable file in the state folder fails the start with an error that names it."""

from __future__ import annotations

import os
import re
from pathlib import Path

import pytest

from jetbridge.errors import JetbridgeError
from tests.servers.external_placement import DATABASE_VARIABLE
from tests.system.support.allocations import consumers
from tests.system.support.cloud import Cloud, fleet, gpu, host

pytestmark = [pytest.mark.slow, pytest.mark.all_in_one]


@pytest.mark.parametrize("name", ["clouds.yaml", "jetbridge.log", "database.url"])
def test_a_folder_at_a_state_files_path_is_named_in_the_error(tmp_path: Path, name: str) -> None:
    cloud = Cloud(tmp_path)
    cloud.write_fleet(fleet(host("h1", [gpu(1)])))
    (cloud.state / name).mkdir(parents=True)
    with pytest.raises(JetbridgeError, match=rf"{re.escape(str(cloud.state / name))} can't be written: Is a directory"):
        cloud.start()
    (cloud.state / name).rmdir()
    cloud.start()  # the failed start left no lock
    cloud.stop()


@pytest.mark.skipif(DATABASE_VARIABLE in os.environ, reason="needs the embedded Placement")
def test_a_corrupt_placement_database_is_named_and_can_be_moved_away(tmp_path: Path) -> None:
    cloud = Cloud(tmp_path)
    cloud.write_fleet(fleet(host("h1", [gpu(1)])))
    cloud.start()
    server_id = cloud.boot(cloud.flavor("gpu", {"pci_passthrough:alias": "GPU:1"}))
    cloud.wait(server_id, "ACTIVE")
    cloud.stop()
    database = cloud.state / "placement.sqlite3"
    assert not list(cloud.state.glob("placement.sqlite3-*")), "a stop leaves no WAL file beside the database"
    database.write_bytes(b"garbage" * 1000)
    with pytest.raises(JetbridgeError, match=rf"{re.escape(str(database))}: file is not a database.*move it away"):
        cloud.start()
    database.rename(tmp_path / "away")
    cloud.start()
    try:
        cloud.wait_hosts_reported()
        cloud.update_resources("h1")
        cloud.until(lambda: consumers(cloud) == {server_id}, "the server has its allocation back")
    finally:
        cloud.stop()
