"""jetbridge lint: check configuration files without a service."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from jetbridge.cli.shared.failures import USAGE, CliError
from jetbridge.cli.shared.findings import report
from jetbridge.cli.shared.options import Json
from jetbridge.cli.shared.output import WARNINGS_SHOWN, cell, warn
from jetbridge.findings import INFO

if TYPE_CHECKING:
    from jetbridge.config.fleet import Fleet

_REPORTED_BY_SERVICES = (
    "config.value",
    "config.conflict",
    "spec.invalid",
    "spec.shadowed",
    "spec.key",
    "alias.invalid",
    "placement.devname",
    "placement.conflict",
    "filter.unknown",
    "vgpu.",
    "device.",
)
"""Prefixes of the codes that a starting service logs or fails on by itself."""


def lint(
    files: Annotated[
        list[Path] | None, typer.Argument(metavar="FILE...", help="A nova.conf or jetbridge.conf for each machine.")
    ] = None,
    merge: Annotated[
        bool, typer.Option("--merge", help="The files belong to one machine; later files win, as with --config-file.")
    ] = False,
    fleet: Annotated[
        Path | None, typer.Option("--fleet", help="Also check against the hardware of this fleet file.")
    ] = None,
    as_json: Json = False,
) -> None:
    """Check nova.conf or jetbridge.conf for device mistakes, with line numbers.

    Needs no service and no libvirt, and changes nothing. Several files are also
    compared with each other. Exits with 1 if it finds an error.

    [bold]Examples[/bold]

      jetbridge lint /etc/nova/nova.conf

      jetbridge lint controller/nova.conf gpu1/nova.conf gpu2/nova.conf

      jetbridge lint nova.conf --fleet recorded/fleet.yaml
    """
    from jetbridge.diagnose.lint import lint_files

    if not files and not fleet:
        raise CliError("name a file to check, for example: jetbridge lint /etc/nova/nova.conf", USAGE)
    groups = [files or []] if merge or not files else [[file] for file in files]
    report(lint_files(groups, fleet), as_json=as_json)


def warn_at_start(files: Sequence[Path] | None, fleet: Fleet | None) -> None:
    """Print the findings of lint that a starting service would not mention otherwise."""
    from jetbridge.diagnose import lint as checks

    machine = replace(checks.read_machine(files or []), nova=False, findings=[])
    found = checks.lint_fleet([machine], fleet) if fleet else checks.lint([machine])
    shown = [each for each in found if each.severity is not INFO and not each.code.startswith(_REPORTED_BY_SERVICES)]
    for finding in shown[:WARNINGS_SHOWN]:
        warn(cell(str(finding)))
    if len(shown) > WARNINGS_SHOWN:
        warn(f"`jetbridge lint` shows {len(shown) - WARNINGS_SHOWN} more")
