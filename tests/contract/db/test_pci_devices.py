"""Stored PCI devices: saving, removal, listing and concurrent claims."""

from __future__ import annotations

import threading
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from typing import Any

import pytest

from jetbridge.db import compute_nodes, kinds, pci_devices, pools, servers, tables
from jetbridge.db.engine import Database
from jetbridge.pci.device import Condition, DeviceType, PciDevice, Status
from tests.contract.db.rows import NOW, device, new_id, node, save_devices, server


@pytest.fixture
def host(database: Database) -> int:
    return database.write(lambda conn: compute_nodes.upsert(conn, node())).id


def of_host(database: Database, host: int) -> list[PciDevice]:
    with database.read() as conn:
        return pci_devices.of_host(conn, host)


def test_a_device_is_read_as_it_was_saved(database: Database, host: int) -> None:
    full = device(
        host,
        "0000:3b:00.4",
        product_id="26ba",
        dev_type=DeviceType.VF,
        status=Status.ALLOCATED,
        condition=Condition.LOST,
        dev_id="pci_0000_3b_00_4",
        label="label_10de_26ba",
        numa_node=None,
        parent_addr="0000:3b:00.0",
        instance_uuid=new_id(),
        request_id=new_id(),
        extra_info={
            "capabilities": '{"vpd": {"card_serial_number": "X9"}}',
            "managed": "false",
            "parent_ifname": "ens1",
        },
        pool_tags={"physical_network": None, "trusted": "true"},
        resource_class="CUSTOM_GPU",
        traits="CUSTOM_FAST",
        one_time_use=True,
        managed=False,
        serial="X9",
        stale_update={"numa_node": 1, "address": "0000:3b:00.4"},
    )
    (saved,) = save_devices(database, full)
    assert saved.id is not None
    assert of_host(database, host) == [replace(full, id=saved.id)]


def test_saving_again_updates_by_id(database: Database, host: int) -> None:
    first, second = save_devices(database, device(host, "0000:3b:00.0"), device(host, "0000:5e:00.0"))
    save_devices(database, replace(second, status=Status.CLAIMED, instance_uuid="s", request_id="r"))
    assert [found.status for found in of_host(database, host)] == [Status.AVAILABLE, Status.CLAIMED]
    with database.read() as conn:
        assert pci_devices.of_instance(conn, "s") == [
            replace(second, status=Status.CLAIMED, instance_uuid="s", request_id="r")
        ]
    assert first in of_host(database, host)


def test_only_changed_columns_are_written(database: Database, host: int) -> None:
    first, second, third = save_devices(database, *(device(host, f"0000:0{bus}:00.0") for bus in (1, 2, 3)))
    owner = new_id()
    changed = [
        replace(first, status=Status.CLAIMED, instance_uuid=owner),
        replace(second, status=Status.UNAVAILABLE),
        replace(third, status=Status.UNAVAILABLE),
    ]
    before = {each.address: each for each in (first, second, third)}
    statements: list[str] = []
    # A concurrent change, which an update of all columns would overwrite.
    database.write(lambda conn: conn.execute(tables.pci_devices.update().values(label="by hand")))
    with database.statement_hook(statements.append):
        database.write(lambda conn: pci_devices.save(conn, changed, before=before))
    assert len([text for text in statements if text.startswith("UPDATE pci_devices")]) == 2, (
        "one UPDATE for each set of changed columns"
    )
    assert of_host(database, host) == [replace(each, label="by hand") for each in changed]


def test_several_devices_are_removed_in_one_save(database: Database, host: int) -> None:
    four = save_devices(database, *(device(host, f"0000:3b:00.{function}") for function in range(4)))
    gone = save_devices(database, *(replace(each, status=Status.REMOVED) for each in four))
    assert of_host(database, host) == []
    assert {each.status for each in gone} == {Status.DELETED}


