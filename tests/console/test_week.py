"""Three members of one project and one of another share one GPU for a week, on default settings."""

import re

import pytest
from playwright.sync_api import expect

from tests.console.conftest import cloud_with_users
from tests.console.steps import (
    act,
    button,
    check_layout,
    confirm,
    lane,
    launch,
    link,
    sign_in,
    submit,
    visit,
    wait_until_loaded,
)
from tests.system.support.turns import ONE_MACHINE

USERS = {"admin": "admin:admin", "dan": "speech:member", **dict.fromkeys(("ann", "amy", "carol"), "vision:member")}
OF_VISION = re.compile(r"\b(ann|amy|carol|vision|train|sweep|tune)\b")


class Week:
    """The people take turns at one browser. ``servers`` has the IDs by name."""

    def __init__(self, page, cloud):
        self.page, self.cloud, self.servers = page, cloud, {}
        self.bar, self.dialog = page.get_by_label("Most urgent notice"), page.get_by_role("dialog")
        self.listed = self.card("Project ")

    def card(self, title):
        return self.page.locator(".card", has=self.page.get_by_role("heading", name=title))

    def leave(self):
        if self.page.url != "about:blank":
            button(self.page, "Sign out").click()
            expect(button(self.page, "Sign in")).to_be_visible()
            self.page.goto("about:blank")

    def arrive(self, user):
        self.leave()
        sign_in(self.page, self.cloud, user)
        expect(self.page.locator("h1")).to_have_text("Fleet" if user == "admin" else "Servers")

    def launch(self, name, label):
        link(self.page, "Servers").first.click()
        link(self.page, "Launch server").first.click()
        self.servers[name] = launch(self.page, name, label)
        expect(self.page.locator(".heading .badge")).to_have_text("Running" if label == "Launch" else "Waiting")

    def open(self, name):
        link(self.listed, name).click()
        expect(self.page.locator("h1")).to_have_text(name)
        wait_until_loaded(self.page)

    def expect_once(self, *texts):
        for text in texts:
            expect(self.page.get_by_text(text).filter(visible=True)).to_have_count(1)


def ann_takes_the_gpu_and_queues_more(week, page):
    week.arrive("ann")
    week.launch("train", "Launch")
    week.expect_once("Owner: ann (you)", "Tesla T4", "Project")
    check_layout(page, "week-own-server")
    week.launch("sweep", "Join queue")


def amy_sees_who_has_it_and_goes_before_the_sweep(week, page):
    week.arrive("amy")
    expect(lane(page, "Card 1")).to_contain_text("ann · train · no time limit")
    week.launch("tune", "Join queue")
    week.expect_once("number 1 in the queue")
    link(page, "Queue").first.click()
    button(page, "Leave queue: sweep").click()
    expect(week.dialog).to_contain_text("Server sweep belongs to ann")
    button(week.dialog, "Cancel").click()


def dan_sees_only_counts_and_ann_hears_of_the_wait(week, page):
    week.arrive("dan")
    expect(lane(page, "Card 1")).to_contain_text("Another project")
    expect(page.locator("body")).not_to_contain_text(OF_VISION, use_inner_text=True)
    link(page, "Queue").click()
    week.expect_once("2 requests of other projects are waiting")
    expect(page.locator("body")).not_to_contain_text(OF_VISION, use_inner_text=True)

    week.arrive("ann")
    expect(week.bar).to_contain_text(re.compile("train.*wait"))
    expect(week.listed.locator("td[data-label=Owner]")).to_have_text(["ann (you)", "ann (you)", "amy"])
    check_layout(page, "week-start-page")
    page.get_by_label("Owner").select_option(label="Only mine")
    expect(week.listed.locator("td[data-label=Name]")).to_have_text(["sweep", "train"])
    page.get_by_label("Owner").select_option(label="Any owner")
    expect(link(week.listed, "tune")).to_be_visible()


def carol_stops_anns_server_and_ann_learns_who_did(week, page):
    week.arrive("carol")
    week.open("train")
    button(page, "Stop").click()
    expect(week.dialog).to_contain_text("Server train belongs to ann")
    check_layout(page, "week-stop-colleague")
    submit(page, "Stop")
    week.cloud.wait(week.servers["tune"], "ACTIVE")

    week.arrive("ann")
    expect(week.bar).to_contain_text("carol stopped the server")
    week.open("train")
    week.expect_once("carol stopped the server")
    check_layout(page, "week-stopped")


def amy_gives_her_server_to_carol_and_dan_queues(week, page):
    week.arrive("amy")
    expect(week.bar).to_contain_text("Server tune has started")
    week.open("tune")
    button(page, "More actions").click()
    button(page, "Give away").click()
    expect(week.dialog.get_by_role("option")).to_have_text(["ann", "carol"])
    expect(week.dialog).not_to_contain_text("belongs to")
    week.dialog.get_by_label("New owner").select_option(label="carol")
    submit(page, "Give away")
    week.expect_once("Owner: carol")

    week.arrive("dan")
    week.launch("decode", "Join queue")
    week.expect_once("number 1 in the queue")


def the_admin_limits_the_turn_and_carol_ends_it(week, page):
    week.arrive("admin")
    visit(page, week.cloud, f"servers/{week.servers['tune']}")
    expect(week.card("Connect")).not_to_contain_text("jetbridge ssh")
    confirm(page, "Set time limit", "Set time limit: tune", Limit="8h")

    week.arrive("carol")
    page.get_by_title("Notices").click()
    expect(page.locator("main")).to_contain_text("changed the server's time limit to 8h")
    expect(page.locator("main")).to_contain_text("amy gave the server to carol")
    link(page, "Servers").first.click()
    expect(page.locator("body")).not_to_contain_text(re.compile(r"\b(dan|decode|speech)\b"), use_inner_text=True)
    week.open("tune")
    week.expect_once("Owner: carol (you)", "This server has a time limit", "Its key is not one of your key pairs")
    check_layout(page, "week-given")
    act(page, "Stop", "Stopped")
    week.cloud.wait(week.servers["decode"], "ACTIVE")


def dan_finishes_and_the_sweep_has_its_turn(week, page):
    week.arrive("dan")
    expect(week.bar).to_contain_text("Server decode has started")
    week.open("decode")
    act(page, "Stop", "Stopped")
    week.cloud.wait(week.servers["sweep"], "ACTIVE")

    week.arrive("ann")
    expect(week.bar).to_contain_text("Server sweep has started")
    expect(lane(page, "Card 1")).to_contain_text("sweep")


DAYS = (
    ann_takes_the_gpu_and_queues_more,
    amy_sees_who_has_it_and_goes_before_the_sweep,
    dan_sees_only_counts_and_ann_hears_of_the_wait,
    carol_stops_anns_server_and_ann_learns_who_did,
    amy_gives_her_server_to_carol_and_dan_queues,
    the_admin_limits_the_turn_and_carol_ends_it,
    dan_finishes_and_the_sweep_has_its_turn,
)


@pytest.mark.timeout(900)
def test_a_teams_week(page, tmp_path):
    with cloud_with_users(tmp_path, ONE_MACHINE, USERS) as cloud:
        cloud.client.post(f"{cloud.url}/jetbridge/v1/flavor-proposals").raise_for_status()  # as `jetbridge init` does
        week = Week(page, cloud)
        for day in DAYS:
            day(week, page)
            week.leave()
            cloud.advance(days=1)
