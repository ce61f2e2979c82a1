"""The timeline of the GPUs and the admin's first page, on a desktop and on a phone."""

import re
from datetime import timedelta

import pytest
from playwright.sync_api import expect

from jetbridge.db.clock import utcnow
from tests.console.conftest import PASSWORD, cloud_with_users
from tests.console.steps import boot_as, button, check_layout, lane, link, row, sign_in, timeline
from tests.system.support.cloud import fleet, gpu, host

USERS = {"admin": "admin:admin", "dan": "speech:member"} | dict.fromkeys(("ann", "amy", "carol"), "vision:member")
A100 = {"vendor_id": "10de", "product_id": "20b5"}
CARDS = host("gpu1", [gpu(bus, **A100) for bus in (0x3B, 0x5E, 0xAF)])
A40 = gpu(0x65, product_id="2235", driver="nvidia", mdev_types={"nvidia-566": {"available": 4, "name": "A40-12Q"}})
CONFIG = {
    "pci": {"device_spec": [A100], "alias": [{"name": "A100", **A100, "device_type": "type-PCI"}]},
    "devices": {"enabled_mdev_types": ["nvidia-566"]},
}
WAITS = {"jetbridge:wait": "7d", "jetbridge:release_on_stop": "true"}
ONE, VGPU = {"pci_passthrough:alias": "A100:1"} | WAITS, {"resources:VGPU": "1"} | WAITS
EIGHT_HOURS = {"jetbridge:time_limit": "8h"}
FLAVORS = {
    "day": ONE | EIGHT_HOURS,
    "open": ONE,
    "all": ONE | {"pci_passthrough:alias": "A100:3"},
    "slice": VGPU | EIGHT_HOURS,
    "desk": VGPU,
}


class Lab:
    """Its turns can begin in the past. The stored times are moved, because the browser shares no simulated clock."""

    def __init__(self, cloud):
        self.cloud = cloud

    def run(self, user, name, flavor, hours_ago=0):
        server = boot_as(self.cloud, user, name, flavor)
        for table in "device_holdings", "time_limits":
            self._move(table, "started_at", server, hours_ago)
        return server

    def ran(self, *turns):
        """Run servers side by side, each a user, a flavor, and the hours since its start and its end."""
        servers = [boot_as(self.cloud, user, "earlier", flavor) for user, flavor, _, _ in turns]
        for server, (*_, start, end) in zip(servers, turns, strict=True):
            self.cloud.delete(server)
            self.cloud.wait_gone(server)
            self._move("device_holdings", "started_at", server, start)
            self._move("device_holdings", "ended_at", server, end)
        self.cloud.execute_sql("DELETE FROM notices")  # of these deletes

    def wait(self, user, name, flavor, hours_ago=0):
        server = boot_as(self.cloud, user, name, flavor, status=None)
        waits = "SELECT 1 FROM builds WHERE instance_uuid = :uuid AND state = 'waiting' AND step = 'wait'"
        self.cloud.until(lambda: self.cloud.sql(waits, uuid=server), f"{name} waits")
        self._move("queue_entries", "since", server, hours_ago)

    def reserve(self, user, name, flavor, in_hours, duration, count=1):
        start = f"{utcnow() + timedelta(hours=in_hours):%Y-%m-%dT%H:00}Z" if in_hours else "now"
        body = {"reservation": {"name": name, "flavor": flavor, "start": start, "duration": duration, "count": count}}
        url = f"{self.cloud.url}/jetbridge/v1/reservations"
        self.cloud.client.post(url, json=body, auth=(user, PASSWORD)).raise_for_status()

    def _move(self, table, column, server, hours_ago):
        time = f"{utcnow() - timedelta(hours=hours_ago):%Y-%m-%d %H:%M:%S.%f}"
        self.cloud.execute_sql(f"UPDATE {table} SET {column} = :time WHERE instance_uuid = :id", time=time, id=server)


@pytest.fixture
def lab(tmp_path, page):
    content = fleet(CARDS, host("gpu2", [A40]), **CONFIG)
    with cloud_with_users(tmp_path, content, USERS, reservations_enabled=True) as cloud:
        for name, specs in FLAVORS.items():
            cloud.flavor(name, specs, id=name)
        yield Lab(cloud)
        page.goto("about:blank")


def check_both_themes(page, name):
    for scheme in "dark", "light":
        page.emulate_media(color_scheme=scheme)
        check_layout(page, f"{name}-{scheme}")


