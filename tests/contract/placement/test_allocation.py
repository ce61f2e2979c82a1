"""Allocation against a real Placement: the providers that a server gets, and the requests that the scheduler sends."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import Any

import pytest

from jetbridge.db import providers
from jetbridge.model.host_state import VGPU, DeviceInventory, HostState
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.verdict import Selection
from jetbridge.pci.pool import Pool
from jetbridge.pci.request import PciRequest
from jetbridge.placement.client import PlacementClient
from jetbridge.placement.groups import flavor_groups, pci_groups
from jetbridge.placement.records import ProviderRecord
from jetbridge.reasons import Reason
from jetbridge.scheduler.allocation import MAX_HOST_QUERIES, Allocator
from jetbridge.scheduler.placement_reasons import MAX_CARDS_SHOWN
from tests.contract.placement.conftest import RunningPlacement
from tests.contract.placement.providers import create_provider
from tests.unit.scheduler.build import CONTEXT, FLAVOR, new_id, pool, request, spec, state

GPU = "CUSTOM_PCI_10DE_1EB8"
AGGREGATE, OTHER = "11111111-2222-3333-4444-555555555555", "66666666-7777-8888-9999-000000000000"


@dataclass(frozen=True)
class Host:
    """A host in Placement.

    ``root`` has 64 CPUs, each of ``devices`` has a GPU, and ``state`` is the scheduler's view.
    """

    root: ProviderRecord
    devices: tuple[ProviderRecord, ...]
    state: HostState

    def name_of(self, uuid: str) -> str:
        return {each.uuid: each.name for each in (self.root, *self.devices)}[uuid]


def make_host(client: PlacementClient, name: str = "h", devices: int = 2, **facts: Any) -> Host:
    client.ensure_class(GPU)
    root = create_provider(client, name, {"VCPU": 64, "MEMORY_MB": 65536, "DISK_GB": 1000})
    children = tuple(create_provider(client, f"{name}_{number}", {GPU: 1}, root) for number in range(devices))
    pools = tuple(
        replace(pool(address=f"0000:{at + 1:02x}:00.0", **facts), rp_uuid=each.uuid) for at, each in enumerate(children)
    )
    return Host(root, children, host_state(root, pools))


def host_state(root: ProviderRecord, pools: tuple[Pool, ...]) -> HostState:
    return replace(state(root.name, pools=pools), uuid=root.uuid)


def add_traits(client: PlacementClient, provider: ProviderRecord, *names: str) -> None:
    for name in names:
        client.ensure_trait(name)
    generation, traits = client.traits(provider.uuid)
    client.set_traits(provider.uuid, generation, traits | set(names))


def set_aggregates(placement: RunningPlacement, provider: ProviderRecord, *aggregates: str) -> None:
    """Set a provider's aggregates directly, as an operator would."""
    client = placement.client
    generation, _ = client.inventories(provider.uuid)
    body = {"resource_provider_generation": generation, "aggregates": list(aggregates)}
    path = f"/resource_providers/{provider.uuid}/aggregates"
    assert client.transport.request(client.caller, "PUT", path, body=body).status_code == 200
    assert client.aggregates(provider.uuid) == set(aggregates)


def request_spec(*requests: PciRequest, **extra_specs: str) -> RequestSpec:
    """Return a request spec. In the keys of ``extra_specs``, two underscores stand for a colon."""
    specs = {name.replace("__", ":"): value for name, value in extra_specs.items()}
    groups = (*flavor_groups(specs), *pci_groups(requests))
    return spec(*requests, flavor=replace(FLAVOR, extra_specs=specs), groups=groups)


def try_allocate(placement: RunningPlacement, host: Host, wanted: RequestSpec) -> Selection | Reason:
    return Allocator(placement.client, CONTEXT, wanted, packing=False).allocate(host.state)


def allocate(placement: RunningPlacement, host: Host, wanted: RequestSpec) -> dict[str, dict[str, int]]:
    """Place a server and return its allocations by provider name."""
    result = try_allocate(placement, host, wanted)
    assert isinstance(result, Selection), result
    held = placement.client.allocations(wanted.instance_uuid).by_provider
    return {host.name_of(uuid): dict(amounts) for uuid, amounts in held.items()}


