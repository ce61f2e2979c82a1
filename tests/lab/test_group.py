"""An IOMMU group with two devices, of which only one matches a device_spec."""

from __future__ import annotations

import json

from lab.hardware import GROUP
from tests.lab.cloud import Cloud
from tests.lab.conftest import Scenario


def test_a_partial_iommu_group_is_reported_by_scan_and_fails_the_build(cloud: Cloud, scenario: Scenario) -> None:
    """half an IOMMU group: scan warns, and the failed build names the other member and its driver."""
    assigned, other = GROUP
    scenario.device = f"1 of 2 {assigned.name}"
    functions = {row["address"]: row for row in json.loads(cloud.jetbridge("scan", "--host", "l1", "--json"))}
    members = {member["address"]: member["driver"] for member in functions[assigned.address]["group_members"]}
    assert members[other.address] == other.driver
    (warning,) = [text for text in functions[assigned.address]["warnings"] if "not viable" in text]
    assert other.address in warning
    assert other.driver in warning
    reason = cloud.refused("half-group")
    assert "viable" in reason
    assert f"{other.address} [{other.ids}] on driver {other.driver}" in reason
    scenario.evidence.append(f"no guest: {other.address} on {other.driver} was named, by scan and by the build")
    assert cloud.machine.driver(assigned.address) == assigned.driver
    assert cloud.machine.driver(other.address) == other.driver
