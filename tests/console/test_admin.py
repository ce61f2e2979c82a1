"""Changing and deleting keys, images, flavors, users and quotas, and input that is refused."""

import gzip
import subprocess

import httpx
import yaml
from playwright.sync_api import expect

from jetbridge.api.compute.keypairs import generate
from tests.console.conftest import PASSWORD
from tests.console.steps import button, check_layout, confirm, sign_in, submit


def test_a_public_key_is_added_and_deleted_and_a_private_key_is_never_sent(page, cloud):
    private, public = generate()
    sent = []
    page.on("request", lambda request: sent.append(request.post_data or ""))
    sign_in(page, cloud, "member", "account")
    button(page, "Add SSH key").click()
    submit(page, "Add key", {"Public key": private})
    expect(page.get_by_role("dialog")).to_contain_text("This is a private key")
    page.get_by_label("Or choose that file").set_input_files(
        {"name": "id.pub", "mimeType": "text/plain", "buffer": public.encode()}
    )
    expect(page.get_by_role("textbox", name="Public key")).to_have_value(public)
    submit(page, "Add key")
    expect(page.locator("tbody tr")).to_contain_text("ssh-ed25519")
    confirm(page, "Delete", "Delete: member")
    expect(page.get_by_text("No SSH keys")).to_be_visible()
    assert not any("PRIVATE" in body for body in sent)


def test_an_application_credential_is_shown_once_logs_in_and_is_deleted(page, cloud):
    sign_in(page, cloud, "member", "account")
    button(page, "Create credential").click()
    page.get_by_label("Role").select_option("reader")
    page.get_by_label("Credential name").fill("prometheus")
    page.get_by_role("dialog").get_by_role("button", name="Create").click()
    auth = yaml.safe_load(page.get_by_role("dialog").locator("pre").inner_text())["clouds"]["jetbridge"]["auth"]
    given = {key: auth[f"application_credential_{key}"] for key in ("id", "secret")}
    login = {"auth": {"identity": {"methods": ["application_credential"], "application_credential": given}}}
    token = cloud.client.post(f"{auth['auth_url']}/auth/tokens", json=login).json()["token"]
    assert [role["name"] for role in token["roles"]] == ["reader"]
    button(page, "Close").click()
    expect(page.locator("tbody tr")).to_contain_text(given["id"])
    confirm(page, "Delete", "Delete: prometheus")
    expect(page.get_by_text("No application credentials")).to_be_visible()
    assert cloud.client.post(f"{auth['auth_url']}/auth/tokens", json=login).status_code == 401


def cut_qcow2(folder):
    (folder / "disk").write_bytes(bytes(range(256)) * 1024)
    subprocess.run(["qemu-img", "convert", "-O", "qcow2", folder / "disk", folder / "disk.qcow2"], check=True)
    return (folder / "disk.qcow2").read_bytes()[:-70_000]


def test_an_image_is_edited_and_deleted_and_a_refused_upload_leaves_nothing(page, cloud, tmp_path):
    def images():
        return {each["name"]: each for each in cloud.client.get(f"{cloud.url}/image/v2/images").json()["images"]}

    def upload(name, content):
        page.get_by_label("File").set_input_files({"name": name, "mimeType": "application/x-disk", "buffer": content})
        submit(page, "Upload", {"Image name": "mine"})

    before = images()
    sign_in(page, cloud, "member", "images")
    expect(page.locator("tbody button")).to_have_count(0)  # the public image is not the member's
    button(page, "Add image").click()
    for name in ("wrong", "right"):
        page.get_by_label("File").set_input_files({"name": f"{name}.raw", "mimeType": "text/plain", "buffer": b""})
        expect(page.get_by_label("Image name")).to_have_value(name)
    upload("disk.gz", gzip.compress(bytes(4096)))
    expect(page.get_by_role("dialog")).to_contain_text("Unpack it first")
    upload("broken.qcow2", b"QFI\xfb" + bytes(4096))
    expect(page.get_by_role("dialog")).to_contain_text("qcow2 image")
    for content, reason in [
        (b"<!DOCTYPE html><title>404 Not Found</title>", "is a web page"),
        (b"", "is empty"),
        (bytes(4096), "has no boot sector"),
        (cut_qcow2(tmp_path), "is incomplete"),
    ]:
        upload("debian.qcow2", content)
        expect(page.get_by_role("dialog")).to_contain_text(reason)
    check_layout(page, "image-refused")
    assert images() == before
    upload("disk.raw", bytes(510) + b"\x55\xaa" + bytes(3584))
    expect(page.locator("dialog")).to_have_count(0)
    button(page, "Edit: mine").click()
    page.get_by_label("Boot with UEFI").check()
    submit(page, "Save", {"Image name": "renamed"})
    expect(page.locator("tr", has_text="renamed")).to_contain_text("UEFI")
    assert (images()["renamed"]["visibility"], images()["renamed"]["size"]) == ("private", 4096)
    confirm(page, "Delete", "Delete: renamed")
    assert images() == before


def test_a_flavor_is_edited_and_deleted_and_a_refused_one_is_not_created(page, cloud):
    def specs():
        return {each["name"]: each["extra_specs"] for each in cloud.client.get("/flavors/detail").json()["flavors"]}

    sign_in(page, cloud, "admin", "flavors")
    button(page, "Create flavor").click()
    submit(page, "Create", {"Flavor name": "timed", "Time limit (optional)": "soon"})
    expect(page.get_by_role("dialog")).to_contain_text("Create failed")
    assert "timed" not in specs()
    submit(page, "Create", {"Time limit (optional)": "8h"})
    expect(page.locator("tr", has_text="timed")).to_contain_text("jetbridge:time_limit=8h")
    confirm(page, "Save", "Edit: timed", **{"Extra specs": "pci_passthrough:alias=GPU:2"})
    assert specs()["timed"] == {"pci_passthrough:alias": "GPU:2"}
    confirm(page, "Delete", "Delete: timed")
    assert "timed" not in specs()


def test_a_user_is_changed_invited_again_and_deleted(page, cloud):
    users = f"{cloud.url}/jetbridge/v1/users"
    cloud.client.post(users, json={"name": "temp", "password": PASSWORD}).raise_for_status()
    sign_in(page, cloud, "admin", "users")
    button(page, "Edit: temp").click()
    page.get_by_label("Role").select_option("reader")
    submit(page, "Save", {"Project": "speech"})
    expect(page.locator("tr", has_text="temp")).to_contain_text("speechreader")
    button(page, "New invitation: temp").click()
    submit(page, "Create invitation")
    expect(page.locator("dialog pre")).to_contain_text("/ui/#/invitation/")
    button(page, "Close").click()
    confirm(page, "Delete", "Delete: temp")
    assert httpx.get(f"{cloud.url}/compute/v2.1/servers", auth=("temp", PASSWORD)).status_code == 401


def test_a_default_quota_is_set_and_removed(page, cloud):
    sign_in(page, cloud, "admin", "quotas")
    for entered, shown in (("2048", "2 GiB"), ("", "Unlimited")):
        confirm(page, "Save", "Edit: Memory in the defaults", **{"Limit in MiB": entered})
        expect(page.locator("tr", has_text="Memory")).to_contain_text(shown)
