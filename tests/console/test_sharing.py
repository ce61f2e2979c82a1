"""Usage, quotas and time limits, as a member sees them."""

from datetime import datetime, timedelta

from playwright.sync_api import expect

from jetbridge.cli.shared.times import local_time
from jetbridge.db.clock import utcnow
from tests.console.steps import act, boot_as, sign_in, visit
from tests.zones import in_zone


def test_a_member_sees_the_usage_and_quota_of_their_own_project(page, cloud):
    for user in ("member", "outsider"):
        backdate = "UPDATE device_holdings SET started_at = :at WHERE instance_uuid = :server"
        cloud.execute_sql(backdate, at=str(utcnow() - timedelta(hours=48)), server=boot_as(cloud, user, "s"))
    sign_in(page, cloud, "member", "usage")
    page.get_by_label("Grouping").select_option("project")
    expect(page.locator("td[data-label=Project]")).to_have_text(["vision"])
    assert 48 <= float(page.locator("td[data-label=GPU-hours]").inner_text()) < 49
    expect(page.locator(".plot i")).to_have_count(3)

    quota = f"{cloud.url}/jetbridge/v1/quotas/vision"
    cloud.client.put(quota, json={"limits": {"GPU": 1}}).raise_for_status()
    visit(page, cloud, "fleet")
    cloud.client.put(quota, json={"limits": {"GPU": None}}).raise_for_status()
    expect(page.locator(".list li", has_text="t4.x1")).to_contain_text("Over quota")
    expect(page.locator("tr", has_text="GPU")).to_contain_text("1 of 1")


def test_the_owner_sees_and_extends_a_deadline(page, cloud):
    limits = {"jetbridge:time_limit": "2h", "jetbridge:time_limit_max": "8h"}
    flavor = cloud.flavor("timed", {"pci_passthrough:alias": "GPU:1", **limits})
    sign_in(page, cloud, "member", f"servers/{boot_as(cloud, 'member', 's', flavor)}")
    deadline = page.locator(".notice time")
    later = datetime.fromisoformat(deadline.get_attribute("datetime")) + timedelta(hours=1)
    act(page, "Extend")
    expect(deadline).to_have_attribute("datetime", f"{later:%Y-%m-%dT%H:%M:%S}.000Z")


def test_a_deadline_is_shown_as_a_command_shows_it(browser, cloud):
    flavor = cloud.flavor("zoned", {"pci_passthrough:alias": "GPU:1", "jetbridge:time_limit": "2h"})
    with browser.new_context(timezone_id="America/St_Johns", locale="de-DE") as context, in_zone("America/St_Johns"):
        page = context.new_page()
        sign_in(page, cloud, "member", f"servers/{boot_as(cloud, 'member', 's', flavor)}")
        deadline = page.locator("time:visible").first
        expect(deadline).to_contain_text(local_time(deadline.get_attribute("datetime")))
