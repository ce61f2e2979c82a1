"""The floating IPs of the embedded Network service, and the offers that they come from. Writers hold ``routed.lock``."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import replace
from datetime import timedelta
from math import ceil

from jetbridge import limits
from jetbridge.db import floating_ips as rows
from jetbridge.db import freed_addresses, host_addresses, ports, routed
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict, Invalid, NotFound, NotSupported
from jetbridge.model.context import RequestContext
from jetbridge.model.networks import floating_ranges
from jetbridge.model.networks.network import Network, Subnet
from jetbridge.model.networks.routed import NETWORK_ID, FloatingIp, RoutedNetwork
from jetbridge.quota import networks as quota
from jetbridge.quota.resources import FLOATING_IP, SUBNET
from jetbridge.reasons import counted, some

MIN_HOLD = timedelta(minutes=15)
"""No other project gets a deleted floating IP sooner. Offers are small, so the full hold applies only while others are free."""


def require_routed(conn: Connection, what: str) -> RoutedNetwork:
    """``what`` is the plural noun of what needs the routed network. Raises ``NotSupported``."""
    network = routed.get(conn)
    if network is None:
        raise NotSupported(reason=f"{what} need the routed network. An admin creates it with `jetbridge network adopt`")
    return network


def offer(conn: Connection, network: Network, subnet: Subnet) -> None:
    """Add a subnet to an external network, or change one. Raises ``Invalid`` and ``Conflict``."""
    stored = [each for found in rows.subnets(conn).values() for each in found]
    others = [each for each in stored if each.id != subnet.id]
    if len(others) == len(stored):
        limits.OFFERS.check([*others, subnet])
        quota.require_room(conn, network.project_id, {SUBNET: 1})
    floating_ranges.check(subnet, others, host_addresses.known(conn), require_routed(conn, "floating IPs"))
    _require_unallocated(conn, subnet.id, kept=subnet)
    rows.save_subnet(conn, network.id, subnet)


def withdraw(conn: Connection, subnet_id: str) -> None:
    """Delete a subnet. Raises ``Conflict`` if a project holds one of its addresses."""
    _require_unallocated(conn, subnet_id)
    rows.delete_subnet(conn, subnet_id)


def visible(conn: Connection, context: RequestContext, floating_id: str) -> FloatingIp:
    """Raises ``NotFound``, also for a floating IP of another project."""
    floating = rows.find(conn, floating_id)
    if floating is None or not context.sees(floating.project_id):
        raise NotFound(noun="Floating IP", key=floating_id)
    return floating


def allocate(conn: Connection, network: Network, wanted: FloatingIp) -> FloatingIp:
    """Store a floating IP. Its ``address`` and ``subnet_id`` are chosen if they are empty.

    Raises ``Invalid``, ``Conflict`` if no address is free, and ``OverQuota``.
    """
    if not network.external:
        raise Invalid(
            f"Network {network.name} is not an external network. Give one from `openstack network list --external`."
        )
    subnets = [each for each in rows.subnets(conn).get(network.id, ()) if wanted.subnet_id in ("", each.id)]
    if wanted.subnet_id and not subnets:
        raise Invalid(f"Network {network.name} has no subnet {wanted.subnet_id}. Leave subnet_id out.")
    if wanted.address and not any(floating_ranges.has(each, wanted.address) for each in subnets):
        raise Invalid(
            f"{wanted.address} is not offered on network {network.name}. `jetbridge network show` lists what is."
        )
    quota.require_room(conn, wanted.project_id, {FLOATING_IP: 1})
    # A host may have got an offered address since.
    taken = rows.addresses(conn).union(floating_ranges.owners(host_addresses.known(conn)))
    withheld = freed_addresses.withheld(conn, wanted.project_id)
    offered = ((address, subnet) for subnet in subnets for address in floating_ranges.addresses(subnet))
    if found := _choose(
        (each for each in offered if each[0] not in taken and wanted.address in ("", each[0])), withheld
    ):
        address, subnet = found
        if (unused_for := withheld.get(address, MIN_HOLD)) < MIN_HOLD:
            minutes = counted(ceil((MIN_HOLD - unused_for) / timedelta(minutes=1)), "minute")
            raise Conflict(
                f"Another project has just deleted the floating IP {address}, and its clients may still connect to it."
                f" Try again in {minutes}, or ask an admin to offer more addresses."
            )
        floating = replace(wanted, network_id=network.id, subnet_id=subnet.id, address=address, port_id=None)
        rows.create(conn, floating)
        return floating
    if wanted.address:
        raise Conflict(f"{wanted.address} is already in use. Choose another, or leave floating_ip_address out.")
    raise Conflict(
        f"No more IP addresses available on network {network.name}. Delete an unused floating IP, or ask an admin to"
        " offer more."
    )


def _choose(free: Iterable[tuple[str, Subnet]], withheld: Mapping[str, timedelta]) -> tuple[str, Subnet] | None:
    """Return the first address that is not held for another project, or else the one that was freed first."""
    held = []
    for address, subnet in free:
        if address not in withheld:
            return address, subnet
        held.append((address, subnet))
    return max(held, key=lambda each: withheld[each[0]], default=None)


def associate(conn: Connection, floating: FloatingIp, port_id: str | None, fixed_ip: str | None = None) -> FloatingIp:
    """Move a floating IP to a port of its project, or to none. Raises ``NotFound``, ``Invalid`` and ``Conflict``."""
    if port_id is not None:
        _check_port(conn, floating, port_id, fixed_ip)
    elif fixed_ip is not None:
        raise Invalid(f"Invalid input for field/attribute fixed_ip_address. Value: {fixed_ip}. Give its port_id, too.")
    changed = replace(floating, port_id=port_id)
    rows.save(conn, changed, before=floating)
    return changed


def _check_port(conn: Connection, floating: FloatingIp, port_id: str, fixed_ip: str | None) -> None:
    port = ports.get(conn, port_id)
    if port.project_id != floating.project_id:
        raise NotFound(
            f"Port {port_id} could not be found in project {floating.project_id}, which has the floating IP."
        )
    if port.network_id != NETWORK_ID:
        # On this status, `openstack server add floating ip` tries the server's next port.
        raise NotFound(f"A floating IP cannot reach port {port_id}. Give a port on the network default.")
    if fixed_ip not in (None, *port.fixed_ips):
        raise Invalid(f"Port {port_id} does not have the fixed IP {fixed_ip}. Leave fixed_ip_address out.")
    other = rows.of_ports(conn, [port_id]).get(port_id)
    if other is not None and other.id != floating.id:
        raise Conflict(f"Port {port_id} already has the floating IP {other.address}. Remove that one first.")
    if floating.address in floating_ranges.owners(host_addresses.known(conn)):
        raise Conflict(f"A host or its gateway now has the address {floating.address}. Create another floating IP.")


def _require_unallocated(conn: Connection, subnet_id: str, kept: Subnet | None = None) -> None:
    held = [each.address for each in rows.listing(conn) if each.subnet_id == subnet_id]
    if lost := [address for address in held if kept is None or not floating_ranges.has(kept, address)]:
        raise Conflict(f"Projects hold the floating IPs {some(lost)}. Delete them with `openstack floating ip delete`.")
