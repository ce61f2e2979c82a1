"""Recipes go with their server, and follow its devices."""

import pytest

from jetbridge.cli.main import run
from tests.system.support.cloud import running
from tests.system.support.moves import KINDS, Guest, delete_all, every_kind, prepare
from tests.system.support.recipes import boot, codes, reports, script_of

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def shared_cloud(tmp_path_factory):
    with running(tmp_path_factory.mktemp("recipes"), every_kind()) as cloud:
        cloud.wait_hosts_reported()
        prepare(cloud)
        yield cloud


@pytest.fixture
def cloud(shared_cloud):
    yield shared_cloud
    delete_all(shared_cloud)


def has_vgpu(guest):
    return "\nhas_vgpu=yes\n" in script_of(guest)


def test_the_script_knows_whether_the_present_gpu_is_a_vgpu(cloud):
    guest = boot(cloud, "gpu-driver", KINDS["vgpu"])
    assert has_vgpu(guest)
    guest.resize(KINDS["pci"])
    assert not has_vgpu(guest)
    guest.do("revertResize")
    assert has_vgpu(guest)


@pytest.mark.parametrize(
    "actions",
    [
        ("shelve", "unshelve"),
        ("os-stop", "jetbridge:release", "os-start"),
        ("os-stop", "jetbridge:release", "jetbridge:startWithoutGpus"),
    ],
    ids="-".join,
)
def test_a_server_that_returns_reports_anew(cloud, actions):
    guest = boot(cloud, "gpu-driver", KINDS["pci"])
    reports(guest, "boot=done gpu-driver=no-packages")
    for action in actions:
        guest.do(action)
    assert "\nchosen=gpu-driver\n" in script_of(guest)
    assert "no-packages" not in codes(guest)
    reports(guest, "boot=done gpu-driver=done")
    assert codes(guest) == ["ready", "done"]


def test_an_import_has_the_recipes_of_its_export(cloud, tmp_path):
    archive = str(tmp_path / "archive.tar")
    guest = boot(cloud, "jupyter")
    guest.do("os-stop")
    assert run(["export", guest.id, archive, "--url", cloud.url]) == 0
    assert run(["import", archive, "--name", "copy", "--url", cloud.url]) == 0
    (copy,) = cloud.client.get("/servers?name=copy").json()["servers"]
    assert "\nchosen=jupyter\n" in script_of(Guest(cloud, copy["id"]))


def test_jupyter_says_why_it_cannot_open(cloud, capfd):
    guest = boot(cloud, "jupyter", name="train", networks="auto")
    command = ["jupyter", "train", "--url", cloud.url, "--", "-F", "/dev/null"]
    assert run(command) == 255
    errors = capfd.readouterr().err
    assert "A simulated guest has no shell." in errors
    assert "could not log in to train with SSH" in errors
    guest.do("os-stop")
    assert run(command) == 255
    assert "jetbridge start train" in capfd.readouterr().err
