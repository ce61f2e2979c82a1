"""Late and lost replies, the end of a session, and pages that are out of date."""

import httpx
import pytest
from playwright.sync_api import expect

from jetbridge.api.compute.keypairs import generate
from tests.console.conftest import PASSWORD, cloud_with_users
from tests.console.steps import (
    boot_as,
    button,
    check_layout,
    confirm,
    launch,
    more_options,
    row,
    sign_in,
    submit,
    submit_password,
    visit,
)
from tests.system.support.cloud import T4_ALIAS, fleet, gpu, host, running
from tests.system.support.drains import held_drain
from tests.system.support.queues import gpus

DURATION = "Needed for (optional)"


@pytest.fixture
def cloud(tmp_path, page):
    with cloud_with_users(tmp_path, fleet(host("h1", [gpu(1)])), reservations_enabled=True) as cloud:
        cloud.flavor("t4.x1", gpus(1), id="t4.x1")
        yield cloud
        page.unroute_all(behavior="ignoreErrors")
        page.goto("about:blank")


def ours(cloud, method, path, **body):
    return cloud.client.request(method, f"{cloud.url}/jetbridge/v1/{path}", json=body or None).raise_for_status().json()


def token_of(page):
    return page.evaluate("sessionStorage.getItem('jetbridge.token')")


def works(cloud, token):
    return httpx.get(f"{cloud.url}/compute/v2.1/servers", headers={"X-Auth-Token": token}).status_code == 200


def poll(page):
    page.evaluate("dispatchEvent(new Event('refresh'))")


def end_session(page, cloud):
    headers = {"X-Subject-Token": token_of(page)}
    cloud.client.delete(f"{cloud.url}/identity/v3/auth/tokens", headers=headers).raise_for_status()


def hold(page, pattern):
    """Keep back the next such request. Returns a function that waits for it, and returns its route."""
    held = []
    page.route(pattern, lambda route: held.append(route), times=1)

    def route():
        while not held:
            page.evaluate("new Promise(requestAnimationFrame)")
        return held[0]

    return route


def changes_of(page):
    sent = []
    page.on("request", lambda request: request.method != "GET" and sent.append(request.post_data_json))
    return sent


def test_a_reply_is_found_after_an_outage_and_a_late_request_is_not_doubled(page, cloud):
    def names():
        return sorted(each["name"] for each in cloud.client.get(f"{cloud.url}/volume/v3/volumes").json()["volumes"])

    sign_in(page, cloud, "admin", "volumes")
    dialog = page.get_by_role("dialog")
    button(page, "Create volume").click()
    request = hold(page, "**/v3/volumes")
    page.route("**/requests/*", lambda route: route.abort())
    submit(page, "Create", {"Volume name": "lost"})
    request().fetch()
    request().abort()
    expect(dialog).to_contain_text("The service has not answered yet")
    check_layout(page, "unanswered")
    page.unroute("**/requests/*")
    expect(dialog).to_have_count(0)

    button(page, "Create volume").click()
    request = hold(page, "**/v3/volumes")
    submit(page, "Create", {"Volume name": "late"})
    headers, body = request().request.headers, request().request.post_data
    request().abort()
    expect(dialog).to_contain_text("may have been carried out")
    check_layout(page, "outcome-unknown")
    httpx.post(request().request.url, headers=headers, content=body).raise_for_status()  # it was still on its way
    submit(page, "Create")
    expect(dialog).to_have_count(0)

    button(page, "Create volume").click()
    request = hold(page, "**/v3/volumes")
    submit(page, "Create", {"Volume name": "huge", "Size (GiB)": "99999999999"})
    reply = request().fetch()
    button(page, "Cancel").click()
    request().fulfill(response=reply)
    expect(page.get_by_role("dialog", name="Create a volume")).to_contain_text("Create failed")
    assert names() == ["late", "lost"]


