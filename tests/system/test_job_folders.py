"""`run --copy` and `launch --copy` with simulated guests, whose drives show what would arrive."""

import base64
import io
import json
import logging
import random
import tarfile

import pytest

from jetbridge import limits
from jetbridge.db.tables import metadata
from jetbridge.model.job_folder import JobFolder
from jetbridge.virt.in_guest.recipe_script import job_on
from tests.system import recipes
from tests.system.cloud import SEPARATE, fleet, gpu, host, running
from tests.system.conftest import on_every_database
from tests.system.jobs import Jobs, folder_on_drive, job_path, print_result, stored_folders
from tests.system.laptops import Site
from tests.system.moves import Guest
from tests.system.queues import gpus
from tests.system.reservations import reservation_settings
from tests.system.turns import ONE_MACHINE

ONE_GPU = fleet(host("h1", [gpu(1)]))


@pytest.fixture(scope="module")
def shared_site(tmp_path_factory):
    folder = tmp_path_factory.mktemp("folders")
    with running(folder, ONE_MACHINE, reservation_settings(folder)) as cloud:
        yield Site(cloud)


@pytest.fixture
def site(shared_site, capsys, monkeypatch, tmp_path):
    """The current folder is a member's project."""
    monkeypatch.setenv("HOME", str(tmp_path))
    (tmp_path / "my code").mkdir()
    monkeypatch.chdir(tmp_path / "my code")
    edit("first")
    shared_site.capsys, shared_site.monkeypatch = capsys, monkeypatch
    yield shared_site
    shared_site.reset()


def edit(text):
    with open("train.py", "w") as file:
        file.write(text)


def files_of(folder):
    with tarfile.open(fileobj=io.BytesIO(base64.b64decode(folder.archive))) as archive:
        return {f"{folder.name}/{each.name}": archive.extractfile(each).read() for each in archive}


def job(site):
    return json.loads(site.type("logs", "train", "--json").out)


def delivered(site):
    site.cloud.until(lambda: job(site)["state"] == "running", "the job runs")
    return folder_on_drive(site.cloud, site.view("train")["id"])


def test_the_files_of_a_launch_are_private_and_leave_with_the_jobs_end(site, caplog):
    caplog.set_level(logging.DEBUG, "jetbridge")
    assert "1 file for the job" in "".join(site.type("launch", "train", "--copy", ".", "--", "sleep", "infinity"))
    folder, server = delivered(site), site.view("train")["id"]
    assert files_of(folder) == {"my code/train.py": b"first"}
    assert job(site)["folder"]["name"] == "my code"

    def tables_with_files():
        return [name for name in metadata.tables if folder.archive in repr(site.cloud.sql(f"SELECT * FROM {name}"))]

    assert tables_with_files() == ["job_folders"]
    shown = repr([site.ok("GET", f"/jetbridge/v1/servers/{server}{path}") for path in ("", "/journey", "/xml")])
    assert "my code" not in shown + caplog.text
    assert folder.archive[16:48] not in shown + caplog.text + repr(job(site))

    guest = Guest(site.cloud, server)
    print_result(guest.disk.with_name("console.log"), job(site)["id"], "exited 0")
    site.type("logs", "train", "--wait")
    assert (tables_with_files(), job(site)["folder"]) == ([], None)
    assert folder.archive not in recipes.script_of(guest)


def test_a_queued_job_has_the_files_of_its_last_submission(site):
    other = site.launch("other", user="bo")
    launch = ("launch", "train", "--copy", ".", "--", "sleep", "infinity")
    site.type(*launch)
    assert "has this job already" in site.type(*launch).err
    edit("second")
    assert "with other files" in site.type(*launch, code=1).err
    site.type("run", "train", "--replace", "--", "true")
    assert stored_folders(site.cloud) == 0
    site.type("run", "train", "--replace", "--copy", ".", "--", "sleep", "infinity")
    edit("after the submission")
    site.remove(other)
    assert files_of(delivered(site)) == {"my code/train.py": b"second"}


@pytest.mark.slow
def test_a_refusal_a_cancellation_and_a_deletion_leave_no_files(site):
    assert "needs a job" in site.type("launch", "train", "--copy", ".", code=2).err
    site.type("launch", "train", "--wait", "--", "true")
    site.launch("other", user="bo")
    site.type("run", "train", "--copy", ".", "--queue", "0", "--", "true", code=1)
    assert stored_folders(site.cloud) == 0
    for ending in (["stop", "train"], ["delete", "train", "--yes"]):
        site.type("run", "train", "--copy", ".", "--", "true")
        assert stored_folders(site.cloud) == 1
        site.type(*ending)
        assert stored_folders(site.cloud) == 0


def noise(size):
    """Return a folder that only a guest could tell from a real one."""
    return JobFolder("é" * 127, base64.b64encode(b"\x1f\x8b" + random.Random(0).randbytes(size - 2)).decode())


def test_only_a_folder_may_exceed_the_usual_size_of_a_body(site):
    server, padding = site.run(site.flavors["gpu.GPU"], "ana"), " " * limits.BODY_BYTES.maximum
    large, small = vars(noise(limits.BODY_BYTES.maximum)), vars(noise(2))

    def post(path, query="?with_folder=true", **body):
        return site.send("POST", path + query, {"command": ["true"], **body}, "ana")

    assert post(job_path(server), folder=large).status_code == 409  # it runs
    assert post(job_path(server), "", folder=large).status_code == 413
    assert post(f"/servers/{server}/action", folder=large).status_code == 413
    new = {"server": {"name": "s", "flavorRef": "1"}}
    for path, body in ((job_path(server), {"command": ["true"], "folder": small}), ("/servers", new)):
        padded = {"content": json.dumps(body) + padding, "headers": {"Content-Type": "application/json"}}
        assert site.send("POST", f"{path}?with_folder=true", **padded, user="ana").status_code == 413
    for wrong in ({"name": ".."}, {"name": "a/b"}, {"name": "a\n"}, {"archive": "AAAA"}, {"archive": "H4s=\nH4s="}):
        assert f"folder.{next(iter(wrong))}" in post(job_path(server), folder=small | wrong).text
    assert "at most 8388608" in post(job_path(server), folder=vars(noise(limits.JOB_FOLDER.maximum + 1))).text


def deliver_the_largest_folder(site, **where):
    """It reaches a stopped server through its drive, and a running one through the script for SSH."""
    folder = noise(limits.JOB_FOLDER.maximum)
    server = site.stopped(site.flavor(gpus(1)), **where)
    site.submit_with(folder, server, "sleep", "infinity").raise_for_status()
    site.cloud.until(lambda: site.job(server)["state"] == "running", "the job runs")
    assert folder_on_drive(site.cloud, server) == folder
    site.act(server, "os-stop")
    assert (site.outcome(server), stored_folders(site.cloud)) == (("interrupted", "cancelled"), 0)

    Guest(site.cloud, server).do("os-start")
    script = site.submit_with(folder, server, "true", through_ssh=True).json()["script"]
    assert job_on(script.encode()).folder == folder


@pytest.mark.slow
@pytest.mark.all_in_one
@on_every_database
def test_the_largest_folder_fits_each_database(launch):
    deliver_the_largest_folder(Jobs(launch(ONE_GPU)))


@pytest.mark.parametrize("deployment", [SEPARATE], indirect=True)
def test_the_largest_folder_fits_the_brokers_messages(launch):
    deliver_the_largest_folder(Jobs(launch(ONE_GPU)))
