"""Record this folder. Run it in a checkout of commit 6439fcd: PYTHONPATH=. python PATH/record.py"""

import gzip
import json
import runpy
import tempfile
from pathlib import Path

from jetbridge.cli.main import run
from jetbridge.service.backup import write_backup
from tests.system.support.block_storage import BlockStorage
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.joined import JoinedCloud
from tests.system.support.moves import Guest
from tests.system.support.volumes import Volume

HERE = Path(__file__).parent
record = runpy.run_path(str(HERE.parent / "first-release/record.py"))["record"]
GPU = {"pci_passthrough:alias": "GPU:1"}


def populate(cloud, export):
    def boot(name, specs, **more):
        guest = Guest.boot(cloud, specs, **more)
        cloud.client.put(f"/servers/{guest.id}", json={"server": {"name": name}}).raise_for_status()
        return guest

    running = boot("running", GPU)
    volume = Volume.attached_with_marker(running)
    BlockStorage(cloud).ok("PUT", f"/volumes/{volume.id}/metadata", {"metadata": {"team": "vision"}})
    BlockStorage(cloud).snapshot(volume.id, force=True)
    boot("released", {**GPU, "jetbridge:release_on_stop": "true"}, on="h2").do("os-stop")
    assert run(["export", running.id, str(export), "--volumes", "--url", cloud.url]) == 0
    running.wait_stable()
    cloud.update_resources("h1")


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as folder:
        cloud, export = JoinedCloud(Path(folder)), Path(folder, "export.tar")
        cloud.write_fleet(fleet(host("h1", [gpu(1), gpu(2)]), host("h2", [gpu(1)])))
        cloud.start()
        try:
            populate(cloud, export)
        finally:
            cloud.stop()
        record(cloud, HERE)
        files = json.loads((HERE / "files.json").read_text())
        for path in sorted(cloud.state.glob("sim/*/volumes/*")):
            files[str(path.relative_to(cloud.state))] = {"latin1": path.read_bytes().decode("latin1")}
        for path in sorted(cloud.state.glob("sim/*/guests/_base/*")):  # mostly zeros
            data = path.read_bytes().decode("latin1")
            files[str(path.relative_to(cloud.state))] = {"size": path.stat().st_size, "latin1": data.rstrip("\0")}
        (HERE / "files.json").write_text(json.dumps(files, indent=1) + "\n")
        credentials = {name: each.model_dump() for name, each in cloud.credentials.items()}
        (HERE / "credentials.json").write_text(json.dumps(credentials, indent=1) + "\n")
        (HERE / "export.tar.gz").write_bytes(gzip.compress(export.read_bytes()))
        (HERE / "backup.tar.gz").unlink(missing_ok=True)
        write_backup(HERE / "backup.tar.gz", cloud.state, {}, cloud.state / "images", print, 0)
