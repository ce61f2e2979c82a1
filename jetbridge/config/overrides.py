"""The ``config`` of a fleet file: options by section, in YAML instead of ini."""

from __future__ import annotations

import logging
from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from jetbridge.config import options
from jetbridge.config.dropped import affects_placement
from jetbridge.config.named_sections import Family, family_of, match_section_case, section_name
from jetbridge.config.setting import Setting, converted, json_text
from jetbridge.config.settings import Settings
from jetbridge.config.share_options import share_errors, withdrawn_shares
from jetbridge.errors import InvalidConfiguration

logger = logging.getLogger(__name__)


def apply_overrides(settings: Settings, overrides: Mapping[str, Mapping[str, Any]], origin: str) -> Settings:
    """Return ``settings`` with the given options replaced. A multi-valued option is replaced as a whole.

    Values are text, numbers, booleans or lists of them. ``device_spec`` and ``alias`` are objects, lists of objects or
    JSON text. ``origin`` names their source in errors and in ``Settings.origins``.

    Raises ``InvalidConfiguration`` for an invalid value, or for an unknown section or option, with the nearest name.
    """
    changes: dict[str, Any] = {}
    origins = dict(settings.origins)
    for group, values in overrides.items():
        section = section_name(group)
        if section in options.SECTIONS_WITHOUT_OPTIONS_YET:
            raise InvalidConfiguration(
                reason=f"{origin}: config: section {group!r} is not supported by this version of Jetbridge",
                fix="remove it",
            )
        only_host_options = isinstance(values, Mapping) and options.PER_HOST_OPTIONS.issuperset(
            (section, name) for name in values
        )
        if section in options.CONFIG_FILE_ONLY_SECTIONS and not only_host_options:
            raise InvalidConfiguration(
                reason=f"{origin}: config: section {group!r} is not for fleet files",
                fix="write it into a jetbridge.conf, and give --config-file",
            )
        family_and_suffix = family_of(section)
        if section not in options.groups() and family_and_suffix is None:
            near = options.nearest(section, options.groups())
            fix = f"did you mean {near}?" if near else f"use one of {', '.join(options.groups())}"
            raise InvalidConfiguration(reason=f"{origin}: config: section {group!r} is not known", fix=fix)
        if not isinstance(values, Mapping):
            raise InvalidConfiguration(
                reason=f"{origin}: config: {group} = {values!r}",
                fix="write the section's options as a mapping, option: value",
            )
        for name, value in values.items():
            if family_and_suffix is not None:
                family, suffix = family_and_suffix
                setting = replace(_named_setting(family, section, name, origin), group=section)
                parsed = converted(setting, _texts(setting, value, origin), origin)
                family_sections = changes.get(family.field, getattr(settings, family.field))
                changes[family.field] = family.with_option(family_sections, suffix, setting.field, parsed)
                origins[family.prefix + suffix, setting.name] = origin
                continue
            setting = _setting(section, name, origin)
            settings = setting.set_in(settings, converted(setting, _texts(setting, value, origin), origin))
            origins[setting.group, setting.name] = origin
    for _, cause, fix in share_errors(changes.get("shares", {})):
        raise InvalidConfiguration(reason=f"{origin}: config: {cause}", fix=fix)
    for name, cause, fix in list(withdrawn_shares(changes.get("shares", {}))):
        logger.error("%s: config: %s; %s", origin, cause, fix)
        del changes["shares"][name]
    return match_section_case(replace(settings, **changes, origins=origins))


def _named_setting(family: Family, section: str, name: str, origin: str) -> Setting:
    setting = family.setting(name)
    if setting is not None:
        return setting
    names = [setting.name for setting in family.settings]
    near = options.nearest(name, names)
    fix = f"did you mean [{section}]{near}?" if near else f"use one of {', '.join(names)}"
    raise InvalidConfiguration(reason=f"{origin}: config: [{section}]{name} is not known", fix=fix)


def _setting(group: str, name: str, origin: str) -> Setting:
    setting = options.lookup(group, name) or options.lookup_old(group, name)
    if setting is not None:
        return setting
    if affects_placement(group, name):
        raise InvalidConfiguration(reason=f"{origin}: config: [{group}]{name} is not supported", fix="remove it")
    near = options.nearest_option(group, name)
    known = ", ".join(setting.name for setting in options.SETTINGS if setting.group == group)
    fix = f"did you mean {near}?" if near else f"use one of {known}"
    raise InvalidConfiguration(reason=f"{origin}: config: [{group}]{name} is not known", fix=fix)


def _texts(setting: Setting, value: object, origin: str) -> list[str]:
    if setting.multi:
        items = value if isinstance(value, list | tuple) else [value]
        return [
            item if isinstance(item, str) else _json_text(setting, item, origin) for item in items if item is not None
        ]
    if isinstance(value, list | tuple):
        return [",".join(_text(setting, item, origin) for item in value)]
    return [_text(setting, value, origin)]


def _json_text(setting: Setting, item: object, origin: str) -> str:
    if not isinstance(item, Mapping):
        raise InvalidConfiguration(
            reason=f"{origin}: {setting.label}: {item!r} is not an object", fix=f"write {setting.expects}"
        )
    return json_text(item)


def _text(setting: Setting, value: object, origin: str) -> str:
    if value is None:
        return ""
    if isinstance(value, bool):
        return "true" if value else "false"
    if isinstance(value, str | int | float):
        return str(value)
    raise InvalidConfiguration(reason=f"{origin}: {setting.label} = {value!r}", fix=f"write {setting.expects}")
