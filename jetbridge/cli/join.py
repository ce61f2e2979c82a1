"""``jetbridge join``: makes this machine a compute host of a controller."""

from __future__ import annotations

import os
import sys
import time
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from jetbridge.cli.failures import UNREACHABLE, CliError
from jetbridge.cli.init import SYSTEM, check_machine, check_programs, scan_gpus, show_files
from jetbridge.cli.output import note
from jetbridge.cli.prompts import confirm

if TYPE_CHECKING:
    from jetbridge.hostlink.credentials import Credential, JoinToken

LINK_SECONDS = 180.0


def join(
    token: Annotated[
        str, typer.Argument(help="From `jetbridge hosts token NAME`, or - to read it from standard input.")
    ],
    yes: Annotated[bool, typer.Option("--yes", "-y", help="Write without asking.")] = False,
    dry_run: Annotated[bool, typer.Option("--dry-run", help="Only show the plan. The token stays valid.")] = False,
    root: Annotated[Path, typer.Option("--root", help="Write below this folder, and start nothing.")] = SYSTEM,
    state_dir: Annotated[
        Path | None,
        typer.Option("--state-dir", help="Folder for images and guest disks.", show_default="/var/lib/jetbridge"),
    ] = None,
    credential_only: Annotated[
        bool, typer.Option("--credential-only", help="Only store the credential, as for a simulated host.")
    ] = False,
) -> None:
    """Add this machine to an installation as a compute host.

    Like `jetbridge init`, it offers the GPUs to guests and installs the units.
    It keeps every file that exists. The host then holds only its own
    credential. An existing host can join while its guests run.

    [bold]Examples[/bold]

      sudo jetbridge join TOKEN

      sudo jetbridge join TOKEN --state-dir /srv/jetbridge
    """
    from jetbridge.hostlink.credentials import JoinToken, new_credential
    from jetbridge.install import machine, plan
    from jetbridge.service.statedir import make_state_dir

    issued, root = JoinToken.decode(sys.stdin.readline() if token == "-" else token), root.resolve()
    in_units = (
        state_dir.resolve() if state_dir else machine.installed_state(root, plan.HOST_UNIT) or SYSTEM / plan.STATE
    )
    state, is_system = root / in_units.relative_to(SYSTEM), root == SYSTEM and not credential_only
    try:
        files: list[plan.PlannedFile] = []
        aliases = []
        if not credential_only:
            _check_identity(issued.host, root, state)
            if state_dir:
                machine.check_state(in_units, root, plan.HOST_UNIT)
            gpus = scan_gpus()
            files, _ = show_files(plan.plan_host_files(root, gpus, kvm=machine.has_kvm(), state=in_units), (), root)
            aliases = list(dict.fromkeys(gpu.lines.alias for gpu in gpus if gpu.objection is None))
        credential = new_credential(issued)
        typer.echo(f"join   as host {issued.host}, and store its credential in {state}")
        if is_system:
            typer.echo(f"start  {plan.HOST_UNIT}, as the system user {plan.ACCOUNT}. Guests keep running")
            check_programs(dry_run)
            check_machine(dry_run)
        if dry_run:
            return
        if not credential_only:
            confirm(yes, "nothing was written")
        account = (machine.find_account() or machine.create_account(state)) if is_system else None
        if is_system and machine.is_unused(state):
            machine.create_state(state, None, account)
        make_state_dir(state)
        _exchange(issued, credential, state)
        for file in files:
            machine.write_file(file, account)
    except OSError as error:
        raise CliError(f"joining failed: {error}. Correct this, or use sudo, and repeat the command") from None
    if is_system and machine.has_systemd():
        _start(state, issued.host)
    else:
        typer.echo(
            f"\nJoined. Start or restart the agent with `jetbridge compute --state-dir {state}` and its configuration."
        )
    if aliases and files:
        note("flavors name GPUs by alias. If the controller's jetbridge.conf lacks these lines, add them under [pci],")
        note("restart it, and run `jetbridge flavor generate`:\n" + "\n".join(f"  {line}" for line in aliases))


def _check_identity(name: str, root: Path, state: Path) -> None:
    from jetbridge.install.plan import UNITS
    from jetbridge.service.host_name_file import stored_host_name

    if os.path.lexists(root / UNITS / "jetbridge.service"):
        raise CliError(
            "this machine is an installation of its own (jetbridge.service). To make it a host of another, export its"
            " servers and run `jetbridge uninstall --purge` first"
        )
    if (known := stored_host_name(state)) not in (None, name) and any((state / "instances").glob("*/owner")):
        raise CliError(f"this machine has guests as host {known}, but the token is for {name}. Ask for one for {known}")


def _exchange(token: JoinToken, credential: Credential, state: Path) -> None:
    """Redeem the token. The new secret is stored first, so that the command can be repeated after any failure."""
    from jetbridge.errors import Forbidden
    from jetbridge.hostlink.credentials import digest, redeem
    from jetbridge.service import host_process

    pending = host_process.credential_path(state, token.host).with_suffix(f".{digest(token.secret)[:16]}")
    if pending.exists():
        credential = host_process.read_credential(pending)
    else:
        host_process.write_credential(pending, credential)
    try:
        redeem(token, credential)
    except Forbidden:
        pending.unlink()
        raise
    host_process.write_credential(host_process.credential_path(state, token.host), credential)
    pending.unlink()


def _start(state: Path, host: str) -> None:
    from jetbridge.install import machine
    from jetbridge.install.plan import HOST_UNIT
    from jetbridge.service.host_process import link_state_path

    path, link = link_state_path(state, host), "the agent has not started"
    machine.systemctl("daemon-reload")
    machine.systemctl("enable", HOST_UNIT)
    machine.systemctl("stop", HOST_UNIT)
    path.unlink(missing_ok=True)
    machine.systemctl("start", HOST_UNIT)
    deadline = time.monotonic() + LINK_SECONDS
    while not link.startswith("connected") and time.monotonic() < deadline:
        time.sleep(0.5)
        if (latest := path.read_text() if path.exists() else link) not in (link, ""):
            note(link := latest)
    if not link.startswith("connected"):
        raise CliError(
            f"the host has joined, but {link}. It keeps trying; see `journalctl -u {HOST_UNIT}`", UNREACHABLE
        )
    typer.echo(f"\nHost {host} has joined. `jetbridge hosts` on the controller lists it.")
