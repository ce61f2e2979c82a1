"""Find valid configuration values that probably do not do what the operator intended."""

from __future__ import annotations

import json
import re
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from functools import cache
from typing import Any

from jetbridge.config import options
from jetbridge.config.ini import Entry
from jetbridge.diagnose.machine import AliasLine, Machine
from jetbridge.findings import ERROR, INFO, WARNING, Severity
from jetbridge.pci import address
from jetbridge.pci.address import ANY, GlobPattern, RegexPattern
from jetbridge.pci.device_spec import DeviceSpec
from jetbridge.placement.names import CUSTOM, is_resource_class, is_trait, resource_class_name, trait_names
from jetbridge.reasons import some

Quirk = tuple[str, Severity, str, str]
"""Code, severity, cause and fix."""

_MAXIMA = (address.MAX_DOMAIN, address.MAX_BUS, address.MAX_SLOT, address.MAX_FUNCTION)


def check_quirks(machine: Machine) -> None:
    def report(location: str, *quirks: Quirk) -> None:
        for code, severity, cause, fix in quirks:
            machine.report(code, severity, location, cause, fix)

    for (group, name), entries in machine.entries.items():
        setting = options.lookup(group, name)
        for entry in entries:
            report(entry.location, *_spelling_quirks(entry, machine.nova))
            report(
                entry.location, *(_repeated_keys(entry) if setting and setting.multi else _overridden(entry, entries))
            )
    for line in machine.lines:
        written = json.loads(line.spec.text)
        report(
            line.location,
            *_id_quirks(line.spec, written),
            *_address_quirks(line.spec, written),
            *_tag_quirks(written, machine.nova),
        )
        if machine.settings.pci_report_in_placement:
            report(line.location, *_placement_name_quirks(line.spec.tags))
    for alias in machine.alias_lines:
        report(alias.location, *_alias_quirks(alias, machine.nova), *_placement_name_quirks(alias.fields))


def _spelling_quirks(entry: Entry, nova: bool) -> Iterator[Quirk]:
    section, name = entry.spelling
    if nova and (name != entry.name or section != entry.section == "DEFAULT"):
        yield "config.spelling", ERROR, f"Nova ignores [{section}]{name}", f"write {entry.label}"
    if nova and entry.name == "device_addresses" and re.search("[A-F]", entry.value):
        cause = f"Nova compares {entry.label} as text, so an upper-case address matches no card"
        yield "config.spelling", ERROR, cause, f"write {entry.value.lower()}"


def _overridden(entry: Entry, entries: Sequence[Entry]) -> Iterator[Quirk]:
    last = [other for other in entries if other.path == entry.path][-1]
    if last.value != entry.value:
        cause = f"{entry.label} has no effect: line {last.line} replaces it"
        yield "config.overridden", WARNING, cause, "keep one line; separate the items of a list with commas"


def _repeated_keys(entry: Entry) -> Iterator[Quirk]:
    objects: list[list[tuple[str, Any]]] = []
    with suppress(ValueError, RecursionError):  # reported by the parser
        json.loads(entry.value, object_pairs_hook=objects.append)
    for pairs in objects:
        for key, count in Counter(key for key, _ in pairs).items():
            if count > 1:
                cause = f"{entry.label} repeats the key {key!r}, and only the last value counts"
                yield "config.overridden", WARNING, cause, "write one line for each value"


def _id_quirks(spec: DeviceSpec, written: Mapping[str, Any]) -> Iterator[Quirk]:
    for key, parsed in (("vendor_id", spec.vendor_id), ("product_id", spec.product_id)):
        if not re.fullmatch(r"\*|(0x)?[0-9a-f]{4}", written.get(key, ANY).strip().lower()):
            cause = f"{key} {written[key]!r} is read as {parsed}"
            yield "spec.id", WARNING, cause, "write the four hexadecimal digits that `lspci -nn` shows"


def _address_quirks(spec: DeviceSpec, written: Mapping[str, Any]) -> Iterator[Quirk]:
    pattern, text = spec.address, written.get("address")
    if pattern in (GlobPattern(), RegexPattern()) and spec.vendor_id == spec.product_id == ANY:
        cause = f"{spec.text} selects every PCI function of the host, including its disks and network cards"
        yield "spec.matches-all", WARNING, cause, "add vendor_id and product_id, or an address"
    elif isinstance(pattern, RegexPattern):
        for field, expression, maximum in zip(address.FIELDS, pattern.texts, _MAXIMA, strict=True):
            if expression != ".*" and (quirk := _regex_quirk(field, expression, maximum)):
                yield quirk
    elif pattern and "address" in written and not text and not spec.devname:
        yield "spec.address", WARNING, "an empty address matches every address", "write the address, or remove the key"
    elif pattern and text:
        fields = [field.strip() for field in address.split_address(text)[0]]
        if "-" in text or (len(fields) == 1 and pattern.slot != ANY) or (len(fields) == 2 and len(fields[0]) > 2):
            cause = "address {!r} is read as {}:{}:{}.{}".format(text, *pattern.texts)
            yield "spec.address", WARNING, cause, "write all of domain:bus:slot.function, with * for any value"


