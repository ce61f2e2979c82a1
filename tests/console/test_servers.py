"""Launching and operating servers."""

import re

from playwright.sync_api import expect

from jetbridge.api.compute.keypairs import generate
from tests.console.steps import (
    accept_licence,
    act,
    boot_as,
    button,
    confirm,
    link,
    more_options,
    sign_in,
    submit,
    visit,
)
from tests.system.support.cloud import fleet, host, running
from tests.system.support.drives import RESUME_FAILS


def test_a_server_is_launched_followed_live_stopped_started_and_deleted(page, cloud):
    sign_in(page, cloud, "admin", "servers")
    link(page.locator(".empty"), "Launch server").click()
    page.get_by_label("Name").fill("notebook")
    page.get_by_label("t4.x2").check()
    accept_licence(page)
    button(page, "Launch").click()
    expect(page.locator(".stage")).to_contain_text(re.compile(r"Step ([3-9]|\d\d) of"))  # it advances by itself
    expect(page.locator(".heading .badge")).to_have_text("Succeeded")
    expect(page.locator(".timeline")).to_contain_text("Start the guest")

    link(page, "Open server").click()
    cards = page.locator("tr", has_text="2 × Tesla T4").get_by_role("link")
    expect(cards).to_have_count(2)
    device = cards.first.get_attribute("href").removeprefix("#/")
    for tab, text in (("Scheduling", "GPU gets 0000:3b:00.0"), ("XML", "<hostdev"), ("Events", "Create")):
        link(page, tab).click()
        expect(page.locator(".card", has_text=text)).to_be_visible()
    act(page, "Stop", "Stopped")
    act(page, "Start", "Running")
    act(page, "Delete")
    expect(page.locator(".empty")).to_contain_text("No servers yet")
    assert cloud.statuses() == ["available"] * 4

    visit(page, cloud, device)
    expect(page.locator("tr", has_text="notebook").locator("time")).to_have_count(2)
    link(page, "notebook").click()
    expect(page.locator("h1")).to_have_text("Create notebook")


def test_a_deleted_server_is_undeleted_and_then_erased(page, cloud):
    server = boot_as(cloud, "member", "mistake")
    sign_in(page, cloud, "member", f"servers/{server}")
    act(page, "Delete")
    cloud.wait_gone(server)
    visit(page, cloud, "servers")
    page.reload()
    confirm(page, "Undelete", "Undelete: mistake")
    expect(link(page, "mistake")).to_be_visible()
    expect(button(page, "Undelete: mistake")).to_have_count(0)

    cloud.delete(cloud.wait(server, "SHUTOFF")["id"])
    cloud.wait_gone(server)
    page.reload()
    confirm(page, "Erase", "Erase: mistake")
    expect(button(page, "Erase: mistake")).to_have_count(0)
    assert server not in cloud.deleted_servers()


def test_the_launch_form_says_beforehand_whether_the_servers_fit(page, cloud):
    sign_in(page, cloud, "admin", "launch?flavor=t4.x2")
    expect(page.locator(".notice.good")).to_contain_text("On secret-")
    more_options(page)
    page.get_by_label("Number of servers").fill("3")
    expect(page.locator(".notice.info")).to_contain_text("A server that does not fit will wait")
    page.get_by_label("Wait for busy GPUs").fill("0")
    expect(page.locator(".notice.warn")).to_contain_text("Fix:")
    page.get_by_label("t4.x1").check()
    expect(page.locator(".notice.good")).to_contain_text("3 servers of t4.x1")


def test_a_server_that_a_full_disk_paused_shows_the_cause(page, tmp_path):
    with running(tmp_path, fleet(host("h1", [], simulate=RESUME_FAILS))) as cloud:
        server = cloud.wait(cloud.boot(cloud.flavor("f", {})), "ACTIVE")
        cloud.service.agents["h1"].host.connection.guest_write_fails(server["OS-EXT-SRV-ATTR:instance_name"])
        visit(page, cloud, f"servers/{server['id']}")
        expect(page.locator(".notice.bad", has_text="server is paused")).to_contain_text("disk is full")


