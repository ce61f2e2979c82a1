"""jetbridge ssh and jetbridge forward: reach a guest through the API."""

from __future__ import annotations

import os
import shlex
import sys
from collections.abc import Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any, NamedTuple

import typer

from jetbridge.cli.shared import completion, own_servers
from jetbridge.cli.shared.failures import USAGE, CliError
from jetbridge.cli.shared.own_servers import Server
from jetbridge.cli.shared.service import Service, with_service

if TYPE_CHECKING:
    import socket

    from jetbridge.client.api import Client
    from jetbridge.client.tunnel import Tunnel

SUFFIX = ".jetbridge"
"""Marks a server's name as a host name for OpenSSH."""
SSH_FAILED = 255


class SshCommand(NamedTuple):
    """``argv`` ends with the destination. ``server`` is the server's view."""

    argv: list[str]
    environment: dict[str, str]
    server: Any


@with_service
def ssh(
    service: Service,
    server: Annotated[
        str | None,
        typer.Argument(
            metavar="[LOGIN@]SERVER", help="A server of your project, or an id.", autocompletion=completion.servers
        ),
    ] = None,
    arguments: Annotated[
        list[str] | None, typer.Argument(metavar="[-- SSH ARGUMENTS]", help="Options of ssh, and a command.")
    ] = None,
    config: Annotated[
        bool,
        typer.Option(
            "--config", help="Print lines for ~/.ssh/config, with which any program reaches SERVER.jetbridge."
        ),
    ] = False,
) -> None:
    """Open a shell in a server.

    The connection goes through the service, so it works wherever you can log
    in. It finds the login name and your key by itself, and waits for a server
    that is still booting. The exit code is that of ssh.

    [bold]Examples[/bold]

      jetbridge ssh train

      jetbridge ssh train -- nvidia-smi

      jetbridge ssh --config >> ~/.ssh/config   # for scp, rsync and editors
    """
    if config:
        # An editor that the desktop starts does not have this shell's variables.
        file = os.environ.get("OS_CLIENT_CONFIG_FILE")
        cloud_variables = {
            "OS_CLOUD": os.environ.get("OS_CLOUD"),
            "OS_CLIENT_CONFIG_FILE": file and Path(file).absolute(),
        }
        variables = [f"{name}={value}" for name, value in cloud_variables.items() if value]
        command = _proxy_command(service.url, service.state_dir, service.user, ["env", *variables] if variables else [])
        print(f"\nHost *{SUFFIX}\n    ProxyCommand {command} '%n' %p")
        return
    if not server or server.startswith("-"):
        raise CliError("name the server first, as in `jetbridge ssh train`. Options of ssh follow it, after --", USAGE)
    argv, environment, _ = ssh_command(
        server, service.url, service.state_dir, service.user, service.password, arguments or ()
    )
    os.execvpe("ssh", [*argv, *(arguments or ())], environment)


def ssh_command(
    server: str,
    url: str | None,
    state_dir: Path | None,
    user: str | None,
    password: str | None,
    arguments: Sequence[str] = (),
) -> SshCommand:
    """Return the command that logs in to [LOGIN@]SERVER. It sets nothing that the user's ``arguments`` set."""
    import shutil
    from contextlib import closing

    from jetbridge.cli.shared.watch import SSH_SECONDS, until_ssh_answers

    def is_given(option: str) -> bool:
        return any(each.startswith(option) for each in arguments)

    if not shutil.which("ssh"):
        raise CliError("ssh is not installed. Install OpenSSH's client")
    login, _, name = server.rpartition("@")
    with closing(Service(url=url, state_dir=state_dir, user=user, password=password).connect()) as client:
        found = own_servers.find(client, name)
        _require_running(found, name)
        identities = [] if is_given("-i") else _identities(client, found["id"])
        # The host key is stored under the server's id, because names and addresses are reused.
        destination = f"{found['id']}{SUFFIX}"
        settings = _ssh_settings(destination, arguments)
        if found.get("readiness", {}).get("state") == "starting" and "port 22" in settings:
            until_ssh_answers(client, found["id"], SSH_SECONDS, only_while_booting=True)
    argv = ["ssh", "-o", f"ProxyCommand={_proxy_command(url, state_dir, user, [])} %h %p"]
    if found["vm_state"] == "rescued":  # each rescue system has a new host key, and the tunnel identifies the server
        argv += ["-o", f"UserKnownHostsFile={os.devnull}", "-o", "StrictHostKeyChecking=no"]
    elif "stricthostkeychecking ask" in settings:  # the user could not check a new key; a changed one is still refused
        argv += ["-o", "StrictHostKeyChecking=accept-new"]
    if login:
        argv += ["-l", login]
    elif found.get("login_name") and not is_given("-l"):
        argv += ["-l", found["login_name"]]
    for identity in identities:
        argv += ["-i", str(identity)]
    environment = {**os.environ, **({"JETBRIDGE_PASSWORD": password} if password else {})}
    return SshCommand([*argv, destination], environment, found)


