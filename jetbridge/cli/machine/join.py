"""``jetbridge join``: makes this machine a compute host of a controller."""

from __future__ import annotations

import os
import shlex
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from jetbridge.cli.machine import bind as bind_command
from jetbridge.cli.machine.init import SYSTEM, check_machine, check_programs, scan_gpus, show_files, warn_of_small_disk
from jetbridge.cli.shared import watch
from jetbridge.cli.shared.failures import UNREACHABLE, USAGE, CliError
from jetbridge.cli.shared.output import note, warn
from jetbridge.cli.shared.prompts import confirm, read_pasted
from jetbridge.install import layout

if TYPE_CHECKING:
    from jetbridge.hostlink.credentials import Credential, JoinToken
    from jetbridge.install.apparmor_rules import CpuMapRule
    from jetbridge.install.plan import PlannedFile

LINK_SECONDS = 180.0
CLOCK_SECONDS = 300


@dataclass(frozen=True)
class _Setup:
    """What ``join`` has shown, and will do."""

    root: Path
    state: Path
    credential: Credential
    new_files: Sequence[PlannedFile]
    rule: CpuMapRule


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
    bind: bind_command.BindOption = None,
) -> None:
    """Add this machine to an installation as a compute host.

    Like `jetbridge init`, it offers the GPUs to guests and installs the units.
    It keeps every file that exists. The host then holds only its own
    credential. An existing host can join while its guests run.

    [bold]Examples[/bold]

      sudo jetbridge join TOKEN

      sudo jetbridge join TOKEN --bind

      sudo jetbridge join TOKEN --state-dir /srv/jetbridge
    """
    from jetbridge.hostlink.credentials import JoinToken
    from jetbridge.install import machine, plan

    if bind and credential_only:
        raise CliError("use either --bind or --credential-only", USAGE)
    join_token = read_pasted("Token", JoinToken.decode) if token == "-" else JoinToken.decode(token)
    root = root.resolve()
    state_in_units = state_dir.resolve() if state_dir else machine.state_of_host(root)
    state = root / state_in_units.relative_to(SYSTEM)
    try:
        if credential_only:
            _store_only_credential(join_token, state, dry_run)
            return
        _check_identity(join_token.host, root, state)
        if state_dir:
            machine.check_state(state_in_units, root, layout.HOST_UNIT)
        binding = bind_command.offer(root, bind, may_ask=not (yes or dry_run))
        gpus = scan_gpus(root, binding)
        files = plan.plan_host_files(root, gpus, kvm=machine.has_kvm(), state=state_in_units)
        setup = _show_plan(join_token, root, state, files, dry_run)
        warn_of_small_disk(gpus, state)
        if dry_run:
            return
        confirm(yes, "nothing was written")
        _apply(join_token, setup)
    except OSError as error:
        raise CliError(f"joining failed: {error}. Correct this, or use sudo, and repeat the command") from None

    _warn_of_old_credentials(root, state)
    try:
        if root == SYSTEM and machine.has_systemd():
            _start(state, join_token.host)
        else:
            _print_start_command(state)
    finally:  # the token is spent, so a slow agent must not cost the binding
        if binding:
            bind_command.apply(binding)
            typer.echo("Reboot this machine, so that guests can get the bound cards.")
            bind_command.print_way_back()
    if any(gpu.objection is None for gpu in gpus):
        typer.echo("On the controller, run `jetbridge flavor generate`. It also names flavors that are too large now.")


def _store_only_credential(token: JoinToken, state: Path, dry_run: bool) -> None:
    credential = _plan_credential(token, state)
    if not dry_run:
        _redeem_token(token, credential, state)
        _print_start_command(state)


def _show_plan(token: JoinToken, root: Path, state: Path, files: Sequence[PlannedFile], dry_run: bool) -> _Setup:
    from jetbridge.install.apparmor_rules import CpuMapRule
    from jetbridge.install.layout import HOST_UNIT
    from jetbridge.install.plan import ACCOUNT

    new_files, _ = show_files(files, (), root)
    rule = CpuMapRule(root)
    if rule.is_missing:
        typer.echo(rule.plan)
    credential = _plan_credential(token, state)
    if token.subnet:
        _warn_of_overlap(str(token.subnet))
    if root == SYSTEM:
        typer.echo(f"start  {HOST_UNIT}, as the system user {ACCOUNT}. Guests keep running")
        check_programs(dry_run)
        check_machine(dry_run)
    return _Setup(root, state, credential, new_files, rule)


def _plan_credential(token: JoinToken, state: Path) -> Credential:
    from jetbridge.hostlink.credentials import new_credential

    credential = new_credential(token)
    typer.echo(f"join   as host {token.host}, and store its credential in {state}")
    return credential


def _apply(token: JoinToken, setup: _Setup) -> None:
    from jetbridge.install import machine
    from jetbridge.install.plan import ACCOUNT
    from jetbridge.virt.routed.store import FOLDER, Store

    # The token works only once, so the state folder must be usable before it is redeemed.
    root, state = setup.root, setup.state
    account = None
    if root == SYSTEM:
        account = machine.find_account() or machine.create_account(state)
    if machine.is_unused(state):
        machine.create_state(state, None, account)
    if account and state.stat().st_uid != account.pw_uid:
        raise CliError(
            f"the agent runs as {ACCOUNT}, but another user owns {state}. Run"
            f" `chown -R {ACCOUNT}: {shlex.quote(str(state))}` and repeat the command. The token is still valid"
        )

    _redeem_token(token, setup.credential, state)
    _record_host_name(state, token.host)
    # Whoever has the old credential, such as a thief or a clone, also has the old WireGuard key.
    Store(root / FOLDER.relative_to(SYSTEM)).forget_key()
    for file in setup.new_files:
        machine.write_file(file, account)
    setup.rule.add()


