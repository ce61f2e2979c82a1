"""Exports and imports at awkward moments, and with text from an untrusted manifest."""

import pytest

from jetbridge.cli.main import run as jetbridge
from tests.system.support.moves import Guest, flavor
from tests.system.support.volumes import Volume, hosts
from tests.unit.archives import FLAVOR, ROOT, export_bytes

pytestmark = pytest.mark.all_in_one
CLEAR_SCREEN = "\x1b[2J"


@pytest.fixture
def cloud(launch, tmp_path, monkeypatch):
    started = launch(hosts())
    monkeypatch.chdir(tmp_path)
    return started


def run(cloud, *words):
    return jetbridge([*words, "--url", cloud.url])


def test_a_volume_that_grew_after_the_request_is_imported_with_its_new_size(cloud):
    guest = Guest.boot(cloud, {})
    volume = Volume.attached_with_marker(guest)
    guest.do("os-stop")
    cloud.hypervisor("h1").volumes.grow(volume.id, 2)  # an extend records the size afterwards
    assert run(cloud, "export", guest.id, "vm.tar", "--volumes") == run(cloud, "import", "vm.tar") == 0
    assert cloud.sql(f"SELECT size_gb FROM volumes WHERE id != '{volume.id}'") == [(2,)]


def test_an_import_that_cannot_start_says_that_its_volumes_are_left(cloud, capsys):
    guest = Guest.boot(cloud, {})
    Volume.attached_with_marker(guest)
    assert run(cloud, "export", guest.id, "vm.tar", "--volumes") == 0
    cloud.reload(hosts(fail={"start_domain": {"error": "injected"}}))
    [other] = cloud.client.get("/os-services?host=h2").json()["services"]
    cloud.client.put(f"/os-services/{other['id']}", json={"status": "disabled"}).raise_for_status()
    assert run(cloud, "import", "vm.tar") == 1
    assert "`openstack volume list`" in capsys.readouterr().err


def test_a_manifest_cannot_send_control_characters_to_the_terminal(cloud, tmp_path, capsys):
    unknown = FLAVOR.model_copy(update={"name": "unknown", "extra_specs": {"key": CLEAR_SCREEN}})
    (tmp_path / "vm.tar").write_bytes(export_bytes(ROOT, flavor=unknown, left_out=(CLEAR_SCREEN,)))
    assert run(cloud, "import", "vm.tar") == 1
    assert run(cloud, "import", "vm.tar", "--flavor", flavor(cloud, {})) == 0
    shown = capsys.readouterr().err
    assert "key=" in shown
    assert "Not in the export" in shown
    assert CLEAR_SCREEN not in shown