def refusal_text(placement: RunningPlacement, host: Host, wanted: RequestSpec) -> str:
    result = try_allocate(placement, host, wanted)
    assert isinstance(result, Reason), result
    assert placement.client.allocations(wanted.instance_uuid).by_provider == {}
    return result.text


def requests_sent(placement: RunningPlacement, host: Host, wanted: RequestSpec) -> list[str]:
    before = len(placement.events)
    allocate(placement, host, wanted)
    return [event.what.partition("?")[0] for event in placement.events[before:-1]]  # the last is the test's own read


SIZES = {"VCPU": 2, "MEMORY_MB": 2048, "DISK_GB": 10}


def test_a_server_without_devices_needs_one_placement_request(placement: RunningPlacement) -> None:
    host = make_host(placement.client)
    wanted = request_spec()
    assert allocate(placement, host, wanted) == {"h": SIZES}
    assert len(requests_sent(placement, host, request_spec())) == 1


@pytest.mark.parametrize("count", [1, 2, 8])
def test_the_number_of_requests_does_not_grow_with_the_devices(placement: RunningPlacement, count: int) -> None:
    host = make_host(placement.client, devices=8)
    wanted = request_spec(request(count))
    what = requests_sent(placement, host, wanted)
    assert what == ["GET /resource_providers", f"PUT /allocations/{wanted.instance_uuid}"]


def test_providers_are_chosen_from_the_database_and_placement_corrects_a_stale_choice(
    placement: RunningPlacement,
) -> None:
    host = make_host(placement.client, devices=2)
    inventories, traits = {GPU: {"total": 1}}, frozenset({"OWNER_NOVA"})
    records = [
        providers.ProviderRecord(each.uuid, 1, "pci", each.name, 1, inventories, traits) for each in host.devices
    ]
    chosen, methods = set(), []
    for _ in host.devices:
        before = len(placement.events)
        allocator = Allocator(placement.client, CONTEXT, request_spec(request(1)), packing=False)
        selection = allocator.allocate(host.state, allocator.plan(host.state, lambda: records))
        chosen.update(*selection.providers.values())
        methods.append(" ".join(event.what.split()[0] for event in placement.events[before:]))
    assert chosen == {device.uuid for device in host.devices}
    assert methods == ["PUT", "PUT GET PUT"]


def test_a_reserved_or_allocated_device_is_not_chosen(placement: RunningPlacement) -> None:
    host = make_host(placement.client, devices=3)
    first, second, third = host.devices
    generation, _ = placement.client.inventories(first.uuid)
    placement.client.set_inventories(first.uuid, generation, {GPU: {"total": 1, "reserved": 1}})
    placement.client.put_allocations(new_id(), {second.uuid: {GPU: 1}}, "p", "u")
    assert allocate(placement, host, request_spec(request())) == {"h": SIZES, third.name: {GPU: 1}}
    assert "no free CUSTOM_PCI_10DE_1EB8" in refusal_text(placement, host, request_spec(request()))


def test_a_refusal_counts_reserved_devices_and_names_the_alias(placement: RunningPlacement) -> None:
    host = make_host(placement.client)
    for device in host.devices:
        generation, _ = placement.client.inventories(device.uuid)
        placement.client.set_inventories(device.uuid, generation, {GPU: {"total": 1, "reserved": 1}})
    result = try_allocate(placement, host, request_spec(request(name="GPU")))
    assert isinstance(result, Reason)
    assert (result.request, result.text) == ("GPU", f"Placement has no free {GPU}: 2 are reserved there")


@pytest.mark.parametrize(("product_id", "known"), [("1eb8", "has no free"), ("101e", "knows no")])
def test_a_refusal_explains_devices_left_out_of_placement_for_their_physical_network(
    placement: RunningPlacement, product_id: str, known: str
) -> None:
    """Every host gives this reason, including those refused by the fleet-wide query."""
    physnet_pool = replace(pool(product_id=product_id), tags={"physical_network": "n1"})
    hosts = [make_host(placement.client, f"h{at}", devices=0) for at in range(MAX_HOST_QUERIES + 1)]
    allocator = Allocator(
        placement.client, CONTEXT, request_spec(request(name="GPU", product_id=product_id)), packing=False
    )
    results = {allocator.allocate(host_state(host.root, (physnet_pool,))) for host in hosts}
    assert {(result.text, result.hint) for result in results if isinstance(result, Reason)} == {
        (
            f"Placement {known} CUSTOM_PCI_10DE_{product_id.upper()}: 1 device of GPU has a physical_network, so that"
            " only ports get it",
            "to let aliases use them, remove physical_network from their line in [pci]device_spec",
        )
    }


