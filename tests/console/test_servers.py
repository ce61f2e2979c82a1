"""Launching and operating servers."""

from playwright.sync_api import expect

from tests.console.steps import act, button, link, sign_in, visit


def test_a_server_is_launched_followed_live_stopped_started_and_deleted(page, cloud):
    sign_in(page, cloud, "admin", "servers")
    link(page.locator(".empty"), "Launch server").click()
    page.get_by_label("Name").fill("notebook")
    page.get_by_label("t4.x2").check()
    button(page, "Launch").click()
    expect(page.locator(".hop h2")).to_have_text("Choose a host")  # it advances by itself
    expect(page.locator(".heading .badge")).to_have_text("Succeeded")
    expect(page.locator(".timeline")).to_contain_text("Start the guest")

    link(page, "Open server").click()
    expect(link(page, "Tesla T4")).to_have_count(2)
    device = link(page, "Tesla T4").first.get_attribute("href").removeprefix("#/")
    for tab, text in (("Scheduling", "GPU gets 0000:3b:00.0"), ("XML", "<hostdev"), ("Events", "Create")):
        link(page, tab).click()
        expect(page.locator(".card", has_text=text)).to_be_visible()
    act(page, "Stop", "Stopped")
    act(page, "Start", "Active")
    act(page, "Delete")
    expect(page.locator(".empty")).to_contain_text("No servers yet")
    assert cloud.statuses() == ["available"] * 4

    visit(page, cloud, device)
    expect(page.locator("tr", has_text="notebook").locator("time")).to_have_count(2)
    link(page, "notebook").click()
    expect(page.locator("h1")).to_have_text("Create notebook")
