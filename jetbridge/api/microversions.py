"""Negotiates the Compute API's microversion, and applies the differences in ``jetbridge.api.version_table``.

Views are built with the fields of all versions, and ``shape`` keeps those of the requested one. A field with variants
(``flavor@ref``, ``flavor@embedded``) is returned under the name before the ``@``.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Mapping
from typing import Any, NamedTuple

from jetbridge.api.version_table import NEWEST, OLDEST, REQUEST_FIELDS, ROUTES, VIEW_FIELDS
from jetbridge.errors import Invalid, NotFound

SERVICE_HEADER = "OpenStack-API-Version"
COMPUTE_HEADER = "X-OpenStack-Nova-API-Version"


class Version(NamedTuple):
    """Compared by number: 2.9 is older than 2.10."""

    major: int
    minor: int

    def __str__(self) -> str:
        return f"{self.major}.{self.minor}"


MINIMUM = Version(2, OLDEST)
MAXIMUM = Version(2, NEWEST)


class InvalidVersionText(Invalid):
    template = "API Version String {value!r} is of invalid format. Must be of format MajorNum.MinorNum, or latest."


class VersionOutOfRange(Invalid):
    template = "Version {value} is not supported by the API. Minimum is {minimum} and maximum is {maximum}."
    http_status = 406


def parse_version(text: str) -> Version:
    """Parse ``MAJOR.MINOR`` or ``latest``. Raises ``InvalidVersionText`` or ``VersionOutOfRange``."""
    if text == "latest":
        return MAXIMUM
    match = re.fullmatch(r"([1-9]\d{0,3})\.(0|[1-9]\d{0,3})", text, re.ASCII)
    if match is None:
        raise InvalidVersionText(value=text)
    version = Version(int(match[1]), int(match[2]))
    if not MINIMUM <= version <= MAXIMUM:
        raise VersionOutOfRange(value=text, minimum=MINIMUM, maximum=MAXIMUM)
    return version


def negotiate(headers: Mapping[str, str]) -> Version:
    """Return the requested microversion, or 2.1 if there is none. ``headers`` has lower-case names.

    ``OpenStack-API-Version`` wins over Nova's older header. It lists services (``compute 2.47, volume 3.5``), and only
    the compute entry counts.
    """
    for entry in headers.get(SERVICE_HEADER.lower(), "").split(","):
        service, _, wanted = entry.strip().partition(" ")
        if service == "compute":
            return parse_version(wanted.strip())
    old = headers.get(COMPUTE_HEADER.lower())
    return MINIMUM if old is None else parse_version(old.strip())


def shape(
    view: str, full: Mapping[str, Any], version: Version, allowed: Callable[[str], bool] = lambda rule: True
) -> dict[str, Any]:
    """Return the fields of ``full`` that ``view`` has at ``version`` and that the caller's policy rules allow."""
    ranges = VIEW_FIELDS[view]
    shaped = {}
    for name, value in full.items():
        versions = ranges.get(name)
        if versions is None or (versions.has(version.minor) and (versions.rule is None or allowed(versions.rule))):
            shaped[name.partition("@")[0]] = value
    return shaped


def check_request(request: str, given: Iterable[str], version: Version) -> None:
    """Raise ``Invalid`` for the first field that ``request`` does not have at ``version``."""
    ranges = REQUEST_FIELDS[request]
    for name in given:
        versions = ranges.get(name)
        if versions is not None and not versions.has(version.minor):
            raise Invalid(
                f"Invalid input for field/attribute {request}. Additional properties are not allowed "
                f"({name!r} was unexpected): it exists {versions.describe()}, and {version} was asked."
            )


def check_route(route: str, version: Version) -> None:
    """Raises ``NotFound`` where the resource doesn't exist at ``version``."""
    versions = ROUTES[route]
    if not versions.has(version.minor):
        raise NotFound(f"The resource could not be found at microversion {version}: it exists {versions.describe()}.")
