"""The plots of a server's load, and the idle warning."""

from playwright.sync_api import expect

from tests.console.conftest import PASSWORD, cloud_with_users
from tests.console.steps import boot_as, check_layout, confirm, link, server_row, sign_in, visit
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.loads import BUSY, IDLE, IDLE_LIMIT, UNTIL_WARNED, Loads
from tests.system.support.queues import gpus


def test_the_demo_plots_a_day_of_load(page, demo):
    visit(page, demo, f"servers/{demo.servers['training']['id']}?tab=load")
    expect(page.locator(".load-plots h2")).to_have_text(["GPU", "CPU", "Disk", "Network"])
    expect(page.locator(".load-plots polygon")).to_have_count(4)
    check_layout(page, "load")
    day = page.locator(".load-gpu polygon").bounding_box()["width"]
    link(page, "3 days").click()
    expect(page.locator("[aria-current=page]", has_text="3 days")).to_be_visible()
    expect(page.locator("[aria-busy=true]")).to_have_count(0)
    assert 0.3 < page.locator(".load-gpu polygon").bounding_box()["width"] / day < 0.37
    visit(page, demo, f"servers/{demo.servers['inference']['id']}?tab=load")
    expect(page.locator("main")).to_contain_text("This server has no reporter")


def test_a_member_sees_gaps_busy_hours_and_the_warning_and_postpones_it(page, tmp_path):
    with cloud_with_users(tmp_path, fleet(host("secret", [gpu(1)]))) as cloud:
        cloud.flavor("shared", gpus(1) | IDLE_LIMIT, id="shared")
        loads = Loads.__new__(Loads)  # its constructor assumes other users
        loads.cloud, server = cloud, boot_as(cloud, "member", "mine", "shared")
        for steps, text in ((3, BUSY), (2, ""), (UNTIL_WARNED, IDLE)):
            loads.live(steps, {server: text})
        others = cloud.client.get(
            f"{cloud.url}/jetbridge/v1/console/loads?servers={server}", auth=("outsider", PASSWORD)
        )
        assert others.json() == {"loads": {}}
        sign_in(page, cloud, "member", "servers")
        expect(server_row(page, "mine")).to_contain_text("Warned")
        check_layout(page, "servers-idle")
        link(page, "GPU 0% · CPU 0%").click()
        expect(page.locator(".load-gpu polygon")).to_have_count(2)
        expect(page.locator(".notice")).to_contain_text("if a waiting request needs its devices")
        check_layout(page, "idle-warning")
        confirm(page, "Postpone")
        expect(page.locator(".notice")).to_contain_text("The idle limit is postponed")
        visit(page, cloud, "usage")
        expect(page.locator("td[data-label=Busy]")).to_contain_text("measured")
        page.goto("about:blank")