def test_a_slow_dialog_does_not_open_over_a_later_one_and_a_new_job_is_asked_about(page, cloud):
    server = boot_as(cloud, "member", "vm")
    sign_in(page, cloud, "member", f"servers/{server}")
    button(page, "More actions").click()
    cloud.client.put(f"/servers/{server}", json={"server": {"description": "drawn again"}}).raise_for_status()
    expect(page.locator(".heading")).to_contain_text("drawn again")  # and the menu stays open
    slow = hold(page, "**/deletion")
    button(page, "Delete").click()
    slow()
    button(page, "Stop").click()
    expect(page.locator("dialog h2")).to_have_text(["Stop: vm"])
    with page.expect_response("**/deletion"):
        slow().continue_()

    cloud.act(server, "os-stop")
    cloud.wait(server, "SHUTOFF")
    cloud.client.auth = ("member", PASSWORD)
    ours(cloud, "POST", f"servers/{server}/job", command=["sleep", "infinity"])
    cloud.wait(server, "ACTIVE")
    expect(page.locator("dialog h2")).to_have_text(["Stop: vm"])
    sent = changes_of(page)
    submit(page, "Stop")
    expect(page.get_by_role("dialog")).to_contain_text("the warning above is new")
    expect(page.get_by_role("dialog")).to_contain_text("Server vm runs a job")
    check_layout(page, "new-warning")
    assert sent == []
    submit(page, "Stop")
    cloud.wait(server, "SHUTOFF")


def test_a_poll_during_a_change_of_password_ends_no_session(page, cloud):
    sign_in(page, cloud, "member", "account")
    page.get_by_label("Current password").fill(PASSWORD)
    for label in ("New password", "Repeat the password"):
        page.get_by_label(label).fill("a new secret")
    change = hold(page, "**/password")
    button(page, "Change password").click()
    reply = change().fetch()
    with page.expect_response(lambda response: response.status == 401):
        poll(page)
    change().fulfill(response=reply)
    expect(page.locator(".toast")).to_have_text("Your password is changed")
    expect(page.locator("h1")).to_have_text("Account")
    expect(page.locator("main .notice")).to_have_text([])
    assert works(cloud, token_of(page))


def test_a_sign_out_without_an_answer_says_so(page, cloud):
    sign_in(page, cloud, "member")
    token = token_of(page)
    page.route("**/auth/tokens", lambda route: route.abort())
    button(page, "Sign out").click()
    expect(page.get_by_role("dialog", name="You are still signed in")).to_be_visible()
    check_layout(page, "still-signed-in")
    assert works(cloud, token)
    page.unroute("**/auth/tokens")
    submit(page, "Sign out")
    expect(button(page, "Sign in")).to_be_visible()
    assert not works(cloud, token)


def test_input_outlives_a_poll_and_a_session_without_secrets_and_only_for_its_user(page, cloud):
    sign_in(page, cloud, "member", "launch")
    name, password = page.get_by_label("Name", exact=True), page.get_by_label("Console password")
    name.fill("thesis-run")
    more_options(page)
    page.get_by_label("Job (optional)").fill("python train.py")
    boot_as(cloud, "outsider", "takes-the-gpu")
    poll(page)
    expect(button(page, "Join queue")).to_be_visible()
    button(page, "Add SSH key").click()
    page.get_by_label("Key name").fill("laptop")
    page.get_by_role("textbox", name="Public key").fill("-----BEGIN OPENSSH PRIVATE KEY-----")
    end_session(page, cloud)
    poll(page)
    expect(page.get_by_text("Your session has ended")).to_be_visible()
    expect(page.locator("dialog, [name=command]")).to_have_count(0)
    assert "thesis-run" not in page.evaluate("JSON.stringify([sessionStorage, localStorage])")

    submit_password(page, "member")
    expect(page.get_by_role("dialog").get_by_label("Key name")).to_have_value("laptop")
    expect(page.get_by_role("textbox", name="Public key")).to_have_value("")
    button(page.get_by_role("dialog"), "Cancel").click()
    expect(name).to_have_value("thesis-run")
    expect(page.get_by_label("Job (optional)")).to_have_value("python train.py")
    expect(password).to_have_value("")
    expect(page.locator(".kept")).to_contain_text("Console password")
    check_layout(page, "input-kept")

    end_session(page, cloud)
    poll(page)
    submit_password(page, "outsider")
    expect(page.locator("header")).to_contain_text("outsider")
    expect(name).to_have_value("")


