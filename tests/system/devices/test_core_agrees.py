"""``jetbridge.core`` and the running service get the same random hosts and flavors. They must decide alike."""

import random
from collections import Counter
from dataclasses import dataclass

import pytest
from lxml import etree

from jetbridge.core import Flavor, Host, Refusal, describe_host

pytestmark = pytest.mark.all_in_one

T4 = {"vendor_id": "10de", "product_id": "1eb8", "class": "0x030200"}
RTX = {"vendor_id": "10de", "product_id": "2684", "class": "0x030000"}
AUDIO = {"vendor_id": "10de", "product_id": "22ba", "class": "0x040300", "driver": "snd_hda_intel"}
NIC = {"vendor_id": "15b3", "product_id": "101d", "class": "0x020000"}
USB = {"vendor_id": "1b21", "product_id": "2142", "class": "0x0c0330", "driver": "xhci_hcd"}
VGPU_CARD = {"vendor_id": "10de", "product_id": "2235", "class": "0x030200", "driver": "nvidia"}
ALIASES = [
    {"name": "T4", "vendor_id": "10de", "product_id": "1eb8"},
    {"name": "RTX", "vendor_id": "10de", "product_id": "2684"},
    {"name": "ANY", "vendor_id": "10de", "product_id": "1eb8"},
    {"name": "ANY", "vendor_id": "10de", "product_id": "2684"},
    {"name": "PF", "vendor_id": "15b3", "product_id": "101d", "device_type": "type-PF"},
    {"name": "VF", "vendor_id": "15b3", "product_id": "101e", "device_type": "type-VF"},
]
ROUNDS = 4


def random_card(rng, slot):
    """Return the functions of one card."""
    gpu = f"{slot}.0"
    vfs = {"vfs": rng.randint(1, 3), "vf_product_id": "101e"}
    mdevs = {"nvidia-566": {"available": rng.randint(1, 3)}}
    cards = [
        (5, [{**T4, "address": gpu}]),
        (3, [{**RTX, "address": gpu}, {**AUDIO, "address": f"{slot}.1"}]),
        (2, [{**NIC, "address": gpu, "pf": vfs}]),
        (1, [{**USB, "address": gpu}]),
        (1, [{**VGPU_CARD, "address": gpu, "mdev_types": mdevs}]),
        (1, [{**VGPU_CARD, "address": gpu, "pf": {"vfs": 2}, "vgpu_types": {"566": "A40-24Q"}}]),
    ]
    return rng.choices([card for _, card in cards], [weight for weight, _ in cards])[0]


def random_host(rng, name):
    nodes, devices, group, node = rng.choice((1, 2, 2, 4)), [], 0, 0
    for number in range(rng.randint(3, 7)):
        if number == 0 or rng.random() < 0.65:  # otherwise the card shares the last one's group
            group, node = group + 1, rng.choice([*range(nodes), *range(nodes), None])
        card = random_card(rng, f"0000:{0x10 * (number + 1):02x}:00")
        devices += [{**function, "iommu_group": group, "numa_node": node} for function in card]
    lines = [{"vendor_id": "10de", "product_id": each} for each in ("1eb8", "2684", "22ba") if rng.random() < 0.93]
    lines += [{"vendor_id": "15b3", "product_id": each} for each in ("101d", "101e") if rng.random() < 0.85]
    return {
        "name": name,
        "numa": {"cells": nodes, "cpus_per_cell": 8, "threads_per_core": 2, "memory_mb_per_cell": 8192},
        "devices": devices,
        "config": {"pci": {"device_spec": lines}, "devices": {"enabled_mdev_types": ["nvidia-566"]}},
    }


def random_flavor(rng):
    specs = {}
    names = rng.choices(["T4", "RTX", "ANY", "PF", "VF"], [3, 2, 5, 1, 2], k=rng.choice((0, 1, 1, 1, 1, 2)))
    if names:
        specs["pci_passthrough:alias"] = ",".join(f"{name}:{rng.choice((1, 1, 1, 2))}" for name in names)
    if not names or rng.random() < 0.1:
        specs["resources:VGPU"] = rng.choice("112")
    if rng.random() < 0.5:
        specs["hw:numa_nodes"] = rng.choice("1112")
        specs["hw:cpu_policy"] = rng.choice(("shared", "dedicated"))
        specs["hw:pci_numa_affinity_policy"] = rng.choice(("required", "preferred", "legacy", "socket"))
    return Flavor(rng.choice((2, 4)), rng.choice((1024, 2048, 4096)), specs)


