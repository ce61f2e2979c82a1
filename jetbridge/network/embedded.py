"""The embedded Network service, backed by Jetbridge's database.

A host is on a network if it has a libvirt network or bridge of that name. Provider attributes apply to SR-IOV ports.
"""

from __future__ import annotations

import hashlib
import uuid
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from jetbridge.config.settings import Settings
from jetbridge.db import (
    floating_ips,
    freed_addresses,
    interfaces,
    needed,
    network_tags,
    networks,
    provider_networks,
    routed,
    security_groups,
)
from jetbridge.db import ports as rows
from jetbridge.db.connection import Connection
from jetbridge.db.engine import Database
from jetbridge.errors import Conflict, Forbidden, Invalid, NotFound, PortBindingFailed, PortInUse
from jetbridge.model.context import RequestContext
from jetbridge.model.networks.network import DEVICE_OWNER, Binding, Network, NewPort, Port, network_id
from jetbridge.model.networks.routed import HOST_NETWORK, LIBVIRT_DEFAULT, NETWORK_ID
from jetbridge.model.networks.security_group import NO_GROUP
from jetbridge.model.server import NetworkRequest
from jetbridge.network import addresses, floating, groups
from jetbridge.network.nics import DEFAULT
from jetbridge.pci.port import VnicType, without_binding
from jetbridge.quota import networks as quota
from jetbridge.quota import objects
from jetbridge.quota.resources import NETWORK, PORT
from jetbridge.reasons import some

FORWARDER_SOCKETS = "/run/virtio-forwarder"
"""The directory of a host's virtio-forwarder sockets: one per VF, named by its PCI address."""


def mac_address(seed: str) -> str:
    """Derive a MAC address under fa:16:3e from a seed, such as a server's id and the NIC's index."""
    digest = hashlib.sha256(seed.encode()).digest()
    return "fa:16:3e:" + ":".join(f"{byte:02x}" for byte in digest[:3])


@dataclass(frozen=True)
class RequestedPort:
    """A port to create through the API. It gets a MAC address if it has none, and the default groups for None."""

    port: Port
    groups: Sequence[str] | None = None
    tags: Sequence[str] = ()


