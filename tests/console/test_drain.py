"""Draining and enabling a host."""

from playwright.sync_api import expect

from tests.console.steps import confirm, link, serious_violations, visit
from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.drains import held_drain
from tests.system.support.moves import Guest, delete_all
from tests.system.support.volumes import Volume


def test_a_drain_reports_each_server_and_can_be_repeated(page, tmp_path):
    full = {"fail": {"fetch_disk": {"error": "No space left on device", "times": 1}}}
    content = fleet(host("old", [gpu(bus) for bus in range(3)]), host("new", [gpu(0)], simulate=full))
    with running(tmp_path, content) as cloud:
        cloud.wait_hosts_reported()
        servers = {}
        for name, count in (("large", 2), ("small", 1), ("web", 0)):
            flavor = cloud.flavor(name, {"pci_passthrough:alias": f"GPU:{count}"} if count else {})
            servers[name] = cloud.boot(flavor, name, host="old")
            cloud.wait(servers[name], "ACTIVE")

        def hosts():
            return [cloud.wait(server, "ACTIVE")["OS-EXT-SRV-ATTR:host"] for server in servers.values()]

        visit(page, cloud, "hosts/old")
        link(page, "Drain").click()
        expect(page.locator("tr", has_text="Cannot move")).to_contain_text("large")
        expect(page.locator("tr", has_text="Restarts on new")).to_have_count(2)

        moves = page.locator("main [role=status]")
        confirm(page, "Drain")
        expect(moves.locator(".badge")).to_have_text(["Blocked", "Failed", "Moved"])
        expect(moves).to_contain_text("No space left on device")
        expect(page.locator("tr", has_text="Restarts on new")).to_have_count(1)
        assert hosts() == ["old", "old", "new"]
        assert serious_violations(page) == []

        cloud.act(servers["small"], "migrate")  # makes the displayed plan stale
        cloud.wait(servers["small"], "VERIFY_RESIZE")
        cloud.act(servers["small"], "confirmResize")
        cloud.wait(servers["small"], "ACTIVE")
        confirm(page, "Drain")
        expect(moves.locator(".badge")).to_have_text(["Blocked", "Skipped"])
        assert hosts() == ["old", "new", "new"]

        link(page, "old").click()
        expect(page.locator(".heading .badge")).to_have_text("Disabled")
        expect(page.locator(".notice")).to_contain_text("Its drain has failed")
        confirm(page, "Enable")
        expect(page.locator(".heading .badge")).to_have_text("Up")
        page.goto("about:blank")


def test_a_host_with_only_a_volume_shows_it_and_is_drained(page, tmp_path):
    with running(tmp_path, fleet(host("h1", []), host("h2", []))) as cloud:
        volume = Volume.attached_with_marker(Guest.boot(cloud, {}))
        delete_all(cloud)
        visit(page, cloud, "fleet")
        expect(page.locator("td[data-label=Servers]")).to_have_text(["01 volume", "0"])
        visit(page, cloud, "hosts/h1")
        expect(page.locator(".stats")).to_contain_text("Volumes1")
        link(page, "Drain").click()
        confirm(page, "Drain")
        expect(page.locator("main [role=status] .badge")).to_have_text(["Moved"])
        assert volume.host == "h2"
        page.goto("about:blank")


def test_a_drain_outlives_its_page_and_is_cancelled_from_another(page, tmp_path):
    with held_drain(tmp_path) as held:
        visit(page, held.cloud, "hosts/h1/drain")
        confirm(page, "Drain")
        held.wait_until_held()
        page.goto("about:blank")

        visit(page, held.cloud, "hosts/h1/drain")
        states = page.locator("main [role=status] .badge")
        expect(states).to_have_text(["Moving", "Waiting"])
        confirm(page, "Stop drain")
        assert serious_violations(page) == []
        assert held.finish() == [("ACTIVE", "h2"), ("ACTIVE", "h1")]
        expect(states).to_have_text(["Moved", "Cancelled"])
        expect(page.locator("tr", has_text="Restarts on h2")).to_have_count(1)
        page.goto("about:blank")
