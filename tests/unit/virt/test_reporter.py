"""The reporter reads NVIDIA, AMD and Intel cards in each of their states."""

import pytest

from jetbridge.model.guests.gpu_report import gpus_in, is_state_line
from tests.unit.virt.reporter_guest import (
    ARC,
    BAR_0,
    BARS,
    INSTINCT,
    IO,
    L40S,
    MEMORY_64,
    NO_BAR,
    RADEON,
    ReporterGuest,
    smi_output,
)

IDLE = "gpu 0 0 0"
FAILED_START = "[    9.1] NVRM: GPU {}: RmInitAdapter failed! (0x22:0x56:894)\n"
LOADING = "[    8.0] NVRM: loading NVIDIA UNIX x86_64 Kernel Module  550.163.01\n"


@pytest.fixture
def guest(tmp_path):
    return ReporterGuest(tmp_path)


def loads(lines):
    return [line for line in lines if line.startswith("gpu ")]


def conditions(lines):
    """Return the conditions in the last state line."""
    line = [each for each in lines if each.startswith("gpus")][-1]
    assert is_state_line(line.encode())
    return [each.condition for each in gpus_in(line)]


def used_l40s(guest, output):
    address = guest.add(L40S, "nvidia")
    guest.open(f"/dev/nvidia{guest.cards.index(address)}")
    guest.write(f"smi/{address}", output)
    return address


def test_a_guest_without_gpus_says_so_and_has_no_load(guest):
    assert set(guest.run()) == {"gpus"}


@pytest.mark.parametrize(
    ("model", "driver"), [(L40S, None), (L40S, "nouveau"), (INSTINCT, None), (RADEON, "vfio-pci"), (ARC, None)]
)
def test_without_a_driver_the_load_stays_unknown(guest, model, driver):
    address = guest.add(model, driver)
    guest.add(RADEON, "amdgpu")
    lines = guest.run()
    assert loads(lines) == []
    assert gpus_in(lines[0])[0] == (address, *model[:2], driver, "ok")


def test_a_driver_that_binds_is_reported_at_the_next_sample(guest):
    address = guest.add(RADEON)
    lines = guest.run(minutes=2, work=f"ln -sfn amdgpu {guest.root}/sys/bus/pci/devices/{address}/driver")
    assert [gpus_in(line)[0].driver for line in lines[:2]] == [None, "amdgpu"]
    assert loads(lines) == [IDLE]


def test_an_nvidia_card_that_nothing_has_open_is_idle_and_not_initialised(guest):
    address = guest.add(L40S, "nvidia")
    guest.write(f"smi/{address}", smi_output(100, process=False))
    guest.open("/dev/nvidiactl")
    assert guest.run() == [f"gpus {address},10de:26b9,nvidia,ok", IDLE]
    assert guest.queried == set()


def test_only_the_open_one_of_two_nvidia_cards_is_queried(guest):
    guest.add(L40S, "nvidia")
    used = used_l40s(guest, smi_output(80))
    assert loads(guest.run()) == ["gpu 40 80 50"]
    assert guest.queried == {used}


@pytest.mark.parametrize(
    ("output", "expected"),
    [
        pytest.param(smi_output(0, process=False), [IDLE], id="persistence daemon"),
        pytest.param(smi_output(100, process=False), [IDLE], id="initialised by the user's nvidia-smi"),
        pytest.param(smi_output(0), [IDLE], id="a process that waits"),
        pytest.param(smi_output(97, label="Gpu"), ["gpu 97 97 100"], id="driver before 570"),
        pytest.param(smi_output(3, encoder=45), ["gpu 45 45 100"], id="encoder"),
        pytest.param(smi_output(0, None, decoder=9), ["gpu 9 9 100"], id="decoder, and no encoder"),
        pytest.param(smi_output(1, jpeg=20), ["gpu 20 20 100"], id="jpeg"),
        pytest.param(smi_output(None, None, None, None, process=False), [IDLE], id="unused MIG"),
        pytest.param(smi_output(None, None, None, None), [], id="MIG with a process"),
    ],
)
def test_an_open_nvidia_card_is_as_busy_as_its_busiest_engine(guest, output, expected):
    used_l40s(guest, output)
    lines = guest.run()
    assert loads(lines) == expected
    assert conditions(lines) == ["ok"]


