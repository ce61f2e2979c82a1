"""Print findings and set the exit code."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Sequence

import typer

from jetbridge.cli.shared.failures import FAILURE
from jetbridge.cli.shared.output import cell, console, print_json
from jetbridge.cli.shared.times import with_local_times
from jetbridge.findings import ERROR, INFO, WARNING, Finding, Severity
from jetbridge.reasons import counted

_COLOURS = {ERROR: "bold red", WARNING: "yellow", INFO: "dim"}


def report(findings: Iterable[Finding], *, as_json: bool) -> None:
    """Print the findings, most severe first, and a summary. Exit with 1 if there is an error."""
    ordered = sorted(findings, key=_order)
    if as_json:
        print_json({"findings": [finding.to_message() for finding in ordered]})
    else:
        print_findings(ordered)
        counts = Counter(finding.severity for finding in ordered)
        print(f"{counted(counts[ERROR], 'error')}, {counted(counts[WARNING], 'warning')}")
    exit_on_error(ordered)


def print_findings(findings: Iterable[Finding]) -> None:
    from rich.text import Text

    out = console()
    for each in findings:
        cause, fix = with_local_times(cell(each.cause)), with_local_times(cell(each.fix))
        severity = (str(each.severity), _COLOURS[each.severity])
        out.print(
            Text.assemble((cell(each.location), "bold"), ": ", severity, f": {cause} [{each.code}]"),
            soft_wrap=True,
        )
        out.print(Text(f"    fix: {fix}"), soft_wrap=True)


def exit_on_error(findings: Sequence[Finding]) -> None:
    if any(finding.severity is ERROR for finding in findings):
        raise typer.Exit(FAILURE)


def _order(finding: Finding) -> tuple[int, str]:
    return list(Severity).index(finding.severity), re.sub(r"\d+$", lambda line: line[0].zfill(9), finding.location)
