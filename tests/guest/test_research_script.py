"""The shipped script of `image prepare`, with real apt and pip in a Debian root. NVIDIA's repositories are stand-ins.

The root has no systemd, so Docker is installed and not started. test_docker_jobs.py runs it.
"""

import tempfile
from pathlib import Path

import pytest

from jetbridge.cli.admin.image_script import chosen_script
from jetbridge.model.guests.prepared_image import read_progress
from jetbridge.model.guests.recipes import SCRIPT
from jetbridge.virt.in_guest.prepare_script import prepare_script
from lab.research_parts import debian_13_packages, debian_13_wheels
from lab.stand_in_driver import package
from tests.guest.driver_guest import DEBIAN_KERNEL, SERVER, Guest, Key, add_debians_driver, add_vendors_driver

pytestmark = [pytest.mark.long_only, pytest.mark.timeout(3600)]

TOOLKIT = "nvidia-container-toolkit"
KERNEL = """#include <cstdio>
#include <cub/block/block_reduce.cuh>
__global__ void twice(float *x) { x[threadIdx.x] *= 2; }
int main(int count, char **) {
    if (count > 1) twice<<<1, 1>>>(nullptr);
    printf("%d.%d\\n", CUDART_VERSION / 1000, CUDART_VERSION % 1000 / 10);
    cudaGetLastError();
}
"""


@pytest.fixture(scope="module")
def keys():
    with tempfile.TemporaryDirectory() as folder:  # the path of gpg's socket must be short
        made = [Key.generate(Path(folder, name)) for name in ("cuda", "toolkit")]
        yield made
        for key in made:
            key.stop_agent()


def add_toolkit(folder, version):
    package(folder, TOOLKIT, version, {"usr/bin/nvidia-ctk": '#!/bin/sh\necho "$*" >/etc/nvidia-ctk-was-run\n'})


def write_recipes(guest, key, **downloads):
    """Publish all repositories. The toolkit's own has version 2."""
    repository = guest.folder / "served/toolkit"
    add_toolkit(repository / "stable/deb/amd64", "2")
    key.publish(repository / "stable/deb/amd64", "NVIDIA")
    (repository / "gpgkey").write_bytes(key.public)
    guest.publish()
    settings = {"toolkit_repository": f"{SERVER}/toolkit", "toolkit_key": key.fingerprint}
    guest.write(SCRIPT[1:], guest.script(**settings | downloads))


@pytest.fixture(scope="module")
def prepared(tmp_path_factory, keys):
    """A Debian 13 after the whole user data of a preparation for an A100, and that one's report.

    It has the default driver, 580 with CUDA 13.0. PyPI's newest PyTorch is on offer, and brings a later nvcc.
    """
    guest = Guest(tmp_path_factory.mktemp("research"), 13, keys[0])
    for stand_in in guest.distribution.iterdir():  # the compiler is real here
        stand_in.unlink()
    for file in debian_13_packages().glob("*.deb"):
        (guest.distribution / file.name).symlink_to(file)
    add_debians_driver(guest.distribution)
    add_vendors_driver(guest.vendor, "580.95.05")
    write_recipes(guest, keys[1])
    (guest.folder / "served/wheels").symlink_to(debian_13_wheels())
    guest.write("etc/pip.conf", f"[install]\nno-index = true\nfind-links = {SERVER}/wheels/\ncompile = false\n")
    guest.write("usr/sbin/policy-rc.d", "#!/bin/sh\nexit 101\n")
    guest.write("etc/sudoers.d/90-cloud-init-users", "ada ALL=(ALL) NOPASSWD:ALL\n")
    for name in ("dev/ttyS0", f"boot/vmlinuz-{DEBIAN_KERNEL}"):
        guest.write(name, "")
    script = chosen_script(None, research=True, no_script=False)
    guest.write(
        "user-data", prepare_script("10de:20b0", script.packed, minutes=10**7)
    )  # /proc has this machine's uptime
    progress = read_progress(guest.shell("sh /user-data run >&2; cat /dev/ttyS0"))
    assert progress.is_done, progress
    # As cloud-init does for a new server.
    guest.shell("useradd --uid 1000 --create-home --shell /bin/bash ada")
    return guest, progress


def as_ada(guest, command):
    guest.write("command", f"set -e\n{command}\n")
    return guest.shell("runuser --login ada /command")


