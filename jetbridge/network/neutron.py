"""Networks, ports and security groups in Neutron (https://docs.openstack.org/api-ref/network/v2/)."""

from __future__ import annotations

import logging
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from dataclasses import replace
from typing import Any
from urllib.parse import quote

from jetbridge.config.settings import Settings
from jetbridge.errors import Invalid, NetworkServiceFailed, NotFound, NotSupported, PortBindingFailed, PortInUse
from jetbridge.model.context import RequestContext
from jetbridge.model.networks.network import DEVICE_OWNER, Binding, Network, NewPort, Port, Subnet
from jetbridge.model.networks.security_group import NO_GROUP
from jetbridge.network.neutron_client import NeutronClient, retried, status_of
from jetbridge.pci.port import VnicType, without_binding
from jetbridge.pci.request import NumaPolicy

logger = logging.getLogger(__name__)

IDS_PER_REQUEST = 100
Resource = Mapping[str, Any]


class NeutronPorts:
    """Implements ``Ports``. Neutron decides what a caller sees; the service user reads provider attributes and binds."""

    def __init__(self, settings: Settings) -> None:
        self._client = NeutronClient(settings)
        self.url = self._client.url

    @retried
    def networks(self, context: RequestContext | None = None) -> Sequence[Network]:
        return sorted(map(_network, self._client.list("networks", context)), key=lambda network: network.name)

    @retried
    def network(self, key: str, context: RequestContext | None = None) -> Network:
        client = self._client
        found = (client.list("networks", context, id=key) or client.list("networks", context, name=key)) if key else []
        if not found:
            raise NotFound(noun="Network", key=key)
        if len(found) > 1:
            raise Invalid(f"There are several networks of the name {key!r}: give the id.")
        (caller_view,) = found
        service_view = (
            client.request("GET", f"networks/{caller_view['id']}")["network"]
            if context and context.token
            else caller_view
        )
        if not service_view.keys() & {"provider:network_type", "segments"}:
            client.require_roles()
        if service_view.get("segments") and _network(service_view).physical_network is None:
            raise Invalid(f"No segment of network {service_view['id']} has a physical network: give it one.")
        subnets = client.list("subnets", network_id=caller_view["id"]) if service_view.get("subnets") else []
        # An RBAC rule makes a network shared for some projects only.
        return replace(
            _network(service_view), shared=bool(caller_view.get("shared")), subnets=tuple(map(_subnet, subnets))
        )

    @retried
    def guarantees_bandwidth(self, network: Network) -> bool:
        if network.qos_policy_id is None:
            return False
        rules = self._client.request("GET", f"qos/policies/{network.qos_policy_id}")["policy"]["rules"]
        return any(rule["type"] in ("minimum_bandwidth", "minimum_packet_rate") for rule in rules)

    @retried
    def set_dns_name(self, context: RequestContext | None, port: Port, hostname: str) -> None:
        if port.dns_name != "":
            return
        # Neutron passes the token on to Designate, where the zone is the project's. So the caller tries first, and the
        # service user only if that is refused, as when the token has expired in the queue.
        for caller in (context, None):
            try:
                self._client.request("PUT", f"ports/{port.id}", caller, json={"port": {"dns_name": hostname}})
                return
            except NetworkServiceFailed as error:
                if status_of(error) == 400:  # such as a name in another domain than Neutron's
                    logger.warning("Port %s gets no DNS name: %s", port.id, error)
                    return
                if caller is None or status_of(error) not in (401, 403, 404):
                    raise

    @retried
    def port(self, port_id: str) -> Port:
        return _port(self._port_request("GET", port_id))

    @retried
    def ports_of(self, server_uuid: str) -> Sequence[Port]:
        return [_port(each) for each in self._client.list("ports", device_id=server_uuid)]

    @retried
    def vnic_types(self, host: str) -> Mapping[str, str]:
        found = self._client.list("ports", None, **{"binding:host_id": host})
        return {each["id"]: each["binding:vnic_type"] for each in found if each.get("binding:vnic_type")}

    @retried
    def make(self, new: NewPort, binding: Binding) -> Port:
        identifying_fields = {"network_id": new.network_id, "project_id": new.project_id, "mac_address": new.mac}
        if found := self._client.list("ports", None, device_id=binding.server_uuid, **identifying_fields):
            port = _port(found[0])
            # Neutron stores a port before it binds it, so a request that timed out may have done only the first.
            bound = port.host == binding.host and port.vif_type != "unbound"
            return port if bound else self.bind(port.id, binding)
        fields = {**identifying_fields, **_ownership_fields(binding)}
        if new.fixed_ips:
            fields["fixed_ips"] = [{"ip_address": address} for address in new.fixed_ips]
        if new.security_groups:
            fields["security_groups"] = [group for group in new.security_groups if group != NO_GROUP]
        with _as_binding_failure(f"a new one on network {new.network_id}", binding.host):
            return _port(self._client.request("POST", "ports", json={"port": fields})["port"])

    @retried
    def bind(self, port_id: str, binding: Binding) -> Port:
        with _as_binding_failure(port_id, binding.host):
            found = self._port_request("GET", port_id)
            if found["device_id"] not in (None, "", binding.server_uuid):
                raise PortInUse(port=port_id, server=found["device_id"])
            changes = _ownership_fields(binding) | _profile_change(found, binding.device)
            if binding.mac is not None:
                changes["mac_address"] = binding.mac
            return _port(self._update(found, changes))

    @retried
    def release(
        self, port_id: str, server_uuid: str, *, delete: bool, keep: bool = False, hostname: str | None = None
    ) -> None:
        with suppress(NotFound):
            found = self._port_request("GET", port_id)
            if found["device_id"] != server_uuid:
                return
            if delete:
                self._port_request("DELETE", port_id)
                return
            owner = {} if keep else {"device_id": "", "device_owner": ""}
            if hostname and found.get("dns_name") == hostname.lower():
                owner["dns_name"] = ""
            self._update(found, {**owner, "binding:host_id": None, **_profile_change(found, {})})

    @retried
    def security_groups(self, context: RequestContext, project: str) -> Mapping[str, str]:
        """Return the names, by id, of the groups that the project can use."""
        found = self._client.list("security-groups", context, project_id=project)
        if context.token:
            found += self._client.list("security-groups", context, shared=True)
        return {group["id"]: group["name"] for group in found}

    def groups_of(self, server_uuids: Sequence[str]) -> Mapping[str, Sequence[Resource]]:
        """Return the security groups of the servers' ports, by server."""
        group_ids_by_server: dict[str, set[str]] = {}
        for port in self._list_matching("ports", "device_id", server_uuids):
            group_ids_by_server.setdefault(port["device_id"], set()).update(port.get("security_groups") or ())
        groups = list(
            self._list_matching(
                "security-groups", "id", sorted({each for ids in group_ids_by_server.values() for each in ids})
            )
        )
        return {
            server: [group for group in groups if group["id"] in ids] for server, ids in group_ids_by_server.items()
        }

    def groups_by_port(self, server_uuid: str) -> Mapping[str, Sequence[str] | None]:
        """A Neutron without security groups gives None."""
        ports = self._client.list("ports", device_id=server_uuid)
        return {port["id"]: port.get("security_groups") for port in ports}

    @retried
    def set_security_group(self, server_uuid: str, group: str, *, member: bool) -> bool:
        """Add the group to the server's ports, or remove it. Return whether there was a port to change."""
        ports = self._client.list("ports", device_id=server_uuid)
        ports = [port for port in ports if member or group in port["security_groups"]]
        if unprotected := [port["id"] for port in ports if port.get("port_security_enabled") is False]:
            raise Invalid(f"Port {unprotected[0]} has no port security, so it cannot enforce a security group.")
        for port in ports:
            others = [each for each in port["security_groups"] if each != group]
            self._update(port, {"security_groups": [*others, group] if member else others})
        return bool(ports)

    def _list_matching(self, collection: str, field: str, values: Sequence[str]) -> Iterator[Resource]:
        for start in range(0, len(values), IDS_PER_REQUEST):
            yield from self._client.list(collection, None, **{field: values[start : start + IDS_PER_REQUEST]})

    def _update(self, port: Resource, changes: Resource) -> Resource:
        """Change the port only if it is still as it was read, so that two servers cannot both take it."""
        precondition = {"If-Match": f"revision_number={port['revision_number']}"} if "revision_number" in port else {}
        return self._port_request("PUT", port["id"], json={"port": changes}, headers=precondition)

    def _port_request(self, method: str, port_id: str, **arguments: Any) -> Resource:
        if not port_id.replace("-", "").isalnum():
            raise NotFound(noun="Port", key=port_id)
        try:
            body = self._client.request(method, f"ports/{quote(port_id)}", **arguments)
        except NetworkServiceFailed as error:
            if status_of(error) == 404:
                raise NotFound(noun="Port", key=port_id) from error
            raise
        return dict(body["port"]) if body else {}


