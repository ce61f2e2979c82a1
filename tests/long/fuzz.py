"""Fuzzes the input parsers with seeded random mutations of valid examples."""

from __future__ import annotations

import json
import random
import tempfile
import traceback
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from functools import cache
from itertools import count
from pathlib import Path
from typing import Any

import yaml

from jetbridge.api.compute.extra_specs import check_extra_specs, ineffective_spec_warnings
from jetbridge.api.microversions import MAXIMUM
from jetbridge.config.fleet import load_fleet
from jetbridge.config.overrides import apply_overrides
from jetbridge.config.settings import Settings
from jetbridge.errors import JetbridgeError
from jetbridge.numa.request import guest_topology
from jetbridge.pci.alias import parse_aliases
from jetbridge.pci.device_spec import first_match, parse_device_specs
from jetbridge.pci.flavor import requests_from_flavor
from jetbridge.pci.lint import shadowed_specs, suspicious_keys
from jetbridge.pci.request import requests_from_json, requests_to_json
from jetbridge.pci.sync import synchronise
from jetbridge.placement.groups import MAX_AMOUNT, flavor_groups
from jetbridge.placement.names import is_resource_class, is_trait
from jetbridge.virt.capabilities import host_resources
from jetbridge.virt.hostfacts import SysfsFacts
from jetbridge.virt.nodedev import host_report, parse_node_device
from jetbridge.virt.scan import scan
from jetbridge.virt.simulated import check_fleet_host, open_fleet_host

TOKENS = (
    *(
        '"',
        "'",
        "{",
        "}",
        "[",
        "]",
        ":",
        ",",
        "\\",
        "/",
        "*",
        "?",
        "-",
        "+",
        ".",
        "#",
        "&a ",
        "*a",
        "<",
        ">",
        "&",
        "%",
        "\n",
        "\t",
    ),
    *("\x00", "\ufeff", "é", "٣", "Ⅷ", "\ud7ff", "\u2028", "🚀", " ", ""),
    *("null", "true", "false", "NaN", "-0", "0x10de", "1e999", "99999999999999999999", "3.5", "10de", "*", "^", "!"),
    *("0000:3b:00.0", "3b:00.[0-7]", "ffff:ff:1f.7", "10000:00:00.0", "00:00.8", "(", "[0-", ".*", "\\x", "(?P<a>"),
    *("[" * 20000, "{" * 40, '{"a":' * 20000, "9" * 5000),
)
VALUES: tuple[Any, ...] = (
    *(None, True, False, 0, 1, -1, 2**70, 1.5, float("inf"), "", " ", "x", "*", "0", "-1", "10de", "type-PF", "yes"),
    *([], {}, ["10de"], {"bus": "3b"}, {"bus": 3}, [[]], "\x00", "é", "a" * 70000, "0000:3b:00.0", "1:2", {"": ""}),
)

