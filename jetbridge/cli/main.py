"""The ``jetbridge`` entry point. Commands import their dependencies lazily to keep --help and completion fast."""

from __future__ import annotations

import os
import sys
from functools import cache
from typing import Annotated, Any

import typer

from jetbridge.cli import (
    adopt,
    audit,
    backup,
    bind,
    change_flavor,
    database,
    deadline,
    devices,
    disks,
    doctor,
    drives,
    export,
    flavors,
    fleet,
    helper,
    images,
    init,
    inventory,
    join,
    journey,
    lint,
    load,
    login,
    network,
    nova,
    package,
    queue,
    quota,
    repair,
    reservations,
    scan,
    self_test,
    serial_console,
    servers,
    services,
    shares,
    status,
    tunnels,
    turns,
    uninstall,
    up,
    upgrade_hardware,
    usage,
    users,
    vgpu,
)
from jetbridge.cli.backups.command import backups
from jetbridge.cli.demo import command as demo
from jetbridge.cli.failures import FAILURE, NOT_FOUND, USAGE, CliError
from jetbridge.errors import JetbridgeError

_METAVARS = {"config_file": "FILE", "fleet": "FILE", "state_dir": "FOLDER", "listen": "ADDRESS"}

INTERRUPTED = 130

app = typer.Typer(
    name="jetbridge",
    no_args_is_help=True,
    rich_markup_mode="rich",
    pretty_exceptions_enable=False,
    context_settings={"help_option_names": ["-h", "--help"], "max_content_width": 120},
)

_RUN = "Run"
_SEPARATE = "Run as separate services"
_INSPECT = "Inspect"
_DIAGNOSE = "Diagnose"
_SHARE = "Share"
_HARDWARE = "Hardware"

app.command(rich_help_panel=_RUN)(init.init)
app.command(rich_help_panel=_RUN)(up.up)
app.command(rich_help_panel=_RUN)(join.join)
app.command(rich_help_panel=_RUN)(init.files)
app.command(rich_help_panel=_RUN)(helper.helper)
app.command(rich_help_panel=_RUN)(demo.demo)


def with_plain_metavars(command: Any, parent: Any = None) -> Any:
    """Give each option of the command and its subcommands a plain placeholder.

    By default the parser shows Python types, such as ``<list[Path]>`` and ``<bool>``.
    """
    context = command.context_class(command, parent=parent, **command.context_settings)
    for parameter in (*command.params, command.get_help_option(context)):
        if parameter is not None and parameter.param_type_name == "option" and parameter.metavar is None:
            name = str(parameter.name)
            parameter.metavar = "" if parameter.is_flag else _METAVARS.get(name, name.upper())
    for subcommand in getattr(command, "commands", {}).values():
        with_plain_metavars(subcommand, context)
    return command


for _service in (services.api, services.conductor, services.scheduler, services.compute, services.placement):
    app.command(rich_help_panel=_SEPARATE)(_service)
app.command(rich_help_panel=_INSPECT)(status.status)
app.command(rich_help_panel=_INSPECT)(servers.servers)
app.command(rich_help_panel=_INSPECT)(servers.explain)
app.command(rich_help_panel=_INSPECT)(journey.journey)
app.command(rich_help_panel=_INSPECT)(servers.xml)
app.command(rich_help_panel=_INSPECT)(serial_console.console)
app.command(rich_help_panel=_INSPECT, context_settings=tunnels.SSH_CONTEXT)(tunnels.ssh)
app.command(rich_help_panel=_INSPECT)(tunnels.forward)
app.command(rich_help_panel=_DIAGNOSE)(repair.rescue)
app.command(rich_help_panel=_DIAGNOSE)(repair.unrescue)
app.command(rich_help_panel=_DIAGNOSE)(repair.rekey)
app.add_typer(devices.devices, name="devices", rich_help_panel=_INSPECT)
app.command(rich_help_panel=_INSPECT)(inventory.pools)
app.add_typer(inventory.host_commands, name="hosts", rich_help_panel=_INSPECT)
app.command(rich_help_panel=_INSPECT)(audit.audit)
app.command(rich_help_panel=_INSPECT)(database.sql)
app.command(rich_help_panel=_DIAGNOSE)(lint.lint)
app.command(rich_help_panel=_DIAGNOSE)(doctor.doctor)
app.command(rich_help_panel=_DIAGNOSE)(self_test.self_test)
app.add_typer(nova.nova, name="nova", rich_help_panel=_DIAGNOSE)
app.command(rich_help_panel=_HARDWARE)(scan.scan)
app.command(rich_help_panel=_HARDWARE)(bind.bind)
app.add_typer(vgpu.vgpu, name="vgpu", rich_help_panel=_INSPECT)
app.command(rich_help_panel=_SHARE)(quota.capacity)
app.add_typer(quota.quota, name="quota", rich_help_panel=_SHARE)
app.command(rich_help_panel=_SHARE)(usage.usage)
app.command(rich_help_panel=_SHARE)(shares.shares)
app.command(rich_help_panel=_SHARE)(deadline.deadline)
app.command(rich_help_panel=_SHARE)(load.load)
app.command(rich_help_panel=_SHARE)(turns.release)
app.command(rich_help_panel=_SHARE)(turns.start)
app.command(rich_help_panel=_SHARE)(turns.unshelve)
app.command(rich_help_panel=_SHARE)(change_flavor.change_flavor)
app.command(rich_help_panel=_SHARE)(drives.grow_disk)
app.add_typer(drives.cd, name="cd", rich_help_panel=_SHARE)
app.add_typer(reservations.reservation, name="reservation", rich_help_panel=_SHARE)
app.command(rich_help_panel=_SHARE)(queue.queue)
app.add_typer(network.network, name="network", rich_help_panel=_SHARE)
app.add_typer(fleet.fleet, name="fleet", rich_help_panel=_HARDWARE)
app.command(rich_help_panel=_RUN)(uninstall.uninstall)
app.command(rich_help_panel=_RUN)(login.login)
app.add_typer(images.image, name="image", rich_help_panel=_RUN)
app.add_typer(flavors.flavor, name="flavor", rich_help_panel=_RUN)
app.add_typer(users.user, name="user", rich_help_panel=_RUN)
app.add_typer(backups, name="backups", rich_help_panel=_RUN)
app.command(rich_help_panel=_RUN)(backup.backup)
app.command(rich_help_panel=_RUN)(backup.restore)
app.command(rich_help_panel=_RUN)(adopt.adopt)
app.command(rich_help_panel=_RUN)(upgrade_hardware.upgrade_hardware)
app.command(rich_help_panel=_RUN)(export.export)
app.command("import", rich_help_panel=_RUN)(export.import_)
app.add_typer(disks.disks, name="disks", rich_help_panel=_RUN)
app.add_typer(package.package, name="package", hidden=True)
app.add_typer(database.db, name="db", rich_help_panel=_RUN)
app.command(rich_help_panel=_INSPECT)(status.version)


