"""PCI addresses, and the patterns by which ``device_spec`` picks them."""

from __future__ import annotations

import re
from dataclasses import dataclass
from functools import lru_cache
from typing import Any

from jetbridge.errors import PciConfigInvalidSpec, PciDeviceWrongAddressFormat

MAX_DOMAIN = 0xFFFF
MAX_BUS = 0xFF
MAX_SLOT = 0x1F
MAX_FUNCTION = 0x7
MAX_ID = 0xFFFF

ANY = "*"
FIELDS = ("domain", "bus", "slot", "function")


def parse_hex(name: str, text: str, maximum: int) -> int:
    """Parse a hexadecimal number of at most ``maximum``. Raises ``PciConfigInvalidSpec`` with ``name`` and the text."""
    try:
        number = int(text, 16)
    except ValueError:
        raise PciConfigInvalidSpec(
            reason=f"property {name} ({text!r}) is not a hexadecimal number up to {maximum:X}"
        ) from None
    if number > maximum:
        raise PciConfigInvalidSpec(reason=f"property {name} ({text!r}) is greater than the maximum {maximum:X}")
    return number


def split_address(text: str) -> tuple[list[str], str]:
    """Split an address into the fields before the first dot (at most domain, bus and slot) and the function."""
    left, _, function = text.partition(".")
    fields = left.split(":")
    if len(fields) > 3:
        raise PciDeviceWrongAddressFormat(address=text)
    return fields, function


@dataclass(frozen=True, order=True)
class PciAddress:
    """The address of a PCI function. It sorts like its canonical text ``dddd:bb:ss.f``."""

    domain: int
    bus: int
    slot: int
    function: int

    @classmethod
    def parse(cls, text: str) -> PciAddress:
        """Parse a device address, which must have all four fields.

        Raises ``PciDeviceWrongAddressFormat`` when the number of fields is wrong, ``PciConfigInvalidSpec`` when a field
        is out of range: 32-bit PCI domains (``10000:e1:00.0``) exist on real machines and can't be assigned.
        """
        fields, function = split_address(text)
        if len(fields) != 3:
            raise PciDeviceWrongAddressFormat(address=text)
        function_number = parse_hex("func", function, MAX_FUNCTION)
        return cls(
            domain=parse_hex("domain", fields[0], MAX_DOMAIN),
            bus=parse_hex("bus", fields[1], MAX_BUS),
            slot=parse_hex("slot", fields[2], MAX_SLOT),
            function=function_number,
        )

    @property
    def texts(self) -> tuple[str, str, str, str]:
        """Domain, bus, slot and function, each as in the canonical text."""
        return f"{self.domain:04x}", f"{self.bus:02x}", f"{self.slot:02x}", f"{self.function:x}"

    def __str__(self) -> str:
        domain, bus, slot, function = self.texts
        return f"{domain}:{bus}:{slot}.{function}"


@dataclass(frozen=True)
class GlobPattern:
    """Each field is canonical hexadecimal text, or ``*``."""

    domain: str = ANY
    bus: str = ANY
    slot: str = ANY
    function: str = ANY

    @classmethod
    def parse(cls, text: str) -> GlobPattern:
        """Parse ``[[domain:]bus:]slot[.function]``. An omitted field means ``*``."""
        fields, function = split_address(text)
        fields = [ANY] * (3 - len(fields)) + [field.strip() for field in fields]
        canonical_function = _glob_field("func", function.strip() if function.strip() else function, MAX_FUNCTION, 1)
        return cls(
            domain=_glob_field("domain", fields[0], MAX_DOMAIN, 4),
            bus=_glob_field("bus", fields[1], MAX_BUS, 2),
            slot=_glob_field("slot", fields[2], MAX_SLOT, 2),
            function=canonical_function,
        )

    @property
    def texts(self) -> tuple[str, str, str, str]:
        return self.domain, self.bus, self.slot, self.function

    @property
    def single(self) -> str | None:
        """The only address that the pattern matches, or None if it has a wildcard."""
        return None if ANY in self.texts else f"{self.domain}:{self.bus}:{self.slot}.{self.function}"

    def matches(self, address: PciAddress) -> bool:
        return all(mine in (ANY, theirs) for mine, theirs in zip(self.texts, address.texts, strict=True))

    def covers(self, other: AddressPattern) -> bool:
        """Return whether the patterns prove that this one matches every address that ``other`` matches."""
        if isinstance(other, RegexPattern):
            return self == GlobPattern()
        return all(mine in (ANY, theirs) for mine, theirs in zip(self.texts, other.texts, strict=True))


@dataclass(frozen=True)
class RegexPattern:
    """Each field is a regular expression that has to match at the field's start (so ``3`` matches bus ``3b``)."""

    domain: str = ".*"
    bus: str = ".*"
    slot: str = ".*"
    function: str = ".*"

    @classmethod
    def parse(cls, fields: dict[str, object]) -> RegexPattern:
        """Parse the four address fields. Other keys are ignored here and reported by ``address_mistakes``."""
        wanted = {name: fields[name] for name in FIELDS if name in fields}
        texts: dict[str, str] = {}
        for name, expression in wanted.items():
            if not isinstance(expression, str):
                raise PciDeviceWrongAddressFormat(address=fields)
            try:
                re.compile(expression)
            except re.error:
                raise PciDeviceWrongAddressFormat(address=fields) from None
            texts[name] = expression
        return cls(**texts)

    @property
    def texts(self) -> tuple[str, str, str, str]:
        return self.domain, self.bus, self.slot, self.function

    @property
    def single(self) -> str | None:
        """The address that the pattern spells if all four fields are plain hexadecimal, otherwise None."""
        if all(re.fullmatch("[0-9a-fA-F]+", text) for text in self.texts):
            return f"{self.domain}:{self.bus}:{self.slot}.{self.function}"
        return None

    def matches(self, address: PciAddress) -> bool:
        return all(_match(mine, theirs) for mine, theirs in zip(self.texts, address.texts, strict=True))

    def covers(self, other: AddressPattern) -> bool:
        """Compare the expressions by their text, so False may be a false negative."""
        return self in (RegexPattern(), other)


AddressPattern = GlobPattern | RegexPattern


def _glob_field(name: str, text: str, maximum: int, width: int) -> str:
    return ANY if text in ("", ANY) else f"{parse_hex(name, text, maximum):0{width}x}"


def _match(expression: str, text: str) -> bool:
    return (linear_time(expression) or re.compile(expression)).match(text) is not None


@lru_cache(maxsize=1024)
def linear_time(expression: str) -> Any:
    """Compile with RE2, whose matching cannot take exponential time. Return None if RE2 lacks it or reads it otherwise."""
    import re2

    options = re2.Options()
    options.log_errors = False
    try:
        return None if "{," in expression or "[:" in expression else re2.compile(expression, options)
    except (re2.error, UnicodeError):
        return None