def test_an_open_nvidia_card_without_nvidia_smi_has_an_unknown_load(guest):
    used_l40s(guest, "")
    guest.program("nvidia-smi", "#!/bin/sh\nexit 127\n")
    lines = guest.run()
    assert loads(lines) == []
    assert conditions(lines) == ["ok"]


def test_a_card_with_a_damaged_inforom_works(guest):
    used_l40s(guest, smi_output(100, process=False))
    guest.program("nvidia-smi", f'#!/bin/sh\ncat "{guest.root}/smi/$3"; exit 14\n')
    lines = guest.run()
    assert loads(lines) == [IDLE]
    assert conditions(lines) == ["ok"]


def test_a_half_upgraded_nvidia_driver_has_failed(guest):
    used_l40s(guest, "Failed to initialize NVML: Driver/library version mismatch\n")
    lines = guest.run()
    assert loads(lines) == []
    assert conditions(lines) == ["driver-failed"]


def test_a_card_that_nvidias_module_cannot_initialise_has_failed_until_it_can(guest):
    bad, _ = guest.add(L40S, "nvidia"), guest.add(L40S, "nvidia")
    guest.write("kernel.log", LOADING + FAILED_START.format(bad))
    guest.write(f"smi/{bad}", "No devices were found\n")
    assert conditions(guest.run()) == ["driver-failed", "ok"]
    assert guest.queried == {bad}

    guest.write(f"smi/{bad}", smi_output(100, process=False))
    assert loads(guest.run()) == [IDLE]
    (guest.root / "queried").unlink()
    assert conditions(guest.run()) == ["ok", "ok"]
    assert guest.queried == set()


def test_a_failure_of_a_module_that_was_replaced_does_not_count(guest):
    address = guest.add(L40S, "nvidia")
    guest.write("kernel.log", LOADING + FAILED_START.format(address) + LOADING)
    assert loads(guest.run()) == [IDLE]
    assert guest.queried == set()


@pytest.mark.parametrize(("model", "driver"), [(L40S, "nvidia"), (RADEON, "amdgpu"), (ARC, "i915"), (ARC, "xe")])
def test_a_suspended_card_is_idle_and_is_not_read(guest, model, driver):
    # Reading any of these would give another result.
    guest.add(model, driver, power="suspended", bars=[(0xFFFFFFFF, 0, 0, 0)] * 6, gpu_busy_percent=100)
    guest.open("/dev/nvidia0")
    guest.open("/dev/dri/renderD128")
    lines = guest.run()
    assert loads(lines) == [IDLE]
    assert conditions(lines) == ["ok"]
    assert guest.queried == set()


@pytest.mark.parametrize(("model", "driver"), [(RADEON, "amdgpu"), (INSTINCT, "amdgpu"), (ARC, "i915"), (ARC, "xe")])
def test_an_amd_or_intel_card_that_nothing_has_open_is_idle(guest, model, driver):
    guest.add(model, driver, gpu_busy_percent=100)
    guest.open("/dev/dri/card0")  # the emulated display
    assert loads(guest.run()) == [IDLE]


@pytest.mark.parametrize(
    ("files", "expected"),
    [
        ({"gpu_busy_percent": 0}, [IDLE]),
        ({"gpu_busy_percent": 88}, ["gpu 88 88 100"]),
        ({"gpu_busy_percent": 2, "vcn_busy_percent": 40}, ["gpu 40 40 100"]),
        ({}, []),
    ],
)
def test_an_open_amd_card_has_the_load_of_its_sysfs_files(guest, files, expected):
    guest.add(RADEON, "amdgpu", **files)
    guest.open("/dev/dri/renderD128", "drm-driver:\tamdgpu\ndrm-client-id:\t7\ndrm-memory-vram:\t2048 KiB\n")
    assert loads(guest.run()) == expected