class EmbeddedPorts:
    """Implements ``Ports`` on the database, and the write operations of the Network API."""

    def __init__(self, database: Database, settings: Settings = Settings()) -> None:
        self._database = database
        self._settings = settings

    # --- networks ---

    def networks(self, context: RequestContext | None = None) -> tuple[Network, ...]:
        with self._database.read() as conn:
            return _networks(conn)

    def network(self, key: str, context: RequestContext | None = None) -> Network:
        for network in self.networks():
            if key in (network.id, network.name):
                return network
        raise NotFound(noun="Network", key=key)

    def create_network(self, network: Network) -> Network:
        """Create a network, with an id derived from its name. Raises ``Conflict`` if the name is taken."""
        return self._database.write(lambda conn: store_network(conn, self._settings, network))

    def update_network(self, key: str, changes: provider_networks.Changes) -> Network:
        """Change a network. A host's network is recorded at its first change. Raises ``NotFound``."""
        network = self.network(key)

        def write(conn: Connection) -> None:
            if all(stored.id != network.id for stored in provider_networks.listing(conn)):
                provider_networks.create(conn, network)
            provider_networks.update(conn, network.id, **changes)

        self._database.write(write)
        return self.network(network.id)

    def delete_network(self, key: str) -> None:
        """Delete a network. Raises ``NotFound``, ``Conflict`` if it has ports, ``Forbidden`` if only hosts define it."""
        network = self._api_network(key)

        def write(conn: Connection) -> None:
            routed.lock(conn)
            if count := rows.of_network(conn, network.id):
                raise Conflict(f"Network {network.name} has {count} ports: delete them first.")
            if waiting := needed.network(conn, network.id):
                raise Conflict(f"Network {network.name} is needed by servers that are not built yet: {some(waiting)}.")
            for subnet in floating_ips.subnets(conn).get(network.id, ()):
                floating.withdraw(conn, subnet.id)
            provider_networks.delete(conn, network.id)

        self._database.write(write)

    def _api_network(self, key: str) -> Network:
        network = self.network(key)
        if network.id == NETWORK_ID:
            raise Forbidden(
                f"Network {network.name} is the routed network, which cannot be deleted. Unshare it instead."
            )
        with self._database.read() as conn:
            if all(stored.id != network.id for stored in provider_networks.listing(conn)):
                raise Forbidden(
                    f"Network {network.name} is defined on hosts: remove it there with `virsh net-undefine`, or delete the bridge."
                )
        return network

    # --- ports ---

    def guarantees_bandwidth(self, network: Network) -> bool:
        return False

    def set_dns_name(self, context: RequestContext | None, port: Port, hostname: str) -> None:
        """Do nothing: the routed network takes its names from the servers."""

    def port(self, port_id: str) -> Port:
        with self._database.read() as conn:
            return rows.get(conn, port_id)

    def ports(self, *, project_id: str | None = None) -> tuple[Port, ...]:
        """List the ports of one project, or of all."""
        with self._database.read() as conn:
            return rows.listing(conn, project_id=project_id)

    def ports_of(self, server_uuid: str) -> tuple[Port, ...]:
        with self._database.read() as conn:
            return rows.listing(conn, device_id=server_uuid)

    def vnic_types(self, host: str) -> Mapping[str, str]:
        with self._database.read() as conn:
            return {port.id: port.vnic_type.value for port in rows.listing(conn, host=host)}

    def create_port(self, port: Port) -> Port:
        """Create one port with the default groups."""
        return self.create_ports([RequestedPort(port)])[0]

    def create_ports(self, requested: Sequence[RequestedPort]) -> list[Port]:
        """Create all ports or none. Raises ``Conflict`` if the network has one of their addresses."""

        def create(conn: Connection, wanted: RequestedPort) -> Port:
            port = replace(wanted.port, mac=wanted.port.mac or mac_address(wanted.port.id))
            objects.PORTS.admit(conn, self._settings, port.project_id)
            quota.require_room(conn, port.project_id, {PORT: 1})
            routed.lock(conn)
            _refuse_promised(conn, port)
            port = _store_port(conn, port, ())
            if wanted.groups is not None:
                groups.set_for_port(conn, port, wanted.groups)
            network_tags.replace(conn, port.id, wanted.tags)
            return rows.get(conn, port.id)

        return self._database.write(lambda conn: [create(conn, each) for each in requested])

    def update_port(self, port_id: str, group_ids: Sequence[str] | None = None, **changes: Any) -> Port:
        """Change fields of a port, and its security groups unless ``group_ids`` is None. Raises ``NotFound``.

        Raises ``Conflict`` if a server has the port and the change affects a field that its guest depends on.
        """

        def write(conn: Connection) -> Port:
            routed.lock(conn)
            port = rows.get(conn, port_id)
            changed = replace(port, **changes)
            holder = interfaces.holder(conn, port_id) or port.device_id
            is_readdressed = port.network_id == NETWORK_ID and changed.fixed_ips != port.fixed_ips
            fixed = ("vnic_type", "mac", "profile", "numa_policy", "device_profile", "device_owner")
            for name in (*fixed, "fixed_ips") if is_readdressed else fixed:
                if holder and getattr(changed, name) != getattr(port, name):
                    raise Conflict(
                        f"Port {port_id} is in use by server {holder}: its {name} can't be changed meanwhile."
                    )
            if port.network_id == NETWORK_ID and changed.mac != port.mac:
                addresses.check_mac(changed.mac)
            if is_readdressed:
                _refuse_promised(conn, changed)
                changed = _with_address(conn, changed)
            rows.save(conn, changed)
            if is_readdressed:
                freed_addresses.record(conn, port.fixed_ips[0], port.project_id)
            if group_ids is not None:
                groups.set_for_port(conn, changed, group_ids)
            return rows.get(conn, port_id)

        return self._database.write(write)

    def delete_port(self, port_id: str) -> None:
        """Raises ``NotFound``, ``PortInUse``."""

        def write(conn: Connection) -> None:
            port = rows.get(conn, port_id)
            holder = interfaces.holder(conn, port_id) or port.device_id
            if holder:
                raise PortInUse(port=port_id, server=holder)
            rows.delete(conn, port_id)

        self._database.write(write)

    # --- operations of compute hosts ---

    def make(self, new: NewPort, binding: Binding) -> Port:
        def write(conn: Connection) -> Port:
            for port in rows.listing(conn, device_id=binding.server_uuid):
                if (port.network_id, port.mac) == (new.network_id, new.mac):
                    return port
            created = _with_binding(
                Port(
                    id=str(uuid.uuid4()),
                    network_id=new.network_id,
                    project_id=new.project_id,
                    mac=new.mac,
                    fixed_ips=new.fixed_ips,
                ),
                _network(conn, new.network_id),
                binding,
            )
            try:
                return _store_port(conn, created, _current_groups(conn, new, binding))
            except (Conflict, Invalid) as error:
                raise PortBindingFailed(
                    port=f"a new one on network {new.network_id}", host=binding.host, reason=error.message
                ) from error

        return self._database.write(write)

    def bind(self, port_id: str, binding: Binding) -> Port:
        def write(conn: Connection) -> Port:
            port = rows.get(conn, port_id)
            if port.device_id not in ("", binding.server_uuid):
                raise PortInUse(port=port_id, server=port.device_id)
            bound = _with_binding(port, _network(conn, port.network_id), binding)
            rows.save(conn, bound)
            return bound

        return self._database.write(write)

    def release(
        self, port_id: str, server_uuid: str, *, delete: bool, keep: bool = False, hostname: str | None = None
    ) -> None:
        def write(conn: Connection) -> None:
            try:
                port = rows.get(conn, port_id)
            except NotFound:
                return
            if port.device_id != server_uuid:
                return
            if delete:
                _remember_groups(conn, port)
                rows.delete(conn, port_id)
                return
            # Drop the MAC address adopted from the PF, or the PF's next port would collide with it.
            has_pf_mac = "device_mac_address" in port.profile and port.vnic_type is VnicType.DIRECT_PHYSICAL
            rows.save(
                conn,
                replace(
                    port,
                    mac=mac_address(port.id) if has_pf_mac else port.mac,
                    profile=without_binding(port.profile),
                    host=None,
                    device_id=port.device_id if keep else "",
                    device_owner=port.device_owner if keep else "",
                    vif_type="unbound",
                    vif_details={},
                    port_security=True if port.port_security is None and not keep else port.port_security,
                ),
            )

        self._database.write(write)


