"""A create request names recipes, the config drive carries them, and the server shows what the guest reports."""

import base64

import pytest

from jetbridge.cli.main import run
from jetbridge.image.store import TINY_ID
from jetbridge.model.guests.recipes import LICENCE_KEY, RECIPES_KEY
from tests.system.support.cloud import running
from tests.system.support.moves import delete_all, flavor
from tests.system.support.recipes import boot, codes, drive_files, reports, script_of, view
from tests.system.support.volumes import GPU, hosts

BOTH = "gpu-driver,jupyter"
DONE = "boot=done gpu-driver=done jupyter=done login=ana"


@pytest.fixture(scope="module")
def shared_cloud(tmp_path_factory):
    with running(tmp_path_factory.mktemp("recipes"), hosts()) as cloud:
        cloud.wait_hosts_reported()
        yield cloud


@pytest.fixture
def cloud(shared_cloud):
    yield shared_cloud
    delete_all(shared_cloud)


def test_the_server_follows_its_recipes_to_ready(cloud):
    guest = boot(cloud, BOTH, GPU)
    reports(guest, "boot=waiting gpu-driver=waiting jupyter=waiting")
    assert codes(guest) == ["starting", "waiting", "waiting"]
    reports(guest, "boot=done gpu-driver=running jupyter=waiting login=ana")
    assert codes(guest) == ["installing", "running", "waiting"]
    reports(guest, DONE)
    assert codes(guest) == ["ready", "done", "done"]
    guest.do("os-stop")
    assert codes(guest) == ["off", "done", "done"]
    guest.do("os-start")
    assert "done" not in codes(guest)


def test_the_user_data_is_passed_on_unchanged(cloud):
    data = b"\x1f\x8b compressed user data"
    files = drive_files(boot(cloud, BOTH, user_data=base64.b64encode(data).decode()))
    assert files["openstack/latest/user_data"] == data
    assert b"recipes.sh" in files["jetbridge/login.sh"]
    assert b"jetbridge/login.sh" in files["openstack/latest/vendor_data.json"]


def test_the_licence_is_accepted_only_by_its_property(cloud):
    assert "\naccepts_nvidia=''\n" in script_of(boot(cloud, "gpu-driver"))
    assert "\naccepts_nvidia=yes\n" in script_of(boot(cloud, "gpu-driver", properties={LICENCE_KEY: "nvidia"}))


def test_a_failed_recipe_shows_its_next_step_until_it_has_run_again(cloud, capsys):
    guest = boot(cloud, BOTH, GPU, name="train")
    reports(guest, "boot=done gpu-driver=driver-too-old jupyter=no-packages")
    assert codes(guest) == ["failed", "driver-too-old", "no-packages"]
    for command in (["servers"], ["explain", "train"]):
        assert run([*command, "--url", cloud.url]) == 0
        printed = " ".join("".join(capsys.readouterr()).split())
        assert "is too old for this GPU" in printed
        assert "`jetbridge ssh train -- sudo sh /run/jetbridge-recipes jupyter`" in printed
    reports(guest, DONE)
    assert codes(guest) == ["ready", "done", "done"]


def test_a_guest_without_cloud_init_is_not_waited_for(cloud):
    guest = boot(cloud, "jupyter")
    cloud.update_resources(guest.host)
    assert codes(guest) == ["unknown", "recipes-not-run"]


def test_a_changed_property_applies_at_the_next_start(cloud):
    guest = boot(cloud, None)
    assert codes(guest) == ["unknown"]
    path = f"/servers/{guest.id}/metadata"
    assert cloud.client.post(path, json={"metadata": {RECIPES_KEY: "jupyter"}}).is_success
    assert codes(guest) == ["unknown", "next-start"]
    guest.do("reboot", {"type": "SOFT"})
    assert "\nchosen=jupyter\n" in script_of(guest)
    assert "disk.config" in guest.xml
    assert cloud.client.delete(f"{path}/{RECIPES_KEY}").is_success
    guest.do("reboot", {"type": "HARD"})
    assert script_of(guest) == ""
    assert cloud.sql("SELECT uuid FROM instances WHERE recipe_report IS NOT NULL AND deleted = 0") == []


