"""Two invited members use the web console over TLS, on real libvirt. The second waits for the first."""

import shlex
from types import SimpleNamespace

import pytest
from playwright.sync_api import expect

from lab.recipe_packages import image_with_packages
from tests.console.conftest import PASSWORD
from tests.console.steps import act, button, commands, launch, link, more_options
from tests.guest.installed import until
from tests.guest.member_browser import BOOT_MS, browser, open_launch_form, pasted  # noqa: F401
from tests.guest.members import Laptop, set_up

pytestmark = [pytest.mark.timeout(5400), pytest.mark.in_order]


@pytest.fixture(scope="module")
def machine(host):
    return set_up(host, image_with_packages(has_jupyter=True))


@pytest.fixture(scope="module")
def members(machine, browser):  # noqa: F811
    """Ann's server holds the dedicated CPU, and Bo has asked for it."""
    ann, bo = Laptop(machine, "ann", "vision"), Laptop(machine, "bo", "speech")
    first = open_launch_form(browser, ann)
    more_options(first)
    first.get_by_label("User data (optional)").fill("#!/bin/sh\necho größer > /var/tmp/ran\n")
    password = first.get_by_label("Console password").input_value()
    launch(first, "train")
    expect(first.get_by_role("heading", name="Connect")).to_be_visible(timeout=BOOT_MS)
    second = open_launch_form(browser, bo)
    launch(second, "next", "Join queue")
    return SimpleNamespace(ann=ann, first=first, second=second, password=password, address=first.url)


def test_the_commands_under_connect_give_a_shell_as_pasted(members):
    ann, page = members.ann, members.first
    expect(page.locator(".card", has_text="Connect").get_by_text("Ready", exact=True)).to_be_visible(timeout=BOOT_MS)
    login = pasted(page, "jetbridge login")
    assert "invitation" not in login
    ann.run(f"echo {shlex.quote(PASSWORD)} | {login}\n{pasted(page, 'ssh-keygen')}")
    shown = ann.run(f"echo 'whoami; cat /var/tmp/ran' | {pasted(page, 'jetbridge ssh train')}")
    assert shown.split()[-2:] == ["debian", "größer"]


def test_the_default_password_gives_a_shell_in_the_browser(members):
    page = members.first
    link(page.locator(".heading"), "Console").click()
    expect(page.locator(".heading .badge")).to_have_text("Connected")
    terminal = page.frame_locator("iframe").locator(".terminal")

    def has_prompt():
        if "login:" in terminal.inner_text():
            return True
        terminal.click()
        page.keyboard.press("Enter")
        return False

    until(has_prompt, seconds=90, pause=10)  # a single Enter right after connecting can go unanswered
    for typed, prompt in (("debian", "Password:"), (members.password, "debian@train")):
        page.keyboard.type(f"{typed}\n", delay=100)
        expect(terminal).to_contain_text(prompt, timeout=120_000)


def test_the_second_member_waits_and_gets_their_turn(members):
    first, second = members.first, members.second
    expect(second.locator(".notice strong")).to_contain_text("number 1 in the queue", timeout=300_000)
    first.goto(members.address)
    act(first, "Stop")
    expect(commands(second).filter(has_text="jetbridge ssh next").first).to_be_visible(timeout=BOOT_MS)
    expect(button(first, "Join queue")).to_be_visible(timeout=300_000)
