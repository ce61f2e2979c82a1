"""Reads and writes the user's OpenSSH configuration, so that any program reaches SERVER.jetbridge."""

from __future__ import annotations

import os
import stat
import subprocess
import sys
from collections.abc import Mapping, Sequence
from contextlib import closing, suppress
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING

import typer

from jetbridge.cli.member import ssh_config, ssh_keys
from jetbridge.cli.member.ssh_config import INCLUDE, OWN_CONFIG, SERVERS, SUFFIX, Invocation
from jetbridge.cli.shared import own_servers
from jetbridge.cli.shared.failures import NOT_FOUND, CliError
from jetbridge.cli.shared.output import warn
from jetbridge.cli.shared.service import Service
from jetbridge.files.atomic import replace_file

if TYPE_CHECKING:
    from jetbridge.views.servers import ServerView

_HEADER = "# Written by `jetbridge ssh`, which replaces this file. Put your own settings in ~/.ssh/config.\n"


def invocation(service: Service) -> Invocation:
    """Return how an ssh that has this command's environment calls the same service."""
    state_dir = service.state_dir and service.state_dir.absolute()
    options = {"--url": service.url, "--state-dir": state_dir, "--user": service.user}
    given = {name: str(value) for name, value in options.items() if value}
    return Invocation(sys.executable, given, {}, on_windows=sys.platform == "win32")


def _lasting_invocation(service: Service) -> Invocation:
    """An editor that the desktop starts does not have this shell's variables."""
    variables = {}
    if cloud := os.environ.get("OS_CLOUD"):
        variables["OS_CLOUD"] = cloud
    if file := os.environ.get("OS_CLIENT_CONFIG_FILE"):
        variables["OS_CLIENT_CONFIG_FILE"] = str(Path(file).absolute())
    return replace(invocation(service), variables=variables)


def configuration(service: Service) -> str:
    client = _lasting_invocation(service)
    proxy = ssh_config.proxy_lines(client)
    try:
        return ssh_config.look_up_lines(client) + proxy
    except CliError as error:
        warn(f"{error.message}. Until then, programs need the login name, as in LOGIN@NAME{SUFFIX}")
        return proxy


def set_up(service: Service) -> None:
    _write_own(OWN_CONFIG, configuration(service))
    path = ssh_keys.folder() / "config"
    try:
        _include_in(path)
    except OSError as error:
        raise CliError(
            f"cannot change {path}: {error.strerror or error}. Make `{INCLUDE}` its first line yourself"
        ) from None
    if service.password:
        warn("the password is not stored. Run `jetbridge login`, or give each program JETBRIDGE_PASSWORD")
    typer.echo(f"{path} includes {OWN_CONFIG}.")
    typer.echo(f"ssh, scp, rsync and editors now reach each of your servers as NAME{SUFFIX}, also later ones.")


def _include_in(path: Path) -> None:
    try:
        before, mode = path.read_bytes(), path.stat().st_mode
    except FileNotFoundError:
        replace_file(path, ssh_config.with_include(b""))
        return
    after = ssh_config.with_include(before)
    if after == before:
        return
    if not (stat.S_ISREG(mode) and mode & stat.S_IWUSR):
        raise OSError("it is not a writable file")
    if b"\0" in before:  # Windows PowerShell's >> writes UTF-16
        raise OSError("it is not in UTF-8")
    replace_file(path, after, stat.S_IMODE(mode))


def look_up(service: Service, host: str) -> None:
    """Write the settings of the server that has this host name now. ssh reads them only if this succeeds."""
    name = host.removesuffix(SUFFIX)
    ssh_config.require_host_name(name)
    file = f"{SERVERS}/host-{name}.conf"  # without the prefix, Windows would take "aux" for a device
    try:
        with closing(service.connect()) as client:
            server = own_servers.find(client, name)
            identities = ssh_keys.identities_for(client, server["id"])
    except CliError as error:
        if error.code == NOT_FOUND:
            with suppress(OSError):
                (ssh_keys.folder() / file).unlink()
        raise typer.Exit(error.code) from None  # the ProxyCommand runs next, and reports the cause

    without_look_up = ["-o", "HostName=none", "-o", "CanonicalizeHostname=no"]
    settings = settings_for(f"{name}{SUFFIX}", without_look_up)
    # A User for this server is the user's choice. One for all hosts is meant for other machines.
    has_own_login = settings.get("user") != settings_for("any-host", without_look_up).get("user")
    login = None if has_own_login else server["login_name"]
    _write_own(file, ssh_config.server_lines(name, server["id"], login, identities, host_key_options(server, settings)))


def settings_for(destination: str, arguments: Sequence[str]) -> dict[str, str]:
    """Return what the user's configuration and these arguments of ssh set."""
    command = ["ssh", "-G", destination, *arguments]
    try:
        done = subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, errors="replace", check=False)
    except FileNotFoundError:  # an editor may bring an ssh that is not on the path
        return {}
    return dict(line.split(" ", 1) for line in done.stdout.splitlines() if " " in line)


def host_key_options(server: ServerView, settings: Mapping[str, str]) -> list[str]:
    if server["vm_state"] == "rescued":  # each rescue system has a new host key, and the tunnel identifies the server
        return [f"UserKnownHostsFile={os.devnull}", "StrictHostKeyChecking=no"]
    if settings.get("stricthostkeychecking") == "ask":
        # The user could not check a new key. A changed one is still refused.
        return ["StrictHostKeyChecking=accept-new"]
    return []


def _write_own(name: str, lines: str) -> None:
    """Write one of our files below ~/.ssh."""
    path, data = ssh_keys.folder() / name, (_HEADER + lines).encode()
    try:
        with suppress(FileNotFoundError):
            before = path.read_bytes()
            if before == data:
                return  # on Windows, another ssh that reads the file would prevent the change
            if not before.startswith(_HEADER.encode()):
                raise CliError(f"{path} exists, and `jetbridge ssh` did not write it. Rename it")
        for folder in reversed(Path(name).parents):
            (ssh_keys.folder() / folder).mkdir(mode=ssh_keys.FOLDER_MODE, exist_ok=True)
        replace_file(path, data)
    except OSError as error:
        raise CliError(f"cannot write {path}: {error.strerror}") from None
