"""How the self-test reads a guest's answer, judges it, and keeps private data out of its report."""

import pytest

from jetbridge.diagnose.guest_probe import read_boot, since
from jetbridge.diagnose.hardware import describe_hardware
from jetbridge.diagnose.redaction import public_domain, public_text
from jetbridge.diagnose.self_test import Given, boot_problems, host_problems
from jetbridge.virt.host_logs import device_messages, qemu_messages
from jetbridge.virt.libvirt.files import LocalHostFiles
from tests.system.support.self_test_guest import ADDRESS, LARGE_BAR, NO_BAR, SMALL_BAR, guest_output
from tests.unit.diagnose.probed_guest import ProbedGuest

CARD = Given("0000:3b:00.0", "10de:1eb8", {0: 16 << 20, 1: 64 << 30})
UNKNOWN_BARS = Given(CARD.address, CARD.ids, {})
UUID = "0b5c1f0e-6a53-4f6e-9d0c-3e1f6c7a8b90"
OLD_FAILURE = f"pci {ADDRESS}: BAR 1: failed to assign [mem size 0x1000000000 64bit pref]"
NEW_FAILURE = f"pci {ADDRESS}: BAR 1 [mem size 0x1000000000 64bit pref]: failed to assign"


def problems(given, earlier=None, **guest):
    return list(boot_problems(given, read_boot(guest_output(2, **guest)), earlier))


def test_the_scripts_output_is_understood(tmp_path):
    guest = ProbedGuest(tmp_path, gpus=1)
    guest.probe()
    assert [each.ids for each in read_boot(guest.console.read_text()).functions] == ["1af4:1050", "10de:26b9"]


def test_a_torn_report_counts_only_after_its_repetition():
    torn = guest_output(1).replace("driver=", "debian login: driver=")
    assert read_boot(torn) is None
    assert len(read_boot(torn + guest_output(1)).functions) == 1


def test_a_repetition_is_not_the_next_boot():
    log = guest_output(1) * 3
    assert read_boot(since(log, read_boot(log))) is None
    assert read_boot(since(log + guest_output(2), read_boot(log))).id == "00000002"


@pytest.mark.parametrize(
    ("given", "large_bar", "messages"),
    [
        (CARD, NO_BAR, ()),
        (UNKNOWN_BARS, "0x0 0xfffffffff 0x2014220c", ()),
        (UNKNOWN_BARS, NO_BAR, [OLD_FAILURE]),
        (UNKNOWN_BARS, NO_BAR, [NEW_FAILURE]),
    ],
)
def test_an_unassigned_bar_fails_with_its_cause(given, large_bar, messages):
    (problem,) = problems([given], bars=(SMALL_BAR, large_bar), messages=messages)
    assert "no address for BAR 1" in problem
    assert ("failed to assign" in problem) == bool(messages)
    assert "hw_firmware_type=uefi" in problem


def test_a_bar_that_a_later_attempt_assigned_and_missing_io_ports_pass():
    ports = f"pci {ADDRESS}: BAR 2: failed to assign [io  size 0x0080]"
    assert problems([CARD], bars=(SMALL_BAR, LARGE_BAR, "0x0 0x7f 0x20040101"), messages=[OLD_FAILURE, ports]) == []


def test_each_of_two_equal_cards_must_be_seen():
    assert problems([CARD, Given("0000:af:00.0", CARD.ids, CARD.bars)]) == ["the guest does not see 10de:1eb8"]


def test_a_vgpu_may_have_another_product_id():
    assert problems([Given(CARD.address, "10de:2235", {}, is_vgpu=True)]) == []


def test_a_driver_that_fails_is_a_problem():
    first = read_boot(guest_output(1, driver="amdgpu"))
    assert problems([CARD], first, driver="") == ["the guest's driver amdgpu no longer takes 10de:1eb8"]
    assert problems([CARD], driver="nvidia", nvidia_smi=6) == ["nvidia-smi fails in the guest with exit code 6"]
    assert problems([CARD], driver="", nvidia_smi=9) == []


