"""A fleet and flavors with several GPU models, for tests of quotas."""

from tests.system.support.cloud import T4, T4_ALIAS, VF_CARD, VF_SPEC, fleet, gpu, host

T4_CLASS = "CUSTOM_PCI_10DE_1EB8"
L4 = {"vendor_id": "10de", "product_id": "27b8"}
V100 = {"vendor_id": "10de", "product_id": "1db6"}
A40 = gpu(0x65, product_id="2235", driver="nvidia", mdev_types={"nvidia-566": {"available": 4}})
T4S = [gpu(bus) for bus in range(1, 9)]
FLEET = fleet(
    host("h1", [*T4S, gpu(9, **L4), A40, gpu(0x5E, **V100), gpu(0x5F, **V100), VF_CARD]),
    pci={
        "device_spec": [T4, L4, *VF_SPEC],
        "alias": [
            T4_ALIAS,
            {**T4_ALIAS, "name": "twin", "product_id": "1EB8"},
            {"name": "any", **T4},
            {"name": "any", **L4},
        ],
    },
    devices={"enabled_mdev_types": ["nvidia-566"]},
    accelerator={"device_spec": [{**V100, "type": "GPU"}]},
)
FLAVORS = {
    **{name: {"pci_passthrough:alias": f"{name}:1"} for name in ("GPU", "twin", "any")},
    "pair": {"pci_passthrough:alias": "GPU:1,twin:1"},
    "VGPU": {"resources:VGPU": "1"},
    "PGPU": {"accel:device_profile": "p"},
    "plain": {},
}


def refusal(response):
    assert response.status_code == 403, response.text
    return response.text