DEVICE_SPECS = (
    {"vendor_id": "10de", "product_id": "1eb8"},
    {"address": "0000:3b:00.*", "physical_network": "physnet0", "trusted": "true"},
    {"address": {"domain": ".*", "bus": "3[a-f]", "slot": "00", "function": "[0-7]"}},
    {"devname": "eth0", "managed": "no", "live_migratable": "yes"},
    {"product_id": "0x1018", "remote_managed": "false", "resource_class": "GPU", "traits": "CUSTOM_A,CUSTOM_B"},
    {"address": "0000:3b:00.0", "one_time_use": "true"},
)
ALIASES = (
    {"name": "GPU", "vendor_id": "10de", "product_id": "1eb8", "device_type": "type-PCI", "numa_policy": "required"},
    {"name": "VF", "capability_type": "pci", "vendor_id": "15b3", "product_id": "1018", "device_type": "type-VF"},
    {"name": "RC", "resource_class": "CUSTOM_GPU", "traits": "CUSTOM_A", "live_migratable": "no"},
)
FLAVORS: tuple[Mapping[str, str], ...] = (
    {"pci_passthrough:alias": "GPU:1"},
    {"pci_passthrough:alias": "GPU:2, VF:1", "hw:pci_numa_affinity_policy": "preferred"},
    {"pci_passthrough:alias": "VF:4", "hw:numa_nodes": "2", "hw:mem_page_size": "2MB"},
    {
        "hw:numa_nodes": "2",
        "hw:numa_cpus.0": "0-1,^1",
        "hw:numa_cpus.1": "1,2-3",
        "hw:numa_mem.0": "512",
        "hw:numa_mem.1": "512",
    },
    {"hw:cpu_policy": "mixed", "hw:cpu_dedicated_mask": "^0-1", "hw:cpu_thread_policy": "isolate"},
    {"hw:cpu_policy": "dedicated", "hw:emulator_threads_policy": "share", "quota:cpu_shares": "1024"},
)
AGGREGATE = "11111111-2222-3333-4444-555555555555"
GROUPS: tuple[Mapping[str, str], ...] = (
    {"resources:VGPU": "1", "trait:CUSTOM_RACK_7": "forbidden", f"member_of:{AGGREGATE}": "required"},
    {"resources_a:CUSTOM_GPU": "2", "trait_a:HW_GPU_API_VULKAN": "required", "group_policy": "isolate"},
    {"resources1:VGPU": "1", f"member_of1:{AGGREGATE}": "forbidden", "accel:device_profile": "infer"},
)
PROPERTIES: tuple[Mapping[str, str], ...] = (
    {},
    {"hw_numa_nodes": "2"},
    {"hw_cpu_policy": "shared", "hw_mem_page_size": "any"},
)
FLEET = """\
config:
  pci:
    device_spec: [{vendor_id: "10de"}]
    alias: [{name: GPU, vendor_id: "10de", product_id: "1eb8"}]
hosts:
  - name: gpu[01-03]
    vcpus: 8
    memory_mb: 8192
    devices:
      - {address: "0000:3b:00.0", vendor_id: "10de", product_id: "1eb8", numa_node: 0, iommu_group: 5, driver: vfio-pci}
      - {address: "0000:5e:00.0", vendor_id: "15b3", product_id: "1017", pf: {vfs: 2, vf_product_id: "1018"}}
  - name: big
    numa: {cells: 2, cpus_per_cell: 4, memory_mb_per_cell: 4096, sockets: 2}
    config: {pci: {device_spec: [{address: "*:3b:00.*"}]}}
    simulate: {discovery: half, delay: {start_domain: 0.1}, fail: {define_domain: {times: 1, error: "no"}}}
    devices: [{address: "0000:01:00.0", vendor_id: "10de", product_id: "20b0", vpd: {card_serial_number: "1"}}]
"""


@dataclass(frozen=True)
class Finding:
    """An input that caused an unexpected exception, an error without a message, or a wrong result."""

    target: str
    given: object
    error: Exception


class Fuzzer:
    """Feeds inputs to each of ``TARGETS`` in turn. ``accepted`` counts the inputs that each target accepted."""

    def __init__(self, seed: int) -> None:
        self.rng = random.Random(seed)
        self.accepted: dict[str, int] = dict.fromkeys(TARGETS, 0)
        self.findings: list[Finding] = []

    def run(self, inputs: int) -> None:
        with tempfile.TemporaryDirectory() as folder:
            for number in range(inputs):
                name = list(TARGETS)[number % len(TARGETS)]
                make, use = TARGETS[name]
                sample = make(self.rng)
                try:
                    use(sample, Path(folder))
                    self.accepted[name] += 1
                except JetbridgeError as error:
                    if not error.message.strip():
                        self.findings.append(Finding(name, sample, error))
                except Exception as error:  # noqa: BLE001 - unexpected exceptions are the findings
                    self.findings.append(Finding(name, sample, error))


# --- mutations ---


def mutate_text(rng: random.Random, text: str) -> str:
    for _ in range(rng.choice((1, 1, 2, 3, 8))):
        at = rng.randrange(len(text) + 1)
        end = min(len(text), at + rng.choice((0, 1, 1, 2, 5, 20)))
        match rng.randrange(5):
            case 0:
                text = text[:at] + text[end:]
            case 1:
                text = text[:at] + text[at:end] * 2 + text[end:]
            case 2:
                text = text[:at]
            case _:
                text = text[:at] + rng.choice(TOKENS) + text[end:]
    return text


def mutate_value(rng: random.Random, value: Any) -> Any:
    """Return the value with one random mutation, at any depth."""
    if isinstance(value, Mapping) and value and rng.random() < 0.85:
        fields = dict(value)
        key = rng.choice(sorted(fields, key=str))
        match rng.randrange(6):
            case 0:
                del fields[key]
            case 1:
                fields[mutate_text(rng, str(key))] = fields.pop(key)
            case _:
                fields[key] = mutate_value(rng, fields[key])
        return fields
    if isinstance(value, list) and value and rng.random() < 0.85:
        items = list(value)
        at = rng.randrange(len(items))
        items[at] = mutate_value(rng, items[at])
        return items if rng.random() < 0.8 else items * 2
    if isinstance(value, str) and rng.random() < 0.6:
        return mutate_text(rng, value)
    return rng.choice(VALUES)


