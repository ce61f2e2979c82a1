"""A card moves from the accelerator service to [pci] while a guest uses it.

This is not in test_accelerators.py, whose cloud runs for the whole module: a RabbitMQ can serve only one cloud.
"""

from __future__ import annotations

from tests.system.accelerators import Accelerators, accelerator_host
from tests.system.cloud import fleet, gpu, host
from tests.system.conftest import Launch


def test_an_accelerator_in_use_that_moves_to_pci_is_withheld_without_an_audit_finding(launch: Launch) -> None:
    cloud = launch(fleet(accelerator_host("h1", gpu(1))))
    accelerators = Accelerators(cloud)
    accelerators.prepare()
    server = accelerators.boot("one")
    cloud.wait(server, "ACTIVE")
    cloud.reload(fleet(host("h1", [gpu(1)])))
    assert cloud.sql("SELECT status, condition FROM pci_devices WHERE deleted = 0") == [("available", "accelerator")]
    audit = cloud.client.get(f"{cloud.url}/jetbridge/v1/audit", params={"host": "h1"}).json()
    assert audit["findings"] == []
    cloud.delete(server)
    cloud.wait_gone(server)
    cloud.update_resources("h1")
    assert cloud.sql("SELECT status, condition FROM pci_devices WHERE deleted = 0") == [("available", "ok")]
