"""jetbridge api, conductor, scheduler and compute: each runs one service as a separate process."""

from __future__ import annotations

import threading
from collections.abc import Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from jetbridge.cli.machine import garbage_collector
from jetbridge.cli.machine.lint import warn_at_start
from jetbridge.cli.machine.stop_signal import StopSignal, maybe_force_exit
from jetbridge.cli.machine.up import DEFAULT_PORT, PLACEMENT_PORT, ApiAddress, ApiPort, parse_port, shutdown_message
from jetbridge.cli.shared.options import StateDir
from jetbridge.client.locations import state_dir_or_default

if TYPE_CHECKING:
    from jetbridge.config.fleet import Fleet
    from jetbridge.config.settings import Settings
    from jetbridge.service.process import Process

ConfigFile = Annotated[
    list[Path] | None,
    typer.Option(
        "--config-file", help="Configuration file. A jetbridge.conf must set [DEFAULT]transport_url. Can be repeated."
    ),
]
FleetFile = Annotated[
    Path | None,
    typer.Option(
        "--fleet",
        help="The fleet file of the simulated hosts. All services must use the same one.",
        show_default="real hosts",
    ),
]


def api(
    config_file: ConfigFile = None,
    fleet: FleetFile = None,
    state_dir: StateDir = None,
    listen: ApiAddress = "127.0.0.1",
    port: ApiPort = DEFAULT_PORT,
) -> None:
    """Serve the HTTP APIs alone; the other services are reached over RabbitMQ.

    Prints [bold]ready URL[/bold]. SIGTERM or Ctrl-C stops it.

    [bold]Examples[/bold]

      jetbridge api --config-file /etc/jetbridge/jetbridge.conf
    """
    stop = StopSignal()
    from jetbridge.api.middleware.guards import check_auth_is_chosen
    from jetbridge.service.api import ApiProcess

    settings, simulated = _load(config_file, fleet)
    if simulated is None:
        check_auth_is_chosen(settings)
    _serve(ApiProcess(settings, simulated, state_dir_or_default(state_dir), listen, port), stop)


def conductor(config_file: ConfigFile = None, fleet: FleetFile = None, state_dir: StateDir = None) -> None:
    """Run a conductor, which coordinates builds, moves, deletes and drains.

    Several conductors can share the work. SIGTERM stops it.

    [bold]Examples[/bold]

      jetbridge conductor --config-file /etc/jetbridge/jetbridge.conf
    """
    stop = StopSignal()
    from jetbridge.service.conductor import ConductorProcess

    settings, simulated = _load(config_file, fleet)
    _serve(ConductorProcess(settings, simulated, state_dir_or_default(state_dir)), stop)


def scheduler(config_file: ConfigFile = None, fleet: FleetFile = None, state_dir: StateDir = None) -> None:
    """Run a scheduler, which selects a host for each server.

    Several schedulers can share the work. SIGTERM stops it.

    [bold]Examples[/bold]

      jetbridge scheduler --config-file /etc/jetbridge/jetbridge.conf
    """
    stop = StopSignal()
    from jetbridge.service.scheduler import SchedulerProcess

    settings, simulated = _load(config_file, fleet)
    _serve(SchedulerProcess(settings, simulated, state_dir_or_default(state_dir)), stop)


def compute(
    config_file: ConfigFile = None,
    fleet: FleetFile = None,
    host: Annotated[
        list[str] | None,
        typer.Option(
            "--host",
            help="Serve only this host of the fleet, or those matching a pattern such as 'gpu0*'. Can be repeated.",
            show_default="all",
        ),
    ] = None,
    state_dir: StateDir = None,
) -> None:
    """Serve as the agent of this machine, or of hosts of a simulated fleet.

    After `jetbridge join` it needs only its link to a controller. Otherwise it
    uses the database and RabbitMQ, and SIGHUP reads the fleet file again.
    SIGTERM stops it.

    [bold]Examples[/bold]

      jetbridge compute --config-file /etc/nova/nova.conf --config-file /etc/jetbridge/jetbridge.conf

      jetbridge compute --config-file jetbridge.conf --fleet fleet.yaml --host 'gpu0*'
    """
    stop = StopSignal()
    from jetbridge.service.host_process import own_credential, stored_credentials

    state = state_dir_or_default(state_dir)
    if stored_credentials(state) if fleet else own_credential(state):
        _serve_joined(config_file, fleet, host or (), state, stop)
        return
    from jetbridge.service.compute import ComputeProcess

    settings, simulated = _load(config_file, fleet)
    process = ComputeProcess(settings, simulated, state_dir_or_default(state_dir), host or ())
    process.on_hangup.append(lambda: threading.Thread(target=process.reload, name="reload").start())
    _serve(process, stop)


def placement(
    config_file: ConfigFile = None,
    state_dir: StateDir = None,
    listen: Annotated[
        str,
        typer.Option(
            "--listen",
            help="Listen address. The port has no TLS, so other machines use the API's /placement.",
        ),
    ] = "127.0.0.1",
    port: Annotated[
        int, typer.Option("--port", parser=parse_port, metavar="PORT", help="Port to serve on; 0 takes a free one.")
    ] = PLACEMENT_PORT,
) -> None:
    """Run the embedded Placement for separate services.

    Run one, unless you already have a Placement. Its database is
    placement.sqlite3 in the state folder. Prints [bold]ready URL[/bold] for
    \\[placement]endpoint_override. SIGTERM or Ctrl-C stops it.

    [bold]Examples[/bold]

      jetbridge placement --state-dir /var/lib/jetbridge
    """
    stop = StopSignal()
    from jetbridge.cli.machine.configuration import settings_of
    from jetbridge.service.placement_process import PlacementProcess

    settings = settings_of(config_file)
    _serve(PlacementProcess(settings, state_dir_or_default(state_dir), listen, port), stop)


def _load(config_file: list[Path] | None, fleet: Path | None) -> tuple[Settings, Fleet | None]:
    from jetbridge.cli.machine.configuration import announce_outside_services, settings_of
    from jetbridge.config.fleet import load_fleet

    settings = settings_of(config_file)
    announce_outside_services(settings, simulated_fix="configure only test services" if fleet else None)
    simulated = load_fleet(fleet) if fleet else None
    warn_at_start(config_file, simulated)
    return settings, simulated


def _serve_joined(
    config_file: list[Path] | None, fleet: Path | None, patterns: Sequence[str], state: Path, stop: StopSignal
) -> None:
    from jetbridge.cli.machine.configuration import settings_of
    from jetbridge.cli.shared.output import note, warn
    from jetbridge.config.sides import unused_on_host
    from jetbridge.service.host_process import HostProcess

    settings = settings_of(config_file)
    if unused := unused_on_host(settings):
        warn(f"a joined host does not use {', '.join(unused)}. Remove them here; the controller's values apply")
    process = HostProcess(settings, state, fleet, patterns)
    try:
        typer.echo(f"ready {process.start()}")
        stop.wait(lambda: None)
    finally:
        process.stop()
    note("stopped")
    maybe_force_exit(at_once=True)


def _serve(process: Process, stop: StopSignal) -> None:
    from jetbridge.cli.shared.output import log_warnings_shown, note

    with log_warnings_shown(f"the logs in {process.state.path}"):
        location = process.start()
    try:
        garbage_collector.tune_gc()
        typer.echo(f"ready {location}")
        stop.wait(process.hangup)
        note(shutdown_message(process.running_operations()))
    finally:
        process.stop()
    note("stopped")
    maybe_force_exit(at_once=process.left_behind)