def _networks(conn: Connection) -> tuple[Network, ...]:
    kinds: dict[str, list[str]] = {}
    for row in networks.listing(conn):
        kinds.setdefault(row.name, []).append(row.kind)
    # A host's bridge may lead to the management network, so no project has it until an administrator shares it.
    found = {name: Network(network_id(name), name, project_id="", shared=False) for name in kinds}
    routed_network = routed.get(conn)
    found.pop(HOST_NETWORK, None)  # a host may still have it after a restore, but nothing would filter its ports
    if routed_network is not None:
        found[HOST_NETWORK] = Network(NETWORK_ID, HOST_NETWORK)
    elif DEFAULT in found:
        found[DEFAULT] = Network(network_id(DEFAULT), DEFAULT)
    stored = provider_networks.listing(conn)
    offers = floating_ips.subnets(conn) if any(network.external for network in stored) else {}
    found |= {network.name: replace(network, subnets=offers.get(network.id, ())) for network in stored}
    found = {name: replace(network, kinds=tuple(kinds.get(name, ()))) for name, network in found.items()}
    if routed_network is not None:
        if DEFAULT in found:
            found[DEFAULT] = replace(found[DEFAULT], name=LIBVIRT_DEFAULT, name_on_hosts=DEFAULT)
        found[HOST_NETWORK] = replace(
            found[HOST_NETWORK],
            name=DEFAULT,
            name_on_hosts=HOST_NETWORK,
            kinds=("network",),
            mtu=routed_network.mtu,
            port_security=True,
            subnets=(routed_network.subnet,),
        )
    return tuple(sorted(found.values(), key=lambda network: network.name))


