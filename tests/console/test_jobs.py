"""A member submits jobs in the browser, and reads their results while the server is stopped."""

import pytest
from playwright.sync_api import expect

from tests.console.steps import button, check_layout, launch, more_options, sign_in, visit
from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.jobs import Jobs
from tests.system.support.queues import gpus

pytestmark = pytest.mark.ci


def test_a_member_launches_with_a_job_and_runs_another(page, cloud):
    flavor = cloud.flavor("for-jobs", {})
    sign_in(page, cloud, "member", f"launch?flavor={flavor}")
    more_options(page)
    page.get_by_label("Job (optional)").fill("false")
    launch(page, "train")
    panel = page.locator(".card", has_text="Submitted")
    expect(panel).to_contain_text("false")
    expect(panel).to_contain_text("Job failed")

    line = """echo "<img src=x>" 'a b' | cat"""
    page.get_by_role("button", name="Run a job").click()
    page.get_by_role("dialog").get_by_label("Command").fill(line)
    page.get_by_role("dialog").get_by_role("button", name="Run a job").click()
    expect(panel).to_contain_text(line)
    expect(panel).to_contain_text("Job succeeded")
    expect(panel.locator("pre")).to_contain_text("This guest is simulated")
    check_layout(page, "member-job")

    page.get_by_role("link", name="Servers", exact=True).first.click()
    expect(page.get_by_role("row", name="train")).to_contain_text("Job succeeded")
    cloud.client.delete(f"/flavors/{flavor}").raise_for_status()  # it would be the default of later tests' forms


def test_each_dialog_that_would_end_a_job_names_it_and_a_drain_can_wait(page, tmp_path):
    with running(tmp_path, fleet(host("h1", [gpu(1)]), host("h2", [gpu(1)]))) as cloud:
        site = Jobs(cloud)
        server = site.sleeping(gpus(1), host="h1")
        site.sleeping(gpus(1), host="h2")
        visit(page, cloud, f"servers/{server}")
        dialog = page.get_by_role("dialog")
        for label in ("Stop", "Reboot", "Hard reboot", "Shelve", "Delete", "Set time limit: s", "Pause"):
            expect(button(page, "More actions")).to_be_visible()
            if label not in ("Stop", "Set time limit: s") and not button(page, label).is_visible():
                button(page, "More actions").click()
            button(page, label).click()
            expect(dialog).to_be_visible()
            expect(dialog.get_by_text("Server s runs a job")).to_have_count(0 if label == "Pause" else 1)
            button(dialog, "Cancel").click()

        visit(page, cloud, "hosts/h1/drain")
        expect(page.locator("tr", has_text="Runs a job")).to_contain_text("moves to h2 and stays off")
        button(page, "Drain").click()
        expect(dialog).to_contain_text("The drain interrupts 1 running job")
        dialog.get_by_label("Wait for the jobs to end").check()
        button(dialog, "Drain").click()
        expect(page.locator("main [role=status]")).to_contain_text("It moves when its job has ended")
        assert site.job(server)["state"] == "running"
        page.goto("about:blank")
