"""The fleet and Learn pages, error states, and the accessibility of every page."""

import re

import pytest
from playwright.sync_api import expect

from jetbridge.config.settings import Settings
from tests.console.steps import button, layout_problems, link, serious_violations, visit, wait_until_loaded
from tests.system.support.cloud import fleet, gpu, host, running


def test_the_fleet_counts_devices_and_filters_hosts(page, demo):
    page.goto(demo.url)
    expect(page.locator(".models li", has_text="Tesla T4")).to_contain_text("11 of 12 free")
    expect(page.locator(".models li", has_text="A40-12Q")).to_contain_text("7 of 8 free")
    expect(page.locator(".models li", has_text="V100")).to_contain_text("1 of 2 free")
    expect(page.locator(".list li", has_text="h100.x2")).to_contain_text("3 more")
    expect(page.locator(".list li", has_text="v100.x1")).to_contain_text("1 × Tesla V100")
    expect(page.locator(".list li", has_text="A40-12Q")).to_contain_text("7 more")
    expect(page.locator(".list li", has_text="t4.x6")).to_contain_text("None free")
    names = page.locator("td[data-label=Host]")
    page.get_by_label("Device model").select_option("Tesla T4")
    expect(names).to_have_text(["t4-1", "t4-2", "t4-3"])
    page.get_by_label("Search hosts").fill("-2")
    expect(names).to_have_text(["t4-2"])
    page.wait_for_url(lambda url: "q=-2" in url)
    page.reload()
    expect(names).to_have_text(["t4-2"])
    page.get_by_label("Host state").select_option("down")
    link(page, "Clear the filters").click()
    expect(names).to_have_count(9)


def test_the_demo_has_a_waiting_request_a_reservation_and_a_volume(page, demo):
    visit(page, demo, "queue")
    expect(page.locator("tr", has_text="next-run").first).to_contain_text("gpu.A100")
    expect(page.locator("main")).to_contain_text("workshop")
    visit(page, demo, "volumes")
    expect(page.locator("tr", has_text="results")).to_contain_text("training")


def test_no_server_of_the_demo_has_a_warning(demo):
    assert {name: each["guest_warnings"] for name, each in demo.servers.items() if each["guest_warnings"]} == {}


def test_a_host_page_draws_the_topology_and_leads_to_a_device_history(page, demo):
    visit(page, demo, f"hosts/{demo.servers['training']['host']}")
    expect(page.locator(".numa h3")).to_have_text(["NUMA node 0", "NUMA node 1"])
    expect(page.locator(".switch")).to_have_count(2)
    expect(page.locator(".branch", has_text="training").locator(".badge")).to_have_text(["Used", "Used"])
    page.locator(".tile", has_text="training").first.click()
    expect(page.locator("tr", has_text="Still held")).to_contain_text("training")
    visit(page, demo, "hosts/a40-1")
    expect(page.locator(".numa", has_text="NUMA node 1").locator(".tile")).to_contain_text("0000:ca:00.0")


def test_the_fleet_and_host_pages_warn_of_a_disk_below_its_reserve(page, tmp_path):
    with running(tmp_path, fleet(host("h1", [gpu(1)])), Settings(min_free_disk_mb=2**30)) as cloud:
        cloud.update_resources("h1")
        for path, title in (("", "is nearly full"), ("hosts/h1", "The disk is nearly full")):
            visit(page, cloud, path)
            expect(page.locator(".notice, .attention li", has_text=title).first).to_contain_text("below the reserve")
        page.goto("about:blank")


def test_the_questions_explain_answers_and_the_exercise_works_by_drag_and_keyboard(page, demo):
    visit(page, demo, "learn?chapter=quiz")
    page.get_by_label("Yes, it becomes claimed").check()
    expect(page.locator(".notice")).to_contain_text("Not quite")
    for response in ("CUSTOM_PCI_10DE_1EB8", "No, it stays available", "By a UUID"):
        page.get_by_label(response).check()
    expect(page.locator(".notice strong")).to_have_text(["Correct"] * 3)
    button(page, "Alias").drag_to(page.get_by_text("Tells libvirt"))
    expect(page.locator(".notice").last).to_contain_text("not the job")
    button(page, "Alias").drag_to(page.get_by_text("Gives a kind"))
    for job in ("Stores what", "Rejects hosts", "Reserves amounts", "Assigns specific", "Tells libvirt"):
        page.keyboard.press("Enter")  # the focus has moved to the next stage
        page.get_by_text(job).press("Enter")
    expect(page.locator(".notice").last).to_contain_text("All matched")


def test_bad_links_and_outages_say_what_to_do(page, demo):
    for path in ("nowhere", "%zz", "hosts/gone", "servers/gone", "journeys/gone"):
        visit(page, demo, path)
        expect(link(page, "Go to the start page")).to_be_visible()
    visit(page, demo, "journeys")
    page.context.set_offline(True)
    link(page, "Failed").click()
    expect(page.get_by_role("alert")).to_contain_text("jetbridge status")
    page.context.set_offline(False)
    button(page, "Try again").click()
    expect(page.locator("tbody tr")).to_have_count(2)


@pytest.mark.parametrize(("scheme", "width"), [("light", 1440), pytest.param("dark", 360, marks=pytest.mark.ci)])
def test_every_page_passes_axe_and_fits_the_screen(page, demo, scheme, width):
    good, bad = demo.servers["training"], demo.servers["bad-host"]
    page.emulate_media(color_scheme=scheme)
    page.set_viewport_size({"width": width, "height": 800})
    problems = []
    for path in (
        *("fleet", "servers", "launch", "journeys", "usage", "learn", "learn?chapter=failures", "learn?chapter=quiz"),
        *("learn?chapter=models", "queue", "volumes", "images", "flavors", "quotas", "start", "account"),
        f"hosts/{good['host']}",
        f"hosts/{good['host']}/devices/{good['devices'][0]['address']}",
        f"journeys/{bad['id']}",
        *(f"servers/{good['id']}?tab={tab}" for tab in ("", "scheduling", "events", "log", "xml")),
    ):
        visit(page, demo, path)
        expect(page.locator("[role=alert] .notice")).to_have_text([])
        problems += layout_problems(page, re.sub(r"[\w-]{36}|\W", "-", path))
    button(page, "Stop").click()
    wait_until_loaded(page)
    assert problems + serious_violations(page) == []