def _require_running(server: Any, key: str) -> None:
    from jetbridge.cli.member.listing import state_and_next_step

    if server["vm_state"] in ("building", "stopped", "shelved_offloaded"):
        raise CliError(state_and_next_step(server, key), SSH_FAILED)


def _identities(client: Client, uuid: str) -> list[Path]:
    """Return the file of the server's key, if it is in ~/.ssh. With -i, ssh would skip its default files, so they follow."""
    from jetbridge.cli.member import ssh_keys

    try:
        name = own_servers.details(client, uuid)["key_name"]
        pair = name and client.keypairs.show(name)
    except CliError:  # the key pair may be a colleague's
        return []
    identity = pair and ssh_keys.identity_of(pair["public_key"])
    return list(dict.fromkeys([identity, *ssh_keys.default_identities()])) if identity else []


def _ssh_settings(destination: str, arguments: Sequence[str]) -> list[str]:
    """Return the lines of what the user's configuration and arguments set."""
    import subprocess

    command = ["ssh", "-G", destination, *arguments]
    done = subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, errors="replace", check=False)
    return done.stdout.splitlines()


def _proxy_command(url: str | None, state_dir: Path | None, user: str | None, prefix: list[str]) -> str:
    options = {"--url": url, "--state-dir": state_dir and state_dir.absolute(), "--user": user}
    given = [word for name, value in options.items() if value for word in (name, str(value))]
    words = [*prefix, sys.executable, "-P", "-m", "jetbridge.cli.main", "forward", *given, "--stdio"]
    return shlex.join(words).replace("%", "%%")


@with_service
def forward(
    service: Service,
    server: Server,
    port: Annotated[int, typer.Argument(min=1, max=65535, help="The TCP port in the guest.")],
    local_port: Annotated[
        int | None, typer.Option(min=0, max=65535, help="The port on this machine; 0 for any free one. Default: PORT.")
    ] = None,
    stdio: Annotated[
        bool, typer.Option("--stdio", help="Carry one connection on standard input and output, as an SSH ProxyCommand.")
    ] = False,
) -> None:
    """Make a TCP port of a server available on localhost, through the API.

    It runs until you press Ctrl-C. The program in the guest must listen on
    the guest's address, not only on its localhost.

    [bold]Examples[/bold]

      jetbridge forward train 8888

      jetbridge forward train 80 --local-port 8080
    """
    import uvloop

    from jetbridge.client.tunnel import Tunnel, carry_stdio

    if stdio and local_port is not None:
        raise CliError("--stdio listens on no port: leave out --local-port", USAGE)
    client = service.connect()
    key = server.removesuffix(SUFFIX) if stdio else server
    tunnel = Tunnel(client, own_servers.preferring_own(client, key), port)
    if stdio:
        uvloop.run(carry_stdio(tunnel))
    else:
        uvloop.run(_listen(tunnel, port if local_port is None else local_port, f"port {port} of {server}"))


async def _listen(tunnel: Tunnel, port: int, target: str) -> None:
    import asyncio
    import socket

    try:
        listener = socket.create_server(("127.0.0.1", port))
    except OSError as error:
        raise CliError(
            f"cannot listen on port {port}: {os.strerror(error.errno or 0)}. Give another --local-port"
        ) from None
    with listener:
        listener.setblocking(False)
        print(f"127.0.0.1:{listener.getsockname()[1]} leads to {target}. Ctrl-C ends it.", flush=True)
        async with asyncio.TaskGroup() as connections:
            while True:
                local, _ = await asyncio.get_running_loop().sock_accept(listener)
                connections.create_task(_serve(tunnel, local))


async def _serve(tunnel: Tunnel, local: socket.socket) -> None:
    import socket
    from contextlib import suppress

    from jetbridge.cli.shared.output import warn
    from jetbridge.client.tunnel import carry_socket

    with local, suppress(OSError):
        try:
            local.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            await carry_socket(tunnel, local)
        except CliError as error:
            warn(error.message)
