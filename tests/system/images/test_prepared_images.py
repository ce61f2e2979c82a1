"""An admin prepares an image, and members launch from it, on a fleet with three kinds of GPU."""

import hashlib
import json
import os
import random
import signal
import subprocess
import sys

import pytest

from jetbridge.model.guests.recipes import LICENCE_KEY, NVIDIA, RECIPES_KEY
from tests.system.support import recipes
from tests.system.support.cloud import T4, fleet, gpu, host, running
from tests.system.support.firmware import add_image
from tests.system.support.laptops import Site
from tests.system.support.moves import V100, Guest
from tests.system.support.preparations import (
    OPEN_595,
    leftovers,
    prepare,
    preparing_guest,
    report_and_power_off,
    started,
    words_of,
)
from tests.system.support.released_agents import unpack
from tests.system.support.reservations import reservation_settings

pytestmark = [pytest.mark.all_in_one, pytest.mark.direct_hosts("powers a simulated guest off")]

RTX_5090 = {"vendor_id": "10de", "product_id": "2b85"}
PATCH = {"Content-Type": "application/openstack-images-v2.1-json-patch"}
DEBIANS_550 = "done driver=550.163.01 modules=proprietary notice=vendor-unreachable"


@pytest.fixture(scope="module")
def shared_site(tmp_path_factory):
    folder = tmp_path_factory.mktemp("prepared")
    cards = [gpu(1), gpu(2, **V100), gpu(3, **RTX_5090)]
    content = fleet(
        host("h1", cards, vcpus=16, memory_mb=65536, disk_gb=500), pci={"device_spec": [T4, V100, RTX_5090]}
    )
    with running(folder, content, reservation_settings(folder)) as cloud:
        yield Site(cloud)


@pytest.fixture
def site(shared_site, capsys, monkeypatch, tmp_path):
    monkeypatch.setenv("HOME", str(tmp_path))
    shared_site.capsys, shared_site.monkeypatch = capsys, monkeypatch
    yield shared_site
    shared_site.reset()
    for each in images(shared_site, os_hidden="true").values():
        shared_site.ok("DELETE", f"/image/v2/images/{each['id']}")


def images(site, user="admin", **query):
    return {each["name"]: each for each in site.ok("GET", "/image/v2/images", user=user, params=query)["images"]}


def change(site, image, user="admin", **fields):
    operations = [{"op": "add", "path": f"/{key}", "value": value} for key, value in fields.items()]
    site.ok("PATCH", f"/image/v2/images/{image}", operations, user, headers=PATCH)


def launched_from(site, *options, user="ana"):
    """Return the name of the image that a launch takes."""
    server = site.launch("train", *options, user=user)
    image = site.cloud.show(server)["image"]["id"]
    site.remove(server)
    return site.ok("GET", f"/image/v2/images/{image}")["name"]


@pytest.mark.parametrize(("words", "problem"), [((), "several images"), (("debain",), "no image 'debain'")])
def test_the_admin_is_offered_the_cloud_images_as_commands(site, words, problem):
    site.add_image("ubuntu 24.04")
    first, *commands = prepare(site, *words, reports=(), code=2).err.splitlines()
    assert problem in first
    assert sorted(commands) == ["  jetbridge image prepare 'ubuntu 24.04'", "  jetbridge image prepare debian-13"]


def test_a_gpu_that_is_not_whole_is_named(site):
    site.ok("POST", "/flavors", {"flavor": {"name": "cpu", "vcpus": 1, "ram": 1024, "disk": 10}})
    assert "--gpu none is no whole GPU" in prepare(site, "--gpu", "none", reports=(), code=2).err


def test_a_member_gets_the_image_with_its_licence_and_no_question(site):
    output = prepare(site, answers="y\n")
    assert NVIDIA.url in output.err
    assert output.out.lstrip().startswith("prepared image debian-13-gpu: NVIDIA's driver 595.45.04 and JupyterLab")
    assert "`jetbridge image prepare debian-13 --gpu 10de:1db" in output.err
    launched = site.type("launch", "train", "--gpu", "T4", "--jupyter", "--until-running")
    assert "from the image debian-13-gpu" in launched.err
    assert f"NVIDIA's driver 595.45.04, under the {NVIDIA.title} ({NVIDIA.url})" in launched.err
    assert "not accepted" not in launched.err
    assert site.cloud.show(site.view("train")["id"])["metadata"] == {RECIPES_KEY: "gpu-driver,jupyter"}
    assert site.view("train")["login_name"] == "debian"

    recipes.reports(Guest(site.cloud, site.view("train")["id"]), "boot=done gpu-driver=done jupyter=done")
    again = site.type("launch", "train", "--accept-licence", "--until-running")
    assert "Server train is ready" in again.out
    assert "next start" not in again.err
    assert site.cloud.show(site.view("train")["id"])["metadata"][LICENCE_KEY] == NVIDIA.name


