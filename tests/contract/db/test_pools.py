"""The pools that SQL builds from ``pci_devices``."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from jetbridge.db import compute_nodes, pci_devices, pools
from jetbridge.db.engine import Database
from jetbridge.pci.device import Condition, DeviceType, Status
from jetbridge.pci.pool import Pool, pools_of
from tests.contract.db.rows import device, node, save_devices


@pytest.fixture
def host(database: Database) -> int:
    return database.write(lambda conn: compute_nodes.upsert(conn, node())).id


def test_pools_are_made_by_one_statement_for_all_hosts(database: Database, host: int) -> None:
    other = database.write(lambda conn: compute_nodes.upsert(conn, node("gpu002"))).id
    save_devices(
        database,
        device(host, "0000:3b:00.1", dev_type=DeviceType.VF, parent_addr="0000:3b:00.0", pool_tags={"net": "n1"}),
        device(host, "0000:3b:00.2", dev_type=DeviceType.VF, parent_addr="0000:3b:00.0", pool_tags={"net": "n1"}),
        device(host, "0000:5e:00.0"),
        device(other, "0000:3b:00.0", status=Status.CLAIMED),
        device(other, "0000:5e:00.0", condition=Condition.UNKNOWN),
        device(other, "0000:5f:00.0", numa_node=None),
    )
    statements: list[str] = []
    with database.statement_hook(statements.append), database.read() as conn:
        found = pools.by_node(conn)
    assert len(statements) == 1
    assert "GROUP BY" in statements[0]
    assert found == {
        host: (
            Pool("10de", "1eb8", 0, DeviceType.PCI, "0000:5e:00.0", 1),
            Pool("10de", "1eb8", 0, DeviceType.VF, "0000:3b:00.0", 2, {"net": "n1"}),
        ),
        other: (Pool("10de", "1eb8", None, DeviceType.PCI, "0000:5f:00.0", 1),),
    }
    with database.read() as conn:
        assert pools.by_node(conn, [other]).keys() == {other}
        assert pools.by_node(conn, []) == {}
        assert pools.by_node(conn, range(1, 2000)) == found


def test_a_pool_is_suspect_if_its_card_is(database: Database, host: int) -> None:
    save_devices(database, device(host, "0000:3b:00.0", suspect=True), device(host, "0000:5e:00.0"))
    with database.read() as conn:
        assert [pool.suspect for pool in pools.by_node(conn)[host]] == [True, False]


tags = st.dictionaries(st.sampled_from(["a", "b"]), st.none() | st.sampled_from(["", "1", "é"]), max_size=2)


@st.composite
def hosts_devices(draw: st.DrawFn) -> list[dict[str, Any]]:
    addresses = draw(st.lists(st.integers(0, 31), unique=True, max_size=8))
    return [
        {
            "address": f"0000:3b:{slot:02x}.1",
            "parent_addr": draw(st.sampled_from([None, "0000:3b:00.0", "0000:3c:00.0"])),
            "dev_type": draw(st.sampled_from(DeviceType)),
            "numa_node": draw(st.sampled_from([None, 0, 1])),
            "status": draw(st.sampled_from([Status.AVAILABLE, Status.AVAILABLE, Status.ALLOCATED, Status.UNCLAIMABLE])),
            "condition": draw(st.sampled_from([Condition.OK, Condition.OK, Condition.CLEANING])),
            "pool_tags": draw(tags),
            "extra_info": draw(
                st.sampled_from(
                    [{}, {"parent_ifname": "e1"}, {"rp_uuid": "r1"}, {"fabric": "f"}, {"switch": "0000:01:00.0"}]
                )
            ),
            "resource_class": draw(st.sampled_from([None, "CUSTOM_A", "CUSTOM_B"])),
        }
        for slot in addresses
    ]


@given(drawn=hosts_devices())
@settings(
    max_examples=40, deadline=None, suppress_health_check=[HealthCheck.function_scoped_fixture, HealthCheck.too_slow]
)
def test_pools_from_sql_equal_those_of_the_pure_function(
    database: Database, host: int, drawn: list[dict[str, Any]]
) -> None:
    database.write(
        lambda conn: pci_devices.save(
            conn, [replace(each, status=Status.REMOVED) for each in pci_devices.of_host(conn, host)]
        )
    )
    save_devices(database, *(device(host, **values) for values in drawn))
    with database.read() as conn:
        grouped, pure = pools.by_node(conn).get(host, ()), pools_of(pci_devices.of_host(conn, host))
    assert grouped == pure
    # Pool equality ignores these fields.
    assert [(pool.groups, pool.resource_class) for pool in grouped] == [
        (pool.groups, pool.resource_class) for pool in pure
    ]