ENGINES = {
    "amdgpu": "drm-engine-gfx:\t81000 ns\ndrm-engine-enc:\t$((9000000000000 + now * PERCENT * 10000000)) ns",
    "i915": (
        "drm-engine-render:\t81000 ns\ndrm-engine-video:\t$((9000000000000 + now * PERCENT * 10000000)) ns\n"
        "drm-engine-capacity-video:\t2"
    ),
    "xe": (
        "drm-cycles-rcs:\t500\ndrm-total-cycles-rcs:\t$((7000000000 + now * 19200000))\n"
        "drm-cycles-vcs:\t$((90000 + now * PERCENT * 192000))\ndrm-total-cycles-vcs:\t$((7000000000 + now * 19200000))"
    ),
}


@pytest.mark.parametrize("driver", ENGINES)
@pytest.mark.parametrize(("percent", "expected"), [(0, IDLE), (45, "gpu 45 45 100")])
def test_a_video_engine_counts_by_the_counters_of_its_clients(guest, driver, percent, expected):
    guest.add(RADEON if driver == "amdgpu" else ARC, driver, gpu_busy_percent=0)
    duplicates = " ".join(str(guest.open("/dev/dri/renderD128")) for _ in range(2))
    fdinfo = f"drm-driver:\t{driver}\ndrm-client-id:\t7\n{ENGINES[driver]}"
    lines = guest.run(minutes=2, work=f'PERCENT={percent}; echo "{fdinfo}" | tee {duplicates} >/dev/null')
    assert loads(lines)[-1] == expected


def test_an_open_intel_card_whose_kernel_has_no_counters_has_an_unknown_load(guest):
    guest.add(ARC, "i915")
    guest.open("/dev/dri/renderD128")
    assert loads(guest.run()) == []


def test_each_way_in_which_linux_shows_an_unassigned_bar_is_found(guest):
    cases = [
        ("unmapped", (BAR_0, (0xC, 0, 0, 0), NO_BAR)),
        ("unmapped", (BAR_0, (0xC, 0, 0xFFFFFFFFF, MEMORY_64), NO_BAR)),
        ("unmapped", (BAR_0, (0xC, 0x380000000000, 0x380FFFFFFFFF, MEMORY_64 | 0x20000000), (0x3800, 0, 0, 0))),
        ("unmapped", (NO_BAR, *BARS[1:3])),
        ("ok", (BAR_0, (0x1, 0, 0x7F, IO), (0x1, 0, 0, 0))),  # no driver needs the I/O ports
        ("ok", BARS[:3]),
    ]
    for _, bars in cases:
        guest.add(L40S, bars=(*bars, NO_BAR, NO_BAR, NO_BAR))
    assert conditions(guest.run()) == [condition for condition, _ in cases]


def test_a_card_that_has_fallen_off_the_bus_does_not_respond(guest):
    guest.add(L40S, "nvidia", bars=[(0xFFFFFFFF, *bar[1:]) for bar in BARS])
    lines = guest.run()
    assert conditions(lines) == ["no-response"]
    assert loads(lines) == []


@pytest.mark.parametrize(("libraries", "condition"), [("595.45.04", "ok"), ("595.58.03", "mismatch")])
def test_libraries_of_another_version_show_without_touching_the_card(guest, libraries, condition):
    guest.add(L40S, "nvidia")
    guest.write("sys/module/nvidia/version", "595.45.04\n")
    library = guest.write(f"usr/lib/x86_64-linux-gnu/libnvidia-ml.so.{libraries}", "")
    library.with_name("libnvidia-ml.so.1").symlink_to(library.name)
    lines = guest.run()
    assert conditions(lines) == [condition]
    assert loads(lines) == [IDLE]
    assert guest.queried == set()
