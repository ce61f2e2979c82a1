"""Common operator mistakes: the request fails, a tool names the fix, and with that fix the same request succeeds.

test_dry_run.py has the mistakes that are corrected in the flavor.
"""

import json

import pytest

from jetbridge.cli.main import run
from jetbridge.diagnose.lint import lint_files
from jetbridge.errors import JetbridgeError
from tests.system.support.cloud import T4, T4_ALIAS, VF_CARD, Cloud, fleet, gpu, host

ONE_GPU = {"pci_passthrough:alias": "GPU:1"}
NUMA = {"cells": 1, "cpus_per_cell": 4, "memory_mb_per_cell": 8192}
A40 = gpu(0x65, product_id="2235", driver="nvidia", mdev_types={"nvidia-566": {"available": 2}})
HOST = {"name": "h", "numa": NUMA, "devices": [gpu(1), VF_CARD, A40]}


def aliases(*changes):
    return {"pci": {"alias": [T4_ALIAS | change for change in changes]}}


def report_in_placement(*lines):
    return {"pci": {"report_in_placement": True, "device_spec": [T4, *lines]}}


def vf_specs(key, *values):
    return report_in_placement(*({"address": f"0000:a1:00.{n}", key: value} for n, value in enumerate(values, start=1)))


IN_PLACEMENT = {"filter_scheduler": {"pci_in_placement": True}}
MISTAKES = {
    "alias not defined": (aliases(), "add one to [pci]alias", {}, ONE_GPU),
    "alias types differ": (aliases({}, {"device_type": "type-PF"}), "same device_type", aliases({}, {}), ONE_GPU),
    "alias policies differ": (aliases({}, {"numa_policy": "socket"}), "same numa_policy", aliases({}, {}), ONE_GPU),
    "alias breaks the schema": (
        aliases({"numapolicy": "legacy"}),
        "did you mean numa_policy",
        aliases({"numa_policy": "legacy"}),
        ONE_GPU,
    ),
    "no device at filter time": (aliases({"device_type": "type-PF"}), "set device_type to type-PCI", {}, ONE_GPU),
    "no device at claim time": (
        {"filter_scheduler": {"enabled_filters": "ComputeFilter"}, "scheduler": {"max_attempts": 1}},
        "add PciPassthroughFilter",
        {
            "filter_scheduler": {"enabled_filters": "ComputeFilter,PciPassthroughFilter"},
            "scheduler": {"max_attempts": 1},
        },
        ONE_GPU,
    ),
    "device without a NUMA node": (
        aliases({"numa_policy": "required"}),
        "legacy",
        aliases({"numa_policy": "legacy"}),
        ONE_GPU | {"hw:numa_nodes": "1"},
    ),
    "VF traits differ": (vf_specs("traits", "a", "b"), "same", vf_specs("traits", "a", "a"), ONE_GPU),
    "VF classes differ": (vf_specs("resource_class", "a", "b"), "same", vf_specs("resource_class", "a", "a"), ONE_GPU),
    "devname in Placement": (
        report_in_placement({"devname": "p0v0"}),
        "write the device's address",
        report_in_placement({"address": "0000:a1:00.1"}),
        ONE_GPU,
    ),
    "device not reported": (IN_PLACEMENT, "report_in_placement = true", IN_PLACEMENT | report_in_placement(), ONE_GPU),
    "vGPU type drifted": (
        {"devices": {"enabled_mdev_types": "nvidia-1"}},
        "enable one of nvidia-566",
        {"devices": {"enabled_mdev_types": "nvidia-566"}},
        {"resources:VGPU": "1"},
    ),
}


def attempt(cloud, config, specs):
    """Start the service and boot. Return the server's status, and the suggested fixes or the error of the start."""
    cloud.write_fleet(fleet(host("empty", []), HOST, **config))
    try:
        cloud.start()
    except JetbridgeError as error:
        return "no start", [error.message]
    try:
        cloud.wait_hosts_reported()
        known = cloud.sql("SELECT flavorid FROM flavors WHERE name = 'wanted'")
        flavor = known[0][0] if known else cloud.flavor("wanted", specs)
        findings = cloud.client.get(f"{cloud.url}/jetbridge/v1/dry-run?flavor=wanted").json()["dry_run"]["findings"]
        body = {"name": "s", "flavorRef": flavor, "imageRef": cloud.image(), "networks": "none"}
        response = cloud.client.post("/servers", json={"server": body})
        server = cloud.wait(response.json()["server"]["id"], "ACTIVE", "ERROR") if response.is_success else {}
        return server.get("status"), [each["fix"] for each in findings]
    finally:
        cloud.stop()


@pytest.mark.slow
@pytest.mark.direct_hosts("the mistakes are in a fleet file that the service itself loads")
@pytest.mark.parametrize("name", MISTAKES)
def test_the_suggested_fix_makes_the_same_request_succeed(tmp_path, name):
    wrong, advice, fixed, specs = MISTAKES[name]
    cloud = Cloud(tmp_path)
    status, fixes = attempt(cloud, wrong, specs)
    assert status != "ACTIVE"
    linted = [each.fix for each in lint_files([[]], cloud.fleet_file)]
    assert advice in " ".join(linted if status == "no start" else linted + fixes)
    assert attempt(cloud, fixed, specs) == ("ACTIVE", [])


@pytest.mark.slow
@pytest.mark.direct_hosts("the mistakes are in a fleet file that the service itself loads")
def test_reporting_cannot_be_switched_off_and_the_error_says_to_switch_it_on(tmp_path):
    cloud = Cloud(tmp_path)
    attempt(cloud, report_in_placement(), {})
    status, (error,) = attempt(cloud, {}, {})
    assert status == "no start"
    assert "report_in_placement" in error
    assert attempt(cloud, report_in_placement(), {})[0] == "ACTIVE"


def test_an_agent_examines_its_host_and_the_record_shows_the_same_problem(launch, tmp_path, capsys):
    cloud = launch(fleet(host("h", [gpu(1, driver="nouveau"), gpu(2)]), pci={"device_spec": [T4 | {"managed": "no"}]}))
    assert run(["doctor", "--host", "h", "--json", "--url", cloud.url]) == 1
    assert [each["deliverable"] for each in json.loads(capsys.readouterr().out)["devices"]] == [False, True]
    assert run(["scan", "--host", "h", "--record", str(tmp_path / "copy"), "--url", cloud.url]) == 0
    assert [each.code for each in lint_files([[]], tmp_path / "copy/fleet.yaml")] == ["device.wrong-driver"]