def _json(rng: random.Random, examples: Iterable[Any]) -> str:
    value = rng.choice(list(examples))
    for _ in range(rng.choice((0, 1, 1, 2, 3))):
        value = mutate_value(rng, value)
    text = json.dumps(value, ensure_ascii=rng.random() < 0.5)
    return mutate_text(rng, text) if rng.random() < 0.4 else text


# --- targets ---


def _device_spec(rng: random.Random) -> list[str]:
    return [_json(rng, DEVICE_SPECS) for _ in range(rng.choice((1, 1, 2, 3)))]


def _use_device_spec(values: list[str], folder: Path) -> None:
    documents, files = sample_host()
    specs = parse_device_specs(values, SysfsFacts(files), report_in_placement=len(values) == 2)
    reports = host_report(documents, files)
    suspicious_keys(specs)
    shadowed_specs(specs, reports)
    shadowed_specs(specs)
    result = synchronise([], reports, specs, 1, str)
    matched = {report["address"] for report in reports if first_match(specs, report) is not None}
    assert {device.address for device in result.created} == matched - set(result.skipped)


def _alias(rng: random.Random) -> tuple[list[str], bool]:
    return [_json(rng, ALIASES) for _ in range(rng.choice((1, 1, 2)))], rng.random() < 0.5


def _use_alias(sample: tuple[list[str], bool], folder: Path) -> None:
    values, in_placement = sample
    for name, alias in parse_aliases(values, pci_in_placement=in_placement).items():
        assert name == name.strip()  # a blank name is accepted as "", which no flavor can request
        assert alias.name == name
        assert alias.properties


def _flavor(rng: random.Random) -> tuple[dict[str, str], dict[str, str]]:
    specs: dict[str, str] = {}
    for _ in range(rng.choice((1, 1, 2))):
        specs |= rng.choice(FLAVORS)
    properties = dict(rng.choice(PROPERTIES))
    for fields in (specs, properties):
        for key in sorted(fields):
            if rng.random() < 0.4:
                fields[key] = mutate_text(rng, fields[key])
            if rng.random() < 0.05:
                fields[mutate_text(rng, key)] = fields.pop(key)
    return specs, properties


def _use_flavor(sample: tuple[dict[str, str], dict[str, str]], folder: Path) -> None:
    specs, properties = sample
    check_extra_specs(specs, MAXIMUM)
    ids = count()
    requests = requests_from_flavor(specs, properties, aliases(), lambda: str(next(ids)))
    assert requests_from_json(json.loads(json.dumps(requests_to_json(requests)))) == requests
    assert all(request.count >= 1 for request in requests)
    guest = guest_topology(4, 1024, specs, properties)
    if guest is not None:
        cpus = [cpu for cell in guest.cells for cpu in cell.cpus | cell.pinned_cpus]
        assert sorted(cpus) == list(range(4)), "each CPU is in one cell"
        assert sum(cell.memory_mb for cell in guest.cells) == 1024


def _groups(rng: random.Random) -> dict[str, str]:
    specs: dict[str, str] = {}
    for _ in range(rng.choice((1, 1, 2))):
        specs |= rng.choice(GROUPS)
    for key in sorted(specs):
        if rng.random() < 0.3:
            specs[key] = mutate_text(rng, specs[key])
        if rng.random() < 0.3:
            specs[mutate_text(rng, key)] = specs.pop(key)
    return specs


def _use_groups(specs: dict[str, str], folder: Path) -> None:
    """Parse the extra specs before validating them, as a boot does: older microversions accept any key and value."""
    for group in flavor_groups(specs):
        assert group.resources or not group.suffixed
        for name, amount in group.resources.items():
            assert is_resource_class(name)
            assert 1 <= amount <= MAX_AMOUNT, "Placement keeps it"
        assert all(is_trait(name) for name in group.required | group.forbidden)
        assert len(group.requester_id) <= 64
    ineffective_spec_warnings(specs)
    check_extra_specs(specs, MAXIMUM)


