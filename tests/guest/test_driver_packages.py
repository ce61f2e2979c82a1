"""The driver recipe with real apt, gpg, kmod and unattended-upgrades, against stand-ins for three repositories."""

import subprocess
import sys
import tempfile
from pathlib import Path

import pytest

from jetbridge.virt.in_guest.recipe_script import recipe_script
from lab.debian import CODENAMES
from lab.stand_in_driver import package
from tests.guest.driver_guest import (
    KEY_FILE,
    RTX_5090,
    SERVER,
    V100,
    Guest,
    Key,
    add_debians_driver,
    add_ubuntus_driver,
    add_vendors_driver,
)
from tests.system.support.released_agents import unpack

pytestmark = [pytest.mark.long_only, pytest.mark.timeout(1800)]

DEBIANS = {"libcuda1": "550.163.01-1", "nvidia-kernel-dkms": "550.163.01-1", "nvidia-smi": "550.163.01-1"}
NEWER_KERNEL, NEWEST_KERNEL = "6.8.0-51-generic", "6.8.0-52-generic"
on_each_debian = pytest.mark.parametrize("debian", CODENAMES, indirect=True)


def done(cuda, **findings):
    return {"exit": "0", "gpu-driver": "done", "compute": f"cuda-{cuda}-sm80", **findings}


def vendors(version):
    names = ("libcuda1", "nvidia-driver-cuda", "nvidia-kernel-open-dkms")
    return dict.fromkeys(names, f"{version}-1") | {f"nvidia-driver-pinning-{version[:3]}": "1"}


@pytest.fixture(scope="module")
def keys():
    with tempfile.TemporaryDirectory() as folder:  # the path of gpg's socket must be short
        made = [Key.generate(Path(folder, name)) for name in ("pinned", "other")]
        yield made
        for key in made:
            key.stop_agent()


@pytest.fixture
def debian(request, tmp_path, keys):
    guest = Guest(tmp_path, getattr(request, "param", 13), keys[0])
    add_debians_driver(guest.distribution)
    for version in ("590.48.01", "595.45.04", "620.70.06"):
        add_vendors_driver(guest.vendor, version)
    guest.publish()
    return guest


@pytest.fixture
def ubuntu(tmp_path, keys):
    guest = Guest(tmp_path, 12, keys[0], is_ubuntu=True)
    for version in ("570.195.03", "580.95.05", "595.45.04"):
        add_ubuntus_driver(guest.distribution, version)
    guest.publish()
    guest.shell("apt-get -q update && apt-get -qy install linux-image-virtual")
    return guest


@on_each_debian
def test_a_new_guest_gets_the_vendors_driver_once_and_keeps_its_own_sources(debian):
    sources = debian.shell("cat /etc/apt/sources.list /etc/apt/sources.list.d/*; ls /etc/apt/trusted.gpg.d")
    debian.insert(RTX_5090)
    assert debian.run() == done("13.2")
    assert debian.versions() == vendors("595.45.04")
    assert debian.versions(" (g..|python3-dev|python3-venv) ").keys() >= {"g++", "python3-dev", "python3-venv"}
    assert debian.shell("cat /etc/apt/sources.list /etc/apt/sources.list.d/*; ls /etc/apt/trusted.gpg.d") == sources
    assert debian.shell("grep -rlF 8000/vendor /etc /var/lib/jetbridge-recipes") == ""
    assert debian.run(accepts_nvidia=False) == done("13.2")
    assert debian.requests == ""


@on_each_debian
@pytest.mark.parametrize("change", ["key and signature", "signature", "second key", "no signature"])
def test_another_key_is_refused(debian, keys, change):
    pinned, other = keys
    other.publish(debian.vendor, "NVIDIA")
    if change == "no signature":
        (debian.vendor / "InRelease").unlink()
    served = {"key and signature": other.public, "second key": pinned.public + other.public}
    (debian.vendor / KEY_FILE).write_bytes(served.get(change, pinned.public))
    results = debian.run()
    assert ".deb" not in "".join(line for line in debian.requests.splitlines() if "/vendor/" in line)
    assert results == done("12.4", driver="vendor-unreachable" if change == "no signature" else "vendor-key")
    assert debian.versions() == DEBIANS


@pytest.mark.parametrize(
    ("lost", "is_indexed", "code"),
    [
        ("*", False, "vendor-unreachable"),
        ("libcuda1_*", False, "vendor-unreachable"),
        ("*pinning*", True, "vendor-packages"),
        ("nvidia-kernel-open-dkms_*", True, "vendor-packages"),
        ("libcuda1_*", True, "vendor-packages"),
    ],
)
def test_debians_driver_takes_the_place_of_a_missing_one_until_the_owner_asks_again(debian, lost, is_indexed, code):
    files = {path: path.read_bytes() for path in debian.vendor.glob(lost)}
    for path in files:
        path.unlink()
    if is_indexed:
        debian.publish()
    assert debian.run() == done("12.4", driver=code)
    assert debian.versions() == DEBIANS
    assert debian.run("new-driver") == done("12.4", driver=code, exit="1")

    for path, content in files.items():
        path.write_bytes(content)
    debian.publish()
    assert debian.run() == done("12.4", driver=code)
    assert debian.run("new-driver") == done("13.2")
    assert debian.versions() == vendors("595.45.04")


