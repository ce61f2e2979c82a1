"""jetbridge self-test on simulated hosts. Their guests run no script, so the test writes the guest's answer.

tests/stock/test_package.py runs it with a real guest.
"""

import json
import subprocess
import threading

import pytest

from jetbridge.cli.main import run
from jetbridge.diagnose.self_test import GUEST_SCRIPT, public_text, read_report
from tests.system.cloud import fleet, gpu, host


@pytest.fixture
def cloud(launch, monkeypatch):
    cloud = launch(fleet(host("secret-host", [gpu(0x3B)])))
    monkeypatch.setenv("JETBRIDGE_STATE_DIR", str(cloud.state))
    return cloud


def self_test(cloud, capsys, *flags, guest_sees=None):
    def answer():
        (log,) = cloud.until(
            lambda: [each for each in cloud.state.rglob("console.log") if each.stat().st_size], "it boots"
        )
        with log.open("a") as file:
            file.write(f"self-test: device {guest_sees} driver=nouveau;\r\nself-test: done on 6.1.0;\r\n")

    guest = threading.Thread(target=answer if guest_sees else None)
    guest.start()
    status = run(["self-test", "tiny", "--timeout", "60", *flags])
    guest.join()
    assert cloud.sql("SELECT 1 FROM instances WHERE deleted = 0 AND display_name LIKE 'self-test%'") == []
    assert cloud.sql("SELECT 1 FROM flavors WHERE name LIKE 'self-test%'") == []
    return status, *capsys.readouterr()


def test_a_guest_that_sees_the_device_passes(cloud, capsys):
    status, report, _ = self_test(cloud, capsys, guest_sees="0x10de 0x1eb8")
    assert (status, report.split()[-2:]) == (0, ["Result:", "passed"])
    assert "10de:1eb8 Tesla T4" in report
    assert "present, driver nouveau" in report
    assert "secret-host" not in report
    assert cloud.statuses() == ["available"]


@pytest.mark.parametrize(
    ("flags", "guest_sees", "problem"),
    [
        ((), "0x1af4 0x1041", "the guest does not see 10de:1eb8"),
        (("--timeout", "1"), None, "did not answer within 1 s"),
        (("--ram", "16000000"), None, "the server is ERROR: No valid host"),
    ],
)
def test_a_failure_is_reported_and_leaves_nothing(cloud, capsys, flags, guest_sees, problem):
    status, report, _ = self_test(cloud, capsys, "--json", *flags, guest_sees=guest_sees)
    assert (status, json.loads(report)["passed"]) == (1, False)
    assert problem in report
    assert "secret-host" not in report
    assert cloud.statuses() == ["available"]


def test_it_takes_no_device_from_a_preemptible_server(cloud, capsys):
    server = cloud.boot(cloud.flavor("spot", {"pci_passthrough:alias": "GPU:1", "jetbridge:preemptible": "true"}))
    cloud.wait(server, "ACTIVE")
    status, _, errors = self_test(cloud, capsys)
    assert (status, "no device is free" in errors) == (1, True)
    status, report, _ = self_test(cloud, capsys, "--alias", "GPU")
    assert (status, "Other servers hold such resources" in report) == (1, True)
    assert f"Server {cloud.show(server)['name']}" not in report
    assert cloud.show(server)["status"] == "ACTIVE"


def test_the_guests_script_is_understood():
    script = GUEST_SCRIPT.replace("report >/dev/ttyS0 || report >/dev/console", "report")
    assert read_report(subprocess.run(["sh"], input=script, capture_output=True, text=True, check=True).stdout)


def test_a_message_loses_names_and_addresses_but_not_pci_addresses():
    text = "gpu1: 0000:3b:00.0 on gpu10 (10.0.0.7, fa:16:3e:00:00:01) via mysql://u:pw@db/x"
    assert public_text(text, ["gpu1", "gpu10"]) == "HOST: 0000:3b:00.0 on HOST (..., ...) via ..."
