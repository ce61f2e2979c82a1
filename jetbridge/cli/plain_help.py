"""Keeps Python's notation, such as ``<int range>`` and ``[1<=x<=720]``, out of help texts and usage errors."""

from __future__ import annotations

from contextlib import suppress
from typing import Any

import typer

_METAVARS = {"config_file": "FILE", "fleet": "FILE", "state_dir": "FOLDER", "listen": "ADDRESS"}


def with_plain_help(command: Any) -> Any:
    """Give the parameters of the command and of its subcommands placeholders, and put their limits in words."""
    for parameter in command.params:
        is_argument = parameter.param_type_name == "argument"
        if not is_argument and not parameter.is_flag and parameter.metavar is None:
            parameter.metavar = _METAVARS.get(parameter.name, parameter.name.upper())
        if getattr(parameter.type, "min", None) is not None:
            parameter.type = _Limited(parameter.type)
            parameter.help = f"{parameter.help} {parameter.type.limits.capitalize()}."
        elif is_argument:  # its name is its placeholder
            parameter.type = _Unnamed(parameter.type)
    for subcommand in getattr(command, "commands", {}).values():
        with_plain_help(subcommand)
    return command


class _Unnamed:
    """A parameter's type that the help does not show. Typer has no setting for its column of types."""

    def __init__(self, declared: Any) -> None:
        self._declared = declared

    def __getattr__(self, name: str) -> Any:
        return getattr(self._declared, name)

    def __call__(self, value: Any, param: Any = None, ctx: Any = None) -> Any:
        return self._declared(value, param, ctx)

    def get_metavar(self, param: Any, ctx: Any) -> str:
        return ""


class _Limited(_Unnamed):
    """A number with a minimum, and perhaps a maximum."""

    @property
    def limits(self) -> str:
        return f"at least {self.min}" if self.max is None else f"from {self.min} to {self.max}"

    def __call__(self, value: Any, param: Any = None, ctx: Any = None) -> Any:
        with suppress(typer.BadParameter):
            number = super().__call__(value, param, ctx)
            if number is None or number >= self.min:  # the declared type lets NaN pass
                return number
        kind = "a whole number" if self.name.startswith("int") else "a number"
        raise typer.BadParameter(f"{value!r} must be {kind}, {self.limits}", ctx, param)
