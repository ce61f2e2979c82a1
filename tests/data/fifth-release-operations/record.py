"""Record this folder. Run it in a checkout of commit b252bbcb: PYTHONPATH=. python PATH/record.py

Each server is named after the state in which its operation is left. The service is stopped as by a crash.
"""

import os
import runpy
import tempfile
from pathlib import Path
from types import SimpleNamespace

from tests.system.support import drives
from tests.system.support.cloud import fleet, gpu, host, new_cloud
from tests.system.support.moves import Guest

HERE = Path(__file__).parent
fourth = SimpleNamespace(**runpy.run_path(str(HERE.parent / "fourth-release-operations/record.py")))
RELEASES, WAITS = fourth.RELEASES, fourth.WAITS
HOSTS = [host(name, [gpu(bus) for bus in range(1, 4)]) for name in ("h1", "h2")]


def populate(cloud):
    def boot(name, specs=RELEASES, on="h1"):
        guest = Guest(cloud, cloud.boot(cloud.flavor(name, specs), name, host=on))
        assert guest.wait_stable() == "ACTIVE"
        guest.write(name)
        return guest

    def stopped(name, specs=RELEASES, action="os-stop"):
        (guest := boot(name, specs)).do(action)
        return guest

    def wait_in_queue(uuid):
        query = "SELECT id FROM builds WHERE instance_uuid = :uuid AND step = 'wait'"
        cloud.until(lambda: cloud.sql(query, uuid=uuid), "it waits")

    def leave(step, request):
        fourth.held.add(step)
        request()
        cloud.until(lambda: step not in fourth.held, f"it has reached {step}")

    spawning, copying, rescuing, scheduling = map(stopped, ("spawning", "copying", "rescuing", "scheduling"))
    waiting, shelved = stopped("waiting-start", WAITS), stopped("waiting-unshelve", WAITS, "shelve")
    downloading, unshelving = stopped("downloading", {}, "shelve"), stopped("unshelving", {}, "shelve")
    growing, rebuilding = boot("growing", {}, "h2"), boot("rebuilding", {}, "h2")
    leave("download", lambda: cloud.act(downloading.id, "unshelve"))
    leave("schedule", lambda: cloud.act(unshelving.id, "unshelve"))
    leave("grow-root-disk", lambda: drives.grow(growing, 3))
    leave("swap-disks", lambda: cloud.act(rebuilding.id, "rebuild", {"imageRef": cloud.image()}))
    leave("spawn", lambda: cloud.act(spawning.id, "os-start"))
    boot("holder-1")
    boot("holder-2")
    leave("transfer-disks", lambda: cloud.act(copying.id, "os-start"))
    boot("holder-3", on="h2")
    boot("holder-4", on="h2")
    leave("claim-again", lambda: cloud.act(rescuing.id, "rescue"))
    for guest, action in ((waiting, "os-start"), (shelved, "unshelve")):
        cloud.act(guest.id, action)
        wait_in_queue(guest.id)
    wait_in_queue(cloud.boot(cloud.flavor("waiting-create", WAITS), "waiting-create"))
    leave("schedule", lambda: cloud.act(scheduling.id, "jetbridge:startWithoutGpus"))


if __name__ == "__main__":
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as folder:
        cloud = new_cloud(Path(folder))
        cloud.write_fleet(fleet(*HOSTS, jetbridge={"max_concurrent_copies": 8}))
        cloud.start(fourth.hold)
        populate(cloud)
        fourth.record_files(cloud, HERE)
    os._exit(0)
