"""Separate services: races between them, a killed service, and RabbitMQ and database outages."""

from __future__ import annotations

import threading
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from jetbridge.config.settings import Settings
from jetbridge.rpc.broker import SEND_SECONDS
from tests.conftest import DatabaseServers
from tests.servers.rabbitmq import RabbitNode
from tests.system.support.accelerators import Accelerators, accelerator_host
from tests.system.support.cloud import T4, fleet, gpu, host
from tests.system.support.moves import Guest
from tests.system.support.queues import gpus
from tests.system.support.races import boot_at_once, check_journals, delete_all
from tests.system.support.separate import SeparateCloud

QUICK = Settings(service_down_time=15, report_interval=1, update_resources_interval=2)
"""Settings that detect a dead service quickly."""

LaunchSeparate = Callable[..., SeparateCloud]


def wait_until_idle(cloud):
    """A delete ends a moment after its server has disappeared."""
    unfinished = "SELECT count(*) FROM builds WHERE state IN ('running', 'queued')"
    cloud.until(lambda: cloud.sql(unfinished) == [(0,)], "every operation has ended")


@pytest.fixture
def launch_separate(tmp_path: Path, rabbit: RabbitNode, database: str | None) -> Iterator[LaunchSeparate]:
    with ExitStack() as stack:

        def start(content: dict[str, Any], settings: Settings | None = None, *, in_pairs: bool = True) -> SeparateCloud:
            wanted = replace(settings or Settings(), database_connection=database)
            cloud = SeparateCloud(tmp_path, rabbit, wanted, in_pairs=in_pairs)
            cloud.write_fleet(content)
            if database is not None:
                cloud.make_schema()
            stack.callback(cloud.stop)
            cloud.start()
            return cloud

        yield start


@pytest.mark.timeout(600)
@pytest.mark.parametrize("database", ["postgresql"], indirect=True)
def test_all_services_stop_promptly_during_a_database_outage(
    launch_separate: LaunchSeparate, database_server: DatabaseServers
) -> None:
    """Heartbeats, spans and other writes must not each wait a minute for the database in turn."""
    cloud = launch_separate(fleet(host("h1", [gpu(1)])), in_pairs=False)
    server = database_server("postgresql")
    server.stop()
    try:
        cloud.stop()  # fails unless every service exits with 0 within STOP_SECONDS
    finally:
        server.start()
    assert "the heartbeat will time out in" in cloud.log()


@pytest.mark.ci
@pytest.mark.timeout(600)
@pytest.mark.parametrize("database", ["postgresql"], indirect=True)
def test_ten_of_forty_concurrent_boots_get_the_ten_gpus_with_duplicated_services(
    launch_separate: LaunchSeparate,
) -> None:
    cloud = launch_separate(
        fleet(host("h1", [gpu(bus) for bus in range(5)]), host("h2", [gpu(bus) for bus in range(5)]))
    )
    flavor = cloud.flavor("gpu1", {"pci_passthrough:alias": "GPU:1"})
    servers = boot_at_once(cloud, flavor, 40)
    assert sorted(str(server["status"]) for server in servers) == ["ACTIVE"] * 10 + ["ERROR"] * 30
    assert cloud.statuses() == ["allocated"] * 10
    for server in servers:
        if server["status"] == "ERROR":
            assert "No valid host" in str(server["fault"])
    check_journals(cloud)
    log = cloud.log()
    for role in ("conductor", "conductor-2"):
        assert "Step select-host" in (cloud.state / f"{role}.log").read_text(), log[-2000:]
    delete_all(cloud, servers)
    assert cloud.statuses() == ["available"] * 10
    wait_until_idle(cloud)
    assert cloud.sql("SELECT count(*) FROM instances WHERE compute_node_id IS NOT NULL AND deleted = 0") == [(0,)]


