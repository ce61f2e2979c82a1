"""jetbridge package: the commands that the Debian package's maintainer scripts run."""

from __future__ import annotations

import shutil
from pathlib import Path
from typing import Annotated

import typer

from jetbridge.cli.machine.init import SYSTEM
from jetbridge.cli.machine.uninstall import uninstall
from jetbridge.cli.shared.failures import CliError
from jetbridge.cli.shared.output import cell, note, warn
from jetbridge.reasons import some

package = typer.Typer(no_args_is_help=True, help="Run by apt when it installs, upgrades or removes the package.")

Root = Annotated[Path, typer.Option("--root", help="The folder that `init --root` wrote to.")]


@package.command()
def stop(root: Root = SYSTEM) -> None:
    """Stop the services before their files are replaced."""
    from jetbridge.install.upgrade import Upgrade

    upgrade = Upgrade(root.resolve(), note)
    if upgrade.units and not upgrade.other_programs:
        upgrade.stop()


@package.command()
def configure(root: Root = SYSTEM) -> None:
    """Back up and migrate the embedded database, update the units, and start the services that were running."""
    from jetbridge.install.boot_files import BootFiles
    from jetbridge.install.layout import NETWORK_UNIT
    from jetbridge.install.shipped import program
    from jetbridge.install.upgrade import Upgrade

    BootFiles(root.resolve()).prepare_for_dracut()
    upgrade = Upgrade(root.resolve(), note)
    if all(path.name == NETWORK_UNIT for path in upgrade.units):  # `uninstall` can leave that one
        note("Next: `jetbridge init` sets this machine up, `jetbridge join` adds it to a controller, and")
        note("`jetbridge login` makes it a client.")
        return
    upgrade.finish()
    for other in upgrade.other_programs:
        note(f"The units now run the package. You can delete the environment of {other}, and your links to it.")
    if (found := shutil.which("jetbridge", path="/usr/local/sbin:/usr/local/bin")) and Path(
        found
    ).resolve() != program():
        warn(f"{found} hides the package's command. Remove it")


@package.command()
def remove(root: Root = SYSTEM) -> None:
    """Do what `jetbridge uninstall` does, and stop separate services, whose program is about to go."""
    from jetbridge.install import machine
    from jetbridge.install.layout import NETWORK_UNIT
    from jetbridge.install.removal import Installation
    from jetbridge.install.upgrade import RECORD, Upgrade

    upgrade = Upgrade(root.resolve(), note)
    if not upgrade.units or upgrade.other_programs:
        return
    installation = Installation(root.resolve())
    if any(unit.name != NETWORK_UNIT for unit in installation.units) and (busy := installation.owned().busy):
        raise CliError(
            f"nothing was removed: an operation is running on {cell(some(busy, 5))}, and a guest might be left unable to"
            " start. Repeat the apt command when it has ended. To remove Jetbridge anyway, run"
            " `jetbridge uninstall --force` first"
        )
    uninstall(force=True, root=root)
    if (installation := Installation(root.resolve())).units:  # the network's unit, which uninstall keeps for the guests
        installation.remove_units()
        note(f"removed {NETWORK_UNIT} with the program. The guests stay isolated")
    if running := Upgrade(root.resolve(), note).running_units():
        machine.systemctl("disable", "--now", *running)
        note(f"stopped and disabled {', '.join(running)}")
        if installation.boot_rules.unit.exists():
            installation.boot_rules.install()  # those services may have changed the rules
    (root / RECORD).unlink(missing_ok=True)
    note("apt now removes the program. To run a `jetbridge` command, install the package again")
