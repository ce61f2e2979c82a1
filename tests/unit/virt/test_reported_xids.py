"""An Xid in a guest's kernel log reaches the host once, with its card and its class."""

import pytest

from jetbridge.model.guests import xid
from jetbridge.virt.guest import parse_domain
from jetbridge.virt.guest.pci_routes import devices_by_route
from tests.unit.virt.reporter_guest import L40S, ReporterGuest

FIRST, SECOND = "0000:05:00.0", "0000:06:00.0"
FORMS = {
    "NVRM: Xid (PCI:0000:05:00): 79, pid=812, name=python3, GPU has fallen off the bus.": (FIRST, 79),
    "NVRM: Xid (PCI:0000:06:00): 74, pid='<unknown>', name=<unknown>, NVLink: fatal error on link 6": (SECOND, 74),
    "NVRM: Xid (PCI:0000:06:00 GPU-I:05): 94, pid=812, Contained: CE User Channel (0x9). RST: No": (SECOND, 94),
    "NVRM: Xid (PCI:0000:05:00 GPU-I:01 GPU-CI:02): 13, pid=812, name=a, Graphics Exception": (FIRST, 13),
    "NVRM: Xid (0000:06:00): 31, Ch 00000008, engmask 00000101, intr 10000000": (SECOND, 31),
    "NVRM: Xid (PCI:0000:05:00.0): 63, Row Remapper: New row marked for remapping": (FIRST, 63),
    "NVRM: Xid (PCI:0000:06:00): 43, pid=812, name=): 48, Ch 00000008": (SECOND, 43),
    "NVRM: Xid (PCI:0000:05:00): 119, pid=812, name=nvidia-smi, Timeout waiting for RPC from GSP!": (FIRST, 119),
}
NO_ERRORS_OF_A_GPU = (
    "nvidia-nvswitch0: SXid (PCI:0000:05:00.0): 12028, Non-fatal, Link 32 egress non-posted PRIV error",
    "r8169 0000:05:00.0 eth0: RTL8168h/8111h, XID 541, IRQ 127",
    "NVRM: Xid (PCI:0000:05:00): 45, pid=812, name=python3, Ch 00000010",
    "NVRM: Xid (PCI:0000:77:00): 79, of a device that the guest does not have",
)


@pytest.fixture
def guest(tmp_path):
    guest = ReporterGuest(tmp_path)
    guest.add(L40S, "nvidia")
    guest.add(L40S, "nvidia", power="suspended")
    return guest


def log(guest, lines):
    guest.write("kernel.log", "".join(f"[ 4711.{number:06}] {line}\n" for number, line in enumerate(lines)))


def error(number, bus=5):
    return xid.Xid(f"pci0000:00/0000:00:02.1/0000:{bus:02x}:00.0", number)


def test_each_form_gives_its_card_and_wakes_none(guest):
    log(guest, [*NO_ERRORS_OF_A_GPU, *FORMS])
    guest.run()
    found = xid.reported(guest.console.read_bytes())
    assert [(each.guest_address, each.number) for each in found] == list(FORMS.values())
    assert [each.route for each in found[:2]] == [("00", "02.1", "00.0"), ("00", "02.2", "00.0")]
    assert guest.queried == set()
    said = [(each.code, each.message) for each in xid.warnings(found, [])]
    assert [code for code, _ in said] == [*["gpu-card-error"] * 3, "gpu-needs-reset", "noted", "gpu-program-error"]
    assert "(Xid 13, 31, 43)" in said[5][1]
    assert "Xid 119, " in said[3][1]


@pytest.mark.parametrize(
    ("numbers", "code"),
    [
        ((46, 62, 109, 110, 119, 120, 136, 143, 155, 156, 158), "gpu-needs-reset"),
        ((48, 54, 64, 74, 79, 92, 94, 95, 140, 144, 145, 146, 147, 148, 149, 150), "gpu-card-error"),
        ((63, 160), "noted"),
        ((32, 69), "gpu-other-error"),
    ],
)
def test_each_number_has_its_class(numbers, code):
    assert {warning.code for number in numbers for warning in xid.warnings([error(number)], [])} == {code}


def test_routine_events_leave_room_for_errors_and_do_not_excuse_a_program():
    stored = xid.warnings([error(63, bus) for bus in range(40)], [])
    assert len(stored) == xid.MAX_CARD_ERRORS
    assert xid.new_card_errors([error(79)], stored) == [error(79)]
    assert "The program is usually at fault" in xid.warnings([error(31)], stored)[-1].message


def test_a_flood_of_one_error_is_printed_once_and_different_ones_are_limited(guest):
    log(guest, [next(iter(FORMS))] * 5000)
    guest.run()
    assert guest.console.read_text().count(xid.PREFIX) == 2
    log(guest, [f"NVRM: Xid (PCI:0000:05:00): {number}, x" for number in range(200, 900)])
    guest.run()
    assert len(xid.reported(guest.console.read_bytes())) == xid.MAX_PER_BOOT


def test_an_error_just_before_the_shutdown_is_printed(guest):
    """systemd also ends the reporter's `sleep`. Passing on its exit code would leave the unit failed."""
    guest.run(work=f'echo "{next(iter(FORMS))}" >{guest.root}/kernel.log; kill $PPID; exit 143')
    assert [each.number for each in xid.reported(guest.console.read_bytes())] == [79]


def test_a_cards_error_counts_once_even_after_its_line_has_left_the_log():
    stored = xid.warnings([error(48)], [])
    assert xid.warnings([error(31)], stored)[0] == stored[0]
    assert xid.new_card_errors([error(48), error(79)], stored) == [error(79)]


def test_a_lying_guest_gets_only_so_many_warnings():
    stored = []
    for first in range(0, 250, 10):
        stored = xid.warnings([error(48, bus) for bus in range(first, first + 10)], stored)
    assert len(stored) == xid.MAX_CARD_ERRORS


def test_a_route_leads_through_an_expander_and_a_switch():
    def address(bus, slot=0, function=0):
        return f"<address type='pci' bus='{bus:#x}' slot='{slot:#x}' function='{function:#x}'/>"

    def card(host_bus, bus):
        source = f"<source><address domain='0x0' bus='{host_bus:#x}' slot='0x0' function='0x0'/></source>"
        return f"<hostdev mode='subsystem' type='pci' managed='yes'>{source}{address(bus)}</hostdev>"

    domain = f"""<domain type='kvm'><name>a</name><uuid>u</uuid><memory unit='KiB'>1</memory>
        <vcpu placement='static'>1</vcpu><os><type>hvm</type></os><devices>
        <controller type='pci' index='0' model='pcie-root'/>
        <controller type='pci' index='1' model='pcie-root-port'>{address(0, 2, 4)}</controller>
        <controller type='pci' index='2' model='pcie-expander-bus'><target busNr='250'/>{address(0, 3)}</controller>
        <controller type='pci' index='3' model='pcie-root-port'>{address(2, 1)}</controller>
        <controller type='pci' index='4' model='pcie-switch-upstream-port'>{address(3)}</controller>
        <controller type='pci' index='5' model='pcie-switch-downstream-port'>{address(4, 1)}</controller>
        {card(0x3B, 1)}{card(0xAF, 5)}{card(0xB0, 9)}</devices></domain>"""
    in_switch = xid.Xid("pci0000:fa/0000:fa:01.0/0000:fb:00.0/0000:fc:01.0/0000:fd:00.0", 79)
    routes = devices_by_route(parse_domain(domain))
    assert routes == {("00", "02.4", "00.0"): "0000:3b:00.0", in_switch.route: "0000:af:00.0"}