def test_the_admin_is_told_what_was_installed(prepared):
    guest, progress = prepared
    torch = as_ada(guest, "python -W error -c 'import torch; print(torch.__version__)'")
    assert f"The image has PyTorch {torch}." in progress.notes
    assert not [each for each in progress.notes if "Left out" in each]


def test_the_login_user_has_pytorch_and_the_tools(prepared):
    guest, _ = prepared
    assert as_ada(guest, "python -c 'import torch; print(int((torch.ones(3) * 2).sum()))'") == "6"
    assert as_ada(guest, "git --version; tmux -V; rsync --version; docker buildx version; echo ok").endswith("ok")
    assert guest.shell("find /opt/jetbridge-jupyter ! -user ada") == ""


@pytest.mark.parametrize("linking", ["", "-cudart shared", "-cudart none -lcudart -lcublas"])
def test_nvcc_has_pytorchs_cuda_and_links_a_kernel(prepared, linking):
    guest, _ = prepared
    guest.write("twice.cu", KERNEL)
    built_for = as_ada(guest, f"nvcc -arch=sm_80 {linking} -o twice /twice.cu; ./twice")
    assert built_for == as_ada(guest, "python -c 'import torch; print(torch.version.cuda)'")


def test_the_driver_can_load_what_nvcc_makes_by_default(prepared):
    guest, _ = prepared
    assert len(list(debian_13_wheels().glob("torch-*"))) == 2
    guest.write("twice.cu", KERNEL)
    assert as_ada(guest, "nvcc -ptx -o twice.ptx /twice.cu; grep ^.version twice.ptx") == ".version 9.0"  # CUDA 13.0's


def test_pytorch_builds_an_extension_with_a_kernel(prepared):
    guest, _ = prepared
    kernel = '__global__ void k() {} extern "C" int answer(int run) { if (run) k<<<1, 1>>>(); return 42; }'
    guest.write(
        "extension.py",
        f"""import ctypes, torch.utils.cpp_extension as extension
open("k.cu", "w").write({kernel!r})
extension.load("k", ["k.cu"], build_directory=".", is_python_module=False)
print(ctypes.CDLL("./k.so").answer(0))""",
    )
    assert as_ada(guest, "TORCH_CUDA_ARCH_LIST=8.0 python /extension.py") == "42"


def test_docker_gets_the_toolkit_and_apt_does_not_keep_its_repository(prepared):
    guest, _ = prepared
    assert guest.versions(TOOLKIT) == {TOOLKIT: "2"}
    assert guest.shell("cat /etc/nvidia-ctk-was-run") == "runtime configure --runtime=docker"
    assert guest.shell("grep -r /toolkit /etc/apt; ls -d /var/lib/jetbridge-recipes/apt") == ""


def test_only_a_new_servers_accounts_with_sudo_get_docker(prepared):
    guest, _ = prepared
    guest.write("etc/sudoers.d/90-cloud-init-users", "# Created by cloud-init\n\nada ALL=(ALL) NOPASSWD:ALL\n")
    guest.shell("useradd guest; useradd -G sudo bo; /var/lib/cloud/scripts/per-instance/docker-group")
    assert guest.shell("getent group docker | cut -d: -f4") == "ada,bo"


@pytest.mark.parametrize(
    ("is_ubuntu", "downloads", "code", "version"),
    [
        pytest.param(False, {}, "0", "1", id="the CUDA repository, which may be a mirror, comes first"),
        pytest.param(False, {"nvidia_repository": f"{SERVER}/gone"}, "0", "2", id="it is down"),
        pytest.param(True, {}, "0", "2", id="Ubuntu"),
        pytest.param(True, {"toolkit_key": "0" * 40}, "1", None, id="another key"),
        pytest.param(True, {"toolkit_repository": f"{SERVER}/gone"}, "1", None, id="no repository"),
        pytest.param(False, {"nvidia_repository": None}, "3", None, id="turned off"),
    ],
)
def test_where_the_toolkit_comes_from(tmp_path, keys, is_ubuntu, downloads, code, version):
    guest = Guest(tmp_path, 12, keys[0], is_ubuntu=is_ubuntu)
    add_toolkit(guest.vendor, "1")
    write_recipes(guest, keys[1], **downloads)
    assert guest.shell(f"apt-get -qq update; sh {SCRIPT} container-toolkit >&2; echo $?") == code
    assert guest.versions(TOOLKIT).get(TOOLKIT) == version
    assert guest.shell("ls -d /var/lib/jetbridge-recipes/apt") == ""
