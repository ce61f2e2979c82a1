"""Reconciliation of vGPU records with the host and its guests, after restarts, crashes and option changes."""

from __future__ import annotations

import logging
from dataclasses import replace

import pytest

from jetbridge.compute import store
from jetbridge.compute.devices.vgpu import lifecycle as vgpus
from jetbridge.compute.devices.vgpu.reconcile import reconcile_vgpus
from jetbridge.compute.inventory import take_inventory
from jetbridge.compute.reconcile import reconcile
from jetbridge.db import servers, vgpu_cards
from jetbridge.errors import ComputeResourcesUnavailable, InvalidLibvirtMdevConfig
from jetbridge.mdev.choice import VgpuRequest
from jetbridge.mdev.config import TypeOptions
from jetbridge.mdev.values import State, Vgpu
from jetbridge.model.server import Server
from jetbridge.virt.connection import DomainInfo, HypervisorEvent
from tests.records import running_operation
from tests.unit.compute import tracker
from tests.unit.compute.conftest import CONTEXT, Bench, MakeBench
from tests.unit.compute.vgpu_hosts import (
    CARD_NAME,
    FOREIGN_UUID,
    MDEV_CARD,
    ONE_VGPU,
    VFIO_CARD,
    active_mdevs,
    boot,
    card_totals,
    claim,
    create_foreign_mdev,
    delete,
    recorded_vgpus,
    settings,
    simulated,
    vf_type,
    with_settings,
)
from tests.unit.virt.fleets import domain


def test_vgpus_are_restored_after_a_host_reboot(bench: MakeBench) -> None:
    host = bench(
        devices=[MDEV_CARD, VFIO_CARD],
        settings=settings("nvidia-222", "nvidia-558", nvidia_558=TypeOptions(("0000:65:00.0",))),
    )
    server, [mdev, vendor] = boot(host, ONE_VGPU, VgpuRequest("pci_0000_65_00_0", "VGPU", 1))
    simulated(host).reboot_host()
    assert (list(active_mdevs(host)), vf_type(host, 1)) == ([mdev.uuid], "0")
    vgpus.create_missing(host.host, CONTEXT, store.current_claim(host.host, server.uuid))
    assert vf_type(host, 1) == "558"
    assert vendor.address == "0000:65:00.1"


def test_an_mdev_created_and_released_during_reconciliation_is_not_leaked(
    bench: MakeBench, monkeypatch: pytest.MonkeyPatch
) -> None:
    host = bench(devices=[MDEV_CARD], settings=settings("nvidia-222"))
    listed = simulated(host).domains

    waiting = [claim(host, ONE_VGPU)[0]]

    def domains() -> list[DomainInfo]:
        if waiting:  # the pass has scanned the host, but has not yet reread the records
            vgpus.create_missing(host.host, CONTEXT, store.current_claim(host.host, waiting[0].uuid))
            delete(host, waiting.pop())
        return listed()

    monkeypatch.setattr(simulated(host), "domains", domains)
    reconcile_vgpus(host.host, host.node_id)
    assert not waiting
    assert set(active_mdevs(host)) == {vgpu.uuid for vgpu in recorded_vgpus(host)}


@pytest.mark.parametrize("lost", ["stopped", "gone"])
def test_a_stopped_or_missing_mdev_of_a_server_is_restored(bench: MakeBench, lost: str) -> None:
    host = bench(devices=[MDEV_CARD], settings=settings("nvidia-222"))
    _, [assigned] = boot(host, ONE_VGPU)
    name = f"mdev_{assigned.uuid.replace('-', '_')}_0000_3b_00_0"
    (simulated(host).stop_mdev if lost == "stopped" else simulated(host).destroy_mdev)(name)
    assert active_mdevs(host) == {}
    reconcile(host.host)
    assert active_mdevs(host) == {assigned.uuid: CARD_NAME}


