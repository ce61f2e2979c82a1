"""The decisions of the recipe script, in a real shell. tests/guest runs it with real packages."""

import re
import shutil

import pytest

from jetbridge.model.guests import readiness
from jetbridge.model.guests.cuda import Nvlink
from jetbridge.virt.in_guest.recipe_script import recipe_script
from scripts import deb
from tests.unit.virt.recipe_guest import A100, ARC, CARD, K80, KERNEL, KFD_GPU, RADEON, RTX_5090, V100, Guest

pytestmark = pytest.mark.skipif(bool(shutil.which("nvidia-smi")), reason="the script would find this machine's driver")

UNSUPPORTED = "NVRM: installed in this system is not supported by the\nNVRM: NVIDIA 550.163.01 driver release.\n"


def test_every_code_of_the_script_has_a_message():
    script = re.sub(r"(?m)^\s*#.*", "", recipe_script([]).decode())
    codes = set(re.findall(r"(?:finish|fail_to_install) '?([a-z][a-z-]+)", script))
    codes |= set(re.findall(r"problem='([a-z-]+)'", script)) - {""}
    assert len(codes) > 15
    assert codes <= readiness.CODES


def test_the_hook_only_reports_and_starts_a_unit_once(tmp_path):
    guest = Guest(tmp_path, A100)
    report = guest.run("hook", chosen=("gpu-driver", "jupyter"))
    assert report.results == {"boot": "waiting", "gpu-driver": "waiting", "jupyter": "waiting"}
    assert guest.read("calls").startswith("systemd-run --no-block")
    guest.run("hook")
    assert guest.read("calls") == ""


def test_each_boot_guards_services_against_logouts_and_upgrades(tmp_path):
    guest = Guest(tmp_path)
    guest.run("hook", chosen=())
    assert "RemoveIPC=no" in guest.read("run/systemd/logind.conf.d/jetbridge.conf")
    assert "jetbridge|nvidia" in guest.read("etc/needrestart/conf.d/jetbridge.conf")
    assert not (tmp_path / deb.NEEDRESTART).exists()  # the package may be installed in a guest


@pytest.mark.parametrize(("cuda", "result"), [("12.4 0 1 80", "done"), ("12.4 999 0 0", "cuda-failed")])
def test_cuda_decides_about_a_card_with_a_damaged_inforom(tmp_path, cuda, result):
    guest = Guest(tmp_path, A100)
    guest.write("programs/nvidia-smi", guest.read("programs/nvidia-smi").rstrip() + " && exit 14\n")
    guest.write("cuda", f"{cuda}\n")
    assert guest.boot() == result


def test_a_guest_without_recipes_reports_the_account_that_has_a_key(tmp_path):
    guest = Guest(tmp_path)
    assert guest.run("boot", chosen=()).login_name == "debian"
    guest.write("etc/passwd", guest.read("etc/passwd") + "ada:x:1001:1001::/home/ada:/bin/sh\n")
    guest.write("home/ada/.ssh/authorized_keys", "ssh-ed25519 AAAA\n")
    report = guest.run("boot", chosen=())
    assert report.login_name == "ada"
    assert report.results == {"boot": "done"}


@pytest.mark.parametrize(
    ("card", "options", "code"),
    [
        (None, {}, "no-gpu"),
        (A100, {"accepts_nvidia": False}, "licence-needed"),
        (A100, {"has_vgpu": True}, "vgpu-driver"),
        (RTX_5090, {}, "driver-too-old"),
        (K80, {}, "card-too-old"),
    ],
)
def test_nothing_is_installed_in_vain_or_unasked(tmp_path, card, options, code):
    guest = Guest(tmp_path, card)
    assert guest.boot(**options) == code
    assert guest.installed == set()


