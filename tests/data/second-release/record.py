"""Record this folder. Run it in a checkout of commit 023306c: PYTHONPATH=. python PATH/record.py"""

import runpy
import tempfile
from pathlib import Path

from jetbridge.service.backup import write_backup
from tests.system.support.cloud import running
from tests.system.support.moves import EVERYTHING, KINDS, Guest, every_kind, prepare

HERE = Path(__file__).parent
record = runpy.run_path(str(HERE.parent / "first-release/record.py"))["record"]
FLEET = every_kind()
FLEET["config"]["pci"]["cleaner"] = "/bin/false"


def populate(cloud):
    def boot(name, specs, **more):
        guest = Guest.boot(cloud, specs, **more)
        cloud.client.put(f"/servers/{guest.id}", json={"server": {"name": name}}).raise_for_status()
        return guest

    cloud.reported()
    prepare(cloud)
    boot("running", EVERYTHING, port="port")
    boot("shelved", KINDS["pci"]).do("shelve")
    boot("resized", KINDS["vgpu"], on="h2").resize(KINDS["pci"])
    cloud.until(lambda: cloud.sql("SELECT state FROM device_cleanings") == [("failed",)], "the cleaner has failed")


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as folder:
        with running(Path(folder), FLEET) as cloud:
            populate(cloud)
        record(cloud, HERE)
        (HERE / "backup.tar.gz").unlink(missing_ok=True)
        write_backup(HERE / "backup.tar.gz", cloud.state, {}, cloud.state / "images", print, 0)
