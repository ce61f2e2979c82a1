"""What ``allowed-actions`` offers and what refusals suggest is what the API accepts from that caller."""

import pytest

from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.moves import Guest, force_down
from tests.system.support.queues import PREEMPTIBLE, RELEASE, WAIT, Queue, gpus
from tests.system.support.teams import with_users

pytestmark = pytest.mark.all_in_one

DELETES = {"delete", "force-delete"}
LOGINS = {"rekey", "change-password"}
COPIES = {"snapshot", "export"}
REQUESTS = {
    "start": {"os-start": None},
    "start-without-gpus": {"jetbridge:startWithoutGpus": None},
    "release": {"jetbridge:release": None},
    "stop": {"os-stop": None},
    "reboot": {"reboot": {"type": "SOFT"}},
    "hard-reboot": {"reboot": {"type": "HARD"}},
    "pause": {"pause": None},
    "unpause": {"unpause": None},
    "snapshot": {"createImage": {"name": "copy"}},
    "shelve": {"shelve": None},
    "unshelve": {"unshelve": None},
    "migrate": {"migrate": None},
    "confirm": {"confirmResize": None},
    "revert": {"revertResize": None},
    "evacuate": {"evacuate": {}},
}


@pytest.fixture(scope="module")
def shared(tmp_path_factory):
    folder = tmp_path_factory.mktemp("allowed")
    settings = with_users(folder)
    users = settings.http_basic_auth_user_file
    secret = users.read_text().split(":")[1]
    users.write_text(f"{users.read_text()}\nrita:{secret}:vision:reader")
    with running(folder, fleet(host("h1", [gpu(1)])), settings) as cloud:
        queue = Queue(cloud)
        for name, specs in {
            "cpu": {},
            "one": gpus(1),
            "spot": gpus(1) | PREEMPTIBLE,
            "turns": gpus(1) | RELEASE,
            "waits": gpus(1) | RELEASE | WAIT,
        }.items():
            cloud.flavor(name, specs, id=name)
        cloud.flavor("scratch", gpus(1), id="scratch", **{"OS-FLV-EXT-DATA:ephemeral": 1})
        yield queue


@pytest.fixture
def queue(shared):
    yield shared
    force_down(shared.cloud, "h1", False)
    shared.limit(cores=-1)
    for server in shared.listed():
        shared.remove(server)
    shared.delete_all()


def dry_run(queue, server, user="ana"):
    return queue.ok("GET", f"/jetbridge/v1/servers/{server}/allowed-actions", user=user)


def offered(queue, server, user="ana"):
    return set(dry_run(queue, server, user)["actions"])


def refusal(queue, server, name, user="ana"):
    """Return the refusal of an action, after checking that the dry run gives the same reason."""
    reason = dry_run(queue, server, user)["withheld"][name]
    response = queue.send("POST", f"/servers/{server}/action", REQUESTS[name], user)
    assert response.is_client_error, name
    (error,) = response.json().values()
    assert error["message"] == reason
    return reason


def stopped(queue, flavor, user="ana"):
    server = queue.run(flavor, user)
    queue.act(server, "os-stop")
    queue.cloud.wait(server, "SHUTOFF")
    return server


def test_the_role_and_a_lock_limit_the_actions(queue):
    server = queue.run("cpu")
    assert offered(queue, server, "rita") == set()
    assert offered(queue, server, "admin") - offered(queue, server) == {"reset-state", "grow-disk"}
    assert "No valid host" in refusal(queue, server, "migrate", "admin")
    queue.act(server, "lock")
    assert offered(queue, server) == COPIES
    assert "an administrator must unlock it" in refusal(queue, server, "stop")
    assert "stop" in offered(queue, server, "admin")


def test_a_server_on_a_host_that_is_down_can_only_be_deleted(queue):
    server = queue.run("cpu")
    queue.act(server, "pause")
    queue.cloud.wait(server, "PAUSED")
    assert offered(queue, server) == {
        "hard-reboot",
        "unpause",
        "shelve",
        "change-cd",
        "change-shares",
        "give",
        *COPIES,
        *LOGINS,
        *DELETES,
    }
    assert "You can unpause it" in refusal(queue, server, "stop")
    force_down(queue.cloud, "h1")
    assert offered(queue, server) == DELETES
    assert "You can unpause it" not in refusal(queue, server, "stop")
    for name in "shelve", "snapshot":
        assert "is down" in refusal(queue, server, name)
    assert dry_run(queue, server, "admin")["lacking_resources"] == ["evacuate"]


def test_a_server_that_found_no_host_can_only_be_deleted(queue):
    queue.run("one")
    server = queue.boot("one")["id"]
    assert offered(queue, server, "admin") == DELETES
    for name in REQUESTS.keys() - {"migrate", "evacuate"}:
        refusal(queue, server, name)


def test_a_server_with_an_ephemeral_disk_is_offered_a_release_in_place_of_shelving(queue):
    server = stopped(queue, "scratch")
    assert f"jetbridge stop {server}" in refusal(queue, server, "shelve")
    advice = queue.refusal("one")
    assert f"jetbridge stop {server}" in advice
    assert "server shelve" not in advice


def test_a_stopped_server_in_error_is_offered_a_release(queue):
    server = stopped(queue, "one")
    queue.act(server, "os-resetState", {"state": "error"})
    assert "release" in offered(queue, server)
    assert f"jetbridge stop {server}" in queue.fault(queue.boot("one")["id"])
    queue.act(server, "jetbridge:release")
    queue.cloud.wait(server, "SHUTOFF")
    assert "release" not in offered(queue, server)


