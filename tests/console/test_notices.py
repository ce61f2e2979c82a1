"""The banner, the bell and the page of notices."""

from playwright.sync_api import expect

from tests.console.steps import boot_as, button, check_layout, link, server_row, sign_in
from tests.system.support.moves import force_down
from tests.system.support.queues import gpus, limit

NAME = "<b>mine</b>"


def test_one_banner_shows_the_most_urgent_notice_and_the_bell_has_the_rest(page, cloud):
    cloud.flavor("brief", gpus(1) | limit("5m"), id="brief")
    server = boot_as(cloud, "member", NAME, "brief")
    boot_as(cloud, "outsider", "theirs", "brief")
    for name in ("first", "second"):
        renamed = boot_as(cloud, "member", "unnamed")
        cloud.client.put(f"/servers/{renamed}", json={"server": {"name": name}}).raise_for_status()
    rules = f"{cloud.url}/jetbridge/v1/flavors/t4.x1/rules"
    cloud.client.patch(rules, json={"time_limit": "8h", "existing": True}).raise_for_status()
    cloud.client.patch(rules, json={"time_limit": None}).raise_for_status()
    page.set_viewport_size({"width": 360, "height": 640})
    sign_in(page, cloud, "member", "servers")
    bar, bell = page.get_by_label("Most urgent notice"), page.get_by_title("Notices")
    expect(bar).to_contain_text("when its time limit is reached. Save your work")
    expect(bell).to_have_accessible_name("Notices: 4 current")
    expect(server_row(page, "second").get_by_role("button")).to_be_in_viewport()
    check_layout(page, "notice-bar")

    link(bar, f"Server {NAME} will be stopped soon").click()
    expect(page).to_have_url(f"{cloud.url}/ui/#/servers/{server}")
    expect(bar).to_contain_text("renamed the server to second")
    expect(page.get_by_text("will be s")).to_have_count(1)  # the page says it
    page.go_back()
    for title in ("will be stopped soon", "to second", "to first"):
        expect(bar).to_contain_text(title)
        button(bar, "Dismiss").click()
    expect(bell).to_have_text("1")
    expect(bar).to_have_count(0)  # new limits ask for nothing now

    bell.click()
    current, earlier = page.locator(".card").first, page.locator(".card").last
    expect(current.get_by_role("listitem")).to_contain_text(["servers first, second a time limit of 8h"])
    expect(earlier).to_contain_text(NAME)
    expect(page.locator("main")).not_to_contain_text("theirs")
    check_layout(page, "notices")
    button(current, "Dismiss").click()
    expect(bell).to_have_accessible_name("Notices")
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
