"""An admin's first day after `jetbridge init`, and an invited member's, without a terminal."""

import subprocess
from types import SimpleNamespace

import pytest
import yaml
from playwright.sync_api import expect

from tests.console.conftest import PASSWORD
from tests.console.steps import (
    accept_invitation,
    accept_licence,
    button,
    check_layout,
    confirm,
    link,
    row,
    server_row,
    submit,
    submit_password,
    visit,
    wait_until_loaded,
)
from tests.system.support.tutorial_machine import Machine


@pytest.fixture
def machine(tmp_path):
    """The tutorial's machine with simulated GPUs, as `init` leaves it."""
    machine = Machine(tmp_path)
    try:
        machine.run("jetbridge init --root . --port 8774 --yes")
        machine.run("systemctl start jetbridge")
        auth = yaml.safe_load((tmp_path / "etc/jetbridge/clouds.yaml").read_text())["clouds"]["jetbridge"]["auth"]
        yield SimpleNamespace(url=auth["auth_url"].partition("/identity")[0], password=auth["password"])
    finally:
        machine.close()


def setup_step(page, title):
    return page.locator(".steps li", has_text=title)


def set_up_as_admin(page, machine, folder):
    """Follow the first steps, and return an invitation."""
    page.goto(machine.url)
    submit_password(page, "admin", machine.password)
    expect(setup_step(page, "Offer a GPU")).to_contain_text("Done")
    check_layout(page, "first-steps")

    subprocess.run(["qemu-img", "create", "-qf", "qcow2", folder / "debian.qcow2", "1M"], check=True)
    button(page, "Add image").click()
    page.get_by_label("File").set_input_files(folder / "debian.qcow2")
    check_layout(page, "add-image")
    submit(page, "Upload")
    expect(page.locator(".toast")).to_have_text("Added image debian")
    link(page, "Images").click()
    expect(row(page, "debian")).to_contain_text("qcow2")
    expect(row(page, "debian")).to_contain_text("Every project")

    link(page, "Admin").click()
    expect(button(page, "Create suggested flavors")).to_be_visible()
    check_layout(page, "flavor-proposals")
    confirm(page, "Create", "Create suggested flavors")
    expect(row(page, "1 × Tesla T4")).to_contain_text("gpu.tesla-t4")
    expect(row(page, "4 × Tesla T4")).to_contain_text("gpu.tesla-t4.x4")
    button(page, "Create flavor").click()
    expect(page.get_by_label("How many")).to_be_visible()
    check_layout(page, "create-flavor")
    submit(page, "Create", {"Flavor name": "pair", "How many": "2", "Disk (GiB)": "1"})
    expect(row(page, "pair")).to_contain_text("2 × Tesla T4")

    link(page, "Users").click()
    button(page, "Invite user").click()
    check_layout(page, "invite")
    submit(page, "Create invitation", {"User name": "ada", "Project": "vision"})
    button(page, "Invite anyway").click()  # the project is new
    invitation = page.locator("dialog pre").inner_text()
    check_layout(page, "invitation")
    button(page, "Close").click()
    expect(row(page, "ada")).to_contain_text("Invited")
    check_layout(page, "users")

    link(page, "vision").click()
    button(row(page, "tesla-t4"), "Edit: Tesla T4 in project vision").click()
    submit(page, "Save", {"Limit": "2"})
    expect(row(page, "tesla-t4").locator("[data-label=Limit]")).to_have_text("2Its own limit")
    check_layout(page, "project-quotas")
    button(page, "Sign out").click()
    expect(button(page, "Sign in")).to_be_visible()
    return invitation


def test_an_admin_sets_up_and_invites_and_the_member_launches_a_server(page, machine, tmp_path):
    invitation = set_up_as_admin(page, machine, tmp_path)
    page.goto(invitation)
    expect(button(page, "Accept invitation")).to_be_visible()
    check_layout(page, "accept-invitation")
    accept_invitation(page, invitation)
    expect(page.locator(".steps strong")).to_have_text(["Add your SSH key", "Launch a server"])
    assert "invitation" not in page.url
    expect(link(page, "Admin")).to_have_count(0)
    check_layout(page, "member-start")
    link(page, "Capacity").click()
    expect(page.locator(".list li", has_text="pair")).to_contain_text("1 more in quota")
    check_layout(page, "member-capacity")

    link(page, "pair").click()
    page.get_by_label("Name").fill("notebook")
    page.get_by_label("Console password").fill('say "hi"')
    button(page, "Add SSH key").click()
    check_layout(page, "add-key")
    page.get_by_label("Source").select_option("Create a key pair")
    with page.expect_download() as download:
        submit(page, "Add key")
    download.value.save_as(tmp_path / "key")
    (tmp_path / "key").chmod(0o600)
    public = subprocess.run(["ssh-keygen", "-lE", "md5", "-f", tmp_path / "key"], capture_output=True, text=True).stdout
    accept_licence(page)
    button(page, "Launch").click()
    expect(page.locator(".heading .badge")).to_have_text("Running")
    expect(page.locator(".card", has_text="Connect").first).to_contain_text("jetbridge ssh notebook")
    expect(page.locator(".facts")).to_contain_text("ada")
    check_layout(page, "connect")
    link(page, "Console").click()
    expect(page.locator(".heading .badge")).to_have_text("Connected")
    page.keyboard.press("Enter")
    expect(page.frame_locator("iframe").locator(".terminal")).to_contain_text("login:")

    link(page, "Your account").click()
    expect(row(page, "ada")).to_contain_text(public.split()[1].removeprefix("MD5:"))
    for old, outcome in (("wrong", "Change password failed"), (PASSWORD, "Your password is changed")):
        page.get_by_label("Current password").fill(old)
        page.get_by_label("New password").fill("a longer passphrase")
        page.get_by_label("Repeat the password").fill("a longer passphrase")
        button(page, "Change password").click()
        expect(page.get_by_text(outcome)).to_be_visible()
    check_layout(page, "own-account")
    visit(page, machine, "servers")
    expect(server_row(page, "notebook")).to_contain_text("2 × Tesla T4")

    accept_invitation(page, invitation)
    expect(page.get_by_role("alert")).to_contain_text("Accept invitation failed")
    link(page, "Sign in").click()
    submit_password(page, "ada", "a longer passphrase")
    wait_until_loaded(page)
