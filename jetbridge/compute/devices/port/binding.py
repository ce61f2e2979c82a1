"""Binds and releases a server's ports, and resolves each to the guest's NIC."""

from __future__ import annotations

import logging
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import partial
from typing import Any

from jetbridge.accelerator import ports as accelerator_ports
from jetbridge.compute import store
from jetbridge.compute.devices.port import addresses, plugging, warnings
from jetbridge.compute.host import AgentHost, log_fields
from jetbridge.db import interfaces, pci_devices, server_arqs
from jetbridge.errors import HypervisorError, PciDeviceNotFound, PortBindingFailed
from jetbridge.model.accelerator import ServerArq
from jetbridge.model.claim import Claim
from jetbridge.model.context import RequestContext
from jetbridge.model.networks.host_network import tap_name
from jetbridge.model.networks.network import Binding, NewPort, Port
from jetbridge.model.networks.routed import NETWORK_ID
from jetbridge.model.server import NetworkRequest, Server, TaskState
from jetbridge.network.vifs import check_binding
from jetbridge.pci.device import DeviceType, PciDevice
from jetbridge.pci.parsing import lenient_bool
from jetbridge.pci.port import ACCELERATOR_VNICS, DEVICE_VNICS, VnicType, binding_profile
from jetbridge.virt.children import netdev_of, vdpa_devices
from jetbridge.virt.connection import NetworkInfo
from jetbridge.virt.guest import GuestNic
from jetbridge.virt.nodedev import parse_node_device

logger = logging.getLogger(__name__)


@dataclass(frozen=True)
class Function:
    """The PCI function behind a port.

    ``profile`` goes into the binding. ``mac`` is a PF's own address, which the port adopts.
    """

    address: str
    identity: str
    profile: Mapping[str, Any]
    managed: bool = True
    mac: str | None = None


def nics_of(host: AgentHost, claim: Claim) -> Iterator[tuple[NetworkRequest, Function | None]]:
    """Yield each NIC of the server with the function that the claim has for it."""
    with host.database.read() as conn:
        nics = interfaces.of_server(conn, claim.server.uuid)
        devices = {device.request_id: device for device in pci_devices.of_claim(conn, claim)}
        arqs = {
            arq.port_id: arq for arq in server_arqs.of_server(conn, claim.server.uuid) if arq.claim_uuid == claim.uuid
        }
    for nic in nics:
        if nic.task == "detach":  # its port may no longer exist
            continue
        device = devices.get(nic.request_id) if nic.request_id else None
        arq = arqs.get(nic.port_id) if nic.port_id else None
        yield nic, function_of(host, nic, device) if device else _function_of_arq(host, nic, arq) if arq else None


def function_of(host: AgentHost, nic: NetworkRequest, device: PciDevice) -> Function:
    """Describe the PCI device that was claimed for the NIC."""
    return Function(
        device.address, device.identity, binding_profile(device), device.managed, _pf_mac(host, nic, device)
    )


def _function_of_arq(host: AgentHost, nic: NetworkRequest, arq: ServerArq) -> Function:
    """Describe the ARQ's device.

    Raises ``PortBindingFailed`` if it is on another physical network, which Cyborg does not check.
    """
    address = arq.address
    assert address is not None
    assert arq.arq_uuid is not None
    profile = accelerator_ports.binding_profile(arq.arq_uuid, arq.attach_info)
    actual, expected = profile["physical_network"], host.ports.network(nic.network_id).physical_network
    if actual != expected:
        raise PortBindingFailed(
            port=nic.port_id,
            host=host.name,
            reason=f"accelerator request {arq.arq_uuid} gave {address} on physical network {actual}, and network {nic.network} is on"
            f" {expected or 'none'}: tell them apart by a trait in device profile {arq.profile!r}",
        )
    return Function(address, arq.identity or address, profile)


