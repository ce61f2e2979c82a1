"""Edit, run and read on real libvirt. The first job's folder comes through SSH, and the second's on the config drive."""

import hashlib
import json
import random

import pytest

from lab.cloud_image import debian_13_image
from tests.guest.members import Laptop, set_up

pytestmark = [pytest.mark.timeout(3600), pytest.mark.in_order]

NOTE_BOOTS = "#cloud-boothook\n#!/bin/sh\ncat /proc/sys/kernel/random/boot_id >>/var/boots\n"
COUNT_BOOTS = "sort -u /var/boots | wc -l"
DATA = random.Random(0).randbytes(8_300_000)
"""Just below the limit."""


@pytest.fixture(scope="module")
def ann(host):
    ann = Laptop(set_up(host, debian_13_image()), "ann", "ann").log_in()
    (ann.home / "boots").write_text(NOTE_BOOTS)
    (ann.home / "code").mkdir()
    ann.run("jetbridge launch train --user-data boots", timeout=1500)
    yield ann
    print(host.run("tail -n 40 /var/lib/jetbridge/jetbridge.log /var/lib/jetbridge/instances/*/console.log || :"))


def run(ann, script, data):
    """Edit the files, and return the lines of their job, after which the server is stopped."""
    (ann.home / "code/train.sh").write_text(f"{script}; sha256sum <data")
    (ann.home / "code/data").write_bytes(data)
    *lines, digest = ann.run("cd code; jetbridge run train --copy . --yes --wait -- sh train.sh", 1500).splitlines()
    assert digest.split()[0] == hashlib.sha256(data).hexdigest()
    (server,) = json.loads(ann.run("jetbridge list --json"))
    assert (server["state"], server["footprint"]) == ("stopped", "disks_only")
    return lines


def test_a_running_server_gets_the_folder_without_a_boot(ann):
    ann.run("""cd code; git init -q; mkdir model; echo "print('package')" >model/__init__.py; echo laptop >notes
        echo model/ >.git/info/exclude; git add -f model; echo secret >.env
        mkdir -p ~/.config/git; echo .env >~/.config/git/ignore""")
    script = f"{COUNT_BOOTS}; pwd; stat -c %U . data; echo $(LC_ALL=C ls -A); python3 -c 'import model'"
    script += "; echo server >notes; echo 2000 >checkpoint"
    files = ".jetbridge data model notes train.sh"
    assert run(ann, script, DATA) == ["1", "/home/debian/code", "debian", "debian", files, "package"]


def test_after_one_boot_a_package_is_a_module_and_the_newer_checkpoint_stays(ann):
    ann.run(
        """cd code; git rm -rqf model; echo "print('module')" >model.py; echo edited >notes; echo 1000 >checkpoint"""
    )
    script = f"{COUNT_BOOTS}; python3 -c 'import model'; cat notes .jetbridge/kept-*/notes checkpoint; test ! -e model"
    stays, replaced, removed, *lines = run(ann, f"set -e; {script}", DATA[::-1])
    assert stays.startswith("jetbridge: Changed on both sides: 'checkpoint'. ")
    assert replaced.startswith("jetbridge: The copy has replaced 'notes'. ")
    assert removed.startswith("jetbridge: The copy has removed 'model/__init__.py'")
    assert lines == ["2", "module", "edited", "server", "2000"]
