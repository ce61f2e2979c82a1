"""Any member can ask to wait, on a default installation. Advice is tried before it is given."""

import re
from dataclasses import replace
from datetime import datetime, timedelta

import pytest

from tests.system.support.firmware import add_image
from tests.system.support.large_gpus import cards, large_gpus, wants
from tests.system.support.large_gpus import machine as large_machine
from tests.system.support.queues import Queue, gpus
from tests.system.support.teams import with_users
from tests.system.support.turns import ONE_MACHINE, Machine, machine, shared_machine  # noqa: F401

# ruff: noqa: F811

pytestmark = pytest.mark.all_in_one


def wait_of(row):
    return datetime.fromisoformat(row["expires_at"]) - datetime.fromisoformat(row["since"])


def suggested(text, command):
    """Return the words of the suggested ``jetbridge`` command that begins so."""
    return re.search(f"`jetbridge ({command}[^`]*)`", text)[1].split()


def test_a_create_waits_only_if_it_asks_to(machine):
    holder = machine.run(machine.generated, "bo")
    assert "--hint wait=7d" in machine.boot(machine.generated)["fault"]["message"]
    server = machine.join(machine.generated, hints={"wait": "2h"})
    assert wait_of(machine.listed()[server]) == timedelta(hours=2)
    machine.stop(holder, "bo")
    machine.running(server)


def test_a_refused_start_suggests_a_command_that_waits(machine):
    server = machine.stop(machine.run(machine.generated))
    holder = machine.run(machine.generated, "bo")
    assert machine.offers(server)["can_wait"]["start"] == 7 * 86400
    machine.command(*suggested(machine.command("start", server, code=1), "start --queue"), "--no-wait")
    assert wait_of(machine.wait_queued(server)) == timedelta(days=7)
    assert machine.ask(server, "jetbridge:start", {"wait": "7d"}).status_code == 202
    assert "with another wait" in machine.ask(server, "jetbridge:start", {"wait": "1h"}).text
    machine.stop(holder, "bo")
    machine.running(server)


def test_a_refused_unshelve_suggests_a_command_that_waits(machine):
    server = machine.shelve(machine.run(machine.generated))
    holder = machine.run(machine.generated, "bo")
    machine.command(*suggested(machine.ask(server, "unshelve").text, "start"), "--no-wait")
    machine.wait_queued(server)
    machine.stop(holder, "bo")
    machine.running(server)


def test_the_wait_of_a_create_does_not_pass_to_its_later_starts(machine):
    server = machine.stop(machine.run(machine.generated, hints={"wait": "2h"}))
    machine.run(machine.generated, "bo")
    assert machine.ask(server, "os-start").status_code == 409


def test_an_older_server_follows_the_present_wait_of_its_flavor(machine):
    server = machine.stop(machine.run(machine.generated))
    machine.run(machine.generated, "bo")
    machine.ok("POST", f"/flavors/{machine.generated}/os-extra_specs", {"extra_specs": {"jetbridge:wait": "3h"}})
    assert "at most 3h" in machine.ask(server, "jetbridge:start", {"wait": "4h"}).text
    assert machine.ask(server, "jetbridge:start", {"wait": "0"}).status_code == 409
    machine.ask(server, "os-start").raise_for_status()
    assert wait_of(machine.wait_queued(server)) == timedelta(hours=3)


@pytest.mark.parametrize("wait", ["8d", "soon", "-1h", ""])
def test_a_start_refuses_a_wait_that_is_too_long_or_no_duration(machine, wait):
    server = machine.stop(machine.run(machine.generated))
    response = machine.ask(server, "jetbridge:start", {"wait": wait})
    assert response.status_code == 400
    assert "at most 7d, [queue]max_wait_hours" in response.text


def test_a_hint_is_capped_unless_it_is_no_duration(machine):
    assert machine.create(machine.generated, hints={"wait": "8d"}).status_code == 400
    assert machine.create(machine.generated, hints={"wait": ["1h", "2h"]}).status_code == 400
    machine.run(machine.generated, hints={"wait": "for-a-plug-in"})


def test_a_flavor_can_forbid_waiting(machine):
    server = machine.stop(machine.run(machine.generated))
    machine.run(machine.generated, "bo")
    machine.set_rules(wait="0")
    assert "forbidden waiting" in machine.create(machine.generated, hints={"wait": "1h"}).text
    assert "forbidden waiting" in machine.ask(server, "jetbridge:start", {"wait": "1h"}).text
    assert "--queue" not in machine.ask(server, "os-start").text
    assert machine.offers(server)["can_wait"] == {}