def test_vgpus_created_just_before_a_crash_are_found_by_their_records(bench: MakeBench) -> None:
    """The process died after creating the vGPUs and before recording that. The build is then undone."""
    host = bench(
        devices=[MDEV_CARD, VFIO_CARD],
        settings=settings("nvidia-222", "nvidia-558", nvidia_558=TypeOptions(("0000:65:00.0",))),
    )
    server, [mdev, vendor] = claim(host, ONE_VGPU, VgpuRequest("pci_0000_65_00_0", "VGPU", 1))
    create_foreign_mdev(host, uuid=mdev.uuid)  # the recorded UUID identifies it as Jetbridge's
    host.host.files.write_text("/sys/bus/pci/devices/0000:65:00.1/nvidia/current_vgpu_type", "558")
    tracker.release(host.host, None, server.uuid, host.node_id)
    assert {vgpu.state for vgpu in recorded_vgpus(host)} == {State.RESERVED}
    reconcile(host.host, starting=True)
    [kept] = recorded_vgpus(host)
    assert (kept.uuid, kept.state, kept.server) == (mdev.uuid, State.READY, None)
    assert list(active_mdevs(host)) == [mdev.uuid]
    assert vf_type(host, 1) == "0"
    assert vendor.uuid not in {vgpu.uuid for vgpu in recorded_vgpus(host)}


def test_a_reserved_vgpu_that_was_never_created_is_forgotten(bench: MakeBench) -> None:
    host = bench(devices=[MDEV_CARD], settings=settings("nvidia-222"))
    server, _ = claim(host, ONE_VGPU)
    tracker.release(host.host, None, server.uuid, host.node_id)
    reconcile(host.host, starting=True)
    assert recorded_vgpus(host) == ()
    assert active_mdevs(host) == {}


def test_vgpus_of_a_deleted_server_are_freed(bench: MakeBench) -> None:
    host = bench(devices=[MDEV_CARD], settings=settings("nvidia-222"))
    server, [assigned] = boot(host, ONE_VGPU)
    host.host.database.write(lambda conn: servers.soft_delete(conn, server.uuid, now=host.host.now()))
    reconcile(host.host)
    [kept] = recorded_vgpus(host)
    assert (kept.uuid, kept.server) == (assigned.uuid, None)


def test_a_vgpu_in_a_running_guest_is_not_freed(bench: MakeBench, caplog: pytest.LogCaptureFixture) -> None:
    host = bench(devices=[MDEV_CARD], settings=settings("nvidia-222"))
    server, [assigned] = boot(host, ONE_VGPU)
    start_foreign_guest(host, assigned)
    host.host.database.write(lambda conn: servers.soft_delete(conn, server.uuid, now=host.host.now()))
    with caplog.at_level(logging.ERROR):
        reconcile(host.host)
    assert "run in domain instance-00000001: they are not freed" in caplog.text
    assert [vgpu.server for vgpu in recorded_vgpus(host)] == [server.uuid]


def test_a_duplicate_mdev_uuid_is_an_error(bench: MakeBench) -> None:
    host = bench(devices=[MDEV_CARD], settings=settings("nvidia-222"))
    discovered = vgpus.read_vgpus(host.host)
    [assigned] = claim(host, ONE_VGPU)[1]
    create_foreign_mdev(host, uuid=assigned.uuid)
    twice = vgpus.read_vgpus(host.host).instances * 2
    with pytest.raises(InvalidLibvirtMdevConfig, match="several times"):
        vgpus.instance_of(host.host, replace(discovered, instances=twice), assigned)


def test_a_foreign_mdev_reduces_capacity_and_is_never_touched(bench: MakeBench) -> None:
    host = bench(devices=[MDEV_CARD], settings=settings("nvidia-222"))
    create_foreign_mdev(host)
    take_inventory(host.host)
    assert card_totals(host) == {CARD_NAME: {"VGPU": 3}}
    for _ in range(3):
        server, [assigned] = boot(host, ONE_VGPU)
        assert assigned.uuid != FOREIGN_UUID
        delete(host, server)
    reconcile(host.host, starting=True)
    assert FOREIGN_UUID in active_mdevs(host)
    with host.host.database.read() as conn:
        [card] = vgpu_cards.of_node(conn, host.node_id)
    assert [instance.uuid for instance in card.foreign] == [FOREIGN_UUID]