def test_a_card_that_debians_driver_cannot_run_gets_none(debian):
    debian.insert(RTX_5090)
    assert debian.run(nvidia_repository=f"{SERVER}/gone") == {"exit": "1", "gpu-driver": "vendor-unreachable"}
    assert debian.run(nvidia_repository=None) == {"exit": "1", "gpu-driver": "driver-too-old"}
    assert debian.versions() == {}


def test_the_branch_is_the_sites_or_a_long_lived_one_or_the_newest(debian):
    assert debian.run(nvidia_branch=590)["gpu-driver"] == "done"
    assert debian.versions() == vendors("590.48.01")
    add_vendors_driver(debian.vendor, "580.95.05")
    debian.publish()
    assert debian.run("new-driver", nvidia_branch=610) == done("13.0", driver="other-branch")
    assert debian.versions() == vendors("580.95.05")
    for path in debian.vendor.glob("*pinning-5[89]0*"):
        path.unlink()
    next(debian.vendor.glob("nvidia-driver-cuda_595*")).unlink()
    debian.publish()
    assert "driver" not in debian.run("new-driver")
    assert debian.versions() == vendors("620.70.06")


def test_the_mirror_is_reached_through_the_proxy(debian):
    # The server takes a proxy's request for one of a path that begins with "http:".
    (proxied := debian.folder / "served/http:").mkdir()
    for host in ("mirror.invalid", "127.0.0.1:8000"):
        (proxied / host).symlink_to("..")
    assert debian.run(nvidia_repository="http://mirror.invalid/vendor", proxy=SERVER) == done("13.2")
    assert "GET http://mirror.invalid/vendor/debian13/x86_64/" in debian.requests


def test_the_owners_source_for_the_same_repository_is_no_conflict(debian):
    source = f"deb [signed-by=/etc/apt/stand-in.asc] {SERVER}/vendor/debian13/x86_64/ /\n"
    debian.write("etc/apt/sources.list.d/cuda.list", source)
    assert debian.run() == done("13.2")


def test_an_older_card_gets_the_proprietary_driver_also_in_place_of_the_open_one(debian):
    debian.run()
    debian.insert(V100)
    assert debian.run("new-driver") == done("12.4")
    assert "/vendor/" not in debian.requests
    assert debian.versions() == DEBIANS


def test_an_installation_that_dpkg_has_not_ended_goes_on_at_the_next_boot(debian):
    debian.write("usr/local/sbin/depmod", "#!/bin/sh\nexit 1\n")
    debian.write("etc/apt/apt.conf.d/99path", 'DPkg::Path "/usr/local/sbin:/usr/sbin:/usr/bin";\n')
    assert debian.run()["gpu-driver"] == "install-failed"
    debian.shell("rm /usr/local/sbin/depmod; dpkg --purge nvidia-driver-cuda libcuda1")
    assert debian.run() == done("13.2")
    assert debian.versions() == vendors("595.45.04")


def test_a_driver_of_the_owner_is_not_replaced_even_on_request(debian):
    debian.shell(f"apt-get -q update && apt-get -qy install {' '.join(DEBIANS)}")
    assert debian.run() == done("12.4")
    assert debian.run("new-driver") == done("12.4", exit="1")
    assert debian.versions() == DEBIANS


def test_a_new_driver_removes_no_program_of_the_owner(debian):
    package(debian.distribution, "solver", "1", Depends="libcuda1 (<< 560)")
    debian.publish()
    debian.run(nvidia_repository=None)
    debian.shell("apt-get -qy install solver")
    assert debian.run("new-driver") == done("12.4", exit="1")
    assert debian.versions("solver|cuda1") == {"solver": "1", "libcuda1": "550.163.01-1"}


def test_an_image_gets_the_driver_of_a_card_that_it_does_not_have(debian):
    debian.write("sys/bus/pci/devices/0000:05:00.0/vendor", "0x1af4\n")
    assert debian.run("for=10de:2b85 gpu-driver") == {"exit": "0", "gpu-driver": "done"}
    debian.write("sys/bus/pci/devices/0000:05:00.0/vendor", "0x10de\n")
    assert debian.run(accepts_nvidia=False) == done("13.2")
    assert debian.requests == ""


def test_a_guest_of_the_last_release_keeps_its_driver_until_its_owner_asks(debian, tmp_path_factory):
    release = unpack("b252bbcb", tmp_path_factory.mktemp("release"))
    code = (
        "from jetbridge.virt.recipe_script import *; print(recipe_script(['gpu-driver'], accepts_nvidia=True).decode())"
    )
    released = subprocess.run([sys.executable, "-c", code], cwd=release, capture_output=True, check=True).stdout
    assert debian.run(script=released) == {"exit": "0", "gpu-driver": "done"}
    assert debian.run() == done("12.4")
    assert debian.versions() == DEBIANS
    assert debian.run("new-driver") == done("13.2")
    assert debian.versions() == vendors("595.45.04")


