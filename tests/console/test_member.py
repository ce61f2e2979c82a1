"""A member's default path: a generated flavor, a cloud image, the routed network and no SSH key."""

import base64
import subprocess

import pytest
import yaml
from playwright.sync_api import expect

from jetbridge.model.guests.prepared_image import Prepared
from jetbridge.model.guests.recipes import LICENCE_KEY, RECIPES_KEY
from tests.console.conftest import PASSWORD, cloud_with_users
from tests.console.steps import (
    accept_licence,
    act,
    boot_as,
    button,
    check_layout,
    commands,
    confirm,
    launch,
    link,
    more_options,
    server_row,
    sign_in,
    submit,
    visit,
    wait_until_loaded,
)
from tests.system.support import recipes, routed
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.firmware import add_image
from tests.system.support.moves import Guest

FLAVOR = "gpu.GPU"
SCHEDULERS_TERMS = ("Filter", "Scheduling", "pci_passthrough", "jetbridge:", "alias", "claim", "0000:")


@pytest.fixture
def cloud(tmp_path, page):
    machine = host("secret", [gpu(1)], vcpus=16, memory_mb=65536, disk_gb=500)
    with cloud_with_users(tmp_path, fleet(machine)) as cloud:
        routed.adopt(cloud)
        add_image(cloud, name="debian-13", visibility="public", os_distro="debian")
        cloud.client.post(f"{cloud.url}/jetbridge/v1/flavor-proposals").raise_for_status()
        cloud.generated = cloud.client.get("/flavors").json()["flavors"][0]["id"]
        yield cloud
        page.goto("about:blank")


def set_rules(cloud, **rules):
    cloud.client.patch(f"{cloud.url}/jetbridge/v1/flavors/{FLAVOR}/rules", json=rules).raise_for_status()


def user_data(cloud, server):
    return base64.b64decode(cloud.show(server)["OS-EXT-SRV-ATTR:user_data"]).decode()


def shown_terms(page):
    wait_until_loaded(page)
    text = page.locator("main").inner_text()
    return [term for term in SCHEDULERS_TERMS if term in text]


def test_the_defaults_give_a_key_a_password_and_the_driver_and_ask_for_its_licence(page, cloud, tmp_path):
    set_rules(cloud, time_limit="8h", idle_limit="2h")
    sign_in(page, cloud, "member", "launch")
    expect(page.locator(".choice")).to_contain_text("Stops after 8 h · Can be stopped when idle for 2 h")
    expect(page.get_by_label("I accept")).not_to_be_checked()
    assert shown_terms(page) == []
    check_layout(page, "member-launch")
    more_options(page)
    page.get_by_label("JupyterLab").check()
    password = page.get_by_label("Console password").input_value()
    page.get_by_label("Name", exact=True).fill("train")
    button(page, "Launch").click()
    expect(page.get_by_label("I accept")).to_be_focused()
    assert 'or untick "GPU driver"' in page.get_by_label("I accept").evaluate("box => box.validationMessage")
    assert cloud.sql("SELECT 1 FROM instances") == []
    with page.expect_download() as download:
        server = launch(page, "train")
    shown = cloud.wait(server, "ACTIVE")
    assert shown["metadata"] == {RECIPES_KEY: "gpu-driver,jupyter", LICENCE_KEY: "nvidia"}
    cloud.client.delete(f"/servers/{server}/metadata/{LICENCE_KEY}").raise_for_status()  # as another client may omit it
    assert yaml.safe_load(user_data(cloud, server))["password"] == password
    download.value.save_as(tmp_path / "key")
    (tmp_path / "key").chmod(0o600)
    public = subprocess.run(["ssh-keygen", "-yf", tmp_path / "key"], capture_output=True, text=True, check=True).stdout
    assert public.split()[1].encode() in b"".join(recipes.drive_files(Guest(cloud, server)).values())

    recipes.reports(Guest(cloud, server), "boot=done gpu-driver=running jupyter=waiting login=ana")
    expect(page.locator(".heading .badge")).to_have_text("Installing")
    check_layout(page, "member-installing")
    recipes.reports(Guest(cloud, server), "boot=done gpu-driver=licence-needed jupyter=done login=ana")
    expect(page.locator(".notice.bad")).to_contain_text("its licence was not accepted")
    check_layout(page, "member-recipe-failed")
    button(page, "Accept the licence").click()
    page.get_by_label("I accept").check()
    submit(page, "Save")
    expect(page.locator("dialog")).to_have_count(0)
    assert cloud.show(server)["metadata"] == {RECIPES_KEY: "gpu-driver,jupyter", LICENCE_KEY: "nvidia"}

    recipes.reports(Guest(cloud, server), "boot=done gpu-driver=done jupyter=done login=ana")
    expect(page.locator(".card", has_text="Connect").locator(".badge")).to_have_text("Ready")
    key = download.value.suggested_filename
    expect(commands(page)).to_contain_text(
        [
            f"jetbridge login {cloud.url} --user member",
            f"mv -n ~/Downloads/{key} ~/.ssh/",
            "jetbridge ssh train",
            "jetbridge jupyter train",
            f"sftp -i ~/.ssh/{key} ana@train.jetbridge",
            password,
        ]
    )
    expect(page.locator(".notice", has_text="has a time limit").locator("time")).to_be_visible()
    expect(page.locator(".facts").get_by_text("Nightly backups are not set up")).to_be_visible()
    expect(page.locator(".heading .button:visible")).to_have_text(["Console", "Stop", "More actions"])
    assert shown_terms(page) == []
    page.get_by_text("First time on this computer?").click()
    check_layout(page, "member-ready")
    cloud.client.put(f"/servers/{server}", json={"server": {"description": "A redraw keeps the steps open"}})
    expect(page.get_by_text("A redraw keeps the steps open")).to_be_attached()
    with page.expect_download() as download:
        button(page, "Download the client").click()
    expect(commands(page).first).to_contain_text(f"python3 -I ~/Downloads/{download.value.suggested_filename}")
    with page.expect_popup() as manual:
        link(page.locator("main"), "Manual").click()
    expect(manual.value.locator("main h1")).to_be_visible()
    check_layout(manual.value, "manual")
    visit(page, cloud, "servers")
    expect(server_row(page, "train")).to_contain_text("Stops in 8 h")
    check_layout(page, "member-servers")


