"""Record this folder. Run it in a checkout of commit 92229aa6: PYTHONPATH=. python PATH/record.py

It has the sixth release's operations. Both jobs bring a folder, and the one that waits has stated its duration.
The service is stopped as by a crash.
"""

import os
import runpy
import tempfile
from pathlib import Path
from types import SimpleNamespace

from jetbridge.client.job_folder import pack
from tests.system.support.cloud import fleet, gpu, host, new_cloud
from tests.system.support.jobs import job_path
from tests.system.support.moves import post

HERE = Path(__file__).parent
sixth = SimpleNamespace(**runpy.run_path(str(HERE.parent / "sixth-release-operations/record.py")))
fifth = sixth.fifth


def submit(guest, state, *command, **more):
    cloud = guest.cloud
    code = cloud.folder / "code"
    code.mkdir(exist_ok=True)
    (code / "train.py").write_text(f"print('{state}')\n")
    body = {"command": command, "folder": vars(pack(code).folder), **more}
    post(cloud, f"{job_path(guest.id)}?with_folder=true", body)
    url = cloud.url + job_path(guest.id)
    cloud.until(lambda: cloud.client.get(url).json()["job"]["state"] == state, f"the job is {state}")


if __name__ == "__main__":
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as folder:
        cloud = new_cloud(Path(folder))
        cloud.write_fleet(fleet(*fifth.HOSTS, host("h3", [gpu(1)]), jetbridge={"max_concurrent_copies": 8}))
        cloud.start(fifth.fourth.hold)
        queued, running = sixth.stopped(cloud, "queued-job"), sixth.stopped(cloud, "running-job")
        submit(running, "running", "sleep", "infinity")
        fifth.populate(cloud)
        submit(queued, "queued", "sleep", "infinity", duration="2h")
        query = "SELECT id FROM builds WHERE instance_uuid = :uuid AND step = 'wait'"
        cloud.until(lambda: cloud.sql(query, uuid=queued.id), "it waits")
        fifth.fourth.record_files(cloud, HERE)
    os._exit(0)
