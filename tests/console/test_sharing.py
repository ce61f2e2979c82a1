"""Usage, quotas and time limits, as a member sees them."""

from datetime import datetime, timedelta

from playwright.sync_api import expect

from jetbridge.db.clock import utcnow
from tests.console.steps import act, boot_as, sign_in, visit


def test_a_member_sees_the_usage_and_quota_of_their_own_project(page, cloud):
    for user in ("member", "outsider"):
        backdate = "UPDATE device_holdings SET started_at = :at WHERE instance_uuid = :server"
        cloud.execute_sql(backdate, at=str(utcnow() - timedelta(hours=48)), server=boot_as(cloud, user, "s"))
    sign_in(page, cloud, "member", "usage")
    page.get_by_label("Grouping").select_option("project")
    expect(page.locator("td[data-label=Project]")).to_have_text(["vision"])
    assert 48 <= float(page.locator("td[data-label=Device-hours]").inner_text()) < 49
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
