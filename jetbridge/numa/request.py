"""Builds the requested guest topology from a flavor and an image."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from itertools import zip_longest

from jetbridge.errors import ImageNumaForbidden, InvalidNumaRequest
from jetbridge.numa.cpulist import format_cpu_list, parse_cpu_list
from jetbridge.numa.topology import CpuPolicy, GuestCell, GuestTopology, ThreadPolicy

PAGE_WORDS = ("small", "large", "any")
"""The page requests for which the host chooses the size."""

_UNITS_KIB = {"": 1, "K": 1, "M": 1024, "G": 1024 * 1024}
_PAGE_SIZE = re.compile(r"(?P<number>\d{1,12})\s*(?:(?P<unit>[KMG])(?:I?B)?)?", re.IGNORECASE | re.ASCII)
_NUMBER = re.compile(r"\d{1,12}", re.ASCII)  # longer numbers are typing errors, and int() rejects very long ones
_PER_CELL = re.compile(r"hw[:_]numa_(?:cpus|mem)\.(?P<cell>.*)")

MAX_VCPUS = 4096
"""KVM's limit. It also bounds the stored topology, which lists every vCPU."""


@dataclass(frozen=True)
class FlavorImageSetting:
    """One setting's value in the flavor (``hw:NAME``) and the image (``hw_NAME``). None means unset."""

    name: str
    flavor: str | None
    image: str | None

    @property
    def flavor_field(self) -> str:
        return f"hw:{self.name}"

    @property
    def image_field(self) -> str:
        return f"hw_{self.name}"

    @property
    def value(self) -> str | None:
        return self.image if self.flavor is None else self.flavor

    @property
    def field(self) -> str:
        """The field that ``value`` comes from."""
        return self.image_field if self.flavor is None else self.flavor_field

    def refusal(self, reason: str) -> InvalidNumaRequest:
        return InvalidNumaRequest(field=self.field, value=self.value, reason=reason)

    def image_refusal(self, fix: str) -> ImageNumaForbidden:
        return ImageNumaForbidden(
            image_field=self.image_field,
            image=self.image,
            flavor_field=self.flavor_field,
            flavor="not set" if self.flavor is None else self.flavor,
            fix=fix,
        )

    def agreed(self) -> str | None:
        """Return the value. Raises ``ImageNumaForbidden`` if flavor and image both set it and differ."""
        if self.flavor is not None and self.image is not None and self.flavor != self.image:
            raise self.image_refusal("remove the property from the image, or use a flavor with the same value")
        return self.value


@dataclass(frozen=True)
class _Settings:
    extra_specs: Mapping[str, str]
    image_properties: Mapping[str, str]

    def __getitem__(self, name: str) -> FlavorImageSetting:
        return FlavorImageSetting(
            name, _clean(self.extra_specs.get(f"hw:{name}")), _clean(self.image_properties.get(f"hw_{name}"))
        )


def guest_topology(
    vcpus: int, memory_mb: int, extra_specs: Mapping[str, str], image_properties: Mapping[str, str]
) -> GuestTopology | None:
    """Return the unplaced guest topology, or None if none is requested. ``memory_mb`` is in MiB.

    A topology exists when NUMA nodes, a page size, or the dedicated or mixed CPU policy are asked for. Raises
    ``InvalidNumaRequest`` (400) naming field and value, ``ImageNumaForbidden`` (403) when the image contradicts
    the flavor.
    """
    if vcpus > MAX_VCPUS:
        raise InvalidNumaRequest(field="vcpus", value=vcpus, reason=f"a guest has {MAX_VCPUS} at most")
    settings = _with_pcpu_policy(_Settings(extra_specs, image_properties), vcpus)
    cpu_policy = _cpu_policy(settings["cpu_policy"])
    pins = cpu_policy in (CpuPolicy.DEDICATED, CpuPolicy.MIXED)
    thread_policy = _thread_policy(settings["cpu_thread_policy"], pins)
    isolate, share = _emulator_policy(settings["emulator_threads_policy"], pins)
    dedicated = _dedicated_cpus(settings["cpu_dedicated_mask"], cpu_policy, vcpus)
    page_request = _page_request(settings["mem_page_size"])
    nodes = _node_count(settings["numa_nodes"], vcpus)
    _check_cell_numbers(settings, nodes)
    if nodes is None and page_request is None and not pins:
        return None
    amount = nodes or 1
    cpus = _cpus_per_cell(settings, amount, vcpus)
    memory = _memory_per_cell(settings, amount, memory_mb)
    _check_both_or_neither(settings, amount)
    return GuestTopology(
        cells=tuple(
            GuestCell(
                id=number,
                cpus=cell_cpus - dedicated,
                pinned_cpus=cell_cpus & dedicated,
                memory_mb=cell_memory,
                page_request=page_request,
            )
            for number, (cell_cpus, cell_memory) in enumerate(zip(cpus, memory, strict=True))
        ),
        cpu_policy=cpu_policy,
        thread_policy=thread_policy,
        emulator_isolate=isolate,
        emulator_share=share,
    )


