"""A member submits jobs in the browser, and reads their results while the server is stopped."""

from playwright.sync_api import expect

from tests.console.steps import check_layout, launch, sign_in


def test_a_member_launches_with_a_job_and_runs_another(page, cloud):
    flavor = cloud.flavor("for-jobs", {})
    sign_in(page, cloud, "member", f"launch?flavor={flavor}")
    page.get_by_label("Job (optional)").fill("python first.py")
    launch(page, "train")
    panel = page.locator(".card", has_text="Submitted")
    expect(panel).to_contain_text("python first.py")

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
