"""jetbridge bind: keeps GPUs on vfio-pci from the next boot. ``init``, ``join`` and ``uninstall`` use its steps."""

from __future__ import annotations

import os
import sys
from contextlib import redirect_stdout
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any

import typer

from jetbridge.cli.machine.plans import show_difference, show_flavor_changes
from jetbridge.cli.shared.failures import CliError
from jetbridge.cli.shared.options import Json
from jetbridge.cli.shared.output import note, print_json, warn
from jetbridge.cli.shared.prompts import confirm
from jetbridge.client.locations import SYSTEM
from jetbridge.errors import JetbridgeError

if TYPE_CHECKING:
    from jetbridge.install.binding import Plan

BindOption = Annotated[
    bool | None,
    typer.Option(
        "--bind/--no-bind",
        help="Also do what `jetbridge bind` does: give the GPUs to guests from the next boot.",
        show_default="ask, unless --yes is given",
    ),
]


def bind(
    addresses: Annotated[
        list[str] | None,
        typer.Argument(help="The GPUs, such as 0000:01:00.0.", show_default="all that the host can do without"),
    ] = None,
    undo: Annotated[bool, typer.Option("--undo", help="Return the cards to the host, from the next boot.")] = False,
    yes: Annotated[bool, typer.Option("--yes", "-y", help="Change the boot files without asking.")] = False,
    dry_run: Annotated[bool, typer.Option("--dry-run", help="Only show the plan.")] = False,
    as_json: Json = False,
    root: Annotated[Path, typer.Option("--root", help="Write below this folder, and rebuild nothing.")] = SYSTEM,
) -> None:
    """Give GPUs to guests from the next boot, by binding them to vfio-pci before any other driver.

    It also turns on Intel's IOMMU if that is off, offers the cards in the configuration, and creates their flavors.
    It shows its plan first, and never reboots. It takes the host's display only if you name it.
    It names the lines of other tools that change the next boot, and never edits them.
    The kernel argument jetbridge.bind=off leaves every card with the host for one boot.

    [bold]Examples[/bold]

      sudo jetbridge bind

      sudo jetbridge bind 0000:01:00.0 --dry-run

      sudo jetbridge bind --undo
    """
    from jetbridge.install.binding import plan_binding, plan_undo

    root = root.resolve()
    if root == SYSTEM and os.geteuid():
        raise CliError("binding needs root, also to see how the host uses each card. Use sudo")
    try:
        plan = plan_undo(root, addresses or ()) if undo else plan_binding(root, addresses or ())
        with redirect_stdout(sys.stderr if as_json else sys.stdout):
            if not undo:
                _require_possible(plan)
            if not show_plan(plan):
                typer.echo("Nothing to do.")
            elif not dry_run:
                confirm(
                    yes, "nothing was changed", "Change how this machine boots?" if plan.changes_boot else "Continue?"
                )
                apply(plan)
                _print_next_steps(plan)
    except OSError as error:
        raise CliError(f"binding failed: {error}. Correct this and repeat the command") from None
    if as_json:
        print_json({**_view(plan), "dry_run": dry_run})


def offer(root: Path, wanted: bool | None, *, may_ask: bool) -> Plan | None:
    """Show the binding as a part of ``init`` or ``join``. Return its plan if --bind or the user's answer asks for it."""
    from jetbridge.install.binding import plan_binding
    from jetbridge.install.layout import CONFIG

    if wanted:
        plan = plan_binding(root)
        _require_possible(plan)
        return plan if show_plan(plan) else None
    if wanted is False or os.path.lexists(root / CONFIG):
        return None
    try:
        plan = plan_binding(root)
    except JetbridgeError:  # the caller's own scan reports what is wrong with the hardware
        return None
    if plan.before.cards or not plan.chosen:  # the owner has chosen already, or there is nothing to choose
        return None
    if may_ask and sys.stdin.isatty() and not (plan.manual_steps or plan.obstacles):
        show_plan(plan)
        return plan if typer.confirm("\nGive these cards to guests? This changes how the machine boots") else None
    note(f"`jetbridge bind` keeps the host's drivers off {', '.join(plan.chosen)}, from the next boot")
    return None


def _require_possible(plan: Plan) -> None:
    from jetbridge.virt.host_boot.script import script_text

    if not plan.chosen:
        _show_cards(plan)
        undo = ", and `jetbridge bind --undo` removes the earlier binding" if plan.before.cards else ""
        raise CliError(f"nothing was changed: there is no GPU to bind. `jetbridge scan` lists the devices{undo}")
    if plan.obstacles:
        _show_cards(plan)
        reasons = "".join(f"\n  {each}" for each in plan.obstacles)
        raise CliError(f"nothing was changed, because the next boot would not follow this plan:{reasons}")
    if plan.manual_steps:
        _show_cards(plan)
        typer.echo("\nDo these steps yourself:")
        for number, step in enumerate(plan.manual_steps, start=1):
            typer.echo(f"{number}. {step}")
        if plan.needs_own_script:
            heading = "# From `jetbridge bind`. To undo it, remove this file and rebuild the initramfs.\n"
            typer.echo("\n" + script_text(plan.after.cards, heading))
        unknown = "this machine's boot loader is not GRUB"
        if plan.needs_own_script:
            unknown = "neither initramfs-tools nor dracut updates this machine's initramfs"
        raise CliError(f"nothing was changed: {unknown}. Follow the steps above")


