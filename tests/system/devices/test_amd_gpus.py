"""An AMD GPU is alone below a root port, where QEMU gives it PCIe atomics."""

import pytest

from jetbridge.virt.guest import parse_domain
from tests.system.support.cloud import running
from tests.system.support.large_gpus import cards, create, doctor, large_gpus, machine, set_version, wants, warnings
from tests.system.support.moves import delete_all, remove

SWITCH = "0000:0e:00.0"
AUDIO = {"address": "0000:10:00.1", "vendor_id": "1002", "product_id": "ab30", "class": "0x040300", "switch": SWITCH}
DEVICES = [*cards("radeon", 1, switch=SWITCH), AUDIO, *cards("nic", 1, 0x11, switch=SWITCH)]


@pytest.fixture(scope="module")
def shared(tmp_path_factory):
    with running(tmp_path_factory.mktemp("state"), large_gpus(machine("h1", DEVICES))) as started:
        yield started


@pytest.fixture
def cloud(shared):
    yield shared
    delete_all(shared)


def has_atomics(guest):
    """Apply the conditions of QEMU's vfio_pci_enable_rp_atomics. libvirt gives an unplaced device its own root port."""
    domain = parse_domain(guest.xml)
    gpu, *others = (each.guest_address for each in sorted(domain.hostdevs, key=lambda each: str(each.source)))
    assert others, "the audio function is missing"
    if gpu is None:
        return True
    switch_ports = [each.index for each in domain.controllers if each.model == "pcie-switch-downstream-port"]
    is_alone = all(each is None or each.bus != gpu.bus for each in others)
    return is_alone and not gpu.multifunction and gpu.bus not in switch_ports


@pytest.mark.parametrize("aliases", ["radeon:1", pytest.param("radeon:1,nic:1", marks=pytest.mark.slow)])
@pytest.mark.parametrize(
    "release", ["false", pytest.param("true", marks=pytest.mark.slow)], ids=["stopped", "released"]
)
def test_a_new_guest_has_atomics_and_an_older_one_after_its_upgrade(cloud, aliases, release):
    guest = create(cloud, wants(aliases, **{"jetbridge:release_on_stop": release}))
    assert has_atomics(guest)
    assert warnings(guest) == {}
    set_version(guest, 2)
    guest.do("rebuild", {"imageRef": cloud.image()})
    guest.do("reboot", {"type": "HARD"})
    assert not has_atomics(guest)
    assert f"upgrade-hardware {guest.id}" in warnings(guest)["no-pcie-atomics"]
    assert "guest.no-pcie-atomics" in doctor(cloud, "h1")
    guest.do("os-stop")
    set_version(guest, 3)
    guest.do("os-start")
    assert has_atomics(guest)
    assert warnings(guest) == {}


@pytest.mark.parametrize(("alias", "is_asked"), [("radeon:1", True), ("nic:1", False)])
def test_a_delete_shuts_a_guest_with_an_amd_card_down_first(cloud, alias, is_asked):
    guest = create(cloud, wants(alias))
    cloud.events.clear()
    remove(guest)
    calls = [event.what for event in cloud.events if event.what in ("shutdown_domain", "destroy_domain")]
    assert (calls[0] == "shutdown_domain") == is_asked