def _with_pcpu_policy(settings: _Settings, vcpus: int) -> _Settings:
    """Translate ``resources:PCPU`` and ``resources:VCPU`` into the equivalent CPU policy and mask."""
    specs = settings.extra_specs
    dedicated, shared = (str(specs.get(f"resources:{name}", "0")) for name in ("PCPU", "VCPU"))
    if dedicated == "0":
        return settings

    def refusal(reason: str) -> InvalidNumaRequest:
        return InvalidNumaRequest(field="resources:PCPU", value=dedicated, reason=reason)

    if not (_NUMBER.fullmatch(dedicated) and _NUMBER.fullmatch(shared)) or int(dedicated) + int(shared) != vcpus:
        raise refusal(f"resources:PCPU and resources:VCPU must add up to the flavor's {vcpus} vCPUs")
    implied = {"hw:cpu_policy": "mixed" if int(shared) else "dedicated"}
    if int(shared):
        # As in Nova, the NUMA nodes take turns to give their first vCPUs to the shared set.
        nodes = _cpus_per_cell(settings, _node_count(settings["numa_nodes"], vcpus) or 1, vcpus)
        in_turn = [cpu for turn in zip_longest(*map(sorted, nodes)) for cpu in turn if cpu is not None]
        implied["hw:cpu_dedicated_mask"] = format_cpu_list(frozenset(in_turn[int(shared) :]))
    for key, value in implied.items():
        if specs.get(key, value) != value:
            raise refusal(f"it implies {key}={value}, but the flavor has {specs[key]}. Remove one of the keys")
    return _Settings({**specs, **implied}, settings.image_properties)


def _clean(value: str | None) -> str | None:
    return None if value is None else str(value).strip()


def _one_of(setting: FlavorImageSetting, value: str, choices: Iterable[str]) -> str:
    """Return ``value`` if it is in ``choices``. Otherwise raise an error that names the flavor or image field."""
    if value in choices:
        return value
    fault = setting if value == setting.value else FlavorImageSetting(setting.name, None, setting.image)
    raise fault.refusal(f"use one of {', '.join(choices)}")


def _cpu_policy(setting: FlavorImageSetting) -> CpuPolicy | None:
    """Return the flavor's policy, or else the image's. The image may not demand more pinning than the flavor."""
    choices = [str(policy) for policy in CpuPolicy]
    flavor, image = (
        None if text is None else CpuPolicy(_one_of(setting, text, choices)) for text in (setting.flavor, setting.image)
    )
    if flavor is CpuPolicy.SHARED and image in (CpuPolicy.MIXED, CpuPolicy.DEDICATED):
        raise setting.image_refusal("use a flavor that doesn't fix the CPU policy, or one that pins")
    if flavor is CpuPolicy.MIXED and image is CpuPolicy.DEDICATED:
        raise setting.image_refusal("use a flavor with hw:cpu_policy=dedicated")
    policy = flavor or image
    if policy is CpuPolicy.MIXED and flavor is None:
        # Only a flavor can set the mask that mixed needs.
        raise setting.refusal("mixed needs hw:cpu_dedicated_mask, which only a flavor can give: set both in the flavor")
    return policy