@contextmanager
def _as_binding_failure(port: str, host: str) -> Iterator[None]:
    """Report Neutron's refusal of the port, as opposed to a refusal of the service user, as ``PortBindingFailed``."""
    try:
        yield
    except NetworkServiceFailed as error:
        if status_of(error) in (400, 404, 409):
            raise PortBindingFailed(port=port, host=host, reason=error.facts["reason"]) from error
        raise


def _ownership_fields(binding: Binding) -> dict[str, Any]:
    return {"device_id": binding.server_uuid, "device_owner": DEVICE_OWNER, "binding:host_id": binding.host}


def _profile_change(port: Resource, device: Resource) -> dict[str, Any]:
    current = port.get("binding:profile") or {}
    wanted = {**without_binding(current), **device}
    return {} if wanted == current else {"binding:profile": wanted}


def _network(found: Resource) -> Network:
    """Convert a Neutron network. Of several segments, use the first with a physical network."""
    segments = found.get("segments") or [found]
    segment = next((each for each in segments if each.get("provider:physical_network")), segments[0])
    return Network(
        id=found["id"],
        name=found.get("name") or found["id"],
        project_id=found.get("project_id") or "",
        shared=bool(found.get("shared")),
        network_type=segment.get("provider:network_type"),
        physical_network=segment.get("provider:physical_network") or None,
        segmentation_id=segment.get("provider:segmentation_id"),
        description=found.get("description") or "",
        mtu=found.get("mtu") or None,
        port_security=found.get("port_security_enabled", True),
        qos_policy_id=found.get("qos_policy_id"),
    )


