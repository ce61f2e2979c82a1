"""Fills and reads the lists that a release's own quick tests leave empty. It runs with that release's test helpers."""

from pathlib import Path

from tests.system.cloud import fleet, gpu, running
from tests.system.drives import add_iso

NUMA = {"cells": 2, "cpus_per_cell": 8, "memory_mb_per_cell": 65536}
SHARE = {"share_set": {"path": "/data/set", "projects": "*"}}
NEIGHBOUR = {"address": "0000:04:00.0", "vendor_id": "15b3", "product_id": "101d", "driver": "mlx5_core"}
DEVICES = [gpu(1, 0), gpu(2, 0), gpu(3, 0, iommu_group=90), {**NEIGHBOUR, "numa_node": 0, "iommu_group": 90}]


def test_tour(tmp_path: Path) -> None:
    with running(tmp_path, fleet({"name": "h1", "numa": NUMA, "devices": DEVICES, "config": SHARE})) as cloud:

        def send(method: str, path: str, body: object = None) -> None:
            response = cloud.client.request(method, f"{cloud.url}/jetbridge/v1/{path}", json=body)
            assert response.is_success, f"{method} {path}: {response.text}"

        send("POST", "hosts/h1/devices/0000:02:00.0/disable")
        limited = cloud.flavor("one", {"pci_passthrough:alias": "GPU:1", "jetbridge:time_limit": "8h"})
        server = cloud.boot(limited, "runs", config_drive=True)
        cloud.wait(server, "ACTIVE")
        failed = cloud.boot(cloud.flavor("eight", {"pci_passthrough:alias": "GPU:8"}), "fails")
        cloud.wait(failed, "ERROR")
        send("PUT", f"servers/{server}/shares/set")
        send("DELETE", f"servers/{server}/shares/set")
        send("POST", f"servers/{server}/cds", {"image": add_iso(cloud)})
        for path in ("servers", "devices", "deadlines", "shares", "scan?host=h1", "hosts/h1/hardware"):
            send("GET", path)
        send("GET", "console/hosts/h1")
        send("GET", "console/hosts/h1/devices/0000:01:00.0/history")
        send("GET", f"servers/{server}/cds")
        for each in (server, failed):
            send("GET", f"servers/{each}")
            send("GET", f"servers/{each}/verdicts")
            send("GET", f"console/journeys/{each}")
            send("GET", f"console/holdings?servers={each}")
            send("GET", f"console/loads?servers={each}")