def bind_port(
    host: AgentHost, context: RequestContext | None, server: Server, nic: NetworkRequest, function: Function | None
) -> GuestNic:
    """Bind one port. The host is recorded first, so that a crash cannot leak the binding."""
    if function is None and nic.vnic_type in DEVICE_VNICS | ACCELERATOR_VNICS:
        raise PciDeviceNotFound(
            f"Server {server.uuid} has no device for port {nic.port_id} (request"
            f" {nic.request_id or 'to an accelerator service'})."
        )
    if nic.host == host.name and nic.port_id is None:  # a crash may have kept the new port's ID from being recorded
        nic = replace(nic, port_id=_find_unrecorded_port(host, server.uuid, nic))
    host.database.write(
        lambda conn: interfaces.update(conn, nic.id, host=host.name, claim_uuid=nic.claim_uuid, now=host.now())
    )
    binding = Binding(server.uuid, host.name)
    if function is not None:
        binding = replace(binding, device=function.profile, mac=function.mac)
    with host.network_span(context, "bind", server.uuid, port=nic.port_id or f"a new one on {nic.network}"):
        if nic.port_id:
            port = host.ports.bind(nic.port_id, binding)
        else:
            port = host.ports.make(
                NewPort(nic.network_id, server.project_id, nic.mac, nic.requested_ips, nic.security_groups), binding
            )
    host.database.write(lambda conn: interfaces.update(conn, nic.id, port_id=port.id, mac=port.mac, now=host.now()))
    check_binding(port, host.name)
    # Neutron's DHCP server offers the name to the guest, so a port that a guest already uses stays as it is.
    if server.hostname and (server.launched_at is None or nic.task == "attach"):
        host.ports.set_dns_name(context, port, server.hostname)
    if port.fixed_ips != nic.fixed_ips:
        host.database.write(lambda conn: interfaces.set_automatic_ips(conn, nic.id, port.fixed_ips))
    if nic.vnic_type is VnicType.DIRECT_PHYSICAL and nic.request_id and function is not None:
        warnings.record_mac(host, server.uuid, nic, is_unknown=function.mac is None)
    addresses.require_own_mac(host, server.uuid, replace(nic, mac=port.mac))
    addresses.assign(host, replace(nic, port_id=port.id, mac=port.mac, fixed_ips=port.fixed_ips))
    logger.info(
        "Port %s (%s) is bound to server %s on host %s%s",
        port.id,
        port.vnic_type,
        server.uuid,
        host.name,
        f" with {function.identity}" if function else "",
        extra=log_fields(context, server.uuid),
    )
    return guest_nic(host, server, replace(nic, mac=port.mac, plug=plugging.plug(host, nic, port)), port, function)


def enforce_rules(host: AgentHost, nics: Iterable[NetworkRequest]) -> None:
    """Return once the host filters these NICs. Call before they are connected. Raises ``HypervisorError``."""
    if any(nic.network_id == NETWORK_ID for nic in nics):
        host.routed_network.require()


def release_ports(
    host: AgentHost, context: RequestContext | None, server_uuid: str, nics: Iterable[NetworkRequest] | None = None
) -> None:
    """Release the ports that no other host has bound, and delete those that were created for the server. Idempotent."""
    if nics is None:
        with host.database.read() as conn:
            nics = interfaces.of_server(conn, server_uuid)
    for nic in nics:
        if nic.host in (host.name, interfaces.UNBOUND):
            _release(host, context, server_uuid, nic)


def unbind_ports(
    host: AgentHost, context: RequestContext | None, server: Server, nics: Sequence[NetworkRequest]
) -> None:
    """Unbind the ports from this host. A server that has run keeps them, with their addresses, until it is deleted."""
    if server.launched_at is None or server.deleted or server.task_state is TaskState.DELETING:
        release_ports(host, context, server.uuid, nics)
        return
    for nic in nics:
        addresses.release(host, nic, forget=False)
        plugging.unplug(host, nic)
        if nic.port_id is not None:
            with host.network_span(context, "unbind", server.uuid, port=nic.port_id):
                host.ports.release(nic.port_id, server.uuid, delete=False, keep=True)
        host.database.write(partial(interfaces.update, nic_id=nic.id, host=interfaces.UNBOUND, claim_uuid=None))


def _release(host: AgentHost, context: RequestContext | None, server_uuid: str, nic: NetworkRequest) -> None:
    addresses.release(host, nic, forget=True)
    with host.network_span(context, "release", server_uuid, port=nic.port_id or nic.mac):
        port_id = nic.port_id or _find_unrecorded_port(host, server_uuid, nic)
        if port_id is not None:
            server = None if nic.made else store.server(host, server_uuid, deleted_too=True)
            host.ports.release(port_id, server_uuid, delete=nic.made, hostname=server.hostname if server else None)
    plugging.unplug(host, nic)
    changes: interfaces.Changes = {"host": None, "claim_uuid": None}
    if nic.made:
        changes["port_id"] = None
    host.database.write(lambda conn: interfaces.update(conn, nic.id, now=host.now(), **changes))
    if port_id is not None:
        logger.info(
            "Port %s is given back by server %s on host %s",
            port_id,
            server_uuid,
            host.name,
            extra=log_fields(context, server_uuid),
        )


