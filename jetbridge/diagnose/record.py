"""Describe a host as a fleet file with its documents, without the values that identify it."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import asdict
from typing import Any

import yaml
from lxml import etree

from jetbridge.config.named_sections import FAMILIES, SHARE
from jetbridge.config.options import SETTINGS
from jetbridge.config.setting import default_of
from jetbridge.config.settings import Settings
from jetbridge.diagnose.probe import Probe
from jetbridge.mdev.values import address_of
from jetbridge.numa.cpulist import parse_cpu_list
from jetbridge.virt.connection import HostFiles
from jetbridge.virt.nodedev import parse_node_device
from jetbridge.virt.simulated.recorded import SYSFS_DOCUMENT, write_sysfs
from jetbridge.virt.xml import parse_xml

FLEET_FILE = "fleet.yaml"

_RECORDED_OPTIONS = re.compile(
    r"\[(filter_scheduler|devices|neutron_tunnel)\].*|\[(pci|accelerator)\](device_spec|alias|nvlink_group|report_in_placement)"
    r"|\[compute\](cpu|packing)_.*|\[DEFAULT\](.*_allocation_ratio|reserved_.*)|\[neutron\]physnets|.*\]ignored_filters"
)
"""The options that are recorded. The others can hold passwords, addresses, or commands that a replay would run."""

_UUID = re.compile(r"[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}", re.IGNORECASE)
_NUMA_SYSFS_DIR = "/sys/devices/system/node"


def record(probe: Probe, settings: Settings) -> dict[str, str]:
    """Return the text of each file by its name. Raises ``ProbeFailed``."""
    hardware = probe.hardware
    documents = list(_without_serials(hardware.documents))
    host: dict[str, Any] = {"name": "recorded", "nodedevs": "."}
    if hardware.capabilities is None and (numa := _numa(hardware.files)):
        host["numa"] = numa
    texts = {
        FLEET_FILE: yaml.safe_dump({"hosts": [host], "config": _config(settings)}, sort_keys=False, width=1000),
        SYSFS_DOCUMENT: write_sysfs(hardware.documents, hardware.files),
        "capabilities.xml": hardware.capabilities or "",
        "domcapabilities.xml": probe.domain_capabilities or "",
        **{f"{parse_node_device(text).name}.xml": text for text in documents},
    }
    replacements = dict(_replacements(documents, hardware.capabilities or ""))
    pattern = re.compile("|".join(map(re.escape, sorted(replacements, key=len, reverse=True))) or "(?!)", re.IGNORECASE)

    def scrub(text: str) -> str:
        return pattern.sub(lambda match: replacements[match[0].lower()], text)

    return {scrub(name): scrub(text) for name, text in texts.items() if text}


def _without_serials(documents: Sequence[str]) -> Iterator[str]:
    """Keep only the devices that matter to passthrough. Equal serials stay equal; other product data is removed."""
    serials: dict[str, str] = {}
    for text in documents:
        node = parse_node_device(text)
        if (
            node.pci
            or node.mdev
            or node.mdev_types
            or node.vdpa is not None
            or (node.net and address_of(node.parent or ""))
        ):
            root = parse_xml(text)
            for fields in root.iterfind(".//capability[@type='vpd']/fields"):
                fields[:] = fields.findall("serial_number")
                for serial in fields:
                    serial.text = serials.setdefault(serial.text or "", f"SERIAL{len(serials) + 1:04d}")
            yield etree.tostring(root, encoding="unicode") + "\n"


def _replacements(documents: Sequence[str], capabilities: str) -> Iterator[tuple[str, str]]:
    """Pair each MAC address and UUID with a substitute, in every spelling that names and paths use."""
    macs = {net.mac.lower() for text in documents if (net := parse_node_device(text).net) and net.mac}
    pairs = [
        (mac, f"02:00:00:{number.to_bytes(3).hex(':')}")
        for number, mac in enumerate(sorted(macs - {"00:00:00:00:00:00"}), start=1)
    ]
    uuids = {uuid.lower() for text in (*documents, capabilities) for uuid in _UUID.findall(text)}
    pairs += [(uuid, f"00000000-0000-4000-8000-{number:012x}") for number, uuid in enumerate(sorted(uuids), start=1)]
    for real, substitute in pairs:
        yield real, substitute
        for separator in ("_", ""):
            yield re.sub("[:-]", separator, real), re.sub("[:-]", separator, substitute)


def _config(settings: Settings) -> dict[str, dict[str, Any]]:
    config: dict[str, dict[str, Any]] = {}
    for setting in SETTINGS:
        if _RECORDED_OPTIONS.fullmatch(setting.label) and (value := setting.value_in(settings)) != default_of(setting):
            config.setdefault(setting.group, {})[setting.name] = value
    for family in (each for each in FAMILIES if each.group != SHARE):  # shares name private folders and projects
        for suffix, section in getattr(settings, family.field).items():
            config[family.prefix + suffix] = {name: value for name, value in asdict(section).items() if value}
    return config


def _numa(files: HostFiles) -> dict[str, int] | None:
    """Approximate the NUMA nodes by copies of the first, for a host without libvirt's capabilities."""
    nodes = [int(name[4:]) for name in files.list_dir(_NUMA_SYSFS_DIR) if re.fullmatch(r"node\d+", name)]
    cpus = (files.read_text(f"{_NUMA_SYSFS_DIR}/node0/cpulist") or "").strip()
    memory = re.search(r"MemTotal:\s*([1-9]\d*)", files.read_text(f"{_NUMA_SYSFS_DIR}/node0/meminfo") or "")
    if not (cpus and memory):
        return None
    return {
        "cells": max(nodes) + 1,
        "cpus_per_cell": len(parse_cpu_list(cpus)),
        "memory_mb_per_cell": int(memory[1]) // 1024,
    }