def _thread_policy(setting: FlavorImageSetting, pins: bool) -> ThreadPolicy | None:
    choices = [str(policy) for policy in ThreadPolicy]
    for text in (setting.flavor, setting.image):
        if text is not None:
            _one_of(setting, text, choices)
    value = setting.value
    if value is None:
        return None
    if not pins:
        raise setting.refusal(
            "a thread policy needs pinned CPUs: set hw:cpu_policy=dedicated (or mixed), or leave it out"
        )
    # A flavor's prefer overrides the image.
    if setting.flavor != ThreadPolicy.PREFER:
        setting.agreed()
    return ThreadPolicy(value)


def _emulator_policy(setting: FlavorImageSetting, pins: bool) -> tuple[bool, bool]:
    """Return the flags (isolate, share)."""
    value = setting.agreed()
    if value is None:
        return False, False
    _one_of(setting, value, ("isolate", "share"))
    if value == "isolate" and not pins:
        raise setting.refusal("isolated emulator threads need pinned CPUs: set hw:cpu_policy=dedicated (or mixed)")
    return value == "isolate", value == "share"


def _dedicated_cpus(setting: FlavorImageSetting, policy: CpuPolicy | None, vcpus: int) -> frozenset[int]:
    everything = frozenset(range(vcpus))
    if setting.flavor is None:
        if policy is CpuPolicy.MIXED:
            raise InvalidNumaRequest(
                field="hw:cpu_policy",
                value="mixed",
                reason="say which guest CPUs are dedicated with hw:cpu_dedicated_mask, for example 2-3",
            )
        return everything if policy is CpuPolicy.DEDICATED else frozenset()
    if policy is not CpuPolicy.MIXED:
        raise setting.refusal("a mask needs hw:cpu_policy=mixed: set it, or remove the mask")
    # A mask of exclusions alone (^0-1) means all CPUs but these.
    text = f"0-{vcpus - 1},{setting.flavor}" if setting.flavor.startswith("^") else setting.flavor
    mask = _cpu_list(setting, text)
    if mask - everything:
        raise setting.refusal(f"the flavor has guest CPUs 0 to {vcpus - 1}")
    if not mask or mask == everything:
        raise setting.refusal(
            "a mixed guest has dedicated and shared CPUs: the mask must name at least one CPU, and not all"
        )
    return mask


def _page_request(setting: FlavorImageSetting) -> str | None:
    """Return one of ``PAGE_WORDS`` or a size in KiB. An image may choose only if the flavor has large or any."""
    flavor = None if setting.flavor is None else _page_size(setting, setting.flavor)
    image = (
        None
        if setting.image is None
        else _page_size(FlavorImageSetting(setting.name, None, setting.image), setting.image)
    )
    if image is None or image == flavor:
        return flavor
    if flavor in ("large", "any"):
        return image
    raise setting.image_refusal(
        "an image may choose a page size only when the flavor has hw:mem_page_size=large or any"
    )


def _page_size(setting: FlavorImageSetting, text: str) -> str:
    if text in PAGE_WORDS:
        return text
    match = _PAGE_SIZE.fullmatch(text)
    if match is None or int(match["number"]) == 0:
        raise setting.refusal("use small, large, any, or a size such as 2048 (KiB), 2MB or 1GB")
    return str(int(match["number"]) * _UNITS_KIB[(match["unit"] or "").upper()])


def _node_count(setting: FlavorImageSetting, vcpus: int) -> int | None:
    value = setting.agreed()
    if value is None:
        return None
    if not _NUMBER.fullmatch(value) or int(value) < 1:
        raise setting.refusal("use a whole number of at least 1")
    if int(value) > vcpus:
        raise setting.refusal(f"the flavor has {vcpus} VCPUs and every node needs at least one")
    return int(value)