@pytest.mark.timeout(600)
def test_rabbitmq_restarts_in_the_middle_of_twenty_boots(launch_separate: LaunchSeparate, rabbit: RabbitNode) -> None:
    slow = {"simulate": {"delay": {"create_root_disk": 0.5}}}
    cloud = launch_separate(
        fleet(host("h1", [gpu(bus) for bus in range(8)], **slow), host("h2", [gpu(bus) for bus in range(8)], **slow)),
        replace(QUICK, service_down_time=60),
    )
    flavor = cloud.flavor("gpu1", {"pci_passthrough:alias": "GPU:1"})

    def boot(number: int) -> str | None:
        if number >= 4:
            assert restarting.wait(60)
        response = cloud.client.post(
            "/servers",
            json={"server": {"name": f"s{number}", "flavorRef": flavor, "imageRef": image, "networks": "none"}},
        )
        assert response.status_code in (202, 503), response.text
        return response.json()["server"]["id"] if response.status_code == 202 else None

    image = cloud.image()
    restarting = threading.Event()
    with ThreadPoolExecutor(20) as pool:
        booting = [pool.submit(boot, number) for number in range(20)]
        cloud.until(lambda: set(cloud.statuses()) != {"available"}, "builds are under way")
        stopped = time.monotonic()
        rabbit.stop()
        restarting.set()
        rabbit.start()
        outage = time.monotonic() - stopped
        ids = [server_id for server_id in (boot.result() for boot in booting) if server_id]
    servers = [cloud.wait(server_id, "ACTIVE", "ERROR") for server_id in ids]
    for server in servers:
        if server["status"] == "ERROR":
            assert server["fault"]["message"]
    if outage > SEND_SECONDS - 5:  # senders may have timed out, so users have to boot again
        ids = [cloud.boot(flavor) for _ in range(cloud.statuses().count("available"))]
        servers += [cloud.wait(server_id, "ACTIVE", "ERROR") for server_id in ids]
    faults = {server["fault"]["message"] for server in servers if "fault" in server}
    assert sum(server["status"] == "ACTIVE" for server in servers) == 16, f"outage of {outage:.0f} s: {faults}"
    assert cloud.statuses() == ["allocated"] * 16
    check_journals(cloud)
    delete_all(cloud, servers)
    assert cloud.statuses() == ["available"] * 16
    assert cloud.domains("h1") == cloud.domains("h2") == {}
    wait_until_idle(cloud)


@pytest.mark.timeout(600)
def test_a_dead_computes_build_fails_and_is_cleaned_up_when_it_returns(launch_separate: LaunchSeparate) -> None:
    slow = {"simulate": {"delay": {"start_domain": 30.0}}}
    cloud = launch_separate(fleet(host("h1", [gpu(1)], **slow), host("h2", [gpu(1)])), QUICK)
    flavor = cloud.flavor("gpu1", {"pci_passthrough:alias": "GPU:1"})
    ids = [cloud.boot(flavor, f"s{number}") for number in range(2)]
    starting = "SELECT instance_uuid FROM builds WHERE host = 'h1' AND step = 'start'"
    [(on_h1,)] = cloud.until(lambda: cloud.sql(starting), "the guest of h1 is being started")
    [other] = set(ids) - {on_h1}
    assert cloud.wait(other, "ACTIVE", "ERROR")["status"] == "ACTIVE"
    assert cloud.sql(starting), "h1 is still starting the guest"
    command = cloud.kill("compute")
    for conductor in ("conductor", "conductor-2"):
        cloud.start_service(conductor + "-again", cloud.kill(conductor))
        cloud.wait_ready(conductor + "-again")
    server = cloud.wait(on_h1, "ERROR")  # without waiting for its host to return
    assert "Host h1 went down in step start" in server["fault"]["message"]
    assert cloud.statuses("h1") == ["claimed"], "nothing is freed until the host reports its guests"
    cloud.delete(on_h1)
    cloud.wait_gone(on_h1)
    cloud.start_service("compute", command)
    cloud.wait_ready("compute")
    cloud.until(lambda: cloud.statuses("h1") == ["available"], "the build is rolled back")
    assert cloud.domains("h1") == {}
    assert cloud.show(other)["status"] == "ACTIVE"


