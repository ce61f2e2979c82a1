"""jetbridge uninstall: undoes ``jetbridge init`` or ``jetbridge join``."""

from __future__ import annotations

import os
import sys
from contextlib import closing, redirect_stdout
from dataclasses import asdict
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any

import typer

from jetbridge.cli.machine import bind
from jetbridge.cli.machine.init import SYSTEM
from jetbridge.cli.machine.recorded_jobs import warn_of_jobs
from jetbridge.cli.shared.failures import CliError
from jetbridge.cli.shared.output import cell, print_json, warn
from jetbridge.cli.shared.prompts import confirm
from jetbridge.errors import JetbridgeError
from jetbridge.reasons import some

if TYPE_CHECKING:
    from jetbridge.db.owned import Owned
    from jetbridge.install.guests import Guest
    from jetbridge.install.removal import Installation

_REMOVE_NETWORK = "remove the routed network from this machine: its bridge, nftables tables and WireGuard device"


def uninstall(
    purge: Annotated[
        bool, typer.Option("--purge", help="Also delete the guests, their disks, all data and the configuration.")
    ] = False,
    yes: Annotated[bool, typer.Option("--yes", "-y", help="Purge without asking.")] = False,
    dry_run: Annotated[bool, typer.Option("--dry-run", help="Only show the plan.")] = False,
    force: Annotated[bool, typer.Option("--force", help="Do not refuse while a server has an operation.")] = False,
    as_json: Annotated[bool, typer.Option("--json", help="Print the result as JSON.")] = False,
    root: Annotated[Path, typer.Option("--root", help="The folder that `init --root` wrote to.")] = SYSTEM,
) -> None:
    """Stop the service and remove its systemd units. Guests keep running, and all data stays.

    `virsh` can then start the guests, and `jetbridge init` brings the service back.
    On a joined host, `jetbridge join` with a new token does.
    --purge asks first, and deletes only what is provably Jetbridge's. It also undoes `jetbridge bind`.

    [bold]Examples[/bold]

      sudo jetbridge uninstall

      sudo jetbridge uninstall --purge --dry-run
    """
    from jetbridge.install.removal import Installation

    if root.resolve() == SYSTEM and os.geteuid():
        raise CliError("uninstalling needs root. Use sudo")
    try:
        installation = Installation(root.resolve())
        with redirect_stdout(sys.stderr if as_json else sys.stdout):
            result = _purge(installation, yes, dry_run) if purge else _keep_data(installation, force, dry_run)
    except OSError as error:
        raise CliError(f"uninstalling failed: {error}. Correct this and repeat the command") from None
    if as_json:
        print_json({"units": [str(unit) for unit in installation.units], **result, "dry_run": dry_run})


def _keep_data(installation: Installation, force: bool, dry_run: bool) -> dict[str, Any]:
    from jetbridge.model.networks.routed import HOST_NETWORK

    owned = installation.owned()
    if owned.busy and installation.units and not force:
        raise CliError(
            f"nothing was removed: an operation is running on {cell(some(owned.busy, 5))}, and a guest might be left"
            " unable to start. Retry when it has ended, or add --force"
        )
    try:
        guests, _ = installation.guests()
        needs_network = any(network == HOST_NETWORK for guest in guests for network, _ in guest.nics)
    except JetbridgeError as error:
        warn(f"cannot list the guests: {error.message}")
        guests, needs_network = [], installation.has_routed_network  # a guest may be using it
    if needs_network:
        installation.keep_network_unit()

    _show_units(installation)
    _show_kept_guests(installation, guests, owned, needs_network)
    kept = _kept_paths(installation)
    for path, purpose in kept.items():
        typer.echo(f"keep   {path}: {purpose}")
    rules = installation.image_rules
    if rules.are_needed and installation.base_images():
        typer.echo(f"change {rules.path}: let libvirt read the guests' images")

    if not (installation.units or kept):
        typer.echo("Nothing to do.")
    elif not dry_run:
        _remove_service(installation, needs_network)
    return {"guests": _views(guests), "shelved": owned.shelved, "deleted": [], "kept": [str(path) for path in kept]}


