"""Load configuration files into ``Settings``.

A ``jetbridge*.conf`` file is read completely. From any other file, such as nova.conf, only the sections about devices
and scheduling, and the queue type, are read: its databases, message bus and addresses belong to another system.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from fnmatch import fnmatchcase
from pathlib import Path
from typing import Any

from oslo_config import cfg

from jetbridge.config import options
from jetbridge.config.device_restrictions import DEVICES_WITHHELD, ignored_device_restrictions
from jetbridge.config.dropped import dropped_findings
from jetbridge.config.ini import OUR_FILES, Entry, is_ours, read_entries
from jetbridge.config.named_sections import family_of, match_section_case
from jetbridge.config.process_options import QUEUE_SETTINGS
from jetbridge.config.references import References
from jetbridge.config.restrictions import ignored_restrictions
from jetbridge.config.setting import Setting, has_comment, parse_value
from jetbridge.config.settings import Settings
from jetbridge.config.share_options import share_errors, withdrawn_shares
from jetbridge.errors import InvalidConfiguration
from jetbridge.findings import ERROR, WARNING, Finding

SHARED_SECTIONS = (
    "pci",
    "filter_scheduler",
    "scheduler",
    "devices",
    "libvirt",
    "compute",
    "cyborg",
    "neutron",
    "neutron_tunnel",
)
SHARED_PATTERNS = ("mdev_*", "vgpu_*", "neutron_physnet_*")
"""These and ``SHARED_SECTIONS`` are the sections that are also read from another system's file."""

SHARE_WITHDRAWN = "config.share-withdrawn"
_START_ANYWAY = (SHARE_WITHDRAWN, DEVICES_WITHHELD)
"""The errors that do not stop the start."""

_Assigned = dict[str, tuple[Setting, list[Entry]]]
"""Each option that the files set, and its entries in ascending precedence, by the option's lower-case label."""


@dataclass(frozen=True)
class LoadedSettings:
    """``warnings`` are the ``findings`` as text. ``entries`` has the assignments to each option, by its current section
    and name, in ascending precedence."""

    settings: Settings
    warnings: tuple[str, ...] = ()
    findings: tuple[Finding, ...] = ()
    entries: Mapping[tuple[str, str], Sequence[Entry]] = field(default_factory=dict)
    sections: frozenset[str] = frozenset()  # all that have an option, read or not


def load_settings(paths: Sequence[Path]) -> LoadedSettings:
    """Load the files. Later files win; the values of repeatable options accumulate.

    Raises ``InvalidConfiguration`` naming the file, line, option, value and fix.
    """
    loaded = read_settings(paths)
    for finding in loaded.findings:
        if finding.severity is ERROR and finding.code not in _START_ANYWAY:
            raise InvalidConfiguration(reason=str(finding))
    return loaded


def read_settings(paths: Sequence[Path]) -> LoadedSettings:
    """Load the files like ``load_settings``, but return errors as findings. An invalid option keeps its default."""
    findings: list[Finding] = []
    files = _read_files(paths, findings)
    all_entries = [entry for file in files for entry in file]
    restrictions = _ignored_device_restrictions(all_entries, findings)

    other_entries = [[entry for entry in file if entry.label not in restrictions] for file in files]
    assigned = _assign_entries(other_entries, all_entries, findings)
    defaults = Settings(config_files=tuple(paths), ignored_restrictions=restrictions)
    settings = _apply_assigned(defaults, assigned, findings)
    settings = match_section_case(settings)

    # These checks relate several options, so they need the finished settings.
    findings += _unused_physnet_sections(settings, assigned)
    settings = _check_shares(settings, all_entries, findings)
    for file in files:
        findings += ignored_restrictions(file, assigned)
    findings += _unused_keystone_section(settings, assigned)

    return LoadedSettings(
        settings,
        warnings=tuple(map(str, findings)),
        findings=tuple(findings),
        entries={(setting.group, setting.name): entries for setting, entries in assigned.values()},
        sections=frozenset(entry.section for entry in all_entries),
    )