@pytest.mark.parametrize(
    ("card", "version", "package"),
    [
        (A100, "550.163.01-2", "nvidia-kernel-dkms"),
        (RTX_5090, "580.65.06-1", "nvidia-open-kernel-dkms"),
        (V100, "580.65.06-1", "nvidia-kernel-dkms"),
    ],
)
def test_the_modules_suit_the_card_and_are_installed_once(tmp_path, card, version, package):
    guest = Guest(tmp_path, card)
    guest.offer(version)
    assert guest.boot() == "done"
    assert guest.installed == {package, "nvidia-smi", "linux-headers-amd64", f"linux-headers-{KERNEL}"}
    assert "python3-dev" in guest.read("installed")
    assert guest.boot() == "done"
    assert "apt-get" not in guest.read("calls")


def test_the_licence_can_be_accepted_in_the_guest(tmp_path):
    assert Guest(tmp_path, A100).run("accept-nvidia", "gpu-driver").results["gpu-driver"] == "done"


def test_the_components_are_added_once_and_only_to_debians_sources(tmp_path):
    guest, other = Guest(tmp_path, RTX_5090), "deb https://example.org/apt stable main\n"
    guest.write("etc/apt/sources.list", f"deb http://mirror bookworm-updates main non-free-firmware\n{other}")
    guest.write("etc/apt/sources.list.d/debian.sources", "Suites: bookworm\nComponents: main\n")
    guest.boot()
    guest.boot()
    assert guest.read("etc/apt/sources.list").endswith(f" main non-free contrib non-free-firmware\n{other}")
    assert guest.read("etc/apt/sources.list.d/debian.sources").endswith(" main contrib non-free non-free-firmware\n")


@pytest.mark.parametrize(
    ("files", "code"),
    [
        ({"offered": ""}, "no-packages"),
        ({"apt-error": "E: Unable to fetch some archives"}, "no-packages"),
        ({"apt-error": "E: You don't have enough free space in /var/cache/apt/archives/."}, "disk-full"),
        ({"apt-error": "E: Sub-process /usr/bin/dpkg returned an error code (1)"}, "install-failed"),
        ({"load-error": "could not insert 'nvidia': Key was rejected by service"}, "secure-boot"),
        ({"load-error": "No such device", "kernel-log": UNSUPPORTED}, "driver-too-old"),
        ({"load-error": "No such device"}, "driver-failed"),
    ],
)
def test_a_failure_names_its_cause_and_the_next_run_recovers(tmp_path, files, code):
    guest = Guest(tmp_path, A100)
    for name, text in files.items():
        guest.write(name, text)
    assert guest.boot() == code
    for name in files:
        (tmp_path / name).unlink()
    guest.offer("550.163.01-2")
    assert guest.boot() == "done"


def test_an_old_kernel_is_replaced_with_one_reboot(tmp_path):
    guest = Guest(tmp_path, A100)
    guest.offer("550.163.01-2", kernel="6.1.0-10-amd64")
    guest.add_kernel("6.1.0-10-amd64", ["module-version"])
    guest.write("load-error", "Module nvidia-current not found")
    (tmp_path / "module-version").unlink()
    assert guest.boot() == "rebooting"
    assert "linux-image-amd64" in guest.installed
    assert guest.read("calls").endswith("systemctl reboot\n")
    assert guest.boot() == "driver-failed"
    assert "reboot" not in guest.read("calls")


@pytest.mark.parametrize("has_own_driver", [False, True])
@pytest.mark.parametrize(("driver", "module"), [("nouveau", "nouveau"), ("NovaCore", "nova_core")])
def test_a_driver_of_linux_is_unloaded_without_a_reboot(request, tmp_path, has_own_driver, driver, module):
    guest = request.getfixturevalue("working") if has_own_driver else Guest(tmp_path)
    guest.insert(A100, driver)
    guest.write("sys/module/nova/refcnt", "0")
    assert guest.boot() == "done"
    assert f"modprobe -r {module}\n" in guest.read("calls")
    assert ("rmmod nova\n" in guest.read("calls")) == (module == "nova_core")


