"""Record this folder. Run it in a checkout of commit 8821f80: PYTHONPATH=. python PATH/record.py"""

import json
import sqlite3
import tempfile
from pathlib import Path

from tests.system.support.cloud import T4, VF_CARD, VF_SPEC, fleet, gpu, host, running

HERE = Path(__file__).parent
A40 = {"product_id": "2235", "driver": "nvidia"}
FLEET = fleet(
    {
        "name": "pci",
        "devices": [gpu(1, 0), gpu(2, 1), gpu(3, 1), VF_CARD],
        "numa": {"cells": 2, "cpus_per_cell": 4, "memory_mb_per_cell": 8192},
        "config": {"pci": {"device_spec": [T4, *VF_SPEC], "report_in_placement": True}},
    },
    host(
        "mdev",
        [gpu(1, **A40, mdev_types={"nvidia-222": {"available": 2}})],
        config={"devices": {"enabled_mdev_types": ["nvidia-222"]}},
    ),
    host(
        "vendor",
        [gpu(1, **A40, pf={"vfs": 2}, vgpu_types={"558": "A40-4Q"})],
        config={"devices": {"enabled_mdev_types": ["nvidia-558"]}, "mdev_nvidia-558": {"mdev_class": "CUSTOM_VF"}},
    ),
    host(
        "cyborg", [gpu(1)], config={"pci": {"device_spec": []}, "accelerator": {"device_spec": [{**T4, "type": "GPU"}]}}
    ),
    host("alias", [gpu(1)]),
)
GPU = {"pci_passthrough:alias": "GPU:1"}


def populate(cloud):
    def post(path, body):
        return cloud.client.post(cloud.url + path, json=body).raise_for_status().json()

    def boot(name, specs, status="ACTIVE", **more):
        return cloud.wait(cloud.boot(cloud.flavor(name, specs), name, **more), status)["id"]

    cloud.reported()
    post("/accelerator/v2/device_profiles", [{"name": "gpu", "groups": [{"resources:PGPU": "1"}]}])
    provider = {"provider:network_type": "flat", "provider:physical_network": "n1"}
    network = post("/network/v2.0/networks", {"network": {"name": "data", **provider}})["network"]
    port = post("/network/v2.0/ports", {"port": {"network_id": network["id"], "binding:vnic_type": "direct"}})["port"]
    boot("alias", GPU, host="alias", networks="auto", config_drive=True, metadata={"team": "vision"}, tags=["old"])
    boot("placement", {**GPU, "hw:cpu_policy": "dedicated"}, host="pci")
    boot("mdev", {"resources:VGPU": "1"})
    boot("vendor", {"resources:CUSTOM_VF": "1"})
    boot("cyborg", {"accel:device_profile": "gpu"})
    boot("sriov", {}, networks=[{"port": port["id"]}])
    cloud.act(stopped := boot("stopped", GPU), "os-stop")
    cloud.wait(stopped, "SHUTOFF")
    cloud.delete(deleted := boot("deleted", GPU))
    cloud.wait_gone(deleted)
    boot("failed", {"pci_passthrough:alias": "GPU:8"}, "ERROR")
    cloud.update_resources("pci")


def record(cloud, folder=HERE):
    def write(name, text):
        (folder / name).write_text(text.replace(str(cloud.state), "@STATE@") + "\n")

    write("fleet.yaml", cloud.fleet_file.read_text().strip())
    for path in cloud.state.glob("*.sqlite3"):
        lines = [line for line in sqlite3.connect(path).iterdump() if not line.startswith('INSERT INTO "spans"')]
        write(f"{path.stem}.sql", "\n".join(lines))
    paths = [*cloud.state.glob("sim/*/guests/*/*"), *cloud.state.glob("images/*")]
    files = {path: path.read_bytes() for path in paths}
    files |= {path: path.read_bytes().splitlines(True)[-1] for path in cloud.state.glob("sim/*/state.json")}
    entries = {
        str(path.relative_to(cloud.state)): {"size": len(data), "latin1": data.rstrip(b"\0").decode("latin1")}
        if path.parent.name == "images"
        else {"latin1": data.decode("latin1")}
        for path, data in sorted(files.items())
    }
    write("files.json", json.dumps(entries, indent=1))


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as folder:
        with running(Path(folder), FLEET) as cloud:
            populate(cloud)
        record(cloud)