def test_the_form_takes_a_prepared_image_and_shows_its_licence_in_place_of_the_question(page, cloud):
    base = cloud.sql("SELECT id FROM images WHERE name = 'debian-13'")[0][0]
    for name, record in {"for-t4": ("10de:1eb8", "595.45.04", "open"), "for-v100": ("10de:1db4", "580.1", "")}.items():
        add_image(cloud, name=name, visibility="public", **Prepared(base, *record).properties())
    sign_in(page, cloud, "member", "launch")
    more_options(page)
    image = page.get_by_role("combobox", name="Image")
    expect(image.locator("option:checked")).to_have_text("for-t4")
    expect(page.locator(".hint", has_text="NVIDIA's driver 595.45.04").get_by_role("link")).to_be_visible()
    expect(page.get_by_label("I accept")).to_be_hidden()
    check_layout(page, "member-launch-prepared")
    image.select_option("debian-13")
    expect(page.get_by_label("I accept")).to_be_visible()
    image.select_option("for-t4")
    assert cloud.show(launch(page, "train"))["metadata"] == {RECIPES_KEY: "gpu-driver"}


def test_a_password_combines_with_the_members_user_data(page, cloud):
    sign_in(page, cloud, "member", "launch")
    page.get_by_label("Console password").fill("my own")
    more_options(page)
    page.get_by_label("User data (optional)").fill("#!/bin/sh\necho größer")
    page.get_by_label("I accept").check()
    server = launch(page, "train")
    assert user_data(cloud, server).startswith("#cloud-config-archive\n")
    config, script = yaml.safe_load(user_data(cloud, server))
    assert yaml.safe_load(config)["password"] == "my own"
    assert script == "#!/bin/sh\necho größer"
    assert cloud.show(server)["metadata"][LICENCE_KEY] == "nvidia"
    assert "my own" not in page.evaluate("JSON.stringify(sessionStorage)")


def test_the_form_warns_of_user_data_that_cloud_init_would_ignore_and_sends_it_unchanged(page, cloud):
    sign_in(page, cloud, "member", "launch")
    more_options(page)
    field, warning = page.get_by_label("User data (optional)"), page.get_by_text("cloud-init would ignore")
    field.fill("#cloud-config\nruncmd:\n\t- ls")
    expect(warning).to_contain_text("line 3 has a tab")
    field.fill("#!/bin/sh\nls")
    expect(warning).to_have_count(0)
    field.fill("ls")
    expect(warning).to_contain_text("first line")
    page.get_by_label("Console password").fill("")
    page.get_by_label("I accept").check()
    assert user_data(cloud, launch(page, "train")) == "ls"


@pytest.mark.ci
def test_the_form_offers_the_queue_while_the_gpu_is_busy_and_the_turn_comes(page, cloud):
    set_rules(cloud, time_limit="8h")
    holder = boot_as(cloud, "outsider", "secret-holder", cloud.generated)
    sign_in(page, cloud, "member", "fleet")
    page.get_by_text("Why not?").click()
    expect(page.locator("details b")).to_contain_text("T4 is in use until about")
    link(page, FLAVOR).click()
    notice = page.locator("form [role=status] .notice")
    expect(notice.locator("strong")).to_contain_text("T4 is in use until about")
    expect(notice).to_contain_text("will wait in the queue")
    assert shown_terms(page) == []
    check_layout(page, "member-launch-busy")
    launch(page, "next", "Join queue")
    expect(page.locator(".notice strong")).to_contain_text("The server is number 1 in the queue")
    assert shown_terms(page) == []
    check_layout(page, "member-waiting")
    cloud.act(holder, "os-stop")
    expect(commands(page).filter(has_text="jetbridge ssh next").first).to_be_visible()


