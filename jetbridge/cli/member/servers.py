"""Commands that inspect servers."""

from __future__ import annotations

import sys
from collections.abc import Sequence
from typing import TYPE_CHECKING, Annotated

import typer

from jetbridge.cli.member.server_load import age, figure, idle_notice
from jetbridge.cli.shared import completion, guest_state
from jetbridge.cli.shared.failures import USAGE, CliError
from jetbridge.cli.shared.findings import exit_on_error, print_findings
from jetbridge.cli.shared.options import Json
from jetbridge.cli.shared.output import cell, note, print_json, warn
from jetbridge.cli.shared.own_servers import Others, Server, resolve
from jetbridge.cli.shared.sentences import is_waiting, said
from jetbridge.cli.shared.server_states import shown_state
from jetbridge.cli.shared.service import Service, with_service
from jetbridge.cli.shared.times import local_time, with_local_times
from jetbridge.findings import Finding
from jetbridge.reasons import NOT_CHECKED_IN_PLACEMENT, OTHER_DEVICES, counted

if TYPE_CHECKING:
    from jetbridge.views.dry_run import DryRunView
    from jetbridge.views.servers import ServerView
    from jetbridge.views.states import CopyState, FootprintName
    from jetbridge.views.verdicts import ServerExplanation, VerdictView

MAX_HOSTS_SHOWN = 10


@with_service
def servers(service: Service, as_json: Json = False) -> None:
    """List servers with their owners, age, load, hosts and devices.

    GPU-STATE is the guest's report on its worst GPU: ready, no driver, unusable
    or unknown. The next step, and warnings about a guest, follow the table.

    IDLE is the time since the server last used its GPUs, CPUs, disks or network.
    A dash means that a figure is unknown. vGPUs are listed by UUID.

    [bold]Examples[/bold]

      jetbridge servers

      jetbridge servers --json | jq -r '.[] | select(.vm_state == "error") | .fault'
    """
    from jetbridge.cli.member.notices import print_current
    from jetbridge.cli.shared.output import print_json, print_table

    client = service.connect()
    found = client.servers.list()
    if as_json:
        print_json(found)
        return
    columns = ("ID", "NAME", "STATE", "TASK", "HOST", "FLAVOR", "OWNER", "AGE", "GPU", "CPU", "IDLE", "DEVICES")
    rows = [
        (
            each["id"],
            each["name"],
            _state(each),
            _task(each),
            each.get("host"),
            each["flavor"],
            each["user"],
            age(each["created_at"]),
            figure("gpu", each["load"]["gpu"]) if each["load"] else None,
            figure("cpu", each["load"]["cpu"]) if each["load"] else None,
            age(each["idle"]["since"]),
            each["held_as"],
            guest_state.state_label(each),
        )
        for each in found
    ]
    empty = "there are no servers: make one with `jetbridge launch NAME`"
    optional = ("ID", "CPU", "AGE", "FLAVOR", "IDLE", "GPU", "GPU-STATE", "TASK")
    print_table((*columns, "GPU-STATE"), rows, empty=empty, optional=optional)
    explained = set()
    for each in found:
        if sentence := each["sentence"]:
            note(f"{cell(each['name'])}: {said(sentence)}")
            explained.add((each["id"], sentence["code"]))
        if each["idle"]["release_at"]:
            warn(cell(idle_notice(each)))
            explained.add((each["id"], "soon.idle"))
        for text in guest_state.notices(each):
            warn(cell(text))
    if any(map(guest_state.is_unexplained, found)):
        note("`jetbridge explain SERVER` says why a GPU state is unknown")
    print_current(client, explained)


def _task(server: ServerView) -> str | None:
    if is_waiting(server) and server["copy"] is None:
        return None
    done = f"{server['progress']}%"
    notes: dict[CopyState | None, str] = {
        "waiting": "waits to copy",
        "running": f"copying, {done}",
        "volumes": f"copying a volume, {done}",
    }
    note = notes.get(server["copy"])
    return f"{server['task_state'] or 'attaching'} ({note})" if note else server["task_state"]


def _state(server: ServerView) -> str:
    notes: dict[FootprintName, str] = {"disks_only": " (released)", "without_gpus": " (without GPUs)"}
    note = notes.get(server["footprint"], "")
    if server["sentence"] and server["sentence"]["code"] == "stopped.full_disk":
        note = " (host disk is full)"
    return server["state"] + note


@with_service
def xml(service: Service, server: Server, as_json: Json = False) -> None:
    """Print a server's current libvirt domain XML.

    For a running server this is the live XML, which includes the guest
    addresses and aliases that libvirt assigned to the devices.

    [bold]Examples[/bold]

      jetbridge xml my-server | grep -A4 hostdev
    """
    from jetbridge.cli.shared.output import print_json

    client = service.connect()
    result = client.servers.xml(resolve(client, server, Others.READ).id)
    if as_json:
        print_json(result)
        return
    sys.stdout.write(result["xml"].rstrip("\n") + "\n")