@pytest.mark.parametrize("error", [None, "Error! Bad return status for module build on kernel: 6.12.0-1-amd64"])
def test_a_kernel_that_has_outrun_the_driver_leads_to_the_new_one_without_a_reboot(tmp_path, error):
    guest = Guest(tmp_path, A100)
    assert guest.boot() == "done"
    guest.add_kernel(KERNEL, ["module-version"])
    guest.add_kernel("6.12.0-1-amd64")
    guest.write("kernel", "6.12.0-1-amd64")
    guest.insert(A100)
    guest.write("load-error", "Module nvidia-current not found")
    (tmp_path / "module-version").unlink()
    if error:
        guest.write("apt-error", error)
    assert guest.boot() == "kernel-too-new"
    assert "systemctl reboot" not in guest.read("calls")


def test_a_guest_with_a_session_is_not_rebooted(tmp_path):
    guest = Guest(tmp_path)
    guest.insert(A100, "nouveau")
    guest.write("busy", "")
    guest.write("sessions", "1 1000 debian - pts/0\n")
    assert guest.boot() == "reboot-needed"
    assert "systemctl reboot" not in guest.read("calls")
    guest.write("sessions", "1 1000 debian - 612 manager - no -\n")
    assert guest.boot() == "rebooting"


@pytest.mark.parametrize(
    ("meanwhile", "result", "attempts"), [("rm inhibitor", "rebooting", 2), ("echo 1 >sessions", "reboot-needed", 1)]
)
def test_a_refused_reboot_is_tried_again_until_someone_logs_in(tmp_path, meanwhile, result, attempts):
    guest = Guest(tmp_path)
    guest.insert(A100, "nouveau")
    for name in ("busy", "inhibitor"):
        guest.write(name, "")
    guest.write("programs/systemctl", guest.read("programs/systemctl") + '[ "$1" != reboot ] || [ ! -e inhibitor ]\n')
    guest.write("bin/sleep", f"#!/bin/sh\ncd {tmp_path}; {meanwhile}\n").chmod(0o755)
    assert guest.boot() == result
    assert guest.read("calls").count("systemctl reboot") == attempts


def test_debians_open_module_is_found_under_its_own_name(tmp_path):
    guest = Guest(tmp_path, A100)
    guest.offer("580.95.05-1")
    guest.write(
        "programs/modinfo", f'#!/bin/sh\n[ "$5" = nvidia-current-open ] || exit\n{guest.read("programs/modinfo")}'
    )
    assert guest.boot(nvlink=Nvlink.OFF) == "done"
    assert "options nvidia-current-open NVreg" in guest.read("etc/modprobe.d/jetbridge-nvlink.conf")


@pytest.mark.parametrize("has_failed_earlier", [False, True])
def test_a_driver_of_the_owner_is_never_replaced(tmp_path, has_failed_earlier):
    guest = Guest(tmp_path, A100)
    if has_failed_earlier:
        guest.write("var/lib/jetbridge-recipes/nvidia", "")
    guest.write("installed", "nvidia-470-dkms\n")
    guest.write("load-error", "No such device")
    guest.write("kernel-log", UNSUPPORTED)
    assert guest.boot() == "driver-too-old"
    assert "apt-get" not in guest.read("calls")


def test_a_vgpus_driver_is_not_replaced_even_on_request(tmp_path):
    guest = Guest(tmp_path, A100)
    guest.boot()
    assert guest.run("new-driver", has_vgpu=True).results["gpu-driver"] == "done"
    assert "apt-get" not in guest.read("calls")


def test_a_removed_driver_stays_removed(tmp_path):
    guest = Guest(tmp_path, A100)
    guest.boot()
    guest.write("installed", "")
    (tmp_path / "bin/nvidia-smi").unlink()
    guest.insert(A100)
    assert guest.boot() == "driver-removed"


@pytest.mark.parametrize(("card", "firmware"), [(RADEON, "firmware-amd-graphics"), (ARC, "firmware-misc-nonfree")])
def test_another_gpu_at_a_later_start_gets_its_driver(tmp_path, card, firmware):
    guest = Guest(tmp_path)
    assert guest.boot(accepts_nvidia=False) == "no-gpu"
    guest.insert(card)
    assert guest.boot(accepts_nvidia=False) == "done"
    assert guest.installed == {firmware}
    assert "usermod -a -G render debian" in guest.read("calls")


