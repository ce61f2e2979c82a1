"""A new key or password is offered on the config drive, and counts once the guest has confirmed it."""

import re

import bcrypt
import pytest

from jetbridge.api.compute.keypairs import generate
from jetbridge.cli.main import run
from jetbridge.image.store import TINY_ID
from tests.system.support.cloud import running
from tests.system.support.logins import drive_files, new_key
from tests.system.support.moves import Guest, delete_all, flavor
from tests.system.support.volumes import GPU, hosts

FINISHED = "Cloud-init v. 22.4.2 finished at Mon, 28 Dec 2026"


@pytest.fixture(scope="module")
def shared_cloud(tmp_path_factory):
    with running(tmp_path_factory.mktemp("logins"), hosts()) as cloud:
        cloud.wait_hosts_reported()
        yield cloud


@pytest.fixture
def cloud(shared_cloud):
    yield shared_cloud
    delete_all(shared_cloud)
    assert shared_cloud.sql("SELECT uuid FROM instances WHERE login_offer IS NOT NULL") == []


def boot(cloud, specs=GPU, **more):
    guest = Guest(cloud, cloud.boot(flavor(cloud, specs), **more))
    guest.wait_stable()
    return guest


def script_of(guest):
    drive = guest.disk.with_name("disk.config")
    assert str(drive) in guest.xml
    return drive_files(drive).get("jetbridge/login.sh", b"").decode()


def guest_prints(guest, text):
    with guest.disk.with_name("console.log").open("a") as console:
        console.write(f"{text}\r\n")
    guest.cloud.update_resources(guest.host)


def confirm(guest):
    guest_prints(guest, f"jetbridge-login: {re.search('^id=(.*)', script_of(guest), re.M)[1]} applied")


def offer_of(guest):
    return guest.cloud.client.get(f"{guest.cloud.url}/jetbridge/v1/servers/{guest.id}").json()["server"]["login"]


def state_of(guest):
    server = guest.cloud.show(guest.id)
    assert not [name for name in server if "login" in name], "strict clients refuse a new field after a rebuild"
    return offer_of(guest)["state"], server["key_name"]


def send(guest, action, argument):
    return guest.cloud.client.post(f"/servers/{guest.id}/action", json={action: argument})


def test_a_key_is_offered_until_the_guest_confirms_it(cloud):
    old, new = new_key(cloud), new_key(cloud)
    guest = boot(cloud, key_name=old["name"])
    guest_prints(guest, FINISHED)
    guest.do("jetbridge:rekey", {"key_name": new["name"], "replace": True})
    cloud.update_resources(guest.host)
    assert (state_of(guest), script_of(guest)) == (("offered", old["name"]), "")
    assert "next start or reboot" in guest.message
    guest.do("reboot", {"type": "SOFT"})
    assert f"add='{new['public_key']}'\nremove={old['public_key'].split()[1]}\n" in script_of(guest)
    assert state_of(guest) == ("offered", old["name"])
    confirm(guest)
    assert state_of(guest) == ("applied", new["name"])


def test_the_owner_learns_of_keys_that_a_replacement_has_left(cloud):
    guest = boot(cloud)
    guest.do("jetbridge:rekey", {"public_key": generate()[1], "replace": True})
    guest.do("reboot", {"type": "HARD"})
    guest_prints(guest, f"jetbridge-login: {re.search('^id=(.*)', script_of(guest), re.M)[1]} keeps 2 unknown keys")
    confirm(guest)
    assert offer_of(guest)["unknown_keys"] == 2
    assert "still has 2 other keys" in offer_of(guest)["message"]


def test_a_password_is_stored_as_a_hash_until_it_is_applied_and_a_later_key_keeps_it(cloud):
    guest = boot(cloud)  # it has no config drive yet
    guest.do("changePassword", {"adminPass": "it's $ecret"})
    guest.do("jetbridge:rekey", {"public_key": generate()[1]})
    guest.do("reboot", {"type": "HARD"})
    hashed = re.search("^hash='(.*)'", script_of(guest), re.M)[1]
    assert bcrypt.checkpw(b"it's $ecret", hashed.encode())
    assert "$ecret" not in str(cloud.sql("SELECT * FROM instances"))
    confirm(guest)
    assert hashed not in str(cloud.sql("SELECT * FROM instances"))


