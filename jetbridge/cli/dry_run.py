"""Print the result of `jetbridge explain --flavor`."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from jetbridge.cli.findings import exit_on_error, print_findings
from jetbridge.cli.output import cell, print_json
from jetbridge.findings import Finding
from jetbridge.reasons import counted

MAX_HOSTS_SHOWN = 10


def show_dry_run(result: Mapping[str, Any], *, as_json: bool) -> None:
    """Print at most one screen of text. Exit with 1 if the servers do not fit."""
    findings = [Finding.from_message(each) for each in result["findings"]]
    if as_json:
        print_json(result)
    else:
        if result["fits"]:
            print(cell(result["summary"]))
            for each in result["placements"][:MAX_HOSTS_SHOWN]:
                print(f"  {each['host']}: {counted(each['servers'], 'server')}")
            if rest := result["placements"][MAX_HOSTS_SHOWN:]:
                print(f"  and {counted(len(rest), 'more host')} (--json lists them)")
        print_findings(findings)
    exit_on_error(findings)