def test_the_site_can_forbid_waiting_except_where_a_flavor_allows_it(launch, tmp_path):
    machine = Machine(launch(ONE_MACHINE, replace(with_users(tmp_path), queue_max_wait_hours=0)))
    machine.run(machine.generated, "bo")
    assert "[queue]max_wait_hours" in machine.create(machine.generated, hints={"wait": "1h"}).text
    machine.set_rules(wait="1d")
    machine.join(machine.generated)


def test_stopping_a_server_is_not_advised_if_its_gpu_would_go_to_the_queue(machine):
    server = machine.stop(machine.run(machine.generated))
    holder = machine.run(machine.generated)
    assert f"openstack server stop {holder}" in machine.ask(server, "os-start").text
    waiter = machine.join(machine.generated, "bo", hints={"wait": "1h"})
    refusal = machine.ask(server, "os-start").text
    assert holder not in refusal
    assert "--queue" in refusal
    assert "of ana is using such resources: ask its owner" in machine.command("explain", waiter, user="admin")


def test_nothing_is_advised_for_a_flavor_that_fits_no_host(machine):
    holder = machine.run(machine.generated)
    fault = machine.fault(machine.boot(machine.flavor(gpus(2)))["id"])
    assert holder not in fault
    assert "--hint" not in fault


def test_no_server_is_advised_once_the_request_would_fit_anyway(machine):
    large, small = machine.run(machine.flavor({}, ram=28 * 1024)), machine.run(machine.flavor({}))
    failed = machine.boot(machine.generated)["id"]
    assert small not in machine.fault(failed)
    machine.remove(large)
    assert small not in machine.fault(failed)


def test_a_server_is_named_without_a_command_if_its_release_alone_does_not_help(machine):
    holders = [machine.run(machine.flavor({}, ram=28 * 1024)) for _ in range(2)]
    fault = machine.fault(machine.boot(machine.generated)["id"])
    assert "Server s is using such resources." in fault
    assert [each for each in holders if each in fault] == []


@pytest.mark.parametrize(("method", "body"), [("DELETE", None), ("PATCH", {"project": "elsewhere"})])
def test_the_waiting_requests_of_a_user_who_leaves_a_project_are_cancelled(machine, method, body):
    stopped = machine.stop(machine.run(machine.generated))
    holder, guest = machine.run(machine.generated, "bo"), f"guest-{method.lower()}"
    machine.ok("POST", "/jetbridge/v1/users", {"name": guest, "project": "vision", "password": "long secret"})
    as_guest = {"auth": (guest, "long secret")}
    new = {"name": "s", "flavorRef": machine.generated, "imageRef": machine.image, "networks": "none"}
    response = machine.cloud.client.post(
        "/servers", json={"server": new, "os:scheduler_hints": {"wait": "1h"}}, **as_guest
    )
    created = response.json()["server"]["id"]
    machine.cloud.client.post(f"/servers/{stopped}/action", json={"jetbridge:start": {"wait": "1h"}}, **as_guest)
    machine.wait_queued(created)
    machine.wait_queued(stopped)
    colleague = machine.join(machine.generated, hints={"wait": "1h"})
    machine.ok(method, f"/jetbridge/v1/users/{guest}", body)
    machine.stop(holder, "bo")
    machine.running(colleague)
    assert "its user was removed" in machine.cloud.wait(created, "ERROR")["fault"]["message"]
    machine.cloud.wait(stopped, "SHUTOFF")
    assert machine.listed() == {}


def test_a_waiting_server_says_that_its_firmware_cannot_use_the_free_gpus(launch, tmp_path):
    hosts = large_machine("old", cards("l40s", 4)), large_machine("new", cards("l40s", 4), debian=13)
    queue = Queue(launch(large_gpus(*hosts), with_users(tmp_path)))
    flavor = queue.flavor(wants("l40s:4"), ram=4096)
    image = add_image(queue.cloud, hw_firmware_type="bios", visibility="public")
    queue.run(flavor, imageRef=image)
    server = queue.join(flavor, imageRef=image, hints={"wait": "1h"})
    assert "cannot use the free devices: the server boots with BIOS" in queue.listed()[server]["reason"]


def test_a_windows_server_is_not_offered_a_new_login(machine):
    fields = {"name": "windows", "disk_format": "raw", "container_format": "bare", "os_type": "windows"}
    image = machine.ok("POST", "/image/v2/images", {**fields, "visibility": "public"})["id"]
    machine.ok(
        "PUT", f"/image/v2/images/{image}/file", content=b"disk", headers={"Content-Type": "application/octet-stream"}
    )
    server = machine.run(machine.generated, imageRef=image)
    withheld = machine.offers(server)["withheld"]
    assert "runs Windows" in withheld["rekey"]
    assert withheld["change-password"] in machine.ask(server, "changePassword", {"adminPass": "secret"}).text