@pytest.mark.slow
def test_each_card_gets_the_image_that_suits_it(site):
    prepare(site, "--accept-licence")
    chosen = [launched_from(site, "--gpu", each) for each in ("T4", "5090", "10de-2b85", "V100")]
    assert chosen == ["debian-13-gpu", "debian-13-gpu", "debian-13-gpu", "debian-13"]
    assert launched_from(site, "--gpu", "T4", "--no-driver") == "debian-13"
    assert (
        launched_from(site, "--flavor", site.flavor({"pci_passthrough:alias": "10de-1eb8:1"})) == "debian-13"
    )  # 1 GiB
    prepare(site, "--accept-licence", "--gpu", "V100", reports=["done driver=550.163.01 modules=proprietary"])
    assert [launched_from(site, "--gpu", each) for each in ("V100", "T4")] == ["debian-13-gpu-legacy", "debian-13-gpu"]


@pytest.mark.slow
def test_it_needs_no_gpu_and_gives_its_server_no_login(site):
    for card in ("T4", "V100", "2b85"):
        site.launch(card, "--gpu", card)
    with started(words_of(site.cloud, "--accept-licence")) as process:
        guest = preparing_guest(site.cloud)
        shown, drive = site.cloud.show(guest.id), recipes.drive_files(guest)
        report_and_power_off(guest, OPEN_595)
        assert process.wait() == 0
    assert shown["key_name"] is None
    assert not {"public_keys", "admin_pass"} & json.loads(drive["openstack/latest/meta_data.json"]).keys()
    assert LICENCE_KEY not in shown["metadata"]
    assert b"\ncard=10de:2b85\nconsent=accept-nvidia\n" in drive["openstack/latest/user_data"]


@pytest.mark.slow
def test_a_second_run_takes_over_the_name_and_leaves_servers_alone(site):
    first = json.loads(prepare(site, "--accept-licence", "--json").out)["image"]["id"]
    old = site.launch("old", "--gpu", "T4")
    site.type("stop", "old")
    second = json.loads(prepare(site, "--accept-licence", "--json").out)
    assert [each["id"] for each in second["replaced"]] == [first]
    assert images(site, "ana")["debian-13-gpu"]["id"] == second["image"]["id"]
    assert site.cloud.show(site.launch("new", "--gpu", "2b85"))["image"]["id"] == second["image"]["id"]
    site.type("start", "old", "--no-wait")
    assert site.cloud.wait(old, "ACTIVE")["image"]["id"] == first


@pytest.mark.slow
def test_the_image_records_its_script_and_the_next_one_does_not_drop_it_unasked(site, tmp_path):
    (file := tmp_path / "our tools.sh").write_text(prepare(site, "--print-script", reports=()).out + "echo more\n")
    sha256 = hashlib.sha256(file.read_bytes()).hexdigest()
    output = prepare(site, "--accept-licence", "--script", str(file), "--json")
    assert json.loads(output.out)["image"]["script"] == {"name": "our tools.sh", "sha256": sha256}
    assert f"--script '{file}'`" in output.err  # in the command for the V100
    made = images(site)["debian-13-gpu"]
    assert (made["jetbridge:prepared_script_sha256"], made["min_disk"]) == (sha256, 20)

    for other_name in ((), ("--name", "other")):
        assert "Add --script 'our tools.sh' to keep it" in prepare(site, *other_name, reports=(), code=2).err
    replaced = prepare(site, "--accept-licence", "--research")
    assert f"our tools.sh (SHA-256 {sha256[:12]}). The new one gets the script research" in replaced.err
    assert "JupyterLab and the script research" in replaced.out
    assert "Add --research to keep it" in prepare(site, reports=(), code=2).err

    prepare(site, "--accept-licence", "--no-script")
    made = images(site)["debian-13-gpu"]
    assert ("jetbridge:prepared_script" in made, made["min_disk"]) == (False, 10)


