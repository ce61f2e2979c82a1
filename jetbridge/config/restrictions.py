"""Finds the settings that restrict access but would have no effect. Each is an error, so the service does not start."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence

from jetbridge.config import options
from jetbridge.config.ini import OUR_FILES, Entry, is_ours
from jetbridge.config.named_sections import family_of
from jetbridge.config.setting import Setting, parse_value
from jetbridge.config.sides import side_of
from jetbridge.errors import InvalidConfiguration
from jetbridge.findings import ERROR, Finding

_ONLY_IN_JETBRIDGE = re.compile(
    r"\[api\](http_basic_auth_user_file|ssl_(cert|key)_file|client_timeout|max_connections|failed_login_\w+)"
    r"|\[hosts\](listen|port|controller_only)|\[limits\]\w+|\[(consoleauth|reservations)\]max_\w+"
    r"|\[pci\]cleaner|\[share_.+\](projects|writable)"
)
_ALSO_IN_NOVA = re.compile(
    r"\[api\]auth_strategy|\[oslo_policy\]policy_file|\[oslo_limit\]endpoint_id|\[consoleauth\]token_ttl|\[vnc\]enabled"
    r"|\[keystone_authtoken\](service_token_roles|token_cache_time)"
    r"|\[scheduler\](limit_tenants_to_placement_aggregate|placement_aggregate_required_for_tenants"
    r"|enable_isolated_aggregate_filtering)"
)
_RESTRICTING = tuple(
    each for each in options.SETTINGS if _ONLY_IN_JETBRIDGE.fullmatch(each.label) or _ALSO_IN_NOVA.fullmatch(each.label)
)
_UNMISTAKABLE = ("auth_strategy", "http_basic_auth_user_file", "policy_file")

_Sections = Mapping[str, Mapping[str, object]]

Assigned = Mapping[str, tuple[Setting, Sequence[Entry]]]
"""Each option that was read and its entries, by lower-case label."""


def ignored_restrictions(file: Sequence[Entry], assigned: Assigned) -> Iterator[Finding]:
    """Check the entries of one file against the options that were read from all files."""
    is_nova = bool(file) and _is_nova(file)
    for entry in file:
        setting = _setting(entry.section, entry.name)
        if setting is None and is_ours(entry.path):
            yield from _misspelt(entry, assigned)
        elif setting is not None and not is_ours(entry.path):
            yield from _unread(entry, setting, assigned, is_nova=is_nova)
        if is_ours(entry.path):
            yield from _indented(entry)


def refuse_in_host_config(config: _Sections, origin: str, in_effect: _Sections | None = None) -> None:
    """Raise ``InvalidConfiguration`` if a fleet file gives a host a restriction that only the control plane reads.

    ``in_effect`` holds the options that the control plane took from the same file. Every host inherits them.
    """
    for setting in _RESTRICTING:
        section = config.get(setting.group, {})
        if setting.name not in section or side_of(setting) != "control plane":
            continue
        applied = (in_effect or {}).get(setting.group, {})
        if setting.name not in applied or applied[setting.name] != section[setting.name]:
            cause = f"{setting.label} restricts access, but would have no effect here"
            raise InvalidConfiguration(reason=f"{origin}: {cause}; move it to the file of --config-file")


def _unread(entry: Entry, setting: Setting, assigned: Assigned, *, is_nova: bool) -> Iterator[Finding]:
    read = assigned[entry.label.lower()][1] if entry.label.lower() in assigned else ()
    if _ONLY_IN_JETBRIDGE.fullmatch(entry.label) or (setting.name == "auth_strategy" and "basic" in entry.value):
        is_ignored = entry not in read and (read[-1].value != entry.value if read else _differs(entry, setting))
    else:
        is_ignored = bool(_ALSO_IN_NOVA.fullmatch(entry.label)) and not (is_nova or read) and _differs(entry, setting)
    if is_ignored:
        cause = f"{entry.label} restricts access, but is read only from a file named {OUR_FILES}"
        fix = f"move it to jetbridge.conf, or rename this file to jetbridge-{entry.path.stem}.conf if it is not Nova's"
        yield Finding("config.restriction", ERROR, entry.location, cause, fix)


def _misspelt(entry: Entry, assigned: Assigned) -> Iterator[Finding]:
    setting = _intended(entry)
    if setting is not None and _differs(entry, setting) and setting.label.lower() not in assigned:
        cause = f"{entry.label} is not known, and resembles {setting.label}, which restricts access"
        yield Finding("config.restriction", ERROR, entry.location, cause, f"write {setting.label}, or remove the line")


def _indented(entry: Entry) -> Iterator[Finding]:
    """Report restrictions that their indentation has made part of the value above."""
    section = entry.section
    for number, line in enumerate(entry.value.split("\n")[1:], start=entry.line + 1):
        if header := re.fullmatch(r"\[([\w.-]+)\]", line):
            section = header[1].lower()
        label = f"[{section}]{re.split('[=:]', line)[0].strip()}"
        if _ONLY_IN_JETBRIDGE.fullmatch(label) or _ALSO_IN_NOVA.fullmatch(label):
            cause = f"{label} restricts access, but its indentation makes it part of the value of {entry.label}"
            yield Finding("config.restriction", ERROR, f"{entry.path}:{number}", cause, "remove the indentation")


def _is_nova(file: Sequence[Entry]) -> bool:
    """Recognise Nova's file by its name or folder, or by an option that Jetbridge does not have."""
    path = file[0].path
    has_nova_name = any("nova" in name.lower() for name in (path.name, path.absolute().parent.name))
    return has_nova_name or any(_setting(entry.section, entry.name) is None for entry in file)


def _setting(section: str, name: str) -> Setting | None:
    if named := family_of(section):
        return named[0].setting(name)
    return options.lookup(section, name) or options.lookup_old(section, name)


def _intended(entry: Entry) -> Setting | None:
    """Return the restricting option of which an unknown one is a misspelt or misplaced form."""
    section = options.nearest(entry.section, options.groups(), 0.8)
    is_our_section = family_of(entry.section) or section not in (None, *options.CONFIG_FILE_ONLY_SECTIONS)
    # A name such as port has a meaning only in its own section, and max_connections has another in [database].
    candidates = {
        each.name: each for each in _RESTRICTING if each.name in _UNMISTAKABLE or (is_our_section and "_" in each.name)
    }
    candidates |= {each.name: each for each in options.SETTINGS if each.group == section}
    setting = candidates.get(options.nearest(entry.name.lower(), candidates, 0.85) or "")
    return setting if setting in _RESTRICTING else None


def _differs(entry: Entry, setting: Setting) -> bool:
    """Return whether the entry asks for anything but the default."""
    try:
        return bool(parse_value(setting, [entry.value]) != setting.default)
    except ValueError:
        return entry.value not in ("", "noauth2")
