"""The declaration of one setting, and the syntax of its values."""

from __future__ import annotations

import enum
import re
from collections.abc import Callable
from dataclasses import dataclass

Value = bool | int | str


@dataclass(frozen=True)
class Syntax:
    """``parse`` returns None for invalid text. ``wanted`` completes the sentence "write ..."."""

    parse: Callable[[str], Value | None]
    wanted: str
    choices: tuple[str, ...] = ()


def one_of(names: str) -> Syntax:
    choices = tuple(names.split())
    wanted = " or ".join(choices) if len(choices) < 3 else f"one of {', '.join(choices)}"
    return Syntax(lambda text: text if text in choices else None, wanted, choices)


def matching(pattern: str, wanted: str) -> Syntax:
    return Syntax(lambda text: text if re.fullmatch(pattern, text, re.ASCII | re.IGNORECASE) else None, wanted)


def integer(minimum: int, maximum: int | None = None, *, also: tuple[int, ...] = ()) -> Syntax:
    def parse(text: str) -> int | None:
        if not re.fullmatch(r"-?[0-9]{1,15}", text):
            return None
        number = int(text)
        return number if number in also or minimum <= number <= (maximum or number) else None

    limit = f"to {maximum}" if maximum else "on"
    return Syntax(parse, ", or ".join((f"a whole number from {minimum} {limit}", *map(str, also))))


_BOOLEANS = {
    **dict.fromkeys(("true", "yes", "on", "1", "t", "y"), True),
    **dict.fromkeys(("false", "no", "off", "0", "f", "n"), False),
}
BOOLEAN = Syntax(lambda text: _BOOLEANS.get(text.lower()), "a boolean such as true or false", ("true", "false"))
TEXT = Syntax(str, "any text")


class Effect(enum.Enum):
    GUEST = enum.auto()
    """Changes the guest's definition."""
    SCHEDULING = enum.auto()
    """Selects hosts, CPUs or devices. The package that reads it also validates it at boot."""
    DESCRIPTIVE = enum.auto()
    UNSUPPORTED = enum.auto()


class Conflict(enum.Enum):
    """The rule for a setting that both flavor and image give."""

    EQUAL = "must agree"
    FLAVOR = "flavor wins"
    IMAGE = "image wins"
    LOWER = "image may lower it"
    EITHER = "either enables it"


@dataclass(frozen=True)
class Key:
    """``flavor`` and ``image`` hold the spellings, in which ``*`` stands for any text and ``#`` for a number.

    ``refused`` lists unsupported values of a supported key. ``defaults`` lists accepted values of an unsupported key.
    """

    name: str
    flavor: tuple[str, ...]
    image: tuple[str, ...]
    effect: Effect
    syntax: Syntax
    meaning: str
    conflict: Conflict = Conflict.EQUAL
    refused: tuple[str, ...] = ()
    defaults: tuple[Value, ...] = ()

    def supports(self, value: Value | None) -> bool:
        return value in self.defaults if self.effect is Effect.UNSUPPORTED else value not in self.refused

    @property
    def supported_choices(self) -> tuple[str, ...]:
        return tuple(choice for choice in self.syntax.choices if self.supports(self.syntax.parse(choice)))
