"""``jetbridge export`` and ``jetbridge import`` on simulated hosts. Real disks are tested in tests/guest."""

import gzip
import json
import socket
import stat
import tarfile
from datetime import timedelta

import pytest

from jetbridge.cli.main import run as jetbridge
from jetbridge.conductor import orphans
from jetbridge.db.clock import utcnow
from jetbridge.image.snapshots import Snapshots
from jetbridge.virt.simulated.disks import read_data, write_data
from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.guest_state import EPHEMERAL, TPM, boot_uefi, firmware_state
from tests.system.support.moves import Guest, flavor
from tests.system.support.teams import Teams, with_users
from tests.system.support.transfers import more_than_the_sockets_hold
from tests.system.support.volumes import Volume, boot, new
from tests.unit.archives import ROOT, export_bytes

pytestmark = pytest.mark.all_in_one
GPU = {"pci_passthrough:alias": "GPU:1"}
IMPORTS = "/jetbridge/v1/imports"


@pytest.fixture(scope="module")
def teams(tmp_path_factory):
    folder = tmp_path_factory.mktemp("state")
    with running(folder, fleet(host("h1", [gpu(1), gpu(2)])), with_users(folder)) as cloud:
        yield Teams(cloud)


@pytest.fixture
def cloud(teams):
    yield teams.cloud
    teams.delete_all()
    teams.cloud.erase_deleted()
    assert_nothing_is_left(teams.cloud)


@pytest.fixture
def run(cloud, capsys, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)

    def command(*words, user="admin", code=0):
        result = jetbridge([*words, "--url", cloud.url, "--user", user, "--password", "secret"])
        out, err = capsys.readouterr()
        assert result == code, err
        return json.loads(out) if "--json" in words and not code else out + err

    return command


def delete_orphaned_images(cloud, running_since=None):
    images = cloud.service.images
    orphans.delete_images(images.database, Snapshots(cloud.settings, images), running_since)


def assert_nothing_is_left(cloud):
    delete_orphaned_images(cloud)
    assert cloud.sql("SELECT name FROM images WHERE name LIKE '%imported%'") == []
    assert cloud.sql("SELECT * FROM imported_images") == cloud.sql("SELECT name FROM shelved_firmware") == []
    assert [*cloud.state.glob("images/*.uploading"), *cloud.state.glob("sim/*/guests/*/.staging-*")] == []


@pytest.mark.parametrize("stopped", [False, True])
def test_an_import_has_the_disks_firmware_state_and_description_of_the_export(cloud, run, tmp_path, stopped):
    guest = boot_uefi(cloud, {**TPM, **GPU}, **EPHEMERAL)
    cloud.client.put(f"/servers/{guest.id}/metadata", json={"metadata": {"job": "train"}})
    guest.write("results")
    write_data(guest.disk.with_name("ephemeral.qcow2"), "scratch")
    if stopped:
        guest.do("os-stop")
    assert "passed-through devices" in run("export", guest.id, "vm.tar")
    assert (guest.wait_stable(), guest.read()) == ("SHUTOFF" if stopped else "ACTIVE", "results")
    assert stat.S_IMODE((tmp_path / "vm.tar").stat().st_mode) == 0o600
    with tarfile.open(tmp_path / "vm.tar") as tar:
        assert tar.getnames()[1:-1] == ["root.raw", "ephemeral.raw", "nvram.fd", "tpm.saved"]

    other = flavor(cloud, GPU, **EPHEMERAL)  # it has no TPM of its own
    copy = Guest(cloud, run("import", "vm.tar", "--flavor", other, "--json", user="ana")["id"])
    assert (copy.wait_stable(), copy.read(), firmware_state(copy), len(copy.devices)) == (
        "ACTIVE",
        "results",
        firmware_state(guest),
        1,
    )
    assert read_data(copy.disk.with_name("ephemeral.qcow2")) == "scratch"
    assert cloud.show(copy.id)["metadata"] == {"job": "train"}
    delete_orphaned_images(cloud)
    assert cloud.sql("SELECT id FROM images WHERE name LIKE '%imported%'") == [(cloud.show(copy.id)["image"]["id"],)]
    assert cloud.sql("SELECT name FROM shelved_firmware") == []
    assert cloud.client.get(f"{cloud.url}/jetbridge/v1/audit").json()["findings"] == []


