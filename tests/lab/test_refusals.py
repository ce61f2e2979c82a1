"""Real libvirt and QEMU give the errors in tests/cases/libvirt_refusals.yaml, which the simulator also gives."""

from __future__ import annotations

import shlex

from lab.guest import guest_kernel
from tests.lab.cloud import Cloud
from tests.lab.conftest import Scenario
from tests.refusals import CASES, guest, says


def test_libvirt_gives_the_same_errors_as_the_simulator(cloud: Cloud, scenario: Scenario) -> None:
    """libvirt and QEMU refuse the same domains as the simulator, with the same messages"""
    machine, kernel = cloud.machine, str(guest_kernel())
    scenario.device = f"{len(CASES)} cases"
    different = []
    for case in CASES:
        if "held" in case:
            machine.run(_create(guest("other", {}, *case["held"], kernel=kernel)))
        code, printed = machine.attempt(_create(guest("refused", case, *case.get("wanted", ()), kernel=kernel)))
        if code == 0 or not says(case, printed):
            different.append(f"{case['name']}: {printed}")
        machine.run("virsh destroy other; virsh destroy refused", check=False)
    assert not different, "\n".join(different)
    scenario.evidence.append("no guest: every refusal has the words we know")


def _create(document: str) -> str:
    return f"printf %s {shlex.quote(document)} >/tmp/refusal.xml; virsh -q create /tmp/refusal.xml"