def _subnet(found: Resource) -> Subnet:
    return Subnet(
        id=found["id"],
        cidr=found["cidr"],
        gateway=found["gateway_ip"],
        dhcp=found["enable_dhcp"],
        ipv6_mode=found.get("ipv6_address_mode"),
        dns=tuple(found["dns_nameservers"]),
        routes=tuple((route["destination"], route["nexthop"]) for route in found["host_routes"]),
    )


def _port(found: Resource) -> Port:
    kind = found.get("binding:vnic_type") or VnicType.NORMAL.value
    if kind not in {each.value for each in VnicType}:
        raise NotSupported(reason=f"port {found['id']} has the VNIC type {kind}, which no host here serves")
    subnet_ids = {each["ip_address"]: each.get("subnet_id") for each in found["fixed_ips"] if each.get("ip_address")}
    return Port(
        id=found["id"],
        network_id=found["network_id"],
        project_id=found.get("project_id") or "",
        mac=found["mac_address"],
        name=found.get("name") or "",
        vnic_type=VnicType(kind),
        profile=found.get("binding:profile") or {},
        host=found.get("binding:host_id") or None,
        device_id=found["device_id"] or "",
        device_owner=found["device_owner"] or "",
        vif_type=found.get("binding:vif_type") or "unbound",
        vif_details=found.get("binding:vif_details") or {},
        fixed_ips=tuple(subnet_ids),
        numa_policy=NumaPolicy(policy) if (policy := found.get("numa_affinity_policy")) else None,
        device_profile=found.get("device_profile"),
        admin_state_up=found.get("admin_state_up", True),
        qos=bool(found.get("resource_request")),
        reported_status=found.get("status"),
        subnet_ids=subnet_ids,
        dns_name=found.get("dns_name"),
    )