def test_disabling_and_reenabling_a_type_restores_its_capacity(bench: MakeBench) -> None:
    host = bench(devices=[MDEV_CARD], settings=settings("nvidia-222"))
    create_foreign_mdev(host)
    server, [held] = boot(host, ONE_VGPU)
    other, [idle] = boot(host, ONE_VGPU)
    delete(host, other)
    without = with_settings(host, settings("nvidia-223"))
    assert card_totals(without) == {CARD_NAME: {"VGPU": 1}}
    assert set(active_mdevs(without)) == {held.uuid, FOREIGN_UUID}
    assert idle.uuid not in active_mdevs(without)
    with pytest.raises(ComputeResourcesUnavailable):
        claim(without, ONE_VGPU)
    again = with_settings(without, settings("nvidia-222"))
    assert card_totals(again) == {CARD_NAME: {"VGPU": 3}}
    boot(again, ONE_VGPU)
    assert FOREIGN_UUID in active_mdevs(again)
    delete(again, server)
    _, [reused] = boot(again, ONE_VGPU)
    assert reused.uuid == held.uuid


def start_build(bench: Bench, server: Server) -> None:
    host = bench.host
    host.database.write(lambda conn: running_operation(conn, server.uuid, host.owner, host="h1", step="claim"))


def test_stopped_free_mdevs_are_restarted_even_if_one_fails(bench: MakeBench, caplog: pytest.LogCaptureFixture) -> None:
    host = bench(
        devices=[MDEV_CARD],
        settings=settings("nvidia-222"),
        simulate={"fail": {"start_mdev": {"times": "1", "error": "not now"}}},
    )
    for server, _ in [boot(host, ONE_VGPU), boot(host, ONE_VGPU)]:
        delete(host, server)
    for uuid in active_mdevs(host):
        simulated(host).stop_mdev(f"mdev_{uuid.replace('-', '_')}_0000_3b_00_0")
    with caplog.at_level(logging.ERROR):
        reconcile_vgpus(host.host, host.node_id)
    assert "not now; tried again in the next pass" in caplog.text
    assert len(active_mdevs(host)) == 1
    reconcile_vgpus(host.host, host.node_id)
    assert len(active_mdevs(host)) == 2


def host_with_foreign_guest(bench: MakeBench) -> tuple[Bench, Vgpu]:
    """Return a host, and its unassigned vGPU that a foreign guest uses."""
    host = bench(devices=[MDEV_CARD], settings=settings("nvidia-222"))
    server, [assigned] = boot(host, ONE_VGPU)
    delete(host, server)
    start_foreign_guest(host, assigned)
    return host, assigned


def start_foreign_guest(host: Bench, assigned: Vgpu) -> None:
    hostdev = f"<hostdev mode='subsystem' type='mdev' model='vfio-pci'><source><address uuid='{assigned.uuid}'/></source></hostdev>"
    simulated(host).define_domain(domain(extra=hostdev))
    simulated(host).start_domain("instance-00000001")


def test_an_unassigned_vgpu_is_not_removed_while_a_foreign_guest_uses_it(
    bench: MakeBench, caplog: pytest.LogCaptureFixture
) -> None:
    host, assigned = host_with_foreign_guest(bench)
    with caplog.at_level(logging.ERROR):
        without = with_settings(host, settings("nvidia-223"))
    assert "is unassigned, but domain instance-00000001 uses it: it is withheld" in caplog.text
    assert [vgpu.state for vgpu in recorded_vgpus(without)] == [State.HELD]
    assert list(active_mdevs(without)) == [assigned.uuid]
    simulated(host).destroy_domain("instance-00000001")
    simulated(host).undefine_domain("instance-00000001")
    reconcile_vgpus(without.host, host.node_id)
    assert (recorded_vgpus(without), active_mdevs(without)) == ((), {})