@pytest.mark.ci
def test_a_busy_week_with_limits_for_a_member_and_an_admin(page, lab):
    lab.ran(("amy", "day", 22, 14), ("dan", "day", 23, 18), ("carol", "day", 30, 26))
    lab.ran(("ann", "day", 13, 5), ("ann", "day", 16, 9), ("amy", "slice", 20, 12), ("dan", "slice", 15, 7))
    lab.run("ann", "sweep1", "day", 2)
    lab.run("dan", "secret", "day", 5)
    lab.run("carol", "thesis", "open", 25)
    lab.run("amy", "render", "slice", 3)
    lab.run("dan", "secret-desk", "desk", 9)
    lab.reserve("ann", "paper", "day", 40, "1d")
    lab.reserve("dan", "secret-course", "slice", 20, "10h", count=2)
    lab.wait("ann", "sweep2", "day", 3)
    lab.wait("dan", "secret-next", "day", 2.5)
    lab.wait("amy", "finetune", "day", 1)
    lab.wait("carol", "big-run", "all", 0.5)

    sign_in(page, lab.cloud, "ann", "queue")
    chart = timeline(page)
    expect(chart).to_contain_text(
        re.compile(r"All 3 GPUs are in use\. 4 requests wait\. Your next turn is expected in")
    )
    expect(lane(page, "sweep1")).to_contain_text(re.compile(r"Card \d.*ann · sweep1 · until .*Before: "))
    expect(lane(page, "Another project · until")).to_contain_text("Card")
    expect(lane(page, "thesis")).to_contain_text("carol · thesis · no time limit")
    expect(lane(page, "sweep2")).to_contain_text(re.compile(r"From about .*, for up to 8 h · has waited 3(\.\d)? h"))
    expect(lane(page, "big-run")).to_contain_text("No start is known")
    expect(lane(page, "big-run").locator(".bar")).to_have_count(0)
    expect(row(page, "sweep2")).to_contain_text(re.compile(r"Joined 3 h ago"))
    expect(row(page, "sweep2").locator("td[data-label='Expected start']")).to_contain_text(re.compile(r"^in [\d.]+ h"))
    expect(chart.locator(".endless.held")).to_have_count(1)
    expect(page.locator("main")).not_to_contain_text(re.compile("secret|dan|speech|gpu1"))
    hour = lane(page, "Card 1").locator(".strip").bounding_box()["width"] / 96
    for text, mark, hours in ("sweep1", ".held", 6), ("sweep2", ".expected", 8), ("paper", ".reserved", 24):
        assert lane(page, text).locator(mark).bounding_box()["width"] / hour == pytest.approx(hours, abs=0.3)
    check_both_themes(page, "timeline")

    button(page, "2 weeks").press("Enter")
    expect(button(page, "2 weeks")).to_have_attribute("aria-pressed", "true")
    expect(button(page, "2 weeks")).to_be_focused()
    expect(lane(page, "thesis")).to_contain_text("Before: carol until")
    check_layout(page, "timeline-weeks")
    page.set_viewport_size({"width": 360, "height": 800})
    expect(chart.locator(".bar:visible")).to_have_count(0)
    expect(chart).to_contain_text(re.compile("thesis · no time limit.*for up to 8 h", re.S), use_inner_text=True)
    expect(button(page, "Change end: paper")).to_be_visible()

    button(page, "Sign out").click()
    expect(button(page, "Sign in")).to_be_visible()
    sign_in(page, lab.cloud, "admin")
    expect(lane(page, "dan of speech · secret · until")).to_contain_text("gpu1")
    expect(lane(page, "secret-next")).to_contain_text(re.compile(r"has waited 2\.\d h"))
    expect(page.locator(".attention")).to_contain_text("No backup is set up")
    check_both_themes(page, "first-page")


def test_without_limits_nothing_is_drawn_for_the_queue(page, lab):
    lab.run("carol", "thesis", "all", 30)
    lab.wait("ann", "sweep", "open")
    sign_in(page, lab.cloud, "ann")
    expect(timeline(page).locator(".endless.held")).to_have_count(3)
    expect(lane(page, "sweep")).to_contain_text("No start is known")
    expect(timeline(page).locator(".expected")).to_have_count(0)
    check_layout(page, "timeline-without-limits")


def test_the_timeline_follows_the_list_above_it(page, lab):
    server = lab.run("ann", "train", "day")
    without_its_own_poll = "const later = setTimeout; setTimeout = (run, ms) => ms === 10000 ? 0 : later(run, ms)"
    page.add_init_script(without_its_own_poll)
    sign_in(page, lab.cloud, "ann")
    expect(lane(page, "train")).to_contain_text("until")
    lab.cloud.client.post(f"/servers/{server}/action", json={"os-stop": None}).raise_for_status()
    expect(row(page, "train")).to_contain_text("Stopped")
    expect(lane(page, "train")).to_have_count(0)


