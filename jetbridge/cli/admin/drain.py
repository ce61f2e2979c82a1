"""jetbridge hosts drain: start, watch and cancel the drain of a host."""

from __future__ import annotations

import signal
import sys
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import TYPE_CHECKING, Annotated

import typer

from jetbridge.cli.shared import completion, own_servers, watch
from jetbridge.cli.shared.failures import FAILURE, NOT_FOUND, USAGE, CliError
from jetbridge.cli.shared.options import Json
from jetbridge.cli.shared.output import cell, note, print_json, print_table, warn
from jetbridge.cli.shared.owner_column import print_with_owners
from jetbridge.cli.shared.progress import progress_bar
from jetbridge.cli.shared.prompts import no_terminal
from jetbridge.cli.shared.server_states import shown_states
from jetbridge.cli.shared.service import Service, with_service
from jetbridge.client.api import Client
from jetbridge.reasons import counted

if TYPE_CHECKING:
    from jetbridge.views.drains import (
        DrainPlan,
        DrainView,
        PlannedServerMove,
        PlannedVolumeMove,
        ServerMove,
        VolumeMove,
    )
    from jetbridge.views.states import MoveState

UNDER_WAY: tuple[MoveState, ...] = ("waiting", "moving", "confirming")
REPEAT = "Fix the causes and repeat the command"


@with_service
def drain(
    service: Service,
    host: Annotated[str, typer.Argument(help="The host to empty.", autocompletion=completion.hosts)],
    dry_run: Annotated[bool, typer.Option("--dry-run", help="Show the plan and change nothing.")] = False,
    yes: Annotated[bool, typer.Option("--yes", "-y", help="Do not ask on a terminal before moving servers.")] = False,
    reason: Annotated[str | None, typer.Option(help="Why the host is disabled. `jetbridge hosts` shows it.")] = None,
    no_wait: Annotated[bool, typer.Option("--no-wait", help="Return when the drain has started.")] = False,
    status: Annotated[bool, typer.Option("--status", help="Show the host's latest drain.")] = False,
    cancel: Annotated[bool, typer.Option("--cancel", help="Stop the drain after its current move.")] = False,
    as_json: Json = False,
    wait_for_jobs: Annotated[
        bool, typer.Option("--wait-for-jobs", help="Let running jobs end, and move their servers afterwards.")
    ] = False,
) -> None:
    """Disable a host and move its servers and volumes to other hosts, one at a time.

    Running servers restart. Each move is confirmed, which deletes the old
    copy of the disk. Whatever cannot move stays as it is, and the exit
    code is then 1. The command can be repeated.

    A running job is interrupted, unless you add --wait-for-jobs. Either way its
    server then stays off, so it needs no free GPU on the other host.

    The service runs the drain, so it continues if this command is killed.
    Repeat the command to watch it again. Ctrl-C stops the drain after its
    current move.

    [bold]Examples[/bold]

      jetbridge hosts drain gpu001 --dry-run

      jetbridge hosts drain gpu001 --wait-for-jobs --reason 'replace a GPU'

      jetbridge hosts drain gpu001 --status
    """
    if dry_run + no_wait + status + cancel > 1 or ((reason or wait_for_jobs) and (status or cancel)):
        raise CliError(
            "give only one of --dry-run, --no-wait, --status and --cancel; the last two take no --reason or"
            " --wait-for-jobs",
            USAGE,
        )
    client = service.connect()
    if status:
        _print_drain(client, host, client.drains.latest(host), as_json)
    elif cancel:
        _print_drain(client, host, client.drains.cancel(host), as_json)
    elif dry_run:
        _dry_run(client, host, wait_for_jobs=wait_for_jobs, as_json=as_json)
    else:
        _run(client, host, reason, yes=yes, no_wait=no_wait, wait_for_jobs=wait_for_jobs, as_json=as_json)


def _dry_run(client: Client, host: str, *, wait_for_jobs: bool, as_json: bool) -> None:
    plan = client.drains.plan(host)
    servers = sum(each["destination"] is None for each in plan["servers"])
    volumes = sum(each["destination"] is None for each in plan["volumes"])
    if as_json:
        print_json({**plan, "dry_run": True, "remaining": servers, "remaining_volumes": volumes})
    else:
        _print_plan(client, plan, wait_for_jobs)
    if servers or volumes:
        raise CliError(f"{_count(servers, volumes)} cannot leave {host}. {REPEAT}", FAILURE)