@pytest.mark.slow
def test_a_guest_that_boots_without_confirming_is_referred_to_rescue_which_has_the_key(cloud):
    guest, key = boot(cloud), new_key(cloud)
    assert run(["rekey", guest.id, "--reboot", "--url", cloud.url]) == 2
    guest.do("os-stop")
    guest.do("jetbridge:rekey", {"key_name": key["name"]})
    guest.do("os-start")
    guest_prints(guest, FINISHED)
    assert state_of(guest) == ("not_taken", None)
    assert f"jetbridge rescue {guest.id}" in offer_of(guest)["message"]
    assert run(["rekey", guest.id, "--url", cloud.url]) == 1
    guest.do("rescue")
    assert key["public_key"] in script_of(guest)


@pytest.mark.parametrize(
    ("before", "after"), [("shelve", "unshelve"), ("os-stop", "os-start"), (None, "migrate"), ("rescue", "unrescue")]
)
def test_an_offer_follows_the_server(cloud, before, after):
    guest, key = boot(cloud, GPU | {"jetbridge:release_on_stop": "true"}), new_key(cloud)
    if before:
        guest.do(before)
    guest.do("jetbridge:rekey", {"key_name": key["name"]})
    guest.do(after)
    confirm(guest)
    assert state_of(guest) == ("applied", key["name"])


def snapshot_of(guest):
    image = send(guest, "createImage", {"name": "s"}).json()["image_id"]
    guest.wait_stable()
    return image


def test_a_rebuild_from_a_snapshot_offers_its_new_key(cloud):
    old, new = new_key(cloud), new_key(cloud)
    guest = boot(cloud, key_name=old["name"])
    guest.do("rebuild", {"imageRef": snapshot_of(guest), "key_name": new["name"]})
    assert f"add='{new['public_key']}'\nremove={old['public_key'].split()[1]}\n" in script_of(guest)
    assert state_of(guest) == ("offered", new["name"])
    confirm(guest)
    assert state_of(guest) == ("applied", new["name"])


def test_a_guest_of_an_earlier_release_is_referred_to_rescue_until_it_is_rebuilt(cloud):
    guest, key = boot(cloud, config_drive=True), {"key_name": new_key(cloud)["name"]}
    cloud.execute_sql("UPDATE instances SET lacks_login_hook = TRUE WHERE uuid = :id", id=guest.id)
    snapshot = snapshot_of(guest)
    guest.do("rebuild", {"imageRef": snapshot})
    for action, argument in (
        ("jetbridge:rekey", key),
        ("changePassword", {"adminPass": "secret"}),
        ("rebuild", {"imageRef": snapshot, **key}),
    ):
        response = send(guest, action, argument)
        assert response.status_code == 409
        assert f"jetbridge rescue {guest.id}" in response.text
    guest.do("rebuild", {"imageRef": TINY_ID})
    guest.do("jetbridge:rekey", key)


def test_bad_requests_offer_nothing(cloud):
    guest, line = boot(cloud), generate()[1]
    for argument, complaint in (
        ({}, "or adminPass"),
        ({"replace": True, "adminPass": "x"}, "with replace"),
        ({"key_name": "missing"}, "not a key pair"),
        ({"public_key": "hello"}, "not an SSH public key"),
        ({"public_key": f"{line}\ncommand"}, "more than one line"),
        ({"public_key": line, "key_name": "k"}, "Leave one out"),
        ({"adminPass": "a\nroot:b"}, "printable"),
        ({"adminPass": "a" * 73}, "72 bytes"),
    ):
        response = send(guest, "jetbridge:rekey", argument)
        assert (response.status_code, complaint in response.text) == (400, True), response.text
    assert offer_of(guest) is None
