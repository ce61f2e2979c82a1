"""A start that moves its server to another host."""

from playwright.sync_api import expect

from tests.console.conftest import PASSWORD, cloud_with_users
from tests.console.steps import act, boot_as, button, check_layout, confirm, open_journey, sign_in, submit
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.gates import Gates

SPECS = {"pci_passthrough:alias": "GPU:1", "jetbridge:release_on_stop": "true"}


def test_the_owner_sees_the_copy_cancels_it_and_starts_again(page, tmp_path):
    with cloud_with_users(tmp_path, fleet(host("h1", [gpu(1)]), host("h2", [gpu(1)]))) as cloud:
        cloud.stop()
        cloud.start(gates := Gates())
        cloud.client.auth = ("admin", PASSWORD)
        cloud.flavor("t4.x1", SPECS, id="t4.x1")
        server = boot_as(cloud, "admin", "mine")
        sign_in(page, cloud, "admin", f"servers/{server}")
        act(page, "Stop", "Stopped")
        boot_as(cloud, "outsider", "theirs")
        button(page, "Start").click()
        with gates.holding("transfer-disks", lambda: submit(page, "Start")):
            expect(page.locator(".notice", has_text="is moving to a host").get_by_role("progressbar")).to_be_visible()
            check_layout(page, "moving")
            confirm(page, "Cancel start", "Cancel start: mine")
        expect(page.locator(".notice", has_text="it was cancelled")).to_be_visible()
        act(page, "Start", "Running")
        cloud.execute_sql("UPDATE instance_actions SET message = 'Its address changed.' WHERE message IS NULL")
        page.reload()
        expect(page.locator(".notice.info")).to_contain_text("Its address changed.")
        expect(open_journey(page, cloud, "Start mine")).to_contain_text("Bring the disks to the new host")
        page.goto("about:blank")
