"""The script that prepares an image, run by a shell in a folder that stands for the guest's root.

The recipes and the system's programs are stand-ins. tests/guest/test_prepared_image.py runs it in a real guest.
"""

import subprocess
import sys

import pytest

from jetbridge.cli.admin.image_script import chosen_script
from jetbridge.model.guests.prepared_image import read_progress
from jetbridge.virt.in_guest.prepare_script import prepare_script
from jetbridge.virt.in_guest.recipe_script import Downloads, recipe_script

PROGRAMS = {
    "systemctl": 'echo "$*" >>"$ROOT/calls"',
    "modinfo": '[ "$2" = 6.1.0-10-amd64 ] && cat "$ROOT/modules/$5.$4"',
    "userdel": 'sed -i "/^$2:/d" "$ROOT/etc/passwd" "$ROOT/etc/shadow"',
    **dict.fromkeys(("python3", "dpkg", "apt-get", "journalctl", "fstrim", "sync", "chown"), ""),
}
SECRETS = (
    "etc/ssh/ssh_host_ed25519_key",
    "etc/iscsi/initiatorname.iscsi",
    "etc/machine-id",
    "etc/shadow-",
    "etc/netplan/50-cloud-init.yaml",
    "etc/modprobe.d/jetbridge-nvlink.conf",
    "home/debian/.ssh/authorized_keys",
    "home/builder/.netrc",
    "root/.ssh/authorized_keys",
    "root/.bash_history",
    "root/.docker/config.json",
    "var/lib/docker/engine-id",
    "var/lib/cloud/instances/i-1/user-data.txt",
    "var/lib/dbus/machine-id",
    "var/lib/dhcp/dhclient.leases",
    "var/lib/dkms/mok.key",
    "var/lib/jetbridge-logins/1",
    "var/lib/jetbridge-recipes/rebooted",
    "var/lib/systemd/random-seed",
    "var/log/journal/0123/system.journal",
    "var/log/apt/term.log",
)
FILES = {
    **dict.fromkeys(SECRETS, "SECRET"),
    **dict.fromkeys(("dev/ttyS0", "run/cloud-init/result.json", "boot/vmlinuz-6.1.0-9-amd64", "etc/skel/.bashrc"), ""),
    "boot/vmlinuz-6.1.0-10-amd64": "",
    "etc/passwd": "root:x:0:0::/root:/bin/sh\ndebian:x:1000:1000::/home/debian:/bin/sh\nbuilder:x:1001:1001::/home/builder:/bin/sh\n",
    "etc/shadow": "root:$y$SECRET:1::::::\ndaemon:*:1::::::\ndebian:!:1::::::\nbuilder::1::::::\n",
    "etc/sudoers.d/90-cloud-init-users": "# Created by cloud-init\n\ndebian ALL=(ALL) NOPASSWD:ALL\n",
    "proc/uptime": "600.25 1.00\n",
    "modules/nvidia.version": "595.45.04",
    "modules/nvidia.license": "Dual MIT/GPL",
    "opt/jetbridge-jupyter/bin/jupyter-lab": "",
    "run/jetbridge-recipes": 'echo "$*" >>"$ROOT/calls"',
    "var/lib/jetbridge-recipes/nvidia": "nvidia-driver-cuda",
}


def write(path, text):
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text)
    path.chmod(0o755)


@pytest.fixture
def root(tmp_path):
    for name, text in {**FILES, **{f"bin/{name}": f"#!/bin/sh\n{body}\n" for name, body in PROGRAMS.items()}}.items():
        write(tmp_path / "root" / name, text)
    return tmp_path / "root"


def run(root, card="10de:20b0", packed=""):
    script = prepare_script(card, packed, 120, str(root))
    environment = {"PATH": f"{root}/bin:/usr/bin", "ROOT": str(root)}
    subprocess.run(["sh", "-s", "run"], input=script, text=True, env=environment, capture_output=True, check=True)
    assert (root / "calls").read_text().endswith("poweroff --force\n")
    return read_progress((root / "dev/ttyS0").read_text())


def test_it_runs_the_recipes_for_the_card_and_leaves_no_secret(root):
    progress = run(root)
    assert (progress.is_done, progress.driver, progress.modules) == (True, "595.45.04", "open")
    assert (
        "accept-nvidia for=10de:20b0 gpu-driver\naccept-nvidia for=10de:20b0 jupyter\n" in (root / "calls").read_text()
    )
    assert [each for each in root.rglob("*") if each.is_file() and "SECRET" in each.read_text()] == []
    assert (root / "etc/machine-id").read_text() == ""
    assert (root / "etc/shadow").read_text() == "root:!:1::::::\ndaemon:*:1::::::\nbuilder:!:1::::::\n"
    assert [each.relative_to(root).as_posix() for each in root.glob("home/*/*")] == ["home/builder/.bashrc"]
    assert (root / "var/lib/jetbridge-recipes/nvidia").exists()


def test_it_reports_debians_renamed_module_and_why_the_recipe_took_it(root):
    (root / "modules/nvidia.version").unlink()
    write(root / "modules/nvidia-current.version", "550.163.01")
    write(root / "modules/nvidia-current.license", "NVIDIA")
    write(root / "run/jetbridge-recipes.d/driver", "vendor-key\n")
    progress = run(root)
    assert (progress.driver, progress.modules, progress.notice) == ("550.163.01", "proprietary", "vendor-key")


def test_a_module_for_only_an_older_kernel_is_a_failure(root):
    write(root / "boot/vmlinuz-6.1.0-11-amd64", "")
    progress = run(root)
    assert (progress.failure, progress.is_done) == ("no-module", False)


