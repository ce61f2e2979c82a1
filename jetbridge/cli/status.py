"""jetbridge status and version: print the service's health and version."""

from __future__ import annotations

import typer

from jetbridge import __version__
from jetbridge.cli.options import Json, Password, ServiceStateDir, Url, User


def version(as_json: Json = False) -> None:
    """Print the version of this program.

    [bold]Examples[/bold]

      jetbridge version

      jetbridge version --json | jq -r .jetbridge
    """
    from jetbridge.cli.output import print_json

    if as_json:
        print_json({"jetbridge": __version__})
    else:
        typer.echo(f"jetbridge {__version__}")


def status(
    as_json: Json = False,
    url: Url = None,
    state_dir: ServiceStateDir = None,
    user: User = None,
    password: Password = None,
) -> None:
    """Show the service's health.

    Reports hosts up and down, services by version, Placement, devices and
    servers by state, running drains, and failed device discovery.

    [bold]Examples[/bold]

      jetbridge status

      jetbridge status --json | jq .hosts.down
    """
    from jetbridge.cli.client import connect
    from jetbridge.cli.output import cell, console, print_json
    from jetbridge.reasons import counted, some

    client = connect(url, state_dir, user, password)
    report = client.get("/jetbridge/v1/status")
    if as_json:
        print_json({"url": client.base, **report})
        return
    out = console()
    out.print(f"{client.base}: jetbridge {report['version']}", style="bold", markup=False)
    out.print(f"database {report['database']}", markup=False)
    for service in report["services"]:
        down = service["state"] == "down"
        # A clean shutdown clears the heartbeat time.
        last_seen = f"last seen {service['last_seen_up']}" if service["last_seen_up"] else "stopped"
        suffix = f", {last_seen}" if down else ""
        out.print(
            f"{service['binary']} on {service['host']}: {service['state']}{suffix}", style="red" if down else None
        )
    for name, count in report.get("versions", {}).items():
        mismatched = [
            f"{each['binary']} on {each['host']}" for each in report["other_versions"] if each["version"] == name
        ]
        advice = (
            f", unlike the API: {some(mismatched, 10)}. Install one version everywhere and restart"
            if mismatched
            else ""
        )
        out.print(
            f"version  {name}: {counted(count, 'service')}{advice}",
            style="yellow" if mismatched else None,
            markup=False,
        )
    if report["version"] != __version__:
        out.print(f"version  {__version__}: this command. After an upgrade, restart the services", markup=False)
    hosts = report["hosts"]
    unreported = f", {hosts['not_reported']} not reported to Placement yet" if hosts["not_reported"] else ""
    out.print(f"hosts    {hosts['up']} up, {hosts['down']} down{unreported}", style="red" if hosts["down"] else None)
    if (links := report.get("links")) and links["joined"]:
        out.print(f"hosts    {links['joined']} joined, {links['on_database']} on the database or in this process")
        for name, hosts_of_version in links["other_versions"].items():
            out.print(f"version  {name}: the agent on {some(hosts_of_version, 10)}", style="yellow", markup=False)
        for host, problem in links["problems"].items():
            out.print(f"{host} is refused: {problem}", style="red", markup=False)
        for host in links.get("never_connected", ()):
            out.print(
                f"{host} has joined, but has not connected yet. Run `jetbridge doctor` on it",
                style="yellow",
                markup=False,
            )
        for host in links.get("revoked", ()):
            out.print(
                f"{host} is revoked. `jetbridge hosts token {host}` lets it join again", style="red", markup=False
            )
    placement = report["placement"]
    reporting = f"{counted(placement['reported'], 'host')} reported, {placement['waiting']} waiting to be reported"
    placement_state = placement["error"] or (
        f"{placement['url']} answers" if placement["url"] else "not used by this service"
    )
    unreachable = placement["answers"] is False
    out.print(f"placement {placement_state}; {reporting}", style="red" if unreachable else None, markup=False)
    on_down_hosts = report["devices_of_down_hosts"]
    out.print(
        f"devices  {cell(report['devices'])}"
        + (f"; {on_down_hosts} more on hosts that are down" if on_down_hosts else ""),
        markup=False,
    )
    for kind, counts in report.get("other_devices", {}).items():
        out.print(f"devices  {kind}: {cell(counts)}", markup=False)
    if conditions := {name: count for name, count in report["conditions"].items() if name != "ok" and count}:
        out.print(f"devices  not offered: {cell(conditions)}. See `jetbridge devices`", style="yellow", markup=False)
    out.print(f"servers  {cell(report['servers'])}", markup=False)
    for drain in report.get("drains", ()):
        moved = sum(server["moved"] for server in drain["servers"])
        out.print(
            f"drain    {drain['host']}: {moved} of {counted(len(drain['servers']), 'server')} moved", markup=False
        )
    space = report.get("space", {})
    for each in space.get("file_systems", ()):
        name = f"{each['use']} on {each['host']}" if each["host"] else each["use"]
        out.print(f"space    {name}: {each['text']}", style="red" if each["low"] else None, markup=False)
    if space.get("low_hosts"):
        out.print(
            f"space    low on {counted(space['low_hosts'], 'host')}: delete unused images or servers", style="red"
        )
    for host, count in report.get("paused_on_full_disk", {}).items():
        text = f"{host}: its disk is full and has paused {counted(count, 'server')}. Free space to resume them"
        out.print(text, style="red", markup=False)
    out.print(f"aliases  {cell(report['aliases'])}", markup=False)
    filters = report.get("filters") or {}
    for name in filters.get("missing", ()):
        out.print(f"filter {name} is enabled, but Jetbridge does not have it", style="yellow", markup=False)
    for key, reader in filters.get("ignored_properties", {}).items():
        out.print(f"aggregate property {key} has no effect: enable {reader}", style="yellow", markup=False)
    for host, error in report["probe_errors"].items():
        out.print(f"{host}: discovery fails, its devices are unknown: {error}", style="red", markup=False)
    for host, error in report["report_errors"].items():
        out.print(f"{host}: its report to Placement fails: {error}", style="red", markup=False)
