"""jetbridge status and version: print the service's health and version."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

import typer

from jetbridge import __version__
from jetbridge.cli.admin.channels import problems
from jetbridge.cli.shared.failures import CliError
from jetbridge.cli.shared.options import Json
from jetbridge.cli.shared.output import cell, console, print_json
from jetbridge.cli.shared.sentences import said
from jetbridge.cli.shared.service import Service, with_service
from jetbridge.reasons import counted

if TYPE_CHECKING:
    from jetbridge.views.status import StatusView

_STYLES = {"error": "red", "warning": "yellow"}


def version(as_json: Json = False) -> None:
    """Print the version of this program.

    [bold]Examples[/bold]

      jetbridge version

      jetbridge version --json | jq -r .jetbridge
    """
    if as_json:
        print_json({"jetbridge": __version__})
    else:
        typer.echo(f"jetbridge {__version__}")


@with_service
def status(service: Service, as_json: Json = False) -> None:
    """Show the service's health.

    Reports to admins: services, hosts, Placement, devices, servers, SSH sessions, running
    drains, free space, backups and channels for notices. Each fault follows as an error
    or a warning, and each deliberate state, such as a disabled card, as info.

    [bold]Examples[/bold]

      jetbridge status

      jetbridge status --json | jq .hosts.down

      jetbridge status --json | jq -r '.problems[].title'
    """

    client = service.connect()
    try:
        report = client.status.show()
    except CliError as error:
        if error.sentence and error.sentence["code"] == "refused.policy":
            error.headline = "Only admins see the service's health. `jetbridge list` shows the state of your servers."
        raise
    if as_json:
        print_json({"url": client.base, **report})
        return
    out = console()
    out.print(f"{client.base}: jetbridge {report['version']}", style="bold", markup=False)
    for section in (_services, _hosts, _devices, _servers, _storage, _settings):
        for line in section(report):
            out.print(line, markup=False)
    # Between an upgrade and the restart, the service may be too old to have the list.
    for problem in report.get("problems", []):
        severity = problem["severity"]
        more = f" There are {problem['more']} more of this kind." if problem["more"] else ""
        out.print(f"{severity:8} {said(problem['sentence'])}{more}", style=_STYLES.get(severity), markup=False)


def _services(report: StatusView) -> Iterator[str]:
    yield f"database {report['database']}"
    for service in report["services"]:
        yield f"{service['binary']} on {service['host']}: {service['state']}"
    for name, count in report["versions"].items():
        yield f"version  {name}: {counted(count, 'service')}"
    if report["version"] != __version__:
        yield f"version  {__version__}: this command. After an upgrade, restart the services"


def _hosts(report: StatusView) -> Iterator[str]:
    hosts, links, placement = report["hosts"], report["links"], report["placement"]
    unreported = f", {hosts['not_reported']} not reported to Placement yet" if hosts["not_reported"] else ""
    yield f"hosts    {hosts['up']} up, {hosts['down']} down{unreported}"
    if links["joined"]:
        yield f"hosts    {links['joined']} joined, {links['on_database']} on the database or in this process"
    answer = "answers" if placement["answers"] else "does not answer"
    state = f"{placement['url']} {answer}" if placement["url"] else "not used by this service"
    reporting = f"{counted(placement['reported'], 'host')} reported, {placement['waiting']} waiting to be reported"
    yield f"placement {state}; {reporting}"


def _devices(report: StatusView) -> Iterator[str]:
    on_down_hosts = report["devices_of_down_hosts"]
    more = f"; {on_down_hosts} more on hosts that are down" if on_down_hosts else ""
    yield f"devices  {cell(report['devices'])}{more}"
    for kind, counts in report["other_devices"].items():
        yield f"devices  {kind}: {cell(counts)}"
    if conditions := {name: count for name, count in report["conditions"].items() if name != "ok" and count}:
        yield f"devices  not offered: {cell(conditions)}. See `jetbridge devices`"


def _servers(report: StatusView) -> Iterator[str]:
    yield f"servers  {cell(report.get('server_states', report['servers']))}"  # a service may await its restart
    if (sessions := report["ssh_sessions"]) is not None:
        yield f"ssh      a restart would end {counted(sessions, 'SSH session')}"
    for drain in report["drains"]:
        moved = sum(server["moved"] for server in drain["servers"])
        yield f"drain    {drain['host']}: {moved} of {counted(len(drain['servers']), 'server')} moved"


def _storage(report: StatusView) -> Iterator[str]:
    for space in report["space"]["file_systems"]:
        name = f"{space['use']} on {space['host']}" if space["host"] else space["use"]
        yield f"space    {name}: {space['text']}"
    if (backups := report["backups"])["enabled"]:
        opted_out = f", {backups['opted_out']} opted out" if backups["opted_out"] else ""
        recent = f"in the last {backups['recent_hours']} hours"
        yield f"backups  {backups['saved']} of {backups['covered']} saved {recent}{opted_out}"


def _settings(report: StatusView) -> Iterator[str]:
    for channel in report["channels"]:
        waiting = f", {channel['waiting']} waiting" if channel["waiting"] else ""
        yield f"notices  {channel['name']}{waiting}: {'; '.join(problems(channel)) or 'ok'}"
    yield f"aliases  {cell(report['aliases'])}"