@cache
def _regex_quirk(field: str, expression: str, maximum: int) -> Quirk | None:
    width, pattern = len(f"{maximum:x}"), re.compile(expression)
    matched = [text for number in range(maximum + 1) if pattern.match(text := f"{number:0{width}x}")]
    fix = f"match all {width} digits of the {field}, in lower case"
    if not matched:
        return "spec.address", ERROR, f"the expression {expression!r} matches no {field}", fix
    if prefixed := [text for text in matched if not pattern.fullmatch(text)]:
        return (
            "spec.address",
            WARNING,
            f"the {field} expression {expression!r} is a prefix: it matches {some(prefixed)}",
            fix,
        )
    return None


def _tag_quirks(written: Mapping[str, Any], nova: bool) -> Iterator[Quirk]:
    for key, value in written.items():
        shown = f"{key}: {json.dumps(value)}"
        is_flag = key in ("trusted", "remote_managed")
        if value is None or key == "address":
            continue
        if isinstance(value, list | dict):
            effect = "breaks Nova's resource updates" if nova else "is compared as one piece of text"
            yield "spec.tag", ERROR if nova else WARNING, f"{shown} {effect}", "write a string"
        elif is_flag and str(value).lower() not in ("true", "false"):
            yield "spec.tag", WARNING, f"{shown} never equals the value that a port requests", 'write "true" or "false"'
        elif nova and (is_flag or key == "physical_network") and not isinstance(value, str):
            yield (
                "spec.tag",
                ERROR,
                f"{shown} passes Nova's scheduler and then fails the claim",
                "put the value in quotes",
            )
        elif key == "physical_network" and value in ("null", "None"):
            yield "spec.tag", WARNING, f"{shown} names a network", "write null without quotes for tunnelled networks"
        elif key == "live_migratable":
            cause = "live_migratable needs libvirt 10.0.0 and QEMU 8.2.2, even when it is false"
            yield "spec.tag", INFO, cause, "check the versions with `jetbridge doctor`"


def _placement_name_quirks(tags: Mapping[str, str | None]) -> Iterator[Quirk]:
    if written := tags.get("resource_class"):
        name = resource_class_name(written, None, None)
        if not is_resource_class(name) or written != written.strip() or name.startswith(CUSTOM * 2):
            severity = WARNING if is_resource_class(name) else ERROR
            fix = "use only letters, digits and underscores"
            yield "placement.name", severity, f"resource_class {written!r} becomes {name}", fix
    traits = tags.get("traits")
    if traits:
        for written in traits.split(","):
            (name,) = trait_names(written) or {CUSTOM}
            cause = f"trait {written!r} becomes {name}"
            if not is_trait(name) or written != written.strip():
                fix = "use only letters, digits and underscores, with single commas and no spaces between traits"
                yield "placement.name", WARNING if is_trait(name) else ERROR, cause, fix
            elif name != written.upper() and is_trait(written.upper()):
                yield "placement.name", WARNING, cause, f"write {written.upper()} for the standard trait"


def _alias_quirks(line: AliasLine, nova: bool) -> Iterator[Quirk]:
    name, fields = line.alias.name, line.fields
    if not name or re.search("[,:]", name):
        cause = f"no flavor can request the alias {fields['name']!r}"
        yield "alias.unusable", ERROR, cause, "choose a non-empty name without commas or colons"
    if fields.get("resource_class") == "" and not {"vendor_id", "product_id"} <= fields.keys():
        cause = f"alias {name} has an empty resource_class, so it requests a class that no device has"
        yield "alias.unusable", ERROR, cause, "set resource_class, or vendor_id and product_id"
    if nova and "capability_type" in fields:
        cause = f"Nova finds no device for alias {name}, because no pool has a capability_type"
        yield "alias.unusable", ERROR, cause, "remove capability_type"
    if nova and len(line.alias.properties) > 1 and "device_type" not in fields:
        cause = f"Nova rejects the repeated alias {name} without a device_type"
        yield "alias.unusable", ERROR, cause, "set the same device_type on each of its lines"
