"""jetbridge allow: shows and changes what members may do."""

from __future__ import annotations

import enum
import re
from typing import TYPE_CHECKING, Annotated

import typer

from jetbridge.cli.shared.failures import USAGE, CliError
from jetbridge.cli.shared.options import Json
from jetbridge.cli.shared.output import print_json, print_table
from jetbridge.cli.shared.service import Service, with_service

if TYPE_CHECKING:
    from jetbridge.views.choices import ChoicesView


class What(enum.StrEnum):
    EXTEND = "extend"
    GROW_DISK = "grow-disk"
    RESERVE = "reserve"
    NAMES = "names"


_EXAMPLE_AMOUNTS = {What.EXTEND: "16h", What.GROW_DISK: "500"}
_WHAT_STAYS = {
    What.EXTEND: " Granted extensions stay, and so does a flavor's own maximum.",
    What.GROW_DISK: " Grown disks stay, and so does a project's own quota.",
    What.RESERVE: " Granted reservations stay.",
}


@with_service
def allow(
    service: Service,
    what: Annotated[What | None, typer.Argument(metavar="[WHAT]", help="extend, grow-disk, reserve or names.")] = None,
    amount: Annotated[
        str | None,
        typer.Argument(metavar="[AMOUNT]", help="For extend, a duration such as 16h. For grow-disk, GiB or unlimited."),
    ] = None,
    off: Annotated[bool, typer.Option("--off", help="Take the choice back.")] = False,
    as_json: Json = False,
) -> None:
    """Let members extend turns, grow disks, reserve, or see names.

    A choice applies at once, also to existing servers, and needs no restart.
    Without arguments, the command shows the choices, also to members.

    extend is the time that they may add to each turn, if that delays nobody.
    grow-disk is the GiB that each project may add to its root disks in total.
    reserve lets them book GPUs ahead. names shows them who of another project
    has the GPUs.

    [bold]Examples[/bold]

      jetbridge allow

      jetbridge allow extend 16h

      jetbridge allow grow-disk 500

      jetbridge allow reserve

      jetbridge allow names --off
    """
    if what is not None:
        changes = {what.name.lower(): _value(what, amount, off)}
        found = service.connect().choices.update(changes)
    elif off:
        raise CliError("--off needs a choice, as in `jetbridge allow names --off`", USAGE)
    else:
        found = service.connect().choices.show()
    if as_json:
        print_json(found)
    elif what is None:
        rows = [(each.value, "yes" if is_on else "no", text) for each, (is_on, text) in _described(found).items()]
        print_table(("CHOICE", "ALLOWED", "MEANING"), rows, empty="")
    else:
        is_on, text = _described(found)[what]
        print(f"Members may {text}." if is_on else f"Members may not {text}.{_WHAT_STAYS.get(what, '')}")


def _value(what: What, amount: str | None, off: bool) -> str | int | bool | None:
    example = _EXAMPLE_AMOUNTS.get(what)
    if amount is not None and (off or example is None):
        raise CliError(
            f"{'--off' if off else what} takes no amount: leave out {amount!r}."
            f" `jetbridge allow {what} --off` takes the choice back",
            USAGE,
        )
    if example is None:
        return not off
    if off:
        return None
    if amount is None:
        raise CliError(f"{what} needs an amount, as in `jetbridge allow {what} {example}`", USAGE)
    return amount if what is What.EXTEND else _gibibytes(amount)


def _gibibytes(text: str) -> int:
    if text.lower() == "unlimited":
        return -1
    if match := re.fullmatch(r"([1-9][0-9]{0,5}) ?(?:([gt])(?:i?b)?)?", text.lower()):
        return int(match[1]) * (1024 if match[2] == "t" else 1)
    raise CliError(f"invalid amount {text!r}: write GiB, such as 500, or unlimited. --off allows none", USAGE)


def _described(found: ChoicesView) -> dict[What, tuple[bool, str]]:
    """Return whether each choice is on, and the words that follow "Members may"."""
    time, size = found["extend"], found["grow_disk"] or 0
    bound = f" by up to {size} GiB in each project" if size > 0 else ""
    configured = " (set by [reservations]enabled)" if found["reserve_is_configured"] else ""
    return {
        What.EXTEND: (bool(time), f"extend each turn by up to {time}" if time else "extend their turns"),
        What.GROW_DISK: (bool(size), f"grow root disks{bound}"),
        What.RESERVE: (found["reserve"], f"reserve GPUs{configured}"),
        What.NAMES: (found["names"], "see who of another project has the GPUs"),
    }