def test_a_vgpu_whose_guest_ends_during_reconciliation_stays_available(
    bench: MakeBench, monkeypatch: pytest.MonkeyPatch
) -> None:
    host = bench(devices=[MDEV_CARD], settings=settings("nvidia-222"))
    server, [assigned] = boot(host, ONE_VGPU)
    start_foreign_guest(host, assigned)
    read = simulated(host).domain_xml

    def read_and_end_guest(name: str) -> str:
        xml = read(name)
        simulated(host).destroy_domain(name)
        simulated(host).undefine_domain(name)
        delete(host, server)
        return xml

    monkeypatch.setattr(simulated(host), "domain_xml", read_and_end_guest)
    reconcile_vgpus(host.host, host.node_id)
    assert [(vgpu.server, vgpu.state) for vgpu in recorded_vgpus(host)] == [(None, State.READY)]


def test_a_vgpu_used_by_a_foreign_guest_is_not_assigned_until_released(
    bench: MakeBench, caplog: pytest.LogCaptureFixture
) -> None:
    host, assigned = host_with_foreign_guest(bench)
    for _ in range(2):
        reconcile_vgpus(host.host, host.node_id)
    assert caplog.text.count("is unassigned, but domain instance-00000001 uses it") == 1
    take_inventory(host.host)
    assert card_totals(host) == {CARD_NAME: {"VGPU": 3}}
    _, others = boot(host, VgpuRequest(CARD_NAME, "VGPU", 3))
    assert assigned.uuid not in {vgpu.uuid for vgpu in others}
    with pytest.raises(ComputeResourcesUnavailable, match="has 0 of 3"):
        claim(host, ONE_VGPU)
    simulated(host).destroy_domain("instance-00000001")
    simulated(host).undefine_domain("instance-00000001")
    reconcile_vgpus(host.host, host.node_id)
    take_inventory(host.host)
    assert card_totals(host) == {CARD_NAME: {"VGPU": 4}}
    assert [vgpu.uuid for vgpu in boot(host, ONE_VGPU)[1]] == [assigned.uuid]


def test_vgpus_of_a_running_build_are_not_reconciled(bench: MakeBench) -> None:
    host = bench(devices=[MDEV_CARD], settings=settings("nvidia-222"))
    server, _ = claim(host, ONE_VGPU)
    start_build(host, server)
    reconcile_vgpus(host.host, host.node_id)
    assert active_mdevs(host) == {}
    host.host.database.write(lambda conn: servers.soft_delete(conn, server.uuid, now=host.host.now()))
    reconcile_vgpus(host.host, host.node_id)
    assert [vgpu.server for vgpu in recorded_vgpus(host)] == [server.uuid]


def test_a_vgpu_claimed_during_reconciliation_is_not_removed(bench: MakeBench) -> None:
    """The pass reads the vGPU as unassigned and not created. A claim takes it while the pass starts another one."""
    host = bench(devices=[MDEV_CARD, {**MDEV_CARD, "address": "0000:5e:00.0"}], settings=settings("nvidia-222"))
    wanted = VgpuRequest("pci_0000_5e_00_0", "VGPU", 1)
    killed, [reserved] = claim(host, wanted)
    tracker.release(host.host, None, killed.uuid, host.node_id)
    first, [stopped] = boot(host, ONE_VGPU)
    delete(host, first)
    simulated(host).stop_mdev(f"mdev_{stopped.uuid.replace('-', '_')}_0000_3b_00_0")
    claimed: list[Server] = []

    def claim_concurrently(event: HypervisorEvent) -> None:
        if event.kind == "device-added" and not claimed:
            claimed.append(claim(host, wanted)[0])

    simulated(host).subscribe(claim_concurrently)
    reconcile_vgpus(host.host, host.node_id)
    [server] = claimed
    assert [(vgpu.uuid, vgpu.server) for vgpu in recorded_vgpus(host) if vgpu.card != CARD_NAME] == [
        (reserved.uuid, server.uuid)
    ]
    assert [
        vgpu.uuid for vgpu in vgpus.create_missing(host.host, CONTEXT, store.current_claim(host.host, server.uuid))
    ] == [reserved.uuid]
    assert active_mdevs(host)[reserved.uuid] == "pci_0000_5e_00_0"
