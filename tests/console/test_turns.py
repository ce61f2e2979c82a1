"""Taking turns on one GPU: release, the queue and reservations."""

import re
from datetime import timedelta

import pytest
from playwright.sync_api import expect

from jetbridge.db.clock import utcnow
from tests.console.conftest import PASSWORD, cloud_with_users
from tests.console.steps import (
    accept_licence,
    act,
    boot_as,
    button,
    check_layout,
    confirm,
    lane,
    link,
    more_options,
    open_journey,
    sign_in,
    submit,
    timeline,
)
from tests.system.support.cloud import fleet, gpu, host

GPU = {"pci_passthrough:alias": "GPU:1"}


@pytest.fixture
def cloud(tmp_path, page):
    with cloud_with_users(tmp_path, fleet(host("secret", [gpu(1)])), reservations_enabled=True) as cloud:
        cloud.flavor("t4.x1", GPU, id="t4.x1")
        cloud.flavor("patient", GPU | {"jetbridge:release_on_stop": "true", "jetbridge:wait": "1d"}, id="patient")
        yield cloud
        page.goto("about:blank")


def test_a_stopped_server_is_released_and_starts_without_its_gpu_while_that_is_busy(page, cloud):
    server = boot_as(cloud, "admin", "mine")
    sign_in(page, cloud, "admin", f"servers/{server}")
    act(page, "Stop", "Stopped")
    act(page, "Release", "Stopped")
    expect(button(page, "Release")).to_have_count(0)
    check_layout(page, "released")
    other = boot_as(cloud, "outsider", "theirs")
    page.reload()
    expect(page.locator(".notice", has_text="is in use")).to_contain_text("Server theirs of outsider is using")
    expect(button(page, "Start")).to_have_count(0)
    check_layout(page, "start-withheld")
    act(page, "Start without GPUs", "Running")
    expect(page.locator(".heading")).to_contain_text("Runs without its GPUs")
    assert (cloud.owned_addresses(server), len(cloud.owned_addresses(other))) == ([], 1)
    expect(open_journey(page, cloud, "Release mine")).to_contain_text("Stop the server and release it")
    expect(open_journey(page, cloud, "Start mine")).to_contain_text("Claim devices again")


def test_a_start_whose_gpu_is_taken_while_its_dialog_is_open_joins_the_queue(page, cloud):
    server = boot_as(cloud, "member", "mine")
    cloud.act(server, "jetbridge:stop")
    cloud.wait(server, "SHUTOFF")
    sign_in(page, cloud, "member", f"servers/{server}")
    button(page, "Start").click()
    boot_as(cloud, "outsider", "theirs")
    page.get_by_role("dialog").get_by_role("button", name="Start").click()
    expect(page.locator(".heading")).to_contain_text("Waiting")


def test_a_member_asks_to_wait_for_a_launch_and_for_a_start(page, cloud):
    server = boot_as(cloud, "member", "mine")
    cloud.act(server, "os-stop")
    cloud.wait(server, "SHUTOFF")
    cloud.act(server, "jetbridge:release")
    cloud.wait(server, "SHUTOFF")
    boot_as(cloud, "outsider", "theirs")
    sign_in(page, cloud, "member", f"servers/{server}")
    act(page, "Join queue", "Waiting")
    page.goto(page.url.replace(f"servers/{server}", "launch?flavor=t4.x1"))
    page.get_by_label("Name").fill("second")
    more_options(page)
    page.get_by_label("Wait for busy GPUs").fill("2h")
    check_layout(page, "launch-and-wait")
    accept_licence(page)
    button(page, "Join queue").click()
    expect(page.locator(".notice")).to_contain_text("number 2 in the queue")