def _show_kept_guests(installation: Installation, guests: list[Guest], owned: Owned, needs_network: bool) -> None:
    """Show what becomes of the servers and their network without the service."""
    from jetbridge.install.layout import NETWORK_UNIT

    if needs_network:
        typer.echo(f"keep   {NETWORK_UNIT}: it keeps the guests connected and isolated, with their present rules")
        typer.echo(f"write  {installation.boot_rules.unit}: it keeps them isolated if you remove this program")
    elif installation.has_routed_network:
        typer.echo(_REMOVE_NETWORK)
    for guest in guests:
        typer.echo(f"keep   {_describe(guest)}")
    for name in owned.shelved:
        typer.echo(f"keep   shelved server {cell(name)}: it has no libvirt domain, and only Jetbridge can start it")
    warn_of_jobs(owned, "They go on, but nothing records their results, or stops their guests afterwards")
    if owned.released:
        warn(
            f"these servers are released: {cell(some(owned.released, 5))}. If one has a flavor with GPUs, `virsh` would"
            " start it without them. To keep them, run `openstack server start` while the service runs, and uninstall then"
        )


def _kept_paths(installation: Installation) -> dict[Path, str]:
    """Return the files and folders that stay, each with its purpose."""
    from jetbridge.virt.host_boot.script import SCRIPT

    records = "credential" if installation.is_joined else "database"
    purposes = {
        installation.state: f"the {records} and the guests' disks",
        installation.images: "images, which the guests' disks are based on",
        installation.volumes: "volumes",
        installation.config: "configuration, users and certificates",
    }
    kept = {path: purpose for path, purpose in purposes.items() if path.exists()}
    kept |= dict.fromkeys(installation.separate_units(), "init did not write this unit")
    if installation.boot_files.read().cards:
        kept[installation.root / SCRIPT] = "keeps the guests' cards on vfio-pci. `jetbridge bind --undo` returns them"
    return kept


def _remove_service(installation: Installation, needs_network: bool) -> None:
    """Remove the units, and leave the guests able to start with libvirt alone."""
    had_backups = bool(installation.backup_timer.units())
    installation.remove_units()
    if needs_network:
        installation.boot_rules.install()
    else:
        installation.remove_routed_network()
    if installation.image_rules.are_needed:
        installation.image_rules.allow(installation.base_images())
    typer.echo("\nDone. `virsh start DOMAIN` starts a guest, and `virsh autostart DOMAIN` does so at every boot.")
    reinstall_command = "`jetbridge join` with a new token" if installation.is_joined else "`jetbridge init`"
    typer.echo(f"{reinstall_command} brings the service back. `jetbridge uninstall --purge` deletes what was kept.")
    if had_backups:
        typer.echo("The nightly backup resumes only when you also run `jetbridge backups setup`.")


def _purge(installation: Installation, yes: bool, dry_run: bool) -> dict[str, Any]:
    from jetbridge.install.binding import plan_undo
    from jetbridge.install.plan import ACCOUNT

    plan, owned = installation.plan_purge(), installation.owned()
    unbinding = plan_undo(installation.root)
    deleted = installation.boot_files.existing() + plan.paths
    kept = plan.kept | dict.fromkeys(installation.backup_timer.passwords(), "the backups cannot be read without it")
    has_network = installation.has_routed_network
    removes_account = installation.can_remove_account(plan.kept)

    _show_units(installation)
    for guest in plan.guests:
        typer.echo(f"delete {_describe(guest)}")
    for name in owned.shelved:
        typer.echo(f"delete shelved server {cell(name)}")
    if has_network:
        typer.echo(_REMOVE_NETWORK)
    has_binding = bind.show_plan(unbinding)
    for path in plan.paths:
        typer.echo(f"delete {cell(path)}")
    has_rules = _show_removed_rules(installation, plan.kept)
    if removes_account:
        typer.echo(f"delete the system user {ACCOUNT}")
    _show_leftovers(installation, kept, plan.guests, owned)

    changes_machine = has_rules or has_network or has_binding or removes_account
    if not (installation.units or plan.guests or plan.paths or changes_machine):
        typer.echo("Nothing to do.")
    elif not dry_run:
        confirm(yes, "nothing was removed", _purge_question(owned))
        if has_binding:
            bind.apply(unbinding)
        installation.remove_units()
        _delete(installation, plan.guests, removes_account)
        typer.echo("\nDone. The program itself is still installed.")
        if has_binding:
            typer.echo(bind.return_text(unbinding))
    return {
        "guests": _views(plan.guests),
        "shelved": owned.shelved,
        "deleted": [str(path) for path in deleted],
        "kept": [str(path) for path in kept],
        "unerased_drives": list(map(asdict, owned.drives)),
    }