@pytest.mark.timeout(600)
def test_status_lists_services_invalid_agents_are_refused_and_a_reload_reaches_every_agent(
    launch_separate: LaunchSeparate,
) -> None:
    cloud = launch_separate(fleet(host("h1", [gpu(1)]), host("h2", [gpu(1)])), QUICK)
    status = cloud.client.get(f"{cloud.url}/jetbridge/v1/status").json()
    up = {service["binary"]: 0 for service in status["services"]}
    for service in status["services"]:
        assert service["state"] == "up", service
        up[service["binary"]] += 1
    assert up == {"nova-conductor": 2, "nova-scheduler": 2}
    assert {state: status["hosts"][state] for state in ("up", "down")} == {"up": 2, "down": 0}
    for role, arguments, words in (
        ("rival", ["compute", "--host", "h2"], "Host h2 is served by another jetbridge compute"),
        ("nobody", ["compute", "--host", "h9"], "no host is named h9"),
    ):
        cloud.start_service(role, arguments)
        process = cloud.processes.pop(role)
        assert process.wait(60) == 1
        assert process.stdout is not None
        process.stdout.close()
        assert words in (cloud.folder / f"{role}.stderr").read_text()
    more = fleet(host("h1", [gpu(1), gpu(2)]), host("h2", []), host("h3", []))
    nothing: dict[str, list[str]] = {"added": [], "removed": [], "kept": [], "waiting": []}
    assert cloud.reload(more) == {**nothing, "changed": ["h1", "h2"], "unserved": ["h3"]}
    assert set(cloud.devices()) == {("h1", "0000:01:00.0"), ("h1", "0000:02:00.0")}
    twice = [{**T4, "name": "GPU", "device_type": word} for word in ("type-PF", "type-VF")]
    cloud.write_fleet(fleet(host("h1", []), host("h2", [], config={"pci": {"alias": twice}})))
    refused = cloud.client.post(f"{cloud.url}/jetbridge/v1/fleet/reload")
    assert (refused.status_code, len(cloud.devices())) == (400, 2), "h2's invalid options must leave h1 unchanged"
    cloud.write_fleet(more)
    cloud.kill("conductor-2")
    down = cloud.until(
        lambda: [
            service
            for service in cloud.client.get(f"{cloud.url}/jetbridge/v1/status").json()["services"]
            if service["state"] == "down"
        ],
        "the killed conductor is shown as down",
    )
    assert [service["binary"] for service in down] == ["nova-conductor"]


FAILING_DEFINE = {"fail": {"define_domain": {"error": "internal error: no"}}, "delay": {"create_root_disk": 8.0}}


@pytest.mark.timeout(600)
def test_accelerator_requests_are_released_after_an_outage_of_the_api(launch_separate: LaunchSeparate) -> None:
    """All processes share one config file, in which the API recognises its own endpoint. Builds on h1 fail."""
    content = fleet(accelerator_host("h1", gpu(1)), accelerator_host("h2", gpu(2)))
    cloud = launch_separate(
        {**content, "hosts": [{**content["hosts"][0], "simulate": FAILING_DEFINE}, content["hosts"][1]]}, QUICK
    )
    accelerators = Accelerators(cloud)
    accelerators.prepare()
    good = cloud.boot(cloud.flavor("f", {"accel:device_profile": "one"}), host="h2")
    cloud.wait(good, "ACTIVE")
    (arq,) = accelerators.arqs()
    assert (arq["state"], arq["hostname"]) == ("Bound", "h2")
    assert len(accelerators.xml(good, "h2").hostdevs) == 1
    bad = accelerators.boot("one")
    step = "SELECT step FROM builds WHERE host = 'h1' AND state = 'running'"
    cloud.until(lambda: cloud.sql(step) == [("prepare",)], "h1 builds")
    again = cloud.kill("api")
    cloud.until(
        lambda: cloud.sql("SELECT vm_state FROM instances WHERE uuid = :id", id=bad) == [("error",)], "it fails"
    )
    known = "SELECT count(*) FROM server_arqs WHERE instance_uuid = :id"
    assert cloud.sql(known, id=bad) == [(1,)], "the request is kept until the API can delete it"
    cloud.start_service("api", again)
    cloud.wait_ready("api")
    cloud.until(lambda: cloud.sql(known, id=bad) == [(0,)], "the request is deleted")
    assert [arq["instance_uuid"] for arq in accelerators.arqs()] == [good]
    for server in (good, bad):
        cloud.delete(server)
        cloud.wait_gone(server)
    accelerators.check_nothing_left()


@pytest.mark.timeout(600)
def test_a_disk_moves_between_two_agents_through_their_relay(launch_separate: LaunchSeparate) -> None:
    hosts = fleet(host("h1", [gpu(1)]), host("h2", [gpu(2)]))
    guest = Guest.boot(launch_separate(hosts, Settings(migration_inbound_addr="127.0.0.1")), gpus(1))
    old_disk = guest.disk
    assert guest.do("migrate") == "VERIFY_RESIZE"
    assert guest.do("confirmResize") == "ACTIVE"
    assert (guest.running_on, guest.read()) == (["h2"], guest.id)
    assert guest.disk != old_disk
