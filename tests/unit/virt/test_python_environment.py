"""Which guests get the shared Python environment. tests/guest/test_prepared_image.py installs a package in it."""

import getpass
import subprocess

import pytest

from tests.unit.virt.recipe_guest import A100, Guest

PIP = "opt/jetbridge-jupyter/bin/pip"
PROFILE = "etc/profile.d/zz-jetbridge-python.sh"


@pytest.fixture
def guest(tmp_path):
    guest = Guest(tmp_path, A100)
    guest.write("etc/passwd", f"{getpass.getuser()}:x:1000:1000::/home:/bin/bash\n")
    guest.write("etc/profile.d/other.sh", "")
    guest.write("home/.bashrc", "case $- in *i*) ;; *) return ;; esac\n")
    guest.write(PIP, "").chmod(0o755)
    return guest


def has_pip(guest, path="/usr/bin"):
    script = f". {guest.root}/home/.bashrc; command -v pip"
    shell = subprocess.run(["/bin/sh", "-c", script], env={"PATH": path}, capture_output=True, text=True)
    return shell.stdout.strip() == str(guest.root / PIP)


def test_a_new_guest_has_it_until_its_owner_deletes_the_profile(guest):
    assert guest.boot() == "done"
    assert guest.finding("python") == "shared"
    assert has_pip(guest)
    assert not has_pip(guest, f"{guest.root}/bin:/usr/bin"), "an image's own python3 comes first"
    bashrc = guest.read("home/.bashrc")
    guest.boot()
    assert guest.read("home/.bashrc") == bashrc
    (guest.root / PROFILE).unlink()
    guest.boot()
    assert not has_pip(guest)


def test_a_guest_of_an_earlier_release_keeps_its_python(guest):
    (guest.root / "var/lib/jetbridge-recipes").mkdir(parents=True)
    assert guest.boot() == "done"
    assert guest.finding("python") is None
    assert not has_pip(guest)
