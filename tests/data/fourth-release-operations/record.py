"""Record this folder. Run it in a checkout of commit 2b609669: PYTHONPATH=. python PATH/record.py

Each server is named after the state in which its operation is left. The service is stopped as by a crash.
"""

import json
import os
import runpy
import tempfile
import threading
from pathlib import Path

from jetbridge.db.clock import utcnow
from jetbridge.steps.observer import Moment
from tests.system.support.cloud import fleet, gpu, host, new_cloud
from tests.system.support.moves import Guest

HERE = Path(__file__).parent
record = runpy.run_path(str(HERE.parent / "first-release/record.py"))["record"]
RELEASES = {"pci_passthrough:alias": "GPU:1", "jetbridge:release_on_stop": "true"}
WAITS = RELEASES | {"jetbridge:wait": "1d"}
held = set()


def hold(step, moment):
    if moment is Moment.RECORDED and step in held:
        held.remove(step)
        threading.Event().wait()


def hosts(**failures):
    machines = [host(name, [gpu(bus) for bus in range(1, 4)], simulate={"fail": failures}) for name in ("h1", "h2")]
    return fleet(*machines, jetbridge={"max_concurrent_copies": 4})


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

    def leave(guest, action, step):
        held.add(step)
        cloud.act(guest.id, action)
        cloud.until(lambda: step not in held, f"it has reached {step}")

    names = "spawning", "copying", "rescuing", "scheduling"
    spawning, copying, rescuing, scheduling = map(stopped, names)
    waiting, shelved = stopped("waiting-start", WAITS), stopped("waiting-unshelve", WAITS, "shelve")
    leave(spawning, "os-start", "spawn")
    boot("holder-1")
    preempted = boot("preempted", RELEASES | {"jetbridge:preemptible": "true"})
    cloud.reload(hosts(fetch_disk={"error": "No space left on device", "times": 1}))
    boot("holder-2")
    failed = "SELECT id FROM builds WHERE kind = 'move-and-start' AND state = 'failed'"
    cloud.until(lambda: cloud.sql(failed), "the preempted server's move has failed")
    wait_in_queue(preempted.id)
    cloud.reload(hosts())
    leave(copying, "os-start", "transfer-disks")
    boot("holder-3", on="h2")
    boot("holder-4", on="h2")
    leave(rescuing, "rescue", "claim-again")
    for guest, action in ((waiting, "os-start"), (shelved, "unshelve")):
        cloud.act(guest.id, action)
        wait_in_queue(guest.id)
    wait_in_queue(cloud.boot(cloud.flavor("waiting-create", WAITS), "waiting-create"))
    leave(scheduling, "jetbridge:startWithoutGpus", "schedule")


def record_files(cloud, folder=HERE):
    record(cloud, folder)
    texts = json.loads((folder / "files.json").read_text())
    for path in filter(Path.is_symlink, cloud.state.glob("sim/*/guests/*/*")):
        texts[str(path.relative_to(cloud.state))] = {"link": str(path.readlink()).replace(str(cloud.state), "@STATE@")}
    (folder / "files.json").write_text(json.dumps(texts, indent=1) + "\n")
    (folder / "time.txt").write_text(f"{utcnow():%Y-%m-%d %H:%M:%S}\n")


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as folder:
        cloud = new_cloud(Path(folder))
        cloud.write_fleet(hosts())
        cloud.start(hold)
        populate(cloud)
        record_files(cloud)
    os._exit(0)
