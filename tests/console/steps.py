"""User actions in the web console, shared by the tests."""

from pathlib import Path

from playwright.sync_api import expect

from tests.console.conftest import PASSWORD

AXE = Path(__file__).with_name("node_modules") / "axe-core" / "axe.min.js"


def loaded(page):
    page.evaluate("new Promise(requestAnimationFrame)")
    expect(page.locator("header")).to_be_visible()
    expect(page.locator("[aria-busy=true]")).to_have_count(0)


def visit(page, cloud, path):
    page.goto(f"{cloud.url}/ui/#/{path}")
    loaded(page)


def button(scope, name):
    return scope.get_by_role("button", name=name, exact=True)


def link(scope, name):
    return scope.get_by_role("link", name=name, exact=True)


def submit_password(page, user, password=PASSWORD):
    page.get_by_label("User name").fill(user)
    page.get_by_label("Password").fill(password)
    button(page, "Sign in").click()


def sign_in(page, cloud, user, path=""):
    page.goto(f"{cloud.url}/ui/#/{path}")
    submit_password(page, user)
    loaded(page)


def boot_as(cloud, user, name, flavor="t4.x1", status="ACTIVE", **more):
    cloud.client.auth = (user, PASSWORD)
    server = cloud.boot(flavor, name, **more)
    cloud.wait(server, status)
    cloud.client.auth = ("admin", PASSWORD)
    return server


def confirm(page, label, **fields):
    button(page, label).click()
    for name, value in fields.items():
        page.get_by_label(name).fill(value)
    button(page.get_by_role("dialog"), label).click()
    expect(page.locator("dialog")).to_have_text([])


def act(page, label, status=None):
    """Confirm an action of the server page with its default values."""
    expect(button(page, "More actions")).to_be_visible()
    if not button(page, label).is_visible():
        button(page, "More actions").click()
    confirm(page, label)
    if status:
        expect(page.locator(".heading .badge")).to_have_text(status)


def serious_violations(page):
    if not page.evaluate("'axe' in window"):
        page.evaluate(AXE.read_text())
    found = page.evaluate("axe.run({resultTypes: ['violations'], preload: false}).then(result => result.violations)")
    return [
        (page.url, each["id"], each["nodes"][0]["html"], each["nodes"][0]["failureSummary"])
        for each in found
        if each["impact"] in ("serious", "critical")
    ]
