"""Helpers for simulated hosts with vGPUs. Their servers get vGPUs but no domains."""

from __future__ import annotations

from dataclasses import replace
from functools import partial
from typing import Any

from jetbridge.compute import store
from jetbridge.compute.devices.vgpu import cards
from jetbridge.compute.devices.vgpu import lifecycle as vgpus
from jetbridge.compute.devices.vgpu.driver import VgpuDriver
from jetbridge.compute.inventory import take_inventory
from jetbridge.compute.reconcile import reconcile
from jetbridge.config.settings import Settings
from jetbridge.db import vgpu_cards
from jetbridge.db import vgpus as rows
from jetbridge.mdev.choice import VgpuRequest
from jetbridge.mdev.config import TypeOptions
from jetbridge.mdev.values import Vgpu
from jetbridge.model.server import Server, VmState
from jetbridge.virt.guest import GuestDevices
from jetbridge.virt.nodedev import parse_node_device
from jetbridge.virt.simulated import SimulatedConnection
from tests.records import set_states
from tests.unit.compute import tracker
from tests.unit.compute.conftest import CONTEXT, Bench

CARD_NAME = "pci_0000_3b_00_0"
MDEV_CARD: dict[str, Any] = {
    "address": "0000:3b:00.0",
    "vendor_id": "10de",
    "product_id": "1db6",
    "driver": "nvidia",
    "mdev_types": {"nvidia-222": {"available": "4"}, "nvidia-223": {"available": "2"}},
}
SRIOV_MDEV_CARD: dict[str, Any] = {
    "address": "0000:65:00.0",
    "vendor_id": "10de",
    "product_id": "2235",
    "driver": "nvidia",
    "pf": {"vfs": "16"},
    "mdev_types": {"nvidia-712": {"available": "1", "max_instance": "4"}},
}
VFIO_CARD: dict[str, Any] = {
    **{name: value for name, value in SRIOV_MDEV_CARD.items() if name != "mdev_types"},
    "pf": {"vfs": "4"},
    "vgpu_types": {"558": {"name": "NVIDIA L40S-4Q", "max_instance": "2"}},
}
FOREIGN_UUID = "c0ffee00-0000-4000-8000-000000000001"


def settings(*types: str, **sections: TypeOptions) -> Settings:
    return Settings(
        enabled_mdev_types=types, mdev_types={name.replace("_", "-"): one for name, one in sections.items()}
    )


def simulated(bench: Bench) -> SimulatedConnection:
    connection = bench.host.connection
    assert isinstance(connection, SimulatedConnection)
    return connection


def claim(bench: Bench, *wanted: VgpuRequest, server: Server | None = None) -> tuple[Server, tuple[Vgpu, ...]]:
    server = server or bench.server()

    class Allocated(VgpuDriver):
        """This host has no Placement to read the allocation from."""

        def plan(self, context, claim, selection):
            return partial(self._reserve, wanted, cards.read_vgpu_config(self.host), cards.read_vgpus(self.host))

    claimed = tracker.claim(replace(bench.host, driver_types=[Allocated]), CONTEXT, server.uuid, bench.selection())
    return server, claimed.vgpus


def boot(bench: Bench, *wanted: VgpuRequest) -> tuple[Server, tuple[Vgpu, ...]]:
    """Claim and create the vGPUs and set the server ACTIVE, without defining a domain."""
    server, _ = claim(bench, *wanted)
    created = vgpus.create_missing(bench.host, CONTEXT, store.current_claim(bench.host, server.uuid))
    now = bench.host.now()
    bench.host.database.write(
        lambda conn: set_states(conn, server.uuid, vm_state=VmState.ACTIVE, task_state=None, launched_at=now, now=now)
    )
    return server, created


def guest_devices(bench: Bench, server: Server) -> GuestDevices:
    return VgpuDriver(bench.host).guest_devices(CONTEXT, store.current_claim(bench.host, server.uuid))


def delete(bench: Bench, server: Server) -> None:
    vgpus.clear_vendor_types(bench.host, CONTEXT, store.current_claim(bench.host, server.uuid))
    tracker.release_and_delete(bench.host, CONTEXT, server.uuid, bench.node_id)


def recorded_vgpus(bench: Bench) -> tuple[Vgpu, ...]:
    with bench.host.database.read() as conn:
        return rows.of_node(conn, bench.node_id)


def card_totals(bench: Bench) -> dict[str, dict[str, int]]:
    with bench.host.database.read() as conn:
        return {card.name: dict(card.totals) for card in vgpu_cards.of_node(conn, bench.node_id) if card.totals}


def active_mdevs(bench: Bench) -> dict[str, str]:
    """Return the parent of each active mdev, by UUID."""
    nodes = map(parse_node_device, simulated(bench).node_devices())
    return {node.mdev.uuid: node.parent or "" for node in nodes if node.mdev and node.path}


def vf_type(bench: Bench, number: int) -> str:
    return (bench.host.files.read_text(f"/sys/bus/pci/devices/0000:65:00.{number}/nvidia/current_vgpu_type") or "")[:-1]


def create_foreign_mdev(
    bench: Bench, parent: str = CARD_NAME, kind: str = "nvidia-222", uuid: str = FOREIGN_UUID
) -> None:
    simulated(bench).create_mdev(
        f"<device><parent>{parent}</parent><capability type='mdev'><type id='{kind}'/><uuid>{uuid}</uuid></capability></device>"
    )


def with_settings(bench: Bench, changed: Settings) -> Bench:
    """Return the same host after an agent restart with other vGPU options."""
    again = replace(
        bench,
        host=replace(
            bench.host,
            settings=replace(
                bench.host.settings,
                enabled_mdev_types=changed.enabled_mdev_types,
                mdev_types=changed.mdev_types,
            ),
        ),
    )
    take_inventory(again.host, starting=True)
    reconcile(again.host, starting=True)
    return again


ONE_VGPU = VgpuRequest(CARD_NAME, "VGPU", 1)
