"""Hosts with accelerators, and requests to their API."""

from collections.abc import Mapping
from typing import Any

from jetbridge.virt.guest import parse_domain
from tests.system.support.cloud import Cloud, fleet, gpu, host

T4 = {"vendor_id": "10de", "product_id": "1eb8"}
GRID = "nvidia-55"


def accelerator_host(
    name: str, *devices: Mapping[str, Any], lines: list[Mapping[str, Any]] | None = None
) -> dict[str, Any]:
    """Return a host whose T4s belong to the accelerator service."""
    config = {"pci": {"device_spec": []}, "accelerator": {"device_spec": lines or [{**T4, "type": "GPU"}]}}
    return host(name, devices, config=config)


def mdev_card(bus: int) -> dict[str, Any]:
    """Return a card that supports mediated devices."""
    return gpu(bus, mdev_types={GRID: {"available": 2, "name": "GRID", "device_api": "vfio-pci"}})


PCI_AND_MDEV_SPECS = [
    {**T4, "address": "0000:03:00.0", "type": "GPU", "traits": "CUSTOM_WHOLE"},
    {**T4, "address": "0000:04:00.0", "type": "GPU", "mdev_type": GRID, "mdev_count": 2},
]
CARD = {"vendor_id": "10de", "product_id": "2235"}
SLICE = {"vendor_id": "10de", "product_id": "2236"}
SRIOV_CARD = {"address": "0000:81:00.0", **CARD, "pf": {"vfs": 2, "max_vfs": 2, "vf_product_id": "2236"}}
SRIOV_HOST = host(
    "h3",
    [SRIOV_CARD],
    config={
        "pci": {"device_spec": [CARD]},
        "accelerator": {"device_spec": [{**SLICE, "type": "GPU", "resource_class": "CUSTOM_SLICE"}]},
    },
)
"""A host whose card is assigned whole through an alias, or as VFs through a device profile."""
ALIASES = [{"name": "CARD", **CARD, "device_type": "type-PF"}]
NIC = {"address": "0000:a1:00.0", "vendor_id": "15b3", "product_id": "101d", "driver": "mlx5_core"}
NIC_SPEC = {"vendor_id": "15b3", "product_id": "101d", "type": "NIC", "physical_network": "n1"}
HOSTS = fleet(
    accelerator_host("h1", gpu(1), gpu(2), NIC, lines=[{**T4, "type": "GPU"}, NIC_SPEC]),
    accelerator_host("h2", gpu(3), mdev_card(4), lines=PCI_AND_MDEV_SPECS),
    SRIOV_HOST,
    pci={"alias": ALIASES},
)
PROFILES: dict[str, list[dict[str, str]]] = {
    "one": [{"resources:PGPU": "1", "trait:CUSTOM_WHOLE": "forbidden"}],
    "two": [{"resources:PGPU": "1", "trait:CUSTOM_WHOLE": "forbidden"}] * 2,
    "slice": [{"resources:CUSTOM_SLICE": "1"}],
    "nic": [{"resources:CUSTOM_NIC": "1"}],
    "mixed": [{"resources:PGPU": "1", "trait:CUSTOM_WHOLE": "required"}, {"resources:VGPU": "1"}],
}


class Accelerators:
    """Helpers for a cloud's accelerator API, with a check for leaked requests and handles."""

    def __init__(self, cloud: Cloud) -> None:
        self.cloud = cloud

    def api(self, method: str, path: str, body: Any = None) -> Any:
        response = self.cloud.client.request(method, f"{self.cloud.url}/accelerator/v2{path}", json=body)
        assert response.status_code < 300, response.text
        return response.json() if response.content else None

    def prepare(self) -> None:
        for name, groups in PROFILES.items():
            self.api("POST", "/device_profiles", [{"name": name, "groups": groups}])
        self.cloud.until(
            lambda: all(each["rp_uuid"] for each in self.api("GET", "/deployables")["deployables"]),
            "Placement knows the accelerators",
        )

    def boot(self, profile: str, **more: Any) -> str:
        known = {each["name"]: str(each["id"]) for each in self.cloud.client.get("/flavors").json()["flavors"]}
        flavor = known.get(profile) or self.cloud.flavor(profile, {"accel:device_profile": profile})
        return self.cloud.boot(flavor, **more)

    def arqs(self) -> list[dict[str, Any]]:
        found: list[dict[str, Any]] = self.api("GET", "/accelerator_requests")["arqs"]
        return found

    def xml(self, server: str, host_name: str) -> Any:
        for domain in self.cloud.domains(host_name).values():
            if domain["uuid"] == server:
                return parse_domain(domain["xml"])
        raise AssertionError(f"no domain of {server}")

    def check_nothing_left(self) -> None:
        def left() -> dict[str, Any]:
            rows = {
                "arqs": self.cloud.sql("SELECT uuid, state FROM accelerator_requests"),
                "known": self.cloud.sql("SELECT instance_uuid, arq_uuid FROM server_arqs"),
                "handles": self.cloud.sql("SELECT address FROM attach_handles WHERE arq_uuid IS NOT NULL"),
            }
            return {name: found for name, found in rows.items() if found}

        self.cloud.until(lambda: not left(), "nothing is left", left)
