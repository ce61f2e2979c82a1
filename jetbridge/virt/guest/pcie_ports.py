"""Counts a domain's free PCIe ports, and adds spare ones. A running guest cannot get more, and each new NIC needs one."""

from __future__ import annotations

from jetbridge.virt.guest import mapping
from jetbridge.virt.xml import Element

SPARE_PORTS = 4
NO_PORT_ERROR = "No more available PCI slots"
"""libvirt's refusal of a hot plug."""

_PORT_MODELS = ("pcie-root-port", "pcie-switch-downstream-port")
_PCI_ADDRESS = "address[@type='pci']"
_CONVENTIONAL_MODELS = frozenset(
    ("e1000", "rtl8139", "vmxnet3", "lsilogic", "lsisas1068", "lsisas1078", "vmpvscsi", "i6300esb")
)
"""libvirt gives a PCIe port to the NIC models that it does not know, such as pcnet and ne2k_pci."""


def with_spare_ports(xml: str) -> str:
    """Add spare ports to a new PCI tree."""
    root = mapping.read(xml)
    if not is_pcie(root):
        return xml
    add_ports(root, SPARE_PORTS - free_ports(root))
    return mapping.to_text(root)


def is_pcie(root: Element) -> bool:
    machines = (each.get("machine", "") for each in root.findall("os/type"))
    return any("q35" in machine or machine.startswith("virt") for machine in machines)


def add_ports(root: Element, count: int) -> None:
    """Append the ports, so that no device moves."""
    if count > 0:
        for devices in root.findall("devices"):
            if devices.find("controller[@model='pcie-root']") is None:
                devices.append(mapping.read("<controller type='pci' index='0' model='pcie-root'/>"))
            devices.extend([mapping.read("<controller type='pci' model='pcie-root-port'/>") for _ in range(count)])


def free_ports(root: Element) -> int:
    """Return how many ports remain when each device has its own. It is negative if ports are missing."""
    controllers = root.findall("devices/controller[@type='pci']")
    other_buses = {0, *(int(each.get("index", "0")) for each in controllers if each.get("model") not in _PORT_MODELS)}
    taken = {int(each.get("bus", "0"), 0) for each in root.findall(f"devices/*/{_PCI_ADDRESS}")} - other_buses
    ports = sum(each.get("model") in _PORT_MODELS for each in controllers)
    return ports - len(taken) - _ports_for_unplaced_devices(root)


def _ports_for_unplaced_devices(root: Element) -> int:
    def has(path: str) -> bool:
        return root.find(f"devices/{path}") is not None

    x86 = root.find("os/type[@arch='aarch64']") is None
    unplaced = [each for each in root.findall("devices/*") if each.find(_PCI_ADDRESS) is None]
    on_pci = [
        each for each in unplaced if _is_on_pci(each) or (each.tag == "video" and not x86)
    ]  # q35 has a video slot
    added_by_libvirt = (
        x86 and not has("controller[@type='usb']"),
        x86 and not has("memballoon"),
        has("channel/target[@type='virtio']") and not has("controller[@type='virtio-serial']"),
    )
    # Conventional PCI devices share a bridge, which libvirt adds together with its own port.
    return sum(_model(each) not in _CONVENTIONAL_MODELS for each in on_pci) + sum(added_by_libvirt)


def _is_on_pci(device: Element) -> bool:
    match device.tag:
        case "disk":
            return device.find("target[@bus='virtio']") is not None
        case "input":
            return device.get("bus") == "virtio"
        case "hostdev":
            return device.get("type") in ("pci", "mdev")
        case "controller":
            return device.get("type") in ("scsi", "usb", "virtio-serial") and _model(device) != "none"
    return (
        device.tag in ("interface", "filesystem", "memballoon", "rng", "vsock", "watchdog") and _model(device) != "none"
    )


def _model(device: Element) -> str | None:
    return device.get("model") or next((each.get("type") for each in device.findall("model")), None)
