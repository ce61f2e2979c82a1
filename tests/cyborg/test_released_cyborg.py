"""Checks the assumptions that the client and the Compute API make about Cyborg against its released package."""

from __future__ import annotations

import uuid

import httpx
import pytest

from jetbridge.accelerator.bindings import RequestedProfile
from jetbridge.accelerator.service import Binding
from jetbridge.db import server_arqs
from jetbridge.errors import AcceleratorRequestBindingFailed, AcceleratorRequestOpFailed, DeviceProfileError
from jetbridge.model.accelerator import ArqState
from tests.cyborg.conftest import Cyborg
from tests.releases import RELEASE

HOST = "gpu1"


def new_id() -> str:
    return str(uuid.uuid4())


@pytest.fixture(scope="session")
def profile(cyborg: Cyborg) -> str:
    """Create a device profile with two groups of one fake FPGA each."""
    groups = [{"resources:FPGA": "1", "trait:CUSTOM_FAKE_DEVICE": "required"}, {"resources:FPGA": "1"}]
    response = httpx.post(f"{cyborg.url}/device_profiles", json=[{"name": "fpgas", "groups": groups}])
    assert response.status_code == 201, response.text
    return "fpgas"


@pytest.fixture
def server(cyborg: Cyborg) -> str:
    if not cyborg.cloud.get("/flavors/small").is_success:
        cyborg.cloud.flavor()
    return cyborg.cloud.booted()


def providers(cyborg: Cyborg) -> dict[str, list[str]]:
    return {f"device_profile_{group}": [cyborg.provider] for group in (0, 1)}


def events(cyborg: Cyborg, server: str) -> list[str | None]:
    with cyborg.cloud.database.read() as conn:
        return [row.event for row in server_arqs.of_server(conn, server)]


def test_a_profile_is_found_by_name(cyborg: Cyborg, profile: str) -> None:
    found = cyborg.client.profile(profile)
    assert found.groups[0] == {"resources:FPGA": "1", "trait:CUSTOM_FAKE_DEVICE": "required"}
    with pytest.raises(DeviceProfileError, match="got nothing"):
        cyborg.client.profile("missing")


def test_requests_are_created_bound_reported_by_event_and_deleted(cyborg: Cyborg, profile: str, server: str) -> None:
    project = new_id()
    created = cyborg.bindings.create(server, 1, project, [RequestedProfile(profile)])
    assert [row.requester_id for row in created] == ["device_profile_0", "device_profile_1"]
    assert {arq.state for arq in cyborg.client.unbound()} == {ArqState.INITIAL}
    cyborg.bindings.bind(server, HOST, providers(cyborg))
    arqs = cyborg.client.of_server(server, only_resolved=True)
    assert [(arq.state, arq.hostname, arq.rp_uuid) for arq in arqs] == [(ArqState.BOUND, HOST, cyborg.provider)] * 2
    assert {arq.attach_type for arq in arqs} == {"TEST_PCI"}  # the fake driver's type, which no guest can use
    assert {"domain", "bus", "device", "function"} <= arqs[0].attach_info.keys()
    assert events(cyborg, server) == ["completed", "completed"]  # by POST /os-server-external-events
    assert cyborg.bindings.drop(server)
    with pytest.raises(AcceleratorRequestOpFailed, match="has none"):
        cyborg.client.of_server(server)
    assert cyborg.client.get(arqs[0].uuid) is None


def test_a_bound_request_is_visible_to_the_servers_project_and_not_to_another(
    cyborg: Cyborg, profile: str, server: str
) -> None:
    project = new_id()
    cyborg.bindings.create(server, 1, project, [RequestedProfile(profile)])
    cyborg.bindings.bind(server, HOST, providers(cyborg))

    def visible_to(by: str) -> set[str]:
        headers = {"X-Test-Project": by, "X-Test-Roles": "member,reader"}
        return {arq["uuid"] for arq in httpx.get(f"{cyborg.url}/accelerator_requests", headers=headers).json()["arqs"]}

    own = {arq.uuid for arq in cyborg.client.of_server(server)}
    if RELEASE == "2024.1":  # Cyborg 12 shows every request to every project
        assert own <= visible_to(project) == visible_to(new_id())
    else:
        assert (visible_to(project), visible_to(new_id())) == (own, set())
    assert cyborg.bindings.drop(server)


def test_a_binding_that_is_refused_leaves_nothing(cyborg: Cyborg, profile: str, server: str) -> None:
    cyborg.bindings.create(server, 1, new_id(), [RequestedProfile(profile)])
    with pytest.raises(AcceleratorRequestBindingFailed, match="invalid response"):
        cyborg.bindings.bind(server, HOST, {f"device_profile_{group}": [new_id()] for group in (0, 1)})
    assert cyborg.bindings.drop(server)
    assert cyborg.client.unbound() == ()


def test_all_of_a_servers_requests_are_bound_at_once(cyborg: Cyborg, profile: str, server: str) -> None:
    """Cyborg refuses a second bind call for the same server, so the client must bind in one call."""
    cyborg.bindings.create(server, 1, new_id(), [RequestedProfile(profile)])
    cyborg.bindings.bind(server, HOST, providers(cyborg))
    late = cyborg.client.create(profile)
    with pytest.raises(AcceleratorRequestBindingFailed, match="already has accelerator requests"):
        cyborg.client.bind({arq.uuid: Binding(HOST, cyborg.provider, server) for arq in late})
    assert cyborg.bindings.drop(server)
    cyborg.client.delete([arq.uuid for arq in late])
    assert cyborg.client.unbound() == ()
