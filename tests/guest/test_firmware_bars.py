"""Linux can use every BAR of a server that the scheduler accepts, on the firmware of Debian 12 and 13.

A simulated host with that firmware's version generates the domain. Real libvirt, QEMU and firmware then boot it.
"""

import itertools

import pytest

from lab.bar_probe import usable_bars
from lab.firmware import guest_firmware
from tests.system.support.cloud import running
from tests.system.support.firmware import add_image
from tests.system.support.large_gpus import CARDS, cards, create, fault, large_gpus, machine, wants
from tests.system.support.moves import delete_all

pytestmark = pytest.mark.timeout(1200)

FIRST_BUS = {"rtx": 0x20, "l40s": 0x40, "h100": 0x60}
BARS = {}
DEVICES = []
for name, first in FIRST_BUS.items():
    for number in range(8):
        # Each GPU shares a switch with a NIC, as on an HGX board.
        bus = first + 4 * number
        for offset, card in ((2, name), (3, "nic")):
            DEVICES += cards(card, 1, bus + offset, switch=f"0000:{bus + 1:02x}:00.0")
            BARS[bus + offset] = [CARDS[card]["bar_mb"], *CARDS[card].get("other_bars_mb", ())]
HOSTS = [machine(f"debian{debian}-{bits}", DEVICES, debian, bits) for debian in (12, 13) for bits in (39, 46)]


@pytest.fixture(scope="module")
def shared(tmp_path_factory):
    with running(tmp_path_factory.mktemp("state"), large_gpus(*HOSTS)) as started:
        yield started


@pytest.fixture
def attempt(shared, host):
    """Return a function that creates a server and checks its BARs. It returns the refusal, or None."""

    def attempt(debian, bits, card, count, *, nics=False, specs=None, **properties):
        aliases = f"{card}:{count},nic:{count}" if nics else f"{card}:{count}"
        image, networks = add_image(shared, **properties), "auto"
        guest = create(shared, wants(aliases, **specs or {}), image, host=f"debian{debian}-{bits}", networks=networks)
        if refusal := fault(guest):
            assert "GuestFirmwareFilter" in refusal
            assert "Hint: " in refusal
            return refusal
        expected = [CARDS[card]["bar_mb"]] * count + [32] * count * (2 if nics else 1)
        assert usable_bars(host, guest.xml, guest_firmware(debian), bits, BARS) == expected
        return None

    yield attempt
    delete_all(shared)


@pytest.mark.ci
def test_a_cloud_image_uses_four_large_gpus_on_debian_13(attempt):
    assert attempt(13, 46, "l40s", 4) is None


@pytest.mark.parametrize(
    ("debian", "firmware", "bits", "count", "nics"),
    [
        pytest.param(*case, id="debian{}-{}-{}bits-{}gpus-{}".format(*case[:4], "nics" if case[4] else "alone"))
        for case in itertools.product((13, 12), ("bios", "uefi"), (39, 46), (1, 2, 4, 8), (False, True))
    ],
)
def test_every_bar_is_usable_or_the_request_is_refused(attempt, debian, firmware, bits, count, nics):
    refusal = attempt(debian, bits, "rtx" if bits == 39 else "h100", count, nics=nics, hw_firmware_type=firmware)
    if count == 1 or (bits == 46 and (debian, firmware) != (13, "bios")):
        assert refusal is None


@pytest.mark.parametrize("debian", [13, 12])
def test_the_largest_window_holds_a_128_gib_bar_at_39_bits(attempt, debian):
    assert attempt(debian, 39, "h100", 1) is None
