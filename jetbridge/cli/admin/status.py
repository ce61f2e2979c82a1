"""jetbridge status and version: print the service's health and version."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

import typer

from jetbridge import __version__
from jetbridge.cli.admin.channels import problems
from jetbridge.cli.admin.flavor_sizes import described
from jetbridge.cli.shared.failures import CliError
from jetbridge.cli.shared.options import Json
from jetbridge.cli.shared.output import cell, console, print_json
from jetbridge.cli.shared.sentences import said
from jetbridge.cli.shared.service import Service, with_service
from jetbridge.cli.shared.times import local_time, with_local_times
from jetbridge.reasons import counted, some

if TYPE_CHECKING:
    from jetbridge.views.backups import BackupSubject
    from jetbridge.views.status import StatusView

Lines = Iterator[tuple[str, str | None]]
"""Lines of output, each with its style."""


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

    Reports to admins: hosts up and down, services by version, Placement, devices and
    servers by state, idle GPUs, flavors that do not fit, whether a restart is due
    and how many SSH sessions it would end, running drains,
    backups, channels for notices, and failed device discovery.

    [bold]Examples[/bold]

      jetbridge status

      jetbridge status --json | jq .hosts.down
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
    for section in (
        _services,
        _versions,
        _hosts,
        _links,
        _placement,
        _devices,
        _unusable_gpus,
        _servers,
        _space,
        _backups,
        _unsafe_setup,
        _channels,
        _settings,
        _problems,
    ):
        for text, style in section(report):
            out.print(with_local_times(text), style=style, markup=False)


def _services(report: StatusView) -> Lines:
    yield f"database {report['database']}", None
    for service in report["services"]:
        down = service["state"] == "down"
        # A clean shutdown clears the heartbeat time.
        last_seen = f"last seen {local_time(service['last_seen_up'])}" if service["last_seen_up"] else "stopped"
        suffix = f", {last_seen}" if down else ""
        yield f"{service['binary']} on {service['host']}: {service['state']}{suffix}", "red" if down else None


def _versions(report: StatusView) -> Lines:
    for name, count in report["versions"].items():
        mismatched = [
            f"{each['binary']} on {each['host']}" for each in report["other_versions"] if each["version"] == name
        ]
        advice = (
            f", unlike the API: {some(mismatched, 10)}. Install one version everywhere and restart"
            if mismatched
            else ""
        )
        yield f"version  {name}: {counted(count, 'service')}{advice}", "yellow" if mismatched else None
    if due := report["restarts_due"]:
        cause = f"an update has replaced {cell(next(iter(due.values())))}"
        command = "`systemctl restart jetbridge`, or `systemctl restart jetbridge-compute` on a further host"
        yield f"restart  due on {some(due, 10)}: {cause}. When it suits your members, run {command}", "yellow"
    if report["version"] != __version__:
        yield f"version  {__version__}: this command. After an upgrade, restart the services", None


def _hosts(report: StatusView) -> Lines:
    hosts = report["hosts"]
    unreported = f", {hosts['not_reported']} not reported to Placement yet" if hosts["not_reported"] else ""
    yield f"hosts    {hosts['up']} up, {hosts['down']} down{unreported}", "red" if hosts["down"] else None
    if names := report["down_hosts"]:
        more = f" and {hosts['down'] - len(names)} more" if hosts["down"] > len(names) else ""
        yield f"down     {', '.join(names)}{more}", "red"
    for each in report["failed_hosts"]:
        cause = f"server {each['server']} failed there, but not on another host: {cell(each['error'])}"
        yield f"hosts    {each['host']} is chosen last until {local_time(each['until'])}: {cause}", "yellow"


def _links(report: StatusView) -> Lines:
    if not ((links := report["links"]) and links["joined"]):
        return
    yield f"hosts    {links['joined']} joined, {links['on_database']} on the database or in this process", None
    for name, hosts_of_version in links["other_versions"].items():
        yield f"version  {name}: the agent on {some(hosts_of_version, 10)}", "yellow"
    for host, problem in links["problems"].items():
        yield f"{host} is not served: {problem}", "red"
    for host, address in links["duplicates"].items():
        advice = "On a clone, unmount any shared storage, run `jetbridge uninstall --purge`, and join under a new name"
        yield f"a second machine, at {address}, has the credential of {host} and is refused. {advice}", "red"
    for host in links["never_connected"]:
        yield f"{host} has joined, but has not connected yet. Run `jetbridge doctor` on it", "yellow"
    for host in links["revoked"]:
        yield f"{host} is revoked. `jetbridge hosts token {host}` lets it join again", "red"


def _placement(report: StatusView) -> Lines:
    placement = report["placement"]
    reporting = f"{counted(placement['reported'], 'host')} reported, {placement['waiting']} waiting to be reported"
    state = placement["error"] or (f"{placement['url']} answers" if placement["url"] else "not used by this service")
    yield f"placement {state}; {reporting}", "red" if placement["answers"] is False else None


def _devices(report: StatusView) -> Lines:
    on_down_hosts = report["devices_of_down_hosts"]
    more = f"; {on_down_hosts} more on hosts that are down" if on_down_hosts else ""
    yield f"devices  {cell(report['devices'])}{more}", None
    for kind, counts in report["other_devices"].items():
        yield f"devices  {kind}: {cell(counts)}", None
    if conditions := {name: count for name, count in report["conditions"].items() if name != "ok" and count}:
        yield f"devices  not offered: {cell(conditions)}. See `jetbridge devices`", "yellow"
    if suspects := [f"{each['host']} {each['address']}" for each in report["suspect_cards"]]:
        yield f"devices  suspect after a failed start: {some(suspects)}. See `jetbridge devices health`", "yellow"


def _unusable_gpus(report: StatusView) -> Lines:
    for each in report["idle_gpus"]:
        yield f"idle     {said(each)}", "yellow"
    for problem in report["flavor_problems"]:
        yield f"flavors  {described(problem)}", "yellow"


def _servers(report: StatusView) -> Lines:
    yield f"servers  {cell(report['servers'])}", None
    if count := report["unrecorded_disks"]:
        advice = "After a restore or a lost database, run `jetbridge adopt`. Otherwise see `jetbridge disks`"
        yield f"servers  the database has no record of {counted(count, 'disk')}. {advice}", "yellow"
    if (sessions := report["ssh_sessions"]) is not None:
        yield f"ssh      a restart would end {counted(sessions, 'SSH session')}", None
    for drain in report["drains"]:
        moved = sum(server["moved"] for server in drain["servers"])
        yield f"drain    {drain['host']}: {moved} of {counted(len(drain['servers']), 'server')} moved", None


def _space(report: StatusView) -> Lines:
    space = report["space"]
    for each in space["file_systems"]:
        name = f"{each['use']} on {each['host']}" if each["host"] else each["use"]
        yield f"space    {name}: {each['text']}", "red" if each["low"] else None
    if space["low_hosts"]:
        yield f"space    low on {counted(space['low_hosts'], 'host')}: delete unused images or servers", "red"
    for host, count in report["paused_on_full_disk"].items():
        yield f"{host}: its disk is full and has paused {counted(count, 'server')}. Free space to resume them", "red"


def _backups(report: StatusView) -> Lines:
    if not (backups := report["backups"]):
        return
    if not backups["enabled"]:
        yield "backups  not set up. See `jetbridge backups setup`", None
        return
    opted_out = f", {backups['opted_out']} opted out" if backups["opted_out"] else ""
    recent = f"in the last {backups['recent_hours']} hours"
    yield f"backups  {backups['saved']} of {backups['covered']} saved {recent}{opted_out}", None

    def label(each: BackupSubject) -> str:
        return (
            "the control plane"
            if each["kind"] == "control-plane"
            else f"{each['kind']} {cell(each['name'] or each['id'])}"
        )

    if overdue := backups["overdue"]["first"]:
        others = backups["overdue"]["count"] - len(overdue)
        names = ", ".join(map(label, overdue)) + (f" and {others} more" if others else "")
        yield f"backups  none {recent}: {names}. See `journalctl -u jetbridge-backup`", "red"
    night_error: str | None = backups["night_error"]
    for each in backups["failed"]["first"]:
        if each["error"] != night_error:
            yield f"backups  the last one of {label(each)} failed: {cell(each['error'])}", "yellow"
    if night_error:
        yield f"backups  {cell(night_error)}", "yellow"
    if not (repository := backups["repository"]):
        return
    if repository["damage"]:
        yield f"backups  {cell(repository['damage'])}", "red"
    for step, error in (("check", repository["check_error"]), ("retention", repository["retention_error"])):
        if error:
            yield f"backups  the last {step} failed: {cell(error)}", "yellow"


def _unsafe_setup(report: StatusView) -> Lines:
    if folder := report["backups"]["on_own_disk"]:
        advice = "Name another with `jetbridge backups setup`, or accept this one with its --same-disk"
        yield f"backups  {cell(folder)} is on the controller's own disk, and would be lost with it. {advice}", "red"
    if obstacle := report["unfiltered_network"]:
        yield f"network  new servers are not kept apart from other projects: {cell(obstacle)}", "red"


def _channels(report: StatusView) -> Lines:
    for each in report["channels"]:
        waiting = f", {each['waiting']} waiting" if each["waiting"] else ""
        found = "; ".join(problems(each))
        style = "red" if each["error"] else "yellow" if found else None
        yield f"notices  {each['name']}{waiting}: {found or 'ok'}", style


def _settings(report: StatusView) -> Lines:
    yield f"aliases  {cell(report['aliases'])}", None
    if not (filters := report["filters"]):
        return
    for name in filters["missing"]:
        yield f"filter {name} is enabled, but Jetbridge does not have it", "yellow"
    for key, reader in filters["ignored_properties"].items():
        yield f"aggregate property {key} has no effect: enable {reader}", "yellow"


def _problems(report: StatusView) -> Lines:
    if (certificate := report["certificate"]) and certificate["warning"]:
        yield certificate["warning"], "red"
    for host, problem in report["helper_problems"].items():
        yield f"{host}: {problem}", "red"
    for host, problem in report["network_problems"].items():
        yield f"{host}: its guests are cut off: {cell(problem)}. See `jetbridge doctor --host {host}`", "red"
    for host, error in report["probe_errors"].items():
        yield f"{host}: discovery fails, its devices are unknown: {error}", "red"
    for host, error in report["report_errors"].items():
        yield f"{host}: its report to Placement fails: {error}", "red"
