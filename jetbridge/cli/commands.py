"""The table of commands, by reader. A command's module is imported only when the command is needed."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from importlib import import_module
from typing import Any, NamedTuple

import typer


class Panel(NamedTuple):
    """Commands by name. Each value is ``MODULE:NAME`` in this package, and names a function or a Typer group."""

    title: str
    common: Mapping[str, str]
    """Shown by ``jetbridge --help``."""
    rare: Mapping[str, str] = {}
    """Shown only by ``jetbridge help``."""


PANELS = (
    Panel(
        "Use a GPU",
        common={
            "login": "login:login",
            "launch": "launch:launch",
            "list": "listing:list_servers",
            "ssh": "tunnels:ssh",
            "jupyter": "jupyter:jupyter",
            "stop": "turns:stop",
            "start": "turns:start",
            "delete": "delete:delete",
            "capacity": "quota:capacity",
            "deadline": "deadline:deadline",
            "change-flavor": "change_flavor:change_flavor",
            "notices": "notices:app",
        },
    ),
    Panel(
        "Do more with your servers",
        common={
            "queue": "queue:queue",
            "reservation": "reservations:reservation",
            "explain": "servers:explain",
            "forward": "tunnels:forward",
            "console": "serial_console:console",
            "rekey": "repair:rekey",
            "rescue": "repair:rescue",
            "grow-disk": "drives:grow_disk",
            "quota": "quota:quota",
        },
        rare={
            "usage": "usage:usage",
            "load": "load:load",
            "release": "turns:release",
            "unshelve": "turns:unshelve",
            "unrescue": "repair:unrescue",
            "shares": "shares:shares",
            "cd": "drives:cd",
            "export": "export:export",
            "import": "export:import_",
            "upgrade-hardware": "upgrade_hardware:upgrade_hardware",
            "help": "overview:help_",
            "version": "status:version",
        },
    ),
    Panel(
        "Set up and run machines",
        common={
            "demo": "demo.command:demo",
            "scan": "scan:scan",
            "init": "init:init",
            "bind": "bind:bind",
            "up": "up:up",
            "join": "join:join",
            "user": "users:user",
            "image": "images:image",
            "flavor": "flavors:flavor",
            "network": "network:network",
            "backups": "backups.command:backups",
        },
        rare={
            "backup": "backup:backup",
            "restore": "backup:restore",
            "adopt": "adopt:adopt",
            "disks": "disks:disks",
            "db": "database:db",
            "fleet": "fleet:fleet",
            "files": "init:files",
            "uninstall": "uninstall:uninstall",
        },
    ),
    Panel(
        "Watch and diagnose machines",
        common={
            "status": "status:status",
            "servers": "servers:servers",
            "hosts": "inventory:host_commands",
            "devices": "devices:devices",
            "doctor": "doctor:doctor",
            "self-test": "self_test:self_test",
        },
        rare={
            "pools": "inventory:pools",
            "vgpu": "vgpu:vgpu",
            "xml": "servers:xml",
            "journey": "journey:journey",
            "audit": "audit:audit",
            "sql": "database:sql",
            "lint": "lint:lint",
            "nova": "nova:nova",
        },
    ),
    Panel(
        "Run separate services",
        common={},
        rare={
            "api": "services:api",
            "conductor": "services:conductor",
            "scheduler": "services:scheduler",
            "compute": "services:compute",
            "placement": "services:placement",
            "helper": "helper:helper",
        },
    ),
)

_HIDDEN = {"package": "package:package"}
"""Only the package's scripts call these."""

_CONTEXT_SETTINGS = {"ssh": {"ignore_unknown_options": True}}  # they go to OpenSSH
_METAVARS = {"config_file": "FILE", "fleet": "FILE", "state_dir": "FOLDER", "listen": "ADDRESS"}

HELP_OPTIONS = ["-h", "--help"]


class LazyCommands(Mapping[str, Any]):
    """The parser of each command, built on first use."""

    def __init__(self) -> None:
        self._places = {name: place for panel in PANELS for name, place in {**panel.common, **panel.rare}.items()}
        self._places.update(_HIDDEN)
        self._built: dict[str, Any] = {}

    def __getitem__(self, name: str) -> Any:
        if name not in self._built:
            self._built[name] = _build(name, self._places[name])
        return self._built[name]

    def __iter__(self) -> Iterator[str]:
        return iter(self._places)

    def __len__(self) -> int:
        return len(self._places)


def _build(name: str, place: str) -> Any:
    module, _, attribute = place.partition(":")
    target = getattr(import_module(f"jetbridge.cli.{module}"), attribute)
    parent = typer.Typer(
        rich_markup_mode="rich", pretty_exceptions_enable=False, context_settings={"help_option_names": HELP_OPTIONS}
    )
    if isinstance(target, typer.Typer):
        parent.add_typer(target, name=name, hidden=name in _HIDDEN)
    else:
        parent.command(name, context_settings=_CONTEXT_SETTINGS.get(name))(target)
    return with_plain_help(typer.main.get_group(parent)).commands[name]


def with_plain_help(command: Any, parent: Any = None) -> Any:
    """Keep Python's notation out of the help of the command and its subcommands.

    By default the parser shows types and limits such as ``<list[Path]>`` and ``[1<=x<=720]``.
    """
    context = command.context_class(command, parent=parent, **command.context_settings)
    for parameter in (*command.params, command.get_help_option(context)):
        if parameter is not None:
            _hide_type(parameter)
            _put_limits_in_words(parameter)
    for subcommand in getattr(command, "commands", {}).values():
        with_plain_help(subcommand, context)
    return command


def _hide_type(parameter: Any) -> None:
    if parameter.param_type_name == "argument":
        # An argument's name is its placeholder. Typer has no setting for the column of types.
        parameter.display_type_rich = lambda ctx: None
    elif parameter.metavar is None:
        name = str(parameter.name)
        parameter.metavar = "" if parameter.is_flag else _METAVARS.get(name, name.upper())


def _put_limits_in_words(parameter: Any) -> None:
    least, most = getattr(parameter, "min", None), getattr(parameter, "max", None)
    if least is None:
        return
    limits = f"At least {least}." if most is None else f"From {least} to {most}."
    parameter.help = f"{parameter.help} {limits}"
    # Only the help reads these two. The parser checks values against the declaration.
    parameter.min = parameter.max = None