def _purge_question(owned: Owned) -> str:
    drives = [f"{drive.address} of host {drive.host}" for drive in owned.drives]
    forgotten = f", and forget whose data is on the drives {cell(some(drives, 5))}" if drives else ""
    return f"This cannot be undone. Delete all of this{forgotten}?"


def _show_drives(owned: Owned) -> None:
    for drive in owned.drives:
        whose = f"server {cell(drive.server)} of project {cell(drive.project_id)}" if drive.server else "a guest"
        typer.echo(f"keep   drive {drive.address} of host {cell(drive.host)}: it may hold the data of {whose}")
    if owned.drives:
        warn("the purge erases no passed drive. Erase those above, or a new installation gives them to any project")


def _show_removed_rules(installation: Installation, kept: dict[Path, str]) -> bool:
    """Show the AppArmor rules that a purge removes, and return whether there are any."""
    has_image_rules = bool(installation.image_rules.rules_except(kept))
    if has_image_rules:
        typer.echo(f"change {installation.image_rules.path}: remove the rules that uninstall wrote")
    has_cpu_map_rule = installation.cpu_map_rule.is_ours
    if has_cpu_map_rule:
        typer.echo(f"change {installation.cpu_map_rule.path}: remove the rule for guests with huge pages")
    return has_image_rules or has_cpu_map_rule


def _show_leftovers(installation: Installation, kept: dict[Path, str], guests: list[Guest], owned: Owned) -> None:
    """Show what a purge leaves, on this machine and on others."""
    for path, reason in kept.items():
        typer.echo(f"keep   {cell(path)}: {reason}")
    for guest in guests:
        for vgpu in guest.vgpus:
            typer.echo(f"keep   vGPU {vgpu}. To remove it: mdevctl stop -u {vgpu}; mdevctl undefine -u {vgpu}")
    _show_drives(owned)
    warn_of_jobs(owned, "The purge ends those on this machine, and deletes their results")
    if owned.elsewhere:
        warn(
            f"the servers on joined hosts keep running, and Jetbridge can never manage them again: {cell(some(owned.elsewhere, 5))}."
            " To remove them, delete them through the API before the purge"
        )
    if installation.is_joined:
        warn(
            "the controller keeps this host and its servers in its records. Drain the host first, or delete its servers."
            " Then remove it there with `openstack compute service delete`. If this machine is a clone of the host,"
            " do none of that: the records are the original's"
        )


def _delete(installation: Installation, confirmed: list[Guest], removes_account: bool) -> None:
    from jetbridge.install.guests import remove_guest
    from jetbridge.install.removal import remove_account
    from jetbridge.service.statedir import StateDir

    lock = StateDir(installation.state)
    if installation.state.exists():
        lock.take()  # fails while a service that was started by hand uses the folder
    try:
        plan = installation.plan_purge()  # plan again: the service ran until after the confirmation
        if not {guest.uuid for guest in plan.guests} <= {guest.uuid for guest in confirmed}:
            raise CliError("the service is stopped, but nothing was deleted: a guest is new. Repeat the command")
        if plan.guests:
            with closing(installation.connect()) as connection:
                for guest in plan.guests:
                    typer.echo(f"deleting {guest.domain}")
                    remove_guest(connection, guest)
        installation.remove_routed_network()
        installation.image_rules.remove(installation.image_rules.rules_except(plan.kept))
        installation.cpu_map_rule.remove()
        installation.delete(plan.paths)
    finally:
        lock.release()
    if removes_account and not plan.kept:
        remove_account()


def _show_units(installation: Installation) -> None:
    for unit in (*installation.backup_timer.units(), *installation.units):
        typer.echo(f"remove {unit}, after stopping it")


def _describe(guest: Guest) -> str:
    return f"guest {cell(guest.server)}: libvirt domain {guest.domain}, {guest.state}"


def _views(guests: list[Guest]) -> list[dict[str, str]]:
    return [{"name": each.server, "id": each.uuid, "domain": each.domain, "state": each.state} for each in guests]