def _run(
    client: Client, host: str, reason: str | None, *, yes: bool, no_wait: bool, wait_for_jobs: bool, as_json: bool
) -> None:
    """Start a drain unless one is running, and watch it to its end."""
    drain = client.drains.latest(host)
    if drain is not None and drain["running"]:
        if wait_for_jobs and any(map(_interrupts_job, drain["servers"])):
            raise CliError(
                f"{host} is already being drained, without --wait-for-jobs. End that with --cancel, and repeat the command"
            )
        note(f"{host} is already being drained" + (", so --reason is not applied" if reason else ""))
    else:
        plan = client.drains.plan(host)
        if not as_json:
            _print_plan(client, plan, wait_for_jobs)
        jobs = _jobs_to_interrupt(plan, wait_for_jobs)
        _confirm(client, plan, jobs, yes=yes)
        # No other server is restarted, and no other job is interrupted.
        moves = {server["id"]: server["destination"] for server in plan["servers"] if server["destination"]}
        # A cancellation that overtook this request would find nothing to cancel, so Ctrl-C waits for the response.
        with _cancel_on_interrupt(client, host), _interrupt_delayed():
            drain = client.drains.start(host, reason=reason, moves=moves, interrupt_jobs=jobs)
            note(f"{host} is disabled. To undo: openstack compute service set --enable {host} nova-compute")
    with _cancel_on_interrupt(client, host):
        if no_wait:
            _print_drain(client, host, drain, as_json)
            return
        drain = _watch(client, host, drain)
    _report_end(client, host, drain, as_json)


def _interrupts_job(server: ServerMove) -> bool:
    return bool(server["job_id"]) and server["state"] == "waiting" and not server["reason"]


def _jobs_to_interrupt(plan: DrainPlan, wait_for_jobs: bool) -> list[str]:
    if wait_for_jobs:
        return []
    return [server["job_id"] for server in plan["servers"] if server["job_id"] and server["destination"]]


def _confirm(client: Client, plan: DrainPlan, jobs: list[str], *, yes: bool) -> None:
    effects = [f"Disable {plan['host']}"]
    if restarts := sum(server["restarts"] for server in plan["servers"]):
        effects.append(f"restart {counted(restarts, 'server')}")
    if jobs:
        warn(f"the drain interrupts {counted(len(jobs), 'running job')}. With --wait-for-jobs, it lets jobs end first")
        effects.append(f"interrupt {counted(len(jobs), 'job')}")
    if not yes:
        _ask(client, plan, f"{' and '.join(effects)}?")


def _ask(client: Client, plan: DrainPlan, question: str) -> None:
    moving = [server for server in plan["servers"] if server["destination"]]
    if not sys.stdin.isatty():
        if not all(server["is_own"] for server in own_servers.shown(client, [server["id"] for server in moving])):
            raise no_terminal("the drain would move other people's servers, and nothing was changed")
        return
    typer.confirm(question, abort=True, err=True)
    _require_still_off(client, plan["host"], {server["id"] for server in moving if not server["restarts"]})


def _require_still_off(client: Client, host: str, were_off: set[str]) -> None:
    """The service itself leaves out new servers, and waits for new jobs."""
    for server in client.drains.plan(host)["servers"] if were_off else ():
        if server["restarts"] and server["id"] in were_off:
            raise CliError(
                f"nothing was changed, because server {cell(server['name'])} has started since the question. Repeat the command"
            )


def _report_end(client: Client, host: str, drain: DrainView, as_json: bool) -> None:
    """Raise ``CliError`` unless the host is empty."""
    left = watch.read(lambda: client.drains.plan(host))  # unlike the drain, a new plan has what has arrived meanwhile
    servers, volumes = len(left["servers"]), len(left["volumes"])
    if as_json:
        print_json({**drain, "dry_run": False, "remaining": servers, "remaining_volumes": volumes})
    if servers or volumes:
        advice = "The drain was cancelled" if drain["cancelled"] else REPEAT
        raise CliError(f"{_count(servers, volumes)} did not leave {host}. {advice}", FAILURE)
    if not as_json:
        print(f"{host} is empty")


def _count(servers: int, volumes: int) -> str:
    counts = {"server": servers, "volume": volumes}
    return " and ".join(counted(count, noun) for noun, count in counts.items() if count)


@contextmanager
def _cancel_on_interrupt(client: Client, host: str) -> Iterator[None]:
    try:
        yield
    except KeyboardInterrupt:
        client.drains.cancel(host)
        note(f"the drain stops after its current move. See: jetbridge hosts drain {host} --status")
        raise


@contextmanager
def _interrupt_delayed() -> Iterator[None]:
    """Deliver a Ctrl-C only when the block has ended. This takes a handler, because Windows has no signal mask."""
    if threading.current_thread() is not threading.main_thread():  # only that one is interrupted
        yield
        return
    received: list[int] = []
    previous = signal.signal(signal.SIGINT, lambda number, frame: received.append(number))
    try:
        yield
    finally:
        signal.signal(signal.SIGINT, previous)
        if received:
            signal.raise_signal(signal.SIGINT)


