"""Uploads and copies leave a reserve, and operators see the real free space."""

import shutil
import subprocess
import sys
from contextlib import suppress
from dataclasses import replace
from pathlib import Path

import pytest

from jetbridge.cli.main import run
from jetbridge.config.loader import load_settings
from jetbridge.config.settings import Settings
from jetbridge.service import ballast, operator_files
from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.moves import Guest, check_agreement, flavor, post

pytestmark = [pytest.mark.all_in_one, pytest.mark.slow]

HOSTS = (host("h1", [gpu(1)]), host("h2", [gpu(1)]))


@pytest.fixture
def full_cloud(launch):
    """A cloud whose reserve is larger than its disk."""
    return launch(fleet(*HOSTS), Settings(min_free_disk_mb=2**30))


def test_copies_without_disk_space_are_refused_before_the_guest_stops(launch):
    full_cloud = launch(fleet(*HOSTS))
    guest = Guest.boot(full_cloud, {"pci_passthrough:alias": "GPU:1"})
    full_cloud.stop()
    full_cloud.settings = replace(full_cloud.settings, min_free_disk_mb=2**30)
    full_cloud.start()
    full_cloud.events.clear()
    actions = {
        "shelve": None,
        "migrate": None,
        "resize": {"flavorRef": flavor(full_cloud, {})},
        "createImage": {"name": "x"},
    }
    for action, argument in actions.items():
        assert guest.attempt(action, argument) == "ACTIVE"
        assert "min_free_disk_mb" in guest.message, action
    assert not {"shutdown_domain", "destroy_domain", "start_domain"} & {event.what for event in full_cloud.events}
    assert full_cloud.sql("SELECT name FROM images") == [("tiny",)]
    check_agreement(full_cloud)


def test_an_upload_is_refused_and_every_view_shows_the_low_disk(full_cloud, capsys):
    image = post(full_cloud, "/image/v2/images", {"disk_format": "raw", "container_format": "bare"})["id"]
    headers = {"Content-Type": "application/octet-stream"}
    refusal = full_cloud.client.put(f"{full_cloud.url}/image/v2/images/{image}/file", content=b"x", headers=headers)
    assert refusal.status_code == 413
    assert "keeps a reserve" in refusal.text
    full_cloud.update_resources("h1")
    for arguments in (["status"], ["hosts"], ["doctor", "--host", "h1", "--json"]):
        run([*arguments, "--url", full_cloud.url])
        assert "below the reserve" in " ".join(capsys.readouterr().out.split()), arguments
    assert (
        'jetbridge_disk_free_bytes{host="h1",use="guests"}' in full_cloud.client.get(f"{full_cloud.url}/metrics").text
    )


def test_a_backup_with_images_leaves_the_reserve(full_cloud, tmp_path, capsys):
    (config := tmp_path / "jetbridge.conf").write_text(f"[jetbridge]\nmin_free_disk_mb = {2**30}\n")
    (folder := tmp_path / "backups").mkdir()
    backup = ["backup", str(folder / "b.tar.gz"), "--state-dir", str(full_cloud.state), "--config-file", str(config)]
    assert run([*backup, "--with-images"]) == 1
    assert "another file system" in " ".join(capsys.readouterr().err.split())
    assert list(folder.iterdir()) == []
    assert run(backup) == 0


def test_a_restore_leaves_the_reserve_and_needs_no_space_for_images_that_are_in_place(launch, tmp_path, capsys):
    (config := tmp_path / "jetbridge.conf").write_text("[jetbridge]\nmin_free_disk_mb = 1\n")
    cloud = launch(fleet(host("h1", [gpu(1)])), load_settings([config]).settings)
    image = cloud.image()
    cloud.stop()
    archive, state = str(tmp_path / "b.tar.gz"), ["--state-dir", str(cloud.state)]
    assert run(["backup", archive, "--with-images", *state]) == 0
    config.write_text(f"[jetbridge]\nmin_free_disk_mb = {2**30}\n")
    assert run(["restore", archive, "--yes", *state]) == 0
    (cloud.state / "images" / image).unlink()
    before = sorted(cloud.state.iterdir())
    assert run(["restore", archive, "--yes", *state]) == 1
    assert "keeps a reserve" in " ".join(capsys.readouterr().err.split())
    assert sorted(cloud.state.iterdir()) == before

    (cloud.state / operator_files.NOTE).write_text("damaged")
    assert run(["restore", archive, "--yes", *state]) == 0
    assert (cloud.state / "images" / image).exists()


def test_a_server_can_be_deleted_after_guests_have_filled_the_disk(tmp_path):
    """The service runs on a small tmpfs, in a mount namespace of its own."""
    mount = ["unshare", "-rm", "sh", "-c", 'mount -t tmpfs -o size=192m tmpfs "$0" && exec "$@"', tmp_path]
    if subprocess.run([*mount, "true"], capture_output=True).returncode:
        pytest.skip("user namespaces cannot mount a tmpfs here")
    script = f"from {__name__} import delete_on_a_full_disk as test; test({str(tmp_path)!r})"
    done = subprocess.run([*mount, sys.executable, "-c", script], capture_output=True, text=True)
    assert done.returncode == 0, done.stderr


def delete_on_a_full_disk(folder):
    with running(Path(folder), fleet(host("h1", [gpu(1)]))) as cloud:
        guest, held = Guest.boot(cloud, {"pci_passthrough:alias": "GPU:1"}), cloud.state / ballast.FILE
        cloud.until(held.exists, "the ballast")
        with suppress(OSError):
            (Path(folder) / "filler").write_bytes(bytes(shutil.disk_usage(folder).free))
        cloud.until(lambda: not held.exists(), "the ballast is freed")
        cloud.delete(guest.id)
        cloud.wait_gone(guest.id)
        assert cloud.owned_addresses(guest.id) == []