def test_each_operation_has_an_action_and_a_journey(page, cloud):
    server = boot_as(cloud, "member", "mover")
    sign_in(page, cloud, "admin", f"servers/{server}")
    for label, status, devices in (
        ("Pause", "Paused", 1),
        ("Unpause", "Running", 1),
        ("Shelve", "Stopped", 0),
        ("Unshelve", "Running", 1),
        ("Migrate", "Resized", 2),
        ("Revert", "Running", 1),
        ("Resize", "Resized", None),
        ("Confirm", "Running", 2),
        ("Snapshot", "Running", 2),
        ("Rebuild", "Running", 2),
        ("Rescue", "Rescued", 2),
        ("End rescue", "Running", 2),
        ("Reset state", "Running", 2),
    ):
        act(page, label)
        cloud.until(lambda: cloud.show(server)["OS-EXT-STS:task_state"] is None, label)
        page.reload()
        expect(page.locator(".heading .badge")).to_have_text(status)
        assert devices in (None, len(cloud.owned_addresses(server))), label
    visit(page, cloud, "journeys")
    expect(page.locator("tr", has_text="mover").filter(has_not_text="Succeeded")).to_have_text([])
    link(page, "Migrate mover").click()
    expect(page.locator(".timeline")).to_contain_text("Claim the destination")
    link(page, "Open server").click()
    act(page, "Force delete")
    cloud.wait_gone(server)


def test_a_server_is_evacuated_from_a_host_that_is_down(page, cloud):
    server = boot_as(cloud, "member", "stranded")
    source = cloud.show(server)["OS-EXT-SRV-ATTR:host"]
    (service,) = cloud.client.get("/os-services", params={"host": source}).json()["services"]
    cloud.client.put(f"/os-services/{service['id']}", json={"forced_down": True}).raise_for_status()
    try:
        sign_in(page, cloud, "admin")
        expect(page.locator(".models .gauge")).to_have_attribute("aria-label", "1 used, 1 offline, 2 free")
        visit(page, cloud, f"servers/{server}")
        act(page, "Evacuate")
        expect(link(page, "secret-2" if source == "secret-1" else "secret-1")).to_be_visible()
        cloud.wait(server, "SHUTOFF", "ACTIVE")
    finally:
        cloud.update_resources(source)
        cloud.client.put(f"/os-services/{service['id']}", json={"forced_down": False}).raise_for_status()
        cloud.update_resources(source)


def test_a_pasted_key_and_a_password_are_offered_and_an_admin_sets_a_time_limit(page, cloud):
    server = boot_as(cloud, "member", "locked-out")
    sign_in(page, cloud, "admin", f"servers/{server}")
    for label, values in (
        ("New SSH key", {"Public key": generate()[1]}),
        ("New password", {"New password": "long enough", "Repeat the password": "long enough"}),
    ):
        button(page, "More actions").click()
        button(page, label).click()
        if label == "New SSH key":
            page.locator("dialog select").select_option(label="Paste a public key")
        for name, value in values.items():
            page.locator("dialog").get_by_label(name, exact=True).fill(value)
        submit(page, label)
        expect(page.locator("main")).to_contain_text("The new login is offered")
    button(page, "Set time limit: locked-out").click()
    page.locator("dialog").get_by_label("Limit").fill("2d")
    submit(page, "Set time limit")
    expect(page.locator("main")).to_contain_text("It will be stopped in 48 h (20")


def test_a_paused_server_can_be_hard_rebooted(page, cloud):
    server = boot_as(cloud, "member", "frozen")
    sign_in(page, cloud, "member", f"servers/{server}")
    act(page, "Pause", "Paused")
    act(page, "Hard reboot", "Running")


def test_a_resize_that_fits_nowhere_is_refused_in_its_dialog(page, cloud):
    sign_in(page, cloud, "member", f"servers/{boot_as(cloud, 'member', 'stays')}")
    button(page, "More actions").click()
    button(page, "Resize").click()
    page.get_by_label("New flavor").select_option("t4.x3")
    submit(page, "Resize")
    expect(page.get_by_role("dialog")).to_contain_text("3 wanted")
    expect(page.locator(".heading .badge")).to_have_text("Running")
