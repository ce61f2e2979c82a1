"""The allocations in Placement after a device is replaced."""

import pytest

from jetbridge.compute.reporting import providers
from tests.system.cloud import gpu


@pytest.mark.slow
@pytest.mark.all_in_one
@pytest.mark.parametrize("mode", ["placement"], indirect=True, scope="module")
def test_the_old_allocation_is_removed_if_a_start_ends_during_the_report_of_a_replacement(rig, monkeypatch):
    rig.set(devices=[gpu(1), gpu(2)], simulate={"delay": {"start_domain": 1}})
    server = rig.boot("gpu:1")
    rig.device("01:00.0", "disable")
    rig.act(server, "os-stop")
    remove, started = providers.remove_stale_allocations, []

    def remove_during_a_start(*arguments):
        if started or rig.cloud.owned_addresses(server) != ["0000:02:00.0"]:
            return remove(*arguments)
        rig.cloud.act(server, "os-start")
        removed = remove(*arguments)
        started.append(rig.cloud.wait(server, "ACTIVE"))
        return removed

    monkeypatch.setattr(providers, "remove_stale_allocations", remove_during_a_start)
    rig.post(f"servers/{server}/replace-devices").raise_for_status()
    rig.cloud.until(lambda: started, "the server has started")
    assert rig.audit() == []
