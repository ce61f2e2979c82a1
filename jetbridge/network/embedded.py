"""The embedded Network service, backed by Jetbridge's database.

A host is on a network if it has a libvirt network or bridge of that name. Provider attributes apply to SR-IOV ports.
"""

from __future__ import annotations

import hashlib
import uuid
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from jetbridge.config.settings import Settings
from jetbridge.db import floating_ips, interfaces, needed, networks, provider_networks, routed
from jetbridge.db import ports as rows
from jetbridge.db.connection import Connection
from jetbridge.db.engine import Database
from jetbridge.errors import Conflict, Forbidden, Invalid, NotFound, PortBindingFailed, PortInUse
from jetbridge.model.context import RequestContext
from jetbridge.model.network import DEVICE_OWNER, Binding, Network, NewPort, Port
from jetbridge.model.network import network_id as network_id
from jetbridge.model.routed import HOST_NETWORK, LIBVIRT_DEFAULT, NETWORK_ID
from jetbridge.network import addresses, groups
from jetbridge.network.nics import DEFAULT
from jetbridge.pci.port import VnicType, without_binding
from jetbridge.quota import objects
from jetbridge.reasons import some

FORWARDER_SOCKETS = "/run/virtio-forwarder"
"""The directory of a host's virtio-forwarder sockets: one per VF, named by its PCI address."""


def mac_address(seed: str) -> str:
    """Derive a MAC address under fa:16:3e from a seed, such as a server's id and the NIC's index."""
    digest = hashlib.sha256(seed.encode()).digest()
    return "fa:16:3e:" + ":".join(f"{byte:02x}" for byte in digest[:3])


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
        created = replace(network, id=network_id(network.name))

        def write(conn: Connection) -> None:
            objects.NETWORKS.admit(conn, self._settings)
            provider_networks.create(conn, created)

        self._database.write(write)
        return self.network(created.id)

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
            if count := rows.of_network(conn, network.id):
                raise Conflict(f"Network {network.name} has {count} ports: delete them first.")
            if waiting := needed.network(conn, network.id):
                raise Conflict(f"Network {network.name} is needed by servers that are not built yet: {some(waiting)}.")
            provider_networks.delete(conn, network.id)

        self._database.write(write)

    def _api_network(self, key: str) -> Network:
        network = self.network(key)
        with self._database.read() as conn:
            if all(stored.id != network.id for stored in provider_networks.listing(conn)):
                raise Forbidden(
                    f"Network {network.name} is defined on hosts: remove it there with `virsh net-undefine`, or delete the bridge."
                )
        return network

    # --- ports ---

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
        """Create a port, generating a MAC address if it has none. Raises ``Conflict`` if the network has that address."""
        created = replace(port, mac=port.mac or mac_address(port.id))

        def write(conn: Connection) -> Port:
            objects.PORTS.admit(conn, self._settings, created.project_id)
            return _store_port(conn, created, ())

        return self._database.write(write)

    def update_port(self, port_id: str, **changes: Any) -> Port:
        """Change fields of a port. Raises ``NotFound``.

        Raises ``Conflict`` if a server has the port and the change affects a field that its scheduling depended on.
        """

        def write(conn: Connection) -> Port:
            port = rows.get(conn, port_id)
            changed = replace(port, **changes)
            holder = interfaces.holder(conn, port_id)
            for name in ("vnic_type", "mac", "profile", "numa_policy", "device_profile"):
                if holder is not None and getattr(changed, name) != getattr(port, name):
                    raise Conflict(
                        f"Port {port_id} is in use by server {holder}: its {name} can't be changed meanwhile."
                    )
            rows.save(conn, changed)
            return changed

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
                return _store_port(conn, created, new.security_groups)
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

    def release(self, port_id: str, server_uuid: str, *, delete: bool, keep: bool = False) -> None:
        def write(conn: Connection) -> None:
            try:
                port = rows.get(conn, port_id)
            except NotFound:
                return
            if port.device_id != server_uuid:
                return
            if delete:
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
    return tuple(sorted(found.values(), key=lambda network: (network.name, network.name_on_hosts is None)))


def _store_port(conn: Connection, port: Port, group_ids: Sequence[str]) -> Port:
    """Store a new port with its groups and, on the routed network, its address."""
    if port.network_id == NETWORK_ID or group_ids:
        routed.lock(conn)
    if port.network_id == NETWORK_ID and (network := routed.get(conn)) is not None:
        port = replace(port, fixed_ips=(addresses.allocate(conn, network, port.mac, port.fixed_ips),))
    rows.create(conn, port)
    groups.bind_new_port(conn, port, group_ids)
    return port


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