def test_the_host_describes_a_dead_card_behind_a_bridge(tmp_path):
    card, bridge = "sys/devices/pci0000:00/0000:00:01.0/0000:3b:00.0", "sys/devices/pci0000:00/0000:00:01.0"
    texts = {
        f"{card}/vendor": "0x10de",
        f"{card}/device": "0x1eb8",
        f"{card}/resource": f"{SMALL_BAR}\n0x0 0xfffffffff 0x2014220c",
        f"{bridge}/current_link_speed": "2.5 GT/s PCIe",
        f"{bridge}/current_link_width": "8",
        f"{bridge}/max_link_speed": "16.0 GT/s PCIe",
        f"{bridge}/max_link_width": "16",
        "proc/cmdline": "root=UUID=1 intel_iommu=on rd.iscsi.password=secret vfio-pci.disable_idle_d3=1",
    }
    for name, text in texts.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(f"{text}\n")
    (tmp_path / card / "config").write_bytes(b"\xff" * 64)
    for folder, link, target in (
        ("pci", CARD.address, card),
        ("pci", "0000:00:01.0", bridge),
        ("mdev", UUID, f"{card}/{UUID}"),
    ):
        (tmp_path / f"sys/bus/{folder}/devices").mkdir(parents=True, exist_ok=True)
        (tmp_path / f"sys/bus/{folder}/devices/{link}").symlink_to(f"../../../../{target}")
    hardware = describe_hardware(LocalHostFiles(tmp_path), [UUID], None)
    assert hardware["machine"] == {"Kernel options": "intel_iommu=on vfio-pci.disable_idle_d3=1"}
    assert hardware["functions"][UUID]["bridges"] == {"0000:00:01.0": "2.5 GT/s x8 of 16.0 GT/s x16"}
    dead, unassigned = host_problems(hardware["functions"].values())
    assert "10de:1eb8 at 0000:3b:00.0 does not respond" in dead
    assert "the host has no address for BAR 1 (64 GiB)" in unassigned


def test_only_the_kernels_messages_about_the_card_and_the_iommu_are_selected():
    kept = ["vfio-pci 0000:3b:00.1: not ready 65535ms after FLR; giving up", "DMAR: Request device [3b:00.0] fault"]
    kept += ["DMAR: IOMMU enabled"]
    dropped = ["vfio-pci 0000:af:00.0: resetting", "DMAR: Request device [af:00.0] fault", "Command line: secret"]
    dropped += ['audit: name="/sys/bus/pci/devices/0000:3b:00.0/config" comm="secret"']
    records = [f"4,1,1500000,-;{text}\n SUBSYSTEM=pci\n" for text in (*kept, *dropped)]
    records.append("14,1,1500000,-;a program's line about 0000:3b:00.0\n")
    assert device_messages(records, [CARD.address]) == [f"[1.500000] {text}" for text in kept]


def test_qemus_log_is_reduced_to_this_guests_hardware_and_output():
    def start(uuid, output):
        arguments = ["-name guest=secret", "-m size=1024k", f"-uuid {uuid}", '-device {"driver":"vfio-pci"}']
        head = "2026-01-01 10:00:00.000+0000: starting up libvirt version: 9.0.0, hostname: secret\n"
        return head + "".join(f"{each} \\\n" for each in arguments) + f"-msg timestamp=on\n{output}\n"

    log = start("another", "secret") + start(UUID, "qemu-system-x86_64: VFIO_MAP_DMA failed")
    assert qemu_messages(log, UUID) == [
        "-m size=1024k",
        '-device {"driver":"vfio-pci"}',
        "qemu-system-x86_64: VFIO_MAP_DMA failed",
    ]


@pytest.mark.parametrize(
    "message",
    [
        "PCI device 0000:3b:00.0 is in use by driver QEMU, domain my secret",
        "0000:3b:00.0 is held: domain my secret runs with it",
        "0000:3b:00.0 is held: domain secret is defined with it",
        "0000:3b:00.0 is in use: secret job (pid 7) has /dev/nvidia0 open",
        "No host has 0000:3b:00.0. Server secret is using such resources.",
        "NVRM: Xid (PCI:0000:3b:00.0): 13, pid=7, name=secret, Graphics Exception",
        'vfio-pci 0000:3b:00.0: Device is currently in use, task "secret" (7) blocked',
        "amdgpu 0000:3b:00.0: page fault for process secret pid 7 thread secret pid 8",
        "0000:3b:00.0: could not open '/home/secret/disk'",
    ],
)
def test_a_message_loses_other_guests_processes_and_paths(message):
    assert "secret" not in public_text(message)
    assert "0000:3b:00.0" in public_text(message)


def test_a_message_loses_names_and_addresses_but_not_its_cause():
    text = "gpu1: 0000:3b:00.0 of ann on gpu10 (10.0.0.7, fd00::7, fa:16:3e:00:00:01) via mysql://u:pw@db/x"
    assert public_text(text, ["gpu1", "gpu10"], ["ann"]) == "HOST: 0000:3b:00.0 of ... on HOST (..., ..., ...) via ..."
    cause = "process exited while connecting to monitor: vfio 0000:3b:00.0: failed to open /dev/vfio/7"
    assert public_text(cause) == cause


def test_a_domain_keeps_only_its_hardware():
    xml = f"""<domain><name>secret</name><uuid>{UUID}</uuid><metadata><owner>secret</owner></metadata>
        <os><loader>/usr/share/OVMF/OVMF_CODE.fd</loader><nvram>/secret</nvram><cmdline>secret</cmdline></os>
        <devices><graphics passwd="secret"/><disk><source file="/secret"/></disk>
        <hostdev><source><address uuid="secret"/></source><rom file="/secret"/></hostdev></devices></domain>"""
    assert "secret" not in public_domain(xml)
    assert "OVMF_CODE.fd" in public_domain(xml)
    assert "<hostdev>" in public_domain(xml)