def hostdevs(elements):
    """Describe each element, apart from its address in the guest. A mediated device's UUID is random."""
    return sorted(
        (each.get("type"), each.get("managed"), *sorted(each.find("source/address").attrib.items()))
        if each.get("type") == "pci"
        else (each.get("type"), each.get("managed"), ("model", each.get("model")))
        for each in elements
    )


def of_library(fit):
    parents = sorted(each.address for each in fit.devices if each.device_type == "vgpu")
    elements = hostdevs(etree.fromstring(each.hostdev) for each in fit.devices)
    return elements, parents, list(fit.numa_nodes), dict(fit.pinned_cpus)


def of_service(cloud, host, server, flavor):
    (domain,) = (each for each in cloud.domains(host).values() if each["uuid"] == server)
    root = etree.fromstring(domain["xml"])
    parents = cloud.sql("SELECT parent FROM vgpus WHERE instance_uuid = :server", server=server)
    pins = root.findall("cputune/vcpupin") if flavor.extra_specs.get("hw:cpu_policy") == "dedicated" else ()
    return (
        hostdevs(root.findall("devices/hostdev")),
        sorted("{}:{}:{}.{}".format(*parent.split("_")[1:]) for (parent,) in parents),
        [int(each.get("nodeset")) for each in root.findall("numatune/memnode")],
        {int(each.get("vcpu")): int(each.get("cpuset")) for each in pins},
    )


@dataclass
class Twin:
    """One host in the library, with the description that the service got too."""

    description: dict
    host: Host

    def check_groups(self):
        groups = {each["address"]: each["iommu_group"] for each in self.description["devices"]}
        owners = Counter(
            group
            for fit in self.host.claims.values()
            for group in {groups.get(each.address) for each in fit.devices if each.device_type != "vgpu"} - {None}
        )
        assert max(owners.values(), default=1) == 1, self.description


def free_some(rng, cloud, twins):
    leaving = [(twin, rng.choice(list(twin.host.claims))) for twin in twins if twin.host.claims and rng.random() < 0.3]
    for twin, server in leaving:
        twin.host.free(server)
        cloud.delete(server)
    for _, server in leaving:
        cloud.wait_gone(server)
    assert cloud.wait_for_reports(60)


def compare(launch, seed, host_count):
    rng = random.Random(seed)
    descriptions = [random_host(rng, f"h{number}") for number in range(host_count)]
    cloud = launch({"hosts": descriptions, "config": {"pci": {"alias": ALIASES}}})
    cloud.wait_hosts_reported()
    twins = []
    for each in descriptions:
        config = {**each["config"], "pci": {**each["config"]["pci"], "alias": ALIASES}}
        twins.append(Twin(each, describe_host(**{**each, "config": config})))
    outcomes = Counter()
    for number in range(ROUNDS):
        requests = []
        for twin in twins:
            flavor, name = random_flavor(rng), twin.host.name
            flavor_id = cloud.flavor(f"{name}-{number}", flavor.extra_specs, vcpus=flavor.vcpus, ram=flavor.memory_mb)
            requests.append((twin, flavor, cloud.boot(flavor_id, availability_zone=f"nova:{name}")))
        for twin, flavor, server in requests:
            shown, fit = cloud.wait(server, "ACTIVE", "ERROR"), twin.host.fit(flavor)
            context = (twin.description, twin.host.claims, flavor, fit, shown.get("fault"))
            assert (shown["status"] == "ERROR") == isinstance(fit, Refusal), context
            outcomes[shown["status"]] += 1
            if shown["status"] == "ACTIVE":
                claimed = twin.host.claim(server, flavor)
                assert of_library(claimed) == of_library(fit)
                assert of_library(claimed) == of_service(cloud, twin.host.name, server, flavor), context
                twin.check_groups()
        free_some(rng, cloud, twins)
    assert min(outcomes["ACTIVE"], outcomes["ERROR"]) > host_count // 2, outcomes


def test_the_library_and_the_service_choose_the_same_devices_or_both_refuse(launch):
    compare(launch, seed=0, host_count=10)


@pytest.mark.long_only
@pytest.mark.parametrize("seed", range(1, 41))
def test_they_agree_on_2000_hosts(launch, seed):
    compare(launch, seed, host_count=50)