def _print_version(wanted: bool) -> None:
    if wanted:
        status.version()
        raise typer.Exit


@app.callback()
def root(
    version: Annotated[
        bool, typer.Option("--version", help="Print the version.", is_eager=True, callback=_print_version)
    ] = False,
) -> None:
    """Get a GPU, or any PCI device, into a virtual machine: from one line in a flavor to a <hostdev> in the guest.

    [bold]First steps[/bold]

      jetbridge demo             watch a device travel into a (simulated) guest

      jetbridge scan             what this machine has, and how to configure it

      jetbridge init             set up this machine

      jetbridge up --fleet FILE  serve a simulated fleet; without: this machine

    [bold]Exit codes[/bold]: 0 done, 1 failed, 2 usage, 3 not found, 4 no service answers.
    """


def main() -> None:
    """Run the command line and exit. Tracebacks are shown only if JETBRIDGE_DEBUG is set."""
    sys.exit(run(sys.argv[1:]))


@cache
def _command() -> Any:
    """Build the parser once, for programs that run many commands."""
    return with_plain_metavars(typer.main.get_command(app))


def run(arguments: list[str]) -> int:
    """Run the command line and return the exit code."""
    for argument in arguments:
        if not _is_text(argument):
            return _fail(f"{argument!a} on the command line is not UTF-8: write it as text", USAGE)
    try:
        code = _command()(arguments, prog_name="jetbridge", standalone_mode=False)
        sys.stdout.flush()
    except CliError as error:
        return _fail(error.message, error.code)
    except JetbridgeError as error:
        return _fail(error.message, NOT_FOUND if error.http_status == 404 else FAILURE)
    except KeyboardInterrupt:
        return INTERRUPTED
    except BrokenPipeError:
        # The reader has exited (`jetbridge devices | head`). Without this, the flush at exit would fail again.
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())
        return FAILURE
    except Exception as error:  # noqa: BLE001  print a message instead of a traceback
        return _unexpected_error(error)
    return code if isinstance(code, int) else 0


def _is_text(argument: str) -> bool:
    try:
        argument.encode()
    except UnicodeEncodeError:  # bytes that Python kept as lone surrogates
        return False
    return True


def _unexpected_error(error: Exception) -> int:
    message = getattr(error, "format_message", None)
    if message is not None:  # a usage error from the parser
        context: Any = getattr(error, "ctx", None)
        command = context.command_path if context is not None else "jetbridge"
        text = message()
        if not text:
            return USAGE
        end = "" if text.endswith(("?", ".")) else "."
        return _fail(f"{text}{end} See `{command} --help`", int(getattr(error, "exit_code", USAGE)))
    if type(error).__name__ == "Abort":
        return INTERRUPTED
    if os.environ.get("JETBRIDGE_DEBUG"):
        raise error
    return _fail(f"unexpected {type(error).__name__}: {error} (JETBRIDGE_DEBUG=1 shows where)", FAILURE)


def _fail(message: str, code: int) -> int:
    print(f"error: {message}", file=sys.stderr)
    return code


if __name__ == "__main__":
    main()