def test_a_removed_row_stays_for_history_and_leaves_its_address_free(database: Database, host: int) -> None:
    (old,) = save_devices(database, device(host))
    new = device(host, product_id="1eb9")
    # One save, with the new device first, as an inventory sync may order them.
    results = save_devices(database, new, replace(old, status=Status.REMOVED))
    assert [found.product_id for found in of_host(database, host)] == ["1eb9"]
    assert {each.id for each in results} >= {old.id}
    with database.read() as conn:
        query = f"SELECT deleted, deleted_at IS NOT NULL FROM pci_devices WHERE id = {old.id}"
        assert tuple(conn.exec_driver_sql(query).one()) == (old.id, 1)


def test_a_servers_devices_are_read_with_the_other_functions_of_their_cards(database: Database, host: int) -> None:
    other = database.write(lambda conn: compute_nodes.upsert(conn, node("other"))).id
    mine, other_server = new_id(), new_id()
    card, sibling = "0000:3b:00.0", "0000:3b:00.5"
    virtual: dict[str, Any] = {"dev_type": DeviceType.VF, "parent_addr": card}
    save_devices(
        database,
        device(host, card, dev_type=DeviceType.PF),
        device(host, "0000:3b:00.4", instance_uuid=mine, **virtual),
        device(host, sibling, **virtual),
        device(host, "0000:5e:00.0", instance_uuid=other_server),
        device(host, "0000:af:00.0"),
        device(other, card, instance_uuid=mine),
    )
    with database.read() as conn:
        found = pci_devices.with_relatives(conn, host, mine)
        assert [each.address for each in found] == [card, "0000:3b:00.4", sibling]
        assert [each.address for each in pci_devices.with_relatives(conn, host, other_server)] == ["0000:5e:00.0"]
        assert pci_devices.with_relatives(conn, host, new_id()) == []


def test_a_device_that_was_never_stored_can_be_removed(database: Database, host: int) -> None:
    assert save_devices(database, device(host, status=Status.REMOVED)) == []
    assert of_host(database, host) == []


def test_two_devices_at_one_address_of_a_host_are_refused(database: Database, host: int) -> None:
    save_devices(database, device(host))
    with pytest.raises(Exception, match=r"(?i)unique|duplicate"):
        save_devices(database, device(host))


def test_the_listing_names_host_and_server(database: Database, host: int) -> None:
    guest = database.write(lambda conn: servers.create(conn, server("train")))
    save_devices(
        database,
        device(host, "0000:3b:00.0", status=Status.ALLOCATED, instance_uuid=guest.uuid),
        device(host, "0000:5e:00.0"),
    )
    with database.read() as conn:
        shown = [(row.host, row.device.address, row.server_name) for row in pci_devices.listing(conn)]
        assert shown == [("gpu001", "0000:3b:00.0", "train"), ("gpu001", "0000:5e:00.0", None)]
        assert [row.device.address for row in pci_devices.listing(conn, status=Status.AVAILABLE)] == ["0000:5e:00.0"]
        assert pci_devices.listing(conn, host="gpu002") == []
        shown = kinds.of_servers(conn, [guest.uuid, "other"])
        assert (len(shown[guest.uuid]["devices"]), shown["other"]["devices"]) == (1, [])


def test_eight_claims_at_once_take_eight_different_devices(database: Database, host: int) -> None:
    save_devices(database, *(device(host, f"0000:3b:00.{function}") for function in range(8)))
    barrier = threading.Barrier(8)

    def claim(number: int) -> str:
        barrier.wait(10)

        def take(conn: Any) -> str:
            compute_nodes.lock(conn, host)
            free = [each for each in pci_devices.of_host(conn, host) if each.status is Status.AVAILABLE]
            pci_devices.save(conn, [replace(free[-1], status=Status.CLAIMED, instance_uuid=f"s{number}")], now=NOW)
            return free[-1].address

        return database.write(take)

    with ThreadPoolExecutor(8) as pool:
        taken = list(pool.map(claim, range(8)))
    assert len(set(taken)) == 8
    with database.read() as conn:
        assert pools.by_node(conn) == {}
        assert compute_nodes.get(conn, host).generation == 9


def test_thousands_of_devices_are_saved_in_one_transaction(database: Database, host: int) -> None:
    many = [device(host, f"{number:04x}:00:00.0") for number in range(4000)]
    assert len(save_devices(database, *many)) == 4000
    with database.read() as conn:
        assert len(pools.by_node(conn)[host]) == 4000
