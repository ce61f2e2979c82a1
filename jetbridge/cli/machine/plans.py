"""Prints the parts that the plans of ``init``, ``join`` and ``bind`` share."""

from __future__ import annotations

import difflib
import re
from collections.abc import Iterable
from typing import TYPE_CHECKING

import typer

if TYPE_CHECKING:
    from jetbridge.model.flavor import Flavor


def show_difference(before: str, after: str) -> None:
    for line in list(difflib.unified_diff(before.splitlines(), after.splitlines(), n=0, lineterm=""))[2:]:
        if not line.startswith("@@"):
            typer.echo(" " * 7 + re.sub(r"""(password["']?\s*:).*""", r"\1 ...", line))


def show_flavors(flavors: Iterable[Flavor]) -> None:
    for flavor in flavors:
        properties = "".join(f" --property {key}={value}" for key, value in flavor.extra_specs.items())
        sizes = f"--vcpus {flavor.vcpus} --ram {flavor.memory_mb} --disk {flavor.root_gb}"
        typer.echo(f"       {flavor.name} {sizes}{properties}")