def test_an_allocation_is_retried_when_a_provider_has_less_free_than_expected(placement: RunningPlacement) -> None:
    """Our database shows three free functions on the card.

    Placement has two, and reveals that only by refusing three.
    """
    client = placement.client
    client.ensure_class(GPU)
    root = create_provider(client, "h", {"VCPU": 64, "MEMORY_MB": 65536, "DISK_GB": 1000})
    card, other = create_provider(client, "h_card", {GPU: 3}, root), create_provider(client, "h_other", {GPU: 2}, root)
    pools = (
        replace(pool(3, address="0000:01:00.0"), rp_uuid=card.uuid),
        replace(pool(2, address="0000:02:00.0"), rp_uuid=other.uuid),
    )
    host = Host(root, (card, other), host_state(root, pools))
    client.put_allocations(new_id(), {card.uuid: {GPU: 1}}, "p", "u")
    held = allocate(placement, host, request_spec(request(3)))
    assert sum(amounts.get(GPU, 0) for amounts in held.values()) == 3
    assert held.get("h_card", {}).get(GPU, 0) <= 2


def test_group_policy_isolate_uses_different_providers(placement: RunningPlacement) -> None:
    client = placement.client
    client.ensure_class(GPU)
    root = create_provider(client, "h", {"VCPU": 64, "MEMORY_MB": 65536, "DISK_GB": 1000})
    cards = tuple(create_provider(client, f"h_{number}", {GPU: 2}, root) for number in range(2))
    pools = tuple(
        replace(pool(2, address=f"0000:{at + 1:02x}:00.0"), rp_uuid=each.uuid) for at, each in enumerate(cards)
    )
    host = Host(root, cards, host_state(root, pools))
    held = allocate(placement, host, request_spec(request(2), group_policy="isolate"))
    assert held == {"h": SIZES, "h_0": {GPU: 1}, "h_1": {GPU: 1}}
    assert refusal_text(placement, host, request_spec(request(3), group_policy="isolate"))


def test_an_unsuffixed_class_is_split_where_no_provider_has_all_of_it(placement: RunningPlacement) -> None:
    host = make_host(placement.client, devices=3)
    held = allocate(placement, host, request_spec(**{f"resources__{GPU}": "2"}))
    assert sum(amounts.get(GPU, 0) for amounts in held.values()) == 2
    assert "no free 2 CUSTOM_PCI_10DE_1EB8" in refusal_text(placement, host, request_spec(**{f"resources__{GPU}": "2"}))


def test_suffixed_groups_are_matched_jointly(placement: RunningPlacement) -> None:
    host = make_host(placement.client)
    add_traits(placement.client, host.devices[0], "CUSTOM_FAST")
    both = request_spec(
        **{f"resourcesA__{GPU}": "1", f"resourcesB__{GPU}": "1", "traitB__CUSTOM_FAST": "required"},
    )
    assert allocate(placement, host, both) == {"h": SIZES, "h_0": {GPU: 1}, "h_1": {GPU: 1}}
    chosen = {group.requester_id: group for group in both.groups}
    assert set(chosen) == {"A", "B"}


@pytest.mark.parametrize("golden", [0, 1])
def test_a_suffixed_group_leaves_the_provider_that_the_unsuffixed_group_needs(
    placement: RunningPlacement, golden: int
) -> None:
    host = make_host(placement.client)
    add_traits(placement.client, host.devices[golden], "CUSTOM_GOLD")
    both = {f"resources1__{GPU}": "1", f"resources__{GPU}": "1", "trait__CUSTOM_GOLD": "required"}
    assert allocate(placement, host, request_spec(**both)) == {"h": SIZES, "h_0": {GPU: 1}, "h_1": {GPU: 1}}
    assert "no free" in refusal_text(placement, host, request_spec(**both))


