"""Records the addresses of a machine that runs services but no guests, so that hosts keep guests away from them."""

from __future__ import annotations

from contextlib import suppress

from jetbridge.db import compute_nodes, host_addresses, routed
from jetbridge.db.engine import Database
from jetbridge.errors import HostNotFound
from jetbridge.model.networks import host_network_plan as plan
from jetbridge.virt.routed.lan import Lan


def record_controller(database: Database, name: str) -> None:
    with database.read() as conn:
        if (network := routed.get(conn)) is None:
            return
        with suppress(HostNotFound):
            compute_nodes.of_host(conn, name)
            return  # its agent records them
    addresses = plan.host_addresses(Lan.read().facts(), network.cidr)
    database.write(lambda conn: host_addresses.replace(conn, name, addresses))