def test_a_start_beside_busy_gpus_is_withheld_and_its_advice_works(queue):
    server, holder = stopped(queue, "turns"), queue.run("one")
    assert dry_run(queue, server)["lacking_resources"] == ["start", "hard-reboot"]
    reason = refusal(queue, server, "start")
    assert f"jetbridge start --without-gpus {server}" in reason
    assert f"`jetbridge stop {holder}`" in reason
    queue.act(holder, "lock")
    assert holder not in refusal(queue, server, "start")
    assert "start-without-gpus" in offered(queue, server)


def test_a_start_without_gpus_is_suggested_only_if_it_fits(queue):
    server, hypervisor = stopped(queue, "turns"), queue.ok("GET", "/os-services?binary=nova-compute")["services"][0]
    queue.ok("PUT", f"/os-services/{hypervisor['id']}", {"status": "disabled"})
    try:
        assert "without its GPUs" not in refusal(queue, server, "start")
        refusal(queue, server, "start-without-gpus")
    finally:
        queue.ok("PUT", f"/os-services/{hypervisor['id']}", {"status": "enabled"})


def test_a_start_above_the_quota_is_withheld(queue):
    server = stopped(queue, "turns")
    queue.limit(cores=0)
    assert "Quota exceeded" in refusal(queue, server, "start")


def test_a_waiting_start_can_be_repeated_and_other_actions_name_the_queue(queue):
    server = stopped(queue, "waits")
    volumes = f"{queue.cloud.url}/volume/v3/volumes"
    volume = queue.ok("POST", volumes, {"volume": {"size": 1}}, "ana")["volume"]["id"]
    queue.cloud.until(
        lambda: queue.ok("GET", f"{volumes}/{volume}")["volume"]["status"] == "available", "the volume exists"
    )
    queue.ok("POST", f"/servers/{server}/os-volume_attachments", {"volumeAttachment": {"volumeId": volume}}, "ana")
    holder = queue.run("one", "bo")
    assert "start" in offered(queue, server)
    queue.act(server, "os-start")
    place = queue.wait_queued(server)
    queue.ok("POST", f"/servers/{server}/action", REQUESTS["start"], "ana")
    assert queue.wait_queued(server)["since"] == place["since"]
    assert offered(queue, server) == {"cancel", *LOGINS, *DELETES}
    refusals = [
        queue.send("POST", f"/jetbridge/v1/servers/{server}/exports", {}, "ana").text,
        queue.send("POST", f"/servers/{server}/os-interface", {"interfaceAttachment": {}}, "ana").text,
        queue.send("DELETE", f"/servers/{server}/os-volume_attachments/{volume}", user="ana").text,
    ]
    assert [text for text in refusals if "jetbridge queue" not in text] == []
    queue.remove(holder)
    queue.cloud.wait(server, "ACTIVE")


@pytest.mark.parametrize("deleted", [False, True])
def test_a_resize_that_waits_for_a_preemption_is_not_one_that_awaits_confirmation(queue, deleted):
    server, holder = queue.run("cpu"), Guest(queue.cloud, queue.run("spot", "bo"))
    hypervisor, domain = queue.cloud.hypervisor("h1"), queue.cloud.show(holder.id)["OS-EXT-SRV-ATTR:instance_name"]
    hypervisor.guest_misses_shutdown(domain, 1000)
    queue.act(server, "resize", {"flavorRef": "one"})
    row = queue.wait_queued(server)
    assert (row["action"], row["cancellable"], queue.status(server)) == ("resize", False, "RESIZE")
    assert offered(queue, server) == LOGINS | DELETES
    for name in "confirm", "revert", "stop":
        reason = refusal(queue, server, name)
        assert "It waits for devices" in reason
        assert "--cancel" not in reason
    assert "cannot be cancelled" in queue.send("DELETE", f"/jetbridge/v1/queue/{server}", user="ana").text
    assert queue.ok("GET", f"/os-migrations?instance_uuid={server}")["migrations"][0]["status"] == "pre-migrating"
    journeys = queue.ok("GET", "/jetbridge/v1/console/journeys?outcome=running")["requests"]
    assert [each["action"] for each in journeys if each["server"] == server] == ["resize"]
    if deleted:
        queue.remove(server)
    hypervisor.guest_poweroff(domain)
    if deleted:
        queue.active(holder.id)
    else:
        queue.cloud.wait(server, "VERIFY_RESIZE")
        assert offered(queue, server) == {"confirm", "revert", *LOGINS, *DELETES}
        assert server not in queue.listed()


def test_a_member_reads_why_a_start_failed_but_not_the_hypervisors_words(tmp_path):
    content = fleet(host("h1", [gpu(1)]))
    with running(tmp_path, content, with_users(tmp_path)) as cloud:
        queue = Queue(cloud)
        server = stopped(queue, queue.flavor({}))
        content["hosts"][0]["simulate"] = {"fail": {"start_domain": {"error": "cannot open /srv/secret"}}}
        cloud.reload(content)
        for action, name in ("start", "start"), ("hard-reboot", "reboot"):
            queue.ok("POST", f"/servers/{server}/action", REQUESTS[action], "ana")
            cloud.wait(server, "SHUTOFF", "ERROR")
            latest = queue.ok("GET", f"/servers/{server}/os-instance-actions", user="ana")["instanceActions"][0]
            assert latest["message"].startswith(f"Error: The hypervisor could not {name} the guest.")
            assert latest["message"] == f"Error: {latest['jetbridge:cause']}"
            events = f"/servers/{server}/os-instance-actions/{latest['request_id']}"
            assert ["/srv/secret" in queue.send("GET", events, user=user).text for user in ("ana", "admin")] == [
                False,
                True,
            ]