@pytest.mark.parametrize("bearer", [0, 1])
def test_an_unsuffixed_trait_may_come_from_any_of_the_groups_providers(
    placement: RunningPlacement, bearer: int
) -> None:
    placement.client.ensure_class("CUSTOM_ZED")
    plain = make_host(placement.client, devices=1)
    host = replace(
        plain, devices=(*plain.devices, create_provider(placement.client, "h_zed", {"CUSTOM_ZED": 1}, plain.root))
    )
    add_traits(placement.client, host.devices[bearer], "CUSTOM_GOLD")
    classes = {f"resources__{GPU}": "1", "resources__CUSTOM_ZED": "1"}
    assert "CUSTOM_RED" in refusal_text(placement, host, request_spec(**classes, trait__CUSTOM_RED="required"))
    gold = request_spec(**classes, trait__CUSTOM_GOLD="required")
    assert allocate(placement, host, gold) == {"h": SIZES, "h_0": {GPU: 1}, "h_zed": {"CUSTOM_ZED": 1}}


def test_traits_that_operators_set_on_hosts_and_devices_are_respected(placement: RunningPlacement) -> None:
    host = make_host(placement.client)
    add_traits(placement.client, host.root, "CUSTOM_RACK")
    add_traits(placement.client, host.devices[1], "CUSTOM_RED")
    assert allocate(placement, host, request_spec(trait__CUSTOM_RACK="required")) == {"h": SIZES}
    assert "which the flavor forbids" in refusal_text(placement, host, request_spec(trait__CUSTOM_RACK="forbidden"))
    red = request_spec(**{f"resources1__{GPU}": "1", "trait1__CUSTOM_RED": "forbidden"})
    assert allocate(placement, host, red) == {"h": SIZES, "h_0": {GPU: 1}}


def test_aggregates_that_operators_set_on_hosts_are_respected(placement: RunningPlacement) -> None:
    host = make_host(placement.client)
    inside, outside = {f"member_of__{AGGREGATE}": "required"}, {f"member_of__{AGGREGATE}": "forbidden"}
    assert f"the host is not in aggregate {AGGREGATE}" in refusal_text(placement, host, request_spec(**inside))
    assert allocate(placement, host, request_spec(**outside)) == {"h": SIZES}
    set_aggregates(placement, host.root, AGGREGATE, OTHER)
    assert allocate(placement, host, request_spec(**inside)) == {"h": SIZES}
    assert "which the flavor forbids" in refusal_text(placement, host, request_spec(**outside))
    # A host's aggregate is also that of its devices.
    devices = {f"resources1__{GPU}": "1", f"member_of1__{AGGREGATE}": "required", f"member_of1__{OTHER}": "required"}
    assert len(allocate(placement, host, request_spec(**devices))) == 2
    both = request_spec(request(), **inside)
    assert len(allocate(placement, host, both)) == 2


def test_aggregates_that_operators_set_on_devices_are_respected(placement: RunningPlacement) -> None:
    host = make_host(placement.client, devices=3)
    set_aggregates(placement, host.devices[1], AGGREGATE)
    wanted = {f"resources1__{GPU}": "1", f"member_of1__{AGGREGATE}": "required"}
    assert allocate(placement, host, request_spec(**wanted)) == {"h": SIZES, "h_1": {GPU: 1}}
    assert f"in aggregate {AGGREGATE}" in refusal_text(placement, host, request_spec(**wanted))
    set_aggregates(placement, host.devices[0], OTHER)
    unwanted = {f"resources1__{GPU}": "1", f"member_of1__{OTHER}": "forbidden"}
    assert allocate(placement, host, request_spec(**unwanted)) == {"h": SIZES, "h_2": {GPU: 1}}
    # Aggregates also apply to the providers of the unsuffixed group.
    unsuffixed = {f"resources__{GPU}": "1", f"member_of__{OTHER}": "forbidden"}
    assert "outside of aggregate" in refusal_text(placement, host, request_spec(**unsuffixed))


