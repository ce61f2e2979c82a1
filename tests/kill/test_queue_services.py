"""Two API processes and two schedulers on PostgreSQL lose no request, start none twice and overbook no reservation."""

import itertools
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta

import httpx
import pytest

from jetbridge.config.settings import Settings
from jetbridge.db.clock import utcnow
from tests.servers.ports import free_port
from tests.system.support.cloud import DEADLINE, SHARED_POOL, fleet, gpu, host
from tests.system.support.invariants import Journals, check_at_rest
from tests.system.support.queues import QUEUE, WAIT, gpus
from tests.system.support.separate import SeparateCloud

pytestmark = [pytest.mark.slow, pytest.mark.timeout(600)]

GPUS = 4


@pytest.fixture(scope="module")
def cloud(tmp_path_factory, rabbit, database_server):
    url, second = database_server("postgresql").new_database(), free_port()
    cloud = SeparateCloud(tmp_path_factory.mktemp("queue"), rabbit, Settings(database_connection=url))
    cloud.write_fleet(fleet(*(host(name, [gpu(1), gpu(2)]) for name in ("h1", "h2"))))
    cloud.make_schema()
    try:
        cloud.start()
        cloud.start_service("api-2", ["api", "--port", str(second)])
        cloud.wait_ready("api-2")
        ports = itertools.cycle([cloud.port, second])

        def alternate(request):
            request.url = request.url.copy_with(port=next(ports))

        known = cloud.client
        cloud.client = httpx.Client(
            base_url=known.base_url,
            headers=known.headers,
            timeout=DEADLINE,
            limits=SHARED_POOL,
            event_hooks={"request": [alternate]},
        )
        known.close()
        cloud.wait_hosts_reported()
        cloud.client.patch(f"{cloud.url}/jetbridge/v1/choices", json={"reserve": True}).raise_for_status()
        yield cloud
    finally:
        cloud.stop()


def with_status(cloud, status):
    return [each["id"] for each in cloud.client.get("/servers", params={"status": status}).json()["servers"]]


def remove(cloud, servers):
    with ThreadPoolExecutor(4) as pool:
        list(pool.map(cloud.delete, servers))
    for server in servers:
        cloud.wait_gone(server)


def test_every_request_starts_once_although_a_scheduler_is_killed(cloud):
    journals, flavors = Journals(cloud), [cloud.flavor(f"wait{count}", gpus(count) | WAIT) for count in (1, 2)]
    with ThreadPoolExecutor(6) as pool:
        left = set(pool.map(cloud.boot, [flavors[0], flavors[0], flavors[1]] * 4))
    requested = Counter(left)
    for number in itertools.count():
        if not left:
            break
        active = cloud.until(
            lambda: with_status(cloud, "ACTIVE"), "a server runs", lambda: cloud.client.get(cloud.url + QUEUE).text
        )
        assert with_status(cloud, "ERROR") == []
        if number == 1:
            cloud.start_service("scheduler", cloud.kill("scheduler"))
        remove(cloud, active)
        if number == 1:
            cloud.wait_ready("scheduler")
        left -= set(active)
    check_at_rest(cloud)
    journals.check()
    starts = cloud.sql("SELECT DISTINCT instance_uuid, host, started_at FROM device_holdings")
    assert Counter(uuid for uuid, *_ in starts if uuid in requested) == requested


def test_concurrent_reservations_and_boots_never_share_a_device(cloud):
    """The servers have no time limit, so each of them rules out one reservation."""
    flavor = cloud.flavor("plain", gpus(1))
    start = (utcnow() + timedelta(hours=1)).strftime("%Y-%m-%dT%H:%M:%SZ")

    def reserve():
        body = {"reservation": {"flavor": flavor, "count": 1, "start": start, "duration": "1h"}}
        response = cloud.client.post(f"{cloud.url}/jetbridge/v1/reservations", json=body)
        assert response.status_code in (201, 409), response.text
        return response.status_code == 201

    def boot():
        return cloud.wait(cloud.boot(flavor), "ACTIVE", "ERROR")["status"] == "ACTIVE"

    with ThreadPoolExecutor(12) as pool:
        booted = [pool.submit(boot) for _ in range(3)]
        cloud.until(lambda: cloud.sql("SELECT 1 FROM instances WHERE deleted = 0"), "the first boot has arrived")
        results = [*booted, *(pool.submit(each) for each in (reserve, reserve, boot) * 3)]
        assert sum(each.result() for each in results) == GPUS
    assert cloud.sql("SELECT count(*) FROM reservations WHERE missing > 0") == [(0,)]