def _read_files(paths: Sequence[Path], findings: list[Finding]) -> list[Sequence[Entry]]:
    """Return the entries of each file that can be read, and report the other files."""
    files: list[Sequence[Entry]] = []
    for path in paths:
        result = read_entries(path)
        if isinstance(result, Finding):
            findings.append(result)
        else:
            files.append(result)
    return files


def _ignored_device_restrictions(entries: Sequence[Entry], findings: list[Finding]) -> tuple[str, ...]:
    """Report the unknown options that are meant to restrict devices, and return their labels."""
    unknown = [entry for entry in entries if _is_read(entry) and _setting_of(entry) is None]
    ignored = list(ignored_device_restrictions(unknown))
    findings += [finding for _, finding in ignored]
    return tuple(dict.fromkeys(entry.label for entry, _ in ignored))


def _assign_entries(
    files: Sequence[Sequence[Entry]], all_entries: Sequence[Entry], findings: list[Finding]
) -> _Assigned:
    """Collect the entries of each option from all files, with their references expanded."""
    references = References(entry for entry in all_entries if not is_ours(entry.path))
    set_by_us = {entry.label for entry in all_entries if is_ours(entry.path)}
    assigned: _Assigned = {}
    for file in files:
        for setting, entry in _recognise(file, set_by_us, findings):
            findings += _swallowed(setting, entry)
            _, entries = assigned.setdefault(setting.label.lower(), (setting, []))
            entries.append(_expand(entry, references, findings))
    return assigned


def _apply_assigned(settings: Settings, assigned: _Assigned, findings: list[Finding]) -> Settings:
    """Set each valid option, and report the invalid ones."""
    for setting, entries in assigned.values():
        try:
            settings = _apply(settings, setting, entries)
        except ValueError as error:
            fix = f"write {setting.expects}"
            findings.append(Finding("config.value", ERROR, entries[-1].location, str(error), fix))
    return settings


def _unused_physnet_sections(settings: Settings, assigned: _Assigned) -> Iterator[Finding]:
    for name in settings.neutron_physnet_sections:
        if name not in settings.neutron_physnets:
            location = _last_location(assigned, f"[neutron_physnet_{name}]numa_nodes")
            cause = f"section [neutron_physnet_{name}] has no effect: {name} is not in [neutron]physnets"
            yield Finding("config.unused-section", WARNING, location, cause, "add it there")


def _unused_keystone_section(settings: Settings, assigned: _Assigned) -> Iterator[Finding]:
    if settings.keystone_authtoken.auth_url and settings.auth_strategy != "keystone":
        location = _last_location(assigned, "[keystone_authtoken]auth_url")
        cause = f"section [keystone_authtoken] has no effect: [api]auth_strategy is {settings.auth_strategy}"
        if settings.auth_strategy == "none":
            cause += ", so every caller is an administrator"
        yield Finding("config.unused-section", WARNING, location, cause, "set auth_strategy = keystone")


def _last_location(assigned: _Assigned, label: str) -> str:
    _, entries = assigned[label.lower()]
    return entries[-1].location


def _check_shares(settings: Settings, entries: Sequence[Entry], findings: list[Finding]) -> Settings:
    """Report the errors of the share sections, and return the settings without the withdrawn shares."""

    def location(name: str, option: str | None = None) -> str:
        section = [entry for entry in entries if entry.section.lower() == f"share_{name.lower()}"]
        return next((entry for entry in reversed(section) if entry.name == option), section[0]).location

    shares = dict(settings.shares)
    for name, cause, fix in share_errors(shares):
        findings.append(Finding("config.value", ERROR, location(name), cause, fix))
    for name, cause, fix in withdrawn_shares(settings.shares):
        findings.append(Finding(SHARE_WITHDRAWN, ERROR, location(name, "projects"), cause, fix))
        del shares[name]
    for name, share in shares.items():
        for project in (each for each in share.projects if " " in each):
            cause = f"[share_{name}]projects lists {project!r}, which is read as one project"
            fix = "separate projects with commas, or give this project's id"
            findings.append(Finding("config.swallowed", WARNING, location(name, "projects"), cause, fix))
    return replace(settings, shares=shares)


