"""Waits for a launched server's guest, and says how to get in."""

from __future__ import annotations

from typing import TYPE_CHECKING

import typer

from jetbridge.cli.member.listing import state_and_next_step
from jetbridge.cli.shared import guest_state, own_servers, watch
from jetbridge.cli.shared.failures import CliError
from jetbridge.cli.shared.output import cell, print_json, warn
from jetbridge.model.guests.recipes import JUPYTER

if TYPE_CHECKING:
    from jetbridge.client.api import Client
    from jetbridge.views.servers import ServerDetail
    from jetbridge.views.states import RecipeState


def finish(client: Client, uuid: str, *, wait: bool, has_system: bool, as_json: bool, ssh_options: str = "") -> None:
    """Report on a running server. ``has_system`` is false for the built-in test image, which never becomes ready."""
    server = watch.until_reported(client, uuid) if wait and has_system else client.servers.show(uuid)
    if server["vm_state"] != "active":
        raise CliError(state_and_next_step(server, server["name"]))
    state, name = server["readiness"]["state"], server["name"]
    log_in, silence = own_servers.command_for("ssh", name) + ssh_options, None
    has_answered = False
    try:
        if wait:
            seconds = watch.SSH_SECONDS if has_system and state == "unknown" else 0
            silence = watch.until_ssh_answers(client, uuid, seconds)
            has_answered = silence is None
    except watch.NoTunnel as error:
        warn(cell(error.message))
        log_in = _direct_login(client, server)
    if as_json:
        print_json(server)
    else:
        is_ready = state == "ready" or (has_answered and state != "failed")
        typer.echo(f"Server {cell(name)} {'is ready' if is_ready else 'runs'}{_about_gpus(server)}.")
        _print_next_steps(client, server, log_in)
    if state == "failed":
        raise CliError(cell(server["readiness"]["message"]))
    not_run = [each["message"] for each in server["recipes"] if each["state"] == "not_run"]
    for text in (*not_run, *guest_state.notices(server)):
        warn(cell(text))
    if silence and not has_system:
        warn("its image is only a boot test, without an operating system. An admin adds one with `jetbridge image add`")
    elif silence and state != "ready":
        screen = own_servers.command_for("console", name)
        raise CliError(f"the server's SSH does not answer: {cell(silence)} `{screen}` shows its screen")


def _about_gpus(server: ServerDetail) -> str:
    if server["footprint"] == "without_gpus":
        return ", without its GPUs"
    return f", with CUDA {cell(server['cuda_version'])}" if server["cuda_version"] else ""


def _print_next_steps(client: Client, server: ServerDetail, log_in: str) -> None:
    name = server["name"]
    steps = {"Log in": log_in}
    not_installed: tuple[RecipeState, ...] = ("failed", "not_run")
    if any(each["name"] == JUPYTER and each["state"] not in not_installed for each in server["recipes"]):
        steps["Jupyter"] = own_servers.command_for("jupyter", name)
    if install := server["pytorch_install"]:
        steps["PyTorch"] = f"{cell(install)}  # in the server"
    if server["footprint"] == "without_gpus":
        steps["Run"] = f"{own_servers.command_for('run', name)} -- COMMAND  # with its GPUs, at its turn"
    steps["Stop"] = own_servers.command_for("stop", name)
    for label, command in steps.items():
        typer.echo(f"  {label + ':':9}{command}")
    if remark := own_servers.deadline_remark(client, server["id"]):
        typer.echo(remark)


def _direct_login(client: Client, server: ServerDetail) -> str:
    """Return the command for a server that no tunnel reaches, as one on Neutron's network."""
    networks = client.servers.details(server["id"])["addresses"].values()
    addresses = sorted(
        (each for found in networks for each in found), key=lambda each: each["OS-EXT-IPS:type"] == "fixed"
    )
    if not addresses:
        return own_servers.command_for("console", server["name"])
    return f"ssh {server['login_name'] or 'LOGIN'}@{addresses[0]['addr']}"
