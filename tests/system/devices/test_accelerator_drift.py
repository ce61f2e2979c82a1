"""The audit of accelerators whose configuration or allocation has changed under their server.

This is not in test_accelerators.py, whose cloud runs for the whole module: a RabbitMQ can serve only one cloud.
"""

from __future__ import annotations

from tests.system.conftest import Launch
from tests.system.support.accelerators import Accelerators, accelerator_host
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.moves import KINDS, Guest, check_audit, every_kind, prepare
from tests.system.support.queues import RELEASE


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


def test_the_audit_reports_the_allocation_of_an_accelerator_that_its_server_has_released(launch: Launch) -> None:
    cloud = launch(every_kind())
    prepare(cloud)
    guest = Guest.boot(cloud, KINDS["accelerator"] | RELEASE)
    url, headers = f"{cloud.placement_url}/allocations/{guest.id}", {"OpenStack-API-Version": "placement 1.28"}
    held = cloud.client.get(url, headers=headers).json()["allocations"]
    check_audit(cloud)
    guest.do("os-stop")
    cloud.update_resources("h1")
    released = cloud.client.get(url, headers=headers).json()
    assert cloud.client.put(
        url, headers=headers, json=released | {"allocations": held | released["allocations"]}
    ).is_success
    findings = cloud.client.get(f"{cloud.url}/jetbridge/v1/audit").json()["findings"]
    assert [each["text"] for each in findings] == [
        f"server {guest.id} owns 0 of its accelerators and has 1 of it allocated"
    ]
