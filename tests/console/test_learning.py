"""A member finds Learn and searches the manual."""

from playwright.sync_api import expect

from tests.console.steps import button, check_layout, link, sign_in


def test_a_member_plays_the_journey_and_sees_the_answers_on_a_phone(page, cloud):
    page.emulate_media(reduced_motion="no-preference")
    page.set_viewport_size({"width": 360, "height": 640})
    sign_in(page, cloud, "member")
    link(page, "Learn").click()
    step = page.get_by_label("Current step")
    expect(page.locator(".packet")).to_have_css("animation-name", "travel")
    expect(step).not_to_contain_text("You ask for a flavor")  # it plays by itself
    for _ in range(5):
        page.keyboard.press("ArrowRight")
    expect(step).to_contain_text("<hostdev")
    expect(link(page, "Replay a real request")).to_have_count(0)
    check_layout(page, "learn-journey")

    page.set_viewport_size({"width": 360, "height": 640})
    link(page, "The four models").click()
    button(page, "Conductor").first.click()
    expect(page.locator(".job")).to_be_in_viewport(ratio=1)
    link(page, "Test yourself").click()
    first = page.get_by_label("PGPU")
    first.evaluate("input => input.scrollIntoView({block: 'end'})")
    first.check()
    expect(page.locator(".notice")).to_be_in_viewport(ratio=0.95)
    job = button(page, "Assigns specific devices under the host's lock")
    job.evaluate("button => button.scrollIntoView({block: 'center'})")
    button(page, "Claim").click()
    job.click()
    expect(page.locator(".notice").last).to_contain_text("5 to go")
    expect(page.locator(".notice").last).to_be_in_viewport(ratio=1)


def test_learn_leads_an_admin_to_the_real_journeys(page, cloud):
    sign_in(page, cloud, "admin", "learn")
    link(page, "Replay a real request").click()
    expect(page.locator("h1")).to_have_text("Journeys")


def test_a_search_of_the_manual_leads_to_the_section(page, cloud):
    page.goto(f"{cloud.url}/ui/manual/")
    page.get_by_label("Search the manual").fill("gpu-hours report")
    page.keyboard.press("Enter")
    expect(page.locator("h1")).to_have_text("Search")
    check_layout(page, "manual-search")
    page.get_by_role("link", name="Report GPU-hours").click()
    expect(page.get_by_role("heading", name="Report GPU-hours")).to_be_in_viewport()
