"""The definition of one option, and the functions that declare it as a field of ``Settings``.

They take the option's label, such as ``[pci]alias``, its default and its help. ``expects`` describes a valid value for
error messages. ``old`` lists former labels, newest first. ``read_by_agent`` marks an option that a fleet reload applies.
Other keywords go to oslo.config.
"""

from __future__ import annotations

import dataclasses
import json
import math
import re
from collections.abc import Sequence
from dataclasses import dataclass
from operator import attrgetter
from pathlib import Path
from typing import Any, TypeVar

from oslo_config import cfg, types

from jetbridge.errors import InvalidConfiguration
from jetbridge.numa.cpulist import parse_cpu_list

T = TypeVar("T")

MAX_INT = 2**31 - 1
# Common ``expects`` texts.
TRUTH = "true or false"
PEM = "the path of a PEM file"


@dataclass(frozen=True)
class Setting:
    """An option and the ``Settings`` field that holds it. That of a connection's option is like ``cyborg.username``."""

    group: str
    field: str
    option: cfg.Opt
    expects: str
    default: Any = None
    read_by_agent: bool = False

    @property
    def name(self) -> str:
        return str(self.option.dest)

    @property
    def multi(self) -> bool:
        return bool(self.option.multi)

    @property
    def secret(self) -> bool:
        """Whether its value must not be shown."""
        return bool(self.option.secret)

    @property
    def label(self) -> str:
        return f"[{self.group}]{self.name}"

    def value_in(self, settings: object) -> Any:
        return attrgetter(self.field)(settings)

    def set_in(self, settings: T, value: object) -> T:
        """Return a copy of the dataclass ``settings`` in which this option has the value."""
        changed: Any = settings
        field, _, part = self.field.partition(".")
        if part:
            value = dataclasses.replace(getattr(settings, field), **{part: value})
        result: T = dataclasses.replace(changed, **{field: value})
        return result


class Unset(float):
    """A default that can be told apart from the same number in a configuration file."""


class CpuSet(types.String):
    """A validated list of CPU numbers, kept as text."""

    def __call__(self, value: str) -> str:
        parse_cpu_list(value)
        return value


class UserPath(types.String):
    """A path in which ``~`` stands for the home folder."""

    def __call__(self, value: str) -> Any:
        return Path(value).expanduser()


def declare(group: str, option: cfg.Opt, default: Any, expects: str, read_by_agent: bool = False) -> Any:
    """Return a dataclass field that carries its option."""
    setting = Setting(group, "", option, expects, default, read_by_agent)
    return dataclasses.field(default=default, repr=not option.secret, metadata={"setting": setting})


def setting_of(name: str, declared: Any) -> Setting:
    """Return the option of a declared field that is named ``name``."""
    setting: Setting = declared.metadata["setting"]
    return dataclasses.replace(setting, field=name)


def settings_of(cls: Any) -> tuple[Setting, ...]:
    """Return the options that a dataclass declares."""
    declared = (field for field in dataclasses.fields(cls) if field.metadata)
    return tuple(
        setting for field in declared for setting in field.metadata.get("parts") or [setting_of(field.name, field)]
    )


def _declare(
    kind: type[cfg.Opt],
    label: str,
    default: T,
    help: str,
    expects: str,
    *,
    old: Sequence[str] = (),
    read_by_agent: bool = False,
    **keywords: Any,
) -> T:
    group, name = label[1:].split("]")
    former = [cfg.DeprecatedOpt(name, group) for group, name in (each[1:].split("]") for each in old)]
    declared: T = declare(
        group, kind(name, help=help, deprecated_opts=former, **keywords), default, expects, read_by_agent
    )
    return declared


def flag(label: str, default: T, help: str, **keywords: Any) -> T:
    return _declare(cfg.BoolOpt, label, default, help, TRUTH, **keywords)


def integer(label: str, default: T, help: str, minimum: int = 1, maximum: int | None = None, **keywords: Any) -> T:
    bounds = f"of at least {minimum}" if maximum is None else f"from {minimum} to {maximum}"
    keywords.setdefault("expects", f"a whole number {bounds}")
    return _declare(cfg.IntOpt, label, default, help, min=minimum, max=maximum, **keywords)


def number(label: str, default: T, help: str, expects: str, **keywords: Any) -> T:
    return _declare(cfg.FloatOpt, label, default, help, expects, **keywords)


def text(label: str, default: T, help: str, expects: str, **keywords: Any) -> T:
    return _declare(cfg.Opt, label, default, help, expects, **keywords)


def choice(label: str, default: T, help: str, choices: Sequence[str], **keywords: Any) -> T:
    expects = " or ".join(filter(None, [", ".join(choices[:-1]), choices[-1]]))
    return _declare(cfg.StrOpt, label, default, help, expects, choices=choices, **keywords)


def listed(label: str, default: T, help: str, expects: str, **keywords: Any) -> T:
    """Declare an option whose values are separated by commas."""
    return _declare(cfg.ListOpt, label, default, help, expects, **keywords)


def repeated(label: str, help: str, expects: str, **keywords: Any) -> tuple[str, ...]:
    """Declare an option that takes one line for each value."""
    return _declare(cfg.MultiStrOpt, label, (), help, expects, **keywords)


def converted(setting: Setting, texts: Sequence[str], origin: str) -> Any:
    """Convert an option's texts to its ``Settings`` value. The last text wins, unless the option is multi-valued.

    Empty text unsets an option whose default is None. Raises ``InvalidConfiguration`` with the origin, option, value
    and fix.
    """
    try:
        return parse_value(setting, texts)
    except ValueError as error:
        raise InvalidConfiguration(reason=f"{origin}: {error}", fix=f"write {setting.expects}") from error


def parse_value(setting: Setting, texts: Sequence[str]) -> Any:
    """Convert like ``converted``. Raises ``ValueError`` naming the option and the value."""
    if setting.multi:
        return tuple(text for text in texts if text.strip())
    text = texts[-1]
    if not text.strip() and setting.default is None:
        return None
    try:
        value = setting.option.type(text)
        if isinstance(value, float) and not math.isfinite(value):
            raise ValueError("not a finite number")
    except ValueError as error:
        if "\n" in text:  # a wrongly indented line may hold a password
            raise ValueError(f"{setting.label} is invalid: its value includes the indented line below") from None
        cause = "a comment must be on a line of its own" if has_comment(text) else error
        raise ValueError(f"{setting.label} = {text!r}: {cause}") from error
    return tuple(value) if isinstance(value, list) else value


def has_comment(text: str) -> bool:
    """Return whether a value seems to end in a comment, which the ini format makes part of the value."""
    return bool(re.search(r"\s[#;]", re.sub(r"\"[^\"]*\"|'[^']*'", "", text)))


def default_of(setting: Setting) -> Any:
    return setting.default


def json_text(value: object) -> str:
    """Serialise a JSON option's value as an operator would write it."""
    return json.dumps(value)