def test_a_server_in_a_reservation_counts_once_with_an_empty_queue(page, lab):
    lab.reserve("ann", "paper", "open", 0, "1d", count=2)
    lab.run("ann", "figures", "open")
    lab.run("dan", "secret", "open")
    sign_in(page, lab.cloud, "amy", "queue")
    expect(timeline(page)).to_contain_text("2 in use, 1 reserved.")
    expect(lane(page, "figures")).to_contain_text("reserved until")
    expect(lane(page, "paper")).to_contain_text("1 of 2 in use")
    expect(timeline(page)).not_to_contain_text("Waiting")
    check_layout(page, "timeline-reservation")


def test_vgpus_are_a_band_with_the_projects_rows(page, lab):
    for user, name in ("ann", "desk1"), ("amy", "desk2"), ("dan", "secret1"), ("dan", "secret2"):
        lab.run(user, name, "slice", 6)
    lab.wait("ann", "desk3", "slice")
    sign_in(page, lab.cloud, "ann", "queue")
    band = timeline(page).locator("section", has_text="A40-12Q")
    expect(band).to_contain_text("All 4 vGPUs are in use. 1 request waits.")
    expect(band.get_by_role("link")).to_have_text(["desk1", "desk2", "desk3"])
    expect(band.locator(".area")).to_have_class(["area ours", "area others", "area expected"])
    check_layout(page, "timeline-vgpus")


def test_a_model_with_many_cards_is_a_band_that_says_who_has_most(page, lab):
    lab.cloud.reload(fleet(CARDS, host("gpu2", [A40]), {**CARDS, "name": "more[1-5]"}, **CONFIG))
    lab.cloud.wait_hosts_reported()
    for number in range(9):
        lab.run("ann" if number % 3 else "dan", f"run{number}", "day", number / 2)
    lab.run("amy", "large", "all", 20)
    lab.reserve("dan", "course", "day", 30, "12h", count=6)
    sign_in(page, lab.cloud, "admin")
    band = timeline(page).locator("section", has_text="A100")
    expect(band).to_contain_text("12 in use, 6 free. Most are with ann (6), ")
    expect(band.locator(".held")).to_have_count(8)
    check_layout(page, "timeline-many-cards")


def test_the_first_page_lists_faults_and_flavors_that_can_no_longer_start(page, lab):
    lab.run("ann", "train", "day", 1)
    lab.cloud.flavor("eight", {"pci_passthrough:alias": "A100:8"})
    [service] = lab.cloud.client.get("/os-services?binary=nova-compute&host=gpu1").json()["services"]
    lab.cloud.client.put(f"/os-services/{service['id']}", json={"forced_down": True}).raise_for_status()
    sign_in(page, lab.cloud, "admin")
    titles = page.locator(".attention strong")
    expect(titles).to_have_text(["Host gpu1 is down", "A flavor can no longer start", "No backup is set up"])
    expect(page.locator(".attention")).to_contain_text("eight: it needs 8 GPUs, and no host has more than 3")
    expect(lane(page, "train")).to_contain_text("out of service")
    check_layout(page, "first-page-faults")
    link(page, "Host gpu1 is down").click()
    expect(page.locator("h1")).to_have_text("gpu1")


def test_an_unused_reservation_a_preemptible_holder_and_an_fpga_are_shown_as_they_are(page, lab):
    fpga = {"vendor_id": "10ee", "product_id": "5004"}
    devices = host("fpga1", [gpu(0x21, **fpga, **{"class": "0x120000"})])
    config = CONFIG | {"pci": CONFIG["pci"] | {"device_spec": [A100, fpga]}}
    lab.cloud.reload(fleet(CARDS, host("gpu2", [A40]), devices, **config))
    lab.cloud.wait_hosts_reported()
    lab.cloud.flavor("spot", ONE | {"jetbridge:preemptible": "true"}, id="spot")
    lab.reserve("ann", "paper", "open", 0, "1d")
    lab.run("dan", "thesis", "open")
    lab.run("carol", "sweep", "spot")
    for number in range(4):
        lab.run("amy", f"desk{number}", "desk")
    lab.wait("ann", "one-more-desk", "desk")
    lab.wait("carol", "big-run", "all")

    sign_in(page, lab.cloud, "ann", "queue")
    expect(lane(page, "Reserved, not in use")).to_contain_text("Card")
    expect(timeline(page).locator("section", has_text="A100")).not_to_contain_text("Free")
    expect(lane(page, "paper")).to_contain_text("unused · flavor open")
    expect(lane(page, "sweep")).to_contain_text("carol · sweep · stops when others need it")
    expect(timeline(page)).to_contain_text("The device is free.")
    for name in "one-more-desk", "big-run":
        expect(lane(page, name).locator(".label")).to_contain_text(f"1. {name}")
    check_layout(page, "timeline-as-it-is")