@with_service
def explain(
    service: Service,
    server: Annotated[
        str | None,
        typer.Argument(help="Id or name of the server.", metavar="[SERVER]", autocompletion=completion.servers),
    ] = None,
    as_json: Json = False,
    flavor: Annotated[str | None, typer.Option("--flavor", help="Dry run: name or id of a flavor.")] = None,
    image: Annotated[str | None, typer.Option("--image", help="Dry run: name or id of an image.")] = None,
    count: Annotated[int, typer.Option("--count", min=1, help="Dry run: number of servers.")] = 1,
    zone: Annotated[str | None, typer.Option("--availability-zone", help="Dry run: only hosts of this zone.")] = None,
) -> None:
    r"""Explain how a server's host was chosen, or why no host fits.

    First shows whether each of the server's GPUs works, and any warnings.
    Groups the refused hosts by reason. Each group shows the rule that failed,
    the number of matching devices and a possible fix. A deleted server can be
    explained for \[jetbridge]keep_days.

    With --flavor it is a dry run: it shows where new servers would go, or the
    smallest change that would help. It exits with 1 if they do not fit.

    [bold]Examples[/bold]

      jetbridge explain my-server

      jetbridge explain --flavor gpu.large --count 4
    """
    from jetbridge.cli.shared.output import print_json

    if bool(server) == bool(flavor) or (server and (image or zone or count != 1)):
        raise CliError("give either SERVER, or --flavor and its options. See `jetbridge explain --help`", USAGE)
    client = service.connect()
    if not server:
        dry_run = client.scheduler.dry_run(str(flavor), image=image, count=count, availability_zone=zone)
        show_dry_run(dry_run, as_json=as_json)
        return
    result = client.servers.explain(resolve(client, server, Others.READ, deleted_too=True).id)
    if as_json:
        print_json(result)
        return
    from jetbridge.cli.shared.output import console

    out = console()
    state = shown_state(client, result["server"], result["vm_state"])
    for line, style in explanation(result, state):
        out.print(line, style=style or None, markup=False)


def explanation(result: ServerExplanation, state: str) -> Sequence[tuple[str, str]]:
    """Format the explanation as (line, style) pairs. ``state`` is the word for the server's state."""
    place = f" on {result['host']}" if result["host"] else ""
    lines = [(said(result["sentence"]), "bold")] if result["sentence"] else []
    lines.append((f"{result['name']} ({result['server']}): {state}{place}", "bold"))
    if result["fault"]:
        whole_message = result["details"] or result["fault"]
        lines.append((f"fault: {with_local_times(whole_message)}", "red"))
    if owner := result["user"]:
        lines.append((f"owner: {cell(owner)}", ""))
    lines += guest_state.explanation_lines(result)
    lines += [(f"warning: {with_local_times(text)}", "yellow") for text in result["warnings"]]
    attempt = None
    attempts_with_a_fit = {verdict["attempt"] for verdict in result["verdicts"] if verdict["passed"]}
    for verdict in result["verdicts"]:
        if verdict["attempt"] != attempt:
            attempt = verdict["attempt"]
            lines.append(
                (f"attempt {attempt}, {local_time(verdict['created_at'], exact=True)}, {verdict['request_id']}", "dim")
            )
        # If some hosts passed, those that only have other kinds of devices need no advice.
        lines += _verdict_lines(verdict, advised=verdict["rule"] != OTHER_DEVICES or attempt not in attempts_with_a_fit)
    if any(verdict["hosts"] is None for verdict in result["verdicts"]):
        lines.append(("only administrators see host names", "dim"))
    if not result["verdicts"]:
        lines.append(
            (
                "no scheduling result is stored: an earlier server of the request found no host (see the fault), it failed before scheduling, or the"
                " explanation is older than [jetbridge]keep_days",
                "",
            )
        )
    return lines


def _verdict_lines(verdict: VerdictView, *, advised: bool) -> list[tuple[str, str]]:
    """Format one verdict: a group of hosts with the same filter result. ``advised`` includes its hint."""
    count = verdict["host_count"]
    hosts = "1 host" if count == 1 else f"{count} hosts"
    if verdict["rule"] == NOT_CHECKED_IN_PLACEMENT.rule:
        lines = [(f"  {hosts} {verdict['text']}", "dim")]
    elif verdict["passed"]:
        chosen = f" and was {verdict['text']}" if verdict["text"] else ""
        lines = [(f"  {hosts} passed every filter{chosen}", "green")]
    else:
        request = f" [{verdict['request']}]" if verdict["request"] else ""
        candidate_counts = ""
        if verdict["after"] is not None and (verdict["before"] or 0) > verdict["after"]:
            candidates = "1 candidate" if verdict["before"] == 1 else f"{verdict['before']} candidates"
            candidate_counts = f" ({candidates} before this rule, {verdict['after']} after)"
        lines = [
            (
                f"  {hosts} refused by {verdict['filter']}{request}: {with_local_times(cell(verdict['text']))}{candidate_counts}",
                "yellow",
            ),
            (f"    rule {verdict['rule']}", "dim"),
        ]
        if verdict["hint"] and advised:
            lines.append((f"    hint: {with_local_times(verdict['hint'])}", "cyan"))
    if verdict["hosts"]:
        shown = ", ".join(verdict["hosts"][:10])
        more = f", and {count - 10} more" if count > 10 else ""
        lines.append((f"    {shown}{more}", "dim"))
    return lines


def show_dry_run(result: DryRunView, *, as_json: bool) -> None:
    """Print at most one screen of text. Exit with 1 if the servers do not fit."""
    findings = [Finding.from_message(each) for each in result["findings"]]
    if as_json:
        print_json(result)
    else:
        if sentence := said(result["sentence"]):
            print(sentence)
        if result["fits"]:
            print(cell(result["summary"]))
            for each in result["placements"][:MAX_HOSTS_SHOWN]:
                print(f"  {each['host']}: {counted(each['servers'], 'server')}")
            if rest := result["placements"][MAX_HOSTS_SHOWN:]:
                print(f"  and {counted(len(rest), 'more host')} (--json lists them)")
            if result["placements"] and (first := result["placements"][0])["weigher"]:
                print(cell(f"{first['host']} would be {first['text']}"))
        print_findings(findings)
    exit_on_error(findings)