@pytest.mark.parametrize(
    "actions", [[("rebuild", {"imageRef": TINY_ID})], [("migrate", None), ("confirmResize", None)]]
)
def test_the_recipes_run_again_on_a_new_disk_or_host(cloud, actions):
    guest = boot(cloud, BOTH, GPU)
    reports(guest, "boot=done gpu-driver=licence-needed jupyter=done")
    for action in actions:
        guest.do(*action)
    assert "\nchosen='gpu-driver jupyter'\n" in script_of(guest)
    assert "licence-needed" not in codes(guest)
    reports(guest, DONE)
    assert view(guest)["readiness"]["state"] == "ready"


def test_a_rescue_system_runs_no_recipes(cloud):
    guest = boot(cloud, BOTH)
    guest.do("rescue", {})
    assert view(guest)["readiness"]["code"] == "rescued"
    assert guest.disk.parent.name == "rescue"
    assert script_of(guest) == ""


@pytest.mark.parametrize(
    ("metadata", "advice"),
    [
        ({RECIPES_KEY: "cuda"}, "gpu-driver,jupyter"),
        ({RECIPES_KEY: "none,jupyter"}, "or give none"),
        ({RECIPES_KEY: ""}, "or give none"),
        ({LICENCE_KEY: "true"}, "Give nvidia"),
        ({"jetbridge:accept_license": "nvidia"}, f"Did you mean {LICENCE_KEY}?"),
        ({"jetbridge:recipe": "jupyter"}, f"Did you mean {RECIPES_KEY}?"),
    ],
)
def test_a_property_without_effect_is_refused(cloud, metadata, advice):
    body = {"name": "vm", "imageRef": TINY_ID, "flavorRef": flavor(cloud, {}), "networks": "none", "metadata": metadata}
    response = cloud.client.post("/servers", json={"server": body})
    assert response.status_code == 400
    assert advice in response.text


def test_forms_get_the_recipes_with_their_licences(cloud):
    driver, jupyter = cloud.client.get(f"{cloud.url}/jetbridge/v1/recipes").json()["recipes"]
    assert (driver["name"], driver["default_with_gpu"], driver["licence"]["name"]) == ("gpu-driver", True, "nvidia")
    assert (jupyter["name"], jupyter["default_with_gpu"], jupyter["licence"]) == ("jupyter", False, None)


@pytest.mark.slow
def test_the_login_name_comes_from_the_best_source(cloud):
    guest = boot(cloud, "none", imageRef=TINY_ID)

    def change_image(image, **fields):
        patch = [{"op": "add", "path": f"/{name}", "value": value} for name, value in fields.items()]
        headers = {"Content-Type": "application/openstack-images-v2.1-json-patch"}
        assert cloud.client.patch(f"{cloud.url}/image/v2/images/{image}", json=patch, headers=headers).is_success

    assert view(guest)["login_name"] is None
    guest.do("createImage", {"name": "noble-server-cloudimg"})
    first = cloud.image()
    second = boot(cloud, None, imageRef=first)
    assert view(second)["login_name"] == "ubuntu"
    second.do("createImage", {"name": "my debian-style work"})
    (snapshot,) = cloud.client.get(f"{cloud.url}/image/v2/images?name=my debian-style work").json()["images"]
    third = boot(cloud, "none", imageRef=snapshot["id"])
    assert view(third)["login_name"] == "ubuntu"
    change_image(first, os_admin_user="admin")
    assert view(third)["login_name"] == "admin"
    reports(third, "boot=done login=ada")
    third.do("reboot", {"type": "HARD"})
    assert view(third)["login_name"] == "ada"
