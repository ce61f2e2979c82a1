"""CI runners: one server for each job, created and force-deleted with an application credential."""

import json
import ssl
import time
from concurrent.futures import ThreadPoolExecutor

import httpx
import pytest

from tests.system.support.cloud import SHARED_POOL
from tests.system.support.invariants import check_always

pytestmark = pytest.mark.timeout(1200)

JOBS, GPUS = 50, 4


def test_fifty_jobs_share_four_gpus_through_the_queue_and_leave_nothing(cloud, member):
    """The requests are gophercloud's: no microversion, and an empty string for forceDelete."""
    made = json.loads(member.run("openstack", "application", "credential", "create", "runners", "-f", "json"))
    given = {key.lower(): value for key, value in made.items() if key.lower() in ("id", "secret")}
    login = {"auth": {"identity": {"methods": ["application_credential"], "application_credential": given}}}
    trust = ssl.create_default_context(cafile=member.cloud["cacert"])
    flavor = next(each["id"] for each in cloud.client.get("/flavors").json()["flavors"] if each["name"] == "gpu.queued")
    server = {"flavorRef": flavor, "imageRef": cloud.image(), "security_groups": [{"name": "default"}]}

    def job(number):
        with httpx.Client(base_url=f"{cloud.url}/compute/v2.1", verify=trust, timeout=300, limits=SHARED_POOL) as api:
            token = api.post(f"{cloud.url}/identity/v3/auth/tokens", json=login).raise_for_status()
            api.headers["X-Auth-Token"] = token.headers["X-Subject-Token"]
            created = api.post("/servers", json={"server": {**server, "name": f"job-{number}"}}).raise_for_status()
            path = f"/servers/{created.json()['server']['id']}"
            while (shown := api.get(path).json()["server"])["status"] == "BUILD":
                time.sleep(2)
            assert (shown["status"], len(cloud.owned_addresses(shown["id"]))) == ("ACTIVE", 1), shown.get("fault")
            assert api.post(f"{path}/action", json={"forceDelete": ""}).status_code == 202

    longest_queue = 0
    with ThreadPoolExecutor(JOBS) as pool:
        jobs = [pool.submit(job, number) for number in range(JOBS)]
        while not all(each.done() for each in jobs):
            longest_queue = max(longest_queue, len(check_always(cloud).waiting))
            time.sleep(1)
    assert [each.result() for each in jobs] == [None] * JOBS
    assert longest_queue > GPUS
