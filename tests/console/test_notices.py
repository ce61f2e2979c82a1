"""The bar of current notices, and their history."""

from playwright.sync_api import expect

from tests.console.steps import boot_as, button, check_layout, link, row, server_row, sign_in
from tests.system.moves import force_down
from tests.system.queues import gpus, limit

NAME = "<b>mine</b>"


def test_a_member_follows_a_warning_to_the_server_dismisses_it_and_finds_it_in_the_history(page, cloud):
    cloud.flavor("brief", gpus(1) | limit("5m"), id="brief")
    server = boot_as(cloud, "member", NAME, "brief")
    boot_as(cloud, "outsider", "theirs", "brief")
    sign_in(page, cloud, "member", "servers")
    bar = page.get_by_label("Current notices")
    expect(bar.get_by_role("listitem")).to_have_count(1)
    expect(bar).to_contain_text("when its time limit is reached. Save your work")
    check_layout(page, "notice-bar")

    link(bar, f"Server {NAME} will be stopped soon").click()
    expect(page).to_have_url(f"{cloud.url}/ui/#/servers/{server}")
    expect(page.get_by_text("will be s")).to_have_count(1)
    expect(bar).to_have_count(0)  # the page says it
    page.go_back()
    button(bar, "Dismiss").click()
    expect(bar).to_have_count(0)

    link(page, "Notices").click()
    expect(page.locator("h1")).to_have_text("Notices")
    expect(row(page, NAME)).to_contain_text("Past")
    expect(page.locator("main")).not_to_contain_text("theirs")
    check_layout(page, "notices")
    cloud.client.delete("/flavors/brief").raise_for_status()  # it would be the default of later tests' forms


def test_a_member_sees_that_the_host_of_a_running_server_is_down(page, cloud):
    cloud.flavor("stranded", gpus(1), id="stranded")
    host = cloud.show(boot_as(cloud, "member", "mine", "stranded"))["OS-EXT-SRV-ATTR:host"]
    cloud.client.delete("/flavors/stranded").raise_for_status()
    force_down(cloud, host)
    try:
        sign_in(page, cloud, "member", "servers")
        expect(server_row(page, "mine")).to_contain_text("Host down")
        link(server_row(page, "mine"), "mine").click()
        expect(page.locator("main .notice", has_text="host is down.")).to_contain_text("Ask an administrator.")
        expect(page.locator("main")).to_contain_text("Host down")
    finally:
        force_down(cloud, host, False)
    expect(page.locator("main")).not_to_contain_text("Host down")
