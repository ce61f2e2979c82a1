"""The parsed guest settings of one flavor and image."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field

from jetbridge.errors import NotSupported
from jetbridge.extra_specs.key import Value
from jetbridge.extra_specs.table import BY_NAME
from jetbridge.model.machine_type import family_of


@dataclass(frozen=True)
class Entry:
    """One extra spec or image property as it was written. ``value`` is None if the text is invalid."""

    spelling: str
    text: str
    value: Value | None
    from_image: bool

    def __str__(self) -> str:
        return f"{'image property' if self.from_image else 'flavor extra spec'} {self.spelling}={self.text!r}"

    def refusal(self, reason: str) -> NotSupported:
        return NotSupported(f"The {self} is not supported: {reason}.", key=self.spelling)


@dataclass(frozen=True)
class GuestSettings:
    """The effective entries, by key name. ``warnings`` describes entries that were dropped."""

    entries: Mapping[str, Entry] = field(default_factory=dict)
    warnings: tuple[str, ...] = ()

    def _value(self, name: str) -> Value | None:
        entry = self.entries.get(BY_NAME[name].name)
        return entry.value if entry else None

    def flag(self, name: str) -> bool | None:
        value = self._value(name)
        return None if value is None else bool(value)

    def number(self, name: str) -> int | None:
        """Return None for 0 too, which asks for the default in every numeric key."""
        return int(self._value(name) or 0) or None

    def text(self, name: str, default: str = "") -> str:
        return str(self._value(name) or default)

    def refusal(self, name: str, reason: str) -> NotSupported:
        return self.entries[name].refusal(reason)

    @property
    def windows(self) -> bool:
        return self.text("os_type").lower() == "windows"

    @property
    def i440fx(self) -> bool:
        """Whether the machine is the older PC, which has IDE but no PCI Express."""
        return family_of(self.text("hw:machine_type")) == "pc"

    @property
    def address_mode(self) -> str:
        return self.text("hw:maxphysaddr_mode", "emulate" if self.number("hw:maxphysaddr_bits") else "")
