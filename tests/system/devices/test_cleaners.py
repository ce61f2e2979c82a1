"""Slow cleaners do not block other work."""

from __future__ import annotations

from pathlib import Path

import pytest

from jetbridge.config.settings import Settings
from tests.system.support.cloud import fleet, gpu, host, running

pytestmark = pytest.mark.all_in_one

CLEANER_SECONDS = 120


@pytest.mark.slow
def test_servers_are_built_and_the_service_stops_while_more_devices_are_cleaned_than_there_are_workers(
    tmp_path: Path,
) -> None:
    """Cleaners must not occupy the workers, which would block builds, deletes, heartbeats and shutdown."""
    cleaner = tmp_path / "wipe"
    cleaner.write_text(f"#!/bin/sh\nexec sleep {CLEANER_SECONDS}\n")
    cleaner.chmod(0o755)
    content = fleet(host("h1", [gpu(bus) for bus in range(4)]), pci={"cleaner": str(cleaner)})
    with running(tmp_path, content, Settings(workers=2)) as cloud:
        server = cloud.boot(cloud.flavor("gpus", {"pci_passthrough:alias": "GPU:4"}))
        cloud.wait(server, "ACTIVE")
        cloud.delete(server)
        cloud.wait_gone(server)
        state = "SELECT state FROM device_cleanings"
        cloud.until(lambda: cloud.sql(state) == [("running",)] * 4, "all are cleaned", lambda: cloud.sql(state))
        cloud.wait(cloud.boot(cloud.flavor("plain", {})), "ACTIVE")
        cloud.stop()
        assert {found for (found,) in cloud.sql(state)} <= {"running", "cut"}, "no cleaner was waited for"
        cleaner.write_text("#!/bin/sh\n")
        cloud.start()
        cloud.until(lambda: cloud.statuses() == ["available"] * 4, "all are free", cloud.devices)
        condition = "SELECT condition FROM pci_devices WHERE deleted = 0"
        cloud.until(lambda: cloud.sql(condition) == [("ok",)] * 4, "all are clean", lambda: cloud.sql(condition))
