"""An admin passes on a leaver's work from their page, with the plan of `jetbridge user reassign`."""

import pytest
from playwright.sync_api import expect

from tests.console.conftest import PASSWORD, cloud_with_users
from tests.console.steps import boot_as, button, check_layout, sign_in, submit
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.volumes import Volume

USERS = {
    "admin": "admin:admin",
    "ann": "vision:member",
    "rita": "vision:reader",
    "zoe": "lab:member",
    "kim": "lab:member",
}


@pytest.fixture
def cloud(tmp_path, page):
    content = fleet(host("h1", map(gpu, (1, 2, 3))))
    with cloud_with_users(tmp_path, content, USERS, reservations_enabled=True) as cloud:
        cloud.flavor("t4.x1", {"pci_passthrough:alias": "GPU:1"}, id="t4.x1")
        yield cloud
        page.goto("about:blank")


def ours(cloud, method, path, user="admin", **more):
    url = f"{cloud.url}/jetbridge/v1/{path}"
    return cloud.client.request(method, url, auth=(user, PASSWORD), **more).raise_for_status()


def state(cloud, server):
    view = ours(cloud, "GET", f"servers/{server}").json()["server"]
    return view["user"], view["project"], view["vm_state"], view["footprint"]


def remove_and_open(page, cloud):
    ours(cloud, "DELETE", "users/kim")
    sign_in(page, cloud, "admin", "users?user=kim")
    button(page, "Reassign: kim").click()
    return page.get_by_label("New owner"), page.get_by_role("list", name="Plan").get_by_role("listitem")


def test_a_leavers_work_moves_as_planned_and_a_refused_change_stays(page, cloud):
    train, locked = boot_as(cloud, "kim", "train"), boot_as(cloud, "kim", "busy")
    cloud.act(locked, "os-stop")
    cloud.wait(locked, "SHUTOFF")
    ours(cloud, "POST", f"servers/{locked}/job", "kim", json={"command": ["sleep", "infinity"]})
    cloud.wait(locked, "ACTIVE")
    cloud.client.auth = ("kim", PASSWORD)
    Volume.create(cloud, name="data")
    cloud.client.auth = ("admin", PASSWORD)
    ours(
        cloud, "POST", "reservations", "kim", json={"reservation": {"flavor": "t4.x1", "duration": "2h", "name": "due"}}
    )
    menu, plan = remove_and_open(page, cloud)
    expect(menu).to_have_value("")
    expect(menu.locator("option").nth(2)).to_have_text("zoe, in project lab")
    expect(menu).not_to_contain_text("rita")
    menu.select_option("ann")
    expect(plan).to_contain_text(["It has a job", "Stop, and move to ann in project vision", "Volume data", "Cancel"])
    planned = ours(cloud, "GET", "users/kim/reassignment?to=ann").json()["changes"]
    expect(plan.locator("strong")).to_have_text([f"{each['kind'].title()} {each['name']}" for each in planned])
    check_layout(page, "reassign")

    ours(cloud, "DELETE", "reservations/due")
    submit(page, "Reassign")
    expect(page.get_by_role("dialog")).to_contain_text("Nothing was changed, because the plan above is new")
    assert state(cloud, train) == ("kim", "lab", "active", "full")

    submit(page, "Reassign")
    expect(page.locator("dialog .notice.warn")).to_contain_text("Made 2 changes, and left 1Server busy: It has a job")
    check_layout(page, "reassign-partly")
    assert state(cloud, train) == ("ann", "vision", "stopped", "disks_only")
    assert state(cloud, locked) == ("kim", "lab", "active", "full")
    assert [each["user"] for each in ours(cloud, "GET", "volumes").json()["volumes"]] == ["ann"]


def test_without_a_colleague_only_the_gpus_are_freed(page, cloud):
    paused = boot_as(cloud, "kim", "paused")
    cloud.act(paused, "pause")
    cloud.wait(paused, "PAUSED")
    ours(cloud, "POST", "reservations", "kim", json={"reservation": {"flavor": "t4.x1", "duration": "2h"}})
    menu, plan = remove_and_open(page, cloud)
    menu.select_option(label="Nobody: only free the GPUs")
    expect(plan).to_contain_text(["Stop, and free its GPUs", "Cancel"])
    submit(page, "Reassign")
    expect(page.locator(".toast")).to_have_text("Made 2 changes")
    expect(page.locator("tr", has_text="paused")).to_contain_text("Holds no GPU")
    check_layout(page, "user-left")
    assert state(cloud, paused) == ("kim", "lab", "stopped", "disks_only")
    assert ours(cloud, "GET", "reservations").json()["reservations"] == []