def test_a_dialog_that_meets_the_end_of_the_session_is_sent_only_when_confirmed_again(page, cloud):
    sign_in(page, cloud, "member", "volumes")
    button(page, "Create volume").click()
    page.get_by_label("Volume name").fill("results")
    end_session(page, cloud)
    page.evaluate("document.querySelector('dialog form')?.requestSubmit()")  # unless a poll has come first
    submit_password(page, "member")
    expect(page.get_by_label("Volume name")).to_have_value("results")
    assert cloud.sql("SELECT name FROM volumes") == []
    submit(page, "Create")
    expect(row(page, "results")).to_contain_text("Available")


def test_a_waiting_server_shows_its_password_and_the_api_decides_what_a_wait_is(page, cloud):
    boot_as(cloud, "outsider", "takes-the-gpu")
    sign_in(page, cloud, "member", "launch")
    password = page.get_by_label("Console password").input_value()
    more_options(page)
    expect(button(page, "Join queue")).to_be_visible()
    page.get_by_label("Wait for busy GPUs").fill("soon")
    expect(page.locator("form .notice")).to_contain_text("Invalid wait='soon'")
    page.get_by_label("Wait for busy GPUs").fill("1.5h")
    launch(page, "vm", "Join queue")
    expect(page.locator(".card", has_text="Console password").locator("pre")).to_have_text(password)
    check_layout(page, "password-while-waiting")


def test_a_duration_opens_with_what_is_left_and_stays_unless_changed(page, cloud):
    server = boot_as(cloud, "member", "vm")
    sign_in(page, cloud, "member", f"servers/{server}")
    ours(cloud, "PUT", f"servers/{server}/duration", duration="3h")
    sent = changes_of(page)
    button(page, "Set duration: vm").click()
    expect(page.get_by_label(DURATION)).to_have_value("3h")
    check_layout(page, "set-duration")
    submit(page, "Set duration")
    expect(page.locator(".toast")).to_have_text("Nothing was changed")
    confirm(page, "Set duration", "Set duration: vm", **{DURATION: "1.5h"})
    assert sent == [{"duration": "1.5h"}]
    assert 5000 < ours(cloud, "GET", f"servers/{server}/deadline")["seconds_left"] <= 5400


def test_an_edit_sends_only_its_own_change(page, cloud):
    specs = "/flavors/t4.x1/os-extra_specs"
    sign_in(page, cloud, "admin", "flavors")
    cloud.client.post(specs, json={"extra_specs": {"jetbridge:wait": "1d"}}).raise_for_status()
    sent = changes_of(page)
    button(page, "Edit: t4.x1").click()
    text = page.get_by_label("Extra specs").input_value()
    assert "jetbridge:wait=1d" in text
    cloud.client.post(specs, json={"extra_specs": {"jetbridge:wait": "2d"}}).raise_for_status()
    submit(page, "Save", {"Extra specs": f"{text}\nhw:pmu=true"})
    expect(row(page, "hw:pmu")).to_contain_text("jetbridge:wait=2d")
    visit(page, cloud, "users")
    button(page, "Edit: member").click()
    page.get_by_label("Role").select_option("reader")
    ours(cloud, "PATCH", "users/member", project="speech")
    submit(page, "Save")
    expect(row(page, "speechreader")).to_be_visible()
    assert sent == [{"extra_specs": {"hw:pmu": "true"}}, {"roles": ["reader"]}]


def test_a_key_that_has_replaced_the_listed_one_is_not_deleted(page, cloud):
    def add_key():
        body = {"keypair": {"name": "laptop", "public_key": generate()[1]}}
        cloud.client.post("/os-keypairs", json=body).raise_for_status()

    add_key()
    sign_in(page, cloud, "admin", "account")
    button(page, "Delete: laptop").click()
    cloud.client.delete("/os-keypairs/laptop").raise_for_status()
    add_key()
    submit(page, "Delete")
    expect(page.get_by_role("dialog")).to_contain_text("Another key has got this name in the meantime")
    assert cloud.client.get("/os-keypairs/laptop").status_code == 200


