"""Validates flavor extra specs.

The PCI alias, NUMA policy and time limits are checked at every microversion, so that mistakes show before a boot. Other keys are
checked from 2.86.
"""

from __future__ import annotations

import logging
from collections.abc import Mapping
from typing import Annotated

from pydantic import AfterValidator, BeforeValidator, StringConstraints

from jetbridge.api.fields import _valid_text
from jetbridge.api.microversions import Version
from jetbridge.errors import Invalid
from jetbridge.extra_specs.table import KEYS, flavor_key
from jetbridge.pci.flavor import POLICY_KEY, parse_alias_term
from jetbridge.pci.parsing import nearest
from jetbridge.placement.groups import GROUP_KINDS, check_group_key

logger = logging.getLogger(__name__)

ALIAS = "pci_passthrough:alias"
CHECKED_SINCE = 86


def _text(value: object) -> object:
    return str(value) if isinstance(value, int | float) and not isinstance(value, bool) else value


SpecKey = Annotated[str, StringConstraints(min_length=1, max_length=255, pattern=r"^[a-zA-Z0-9\-_:. ]+$")]
SpecValue = Annotated[str, BeforeValidator(_text), StringConstraints(max_length=255), AfterValidator(_valid_text)]


_NAMES = tuple(spelling for key in KEYS for spelling in key.flavor if not {"*", "#"} & set(spelling))
CLOSED_NAMESPACES = ("hw:", "os:", "pci_passthrough:", "jetbridge:")
"""Namespaces whose keys are all known, so that an unknown key is a typo. Other namespaces are the operator's."""


def check_extra_specs(specs: Mapping[str, str], version: Version) -> None:
    """Raises ``PciInvalidRequest`` or ``Invalid``."""
    if ALIAS in specs:
        parse_alias_term(specs[ALIAS])
    for key, value in specs.items():
        if key == POLICY_KEY or key.startswith("jetbridge:"):
            _check(key, value)
    if version.minor < CHECKED_SINCE:
        return
    for key, value in specs.items():
        if key != ALIAS:
            check_group_key(key, value)
            _check(key, value)


def ineffective_spec_warnings(specs: Mapping[str, str]) -> list[str]:
    """Return a warning for each extra spec that will not have the intended effect.

    Its value is unsupported, or its key looks like a misspelling. Such specs are still stored, because the API allows
    any key.
    """
    warnings = []
    for key, value in specs.items():
        near, known = _nearest_key(key), flavor_key(key)
        if known is not None and not known.supports(known.syntax.parse(value)):
            warnings.append(f"extra spec {key}={value} is not supported ({known.meaning}): new servers will be refused")
        elif near is not None:
            warnings.append(f"extra spec {key} is not known and has no effect: did you mean {near}?")
    return warnings


def warn_of_ineffective(flavor: str, specs: Mapping[str, str], request_id: str, server: str | None = None) -> None:
    for text in ineffective_spec_warnings(specs):
        logger.warning("Flavor %s: %s", flavor, text, extra={"request_id": request_id, "server": server})


def _nearest_key(key: str) -> str | None:
    """Return the known key that an unknown key resembles, if any."""
    if flavor_key(key) is not None:
        return None
    if (prefixed := f"jetbridge:{key}") in _NAMES:
        return prefixed
    near = nearest(key, _NAMES, cutoff=0.85)
    if near is not None:
        return near
    kind, colon, name = key.partition(":")
    near = nearest(kind, GROUP_KINDS, cutoff=0.85) if colon else None
    return f"{near}:{name}" if near else None


def _check(key: str, value: str) -> None:
    known = flavor_key(key)
    if known is None:
        if key.startswith(CLOSED_NAMESPACES):
            near = _nearest_key(key)
            fix = "correct the name" + (f": did you mean {near}?" if near else ".")
            raise Invalid(f"Validation failed; extra spec {key!r} does not appear to be a valid extra spec: {fix}")
        return
    if known.syntax.parse(value) is None:
        raise Invalid(
            f"Validation failed; invalid value {value!r} for extra spec {key!r}: write {known.syntax.wanted}."
        )