def _watch(client: Client, host: str, drain: DrainView) -> DrainView:
    """Print the progress and the result of each move. Return the drain when it has ended."""
    polled = watch.polls(lambda: client.drains.latest(host))

    def poll() -> DrainView:
        try:
            latest = next(polled)
        except CliError as error:
            raise CliError(
                f"{error.message}. The drain is not cancelled. Repeat the command to watch it", error.code
            ) from None
        if latest is None or latest["id"] != drain["id"]:
            raise CliError("the drain has ended and another has started. Repeat the command to watch that one")
        return latest

    pending = [index for index, move in enumerate(_moves(drain)) if move["destination"]]
    total = len(pending)
    awaited: set[int] = set()
    while pending:
        moves = _moves(drain)
        ready = [index for index in pending if not _awaits_job(moves[index])]
        if not ready:
            for index in sorted(set(pending) - awaited):
                watch.tell(f"{moves[index]['name']}: waiting for its job to end")
            awaited.update(pending)
            drain = poll()
            continue
        index = min(ready, key=lambda each: moves[each]["state"] == "waiting")
        label = f"[{total - len(pending) + 1}/{total}] {cell(moves[index]['name'])}"
        drain = _follow_move(drain, index, label, poll)
        if not _awaits_job(move := _moves(drain)[index]):
            pending.remove(index)
            print(f"{label}: {_outcome(move)}", file=sys.stderr)
    while drain["running"]:
        drain = poll()
    return drain


def _follow_move(drain: DrainView, index: int, label: str, poll: Callable[[], DrainView]) -> DrainView:
    """Show one move's progress. Return the drain when that has ended, or turns out to wait for a job."""
    move, reason = _moves(drain)[index], None
    if move["state"] not in UNDER_WAY:
        return drain
    with progress_bar(f"{label}: moving to {move['destination']}") as show:
        while move["state"] in UNDER_WAY and not _awaits_job(move):
            show(move["progress"] or 0)
            if move["reason"] and move["reason"] != reason:
                reason = move["reason"]
                warn(reason)
            drain = poll()
            move = _moves(drain)[index]
    return drain


def _awaits_job(move: ServerMove | VolumeMove) -> bool:
    return move["state"] == "waiting" and move["reason"] is not None


def _moves(drain: DrainView) -> list[ServerMove | VolumeMove]:
    return [*drain["servers"], *drain["volumes"]]


def _outcome(server: ServerMove | VolumeMove) -> str:
    state = "done" if server["moved"] else server["state"]
    return f"{state}: {cell(server['reason'])}" if server["reason"] else state


def _print_drain(client: Client, host: str, drain: DrainView | None, as_json: bool) -> None:
    if drain is None:
        raise CliError(f"no drain of {host} is recorded", NOT_FOUND)
    if as_json:
        print_json(drain)
        return
    if drain["running"]:
        state = "stops after its current move" if drain["cancelled"] else "is running"
    else:
        state = "was cancelled" if drain["cancelled"] else "has ended"
    print(f"the drain of {host} {state}")
    rows = [(server["name"], server["destination"], _outcome(server)) for server in drain["servers"]]
    ids = [server["id"] for server in drain["servers"]]
    print_with_owners(client, ("SERVER", "DESTINATION", "STATE"), rows, ids, empty=f"{host} had no servers")
    if rows := [(each["name"], each["destination"], _outcome(each)) for each in drain["volumes"]]:
        print()
        print_table(("VOLUME", "DESTINATION", "STATE"), rows, empty="")


def _print_plan(client: Client, plan: DrainPlan, wait_for_jobs: bool) -> None:
    states = shown_states(client)
    rows = [
        (
            server["name"],
            states.get(server["id"], server["status"]),
            server["flavor"],
            _planned_action(server, wait_for_jobs),
        )
        for server in plan["servers"]
    ]
    ids = [server["id"] for server in plan["servers"]]
    print_with_owners(client, ("SERVER", "STATUS", "FLAVOR", "PLAN"), rows, ids, empty=f"{plan['host']} has no servers")
    if plan["volumes"]:
        print()
        print_table(("VOLUME", "KIND", "SIZE", "PLAN"), [_volume_row(each) for each in plan["volumes"]], empty="")
    sys.stdout.flush()  # the question and the progress follow on stderr


def _planned_action(server: PlannedServerMove, wait_for_jobs: bool) -> str:
    if server["destination"] is None:
        return f"cannot move: {server['reason']}"
    if server["is_starting"]:
        return f"moves to {server['destination']}, and its start goes on"
    if server["job_id"]:
        fate = "its job ends first" if wait_for_jobs else "its job is interrupted"
        return f"{fate}, then it moves to {server['destination']} and stays off"
    if server["restarts"]:
        return f"restarts on {server['destination']}"
    return f"moves to {server['destination']}, stays off"


def _volume_row(volume: PlannedVolumeMove) -> tuple[str, ...]:
    action = f"moves to {volume['destination']}" if volume["destination"] else f"cannot move: {volume['reason']}"
    return volume["name"], volume["kind"], f"{volume['size']} GiB", action
