"""The guest's command for Fabric Manager makes real apt choose the driver's exact version, under either package name."""

import re
import shutil
import subprocess

import pytest

from jetbridge.model.guests.readiness import INSTALL_FABRIC_MANAGER

pytestmark = pytest.mark.skipif(shutil.which("apt-get") is None, reason="needs apt")

PACKAGE = "Package: {}\nVersion: {}\nArchitecture: all\nFilename: none.deb\nSize: 1\n\n"
SUDO = (
    """sudo() { [ "$1" = apt-get ] || return 0; shift; [ "$1" = update ] || set -- --simulate "$@"; apt-get "$@"; }"""
)


@pytest.mark.parametrize(
    ("name", "revision"), [("nvidia-fabricmanager", "1"), ("nvidia-fabricmanager-580", "0ubuntu0.24.04.1")]
)
def test_apt_takes_the_loaded_drivers_version(tmp_path, name, revision):
    versions = [f"{each}-{revision}" for each in ("580.95.05", "580.105.08", "580.126.09")]
    (tmp_path / "Packages").write_text("".join(PACKAGE.format(name, each) for each in versions))
    (tmp_path / "version").write_text("580.105.08\n")
    for folder in ("etc/apt", "var/lib/apt/lists/partial", "var/cache/apt/archives/partial"):
        (tmp_path / folder).mkdir(parents=True)
    (tmp_path / "etc/apt/sources.list").write_text(f"deb [trusted=yes] file:{tmp_path} ./\n")
    (tmp_path / "status").touch()
    settings = {"Dir": tmp_path, "Dir::State::status": tmp_path / "status", "APT::Sandbox::User": "root"}
    (tmp_path / "apt.conf").write_text("".join(f'{key} "{value}";\n' for key, value in settings.items()))
    command = INSTALL_FABRIC_MANAGER.replace("/sys/module/nvidia", str(tmp_path))
    environment = {"APT_CONFIG": str(tmp_path / "apt.conf"), "PATH": "/usr/bin:/bin"}
    done = subprocess.run(["sh", "-c", f"{SUDO}\n{command}"], env=environment, capture_output=True, text=True)
    assert re.findall(r"(?m)^Inst (\S+) \((\S+)", done.stdout) == [(name, versions[1])], done.stderr
