"""The routed network's addresses and change log, on every database."""

from __future__ import annotations

from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import timedelta
from functools import partial

import pytest

from jetbridge.db import floating_ips, host_addresses, host_allowances, routed, routed_state, security_groups
from jetbridge.errors import Conflict, PortBindingFailed
from jetbridge.model.networks.network import Binding, NewPort, Port
from jetbridge.model.networks.routed import NETWORK_ID, FloatingIp, HostAddress, HostAllowance
from jetbridge.model.networks.security_group import Rule, default_group_id
from jetbridge.network.embedded import EmbeddedPorts, mac_address
from tests.system.support import clock


def make(database, number, project="red"):
    new = NewPort(NETWORK_ID, project, mac_address(str(number)))
    return EmbeddedPorts(database).make(new, Binding(f"server-{number}", "host1"))


def state(database, since=None):
    with database.read() as conn:
        return routed_state.read(conn, since)


def test_concurrent_ports_get_every_address_once(database):
    database.write(partial(routed.create, cidr="10.77.0.0/27"))
    with ThreadPoolExecutor(6) as pool:
        ports = list(pool.map(partial(make, database), range(29)))
    assert {port.fixed_ips for port in ports} == {(f"10.77.0.{last}",) for last in range(2, 31)}
    with pytest.raises(PortBindingFailed, match="no free address"):
        make(database, 29)
    with pytest.raises(Conflict, match="already in use"):
        EmbeddedPorts(database).create_port(Port("p", NETWORK_ID, "red", "", fixed_ips=("10.77.0.9",)))


def test_another_project_gets_a_freed_address_only_a_day_later_or_as_the_last_one(database):
    database.write(partial(routed.create, cidr="10.77.0.0/29"))
    embedded = EmbeddedPorts(database)

    def free(port):
        embedded.release(port.id, port.device_id, delete=True)
        return Port(port.id, NETWORK_ID, "blue", "", fixed_ips=port.fixed_ips)

    wanted = free(make(database, 0))
    own = make(database, 0)
    assert own.fixed_ips == wanted.fixed_ips
    free(own)
    with pytest.raises(Conflict, match="last 24 hours"):
        embedded.create_port(wanted)
    others = [make(database, number, "blue") for number in range(5)]
    assert [each.fixed_ips == wanted.fixed_ips for each in others] == [False] * 4 + [True]
    wanted = replace(free(others[0]), project_id="red")
    clock.advance(timedelta(hours=25))
    assert embedded.create_port(wanted).fixed_ips == wanted.fixed_ips


def test_a_state_that_is_updated_equals_one_that_is_read_afresh(database):
    assert state(database) is None
    database.write(partial(routed.create, cidr="10.77.0.0/16"))
    embedded, first, group = EmbeddedPorts(database), make(database, 1), default_group_id("red")
    known = state(database)
    assert (known.ports[first.id].groups, known.changed_ports) == ((group,), None)
    assert state(database, known) is known
    rule, floating = Rule("r", group, "red", "ingress"), FloatingIp("f", "red", "n", "s", "192.0.2.9", first.id)
    for change in (
        lambda: make(database, 2, "blue"),
        lambda: database.write(partial(security_groups.add_rules, rules=[rule])),
        lambda: database.write(partial(floating_ips.create, floating=floating)),
        lambda: database.write(partial(host_allowances.create, allowance=HostAllowance("a", "tcp", 2049, 2049))),
        lambda: database.write(partial(host_addresses.replace, host="host1", addresses=[HostAddress("192.0.2.1", 24)])),
        lambda: embedded.release(first.id, "server-1", delete=False, keep=True),
        lambda: embedded.bind(first.id, Binding("server-1", "host2")),
        lambda: embedded.release(first.id, "server-1", delete=True),
        lambda: database.write(partial(security_groups.delete, group_id=group)),
    ):
        change()
        updated = state(database, known)
        assert updated == state(database)
        assert updated.revision > known.revision
        assert len(updated.changed_ports) <= 1
        known = updated
    assert [port.project_id for port in known.ports.values()] == ["blue"]


def test_a_reader_that_the_log_does_not_reach_reads_everything(database):
    database.write(partial(routed.create, cidr="10.77.0.0/16"))
    known, port = state(database), make(database, 1)
    database.write(lambda conn: [routed.touch(conn) for _ in range(2 * routed.KEPT_CHANGES)])
    updated = state(database, known)
    assert (list(updated.ports), updated.changed_ports) == ([port.id], None)
