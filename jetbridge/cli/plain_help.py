"""Keeps Python's notation, such as ``<bool>`` and ``[1<=x<=720]``, out of help texts and usage errors."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from typing import Any

import typer

HELP_OPTIONS = ["-h", "--help"]
_METAVARS = {"config_file": "FILE", "fleet": "FILE", "state_dir": "FOLDER", "listen": "ADDRESS"}
_NUMBERS = {int: "a whole number", float: "a number"}


def with_plain_help(command: Any) -> Any:
    """Give the parameters of the command and of its subcommands placeholders, and put their limits in words."""
    for parameter in command.get_params(typer.Context(command, help_option_names=HELP_OPTIONS)):
        _set_placeholder(parameter)
        declared = parameter.type_descriptor
        if declared.choices:
            names = ", ".join(getattr(choice, "value", choice) for choice in declared.choices)
            _refuse_with(parameter, f"one of {names}")
        elif declared.annotation in _NUMBERS and declared.parameter_info.parser is None:
            _describe_number(parameter, _NUMBERS[declared.annotation])
    for subcommand in getattr(command, "commands", {}).values():
        with_plain_help(subcommand)
    return command


def _set_placeholder(parameter: Any) -> None:
    if parameter.param_type_name == "argument":
        # Its name is its placeholder. Typer has no setting for its column of types.
        parameter.display_type_rich = lambda ctx: None
    elif parameter.is_flag:
        parameter.metavar = ""
    elif parameter.metavar is None:
        parameter.metavar = _METAVARS.get(parameter.name, parameter.name.upper())


def _describe_number(parameter: Any, wanted: str) -> None:
    if parameter.min is not None:
        limits = f"at least {parameter.min}" if parameter.max is None else f"from {parameter.min} to {parameter.max}"
        wanted = f"{wanted}, {limits}"
        parameter.help = f"{parameter.help} {limits.capitalize()}."
        parameter.min = parameter.max = None  # only the help reads these
    _refuse_with(parameter, wanted)


def _refuse_with(parameter: Any, wanted: str) -> None:
    """Replace Typer's refusal, which is pydantic's text and may not name the value."""
    convert: Callable[[Any, Any], Any] = parameter.process_value

    def convert_or_refuse(ctx: Any, value: Any) -> Any:
        if value is None:  # the default, or a missing argument
            return convert(ctx, value)
        with suppress(typer.BadParameter):
            return convert(ctx, value)
        given = " ".join(value) if parameter.multiple else value
        raise typer.BadParameter(f"{given!r} must be {wanted}", ctx, parameter)

    parameter.process_value = convert_or_refuse