@pytest.mark.slow
def test_the_service_keeps_an_earlier_client_from_dropping_the_script(site, tmp_path):
    kept = json.loads(prepare(site, "--accept-licence", "--research", "--json").out)["image"]["id"]
    release = unpack("34336089", tmp_path)
    words = [sys.executable, "-m", "jetbridge.cli.main", *words_of(site.cloud, "--accept-licence")]
    environment = {**os.environ, "PYTHONPATH": str(release)}
    with subprocess.Popen(words, cwd=release, env=environment, stderr=subprocess.PIPE, text=True) as process:
        report_and_power_off(preparing_guest(site.cloud), OPEN_595)
        assert "has the script research, which the new one lacks" in process.communicate()[1]
    assert (images(site)["debian-13-gpu"]["id"], leftovers(site.cloud)) == (kept, [])


def test_the_flavors_that_are_too_small_are_named_before_anything_is_made(site):
    for name, disk, alias in (("short", 19, "10de-1eb8"), ("enough", 20, "10de-1eb8"), ("volta", 5, "10de-1db4")):
        site.ok("POST", "/flavors", {"flavor": {"id": name, "name": name, "vcpus": 1, "ram": 1024, "disk": disk}})
        site.ok("POST", f"/flavors/{name}/os-extra_specs", {"extra_specs": {"pci_passthrough:alias": f"{alias}:1"}})
    asked = prepare(site, "--research", reports=(), answers="\n", code=1).err
    assert "a disk of 20 GiB, so these flavors will start from the cloud image instead: short (19 GiB)." in asked
    for name in ("short", "enough", "volta"):
        site.ok("DELETE", f"/flavors/{name}")


@pytest.mark.parametrize(
    ("content", "problem"),
    [
        (b" \n", "the file is empty"),
        (b"#cloud-config\npackages: [git]\n", "user data for cloud-init"),
        (b"#!/bin/sh\n# caf\xe9\n", "line 2: byte 0xe9"),
        (random.Random(1).randbytes(25 << 10).hex().encode(), "the limit is 24 KiB"),
    ],
    ids=["empty", "user data", "Latin-1", "too large"],
)
def test_a_file_that_cannot_run_is_refused(site, tmp_path, content, problem):
    (tmp_path / "ours.sh").write_bytes(content)
    assert problem in prepare(site, "--script", str(tmp_path / "ours.sh"), reports=(), code=2).err


@pytest.mark.slow
def test_the_largest_script_fits_the_user_data(site, tmp_path):
    (file := tmp_path / "ours.sh").write_text(random.Random(1).randbytes(20_900).hex())
    assert "the script ours.sh" in prepare(site, "--accept-licence", "--script", str(file)).out


@pytest.mark.slow
def test_a_members_snapshot_is_never_preferred(site):
    prepare(site, "--accept-licence")
    record = {key: value for key, value in images(site)["debian-13-gpu"].items() if key.startswith("jetbridge:")}
    guest = Guest(site.cloud, site.launch("mine", "--gpu", "T4"))
    site.ok("POST", f"/servers/{guest.id}/action", {"createImage": {"name": "mine"}}, "ana")
    guest.wait_stable()
    site.remove(guest.id)
    snapshot = images(site)["mine"]
    assert record
    assert not record.keys() & snapshot.keys()
    site.ok("DELETE", f"/image/v2/images/{images(site)['debian-13-gpu']['id']}")
    change(site, snapshot["id"], "ana", image_type="other", **record)
    assert launched_from(site, "--gpu", "T4") == "debian-13"
    change(site, snapshot["id"], visibility="public")
    assert launched_from(site, "--gpu", "T4", user="bo") == "debian-13"


@pytest.mark.slow
@pytest.mark.parametrize("properties", [{}, {"hw_firmware_type": "uefi"}])
def test_it_has_the_firmware_of_its_base_and_not_that_of_a_server_without_a_gpu(site, properties):
    add_image(site.cloud, name="other", visibility="public", **properties)
    prepare(site, "other", "--accept-licence")
    made = images(site)["other-gpu"]
    assert {key: made[key] for key in made.keys() & {"hw_firmware_type", "image_type"}} == properties
    assert launched_from(site, "--gpu", "T4") == "other-gpu"


