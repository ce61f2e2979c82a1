"""A member states how long a turn lasts, and uses a GPU that is kept for a larger request."""

import pytest
from playwright.sync_api import expect

from tests.console.conftest import cloud_with_users
from tests.console.steps import act, boot_as, button, check_layout, confirm, launch, sign_in
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.queues import RELEASE, WAIT, gpus

FIELD = "Needed for (optional)"


@pytest.fixture
def cloud(tmp_path, page):
    with cloud_with_users(tmp_path, fleet(host("secret", [gpu(1), gpu(2)]))) as cloud:
        cloud.flavor("t4.x1", gpus(1) | RELEASE, id="t4.x1")
        cloud.flavor("t4.x2", gpus(2) | WAIT, id="t4.x2")
        boot_as(cloud, "outsider", "endless")
        boot_as(cloud, "admin", "large", "t4.x2", status=None)
        cloud.until(lambda: cloud.sql("SELECT 1 FROM builds WHERE state = 'waiting' AND step = 'wait'"), "it waits")
        yield cloud
        page.goto("about:blank")


def stated(cloud):
    return [seconds for (seconds,) in cloud.sql("SELECT stated_seconds FROM instances WHERE stated_seconds > 0")]


def test_a_waiting_member_takes_the_offered_duration_and_states_the_next_one(page, cloud):
    sign_in(page, cloud, "member", "launch?flavor=t4.x1")
    expect(page.locator("form .notice")).to_contain_text("It can start now if you need it for at most 12h")
    button(page, "Set duration").click()
    expect(page.get_by_label(FIELD)).to_be_focused()
    page.get_by_label(FIELD).fill("2h")
    expect(button(page, "Launch")).to_be_visible()
    page.get_by_label(FIELD).fill("2d")
    launch(page, "small", "Join queue")
    expect(page.locator(".notice")).to_contain_text("It can start now if you need it for at most 12h")
    check_layout(page, "duration-offered")
    assert stated(cloud) == [2 * 86400]

    confirm(page, "Set duration", "Set duration: small")
    expect(page.locator(".notice", has_text="has a time limit")).to_contain_text("It will be stopped in 12 h (20")
    assert stated(cloud) == [12 * 3600]

    act(page, "Stop", "Stopped")
    confirm(page, "Join queue", **{FIELD: "1h"})
    expect(page.locator(".heading .badge")).to_have_text("Running")
    assert stated(cloud) == [3600]
