"""The allocations in Placement after a device is replaced or renumbered."""

import pytest

from jetbridge.compute.devices.pci import providers as pci_providers
from jetbridge.compute.reporting import providers
from tests.system.hardware.conftest import content
from tests.system.support.cloud import gpu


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


@pytest.mark.slow
@pytest.mark.all_in_one
@pytest.mark.parametrize("mode", ["placement"], indirect=True, scope="module")
def test_a_report_that_ends_after_a_renumbering_does_not_block_later_reports(rig, monkeypatch):
    def cards(first, second):
        large = gpu(first, product_id="2204", vpd={"card_serial_number": "AAA"})
        return [large, gpu(second, vpd={"card_serial_number": "BBB"})]

    reported, reports = pci_providers.reported, []
    monkeypatch.setattr(pci_providers, "reported", lambda *report: reports.append(report) or reported(*report))
    rig.set(devices=cards(1, 2))
    server = rig.boot("large:1")
    agent, earlier = rig.cloud.agent(rig.name), reports[-1]
    with agent.providers.paused():
        rig.connection.reboot_host()
        rig.spec["devices"] = cards(2, 3)
        rig.cloud.reload(content(rig.mode, rig.spec))
        agent.inventory()
        assert rig.cloud.owned_addresses(server) == ["0000:02:00.0"]
        reported(*earlier)
    rig.cloud.update_resources(rig.name)
    assert (rig.act(server, "os-start"), rig.audit()) == ("ACTIVE", [])
