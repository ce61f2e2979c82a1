"""A guest's serial console in the browser. tests/guest/test_gpu_machine.py opens a real guest's display."""

from datetime import UTC, datetime, timedelta

from playwright.sync_api import expect

from tests.console.steps import boot_as, button, check_layout, link, sign_in


def test_the_serial_console_shows_the_guest_and_ends_when_it_stops(page, cloud):
    server = boot_as(cloud, "member", "terminal")
    sign_in(page, cloud, "member", f"servers/{server}")
    link(page, "Console").click()
    expect(page.locator(".heading .badge")).to_have_text("Connected")
    page.keyboard.type("<b>root\n")
    expect(page.frame_locator("iframe").locator(".terminal")).to_contain_text("Simulated guest: it has no accounts.")
    expect(page.frame_locator("iframe").locator(".terminal")).to_contain_text("<b>root")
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


def test_the_terminal_has_the_keyboard_as_soon_as_it_is_connected(page, cloud):
    server = boot_as(cloud, "member", "terminal")
    sign_in(page, cloud, "member", f"servers/{server}")
    page.clock.pause_at(datetime.now(UTC) + timedelta(minutes=1))  # term.js takes the focus later, on a timer
    link(page, "Console").click()
    expect(page.locator(".heading .badge")).to_have_text("Connected")
    page.keyboard.press("Enter")
    expect(page.frame_locator("iframe").locator(".terminal")).to_contain_text("login:")