def _node_devices(rng: random.Random) -> list[str]:
    documents, _ = sample_host()
    found = list(documents)
    for _ in range(rng.choice((1, 1, 2))):
        at = rng.randrange(len(found))
        found[at] = _mutate_xml(rng, found[at])
    if rng.random() < 0.1:
        found.append(rng.choice(found))
    return found


def _mutate_xml(rng: random.Random, text: str) -> str:
    if rng.random() < 0.5:
        return mutate_text(rng, text)
    lines = text.splitlines() or [""]
    at = rng.randrange(len(lines))
    match rng.randrange(4):
        case 0:
            del lines[at]
        case 1:
            lines.insert(at, rng.choice(lines))
        case 2:
            lines[at] = mutate_text(rng, lines[at])
        case _:  # change the numbers
            lines[at] = lines[at].replace("0", rng.choice(("", "-1", "0x", "ffffffff", "9" * 30, "٣")))
    return "\n".join(lines)


def _use_node_devices(documents: list[str], folder: Path) -> None:
    _, files = sample_host()
    reports = host_report(documents, files)
    for text in documents:
        parse_node_device(text)
    specs = parse_device_specs(['{"vendor_id": "*"}'], SysfsFacts(files))
    result = synchronise([], reports, specs, 1, str)
    addresses = [device.address for device in result.created]
    assert len(addresses) == len(set(addresses))
    scan(documents, files)


def _fleet(rng: random.Random) -> str:
    if rng.random() < 0.5:
        return mutate_text(rng, FLEET)
    value = yaml.safe_load(FLEET)
    for _ in range(rng.choice((1, 1, 2, 3))):
        value = mutate_value(rng, value)
    return yaml.safe_dump(value, allow_unicode=True)


def _use_fleet(text: str, folder: Path) -> None:
    path = folder / "fleet.yaml"
    path.write_bytes(text.encode(errors="surrogatepass"))
    fleet = load_fleet(path)
    settings = apply_overrides(Settings(), fleet.config, "fleet")
    parse_aliases(settings.pci_alias)
    for host in fleet.hosts[:2]:
        own = apply_overrides(settings, host.config, "fleet")
        check_fleet_host(host)
        connection, files = open_fleet_host(host, folder / "sim")
        host_resources(connection.capabilities(), own.cpu_dedicated_set, own.cpu_shared_set)
        specs = parse_device_specs(own.pci_device_spec, SysfsFacts(files))
        reports = host_report(connection.node_devices(), files)
        synchronise([], reports, specs, 1, str)


@cache
def sample_host() -> tuple[tuple[str, ...], Any]:
    """Return the node devices and sysfs files of a host with a GPU and an SR-IOV NIC."""
    folder = Path(tempfile.mkdtemp(prefix="jetbridge-fuzz-"))
    path = folder / "fleet.yaml"
    path.write_text(FLEET)
    connection, files = open_fleet_host(load_fleet(path).hosts[0], folder / "sim")
    return tuple(connection.node_devices()), files


@cache
def aliases() -> Any:
    return parse_aliases([json.dumps(alias) for alias in ALIASES[:2]])


TARGETS: dict[str, tuple[Callable[[random.Random], Any], Callable[[Any, Path], None]]] = {
    "device_spec": (_device_spec, _use_device_spec),
    "alias": (_alias, _use_alias),
    "flavor": (_flavor, _use_flavor),
    "groups": (_groups, _use_groups),
    "node devices": (_node_devices, _use_node_devices),
    "fleet": (_fleet, _use_fleet),
}


def summary(fuzzer: Fuzzer, seed: int) -> str:
    """Summarise the findings, with the shortest input for each kind of failure."""
    kinds: dict[tuple[str, str, str], list[Finding]] = {}
    for finding in fuzzer.findings:
        places = traceback.extract_tb(finding.error.__traceback__)
        ours = [f"{place.filename}:{place.lineno}" for place in places if "jetbridge" in place.filename]
        kinds.setdefault((finding.target, type(finding.error).__name__, ours[-1] if ours else ""), []).append(finding)
    lines = [f"{len(fuzzer.findings)} findings, --seed {seed}"]
    for (target, error, place), found in kinds.items():
        shortest = min((repr(finding.given) for finding in found), key=len)
        lines.append(f"{len(found)} x {target}: {error} at {place}: {str(found[0].error)[:300]}\n  {shortest[:2000]}")
    return "\n".join(lines)
