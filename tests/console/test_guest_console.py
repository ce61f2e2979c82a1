"""A guest's serial console in the browser. tests/guest/test_gpu_machine.py opens a real guest's display."""

from pathlib import Path

import pytest
from playwright.sync_api import expect

from jetbridge.api import console
from tests.console.steps import boot_as, button, check_layout, link, sign_in

PACKAGES = Path(__file__).with_name("node_modules") / "@xterm"


def test_the_serial_console_shows_the_guest_and_ends_when_it_stops(page, cloud):
    server = boot_as(cloud, "member", "terminal")
    sign_in(page, cloud, "member", f"servers/{server}")
    link(page, "Console").click()
    expect(page.locator(".heading .badge")).to_have_text("Connected")
    page.keyboard.type("root\n")
    expect(page.frame_locator("iframe").locator(".xterm-rows")).to_contain_text("Simulated guest: it has no accounts.")
    check_layout(page, "serial-console")
    page.keyboard.press("Shift+Tab")
    expect(link(page, "Display (VNC)")).to_be_focused()
    page.keyboard.press("Enter")
    expect(page.locator(".notice")).to_contain_text("has no display")

    link(page, "Serial console").click()
    expect(page.locator(".heading .badge")).to_have_text("Connected")
    cloud.act(server, "os-stop")
    expect(page.locator(".heading .badge")).to_have_text("Disconnected")
    cloud.wait(server, "SHUTOFF")
    button(page, "Reconnect").click()
    expect(page.locator(".notice")).to_contain_text("needs a running server")


@pytest.mark.parametrize(
    "name", ["xterm/lib/xterm.mjs", "xterm/css/xterm.css", "xterm/LICENSE", "addon-fit/lib/addon-fit.mjs"]
)
def test_the_bundled_terminal_equals_the_locked_npm_packages(name):
    bundled = Path(console.__file__).with_name("static") / "vendor" / Path(name).name
    assert bundled.read_bytes() == (PACKAGES / name).read_bytes()
