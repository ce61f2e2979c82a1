"""`jetbridge join` on a machine whose desktop holds its GPUs."""

import json

import pytest

from jetbridge.cli.main import run
from jetbridge.config.loader import load_settings
from jetbridge.config.settings import Settings
from jetbridge.install.layout import CONFIG
from tests.system.support.cloud import fleet, host
from tests.system.support.moves import post
from tests.unit.install.used_machine import CARD, DEBIAN, DESKTOP, DISPLAY, SOUND, run_boot_script, write


@pytest.mark.slow
@pytest.mark.all_in_one
def test_join_binds_and_offers_the_card_and_a_later_bind_adds_no_alias(launch, tmp_path, capsys):
    cloud = launch(fleet(host("h1", [])), Settings(hosts_listen="127.0.0.1", hosts_port=0))
    root = write(tmp_path / "root", DEBIAN | DESKTOP)
    token = post(cloud, "/jetbridge/v1/hosts/gpu2/token", {})["token"]
    assert run(["join", token, "--bind", "--yes", "--root", str(root)]) == 0
    assert run_boot_script(root) == [CARD, SOUND]
    capsys.readouterr()

    assert run(["bind", DISPLAY, "--yes", "--root", str(root)]) == 0
    assert "jetbridge flavor generate" in capsys.readouterr().out
    settings = load_settings([root / CONFIG]).settings
    assert [json.loads(line)["address"] for line in settings.pci_device_spec] == [CARD, SOUND, DISPLAY]
    assert settings.pci_alias == ()
