"""Simulated vGPU cards of each kind."""

SRIOV_MDEV_CARD = """
devices:
  - {address: "65:00.0", vendor_id: 10de, product_id: 2235, driver: nvidia, pf: {vfs: 16},
     mdev_types: {nvidia-712: {available: 1, name: A40-12Q, max_instance: 4}, nvidia-558: {available: 1, max_instance: 12}}}
"""
VFIO_CARD = """
devices:
  - {address: "65:00.0", vendor_id: 10de, product_id: 26b9, driver: nvidia, pf: {vfs: 4},
     vgpu_types: {558: {name: NVIDIA L40S-4Q, max_instance: 2}, 55: NVIDIA L40S-1B}}
"""
VF_FOLDER = "/sys/bus/pci/devices/0000:65:00.{}/nvidia"


def mdev(parent: str, kind: str, number: int) -> str:
    return (
        f"<device><parent>{parent}</parent><capability type='mdev'><type id='{kind}'/>"
        f"<uuid>c0ffee00-0000-4000-8000-{number:012d}</uuid></capability></device>"
    )