def test_quotas_name_their_models_and_an_edit_reaches_only_the_project_that_it_names(page, cloud):
    ours(cloud, "PUT", "default-quotas", limits={"GPU": 4})
    sign_in(page, cloud, "admin", "quotas")
    expect(button(page, "Edit: Tesla T4 in the defaults")).to_be_visible()
    slow = hold(page, "**/v1/quotas/*")
    page.get_by_label("Project", exact=True).select_option("vision")
    expect(page.locator("tbody button")).to_have_count(0)
    slow().continue_()
    limit = row(page, "Tesla T4").locator("[data-label=Limit]")
    expect(limit).to_have_text("4From the defaults")
    button(page, "Edit: Tesla T4 in project vision").click()
    expect(page.get_by_label("Limit", exact=True)).to_have_value("")
    check_layout(page, "quota-dialog")
    submit(page, "Save", {"Limit": "1"})
    expect(limit).to_have_text("1Its own limit")
    check_layout(page, "quotas-own")
    assert ours(cloud, "GET", "default-quotas")["quotas"][0]["limit"] == 4


def test_a_new_project_is_asked_about(page, cloud):
    sign_in(page, cloud, "admin", "users")
    button(page, "Invite user").click()
    submit(page, "Create invitation", {"User name": "ada", "Project": "visoin"})
    expect(page.get_by_role("dialog", name="Invite ada anyway?")).to_contain_text("Did you mean vision?")
    check_layout(page, "new-project")
    button(page, "Change the name or project").click()
    expect(page.locator("dialog")).to_have_count(1)
    submit(page, "Create invitation", {"Project": "vision"})
    expect(page.locator("dialog pre")).to_be_visible()
    assert {each["project"] for each in ours(cloud, "GET", "users")["users"]} == {"admin", "vision", "speech"}


def test_a_stopped_server_says_why_it_takes_no_job_and_lacks_other_actions(page, cloud):
    server = boot_as(cloud, "member", "vm")
    cloud.act(server, "os-stop")
    cloud.wait(server, "SHUTOFF")
    cloud.act(server, "jetbridge:release")
    cloud.wait(server, "SHUTOFF")
    ours(cloud, "PUT", "quotas/vision", limits={"GPU": 0})
    sign_in(page, cloud, "member", f"servers/{server}")
    expect(button(page, "Run a job")).to_have_count(0)
    expect(page.locator(".hint", has_text="It cannot run a job now")).to_contain_text("quota")
    check_layout(page, "no-job")
    button(page, "More actions").click()
    button(page, "Missing an action?").click()
    expect(page.locator("dialog li", has_text="Run a job")).to_contain_text("quota")
    check_layout(page, "missing-actions")


def test_enabling_a_gpu_says_that_its_audio_is_still_disabled(page, tmp_path):
    spec = [{"vendor_id": "10de", "product_id": each} for each in ("2684", "22ba")]
    content = fleet(host("desk", [], hardware=["rtx-audio"]), pci={"device_spec": spec, "alias": [T4_ALIAS]})
    with running(tmp_path, content) as cloud:
        cloud.wait_hosts_reported()
        ours(cloud, "POST", "hosts/desk/devices/0000:09:00.1/disable")
        visit(page, cloud, "hosts/desk/devices/0000:09:00.0")
        button(page, "Enable").click()
        submit(page, "Enable")
        result = page.get_by_role("dialog", name="0000:09:00.0 is still not offered")
        expect(result).to_contain_text("0000:09:00.1 was disabled")
        check_layout(page, "still-not-offered")
        page.goto("about:blank")


def test_enabling_a_host_asks_about_its_drain_and_stops_it(page, tmp_path):
    with held_drain(tmp_path) as held:
        held.cloud.client.post(held.url, json={}).raise_for_status()
        held.wait_until_held()
        visit(page, held.cloud, "hosts/h1")
        button(page, "Enable").click()
        expect(page.get_by_role("dialog")).to_contain_text("Enabling it stops the drain")
        check_layout(page, "enable-during-drain")
        submit(page, "Enable")
        expect(page.locator(".heading .badge")).to_have_text("Up")
        assert held.finish() == [("ACTIVE", "h2"), ("ACTIVE", "h1")]
        assert held.states() == ["moved", "cancelled"]
        page.goto("about:blank")
