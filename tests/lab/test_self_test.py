"""``jetbridge self-test`` with real VFIO and a Linux guest."""

import json
import subprocess

import pytest

from lab.hardware import EDU
from tests.lab.cloud import LINUX_BOOT_SECONDS, LINUX_COMMAND_LINE, PASSWORD

# Linux cannot place a 32-bit BAR with this alignment, so it leaves the BAR unassigned.
IMPOSSIBLE_ALIGNMENT = f"pci=resource_alignment=32@pci:{EDU.ids}"


@pytest.fixture(scope="module")
def linux_images(cloud):
    cloud.upload_linux()
    cloud.upload_linux("linux-without-bar", f"{LINUX_COMMAND_LINE} {IMPOSSIBLE_ALIGNMENT}")


def self_test(cloud, image):
    cloud.flavor("edu")
    command = [
        cloud.program,
        "self-test",
        image,
        "--flavor",
        "edu",
        "--ram",
        "256",
        "--timeout",
        str(LINUX_BOOT_SECONDS),
        "--json",
    ]
    done = subprocess.run(command, env=cloud.environment, capture_output=True, text=True, check=False)
    print(done.stdout, done.stderr)
    report = json.loads(done.stdout)
    assert done.returncode == (0 if report["passed"] else 1), report["problems"]
    for private in (cloud.state, "self-test-", f'"{PASSWORD}"', '"l1"'):
        assert private not in done.stdout
    return report


def test_the_self_test_passes(cloud, linux_images, scenario):
    """self-test: Linux has the device's BAR in both boots, and the report has the host's facts and logs."""
    scenario.device = EDU.name
    report = self_test(cloud, "linux")
    assert report["problems"] == []
    assert report["passed"]
    (on_host,), (device,) = report["host_devices"], report["devices"]
    assert (on_host["address"], on_host["driver"]) == (EDU.address, "vfio-pci")
    for side in (on_host, *device["boots"]):
        assert [(bar["size"], bar["assigned"]) for bar in side["bars"]] == [(1 << 20, True)]
    assert any(EDU.address in line for line in report["messages"]["host_kernel"])
    assert any("vfio-pci" in line for line in report["messages"]["qemu"])
    assert "SeaBIOS" in report["guest"]["firmware"]
    assert "<hostdev" in report["domain"]
    scenario.evidence.append(f"{EDU.ids} with its BAR of 1 MiB, in {len(device['boots'])} boots")


def test_the_self_test_names_an_unassigned_bar(cloud, linux_images, scenario):
    """self-test: a guest that sees the device but cannot assign its BAR fails, with the kernel's message."""
    scenario.device = EDU.name
    report = self_test(cloud, "linux-without-bar")
    (problem,) = report["problems"]
    assert not report["passed"]
    assert f"no address for BAR 0 (1 MiB) of {EDU.ids}" in problem
    assert "failed to assign" in problem
    scenario.evidence.append(problem)
