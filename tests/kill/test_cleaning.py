"""SIGKILL while a device is cleaned. The device is withheld until a cleaner finishes. Cleaners never overlap."""

from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.moves import KINDS, Guest, check_agreement

SCRIPT = """#!/bin/sh
exec 9> {0}/lock
flock -n 9 || echo overlapped >> {0}/log
echo started >> {0}/log
test -e {0}/quick || exec sleep 100
"""


def test_an_interrupted_cleaner_is_ended_and_runs_again(killable, tmp_path):
    cloud, cleaner, log = killable, tmp_path / "wipe", tmp_path / "log"
    cleaner.write_text(SCRIPT.format(tmp_path))
    cleaner.chmod(0o755)
    cloud.write_fleet(fleet(host("h1", [gpu(1)]), pci={"cleaner": str(cleaner)}))
    cloud.start()
    cloud.delete(Guest.boot(cloud, KINDS["pci"]).id)
    cloud.until(log.exists, "the cleaner runs")
    cloud.kill()
    assert cloud.sql("SELECT condition FROM pci_devices") == [("cleaning",)]
    (tmp_path / "quick").touch()
    cloud.start()
    cloud.until(lambda: cloud.sql("SELECT condition FROM pci_devices") == [("ok",)], "the device is clean")
    assert log.read_text().split() == ["started", "started"]
    assert cloud.sql("SELECT state FROM device_cleanings ORDER BY id") == [("cut",), ("done",)]
    check_agreement(cloud)
