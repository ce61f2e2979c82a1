"""jetbridge up: the whole service in one process."""

from __future__ import annotations

import gc
import shlex
import socket
from dataclasses import replace
from pathlib import Path
from typing import Annotated

import typer

from jetbridge.cli.machine import garbage_collector
from jetbridge.cli.machine.lint import warn_at_start
from jetbridge.cli.machine.stop_signal import StopSignal, maybe_force_exit
from jetbridge.cli.shared.options import ConfigFile, DatabaseUrl, StateDir
from jetbridge.client.locations import state_dir_or_default
from jetbridge.reasons import counted

DEFAULT_PORT = 8774
PLACEMENT_PORT = 8778
DRAIN_SECONDS = 30.0
"""A copy of the value in ``rpc.inprocess``, which only a running service should import."""


def parse_port(text: str | int) -> int:
    # Typer's own message does not include the invalid number.
    if not str(text).isdecimal() or int(text) > 65535:
        raise typer.BadParameter(f"{text!r} is not a port: write a number from 1 to 65535, or 0 for a free one")
    return int(text)


ApiAddress = Annotated[
    str,
    typer.Option(
        "--listen", help="Listen address. A non-loopback address needs passwords, and TLS or \\[api]public_endpoint."
    ),
]
ApiPort = Annotated[
    int, typer.Option("--port", parser=parse_port, metavar="PORT", help="Port to serve on; 0 takes a free one.")
]


def choose_placement_port(port: int, placement_port: int | None) -> int:
    """Choose Placement's port. A second instance, which has another API port, takes a free one."""
    if placement_port is not None:
        return placement_port
    if port in (0, DEFAULT_PORT):
        return PLACEMENT_PORT if port else 0
    try:
        socket.create_server(("127.0.0.1", PLACEMENT_PORT)).close()
    except OSError:
        return 0
    return PLACEMENT_PORT


def up(
    config_file: ConfigFile = None,
    fleet: Annotated[
        Path | None, typer.Option("--fleet", help="Simulate the hosts of this fleet file.", show_default="this machine")
    ] = None,
    state_dir: StateDir = None,
    listen: ApiAddress = "127.0.0.1",
    port: ApiPort = DEFAULT_PORT,
    placement_port: Annotated[
        int | None,
        typer.Option(
            "--placement-port",
            parser=parse_port,
            metavar="PORT",
            help="Port of the embedded Placement; 0 takes a free one.",
            show_default=f"{PLACEMENT_PORT}, or a free one beside another instance",
        ),
    ] = None,
    database: DatabaseUrl = None,
    ignore_outside_services: Annotated[
        bool,
        typer.Option(
            "--ignore-outside-services",
            help="Use the embedded services instead of the OpenStack services that the configuration names.",
        ),
    ] = False,
) -> None:
    """Serve: API, conductor, scheduler and the agents of all hosts, in one process.

    Placement runs beside it as a process of its own, unless \\[placement] names
    another one. Without --fleet it manages this machine through libvirt, and needs
    \\[api]auth_strategy in a jetbridge.conf. State (database,
    log, images, clouds.yaml) is kept in the state folder. Prints a line to
    paste for `openstack`, then [bold]ready URL[/bold]. SIGTERM or Ctrl-C stops it.
    SIGHUP reloads users, policy and certificate, and reopens the log.

    [bold]Examples[/bold]

      jetbridge up --fleet fleet.yaml

      jetbridge up --config-file /etc/nova/nova.conf --config-file jetbridge.conf
    """
    # Install the signal handlers first, so that a signal during start-up also stops the service cleanly.
    stop = StopSignal()
    from jetbridge.api.middleware.guards import check_auth_is_chosen
    from jetbridge.cli.machine.configuration import announce_outside_services, report_overridden_options, settings_of
    from jetbridge.cli.shared.output import log_warnings_shown, note
    from jetbridge.config.fleet import load_fleet
    from jetbridge.config.outside import without_outside_services
    from jetbridge.service.allinone import AllInOne
    from jetbridge.service.systemd import notify_ready

    settings = settings_of(config_file, database)
    if fleet is None:
        check_auth_is_chosen(settings)
    if ignore_outside_services:
        settings = without_outside_services(settings)
    folder = state_dir_or_default(state_dir)
    simulated = load_fleet(fleet) if fleet else None
    warn_at_start(config_file, simulated)
    service = AllInOne(
        settings,
        simulated,
        folder,
        listen,
        port,
        placement_port=choose_placement_port(port, placement_port),
    )
    if fleet:
        report_overridden_options(fleet, settings, service.settings)
    announce_outside_services(
        replace(service.settings, transport_url=None),  # one process needs no message bus
        simulated_fix="add --ignore-outside-services to prevent this" if fleet else None,
    )
    with log_warnings_shown(service.state.log):
        base_url = service.start()
    try:
        garbage_collector.tune_gc()
        settings = service.settings  # with the fleet file's options
        if settings.auth_strategy == "http_basic":
            note(f"clients need OS_USERNAME and OS_PASSWORD too, of a user in {settings.http_basic_auth_user_file}")
        elif settings.auth_strategy == "keystone":
            note("clients need OS_USERNAME, OS_PASSWORD and OS_PROJECT_NAME too, or your usual Keystone cloud")
        note(f"the web console is at {(settings.api_public_endpoint or base_url).rstrip('/')}/ui/")
        typer.echo(f"export OS_CLIENT_CONFIG_FILE={shlex.quote(str(folder / 'clouds.yaml'))} OS_CLOUD=jetbridge")
        typer.echo(f"ready {base_url}")
        notify_ready()
        stop.wait(service.hangup)
        note(shutdown_message(service.running_operations()))
    finally:
        service.stop()
    note("stopped")
    maybe_force_exit(at_once=service.left_behind)
    gc.freeze()  # otherwise the interpreter spends seconds on garbage collection at exit


def shutdown_message(builds: int) -> str:
    """Return the shutdown message. It explains the wait, because a second Ctrl-C would leave builds half done."""
    if not builds:
        return "stopping"
    return f"stopping: waiting for {counted(builds, 'build')} (at most {DRAIN_SECONDS:g} s)"
