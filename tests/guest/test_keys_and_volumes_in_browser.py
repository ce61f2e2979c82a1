"""A member uses only the web console and the commands that it shows, on real libvirt."""

import shlex

import pytest
from playwright.sync_api import expect

from lab.cache import LabError
from tests.console.conftest import PASSWORD
from tests.console.steps import act, button, commands, confirm, launch, link, more_options, row, submit
from tests.guest.member_browser import BOOT_MS, browser, open_launch_form, pasted  # noqa: F401
from tests.guest.members import Laptop
from tests.guest.team_machine import machine, service_log  # noqa: F401

# ruff: noqa: F811 - the fixtures are imported

pytestmark = pytest.mark.timeout(3600)


def wait_until_ready(page):
    expect(page.locator(".heading .badge")).to_have_text("Ready", timeout=BOOT_MS)


def launch_and_boot(page, name):
    page.get_by_role("radio", name="lab").check()
    launch(page, name)
    wait_until_ready(page)


def in_shell(page, laptop, name, script):
    """Run a script through the line under Connect."""
    return laptop.run(f"echo {shlex.quote(script)} | {pasted(page, f'jetbridge ssh {name}')}")


def test_a_member_logs_in_replaces_the_key_and_moves_a_volume(machine, browser):
    ann = Laptop(machine, "ann", "vision")
    page = open_launch_form(browser, ann)
    launch_and_boot(page, "first")
    (old_key,) = (file.name for file in (ann.home / "Downloads").iterdir())
    ann.run(f"echo {shlex.quote(PASSWORD)} | {pasted(page, 'jetbridge login')}\n{pasted(page, old_key)}")
    assert in_shell(page, ann, "first", "whoami").split()[-1] == "debian"

    button(page, "More actions").click()
    button(page, "New SSH key").click()
    page.get_by_label("Remove the keys").check()
    with page.expect_download() as download:
        submit(page, "New SSH key")
    new_key = download.value.suggested_filename
    expect(page.locator("main")).to_contain_text("login is offered", timeout=BOOT_MS)
    act(page, "Reboot")
    expect(commands(page).filter(has_text=f"Downloads/{new_key}")).to_be_visible(timeout=BOOT_MS)
    expect(page.locator("main")).not_to_contain_text(old_key)
    wait_until_ready(page)
    with pytest.raises(LabError, match="Permission denied"):
        ann.run(f"jetbridge ssh first -- -i .ssh/{old_key} true")
    ann.run(pasted(page, new_key))

    link(page, "Volumes").click()
    confirm(page, "Create", "Create volume", **{"Volume name": "results", "Size (GiB)": "1"})
    confirm(page, "Attach", "Attach: results")
    link(page, "first").click()
    expect(row(page, "results")).to_contain_text("In use", timeout=BOOT_MS)
    disk = row(page, "results").locator("code").text_content()
    appears = f"timeout 120 sh -c 'until [ -e {disk} ]; do sleep 1; done'"
    mount = f"sudo mount {disk} /mnt"
    write = "echo größer | sudo tee /mnt/result && sudo umount /mnt"
    in_shell(page, ann, "first", f"{appears} && sudo mkfs.ext4 -q {disk} && {mount} && {write}")
    confirm(page, "Detach", "Detach: results")
    expect(page.locator("main")).to_contain_text("None is attached", timeout=BOOT_MS)
    act(page, "Stop")

    link(page, "Servers").first.click()
    link(page, "Launch server").first.click()
    more_options(page)
    page.get_by_role("checkbox", name="results").check()
    launch_and_boot(page, "second")
    assert in_shell(page, ann, "second", f"{mount} && cat /mnt/result").split()[-1] == "größer"