def store_network(conn: Connection, settings: Settings, network: Network) -> Network:
    """Store a new network, with an id derived from its name. Raises ``Conflict`` if the name is taken."""
    objects.NETWORKS.admit(conn, settings)
    quota.require_room(conn, network.project_id, {NETWORK: 1})
    if network.external:
        floating.require_routed(conn, "floating IPs")
    # A row for a host's network adds attributes to it. That suits neither an external network nor a renamed one.
    taken = {each.name for each in _networks(conn) if network.external or each.name_on_hosts}
    if network.name in (*taken, HOST_NETWORK, LIBVIRT_DEFAULT):
        raise Conflict(f"There is a network of the name {network.name!r} already: choose another name.")
    provider_networks.create(conn, replace(network, id=network_id(network.name)))
    return _network(conn, network_id(network.name))


def _store_port(conn: Connection, port: Port, group_ids: Sequence[str]) -> Port:
    """Store a new port with its groups and, on the routed network, its address."""
    port = _with_address(conn, port)
    rows.create(conn, port)
    groups.bind_new_port(conn, port, group_ids)
    return port


def _with_address(conn: Connection, port: Port) -> Port:
    network = routed.get(conn) if port.network_id == NETWORK_ID else None
    if network is None:
        return port
    return replace(port, fixed_ips=(addresses.allocate(conn, network, port.project_id, port.mac, port.fixed_ips),))


def _refuse_promised(conn: Connection, port: Port) -> None:
    if port.network_id == NETWORK_ID and (taken := needed.fixed_ips(conn, NETWORK_ID).intersection(port.fixed_ips)):
        raise Conflict(f"Fixed IP {min(taken)} is already in use by a server that is not built yet. Choose another.")


def _current_groups(conn: Connection, new: NewPort, binding: Binding) -> Sequence[str]:
    """Return the groups for a server's new port. They may have changed since its host read them."""
    if new.network_id != NETWORK_ID and not new.security_groups:
        return ()
    routed.lock(conn)
    nic = _nic_of(conn, binding.server_uuid, new.network_id, new.mac)
    return new.security_groups if nic is None else nic.security_groups


def _remember_groups(conn: Connection, port: Port) -> None:
    """Keep a port's groups in its NIC. A build that is rolled back creates the port again on its next host."""
    group_ids = security_groups.of_ports(conn, [port.id])[port.id]
    if (group_ids or port.network_id == NETWORK_ID) and (
        nic := _nic_of(conn, port.device_id, port.network_id, port.mac)
    ):
        interfaces.set_groups(conn, nic.id, group_ids or (NO_GROUP,))


def _nic_of(conn: Connection, server_uuid: str, network_id: str, mac: str) -> NetworkRequest | None:
    nics = interfaces.of_server(conn, server_uuid)
    return next((nic for nic in nics if (nic.network_id, nic.mac) == (network_id, mac)), None)


def _network(conn: Connection, network_id: str) -> Network:
    for network in _networks(conn):
        if network.id == network_id:
            return network
    raise NotFound(noun="Network", key=network_id)


def _with_binding(port: Port, network: Network, binding: Binding) -> Port:
    vif_type, details = _vif(port.vnic_type, network, binding)
    return replace(
        port,
        mac=binding.mac or port.mac,
        profile={**without_binding(port.profile), **binding.device},
        host=binding.host,
        device_id=binding.server_uuid,
        device_owner=DEVICE_OWNER,
        vif_type=vif_type,
        vif_details=details,
    )


def _vif(vnic_type: VnicType, network: Network, binding: Binding) -> tuple[str, dict[str, Any]]:
    """Return the VIF type and details that Neutron's SR-IOV mechanism driver would set."""
    details: dict[str, Any] = {"port_filter": False, "connectivity": "l2"}
    if network.vlan is not None:
        details["vlan"] = str(network.vlan)
    match vnic_type:
        case VnicType.NORMAL:
            return "bridge", {"port_filter": network.port_security, "connectivity": "l2"}
        case VnicType.DIRECT_PHYSICAL | VnicType.ACCELERATOR_DIRECT_PHYSICAL:
            return "hostdev_physical", details
        case VnicType.REMOTE_MANAGED:
            return "ovs", {"port_filter": False, "connectivity": "l2"}
        case VnicType.VIRTIO_FORWARDER:
            socket = f"{FORWARDER_SOCKETS}/{binding.device.get('pci_slot')}.sock"
            return "vhostuser", {**details, "vhostuser_socket": socket, "vhostuser_mode": "client"}
        case _:
            return "hw_veb", details