def _recognise(file: Sequence[Entry], set_by_us: set[str], findings: list[Finding]) -> list[tuple[Setting, Entry]]:
    """Pair one file's entries with their options, in ascending precedence, and report the other entries."""
    known, unread, unknown = [], [], []
    renamed: dict[str, Finding] = {}
    for entry in file:
        setting = _setting_of(entry)
        shared = setting in QUEUE_SETTINGS or _is_shared(setting.group if setting else entry.section)
        if not is_ours(entry.path) and not shared:
            unread.append(entry)
        elif setting is None:
            unknown.append(entry)
        else:
            known.append((setting, entry))
            if entry.label != setting.label:
                family = family_of(entry.section)
                old, new = (f"[{entry.section}]", f"[{setting.group}]") if family else (entry.label, setting.label)
                finding = Finding("config.deprecated", WARNING, entry.location, f"{old} is an old name", f"write {new}")
                renamed.setdefault(old, finding)
    findings += [*renamed.values(), *dropped_findings(unread, unknown, set_by_us)]
    return sorted(known, key=lambda pair: -_rename_count(*pair))


def _swallowed(setting: Setting, entry: Entry) -> Iterator[Finding]:
    """Report a comment or an option that has become part of a value. ``_check_shares`` checks lists of projects."""
    if setting.name == "projects":
        return
    if not setting.secret and has_comment(entry.value):
        cause = f"the comment is part of the value of {entry.label}"
        yield Finding("config.swallowed", WARNING, entry.location, cause, "move it to an unindented line of its own")
    if re.search(r"\n\w+\s*=", entry.value):
        cause = f"the indented option below is part of the value of {entry.label}"
        yield Finding("config.swallowed", WARNING, entry.location, cause, "remove the indentation")


def _rename_count(setting: Setting, entry: Entry) -> int:
    """Count the renames since the entry's name. oslo.config puts the values of older names first."""
    if entry.label == setting.label or (setting.multi and is_ours(entry.path)):
        return 0
    names = [f"[{old.group}]{old.name}" for old in setting.option.deprecated_opts]
    return names.index(entry.label) + 1 if entry.label in names else 1


def _setting_of(entry: Entry) -> Setting | None:
    if named := family_of(entry.section):
        family, suffix = named
        setting = family.setting(entry.name)
        return replace(setting, group=family.prefix + suffix) if setting else None
    return options.lookup(entry.section, entry.name) or options.lookup_old(entry.section, entry.name)


def _is_read(entry: Entry) -> bool:
    return is_ours(entry.path) or _is_shared(entry.section)


def _is_shared(section: str) -> bool:
    return section in SHARED_SECTIONS or any(fnmatchcase(section, pattern) for pattern in SHARED_PATTERNS)


def _expand(entry: Entry, references: References, findings: list[Finding]) -> Entry:
    """Expand the references of a nova.conf value. Findings omit the value, which may be a password."""
    if is_ours(entry.path):
        if not re.search(r"\$[{$a-z_]", entry.value):
            return entry
        cause, fix = f"references to other options are not resolved in {OUR_FILES}", "write the value itself"
    else:
        try:
            return replace(entry, value=references.expand(entry))
        except KeyError:
            cause = "a $ refers to an option that the files do not set"
        except RecursionError:
            cause = "its references form a cycle or expand too far"
        fix = "write the value itself, with $$ for a dollar sign"
    cause = f"{entry.label} is used as written: {cause}"
    findings.append(Finding("config.reference", WARNING, entry.location, cause, fix))
    return entry


def _apply(settings: Settings, setting: Setting, entries: Sequence[Entry]) -> Settings:
    """Set one option and record its origin. Raises ``ValueError``."""
    if not (setting.multi or is_ours(entries[-1].path) or entries[-1].value or isinstance(setting.option, cfg.ListOpt)):
        return settings  # in nova.conf, an empty value leaves the option unset
    value = parse_value(setting, [entry.value for entry in entries])
    files = dict.fromkeys(str(entry.path) for entry in (entries if setting.multi else entries[-1:]))
    origins = {**settings.origins, (setting.group, setting.name): ", ".join(files)}
    settings = replace(settings, origins=origins)
    if named := family_of(setting.group):
        family, suffix = named
        sections: Any = family.with_option(getattr(settings, family.field), suffix, setting.field, value)
        return replace(settings, **{family.field: sections})
    return setting.set_in(settings, value)
