"""Sign-in, project isolation, markup in names, and requests from other sites."""

import httpx
import pytest
from playwright.sync_api import expect

from tests.console.conftest import PASSWORD
from tests.console.steps import (
    accept_licence,
    boot_as,
    button,
    link,
    serious_violations,
    sign_in,
    submit_password,
    visit,
)

MARKUP = "<img src=x onerror=alert(1)>\"'&amp;"


@pytest.mark.ci
def test_a_member_sees_no_host_and_no_other_project(page, cloud):
    foreign = boot_as(cloud, "outsider", "secret-model")
    refused = boot_as(cloud, "member", "refused", "t4.x3", "ERROR")
    finished = []
    page.on("requestfinished", lambda request: finished.append(request))
    sign_in(page, cloud, "member", "fleet")
    link(page, "t4.x1").click()
    page.get_by_label("Name").fill("mine")
    accept_licence(page)
    button(page, "Launch").click()
    expect(page.locator(".heading .badge")).to_have_text("Running")
    expect(page.locator("main")).to_contain_text("Tesla T4")
    for server in (page.url.rpartition("/")[2], refused):
        for tab in ("scheduling", "events", "log"):
            visit(page, cloud, f"servers/{server}?tab={tab}")
    visit(page, cloud, "servers")
    expect(page.locator("td[data-label=Name]")).to_have_text(["mine", "refused"])
    assert [each.url for each in list(finished) if "/ui/" not in each.url and "secret" in each.response().text()] == []

    for path in ("hosts/secret-1", "hosts/secret-1/devices/0000:3b:00.0", "journeys", f"journeys/{refused}"):
        visit(page, cloud, path)
        expect(page.get_by_role("alert")).to_contain_text("You do not have access")
    visit(page, cloud, f"servers/{foreign}")
    expect(page.get_by_role("alert")).to_contain_text("Not found")
    held = cloud.client.get(f"{cloud.url}/jetbridge/v1/console/holdings?servers={foreign}", auth=("member", PASSWORD))
    assert held.json() == {"holdings": []}
    owners = cloud.client.get(f"{cloud.url}/jetbridge/v1/console/owners?servers={foreign}", auth=("member", PASSWORD))
    assert owners.json() == {"owners": {}}


@pytest.mark.ci
def test_sign_in_keeps_the_deep_link_and_sign_out_revokes_the_token(page, cloud):
    page.goto(f"{cloud.url}/ui/#/servers/{boot_as(cloud, 'member', 'shared')}")
    submit_password(page, "reader", "wrong")
    expect(page.get_by_role("alert")).to_contain_text("Sign in failed")
    assert serious_violations(page) == []
    submit_password(page, "reader")
    expect(page.locator("h1")).to_have_text("shared")
    expect(page.locator(".heading button")).to_have_count(0)  # a reader may change nothing
    token = page.evaluate("sessionStorage.getItem('jetbridge.token')")
    button(page, "Sign out").click()
    expect(button(page, "Sign in")).to_be_visible()
    assert httpx.get(f"{cloud.url}/compute/v2.1/servers", headers={"X-Auth-Token": token}).status_code == 401


@pytest.mark.ci
def test_names_with_markup_stay_text(page, cloud):
    flavor = cloud.flavor(MARKUP, {"pci_passthrough:alias": "GPU:1"})
    server = boot_as(cloud, "member", MARKUP, flavor, description=MARKUP)
    host = f"hosts/{cloud.show(server)['OS-EXT-SRV-ATTR:host']}"
    sign_in(page, cloud, "admin")
    device = f"{host}/devices/{cloud.owned_addresses(server)[0]}"
    for path in (
        "fleet",
        "flavors",
        "launch",
        "servers",
        f"servers/{server}",
        "journeys",
        f"journeys/{server}",
        host,
        device,
    ):
        visit(page, cloud, path)
        expect(page.locator("main")).to_contain_text(MARKUP)
        expect(page.locator("main img")).to_have_count(0)
    cloud.client.delete(f"/flavors/{flavor}")


@pytest.mark.ci
def test_the_browser_enforces_the_content_security_policy(browser, demo):
    with browser.new_page() as page:
        policy = page.goto(f"{demo.url}/ui/").headers["content-security-policy"]
        refusal = page.evaluate("() => { try { document.body.innerHTML = '<b>' } catch (e) { return e.message } }")
    assert "TrustedHTML" in refusal
    assert policy.startswith("default-src 'none'; script-src 'self';")
    assert "frame-ancestors 'none'" in policy
    assert "unsafe" not in policy


@pytest.mark.ci
def test_a_page_of_another_origin_cannot_act_on_a_cloud_without_passwords(page, demo, cloud):
    page.goto(f"{cloud.url}/jetbridge/v1")  # the same host name with another port
    target = f"{demo.url}/compute/v2.1/servers/{demo.servers['inference']['id']}"
    submit = """action => {
        const form = Object.assign(document.createElement("form"), {action, method: "POST", enctype: "text/plain"});
        document.body.appendChild(form).submit();
    }"""
    with page.expect_response(f"{target}/action") as response:
        page.evaluate(submit, f"{target}/action")
    assert response.value.status == 403


@pytest.mark.ci
def test_only_files_of_the_console_are_served(demo):
    assert httpx.get(f"{demo.url}/ui/main.js").status_code == 200
    assert httpx.get(f"{demo.url}/ui/%2e%2e/site.py").status_code == 404
    assert httpx.get(demo.url).status_code == 404  # API clients are not redirected
