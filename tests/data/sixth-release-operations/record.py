"""Record this folder. Run it in a checkout of commit 34336089: PYTHONPATH=. python PATH/record.py

It has the fifth release's operations, a job that runs and one that waits. The service is stopped as by a crash.
"""

import os
import runpy
import tempfile
from pathlib import Path
from types import SimpleNamespace

from tests.system.support.cloud import fleet, gpu, host, new_cloud
from tests.system.support.jobs import job_path
from tests.system.support.moves import Guest, post

HERE = Path(__file__).parent
fifth = SimpleNamespace(**runpy.run_path(str(HERE.parent / "fifth-release-operations/record.py")))


def stopped(cloud, name):
    guest = Guest(cloud, cloud.boot(cloud.flavor(name, fifth.WAITS), name, host="h3"))
    assert guest.wait_stable() == "ACTIVE"
    guest.write(name)
    guest.do("os-stop")
    return guest


def submit(guest, state, *command):
    cloud = guest.cloud
    post(cloud, job_path(guest.id), {"command": command})
    url = cloud.url + job_path(guest.id)
    cloud.until(lambda: cloud.client.get(url).json()["job"]["state"] == state, f"the job is {state}")


if __name__ == "__main__":
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as folder:
        cloud = new_cloud(Path(folder))
        cloud.write_fleet(fleet(*fifth.HOSTS, host("h3", [gpu(1)]), jetbridge={"max_concurrent_copies": 8}))
        cloud.start(fifth.fourth.hold)
        queued, running = stopped(cloud, "queued-job"), stopped(cloud, "running-job")
        submit(running, "running", "sleep", "infinity")
        fifth.populate(cloud)
        submit(queued, "queued", "true")
        query = "SELECT id FROM builds WHERE instance_uuid = :uuid AND step = 'wait'"
        cloud.until(lambda: cloud.sql(query, uuid=queued.id), "it waits")
        fifth.fourth.record_files(cloud, HERE)
    os._exit(0)