def test_after_three_refused_hosts_one_query_covers_the_fleet(placement: RunningPlacement) -> None:
    hosts = [make_host(placement.client, f"h{number}", devices=1) for number in range(6)]
    for host in hosts[:5]:
        placement.client.put_allocations(new_id(), {host.devices[0].uuid: {GPU: 1}}, "p", "u")
    allocator = Allocator(placement.client, CONTEXT, request_spec(request()), packing=False)
    placement.events.clear()
    results = [allocator.allocate(host.state) for host in hosts]
    assert [isinstance(result, Selection) for result in results] == [False] * 5 + [True]
    # Two requests per host (free and reserved devices), and one for the server's own allocations. Then two fleet-wide
    # queries (devices and sizes), none for the hosts that they exclude, and two for the last host.
    assert len(placement.events) == 2 * MAX_HOST_QUERIES + 1 + 2 + 2


def test_the_only_host_in_the_aggregate_is_found(placement: RunningPlacement) -> None:
    hosts = [make_host(placement.client, f"h{number}", devices=1) for number in range(5)]
    set_aggregates(placement, hosts[4].root, AGGREGATE)
    wanted = request_spec(request(), **{f"member_of__{AGGREGATE}": "required"})
    allocator = Allocator(placement.client, CONTEXT, wanted, packing=False)
    results = [allocator.allocate(host.state) for host in hosts]
    assert [isinstance(result, Selection) for result in results] == [False] * 4 + [True]


def test_a_dry_run_records_nothing(placement: RunningPlacement) -> None:
    host, wanted = make_host(placement.client), request_spec(request())
    result = Allocator(placement.client, CONTEXT, wanted, packing=False, write=False).allocate(host.state)
    assert isinstance(result, Selection)
    assert placement.client.allocations(wanted.instance_uuid).by_provider == {}


# --- vGPU cards in refusal messages ---


def make_vgpu_host(placement: RunningPlacement, *totals: int, name: str = "h") -> Host:
    """Create a host with one vGPU card for each VGPU total."""
    root = create_provider(placement.client, name, {"VCPU": 64, "MEMORY_MB": 65536, "DISK_GB": 1000})
    cards = tuple(
        create_provider(placement.client, f"{name}_pci_{number}", {"VGPU": total}, root)
        for number, total in enumerate(totals)
    )
    inventories = tuple(
        DeviceInventory(VGPU, f"pci_{number}", "VGPU", total, total, frozenset({"OWNER_NOVA"}), card.uuid)
        for number, (card, total) in enumerate(zip(cards, totals, strict=True))
    )
    return Host(root, cards, replace(host_state(root, ()), inventories=inventories))


def test_a_vgpu_goes_to_the_fullest_card_that_fits(placement: RunningPlacement) -> None:
    host = make_vgpu_host(placement, 4, 1, 2)
    assert allocate(placement, host, request_spec(resources__VGPU="2")) == {"h": SIZES, "h_pci_2": {"VGPU": 2}}
    assert allocate(placement, host, request_spec(resources1__VGPU="1")) == {"h": SIZES, "h_pci_1": {"VGPU": 1}}


def test_the_cards_that_are_too_small_or_full_are_named(placement: RunningPlacement) -> None:
    host = make_vgpu_host(placement, 4, 2)
    placement.client.put_allocations(new_id(), {host.devices[0].uuid: {"VGPU": 3}}, "p", "u")
    message = ": card pci_0 has 1 of 4 VGPU free, card pci_1 has 2 of 2 VGPU free"
    split = request_spec(resources__VGPU="4")
    assert refusal_text(placement, host, split) == f"Placement has no free 4 VGPU{message}"
    from_one_card = request_spec(resources1__VGPU="3")
    assert refusal_text(placement, host, from_one_card) == f"Placement has no free 3 VGPU{message}"
    isolated = request_spec(resources1__VGPU="2", resources2__VGPU="2", group_policy="isolate")
    assert refusal_text(placement, host, isolated).endswith(f"because of group_policy isolate{message}")
    placement.client.put_allocations(
        new_id(), {each.uuid: {"VGPU": n} for each, n in zip(host.devices, (1, 2), strict=True)}, "p", "u"
    )
    full = ": card pci_0 has 0 of 4 VGPU free, card pci_1 has 0 of 2 VGPU free"
    assert refusal_text(placement, host, request_spec(resources__VGPU="1")) == f"Placement has no free VGPU{full}"


