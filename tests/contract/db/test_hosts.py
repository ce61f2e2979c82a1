"""The check for an idle host. Agents skip reconciliation for such a host."""

from __future__ import annotations

from collections.abc import Callable

import pytest

from jetbridge.db import compute_nodes, hosts, pci_devices, server_arqs, servers, vgpus
from jetbridge.db.compute_nodes import ComputeNode
from jetbridge.db.connection import Connection
from jetbridge.db.engine import Database
from jetbridge.mdev.values import Kind, State, Vgpu
from jetbridge.model.accelerator import ServerArq
from jetbridge.model.server import NetworkRequest
from jetbridge.pci.device import Condition, Status
from tests.contract.db.rows import NOW, device, new_id, node, server
from tests.records import end_operation, running_operation

AddRows = Callable[[Connection, ComputeNode], None]


def a_device(status: Status = Status.AVAILABLE, condition: Condition = Condition.OK) -> AddRows:
    def fill(conn: Connection, compute_node: ComputeNode) -> None:
        pci_devices.save(conn, [device(compute_node.id, status=status, condition=condition)], now=NOW)

    return fill


def a_held_device_that_was_removed(conn: Connection, compute_node: ComputeNode) -> None:
    a_device(condition=Condition.HELD)(conn, compute_node)
    pci_devices.forget_node(conn, compute_node.id, now=NOW)


def a_server(conn: Connection, compute_node: ComputeNode) -> None:
    servers.place(
        conn,
        servers.create(conn, server()).uuid,
        compute_node.host,
        compute_node.hypervisor_hostname,
        compute_node.id,
        now=NOW,
    )


def a_deleted_server(conn: Connection, compute_node: ComputeNode) -> None:
    uuid = servers.create(conn, server()).uuid
    servers.place(conn, uuid, compute_node.host, compute_node.hypervisor_hostname, compute_node.id, now=NOW)
    servers.soft_delete(conn, uuid, now=NOW)


def a_nic_of_a_deleted_server(conn: Connection, compute_node: ComputeNode) -> None:
    nic = NetworkRequest("data", "fa:16:3e:00:00:01", port_id="p1", host=compute_node.host)
    servers.soft_delete(conn, servers.create(conn, server(networks=(nic,))).uuid, now=NOW)


def a_build(conn: Connection, compute_node: ComputeNode) -> None:
    running_operation(conn, "s1", "process-1", host=compute_node.host)


def a_build_that_ended(conn: Connection, compute_node: ComputeNode) -> None:
    end_operation(conn, running_operation(conn, "s1", "process-1", host=compute_node.host))


def a_free_vgpu(conn: Connection, compute_node: ComputeNode) -> None:
    parent = "pci_0000_65_00_0"
    vgpus.save(
        conn, compute_node.id, [Vgpu(new_id(), Kind.MDEV, parent, parent, "nvidia-55", "VGPU", None, State.READY)]
    )


def an_accelerator_request(conn: Connection, compute_node: ComputeNode) -> None:
    server_arqs.insert(conn, [ServerArq("server", 7, "infer", "p", arq_uuid="arq")])
    server_arqs.record_binding(conn, "arq", compute_node.hypervisor_hostname, "rp")


IN_USE: tuple[AddRows, ...] = (
    a_server,
    a_build,
    a_nic_of_a_deleted_server,
    a_free_vgpu,
    an_accelerator_request,
    a_device(Status.CLAIMED),
    a_device(Status.ALLOCATED),
    a_device(condition=Condition.HELD),
)
IDLE: tuple[AddRows, ...] = (
    lambda conn, compute_node: None,
    a_deleted_server,
    a_build_that_ended,
    a_device(),
    a_device(Status.UNAVAILABLE),
    a_device(condition=Condition.CLEANING),
    a_held_device_that_was_removed,
)


@pytest.mark.parametrize(("fill", "idle"), [(fill, False) for fill in IN_USE] + [(fill, True) for fill in IDLE])
def test_a_host_is_idle_only_when_no_table_records_a_use_of_it(database: Database, fill: AddRows, idle: bool) -> None:
    def write(conn: Connection) -> tuple[ComputeNode, ComputeNode]:
        compute_node, other = (
            compute_nodes.upsert(conn, node(name, hypervisor_hostname=f"{name}.lab")) for name in ("h1", "h2")
        )
        fill(conn, compute_node)
        return compute_node, other

    compute_node, other = database.write(write)
    with database.read() as conn:
        assert hosts.holds_nothing(conn, compute_node) is idle
        assert hosts.holds_nothing(conn, other), "what is on one host is not on another"
