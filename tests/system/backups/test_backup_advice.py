"""What `jetbridge backups` tells an admin who must choose, or who has changed a setting."""

import re

import pytest

from jetbridge.cli.shared.failures import NOT_FOUND, USAGE
from jetbridge.client.session import DEFAULT_URL, installed_service_advice
from tests.system.support.backups import nightly as nightly

pytestmark = [pytest.mark.all_in_one, pytest.mark.slow]


def test_a_restore_helps_to_choose_and_warns_of_a_name_in_use(nightly):
    first, second = nightly.boot("train", "ana"), nightly.boot("train", "admin")
    volume = nightly.volume("data", second, "admin")
    volume.detach(second).raise_for_status()
    volume.wait("available")
    nightly.set_up()
    nightly.night()

    refusal = nightly("restore", "train", code=USAGE)
    assert re.search(rf"{first.id} \(server of project \S+, last saved 20", refusal)
    assert f"{second.id} (server of project admin, last saved 20" in refusal
    assert "add --all" in nightly("restore", "monday.tar.gz", code=NOT_FOUND)
    assert "Another volume is also named 'data'" in nightly("restore", "data", "--yes")
    assert "Another volume" not in nightly("restore", volume.id, "--name", "copy")


def test_setup_shows_the_retention(nightly):
    assert "It keeps 3 daily, 4 weekly and 6 monthly backups" in nightly.set_up("--keep-daily", "3")
    assert "removes no old ones" in nightly("setup", "--no-prune")


def test_a_service_that_is_down_gets_no_advice_to_give_an_option_that_the_commands_lack(tmp_path):
    (units := tmp_path / "etc/systemd/system").mkdir(parents=True)
    (units / "jetbridge.service").touch()
    assert "--url" not in installed_service_advice(DEFAULT_URL, tmp_path)