def _check_cell_numbers(settings: _Settings, nodes: int | None) -> None:
    for key, value in sorted([*settings.extra_specs.items(), *settings.image_properties.items()]):
        match = _PER_CELL.fullmatch(key)
        if match is None:
            continue
        if nodes is None:
            raise InvalidNumaRequest(field=key, value=value, reason="set hw:numa_nodes as well")
        if match["cell"] not in {str(number) for number in range(nodes)}:
            raise InvalidNumaRequest(field=key, value=value, reason=f"the guest's nodes are numbered 0 to {nodes - 1}")


def _check_both_or_neither(settings: _Settings, nodes: int) -> None:
    both = (settings["numa_cpus.0"], settings["numa_mem.0"])
    present = [setting for setting in both if setting.value is not None]
    missing = [setting for setting in both if setting.value is None]
    if nodes > 1 and present and missing:
        raise present[0].refusal(
            f"give {missing[0].flavor_field.removesuffix('0')}N for every node too, or neither of the two"
        )


def _cpus_per_cell(settings: _Settings, nodes: int, vcpus: int) -> Sequence[frozenset[int]]:
    given = _settings_per_cell(settings, "numa_cpus", nodes)
    if given is None:
        if vcpus % nodes:
            raise settings["numa_nodes"].refusal(
                f"{vcpus} VCPUs can't be divided evenly: give hw:numa_cpus.N and hw:numa_mem.N for every node"
            )
        each = vcpus // nodes
        return [frozenset(range(number * each, (number + 1) * each)) for number in range(nodes)]
    cells: list[frozenset[int]] = []
    assigned: frozenset[int] = frozenset()
    for setting, text in given:
        cpus = _cpu_list(setting, text)
        if not cpus:
            raise setting.refusal("a node needs at least one CPU")
        if cpus - frozenset(range(vcpus)):
            raise setting.refusal(f"the flavor has guest CPUs 0 to {vcpus - 1}")
        if cpus & assigned:
            raise setting.refusal(f"CPU {min(cpus & assigned)} is in another node already")
        assigned |= cpus
        cells.append(cpus)
    if len(assigned) < vcpus:
        left = min(frozenset(range(vcpus)) - assigned)
        raise given[-1][0].refusal(f"CPU {left} is in no node: every one of the flavor's {vcpus} VCPUs needs one")
    return cells


def _memory_per_cell(settings: _Settings, nodes: int, memory_mb: int) -> Sequence[int]:
    given = _settings_per_cell(settings, "numa_mem", nodes)
    if given is None:
        if memory_mb % nodes:
            raise settings["numa_nodes"].refusal(
                f"{memory_mb} MiB can't be divided evenly: give hw:numa_cpus.N and hw:numa_mem.N for every node"
            )
        return [memory_mb // nodes] * nodes
    cells = []
    for setting, text in given:
        if not _NUMBER.fullmatch(text) or int(text) < 1:
            raise setting.refusal("use a whole number of MiB, 1 or more")
        cells.append(int(text))
    if sum(cells) != memory_mb:
        raise given[-1][0].refusal(f"the nodes have {sum(cells)} MiB together, the flavor has {memory_mb}")
    return cells


def _settings_per_cell(settings: _Settings, name: str, nodes: int) -> Sequence[tuple[FlavorImageSetting, str]] | None:
    """Return the setting and its value for every node, or None if no node sets it."""
    asked_for = [settings[f"{name}.{number}"] for number in range(nodes)]
    given = [(setting, text) for setting in asked_for if (text := setting.agreed()) is not None]
    if not given:
        return None
    for setting in asked_for:
        if setting.value is None:
            raise given[0][0].refusal(f"{setting.flavor_field} is missing: give it for every node")
    return given


def _cpu_list(setting: FlavorImageSetting, text: str) -> frozenset[int]:
    try:
        return parse_cpu_list(text)
    except ValueError as error:
        raise setting.refusal(str(error)) from None
