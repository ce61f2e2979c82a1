"""jetbridge ssh and jetbridge forward: reach a guest through the API."""

from __future__ import annotations

import os
import shlex
import sys
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from jetbridge.cli.failures import USAGE, CliError
from jetbridge.cli.options import Password, ServiceStateDir, Url, User
from jetbridge.cli.servers import Server

if TYPE_CHECKING:
    import socket

    from jetbridge.cli.client import Client
    from jetbridge.cli.tunnel_client import Tunnel

SUFFIX = ".jetbridge"
"""Marks a server's name as a host name for OpenSSH."""
SSH_CONTEXT = {"ignore_unknown_options": True}


def ssh(
    server: Annotated[str | None, typer.Argument(metavar="[LOGIN@]SERVER", help="Name or id.")] = None,
    arguments: Annotated[
        list[str] | None, typer.Argument(metavar="[-- SSH ARGUMENTS]", help="Options of ssh, and a command.")
    ] = None,
    config: Annotated[
        bool,
        typer.Option(
            "--config", help="Print lines for ~/.ssh/config, with which any program reaches SERVER.jetbridge."
        ),
    ] = False,
    url: Url = None,
    state_dir: ServiceStateDir = None,
    user: User = None,
    password: Password = None,
) -> None:
    """Log in to a server with SSH, through the API.

    It works wherever the API is reachable. LOGIN defaults to the image's
    property os_admin_user. The exit code is that of ssh.

    [bold]Examples[/bold]

      jetbridge ssh debian@train

      jetbridge ssh debian@train -- -i ~/.ssh/gpu nvidia-smi

      jetbridge ssh --config >> ~/.ssh/config
    """
    from jetbridge.cli.client import connect, segment

    options = {"--url": url, "--state-dir": state_dir and state_dir.absolute(), "--user": user}
    if config:
        # An editor that the desktop starts does not have this shell's variables.
        file = os.environ.get("OS_CLIENT_CONFIG_FILE")
        cloud_variables = {
            "OS_CLOUD": os.environ.get("OS_CLOUD"),
            "OS_CLIENT_CONFIG_FILE": file and Path(file).absolute(),
        }
        variables = [f"{name}={value}" for name, value in cloud_variables.items() if value]
        command = _proxy_command(options, ["env", *variables] if variables else [])
        print(f"\nHost *{SUFFIX}\n    ProxyCommand {command} '%n' %p")
        return
    if not server or server.startswith("-"):
        raise CliError("name the server first, as in `jetbridge ssh debian@train -- -i KEY`", USAGE)
    login, _, name = server.rpartition("@")
    client = connect(url, state_dir, user, password)
    found = client.get(f"/jetbridge/v1/servers/{segment(name)}/verdicts")
    uuid = found["server"]
    # The host key is stored under the server's id, because names and addresses are reused.
    command_line = ["ssh", "-o", f"ProxyCommand={_proxy_command(options, [])} %h %p"]
    if found["vm_state"] == "rescued":  # each rescue system has a new host key, and the tunnel identifies the server
        command_line += ["-o", f"UserKnownHostsFile={os.devnull}", "-o", "StrictHostKeyChecking=no"]
    if login:
        command_line += ["-l", login]
    elif not any(each.startswith("-l") for each in arguments or ()) and (default_login := _image_login(client, uuid)):
        command_line += ["-l", default_login]
    environment = {**os.environ, **({"JETBRIDGE_PASSWORD": password} if password else {})}
    try:
        os.execvpe("ssh", [*command_line, f"{uuid}{SUFFIX}", *(arguments or ())], environment)
    except FileNotFoundError:
        raise CliError("ssh is not installed. Install OpenSSH's client") from None


def _proxy_command(options: dict[str, str | Path | None], prefix: list[str]) -> str:
    given = [word for name, value in options.items() if value for word in (name, str(value))]
    words = [*prefix, sys.executable, "-P", "-m", "jetbridge.cli.main", "forward", *given, "--stdio"]
    return shlex.join(words).replace("%", "%%")


def _image_login(client: Client, uuid: str) -> str | None:
    """Return the image's default login. Accept only a plain account name, because another project may own the image."""
    import re

    server = client.get(f"/jetbridge/v1/servers/{uuid}")["server"]
    image = server.get("rescue_image_id") or server["image_id"]
    found = client.get_or_none(f"/compute/v2.1/images/{image}", "image") if image else None
    login = found["metadata"].get("os_admin_user", "") if found else ""
    return login if re.fullmatch(r"\w[\w.-]*", login) else None


def forward(
    server: Server,
    port: Annotated[int, typer.Argument(min=1, max=65535, help="The TCP port in the guest.")],
    local_port: Annotated[
        int | None, typer.Option(min=0, max=65535, help="The port on this machine; 0 for any free one. Default: PORT.")
    ] = None,
    stdio: Annotated[
        bool, typer.Option("--stdio", help="Carry one connection on standard input and output, as an SSH ProxyCommand.")
    ] = False,
    url: Url = None,
    state_dir: ServiceStateDir = None,
    user: User = None,
    password: Password = None,
) -> None:
    """Make a TCP port of a server available on localhost, through the API.

    It runs until you press Ctrl-C. The program in the guest must listen on
    the guest's address, not only on its localhost.

    [bold]Examples[/bold]

      jetbridge forward train 8888

      jetbridge forward train 80 --local-port 8080
    """
    import uvloop

    from jetbridge.cli.client import connect
    from jetbridge.cli.tunnel_client import Tunnel, carry_stdio

    if stdio and local_port is not None:
        raise CliError("--stdio listens on no port: leave out --local-port", USAGE)
    tunnel = Tunnel(connect(url, state_dir, user, password), server.removesuffix(SUFFIX) if stdio else server, port)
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

    from jetbridge.cli.output import warn
    from jetbridge.cli.tunnel_client import carry_socket

    with local, suppress(OSError):
        try:
            local.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            await carry_socket(tunnel, local)
        except CliError as error:
            warn(error.message)