def test_a_failed_recipe_shows_the_end_of_its_log(root):
    write(root / "run/jetbridge-recipes", "exit 1")
    write(root / "run/jetbridge-recipes.d/gpu-driver", "no-packages\n")
    write(root / "var/log/jetbridge-gpu-driver.log", "E: Unable to fetch some archives\n")
    progress = run(root)
    assert (progress.failure, progress.log) == ("no-packages", ("E: Unable to fetch some archives",))


def test_a_key_of_snapd_that_it_does_not_forget_is_a_failure(root):
    write(root / "var/lib/snapd/device/private-keys-v1/key", "SECRET")
    write(root / "bin/curl", '#!/bin/sh\necho "$*" >>"$ROOT/calls"; exit 7\n')
    assert run(root).failure == "not-cleaned"
    assert f"--unix-socket {root}/run/snapd.socket" in (root / "calls").read_text()


def test_an_account_that_cannot_be_removed_is_a_failure(root):
    write(root / "bin/userdel", "#!/bin/sh\nexit 1\n")
    progress = run(root)
    assert (progress.failure, progress.is_done) == ("not-cleaned", False)


def run_with_script(root, content, card="10de:20b0"):
    """The recipes stay stand-ins, apart from their part that starts the script."""
    write(root / "real", recipe_script([], downloads=Downloads(proxy="http://proxy:3128"), root=str(root)).decode())
    write(root / "run/jetbridge-recipes", 'case $1 in\nimage-script) exec sh "$ROOT/real" "$@" ;;\nesac')
    (file := root.with_name("ours.sh")).write_bytes(content if isinstance(content, bytes) else content.encode())
    return run(root, card, chosen_script(file, research=False, no_script=False).packed)


def test_a_script_has_the_proxy_and_the_shared_python_and_is_not_in_the_image(root):
    write(root / "opt/jetbridge-jupyter/bin/pip", "#!/bin/sh\necho shared\n")
    progress = run_with_script(
        root, 'echo SECRET; echo "jetbridge: $(pip) $https_proxy $JETBRIDGE_USER $JETBRIDGE_CARD"'
    )
    assert (progress.is_done, progress.notes) == (True, ("shared http://proxy:3128 debian 10de:20b0",))
    assert [each for each in root.rglob("*") if each.is_file() and "SECRET" in each.read_text()] == []


@pytest.mark.parametrize(
    ("card", "driver", "ending"),
    [
        ("10de:20b0", "595.45.04", "pip install torch"),
        ("10de:20b0", "550.163.01", "/cu126"),
        ("10de:1db4", "580.95.05", "/cu126"),
        ("10de:2b85", "570.195.03", "/cu128"),
        ("1002:744c", "", "/rocm7.2"),
        ("8086:56c0", "", "nothing"),
    ],
)
def test_a_script_gets_the_pytorch_for_the_card_and_the_installed_driver(root, card, driver, ending):
    write(root / "bin/modinfo", f"#!/bin/sh\necho {driver}\n")
    (note,) = run_with_script(root, 'echo "jetbridge: ${JETBRIDGE_PYTORCH_INSTALL:-nothing}"', card).notes
    assert note.endswith(ending)


@pytest.mark.parametrize(("release", "count"), [("12.9", 0), ("13.2", 0), ("13.10", 1), ("14.0", 1)])
def test_the_preparation_compares_a_scripts_nvcc_with_the_driver(root, release, count):
    write(root / "bin/python3", "#!/bin/sh\necho 13.2 100 0 0\n")
    write(
        root / "usr/local/cuda/bin/nvcc", f"#!/bin/sh\necho 'Cuda compilation tools, release {release}, V{release}.1'\n"
    )
    notes = run_with_script(root, "true").notes
    assert [f"nvcc has CUDA {release}, and the driver only 13.2" in note for note in notes] == [True] * count


@pytest.mark.parametrize(
    "content",
    [
        b"\xef\xbb\xbf#!/bin/sh\r\necho jetbridge: ran\r\n",
        "\n#!/bin/sh\r\necho jetbridge: ran\r\n".encode("utf-16"),
        b"[[ a == a ]] && echo jetbridge: ran",
        f"#!{sys.executable}\nprint('jetbridge: ran')".encode(),
    ],
    ids=["Notepad", "PowerShell", "no first line", "Python"],
)
def test_a_script_runs_however_it_was_saved(root, content):
    progress = run_with_script(root, content)
    assert (progress.is_done, progress.notes) == (True, ("ran",))


@pytest.mark.parametrize(
    ("script", "failure", "code"),
    [
        ("echo why >&2; (exit 3); echo went on", "script", "3"),
        ("echo why; read answer", "script", "1"),
        ("echo why; echo No space left on device; false", "disk-full", ""),
        ('echo why; rm "$ROOT/modules/nvidia.version"', "no-module", ""),
    ],
)
def test_a_script_that_fails_or_breaks_the_driver_is_a_failure(root, script, failure, code):
    write(root / "var/log/jetbridge-gpu-driver.log", "why\n")
    progress = run_with_script(root, script)
    assert (progress.failure, progress.code, progress.log[0], progress.is_done) == (failure, code, "why", False)


def test_a_script_that_hangs_is_ended_while_the_command_still_waits(root):
    write(root / "proc/uptime", "7139.5 1.0")
    assert run_with_script(root, "sleep 9999").failure == "script-timeout"


def test_a_script_that_reboots_is_a_failure(root):
    """A shutdown sends SIGTERM to the preparation, which is three processes above the script."""
    reboot = 'parent() { cut -d" " -f4 "/proc/$1/stat"; }; kill "$(parent "$(parent $PPID)")"'
    progress = run_with_script(root, reboot)
    assert (progress.failure, progress.is_done) == ("script-rebooted", False)