def test_an_admin_sees_the_existing_servers_before_they_get_a_time_limit(page, cloud):
    server = boot_as(cloud, "member", "mine", "patient")
    sign_in(page, cloud, "admin", "flavors")
    button(page, "Rules for turns: patient").click()
    page.get_by_label("Also for existing servers").check()
    check_layout(page, "rules")
    submit(page, "Save", {"Time limit": "8h"})
    expect(page.get_by_role("dialog", name="Existing servers").locator("tr", has_text="mine")).to_contain_text(
        "None now, then 8h"
    )
    check_layout(page, "rules-preview")
    assert "jetbridge:time_limit" not in cloud.client.get("/flavors/patient/os-extra_specs").text
    submit(page, "Apply")
    expect(page.locator("main")).to_contain_text("jetbridge:time_limit=8h")
    for action, status in ("os-stop", "SHUTOFF"), ("os-start", "ACTIVE"):
        cloud.act(server, action)
        cloud.wait(server, status)
    assert cloud.show(server)["flavor"]["extra_specs"]["jetbridge:time_limit"] == "8h"


def test_a_member_gives_a_released_server_another_flavor(page, cloud):
    server = boot_as(cloud, "member", "mine", "patient")
    sign_in(page, cloud, "member", f"servers/{server}")
    act(page, "Stop", "Stopped")
    act(page, "Change flavor")
    expect(page.locator("main")).to_contain_text("t4.x1")
    act(page, "Start", "Running")
    assert cloud.show(server)["flavor"]["original_name"] == "t4.x1"


def test_a_member_waits_in_the_queue_cancels_one_request_and_the_other_starts(page, cloud):
    holder = boot_as(cloud, "outsider", "secret-holder", "patient")
    sign_in(page, cloud, "member", "launch?flavor=patient")
    expect(page.locator(".choice .badge")).to_have_text(["None free, can wait", "None free"])
    page.get_by_label("Name").fill("first")
    accept_licence(page)
    button(page, "Join queue").click()
    expect(page.locator(".heading .badge")).to_have_text("Waiting")
    expect(page.locator(".notice")).to_contain_text("number 1 in the queue")
    check_layout(page, "waiting")
    second = boot_as(cloud, "member", "second", "patient", status=None)
    link(page, "Queue").click()
    expect(page.locator("td[data-label=Position]")).to_have_text(["1", "2"])
    expect(page.locator("main")).not_to_contain_text("secret")
    check_layout(page, "queue-of-two")
    confirm(page, "Leave queue", "Leave queue: first")
    expect(page.locator("td[data-label=Server] a")).to_have_text(["second"])
    cloud.act(holder, "os-stop")
    expect(page.locator(".empty").first).to_contain_text("No request is waiting")
    cloud.wait(second, "ACTIVE")


def test_members_see_who_has_the_gpu_and_other_projects_see_counts(page, cloud):
    boot_as(cloud, "member", "train", "patient")
    boot_as(cloud, "outsider", "secret-request", "patient", status=None)
    cloud.until(lambda: cloud.sql("SELECT 1 FROM builds WHERE state = 'waiting' AND step = 'wait'"), "it waits")
    sign_in(page, cloud, "member", "queue")
    expect(lane(page, "Card 1")).to_contain_text("member · train · no time limit")
    expect(lane(page, "1. Another project")).to_contain_text("No start is known")
    expect(page.locator(".empty").first).to_contain_text("1 request of another project is waiting")
    expect(page.locator("main")).not_to_contain_text("secret")
    check_layout(page, "holders")


def test_a_journey_shows_the_wait_and_continues_when_the_gpu_is_free(page, cloud):
    holder = boot_as(cloud, "outsider", "holder", "patient")
    server = boot_as(cloud, "member", "next", "patient", status=None)
    sign_in(page, cloud, "admin", f"journeys/{server}")
    expect(page.locator(".notice", has_text="in the queue")).to_be_visible()
    check_layout(page, "journey-waiting")
    cloud.act(holder, "os-stop")
    expect(page.locator(".heading .badge")).to_have_text("Succeeded")
    steps = open_journey(page, cloud, "Create next").locator(".title")
    expect(steps).to_contain_text(["Join the queue", "Serve the queue", "Leave the queue", "Start the guest"])
    check_layout(page, "journey-waited")