def _find_unrecorded_port(host: AgentHost, server_uuid: str, nic: NetworkRequest) -> str | None:
    """Find a port that was created just before a crash, so that its ID was never recorded."""
    for port in host.ports.ports_of(server_uuid):
        if (port.network_id, port.mac) == (nic.network_id, nic.mac):
            return port.id
    return None


def guest_nic(host: AgentHost, server: Server, nic: NetworkRequest, port: Port, function: Function | None) -> GuestNic:
    """Return the guest's NIC for a bound port.

    Raises ``HypervisorError`` if the host lacks its network or interface.
    """
    vlan = str(port.vif_details.get("vlan") or "")
    trusted = lenient_bool(port.profile.get("trusted"))
    base_nic = GuestNic(nic.mac, nic.vnic_type, vlan=int(vlan) if vlan.isdecimal() else None, trusted=trusted)
    if function is not None:
        base_nic = replace(base_nic, address=function.address, managed=function.managed)
    match nic.vnic_type:
        case VnicType.NORMAL if plug := nic.plug:
            bridge = NetworkInfo(plug.guest_bridge, "bridge")
            return replace(
                base_nic, network=bridge, ovs_port=None if plug.hybrid else port.id, tap=plug.tap, mtu=plug.mtu
            )
        case VnicType.NORMAL if port.vif_type == "ovs":  # bound by an earlier release
            bridge = NetworkInfo(str(port.vif_details.get("bridge_name") or "br-int"), "bridge")
            return replace(base_nic, network=bridge, ovs_port=port.id)
        case VnicType.NORMAL if port.vif_details.get("bridge_name"):
            return replace(base_nic, network=NetworkInfo(str(port.vif_details["bridge_name"]), "bridge"))
        case VnicType.NORMAL if host.neutron is not None:
            # Projects name their Neutron networks, so the name must not select a bridge of the host.
            raise PortBindingFailed(port=port.id, host=host.name, reason="its vif_details name no bridge_name")
        case VnicType.NORMAL if nic.network_id == NETWORK_ID:  # the host's own rules prevent spoofing
            return replace(base_nic, network=_host_network(host, server, nic), tap=tap_name(nic.mac))
        case VnicType.NORMAL:
            network = _host_network(host, server, nic)
            return replace(base_nic, network=network, only_address=addresses.only_address(host, nic, port))
        case VnicType.MACVTAP:
            assert function is not None
            return replace(base_nic, path=_macvtap_interface(host, nic, function.address))
        case VnicType.VDPA:
            assert function is not None
            return replace(base_nic, path=_vdpa_path(host, nic, function.address))
        case VnicType.VIRTIO_FORWARDER:
            socket = port.vif_details.get("vhostuser_socket")
            if not socket:
                raise PortBindingFailed(port=port.id, host=host.name, reason="its vif_details name no vhostuser_socket")
            return replace(base_nic, path=str(socket))
        case _:
            return base_nic


def _pf_mac(host: AgentHost, nic: NetworkRequest, device: PciDevice) -> str | None:
    """Return a PF's own MAC address. It cannot be changed, so the port adopts it."""
    if device.dev_type is not DeviceType.PF:
        return None
    mac = netdev_of(host.files, device.address)[1]
    if mac is None:
        logger.error(
            "The MAC address of PF %s of host %s can't be read: port %s keeps %s",
            device.address,
            host.name,
            nic.port_id,
            nic.mac,
        )
    return mac


def _host_network(host: AgentHost, server: Server, nic: NetworkRequest) -> NetworkInfo:
    known = {network.name: network for network in host.connection.networks()}
    if nic.network not in known:
        raise HypervisorError(
            operation=f"connecting server {server.uuid} to network {nic.network!r}",
            host=host.name,
            reason=f"the host has only {', '.join(sorted(known)) or 'no networks'}",
        )
    return known[nic.network]


def _macvtap_interface(host: AgentHost, nic: NetworkRequest, address: str) -> str:
    name = netdev_of(host.files, address)[0]
    if name is None:
        raise HypervisorError(
            operation=f"connecting port {nic.port_id}",
            host=host.name,
            reason=f"VF {address} has no network interface for macvtap: bind it to its network driver",
        )
    return name


def _vdpa_path(host: AgentHost, nic: NetworkRequest, address: str) -> str:
    documents = [parse_node_device(document) for document in host.connection.node_devices()]
    path = vdpa_devices(documents, host.files).get(address)
    if not path:
        raise HypervisorError(
            operation=f"connecting port {nic.port_id}",
            host=host.name,
            reason=f"{address} has no vDPA character device: load vhost_vdpa, and bind the vDPA device to that driver",
        )
    return path
