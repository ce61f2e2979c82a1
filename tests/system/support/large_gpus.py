"""Simulated hosts with GPUs that have the BARs of real ones, and guests on them."""

from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.firmware import add_image
from tests.system.support.moves import Guest, flavor

CARDS = {
    "rtx": {"product_id": "2684", "bar_mb": 32768, "other_bars_mb": [32]},
    "l40s": {"product_id": "26b9", "bar_mb": 65536, "other_bars_mb": [32]},
    "h100": {"product_id": "2330", "bar_mb": 131072, "other_bars_mb": [32]},
    "nic": {"vendor_id": "15b3", "product_id": "101b", "class": "0x020700", "bar_mb": 32},
    "radeon": {"vendor_id": "1002", "product_id": "744c", "class": "0x030000", "bar_mb": 32768, "other_bars_mb": [2]},
}
SEABIOS = {12: "1.16.2", 13: "1.16.3"}


def cards(name, count, first_bus=0x10, **more):
    return [gpu(first_bus + number, **CARDS[name], **more) for number in range(count)]


def machine(name, devices, debian=12, bits=46, **more):
    return host(name, devices, seabios=SEABIOS[debian], iommu_address_bits=bits, **more)


def large_gpus(*hosts, **config):
    """Return a fleet that offers each card under its name."""
    ids = {name: {key: gpu(0, **card)[key] for key in ("vendor_id", "product_id")} for name, card in CARDS.items()}
    aliases = [{"name": name, **each} for name, each in ids.items()]
    specs = [{"vendor_id": vendor} for vendor in ("10de", "15b3", "1002")]
    return fleet(*hosts, pci={"alias": aliases, "device_spec": specs, **config.pop("pci", {})}, **config)


def wants(aliases, **more):
    return {"pci_passthrough:alias": aliases, **more}


def create(cloud, specs, image=None, **fields):
    """Create a server with memory above 4 GiB, by default from an image that needs BIOS."""
    server = cloud.boot(
        flavor(cloud, specs, ram=4096), imageRef=image or add_image(cloud, hw_firmware_type="bios"), **fields
    )
    guest = Guest(cloud, server)
    guest.wait_stable()
    return guest


def fault(guest):
    return guest.cloud.show(guest.id).get("fault", {}).get("message")


def warnings(guest):
    shown = guest.cloud.client.get(f"{guest.cloud.url}/jetbridge/v1/servers/{guest.id}").json()["server"]
    return {each["code"]: each["message"] for each in shown["guest_warnings"]}


def doctor(cloud, host_name):
    findings = cloud.client.get(f"{cloud.url}/jetbridge/v1/hosts/{host_name}/doctor").json()["findings"]
    return {each["code"]: each for each in findings}


def set_version(guest, version):
    body = {"jetbridge:upgradeHardware": {"version": version}}
    guest.cloud.client.post(f"/servers/{guest.id}/action", json=body).raise_for_status()
