"""A nightly backup that an earlier release has set up, run from this repository's history."""

import subprocess
import sys

import pytest

from tests.system.support.backups import nightly as nightly
from tests.system.support.released_agents import unpack
from tests.system.support.transfers import lose_files

pytestmark = [pytest.mark.all_in_one, pytest.mark.slow]


def test_its_schedule_and_repository_keep_working(nightly, tmp_path_factory):
    release, guest = unpack("2b609669", tmp_path_factory.mktemp("release")), nightly.boot("vm")

    def earlier(*words):
        program = [sys.executable, "-c", "from jetbridge.cli.main import main; main()"]
        return subprocess.check_output([*program, "backups", *words, "--root", nightly.root], cwd=release, text=True)

    login = ("--user", "admin", "--password", "secret")
    earlier("setup", nightly.location, "--state-dir", nightly.cloud.state, *login)
    assert not nightly.timer.credential_file.exists()
    assert "2 saved, 0 failed" in earlier("run", *login)
    old = nightly.repository.snapshots()
    lose_files(guest)
    assert "1 restored, 0 failed\n" in nightly("restore", "--all", "--yes")
    assert (guest.do("os-start"), guest.read()) == ("ACTIVE", "vm")
    guest.write("later")

    assert not any(nightly.night().values())
    assert nightly.repository.restorable()[:2] == old
    assert nightly.restored(guest, "--snapshot", old[0].id) == "vm"