def test_a_damaged_or_truncated_file_leaves_nothing_behind(cloud, run, tmp_path):
    guest = boot_uefi(cloud, **EPHEMERAL)
    guest.write("results")
    run("export", guest.id, "vm.tar")
    whole = (tmp_path / "vm.tar").read_bytes()
    for data, reason in (
        (whole.replace(b"results", b"Results"), "checksum of root.raw does not match"),
        (whole[:-2000], "truncated"),
        (b"", "not a server export. It is empty"),
        (gzip.compress(whole), "`zcat FILE | jetbridge import -`"),
        (b"QFI\xfb" + bytes(600), "`jetbridge image add`"),
    ):
        (tmp_path / "bad.tar").write_bytes(data)
        assert reason in run("import", "bad.tar", code=1)
        assert cloud.sql("SELECT count(*) FROM instances WHERE deleted = 0") == [(1,)]
        assert cloud.sql("SELECT name FROM images WHERE name LIKE '%imported%'") == []


def test_an_existing_file_is_replaced_only_by_a_complete_export(cloud, run, tmp_path):
    guest = Guest.boot(cloud, {})
    (tmp_path / "vm.tar").write_text("monday")
    assert "--force" in run("export", guest.id, "vm.tar", code=2)
    assert "could not be found" in run("export", guest.id, "vm.tar", "--force", user="bo", code=3)
    assert [each.read_text() for each in tmp_path.iterdir()] == ["monday"]
    run("export", guest.id, "vm.tar", "--force")
    assert tarfile.is_tarfile(tmp_path / "vm.tar")


@pytest.mark.slow
def test_a_stopped_server_cannot_start_during_its_download_but_can_after_an_aborted_download(cloud, teams):
    guest = Guest.boot(cloud, {})
    guest.write(more_than_the_sockets_hold())
    guest.do("os-stop")
    path = f"/jetbridge/v1/servers/{guest.id}/exports"
    path += f"/{teams.ok('POST', path, {})['export']['id']}"
    cloud.until(lambda: teams.ok("GET", path)["export"]["state"] == "ready", "the export is ready")
    with cloud.client.stream("GET", f"{cloud.url}{path}/file") as response:
        assert response.status_code == 200
        assert teams.send("POST", f"/servers/{guest.id}/action", {"os-start": None}).status_code == 409
        assert "downloaded already" in teams.send("GET", f"{path}/file").text
    assert guest.wait_stable() == "SHUTOFF"
    assert "the download ended early" in teams.ok("GET", path)["export"]["error"]
    assert guest.do("os-start") == "ACTIVE"


def test_an_import_is_refused_before_the_upload_if_it_cannot_succeed(cloud, teams, run):
    guest = Guest.boot(cloud, GPU, disk=5)
    run("export", guest.id, "vm.tar")
    private = flavor(cloud, {}, disk=5, **{"os-flavor-access:is_public": False})
    assert "could not be found" in run("import", "vm.tar", "--flavor", private, user="ana", code=3)
    assert "root disk needs 5 GiB" in run("import", "vm.tar", "--flavor", flavor(cloud, {}, disk=1), code=1)
    assert "No single network is named lan" in run("import", "vm.tar", "--network", "lan", code=3)
    assert "not a key pair" in run("import", "vm.tar", "--key-name", "mine", code=1)
    teams.limit(instances=0)
    assert "quota exceeded" in run("import", "vm.tar", user="ana", code=1)
    teams.limit(instances=-1)
    assert "is running" in run("import", "vm.tar", "--name", "second", user="ana")
    assert "does not fit now" in run("import", "vm.tar", user="ana", code=1)


@pytest.mark.parametrize(
    ("fields", "reason"),
    [
        ({"name": "a\x00b"}, "name"),
        ({"tags": ("a/b",)}, "tags"),
        ({"properties": {"hw_disk_bus": "floppy"}}, "hw_disk_bus"),
    ],
)
def test_the_manifest_is_checked_like_a_request(cloud, teams, fields, reason):
    response = teams.send(
        "POST", f"{IMPORTS}?flavor={flavor(cloud, {})}", content=export_bytes(ROOT, **fields), user="ana"
    )
    assert (response.status_code, reason in response.text) == (400, True), response.text


