"""The history of device ownership, for every kind of device."""

import importlib
from pathlib import Path

import sqlalchemy as sa
from alembic.migration import MigrationContext
from alembic.operations import Operations

from jetbridge.db.migrations import versions
from tests.system.conftest import on_every_database_if_long
from tests.system.support.cloud import T4, VF_CARD, VF_SPEC, fleet, gpu, host

V100 = {"vendor_id": "10de", "product_id": "1db6"}
A40 = gpu(0x65, product_id="2235", driver="nvidia", mdev_types={"nvidia-566": {"available": 4, "name": "A40-12Q"}})
EVERY_KIND = fleet(
    host("one", [gpu(0x3B), gpu(0x5E, **V100), A40, VF_CARD]),
    pci={"device_spec": [T4, *VF_SPEC]},
    devices={"enabled_mdev_types": ["nvidia-566"]},
    accelerator={"device_spec": [{**V100, "type": "GPU"}]},
)
OPEN_HOLDINGS = (
    "SELECT kind, model, resource_class, category, address, device_key, host, instance_uuid, server_name, project_id, user_id"
    " FROM device_holdings WHERE ended_at IS NULL ORDER BY kind"
)


def boot_with_every_kind(cloud):
    def post(path, body):
        return cloud.client.post(f"{cloud.url}{path}", json=body).raise_for_status().json()

    cloud.wait_hosts_reported()
    post("/accelerator/v2/device_profiles", [{"name": "p", "groups": [{"resources:PGPU": "1"}]}])
    flat = {"name": "n", "provider:network_type": "flat", "provider:physical_network": "n1"}
    network = post("/network/v2.0/networks", {"network": flat})["network"]["id"]
    port = post("/network/v2.0/ports", {"port": {"network_id": network, "binding:vnic_type": "direct"}})["port"]["id"]
    specs = {"pci_passthrough:alias": "GPU:1", "resources:VGPU": "1", "accel:device_profile": "p"}
    server = cloud.boot(cloud.flavor("all", specs), networks=[{"port": port}])
    cloud.wait(server, "ACTIVE")
    return server


def check_console_data(cloud, server):
    def get(path):
        return cloud.client.get(f"{cloud.url}/jetbridge/v1/console/{path}").raise_for_status().json()

    assert [each["states"]["used"] for each in get("fleet")["models"]] == [1] * 4
    assert sum(len(each["holders"]) for each in get("hosts/one")["devices"]) == 4
    assert [each["server"] for each in get("journeys?outcome=succeeded")["requests"]] == [server]
    assert get(f"journeys/{server}")["models"] == ["Alias passthrough", "vGPU", "Cyborg", "SR-IOV port"]
    assert 'jetbridge_boots_total{outcome="active",rule=""} 1' in cloud.client.get(f"{cloud.url}/metrics").text


def rerun_holdings_migration(cloud):
    def migration(name):
        (path,) = Path(versions.__file__).parent.glob(f"*_{name}.py")
        return importlib.import_module(f"{versions.__name__}.{path.stem}")

    engine = sa.create_engine(cloud.database_url)
    with engine.begin() as conn, Operations.context(MigrationContext.configure(conn)) as op:
        op.drop_table("device_holdings")
        migration("device_holdings").upgrade()
        migration("device_categories").categorise_holdings(conn)
    engine.dispose()


@on_every_database_if_long
def test_a_holding_lasts_from_claim_to_delete_and_the_upgrade_backfills_the_same_rows(launch):
    cloud = launch(EVERY_KIND)
    server = boot_with_every_kind(cloud)
    recorded = cloud.sql(OPEN_HOLDINGS)
    assert [row[:3] for row in recorded] == [
        ("accelerator", "Tesla V100 PCIe 32GB", "PGPU"),
        ("pci", "Tesla T4", "CUSTOM_PCI_10DE_1EB8"),
        ("port", "ConnectX Family mlx5Gen Virtual Function", "CUSTOM_PCI_15B3_101E"),
        ("vgpu", "A40-12Q", "VGPU"),
    ]
    check_console_data(cloud, server)
    cloud.act(server, "os-stop")
    cloud.wait(server, "SHUTOFF")
    assert cloud.sql(OPEN_HOLDINGS) == recorded

    rerun_holdings_migration(cloud)
    assert cloud.sql(OPEN_HOLDINGS) == recorded

    cloud.delete(server)
    cloud.wait_gone(server)
    assert cloud.sql(OPEN_HOLDINGS) == []
    assert cloud.sql("SELECT count(*) FROM device_holdings WHERE ended_at > started_at") == [(4,)]
