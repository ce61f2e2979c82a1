"""A property: whatever one joined host replies, no other host's records change, and no other request gets a 500.

`--seed` selects other lies, and `--long` tells five times as many.
"""

import shutil
from contextlib import suppress
from random import Random
from uuid import uuid4

import pytest

from jetbridge.config.settings import Settings
from jetbridge.db.tables import metadata
from jetbridge.model.networks.network import network_id
from jetbridge.virt.connection import LinkLost
from jetbridge.virt.folders import NOTE_FILE
from jetbridge.virt.guest import mdevs_of
from tests.system.support.joined import JoinedCloud
from tests.system.support.liar import Liar
from tests.system.support.moves import EVERYTHING, KINDS, Guest, every_kind, flavor, new_port, prepare
from tests.system.support.volumes import Volume

pytestmark = [pytest.mark.all_in_one, pytest.mark.slow, pytest.mark.timeout(1200)]

SEED, ROUNDS = 57, 10
READS = [
    *(
        f"/jetbridge/v1/{path}"
        for path in (
            *("status", "hosts", "devices", "pools", "capacity", "disks", "device-health", "vgpus", "vgpus/types"),
            *(
                "flavor-proposals",
                "servers",
                "shares",
                "quotas",
                "usage",
                "queue",
                "reservations",
                "hosts/h1/drain-plan",
            ),
        )
    ),
    *(f"/compute/v2.1/{path}" for path in ("servers/detail", "os-hypervisors/detail", "os-services", "limits")),
    *("/network/v2.0/networks", "/network/v2.0/ports", "/accelerator/v2/devices", "/accelerator/v2/deployables"),
    *("/volume/v3/volumes/detail", "/image/v2/images", "/metrics"),
]
LARGEST_RATIOS = {f"{each}_allocation_ratio": 10**9 for each in ("cpu", "ram", "disk")}
FALSE_SHARE = {"path": "/set", "projects": "*", "description": "\0\x1b[2J"}
STORED = ("connection.capabilities", "connection.node_devices", "connection.networks", "disks.facts", "folders.space")
"""The replies that other requests read later. The rounds take turns with them.

Each is the only lie of its first round, because another lie can end the pass before the controller makes this call.
"""
IN_BACKGROUND = (
    *("services", "host_credentials", "host_audits", "provider_reports", "queue_entries"),
    *("server_load", "load_history"),
)
"""The tables that h1's own agent and the scheduler write meanwhile."""


def records_of(cloud, victim):
    """Return the rows of h1 and its server, and the server's allocation."""
    [(node,)] = cloud.sql("SELECT id FROM compute_nodes WHERE host = 'h1'")
    owned = {"host": "h1", "hostname": "h1", "compute_node_id": node, "instance_uuid": victim.id}
    found = {"placement": cloud.client.get(f"{cloud.placement_url}/allocations/{victim.id}").text}
    for table in (each for each in metadata.sorted_tables if each.name not in IN_BACKGROUND):
        if condition := " OR ".join(f"{column} = :{column}" for column in owned if column in table.c):
            found[table.name] = sorted(map(repr, cloud.sql(f"SELECT * FROM {table.name} WHERE {condition}", **owned)))
    return found


def boot_with_everything(cloud, host):
    networks = [{"port": new_port(cloud)}, {"uuid": network_id("default")}]
    guest = Guest(cloud, cloud.boot(flavor(cloud, EVERYTHING), host=host, networks=networks))
    assert guest.wait_stable() == "ACTIVE"
    guest.write(guest.id)
    return guest


def add_lost_disks(guest, volume):
    """Leave a folder and a volume without a record, so that the controller also reads their descriptions."""
    server, volume_id, file = str(uuid4()), str(uuid4()), volume.file
    folder = shutil.copytree(guest.disk.parent, guest.disk.parent.with_name("instance-lost"), symlinks=True)
    (folder / "owner").write_text(server)
    (folder / NOTE_FILE).write_text((folder / NOTE_FILE).read_text().replace(guest.id, server))
    shutil.copy(file, file.with_stem(volume_id))
    file.with_name(f"{volume_id}.json").write_text(file.with_suffix(".json").read_text().replace(volume.id, volume_id))
    return server, volume_id