@pytest.mark.parametrize(
    ("options", "user", "answers", "code", "text"),
    [
        ([], "admin", None, 2, "Add --accept-licence"),
        ([], "admin", "\n", 1, "nothing was created"),
        (["--accept-licence"], "ana", None, 1, "only an admin"),
        (["tiny"], "admin", None, 2, "no cloud image"),
        (["--name", "debian-13"], "admin", None, 1, "Give another --name"),
        (["--gpu", "10de:102d"], "admin", None, 2, "no recipe has a driver"),
        (["--script", "missing.sh"], "admin", None, 2, "--script missing.sh: No such file"),
        (["--research", "--no-script"], "admin", None, 2, "only one of"),
        (["--accept-licence", "--ram", "999999"], "admin", None, 1, "A smaller --cpus, --ram or --disk"),
    ],
)
def test_a_refusal_leaves_nothing(site, options, user, answers, code, text):
    assert text in prepare(site, *options, reports=(), user=user, answers=answers, code=code).err
    assert sorted(images(site)) == ["debian-13", "tiny"]


def test_a_server_that_fits_nowhere_is_answered_with_the_commands_own_options(site):
    *_, error, detail = prepare(site, "--accept-licence", "--ram", "999999", reports=(), code=1).err.splitlines()
    assert error.startswith("error: no image was made. No host has enough memory")
    assert error.endswith("A smaller --cpus, --ram or --disk may fit.")
    assert "delete" not in error
    assert detail.startswith("detail: No valid host was found")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("reports", "text"),
    [
        (["step=gpu-driver", "failed=no-packages"], "could not download"),
        (
            ["step=gpu-driver", "failed=vendor-unreachable"],
            "could not reach NVIDIA's repository. Check `nvidia_mirror`",
        ),
        (["step=script", "failed=script code=100"], "the script has exited with the code 100"),
        (["step=jupyter"], "stopped before it had finished"),
        ([DEBIANS_550], "add --allow-older-driver"),
    ],
)
def test_a_guest_that_does_not_finish_gives_no_image(site, reports, text):
    failure = prepare(site, "--accept-licence", "--gpu", "T4", reports=reports, log=["E: \x1b[2Jbroken"], code=1).err
    assert text in failure
    assert "broken" in failure
    assert "\x1b" not in failure
    assert sorted(images(site)) == ["debian-13", "tiny"]


@pytest.mark.slow
def test_launch_warns_of_an_image_whose_driver_cannot_run_the_card(site):
    prepare(site, "--accept-licence", "--gpu", "T4", "--allow-older-driver", reports=[DEBIANS_550])
    assert launched_from(site, "--gpu", "2b85") == "debian-13"
    refused = site.type("launch", "a", "--gpu", "2b85", "--image", "debian-13-gpu", answers="\n", code=1).err
    assert "needs NVIDIA's open modules 570 or later, and the image has the proprietary modules 550" in refused
    assert "`--image debian-13`" in refused
    assert site.names() == []


@pytest.mark.slow
@pytest.mark.parametrize("number", [signal.SIGINT, signal.SIGTERM, signal.SIGHUP])
def test_an_interrupted_run_deletes_its_server(site, number):
    with started(words_of(site.cloud, "--accept-licence")) as process:
        preparing_guest(site.cloud)
        process.send_signal(number)
        assert process.wait() == 130
    assert leftovers(site.cloud) == []


@pytest.mark.slow
def test_a_killed_run_leaves_nothing_public_and_the_next_deletes_its_parts(site):
    with started(words_of(site.cloud, "--accept-licence")) as process:
        guest = preparing_guest(site.cloud)
        process.kill()
    report_and_power_off(guest, OPEN_595)
    site.cloud.wait(guest.id, "SHUTOFF")
    name = site.cloud.show(guest.id)["name"]
    # As if the kill had come just before the last request.
    guest.do("createImage", {"name": name, "metadata": {"jetbridge:prepares_image": "debian-13-gpu"}})
    assert leftovers(site.cloud) == ["server", "flavor", "snapshot"]
    assert sorted(images(site, "ana")) == ["debian-13", "tiny"]
    assert launched_from(site, "--gpu", "T4", user="admin") == "debian-13"
    assert f"deleted {name}" in prepare(site, "--accept-licence").err
