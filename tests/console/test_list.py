"""A member's usual steps in the list of servers, and the folded launch form."""

import json
import subprocess
import sys

import pytest
from playwright.sync_api import expect

from tests.console.conftest import PASSWORD, USERS, cloud_with_users
from tests.console.steps import boot_as, button, check_layout, launch, more_options, server_row, sign_in, submit
from tests.system.support import recipes
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.firmware import add_image
from tests.system.support.moves import Guest

FLAVOR = "gpu.GPU"
PHONE, DESKTOP = {"width": 360, "height": 800}, {"width": 1440, "height": 1000}
both_widths = pytest.mark.parametrize("size", [PHONE, DESKTOP], ids=["phone", "desktop"])


@pytest.fixture
def cloud(tmp_path, page):
    machine = host("secret", [gpu(1), gpu(2)], vcpus=16, memory_mb=65536, disk_gb=900)
    with cloud_with_users(tmp_path, fleet(machine), USERS | {"amy": "vision:member"}) as cloud:
        add_image(cloud, name="debian-13", visibility="public", os_distro="debian")
        ours = f"{cloud.url}/jetbridge/v1"
        cloud.client.post(f"{ours}/flavor-proposals").raise_for_status()
        rules = cloud.client.patch(f"{ours}/flavors/{FLAVOR}/rules", json={"time_limit": "8h"})
        cloud.generated = rules.raise_for_status().json()["flavor"]["id"]
        yield cloud
        page.goto("about:blank")


def command(cloud, *words, user="member"):
    line = [sys.executable, "-m", "jetbridge.cli.main", *words, "--url", cloud.url, "--user", user]
    return subprocess.run([*line, "--password", PASSWORD], capture_output=True, text=True, check=True).stdout


def state(page, name):
    return server_row(page, name).locator("td[data-label=State] .badge").first


@both_widths
def test_an_owner_extends_stops_starts_and_queues_from_the_list(page, cloud, size):
    command(cloud, "allow", "extend", "90m", user="admin")
    mine = boot_as(cloud, "member", "train", cloud.generated)
    boot_as(cloud, "amy", "sweep", cloud.generated)
    sign_in(page, cloud, "member", "servers")
    train = server_row(page, "train")
    expect(train.get_by_role("button")).to_have_text(["Extend 1 h", "Stop"])
    expect(server_row(page, "sweep").get_by_role("button")).to_have_count(0)
    check_layout(page, "list-running")
    page.set_viewport_size(size)

    train.get_by_text("in 8 h").click()
    expect(train).to_contain_text("Stops in 8 h (20")
    button(page, "Extend 1 h: train").dblclick()
    expect(train).to_contain_text("Stops in 9 h")
    button(page, "Extend 30 min: train").click()
    expect(train).to_contain_text("Stops in 9.5 h")
    expect(train.get_by_role("button")).to_have_text(["Stop"])

    button(page, "Stop: train").click()
    expect(page.get_by_role("dialog")).to_contain_text("its GPUs become free for others")
    assert cloud.show(mine)["status"] == "ACTIVE"
    submit(page, "Stop")
    button(page, "Start: train").click()
    expect(state(page, "train")).to_have_text("Running")

    cloud.act(mine, "os-stop")
    cloud.wait(mine, "SHUTOFF")
    boot_as(cloud, "outsider", "theirs", cloud.generated)
    page.reload()
    button(page, "Start: train").click()
    expect(page.get_by_role("dialog")).to_contain_text("is in use until about")
    check_layout(page, "list-join-queue")
    submit(page, "Join queue")
    expect(train).to_contain_text("Expected to start in 8 h")


@pytest.mark.ci
def test_a_result_is_one_click_away_and_the_states_are_those_of_the_command(page, cloud):
    small = cloud.flavor("small", {})
    ids = {name: boot_as(cloud, "member", name, small) for name in ("plain", "paused", "shelved", "job")}
    reporting = boot_as(cloud, "member", "ready", small, metadata={"jetbridge:recipes": "none"}, config_drive=True)
    recipes.reports(Guest(cloud, reporting), "boot=done")
    for name, action, status in (
        ("paused", "pause", "PAUSED"),
        ("shelved", "shelve", "SHELVED_OFFLOADED"),
        ("job", "os-stop", "SHUTOFF"),
    ):
        cloud.act(ids[name], action)
        cloud.wait(ids[name], status)
    job = f"{cloud.url}/jetbridge/v1/servers/{ids['job']}/job"
    cloud.client.post(job, json={"command": ["false"]}, auth=("member", PASSWORD)).raise_for_status()
    boot_as(cloud, "outsider", "holder", cloud.generated)
    boot_as(cloud, "amy", "other", cloud.generated)
    cloud.client.patch(f"{cloud.url}/jetbridge/v1/flavors/{FLAVOR}/rules", json={"wait": "1d"}).raise_for_status()
    boot_as(cloud, "member", "queued", cloud.generated, status=None)
    sign_in(page, cloud, "member", "servers")
    expect(button(page, "Start: job")).to_be_visible()
    button(page, "Result: job").click()
    expect(page.get_by_role("dialog")).to_contain_text("failed with exit code 1")
    expect(page.get_by_role("dialog").locator("pre")).to_contain_text("This guest is simulated")
    check_layout(page, "list-result")
    button(page, "Close").click()

    expect(state(page, "queued")).to_have_text("Waiting")
    listed = {each["name"]: each["state"] for each in json.loads(command(cloud, "list", "--json"))}
    assert set(listed.values()) == {"running", "ready", "paused", "stopped", "waiting"}
    for name, word in listed.items():
        expect(state(page, name)).to_have_text(word, ignore_case=True)
    check_layout(page, "list-states")
    for name in ("paused", "shelved"):
        button(page, f"Start: {name}").click()
        expect(state(page, name)).to_have_text("Running")


@both_widths
def test_the_form_folds_all_but_a_name_a_gpu_a_licence_and_new_secrets(page, cloud, size):
    sign_in(page, cloud, "member", "launch")
    shown = page.locator("form :is(input, select, textarea):visible")
    names = "fields => [...new Set(fields.map(each => each.name))]"
    expect(page.get_by_label("I accept")).to_be_visible()
    assert shown.evaluate_all(names) == ["name", "flavor", "licence:nvidia", "key", "password"]
    check_layout(page, "launch-first")
    page.set_viewport_size(size)
    with page.expect_download():
        launch(page, "first")

    page.goto(f"{cloud.url}/ui/#/launch?name=second")
    expect(page.locator("form summary").first).to_contain_text("debian-13 · GPU driver · SSH key: ")
    assert shown.evaluate_all(names) == ["name", "flavor", "licence:nvidia"]
    check_layout(page, "launch-second")
    more_options(page)
    check_layout(page, "launch-unfolded")
    page.set_viewport_size(size)
    page.get_by_label("SSH key").select_option("Create a key pair for me")
    page.get_by_label("Needed for").fill("soon")
    page.get_by_label("I accept").check()
    more_options(page)
    expect(page.get_by_text("downloads the new private key")).to_be_visible()
    button(page, "Launch").click()
    expect(page.get_by_label("Needed for")).to_be_focused()