@pytest.mark.parametrize(
    ("files", "code"), [({"kernel": "6.1.0-9-cloud-amd64"}, "cloud-kernel"), ({"unknown-card": ""}, "kernel-too-old")]
)
def test_a_kernel_without_the_driver_is_named(tmp_path, files, code):
    guest = Guest(tmp_path, RADEON)
    for name, text in files.items():
        guest.write(name, text)
    assert guest.boot() == code


@pytest.mark.parametrize(("files", "code"), [([], "kernel-too-old"), (["knows-card"], "rebooting")])
def test_ubuntu_reboots_for_a_radeon_only_if_a_newer_kernel_has_its_driver(tmp_path, files, code):
    guest = Guest(tmp_path, RADEON, "ubuntu")
    guest.write("kernel", "7.0.0-9-generic")
    guest.write("offered", "linux-firmware 1\nlinux-image-generic 1\n")
    guest.write("unknown-card", "")
    guest.add_kernel("7.0.0-30-generic", files)
    assert guest.boot() == code


def test_another_distribution_is_left_alone(tmp_path):
    guest = Guest(tmp_path, A100, "fedora")
    assert guest.boot() == "unsupported"
    assert "apt-get" not in guest.read("calls")


@pytest.fixture
def working(tmp_path):
    """A guest whose image has a driver."""
    guest = Guest(tmp_path, A100)
    guest.write("installed", "nvidia-kernel-dkms\npython3-dev\n")
    (tmp_path / "bin/nvidia-smi").symlink_to("../programs/nvidia-smi")
    return guest


def test_the_login_user_checks_cuda_once_and_a_failure_withdraws_the_result(working):
    assert working.boot() == "done"
    assert working.finding("compute") == "cuda-12.4-sm80"
    assert working.read("calls").count("python3 -I") == 2  # runuser's line, and its own
    assert "runuser -u debian -- timeout" in working.read("calls")
    assert "apt-get" not in working.read("calls")
    working.write("cuda", "12.4 999 0 0\n")
    assert working.boot() == "cuda-failed"
    assert working.finding("compute") is None


@pytest.mark.parametrize(
    ("files", "options", "code"),
    [
        ({"cuda": "0.0 no-library 0 0"}, {}, "no-cuda-library"),
        ({"cuda": "13.0 803 0 0"}, {}, "driver-mismatch"),
        ({"cuda": "13.0 100 0 0"}, {}, "gpu-not-counted"),
        ({"cuda": "13.0 100 0 0", "mig": "Enabled"}, {}, "mig-without-instance"),
        ({"cuda": "13.0 801 0 0"}, {"has_vgpu": True}, "vgpu-without-cuda"),
        ({"cuda-for-debian": "13.0 100 0 0"}, {}, "gpu-denied"),
        ({"cuda": "13.0 802 0 0"}, {"nvlink": Nvlink.PARTITION}, "fabric-not-ready"),
        ({"cuda": "13.0 802 0 0"}, {"nvlink": Nvlink.SWITCHES}, "fabric-manager"),
        ({"cuda": "13.0 802 0 0", "bin/nv-fabricmanager": ""}, {"nvlink": Nvlink.SWITCHES}, "fabric-manager-failed"),
    ],
)
def test_a_gpu_that_does_not_compute_has_its_cause(working, files, options, code):
    for name, text in files.items():
        working.write(name, f"{text}\n").chmod(0o755)
    assert working.boot(**options) == code


def test_cuda_must_count_every_gpu_unless_mig_hides_them(working):
    shutil.copytree(working.root / CARD, working.root / CARD.replace("05", "06"), symlinks=True)
    (working.root / CARD.replace("05", "06") / "driver").symlink_to("../nvidia")
    assert working.boot() == "gpu-not-counted"
    working.write("mig", "Enabled\nDisabled\n")
    assert working.boot() == "done"


def test_nvlink_follows_the_host_at_each_start(working):
    for nvlink, disabled in ((Nvlink.UNSWITCHED, 0), (Nvlink.OFF, 1), (Nvlink.PARTITION, 0)):
        assert working.boot(nvlink=nvlink) == "done"
        assert working.read("proc/driver/nvidia/params") == f"NvLinkDisable: {disabled}\n"