@on_each_debian
def test_unattended_upgrades_leave_only_the_driver_alone(debian):
    debian.run(nvidia_repository=None)
    add_debians_driver(debian.distribution, "550.200.01")
    for name in ("python3-dev", "linux-headers-cloud-amd64"):
        package(debian.distribution, name, "100")
    debian.upgrade_unattended()
    assert debian.versions() == DEBIANS
    assert set(debian.versions("python3-dev|linux-headers-cloud").values()) == {"100"}

    debian.shell("rm /etc/apt/apt.conf.d/52jetbridge-gpu")
    debian.upgrade_unattended()
    assert set(debian.versions().values()) == {"550.200.01-1"}


@on_each_debian
def test_needrestart_is_told_to_leave_the_notebooks_and_jobs(debian):
    for job in ("transient/run-u7.service", "transient/train.service", "system/resumed.service"):
        debian.write(f"run/systemd/{job}", "")
    debian.write("recipes.sh", recipe_script([]))
    debian.shell("sh /recipes.sh hook")
    # As needrestart reads its configuration, and looks a service up.
    program = """our %nrconf; eval `cat /etc/needrestart/needrestart.conf`; die $@ if $@;
        for $unit (@ARGV) { print "$unit\\n" if grep { $unit =~ /$_/ && !$nrconf{override_rc}{$_} } keys %{$nrconf{override_rc}} }"""
    spared = [f"{name}.service" for name in ("jetbridge-jupyter", "run-u7", "train", "resumed", "dbus")]
    assert debian.shell(f"perl -e '{program}' ssh.service my-train.service {' '.join(spared)}").split() == spared


def test_ubuntu_gets_its_prebuilt_module_for_each_generation(ubuntu):
    assert ubuntu.run() == done("13.0")
    assert "/vendor/" not in ubuntu.requests
    assert "linux-modules-nvidia-580-server-open-generic" in ubuntu.versions()
    assert ubuntu.run("new-driver", nvidia_branch=595) == done("13.2")
    ubuntu.insert(V100)
    assert ubuntu.run("new-driver", nvidia_branch=595) == done("13.0")
    modules = ubuntu.versions("linux-modules")
    assert modules.keys() == {f"linux-modules-nvidia-580-server-{each}" for each in ("generic", "6.8.0-50-generic")}


def test_an_ubuntu_mirror_with_only_an_old_branch_is_named(ubuntu):
    for path in ubuntu.distribution.glob("*-5[89]?-*"):
        path.unlink()
    ubuntu.publish()
    assert ubuntu.run() == done("12.8", driver="old-branch")


def test_ubuntus_recorded_driver_stays_when_the_card_fails(ubuntu):
    ubuntu.run(nvidia_branch=595)
    before = ubuntu.versions()
    ubuntu.write("usr/bin/nvidia-smi", "#!/bin/sh\nexit 9\n")
    assert ubuntu.run()["gpu-driver"] == "driver-failed"
    assert ubuntu.requests == ""
    assert ubuntu.versions() == before


def test_ubuntu_gets_a_new_kernel_only_with_its_module(ubuntu):
    def kernels():
        return ubuntu.shell("ls /boot | sed s/vmlinuz-//").split()

    ubuntu.run()
    add_ubuntus_driver(ubuntu.distribution, "580.95.05", NEWER_KERNEL)
    ubuntu.upgrade_unattended()
    assert kernels()[-1] == NEWER_KERNEL
    assert ubuntu.shell(f"modinfo -k {NEWER_KERNEL} -F version nvidia") == "580.95.05"

    add_ubuntus_driver(ubuntu.distribution, "580.126.09", NEWEST_KERNEL)
    package(ubuntu.distribution, "python3-dev", "100")
    ubuntu.upgrade_unattended()
    assert kernels()[-1] == NEWER_KERNEL
    assert ubuntu.versions("libnvidia|python3-dev") == {
        "libnvidia-compute-580-server": "580.95.05-1",
        "python3-dev": "100",
    }

    assert ubuntu.run("new-driver")["gpu-driver"] == "reboot-needed"
    ubuntu.write("etc/running-kernel", NEWEST_KERNEL)
    assert ubuntu.run() == done("13.0")


def test_ubuntus_kernel_that_the_owner_has_installed_gets_the_module_of_the_same_branch(ubuntu):
    ubuntu.run(nvidia_branch=595)
    for version in ("580.95.05", "595.45.04"):
        add_ubuntus_driver(ubuntu.distribution, version, NEWER_KERNEL)
    ubuntu.publish()
    ubuntu.shell("apt-get -q update && apt-get -qy install linux-image-virtual")
    ubuntu.write("etc/running-kernel", NEWER_KERNEL)
    assert ubuntu.run() == done("13.2")