def test_a_refused_reservation_offers_the_earliest_time_and_the_timeline_shows_both(page, cloud):
    sign_in(page, cloud, "member", "queue")
    confirm(page, "Reserve", "Reserve GPUs", **{"Reservation name (optional)": "paper", "Duration": "2h"})
    button(page, "Reserve GPUs").click()
    submit(page, "Reserve", {"Reservation name (optional)": "thesis", "Duration": "6h"})
    expect(page.get_by_role("dialog")).to_contain_text("earliest possible time")
    check_layout(page, "reserve")
    submit(page, "Reserve")
    expect(timeline(page).locator(".caption")).to_contain_text(["unused", " to "])
    check_layout(page, "two-reservations")
    first, second = (bar.bounding_box() for bar in timeline(page).locator("li .reserved").all())
    assert second["x"] >= first["x"] + first["width"] - 1
    assert second["width"] == pytest.approx(3 * first["width"], rel=0.05)
    confirm(page, "Delete", "Delete: paper")
    expect(timeline(page).locator(".label")).to_have_text(["thesis member"])


def test_a_member_is_not_offered_a_start_that_only_an_admin_can_reserve(page, cloud):
    held = {"flavor": "t4.x1", "start": "now", "duration": "31d"}
    cloud.client.post(f"{cloud.url}/jetbridge/v1/reservations", json={"reservation": held}).raise_for_status()
    sign_in(page, cloud, "member", "queue")
    button(page, "Reserve GPUs").click()
    submit(page, "Reserve", {"Duration": "2h"})
    expect(page.get_by_role("dialog")).to_contain_text("only an administrator can reserve that far ahead")


def test_only_a_reservation_that_can_work_is_offered(page, cloud):
    cloud.flavor("spot", GPU | {"jetbridge:preemptible": "true"})
    cloud.flavor("pair", {"pci_passthrough:alias": "GPU:2"})
    cloud.flavor("huge", GPU, ram=2**24)
    cloud.flavor("plain", {})
    boot_as(cloud, "member", "holder")  # a GPU in use can be reserved for later
    sign_in(page, cloud, "member", "queue")
    button(page, "Reserve GPUs").click()
    dialog = page.get_by_role("dialog")
    expect(dialog.locator("option")).to_have_text([re.compile(r"^patient "), re.compile(r"^t4\.x1 ")])
    expect(dialog.get_by_label("Servers")).to_have_attribute("max", "1")
    check_layout(page, "reserve-offers")
    button(dialog, "Cancel").click()

    cloud.client.put(f"{cloud.url}/jetbridge/v1/quotas/vision", json={"limits": {"GPU": 0}}).raise_for_status()
    button(page, "Reserve GPUs").click()
    expect(dialog).to_contain_text("No flavor can be reserved")


def test_the_dialogs_of_someone_elses_reservation_name_its_owner(page, cloud):
    body = {"reservation": {"flavor": "t4.x1", "start": "now", "duration": "2h", "name": "paper"}}
    cloud.client.post(f"{cloud.url}/jetbridge/v1/reservations", json=body, auth=("member", PASSWORD)).raise_for_status()
    sign_in(page, cloud, "admin", "queue")
    for label in "Change end: paper", "Delete: paper":
        button(page, label).click()
        expect(page.get_by_role("dialog")).to_contain_text("This reservation belongs to member")
        page.keyboard.press("Escape")


def test_a_refused_extension_offers_the_latest_end(page, cloud):
    for start in "now", f"{utcnow() + timedelta(hours=5):%Y-%m-%dT%H:%M}Z":
        body = {"reservation": {"flavor": "t4.x1", "start": start, "duration": "2h", "name": start[:3]}}
        theirs = cloud.client.post(f"{cloud.url}/jetbridge/v1/reservations", json=body).json()["reservation"]
    sign_in(page, cloud, "admin", "queue")
    button(page, "Change end: now").click()
    submit(page, "Save", {"End": f"{utcnow() + timedelta(days=2):%Y-%m-%dT%H:%M}"})
    expect(page.get_by_role("dialog")).to_contain_text("latest possible time")
    check_layout(page, "change-end")
    submit(page, "Save")
    expect(page.get_by_role("dialog")).to_have_count(0)
    assert (
        cloud.client.get(f"{cloud.url}/jetbridge/v1/reservations/now").json()["reservation"]["end"] == theirs["start"]
    )