def test_a_refusal_names_each_cards_missing_and_forbidden_traits(placement: RunningPlacement) -> None:
    host = make_vgpu_host(placement, 4, 2)
    add_traits(placement.client, host.devices[0], "CUSTOM_OLD")
    placement.client.ensure_trait("CUSTOM_FAST")
    wanted = request_spec(resources1__VGPU="1", trait1__CUSTOM_FAST="required", trait1__CUSTOM_OLD="forbidden")
    assert refusal_text(placement, host, wanted).endswith(
        ": card pci_0 has 4 of 4 VGPU free and lacks trait CUSTOM_FAST and has trait CUSTOM_OLD,"
        " card pci_1 has 2 of 2 VGPU free and lacks trait CUSTOM_FAST"
    )


def test_capacity_that_an_operator_reserved_on_a_card_is_not_free(placement: RunningPlacement) -> None:
    host = make_vgpu_host(placement, 4)
    generation, _ = placement.client.inventories(host.devices[0].uuid)
    placement.client.set_inventories(host.devices[0].uuid, generation, {"VGPU": {"total": 4, "reserved": 3}})
    assert refusal_text(placement, host, request_spec(resources__VGPU="2")).endswith(
        ": card pci_0 has 1 of 4 VGPU free"
    )


def test_a_refusal_details_a_few_cards_and_counts_the_rest(placement: RunningPlacement) -> None:
    host = make_vgpu_host(placement, *([1] * (MAX_CARDS_SHOWN + 2)))
    placement.events.clear()
    assert refusal_text(placement, host, request_spec(resources1__VGPU="2")).endswith(
        "card pci_3 has 1 of 1 VGPU free, and 2 other cards"
    )
    assert len(placement.events) == 1 + 2 * MAX_CARDS_SHOWN + 2  # the last two read the server's own allocations


def test_a_card_that_placement_does_not_have_any_more_is_left_out(placement: RunningPlacement) -> None:
    host = make_vgpu_host(placement, 4, 2)
    placement.client.delete_provider(host.devices[0].uuid)
    assert refusal_text(placement, host, request_spec(resources__VGPU="3")).endswith(
        " VGPU: card pci_1 has 2 of 2 VGPU free"
    )


def test_card_details_are_fetched_only_for_a_refusal_of_their_class(placement: RunningPlacement) -> None:
    host = make_vgpu_host(placement, 4)
    assert refusal_text(placement, host, request_spec(resources__PGPU="1")) == "Placement has no free PGPU"
    placement.events.clear()
    allocator = Allocator(
        placement.client,
        CONTEXT,
        request_spec(resources1__VGPU="4"),
        packing=False,
    )
    assert isinstance(allocator.allocate(host.state), Selection)
    assert len(placement.events) == 2


def test_a_flavors_own_resources_are_not_served_by_the_accelerator_service(placement: RunningPlacement) -> None:
    host = make_vgpu_host(placement, 1, 4)
    theirs = host.devices[1]
    generation, _ = placement.client.traits(theirs.uuid)
    placement.client.set_traits(theirs.uuid, generation, frozenset({"OWNER_CYBORG"}))
    assert allocate(placement, host, request_spec(resources__VGPU="1")) == {"h": SIZES, "h_pci_0": {"VGPU": 1}}
    for key in ("resources__VGPU", "resources1__VGPU"):
        assert refusal_text(placement, host, request_spec(**{key: "1"})).startswith("Placement has no free VGPU")


def test_the_fleet_wide_query_also_excludes_the_accelerator_services_providers(placement: RunningPlacement) -> None:
    hosts = [make_vgpu_host(placement, 1, name=f"h{number}") for number in range(5)]
    for host in hosts:
        generation, _ = placement.client.traits(host.devices[0].uuid)
        placement.client.set_traits(host.devices[0].uuid, generation, frozenset({"OWNER_CYBORG"}))
    for key in ("resources__VGPU", "resources1__VGPU"):
        allocator = Allocator(placement.client, CONTEXT, request_spec(**{key: "1"}), packing=False)
        assert all(isinstance(allocator.allocate(host.state), Reason) for host in hosts)
        placement.events.clear()
        allocator.allocate(hosts[4].state)
        assert placement.events == []  # cached from the fleet-wide query
