"""A member's browser on their laptop, for a real host."""

import pytest

from tests.console.browser import chromium
from tests.console.steps import accept_invitation, commands, link

BOOT_MS = 1_200_000


@pytest.fixture(scope="module")
def browser(host, machine):
    """Chromium in the laptops' network."""
    program = host.folder / "chromium"
    program.write_text(f'#!/bin/sh\nexec nsenter --net={host.path("/run/netns/laptop")} chromium "$@"\n')
    program.chmod(0o700)
    with chromium(program) as started:
        yield started


def open_launch_form(browser, laptop):
    page = browser.new_page(ignore_https_errors=True)  # a member accepts the warning about the private authority
    page.set_default_timeout(300_000)
    page.on("download", lambda file: file.save_as(laptop.home / "Downloads" / file.suggested_filename))
    accept_invitation(page, laptop.invitation)
    link(page, "Launch server").first.click()
    return page


def pasted(page, text):
    return commands(page).filter(has_text=text).first.text_content()
