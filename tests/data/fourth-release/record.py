"""Record this folder. Run it in a checkout of commit 2b609669: PYTHONPATH=. python PATH/record.py"""

import gzip
import json
import runpy
import shutil
import tarfile
import tempfile
from pathlib import Path
from types import SimpleNamespace

from jetbridge.api.middleware.auth import stable_id
from jetbridge.service.backup import write_backup
from tests.system.support import drives, routed, volumes
from tests.system.support.backups import Nightly
from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.moves import post
from tests.system.support.teams import with_users

HERE = Path(__file__).parent
record = runpy.run_path(str(HERE.parent / "first-release/record.py"))["record"]
cloud_disk = runpy.run_path(str(HERE.parents[1] / "boot_disks.py"))["cloud_disk"]
GPU = {"pci_passthrough:alias": "GPU:1"}
FLEET = fleet(host("h1", [gpu(1), gpu(2), gpu(3)]), host("h2", [gpu(1), gpu(2), gpu(3)]))


def add_image(cloud, name, **properties):
    """Add an image that boots with both firmwares."""
    body = {"name": name, "disk_format": "raw", "container_format": "bare", "visibility": "public", **properties}
    image = post(cloud, "/image/v2/images", body)["id"]
    url, headers = f"{cloud.url}/image/v2/images/{image}/file", {"Content-Type": "application/octet-stream"}
    cloud.client.put(url, content=cloud_disk(), headers=headers).raise_for_status()
    return image


def populate(cloud, nightly, folder=HERE):
    image = add_image(cloud, "cloud")
    routed.adopt(cloud)
    members = routed.Members(cloud)
    members.group("web", 443)
    first = nightly.boot("running", specs=GPU, imageRef=image, networks="auto", security_groups=[{"name": "web"}])
    nightly.volume("weights", first)
    drives.grow(first, 3).raise_for_status()
    drives.insert(first, drives.add_iso(cloud, visibility="public")).raise_for_status()
    nightly.boot("released", specs={**GPU, "jetbridge:release_on_stop": "true"}, imageRef=image).do("os-stop")
    nightly.boot("shelved", specs=GPU, imageRef=image).do("shelve")
    nightly.boot("uefi", specs={"hw:tpm_version": "2.0"}, imageRef=add_image(cloud, "uefi", hw_firmware_type="uefi"))
    from_volume = volumes.boot(cloud, volumes.new("image", uuid=image, boot_index=0), image=False, name="from-volume")
    volumes.Volume.of(from_volume)[0].write("from-volume")
    path = f"{cloud.url}/identity/v3/users/{stable_id('user', 'ana')}/application_credentials"
    credential = members.ok("POST", path, {"application_credential": {"name": "ci"}}, "ana")["application_credential"]
    (folder / "credential.json").write_text(json.dumps({name: credential[name] for name in ("id", "secret")}) + "\n")
    nightly.client("export", first.id, export := cloud.folder / "export.tar", "--volumes")
    (folder / "export.tar.gz").write_bytes(gzip.compress(export.read_bytes()))
    first.wait_stable()


def back_up(cloud, nightly):
    nightly.set_up()
    nightly("run")
    routed.sync(cloud)


def record_files(cloud, nightly, folder=HERE):
    """Keep the files that name a path as text, and the others in an archive."""
    record(cloud, folder)
    texts = json.loads((folder / "files.json").read_text())
    with tarfile.open(folder / "data.tar.gz", "w:gz") as archive:
        for path in sorted({*cloud.state.glob("images/*"), *cloud.state.glob("sim/**/*")}):
            name = str(path.relative_to(cloud.state))
            if path.is_symlink():
                texts[name] = {"link": str(path.readlink()).replace(str(cloud.state), "@STATE@")}
            elif path.is_file() and str(cloud.state).encode() not in path.read_bytes():
                texts.pop(name, None)
                archive.add(path, f"state/{name}")
        for path in (nightly.location, cloud.folder / "users"):
            archive.add(path, path.name)
        archive.add(nightly.timer.password_file, "password")
    (folder / "files.json").write_text(json.dumps(texts, indent=1) + "\n")
    write_backup(backup := cloud.folder / "backup.tar.gz", cloud.state, {}, cloud.state / "images", print, 0)
    shutil.copy(backup, folder)


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as folder:
        with running(Path(folder), FLEET, with_users(Path(folder))) as cloud:
            populate(cloud, nightly := Nightly(cloud, SimpleNamespace(readouterr=lambda: ("", ""))))
            back_up(cloud, nightly)
        record_files(cloud, nightly)