def run_pass(cloud):
    """The pass of the lying host may fail in any way."""
    with suppress(Exception, LinkLost):
        cloud.update_resources("h2")


@pytest.fixture
def cloud(tmp_path):
    cloud = JoinedCloud(tmp_path, Settings(reservations_enabled=True))
    cloud.write_fleet(every_kind())
    try:
        cloud.start()
        prepare(cloud)
        yield cloud
    finally:
        cloud.stop()


def test_false_replies_of_one_host_change_no_other_host_and_break_no_other_request(cloud, request):
    seed = request.config.getoption("--seed") or SEED
    own, victim = (boot_with_everything(cloud, name) for name in ("h2", "h1"))
    own_volume, volume = Volume.attached_with_marker(own), Volume.attached_with_marker(victim)
    lost_server, lost_volume = add_lost_disks(own, own_volume)
    [own_mdev], [mdev], size = mdevs_of(own.xml), mdevs_of(victim.xml), flavor(cloud, KINDS["pci"])
    swaps = [
        *((each, victim.id) for each in (own.id, lost_server)),
        *((each, volume.id) for each in (own_volume.id, lost_volume)),
        *((own_mdev.replace("-", each), mdev.replace("-", each)) for each in "-_"),
        (own.disk.parent.name, victim.disk.parent.name),
        ("default", network_id("default")),
    ]
    liar = Liar(swaps)

    def start_lying(agent):
        liar.install(agent)
        options = {**agent._hello.options, "DEFAULT": LARGEST_RATIOS, "share_set": FALSE_SHARE}
        agent._hello = agent._hello.model_copy(update={"options": options, "disk_gb": 2**31 - 1})

    cloud.stop_host("h2")
    cloud.start_host("h2", start_lying)
    cloud.wait_connected("h2")
    for name in ("h1", "h2"):
        cloud.update_resources(name)
    calls = sorted(liar.called)

    for number in range(ROUNDS * (5 if request.config.getoption("--long") else 1)):
        cloud.wait_for_reports(60)
        before, stored = records_of(cloud, victim), STORED[number % len(STORED)]
        others = Random(f"{seed} {number}").sample(calls, 2) if number >= len(STORED) else []
        liar.lie_in([stored, *others], f"{seed} {number}")
        run_pass(cloud)
        where = f"seed {seed}, round {number}: {liar.told!a:.3000}"
        assert others or stored in dict(liar.told), f"the controller has stopped asking for {stored}; {where}"
        responses = [cloud.client.get(f"{cloud.url}{path}") for path in READS]
        assert records_of(cloud, victim) == before, where

        if number % 5 == 0:
            responses.append(cloud.client.get(f"{cloud.url}/jetbridge/v1/audit"))
        booking = {"flavor": size, "count": 99, "duration": "1h"}  # refused, after a look at every host
        refused = [
            cloud.client.post(f"{cloud.url}/jetbridge/v1/reservations", json={"reservation": booking}),
            cloud.client.post(f"{cloud.url}/volume/v3/volumes", json={"volume": {"size": 1}}),
        ]
        assert [(each.url.path, each.text) for each in responses if each.status_code != 200] == [], where
        assert [(each.url.path, each.text) for each in refused if each.status_code not in (202, 409)] == [], where
        if number % 5 == 4:
            guest = Guest(cloud, cloud.boot(size, host="h1", networks=[{"uuid": network_id("default")}]))
            assert guest.wait_stable() == "ACTIVE", where
            cloud.delete(guest.id)
            cloud.wait_gone(guest.id)
            cloud.update_resources("h1")

    assert (victim.running_on, victim.read(), volume.read_in(victim)) == (["h1"], victim.id, volume.id)
