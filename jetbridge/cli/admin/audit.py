"""jetbridge audit: compares the database, the hypervisors and Placement."""

from __future__ import annotations

import sys
from typing import TYPE_CHECKING

import typer

from jetbridge.cli.admin.device_upkeep import Host
from jetbridge.cli.shared.failures import FAILURE
from jetbridge.cli.shared.options import Json
from jetbridge.cli.shared.service import Service, with_service
from jetbridge.reasons import counted

if TYPE_CHECKING:
    from jetbridge.client.api import Client
    from jetbridge.views.audit import AuditReport

HOSTS_PER_REQUEST = 16
"""The API audits this many hosts at once, so a request lasts no longer than the timeout of one host."""


@with_service
def audit(service: Service, host: Host = None, as_json: Json = False) -> None:
    """Compare the database, libvirt and Placement, and check the promises of the queue.

    Changes nothing. Reconciliation repairs most differences in its next pass.
    Exits with 1 if something differs or a host is unreachable. Guests of other
    systems are listed, and count only if they use a device that Jetbridge
    manages.

    [bold]Examples[/bold]

      jetbridge audit

      jetbridge audit --host gpu001 --json
    """
    from jetbridge.cli.shared.output import print_json, print_table

    report = _audit_in_pages(service.connect(), host)
    if as_json:
        print_json(report)
    else:
        rows = [(each["host"], each["ledger"], each["subject"], each["text"]) for each in report["findings"]]
        print_table(
            ("HOST", "LEDGER", "WHAT", "DRIFT"), rows, empty=no_findings_message(report["hosts"], len(report["unseen"]))
        )
        for name, error in report["unseen"].items():
            typer.echo(f"{name}: can't be audited: {error}")
    if any(not each["notice"] for each in report["findings"]) or report["unseen"]:
        raise typer.Exit(FAILURE)


def _audit_in_pages(client: Client, host: str | None) -> AuditReport:
    """Merge the pages into one report. Progress goes to stderr: a bar on a terminal, otherwise a line per page."""
    from rich.console import Console
    from rich.progress import MofNCompleteColumn, Progress

    report: AuditReport = {"hosts": 0, "findings": [], "unseen": {}}
    columns, terminal = (*Progress.get_default_columns(), MofNCompleteColumn()), sys.stderr.isatty()
    with Progress(*columns, console=Console(stderr=True), transient=True, disable=not terminal) as bar:
        task, marker = bar.add_task("Auditing hosts", total=None), None
        while True:
            page = client.status.audit(host, marker=marker, limit=HOSTS_PER_REQUEST)
            report["hosts"] += page["hosts"]
            report["findings"] += page["findings"]
            report["unseen"] |= page["unseen"]
            if (marker := page.get("next_marker")) is None:
                return report
            total = report["hosts"] + page["remaining"]
            bar.update(task, completed=report["hosts"], total=total)
            if not terminal:
                typer.echo(f"audited {report['hosts']} of {total} hosts", err=True)


def no_findings_message(hosts: int, unseen: int) -> str:
    """Return the message for an audit without findings. Unreachable hosts do not count as agreeing."""
    if unseen:
        return f"{hosts - unseen} of {hosts} hosts agree, {unseen} can't be audited:"
    return f"{counted(hosts, 'host')}: the database, Placement and libvirt agree"
