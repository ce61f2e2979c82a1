"""The agent of the release that introduced nightly backups still copies its disks, and gets them back as images."""

import pytest

from tests.system.moves import Guest, check_audit
from tests.system.released_agents import mixed_cloud, unpack
from tests.system.transfers import archive_of, condition_of, leftovers, lose_files, restore_as_new, restore_in_place
from tests.system.volumes import GPU, Volume

pytestmark = [pytest.mark.all_in_one, pytest.mark.slow]


def test_its_server_is_saved_and_restored(tmp_path_factory):
    with mixed_cloud(unpack("2b609669", tmp_path_factory.mktemp("release")), tmp_path_factory) as cloud:
        guest = Guest.boot(cloud, GPU, on="old")
        volume = Volume.attached_with_marker(guest)
        assert condition_of(guest) == {"fingerprint": None, "streams": False, "interruption": None}
        content = archive_of(guest)
        lose_files(guest, volume)
        restore_in_place(guest, [volume], content).raise_for_status()
        assert (guest.do("os-start"), guest.host, guest.read()) == ("ACTIVE", "old", guest.id)
        assert volume.read_in(guest) == volume.id

        copy = Guest(cloud, restore_as_new(cloud, content).raise_for_status().json()["import"]["id"])
        assert (copy.wait_stable(), copy.host, copy.read()) == ("ACTIVE", "new", guest.id)
        cloud.until(lambda: not leftovers(cloud.state), "no upload is left")
        assert cloud.sql("SELECT name FROM images WHERE name LIKE '%imported%'") == []
        check_audit(cloud)
