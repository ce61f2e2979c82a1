"""What members and admins read when they wait for a device, or are refused one."""

from dataclasses import replace

import pytest

from jetbridge.cli.main import run
from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.queues import RELEASE, WAIT, Queue, gpus
from tests.system.support.teams import with_users

pytestmark = pytest.mark.all_in_one

FLAVORS = {
    "cpu": {},
    "one": gpus(1),
    "wait-one": gpus(1) | WAIT | RELEASE,
    "wait-two": gpus(2) | WAIT,
    "no-prefix": {"release_on_stop": "true"},
}


@pytest.fixture(scope="module")
def shared_queue(tmp_path_factory):
    folder = tmp_path_factory.mktemp("advice")
    with running(folder, fleet(host("h1", [gpu(1)])), replace(with_users(folder), reservations_enabled=True)) as cloud:
        queue = Queue(cloud)
        for name, specs in FLAVORS.items():
            cloud.flavor(name, specs, id=name)
        yield queue


@pytest.fixture
def queue(shared_queue):
    yield shared_queue
    for server in shared_queue.listed():
        shared_queue.remove(server)
    shared_queue.delete_all()


@pytest.fixture
def command(queue, capsys):
    def output(*words, user="ana", code=0):
        capsys.readouterr()
        assert run([*words, "--url", queue.cloud.url, "--user", user, "--password", "secret"]) == code
        return "".join(capsys.readouterr())

    return output


def conflict(queue, server, action, argument=None):
    response = queue.send("POST", f"/servers/{server}/action", {action: argument}, "ana")
    assert response.status_code == 409, response.text
    return response.text


def stop(queue, server):
    queue.act(server, "os-stop")
    queue.cloud.wait(server, "SHUTOFF")


def test_explain_says_that_a_stopped_server_holds_up_the_queue(queue, command):
    holder = queue.run("one", "bo", name="forgotten")
    stop(queue, holder)
    server = queue.join("wait-one")
    text = command("explain", server)
    assert "A stopped server of another project" in text
    assert "forgotten" not in text
    assert holder not in text
    assert f"jetbridge stop {holder}" in command("explain", server, user="admin")


def test_a_refused_action_says_how_to_leave_the_queue_and_how_to_get_the_gpus_back(queue, command):
    server = queue.run("wait-one")
    stop(queue, server)
    queue.run("one", "bo")
    queue.act(server, "os-start")
    queue.wait_queued(server)
    for action in "os-stop", "jetbridge:startWithoutGpus", "shelve":
        assert f"jetbridge queue --cancel {server}" in conflict(queue, server, action)
    assert "--cancel" not in conflict(queue, server, "unpause")
    assert "when it is built" in conflict(queue, queue.join("wait-one"), "os-stop")
    command("queue", "--cancel", server)
    queue.cloud.wait(server, "SHUTOFF")
    assert "queue" not in conflict(queue, server, "os-stop")
    command("start", server, "--without-gpus")
    assert f"jetbridge stop {server}" in conflict(queue, server, "os-start")


def test_the_refused_start_of_a_server_in_error_advises_a_hard_reboot(queue):
    server = queue.run("one")
    queue.ok("POST", f"/servers/{server}/action", {"os-resetState": {"state": "error"}})
    assert "hard reboot" in conflict(queue, server, "os-start")
    queue.ok("POST", f"/servers/{server}/action", {"reboot": {"type": "HARD"}}, "ana")
    queue.cloud.wait(server, "ACTIVE")


def test_a_refused_resize_does_not_offer_the_queue(queue):
    queue.run("one", "bo")
    assert "--hint wait=" in queue.refusal("one")
    text = conflict(queue, queue.run("cpu"), "resize", {"flavorRef": "one"})
    assert "Another project is using" in text
    assert "queue" not in text


def test_a_long_refusal_is_shown_whole(queue):
    message = queue.boot("wait-two")["fault"]["message"]
    assert len(message) > 255
    assert message.rstrip(".").endswith("1 of them free")


def test_capacity_sends_only_admins_to_an_admin_command(queue, command):
    queue.run("one", "bo")
    assert "jetbridge devices" in command("capacity", "--json", user="admin")
    text = command("capacity", "--json")
    assert "none of them free" in text
    assert "jetbridge devices" not in text


def test_a_key_without_its_prefix_and_a_hint_with_one_are_reported(queue, command):
    assert "did you mean jetbridge:release_on_stop?" in command("explain", queue.run("no-prefix"))
    response = queue.create("wait-one", hints={"jetbridge:wait": "0"})
    assert response.status_code == 400
    assert "The hint's name is wait" in response.text


def test_an_admin_sees_the_project_of_each_request_and_reservation(queue, command):
    queue.run("one")
    queue.join("wait-one", "bo")
    assert "speech" in command("queue", user="admin")
    command("reservation", "create", "--flavor", "cpu", "--duration", "1h", "--name", "talk", user="bo")
    assert "speech" in command("reservation", "list", user="admin")
    command("reservation", "delete", "talk", user="bo")


@pytest.mark.parametrize("start", ["2h", "tomorrow"])
def test_an_invalid_start_names_every_form(command, start):
    text = command("reservation", "create", "--flavor", "one", "--duration", "1h", "--start", start, code=2)
    assert "a delay such as +2h" in text
