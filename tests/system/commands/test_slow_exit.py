"""A killed QEMU keeps its devices until the kernel has unpinned its memory, which can outlast libvirt's wait."""

from __future__ import annotations

import json

import pytest

from tests.system.support.bad_cards import RELEASES
from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.moves import KINDS, Guest, check_agreement

BUSY = "Failed to terminate process 77 with SIGKILL: Device or resource busy"


@pytest.mark.parametrize("action", ["delete", pytest.param("reboot", marks=pytest.mark.slow)])
def test_a_destroy_waits_for_the_process_and_keeps_the_devices_until_then(tmp_path, action):
    def content(**simulate):
        return fleet(host("h1", [gpu(1)], simulate=simulate), host("h2", []))

    with running(tmp_path, content()) as cloud:
        guest = Guest.boot(cloud, KINDS["pci"] | RELEASES)
        machine = cloud.hypervisor("h1")

        def failed_destroys():
            entries = map(json.loads, machine.journal_path.read_text().splitlines())
            return sum(entry["call"] == "destroy_domain" and not entry["ok"] for entry in entries)

        cloud.reload(content(fail={"destroy_domain": {"error": BUSY, "times": 5}}))
        if action == "delete":
            cloud.delete(guest.id)
        else:
            cloud.act(guest.id, "reboot", {"type": "HARD"})
        cloud.until(failed_destroys, "libvirt has stopped waiting")
        owned = cloud.owned_addresses(guest.id)
        assert owned == ["0000:01:00.0"] or failed_destroys() == 5
        if action == "delete":
            cloud.wait_gone(guest.id)
        else:
            assert guest.wait_stable() == "ACTIVE"
            assert not guest.message.startswith("Error")
        assert failed_destroys() == 5
        check_agreement(cloud)
