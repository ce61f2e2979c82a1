"""The embedded port service and Neutron bind and release ports in the same way."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

import pytest

from jetbridge.config.settings import Settings
from jetbridge.errors import (
    InvalidConfiguration,
    JetbridgeError,
    NetworkServiceFailed,
    NotFound,
    NotSupported,
    PortBindingFailed,
    PortInUse,
)
from jetbridge.model.context import ADMIN_ID, RequestContext
from jetbridge.model.networks.network import Binding, Network, NewPort, Port
from jetbridge.network.embedded import EmbeddedPorts
from jetbridge.network.neutron import NeutronPorts
from jetbridge.network.nics import NicRequest, choose
from jetbridge.network.ports import Ports
from jetbridge.pci.port import VnicType
from jetbridge.pci.request import NumaPolicy
from tests.connections import connected
from tests.schema import new_database
from tests.servers.neutron import Neutron, neutron

CONTEXT = RequestContext(ADMIN_ID, ADMIN_ID, frozenset({"admin"}), "req-1")
VF = {"pci_slot": "0000:a1:00.2", "pci_vendor_info": "15b3:101e", "physical_network": "n1", "capabilities": ["rx"]}


@dataclass(frozen=True)
class Backend:
    ports: Ports
    network_id: str
    service: Neutron | EmbeddedPorts

    def port(self, kind: VnicType = VnicType.DIRECT, **more: Any) -> str:
        if isinstance(self.service, EmbeddedPorts):
            created = self.service.create_port(
                Port(f"port-{len(self.service.ports())}", self.network_id, "p1", "", vnic_type=kind, **more)
            )
            return created.id
        given = {"binding:vnic_type": kind.value, "binding:profile": dict(more.pop("profile", {})), **more}
        return str(self.service.port(self.network_id, **given)["id"])


@pytest.fixture(params=["embedded", "neutron"])
def backend(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[Backend]:
    if request.param == "neutron":
        with neutron() as (service, url):
            provider = {
                "provider:network_type": "vlan",
                "provider:physical_network": "n1",
                "provider:segmentation_id": 42,
            }
            network = service.network("data", **provider)
            yield Backend(NeutronPorts(connected(neutron={"endpoint_override": url})), network, service)
        return
    database = new_database(tmp_path / "jetbridge.sqlite3")
    embedded = EmbeddedPorts(database)
    created = embedded.create_network(Network("", "data", "p1", True, "vlan", "n1", 42))
    yield Backend(embedded, created.id, embedded)
    database.close()


def test_networks_are_found_by_id_and_name(backend: Backend) -> None:
    (network,) = backend.ports.networks()
    assert backend.ports.network(backend.network_id) == backend.ports.network("data") == network
    assert (network.physical_network, network.vlan, network.shared) == ("n1", 42, True)
    with pytest.raises(NotFound):
        backend.ports.network("other")


def test_a_port_is_bound_once_and_a_release_removes_only_the_binding_keys(backend: Backend) -> None:
    port_id = backend.port(profile={"trusted": "true"})
    before = backend.ports.port(port_id)
    bound = backend.ports.bind(port_id, Binding("s1", "h1", VF))
    assert backend.ports.bind(port_id, Binding("s1", "h1", VF)) == bound == backend.ports.port(port_id)
    assert bound.profile == {"trusted": "true", **VF}
    assert (bound.host, bound.device_id, bound.device_owner) == ("h1", "s1", "compute:nova")
    assert (bound.vif_type, bound.vif_details["vlan"]) == ("hw_veb", "42")
    assert [port.id for port in backend.ports.ports_of("s1")] == [port_id]
    with pytest.raises(PortInUse, match="s1"):
        backend.ports.bind(port_id, Binding("s2", "h1", VF))
    backend.ports.release(port_id, "s2", delete=True)  # a stale release by another server
    assert backend.ports.port(port_id) == bound
    for _ in range(2):
        backend.ports.release(port_id, "s1", delete=False)
    assert backend.ports.port(port_id) == replace(before, profile={"trusted": "true", "capabilities": ["rx"]})


def test_rebinding_a_port_drops_the_previous_devices_profile(backend: Backend) -> None:
    """This happens when a build is rescheduled while its first host is unreachable."""
    port_id = backend.port(profile={"trusted": "true"})
    backend.ports.bind(port_id, Binding("s1", "h1", {**VF, "vf_num": 1, "pf_mac_address": "0c:42:a1:6e:20:10"}))
    fewer = {"pci_slot": "0000:c1:00.2", "pci_vendor_info": "15b3:101e", "physical_network": "n1"}
    bound = backend.ports.bind(port_id, Binding("s1", "h2", fewer))
    assert bound.profile == {"trusted": "true", "capabilities": ["rx"], **fewer}
    assert bound.host == "h2"


def test_a_port_has_its_own_numa_policy(backend: Backend) -> None:
    policy = NumaPolicy.REQUIRED
    named = (
        {"numa_policy": policy}
        if isinstance(backend.service, EmbeddedPorts)
        else {"numa_affinity_policy": policy.value}
    )
    assert backend.ports.port(backend.port(**named)).numa_policy is NumaPolicy.REQUIRED
    assert backend.ports.port(backend.port()).numa_policy is None


def test_a_port_takes_over_the_mac_address_of_a_whole_card(backend: Backend) -> None:
    port_id = backend.port(VnicType.DIRECT_PHYSICAL)
    bound = backend.ports.bind(port_id, Binding("s1", "h1", VF, mac="0c:42:a1:00:00:01"))
    assert backend.ports.port(port_id).mac == bound.mac == "0c:42:a1:00:00:01"


def test_creating_a_servers_port_is_idempotent(backend: Backend) -> None:
    new = NewPort(backend.network_id, "p1", "fa:16:3e:00:01:01", ("10.0.0.9",))
    created = backend.ports.make(new, Binding("s1", "h1"))
    assert backend.ports.make(new, Binding("s1", "h1")) == created
    assert (created.mac, created.fixed_ips, created.project_id, created.vnic_type) == (
        new.mac,
        new.fixed_ips,
        "p1",
        VnicType.NORMAL,
    )
    for _ in range(2):
        backend.ports.release(created.id, "s1", delete=True)
    assert list(backend.ports.ports_of("s1")) == []
    with pytest.raises(NotFound):
        backend.ports.port(created.id)
    with pytest.raises(NotFound):
        backend.ports.bind(created.id, Binding("s1", "h1"))


def test_an_accelerator_port_keeps_its_device_profile_and_drops_its_request_on_release(backend: Backend) -> None:
    port_id = backend.port(VnicType.ACCELERATOR_DIRECT, device_profile="nic")
    before = backend.ports.port(port_id)
    assert (before.vnic_type, before.device_profile) == (VnicType.ACCELERATOR_DIRECT, "nic")
    given = {"physical_network": "n1", "pci_slot": "0000:3b:0.1", "arq_uuid": "a1"}
    bound = backend.ports.bind(port_id, Binding("s1", "h1", given))
    assert (bound.profile, bound.vif_details["vlan"]) == (given, "42")
    backend.ports.release(port_id, "s1", delete=False)
    assert backend.ports.port(port_id) == before


# --- external Neutron only ---


@pytest.fixture
def external_neutron() -> Iterator[tuple[Neutron, NeutronPorts]]:
    with neutron() as (service, url):
        yield service, NeutronPorts(connected(neutron={"endpoint_override": url}))


def test_the_first_segment_with_a_physical_network_counts(external_neutron: tuple[Neutron, NeutronPorts]) -> None:
    service, ports = external_neutron
    tunnel = {"provider:network_type": "geneve", "provider:physical_network": None, "provider:segmentation_id": 7}
    vlan = {"provider:network_type": "vlan", "provider:physical_network": "n2", "provider:segmentation_id": 8}
    network = ports.network(service.network("many", segments=[tunnel, vlan]))
    assert (network.physical_network, network.vlan) == ("n2", 8)


def test_a_vnic_type_that_no_host_serves_is_refused(external_neutron: tuple[Neutron, NeutronPorts]) -> None:
    service, ports = external_neutron
    port = service.port(service.network("n"), **{"binding:vnic_type": "baremetal"})
    with pytest.raises(NotSupported, match="baremetal"):
        ports.port(port["id"])


def test_of_two_servers_that_want_a_port_one_gets_it(external_neutron: tuple[Neutron, NeutronPorts]) -> None:
    service, ports = external_neutron
    port = service.port(service.network("n"), **{"binding:vnic_type": "direct"})
    service.taken_after_read[port["id"]] = "s2"
    with pytest.raises(PortInUse, match="s2"):
        ports.bind(port["id"], Binding("s1", "h1", VF))
    assert (port["device_id"], port["binding:profile"]) == ("s2", {})


@pytest.mark.parametrize(
    ("status", "error"), [(401, NetworkServiceFailed), (403, NetworkServiceFailed), (409, PortBindingFailed)]
)
def test_an_auth_error_is_a_service_failure_and_a_conflict_is_a_binding_failure(
    external_neutron: tuple[Neutron, NeutronPorts], status: int, error: type[JetbridgeError]
) -> None:
    """An authentication error would recur on any other host."""
    service, ports = external_neutron
    port = service.port(service.network("n"), **{"binding:vnic_type": "direct"})
    ports.port(port["id"])
    service.refusing = status
    with pytest.raises(error, match="injected refusal"):
        ports.bind(port["id"], Binding("s1", "h1", VF))


def test_a_port_that_asks_for_bandwidth_is_refused(external_neutron: tuple[Neutron, NeutronPorts]) -> None:
    service, ports = external_neutron
    port = service.port(service.network("n"), resource_request={"resources": {"NET_BW_EGR_KILOBIT_PER_SEC": 1000}})
    with pytest.raises(NotSupported, match=f"port {port['id']} asks for bandwidth"):
        choose(ports, CONTEXT, [NicRequest(port=port["id"])])


def test_a_service_that_does_not_answer_is_named() -> None:
    ports = NeutronPorts(connected(Settings(neutron_timeout=1), neutron={"endpoint_override": "http://127.0.0.1:9"}))
    with pytest.raises(NetworkServiceFailed, match=r"http://127.0.0.1:9 failed: .*\[neutron\]"):
        ports.port("x")


def test_incomplete_auth_options_fail_at_startup() -> None:
    with pytest.raises(InvalidConfiguration, match=r"\[neutron\]auth_type = password needs username and password"):
        NeutronPorts(connected(neutron={"auth_type": "password", "auth_url": "http://k", "project_name": "service"}))


def test_a_revision_conflict_or_a_lost_response_is_retried_without_a_second_port(external_neutron):
    service, ports = external_neutron
    network = service.network("n")
    port = service.port(network)
    service.taken_after_read[port["id"]] = ""
    assert ports.bind(port["id"], Binding("s1", "h1")).device_id == "s1"
    service.lost_responses.add("POST")
    created = ports.make(NewPort(network, "p1", "fa:16:3e:00:01:01"), Binding("s2", "h1"))
    assert (list(service.ports), service.lost_responses) == ([port["id"], created.id], set())


def test_a_port_that_neutron_stored_but_has_not_bound_yet_is_bound_by_the_retry(external_neutron):
    service, ports = external_neutron
    new, binding = NewPort(service.network("n"), "p1", "fa:16:3e:00:01:01"), Binding("s1", "h1")
    first = ports.make(new, binding)
    service.ports[first.id]["binding:vif_type"] = "unbound"
    again = ports.make(new, binding)
    assert (again.id, again.vif_type) == (first.id, "ovs")