def _print_start_command(state: Path) -> None:
    command = f"jetbridge compute --state-dir {state}"
    typer.echo(f"\nJoined. Start or restart the agent with `{command}` and its configuration.")


def _check_identity(name: str, root: Path, state: Path) -> None:
    """Refuse a machine that is an installation of its own, or that has guests under another host name."""
    from jetbridge.install.layout import UNITS
    from jetbridge.service.host_name_file import stored_host_name

    if os.path.lexists(root / UNITS / "jetbridge.service"):
        raise CliError(
            "this machine is an installation of its own (jetbridge.service). To make it a host of another, export its"
            " servers and run `jetbridge uninstall --purge`. If that controller has restored this machine's backup,"
            " `jetbridge uninstall` is enough, and the guests keep running"
        )
    if (known := stored_host_name(state)) not in (None, name) and any((state / "instances").glob("*/owner")):
        raise CliError(
            f"this machine has guests as host {known}, but the token is for {name}. Ask for one for {known}, unless"
            f" this machine is a clone of {known}. On a clone, unmount any shared storage, delete the copied guests"
            " with `jetbridge uninstall --purge`, and repeat the command"
        )


def _warn_of_overlap(subnet: str) -> None:
    """Warn if this machine will refuse the routed network's subnet. It can still run guests on other networks."""
    from jetbridge.errors import HypervisorError
    from jetbridge.virt.routed.lan import Lan
    from jetbridge.virt.routed.validation import require_free

    try:
        if (lan := Lan.read()).routed_subnet != subnet:
            require_free(subnet, lan.subnets)
    except HypervisorError as error:
        warn(error.message)


def _record_host_name(state: Path, name: str) -> None:
    """Record which host this machine is, and delete its credential for an earlier name."""
    from jetbridge.service.host_name_file import store_host_name, stored_host_name
    from jetbridge.service.host_process import credential_path

    before = stored_host_name(state)
    store_host_name(state, name)
    if before not in (None, name):
        credential_path(state, str(before)).unlink(missing_ok=True)


def _warn_of_old_credentials(root: Path, state: Path) -> None:
    from jetbridge.diagnose.joined import old_credentials
    from jetbridge.install.machine import agent_config_files

    for finding in (found := list(old_credentials(agent_config_files(root), state))):
        warn(str(finding))
    if found:
        note("`jetbridge doctor` lists these until they are gone. Change the passwords once every host has joined")


def _redeem_token(token: JoinToken, credential: Credential, state: Path) -> None:
    """Redeem the token. The new secret is stored first, so that the command can be repeated after any failure."""
    from jetbridge.errors import Forbidden
    from jetbridge.hostlink.credentials import digest, redeem
    from jetbridge.model.time_limit import format_duration
    from jetbridge.service import host_process
    from jetbridge.service.statedir import make_state_dir

    if not state.is_dir():  # in an existing folder, this would create files that root owns
        make_state_dir(state)
    pending_file = host_process.credential_path(state, token.host).with_suffix(f".{digest(token.secret)[:16]}")
    if pending_file.exists():
        credential = host_process.read_credential(pending_file)
    else:
        host_process.write_credential(pending_file, credential)
    try:
        clock_offset = redeem(token, credential)
    except Forbidden:
        pending_file.unlink()
        raise
    host_process.write_credential(host_process.credential_path(state, token.host), credential)
    pending_file.unlink()
    if abs(clock_offset) > CLOCK_SECONDS:
        offset = f"{format_duration(round(abs(clock_offset) / 60) * 60)} {'ahead of' if clock_offset > 0 else 'behind'}"
        warn(
            f"this machine's clock is {offset} the controller's. The link works, but guests start with their host's"
            " time. Correct the wrong clock, for example with `timedatectl set-ntp true`"
        )


def _start(state: Path, host: str) -> None:
    """Restart the agent, and wait until the host can take servers."""
    from jetbridge.hostlink.wire import NOT_READY_YET
    from jetbridge.install import machine
    from jetbridge.install.layout import HOST_UNIT
    from jetbridge.service.host_process import NOT_RUNNING, link_state, link_state_path

    path, link = link_state_path(state, host), NOT_RUNNING
    machine.systemctl("daemon-reload")
    machine.systemctl("enable", HOST_UNIT)
    machine.enable_network_unit()
    machine.systemctl("stop", HOST_UNIT)
    path.unlink(missing_ok=True)
    machine.systemctl("start", HOST_UNIT)
    for latest in watch.polls(lambda: link_state(state, host), LINK_SECONDS):
        if latest not in (link, NOT_RUNNING):
            note(link := latest)
        if link.startswith("connected") and NOT_READY_YET not in link:
            typer.echo(f"\nHost {host} has joined. `jetbridge hosts` on the controller lists it.")
            return
    raise CliError(f"the host has joined, but is not ready ({link}). See `journalctl -u {HOST_UNIT}`", UNREACHABLE)
