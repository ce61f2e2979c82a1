"""Two hosts with four cards of each device kind, some of which fail every start."""

from __future__ import annotations

import json

from tests.system.support.cloud import T4, VF_CARD, VF_SPEC, fleet, gpu, host
from tests.system.support.moves import V100

ERROR = "Failed to set iommu for container: Operation not permitted"
BUSES = {"pci": 0x10, "vgpu": 0x20, "accelerator": 0x30}
RELEASES = {"jetbridge:release_on_stop": "true"}


def card(kind, number=0):
    """Return the address of a card. A host chooses the lowest number first."""
    return f"0000:{BUSES[kind] + number:02x}:00.0"


def failing(*cards, error=ERROR):
    """Return a host's ``simulate`` key. Without ``cards``, every start fails."""
    return {"fail": {"start_domain": {"error": error, **({"devices": list(cards)} if cards else {})}}}


def spare_cards(*, in_placement=True, **faults):
    """Return the fleet. ``faults`` has the ``simulate`` key by host."""
    models = {
        "pci": {},
        "vgpu": {"product_id": "1db6", "driver": "nvidia", "mdev_types": {"nvidia-222": {"available": 2}}},
        "accelerator": V100,
    }
    devices = [gpu(bus + number, **models[kind]) for kind, bus in BUSES.items() for number in range(4)]
    return fleet(
        *(host(name, [*devices, VF_CARD], simulate=faults.get(name, {})) for name in ("h1", "h2")),
        pci={"device_spec": [T4, *VF_SPEC], "report_in_placement": in_placement},
        filter_scheduler={"pci_in_placement": in_placement},
        devices={"enabled_mdev_types": ["nvidia-222"]},
        accelerator={"device_spec": [{**V100, "type": "GPU"}]},
    )


def health(cloud):
    """Return the condition of each card that an admin is told about, by host and address."""
    listed = cloud.client.get(f"{cloud.url}/jetbridge/v1/device-health").json()["devices"]
    return {(each["host"], each["address"]): each["condition"] for each in listed}


def enable(cloud, name, address):
    cloud.client.post(f"{cloud.url}/jetbridge/v1/hosts/{name}/devices/{address}/enable").raise_for_status()


def starts(cloud, name):
    """Return for each start on the host whether it worked."""
    lines = cloud.hypervisor(name).journal_path.read_text().splitlines()
    return [entry["ok"] for entry in map(json.loads, lines) if entry["call"] == "start_domain"]