def test_a_module_in_use_gets_its_nvlink_option_by_one_reboot(working):
    working.boot()
    working.write("busy", "")
    assert working.boot(nvlink=Nvlink.OFF) == "rebooting"
    shutil.rmtree(working.root / "sys/module")
    assert working.boot(nvlink=Nvlink.OFF) == "done"


def test_the_owners_nvlink_option_stays(working):
    working.write("etc/modprobe.d/mine.conf", "options nvidia NVreg_NvLinkDisable=1\n")
    working.boot()
    assert working.boot() == "done"
    assert "rmmod" not in working.read("calls")


def test_a_missing_compiler_is_noted_until_it_is_installed(working):
    working.write("installed", "nvidia-kernel-dkms\n")
    error = working.write("apt-error", "E: Unable to fetch some archives")
    assert working.boot() == "done"
    assert working.finding("compiler") == "missing"
    error.unlink()
    working.boot()
    assert working.finding("compiler") is None


def test_an_image_is_prepared_without_loading_or_checking_anything(tmp_path):
    guest = Guest(tmp_path)
    assert guest.run("accept-nvidia", "for=10de:1db4", "gpu-driver").results == {"boot": "done", "gpu-driver": "done"}
    assert "nvidia-kernel-dkms" in guest.installed
    assert not re.search("modprobe|python3 -I|reboot", guest.read("calls"))


@pytest.mark.parametrize(
    ("messages", "code"),
    [
        ("amdgpu: Fatal error during GPU init\namdgpu: probe of 0000:05:00.0 failed with error -22", "kernel-too-old"),
        ("amdgpu: Failed to add vcn/jpeg ip block(UVD_HWIP:0x50000)", "kernel-too-old"),
        ("amdgpu: Direct firmware load for amdgpu/psp_14_0_3_sos.bin failed with error -2", "firmware-too-old"),
        ("amdgpu: Fetched VBIOS from ROM\natombios stuck\namdgpu: probe failed with error -22", "rebooting"),
    ],
)
def test_a_radeon_that_amdgpu_gives_up_has_its_cause(tmp_path, messages, code):
    guest = Guest(tmp_path, RADEON)
    guest.write("kernel-log", "amdgpu: Direct firmware load for amdgpu/earlier.bin failed with error -2\n")
    guest.write("load-error", f"{messages}\n")
    assert guest.boot() == code


@pytest.mark.parametrize(
    ("files", "code", "compute"),
    [
        ({}, "done", "rocm"),
        ({KFD_GPU: "gfx_target_version 0\n"}, "no-rocm", None),
        ({"kfd-denied": ""}, "gpu-denied", None),
    ],
)
def test_the_login_user_must_reach_each_radeon_through_kfd(tmp_path, files, code, compute):
    guest = Guest(tmp_path, RADEON)
    for name, text in files.items():
        guest.write(name, text)
    assert guest.boot() == code
    assert guest.finding("compute") == compute


def test_the_radeons_chips_are_reported(tmp_path):
    guest = Guest(tmp_path, RADEON)
    guest.write(KFD_GPU.replace("/1/", "/0/"), "cpu_cores_count 8\ngfx_target_version 0\n")
    guest.write(KFD_GPU.replace("/1/", "/2/"), "gfx_target_version 100301\n")
    assert (guest.boot(), guest.finding("targets")) == ("done", "100301.110000")


def test_a_vgpu_without_a_licence_is_reported_until_it_has_one(tmp_path):
    guest = Guest(tmp_path, A100)
    guest.boot()
    guest.write("bin/sleep", "#!/bin/sh\n").chmod(0o755)
    status = "    vGPU Software Licensed Product\n        License Status                    : {}\n"
    guest.write("licence", status.format("Unlicensed (Unrestricted)"))
    assert (guest.boot(has_vgpu=True), guest.finding("licence")) == ("done", "missing")
    guest.write("licence", status.format("Licensed (Expiry: 2027-1-5 9:0:0 GMT)"))
    assert (guest.boot(has_vgpu=True), guest.finding("licence")) == ("done", None)