def test_the_manifest_cannot_name_other_images_or_publish_its_own(cloud, teams):
    data = export_bytes(
        ROOT, properties={"kernel_id": teams.image, "visibility": "public", "owner": "x", "os_type": "linux"}
    )
    server = teams.ok("POST", f"{IMPORTS}?flavor={flavor(cloud, {})}", content=data, user="ana")["import"]["id"]
    image = teams.ok("GET", f"/image/v2/images/{cloud.wait(server, 'ACTIVE')['image']['id']}", user="ana")
    assert image["visibility"] == "private"
    assert image["os_type"] == "linux"
    assert "kernel_id" not in image


def test_a_stalled_upload_is_cleaned_up_by_the_conductor(cloud):
    data = export_bytes(({"name": "root.raw", "role": "root"}, bytes(16 << 20)))
    head = f"POST {IMPORTS}?flavor={flavor(cloud, {})} HTTP/1.1\r\nHost: localhost\r\nContent-Length: {len(data)}\r\n"
    with socket.create_connection(("127.0.0.1", cloud.client.base_url.port)) as client:
        client.sendall(f"{head}Authorization: Basic YW5hOnNlY3JldA==\r\n\r\n".encode() + data[: 8 << 20])
        cloud.until(lambda: cloud.sql("SELECT id FROM images WHERE status = 'saving'"), "the upload has begun")
        long_ago = utcnow() - timedelta(hours=1)
        cloud.execute_sql("UPDATE imported_images SET heartbeat = :time", time=str(long_ago))
        delete_orphaned_images(cloud, running_since=utcnow())
        assert cloud.sql("SELECT count(*) FROM imported_images") == [(1,)]
        delete_orphaned_images(cloud, running_since=long_ago)
        assert cloud.sql("SELECT name FROM images WHERE name LIKE '%imported%'") == []
    cloud.until(lambda: not list(cloud.state.glob("images/*.uploading")), "the partial file is gone")


@pytest.mark.parametrize("stopped", [False, True])
def test_volumes_are_exported_on_request_and_otherwise_named(cloud, run, stopped):
    guest = Guest.boot(cloud, {})
    volume = Volume.create(cloud, name="results")
    volume.attach(guest).raise_for_status()
    volume.write("weights")
    if stopped:
        guest.do("os-stop")
    assert "the volume results (add --volumes)" in run("export", guest.id, "without.tar")
    assert "the volume" not in run("export", guest.id, "vm.tar", "--volumes")
    copy = Guest(cloud, run("import", "vm.tar", "--json")["id"])
    (restored,) = Volume.of(copy)
    assert (restored.id != volume.id, restored.read_in(copy)) == (True, "weights")
    assert cloud.client.get(restored.url).json()["volume"]["name"] == "results"


def test_an_import_warns_of_names_that_its_project_uses_already(cloud, run):
    guest = Guest.boot(cloud, {})
    Volume.create(cloud, name="scores").attach(guest).raise_for_status()
    run("export", guest.id, "vm.tar", "--volumes")
    assert run("import", "vm.tar", "--json", user="bo")["warnings"] == []
    again = run("import", "vm.tar", user="bo")
    assert "Another server is also named" in again
    assert "Another volume is also named 'scores'" in again


def test_a_server_that_boots_from_a_volume_needs_its_volumes(cloud, teams, run):
    guest = boot(cloud, new("image", uuid=cloud.image(), boot_index=0, delete_on_termination=True), image=False)
    Volume.of(guest)[0].write("system")
    assert "Export it with --volumes" in run("export", guest.id, "vm.tar", code=1)
    run("export", guest.id, "vm.tar", "--volumes")
    copy = Guest(cloud, run("import", "vm.tar", "--json")["id"])
    assert (cloud.show(copy.id)["image"], Volume.of(copy)[0].read_in(copy)) == ("", "system")


def test_a_released_server_is_exported_without_taking_its_gpu(cloud, run):
    guest = boot_uefi(cloud, {**TPM, **GPU, "jetbridge:release_on_stop": "true"})
    before = firmware_state(guest)
    guest.do("os-stop")
    assert "passed-through devices" in run("export", guest.id, "vm.tar")
    assert (guest.wait_stable(), cloud.owned_addresses(guest.id)) == ("SHUTOFF", [])
    assert firmware_state(Guest(cloud, run("import", "vm.tar", "--json")["id"])) == before
    assert guest.do("os-start") == "ACTIVE"