def _show_cards(plan: Plan) -> None:
    for card in plan.after.cards:
        if card.address in plan.chosen:
            companions = "".join(f", with {each.address}" for each in card.functions[1:])
            typer.echo(f"bind   {card.address} {plan.chosen[card.address]}{companions}")
        else:
            typer.echo(f"keep   {card.address} bound")
    for card in plan.returned:
        typer.echo(f"return {card.address} to the host")
    for address, reason in plan.left_out.items():
        typer.echo(f"leave  {address} with the host: {reason}")
    for text in plan.warnings:
        warn(text)
    for conflict in plan.conflicts:
        if conflict not in plan.obstacles:
            warn(str(conflict))


def show_plan(plan: Plan) -> bool:
    """Print each change, and return whether there is one."""
    from jetbridge.install import boot_files
    from jetbridge.install.layout import CONFIG

    _show_cards(plan)
    root, boot = plan.root, boot_files.BootFiles(plan.root)
    if plan.changes_boot:
        if plan.after.cards:
            _show_script(plan)
        else:
            for path in boot.existing():
                typer.echo(f"remove {path}")
        if plan.after.turns_iommu_on:
            typer.echo(f"write  {root / boot_files.GRUB}: adds the kernel argument {boot_files.IOMMU_ARGUMENT}")
        for command in boot.commands(plan.after):
            typer.echo(f"run    {command}" if root == SYSTEM else f"skip   {command}, because of --root")
    if plan.nvlink:
        typer.echo(f"write  {root / boot_files.NVLINK}: the cards' NVLinks, for `jetbridge scan --nvlink`")
    before, after = plan.configuration()
    if before != after:
        typer.echo(f"change {root / CONFIG}, and keep a copy:")
        show_difference(before, after)
    show_flavor_changes(plan.flavors)
    return plan.changes_boot or before != after or bool(plan.flavors)


def _show_script(plan: Plan) -> None:
    from jetbridge.virt.host_boot.script import DRACUT_MODULE, EARLIER_MODULES, SCRIPT

    typer.echo(f"write  {plan.root / SCRIPT}: reserves the cards before any driver loads")
    for card in plan.after.cards:
        if card.may_not_wake:
            typer.echo(f"       It keeps {card.address} powered, because such a card may not wake from D3cold")
    typer.echo(f"write  {plan.root / DRACUT_MODULE}: makes dracut take that script too")
    if (plan.root / EARLIER_MODULES).exists():
        typer.echo(f"remove {plan.root / EARLIER_MODULES}: the script now loads vfio-pci")


def apply(plan: Plan) -> None:
    from jetbridge.install import binding

    sys.stdout.flush()  # the plan comes before the output of the commands that run now
    try:
        copy = binding.apply(plan)
    except (JetbridgeError, OSError) as error:
        command = "jetbridge bind" if plan.chosen else "jetbridge bind --undo"
        raise CliError(f"`{command}` failed: {error}. Correct this and run it again") from None
    if copy:
        typer.echo(f"the previous configuration is {copy}")


def return_text(undo: Plan) -> str:
    """Say what the next boot does after an undo."""
    condition = ", unless the lines in the warnings above keep them" if undo.conflicts else ""
    return f"The host gets the bound cards back at its next boot{condition}."


def print_way_back() -> None:
    from jetbridge.virt.host_boot.script import OFF_ARGUMENT

    typer.echo(f"`jetbridge bind --undo` returns the cards. The kernel argument {OFF_ARGUMENT} does so for one boot.")


def _print_next_steps(plan: Plan) -> None:
    from jetbridge.install import machine
    from jetbridge.install.layout import CONFIG

    if not plan.chosen:
        typer.echo(f"\nDone. {return_text(plan)} Before that, `jetbridge stop` the servers that have them.")
        return
    is_joined = machine.joined_state(plan.root) is not None
    typer.echo("\nDone. Next:")
    if plan.changes_boot:
        typer.echo("  reboot")
    else:
        typer.echo(f"  systemctl restart {'jetbridge-compute' if is_joined else 'jetbridge'}")
    if not (plan.root / CONFIG).exists():
        typer.echo("  jetbridge init, or jetbridge join")
    elif machine.own_database_folder(plan.root) is None:
        typer.echo("  jetbridge flavor generate and jetbridge flavor resize --existing, on the controller")
    elif any(each.id for each in plan.flavors):
        typer.echo("  jetbridge flavor resize --existing, which gives stopped servers the smaller size")
    print_way_back()


def _view(plan: Plan) -> dict[str, Any]:
    return {
        "bound": [
            {"address": card.address, "functions": [each.address for each in card.functions]}
            for card in plan.after.cards
        ],
        "returned": [card.address for card in plan.returned],
        "left_out": [{"address": address, "reason": reason} for address, reason in plan.left_out.items()],
        "conflicts": [
            {"code": each.code, "location": each.location, "cause": each.cause, "fix": each.fix}
            for each in plan.conflicts
        ],
        "flavors": [flavor.name for flavor in plan.flavors if not flavor.id],
        "resized_flavors": [flavor.name for flavor in plan.flavors if flavor.id],
        "needs_reboot": plan.changes_boot,
    }
