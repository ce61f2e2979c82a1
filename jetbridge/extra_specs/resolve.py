"""Validates a flavor's extra specs and an image's properties, and merges them into guest settings."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace

from jetbridge.errors import NotSupported
from jetbridge.extra_specs.combinations import check_combination
from jetbridge.extra_specs.key import Conflict, Effect, Key
from jetbridge.extra_specs.settings import Entry, GuestSettings
from jetbridge.extra_specs.table import flavor_key, image_key
from jetbridge.model.flavor import Flavor


def guest_settings(flavor: Flavor, image_properties: Mapping[str, str]) -> GuestSettings:
    """Return the settings of a new guest. Raises ``NotSupported``, naming a key that cannot be honoured."""
    entries: dict[str, Entry] = {}
    for key, entry in (*_parsed(flavor.extra_specs, from_image=False), *_parsed(image_properties, from_image=True)):
        entries[key.name] = _merged(key, entries[key.name], entry) if key.name in entries else entry
    settings = GuestSettings(entries)
    check_combination(settings, flavor, image_properties)
    return settings


def stored_settings(flavor: Flavor, image_properties: Mapping[str, str]) -> GuestSettings:
    """Return the settings of an existing server. Keys that a new boot would refuse are dropped with a warning."""
    specs, properties = dict(flavor.extra_specs), dict(image_properties)
    warnings: list[str] = []
    while True:
        try:
            return replace(guest_settings(replace(flavor, extra_specs=specs), properties), warnings=tuple(warnings))
        except NotSupported as error:
            key = error.facts["key"]
            del (specs if key in specs else properties)[key]
            warnings.append(f"{error.message} This existing server runs without it.")


def _parsed(written: Mapping[str, str], *, from_image: bool) -> Iterator[tuple[Key, Entry]]:
    for spelling, text in written.items():
        key = image_key(spelling) if from_image else flavor_key(spelling)
        if key is None or key.effect in (Effect.SCHEDULING, Effect.DESCRIPTIVE) or not text.strip():
            continue
        entry = Entry(spelling, text, key.syntax.parse(text.strip()), from_image)
        if key.effect is Effect.UNSUPPORTED:
            if not key.supports(entry.value):
                raise entry.refusal(f"Jetbridge lacks this feature ({key.meaning}). Remove the key")
        elif entry.value is None or not key.supports(entry.value):
            raise entry.refusal(f"use {' or '.join(key.supported_choices) or key.syntax.wanted}")
        else:
            yield key, entry


def _merged(key: Key, flavor: Entry, image: Entry) -> Entry:
    match key.conflict:
        case Conflict.FLAVOR:
            return flavor
        case Conflict.EITHER:
            return flavor if flavor.value else image
        case Conflict.LOWER if not image.value:
            return flavor
        case Conflict.LOWER if flavor.value and int(image.text) > int(flavor.text):
            raise image.refusal(f"it exceeds the {flavor}. Lower it, or use another flavor")
        case Conflict.EQUAL if "optional" in (flavor.value, image.value):
            return flavor if image.value == "optional" else image
        case Conflict.EQUAL if flavor.value != image.value:
            raise flavor.refusal(f"it conflicts with the {image}. Make them equal, or remove one")
    return image