def test_of_several_servers_those_that_do_not_fit_wait(page, cloud):
    sign_in(page, cloud, "member", "launch?name=pair")
    more_options(page)
    page.get_by_label("Number of servers").fill("2")
    accept_licence(page)
    button(page, "Join queue").click()
    expect(page.locator("tbody", has=page.locator("td[data-label=Name]"))).to_contain_text("Number 1 in the queue")
    expect(page.locator("tbody", has=page.locator("td[data-label=Name]"))).to_contain_text("1 × Tesla T4")


def test_a_refused_create_is_replaced_and_leaves_one_server_of_its_name(page, cloud):
    boot_as(cloud, "outsider", "holder", cloud.generated)
    sign_in(page, cloud, "member", "launch")
    more_options(page)
    page.get_by_label("Wait for busy GPUs").fill("0")
    expect(page.locator("form .notice.warn strong:visible")).to_contain_text("T4 is in use")
    refused = launch(page, "train")
    expect(page.locator(".notice.bad")).to_contain_text("delete it, and then launch a new one")
    assert shown_terms(page) == []
    check_layout(page, "member-refused")
    visit(page, cloud, "launch?name=train")
    accept_licence(page)
    button(page, "Join queue").click()
    expect(page.get_by_role("alert").filter(has_text="already has a server named train")).to_be_visible()

    visit(page, cloud, f"servers/{refused}")
    confirm(page, "Delete and launch again")
    accept_licence(page)
    button(page, "Join queue").click()
    expect(page.locator(".heading .badge")).to_have_text("Waiting")
    listed = cloud.client.get("/servers", auth=("member", PASSWORD)).json()["servers"]
    assert [each["name"] for each in listed] == ["train"]


def test_a_stop_names_its_cause_and_the_page_follows_the_gpu(page, cloud):
    set_rules(cloud, time_limit="10m")
    server = boot_as(cloud, "member", "mine", cloud.generated)
    cloud.advance(minutes=11)
    cloud.wait(server, "SHUTOFF")
    sign_in(page, cloud, "member", "servers")
    expect(server_row(page, "mine")).to_contain_text("because its time limit was reached")
    link(page, "mine").click()
    expect(page.locator(".notice strong")).to_contain_text("because its time limit was reached")
    expect(page.locator(".heading .button:visible")).to_have_text(["Start", "Run a job", "More actions"])
    boot_as(cloud, "outsider", "theirs", cloud.generated)
    expect(page.locator(".heading .button:visible")).to_have_text(
        ["Join queue", "Start without GPUs", "Run a job", "More actions"]
    )
    expect(page.locator(".notice strong").last).to_contain_text("T4 is in use until about")
    assert shown_terms(page) == []
    button(page, "More actions").click()
    check_layout(page, "member-stopped")
    page.keyboard.press("Escape")
    act(page, "Join queue", "Waiting")


def test_a_rescue_with_the_defaults_has_a_password(page, cloud):
    server = boot_as(cloud, "member", "mine", cloud.generated)
    sign_in(page, cloud, "member", f"servers/{server}")
    with page.expect_request(lambda request: request.url.endswith("/action")) as request:
        act(page, "Rescue", "Rescued")
    password = request.value.post_data_json["rescue"]["adminPass"]
    expect(page.locator(".notice", has_text="runs a rescue system")).to_contain_text(f"the password {password}")


def test_connect_names_an_ambiguous_server_by_its_id(page, cloud):
    small = cloud.flavor("small", {})
    first, _ = (boot_as(cloud, "member", "twin", small, networks=routed.ROUTED) for _ in range(2))
    sign_in(page, cloud, "member", f"servers/{first}")
    expect(page.get_by_text(f"jetbridge ssh {first}", exact=True)).to_be_visible()


def test_an_open_page_asks_only_for_the_revision_until_something_changes(page, cloud):
    server = boot_as(cloud, "member", "mine", cloud.generated, networks=routed.ROUTED)
    recipes.reports(Guest(cloud, server), "boot=done")
    page.clock.install()
    sign_in(page, cloud, "member", f"servers/{server}")
    expect(page.get_by_role("heading", name="Network access")).to_be_visible()
    wait_until_loaded(page)
    asked = []
    page.on("request", lambda request: asked.append(request.url.rpartition("/")[2]))
    for _ in range(3):
        with page.expect_response("**/revision"):
            page.clock.run_for(5000)
    assert {each for each in asked if not each.startswith("notices")} == {"revision"}
    cloud.act(server, "pause")
    expect(page.locator(".heading .badge")).to_have_text("Paused")
    assert "allowed-actions" in asked


def test_the_demo_has_a_members_view(page, demo):
    page.goto(f"{demo.member_console}#/servers")
    expect(page.locator("td[data-label=Name] a")).to_have_text(["next-run", "pretrain"])
    expect(link(page, "Admin")).to_have_count(0)
    expect(server_row(page, "next-run")).to_contain_text("Number 1 in the queue")
    expect(server_row(page, "pretrain")).to_contain_text("Stops in")
    check_layout(page, "demo-member")
