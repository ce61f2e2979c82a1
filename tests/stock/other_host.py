"""Runs in a namespace of a stock host, and makes it a second host of the routed network, with one guest."""

import os
import pwd
import sys
from contextlib import closing
from dataclasses import replace
from pathlib import Path

from jetbridge.db import host_addresses, ports, routed_state, security_groups, wireguard_peers
from jetbridge.db.engine import Database
from jetbridge.model.networks.host_network import Peer
from jetbridge.model.networks.host_network_plan import Planner
from jetbridge.model.networks.network import Port
from jetbridge.model.networks.routed import NETWORK_ID, HostAddress
from jetbridge.virt.routed.keeper import Keeper
from jetbridge.virt.routed.store import Store


def main(address, guest_address, guest_mac, first_host):
    store = Store(Path("/root/other-host"))
    with store.locked():
        peer = Peer(store.public_key(), address, 8773)

    def record(conn):
        if not ports.has_routed_address(conn, guest_address):
            (group,) = (each for each in security_groups.listing(conn) if each.is_default)
            ports.create(
                conn, Port("remote", NETWORK_ID, group.project_id, guest_mac, host="other", fixed_ips=(guest_address,))
            )
            security_groups.set_for_port(conn, "remote", [group.id])
            host_addresses.replace(conn, "other", [HostAddress(address, 24)])
            wireguard_peers.save(conn, "other", peer)

    os.seteuid(pwd.getpwnam("jetbridge").pw_uid)  # SQLite creates files
    with closing(Database("sqlite:////var/lib/jetbridge/jetbridge.sqlite3")) as database:
        database.write(record)
        with database.read() as conn:
            state, peers = routed_state.read(conn), wireguard_peers.by_host(conn)
    os.seteuid(0)
    # The first host has reported the lab's address, which this namespace cannot reach.
    (planner := Planner()).follow(state, {host: replace(each, address=first_host) for host, each in peers.items()})
    Keeper(store).apply(planner.update("other", 8773, None))


if __name__ == "__main__":
    main(*sys.argv[1:])
