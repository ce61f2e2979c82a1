"""The options --resume and --env of `run` and `launch`."""

from __future__ import annotations

import os
from typing import Annotated

import typer

from jetbridge.cli.shared.failures import USAGE, CliError
from jetbridge.errors import Invalid
from jetbridge.model.jobs import job_variables

Resume = Annotated[
    bool,
    typer.Option(
        "--resume", help="If a turn's end interrupts the job, run it again at the next. It must load its checkpoint."
    ),
]
Env = Annotated[
    list[str] | None,
    typer.Option(
        "--env",
        metavar="NAME[=VALUE]",
        help="Give the job a variable, by default with your value. Colleagues see only its name. Repeatable.",
    ),
]


def variables(given: list[str] | None) -> dict[str, str]:
    """Return the values by name. No message repeats what may be a secret."""
    values = {}
    for position, text in enumerate(given or (), 1):
        name, has_value, value = text.partition("=")
        if not job_variables.is_name(name):
            raise CliError(
                f"invalid --env number {position}: write NAME or NAME=VALUE. A name has letters, digits and _,"
                " and begins with no digit",
                USAGE,
            )
        if not has_value and name not in os.environ:
            raise CliError(f"invalid --env {name}: you have no such variable. Export it, or write {name}=VALUE", USAGE)
        values[name] = value if has_value else os.environ[name]
    try:
        return job_variables.check(values)
    except Invalid as error:
        raise CliError(f"--env: {error}", USAGE) from None
