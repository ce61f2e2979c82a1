"""``jetbridge notices email``: the user's own address for notices."""

from __future__ import annotations

import sys
from typing import TYPE_CHECKING, Annotated

import typer

from jetbridge.cli.shared.failures import USAGE, CliError
from jetbridge.cli.shared.options import Json
from jetbridge.cli.shared.service import Service, with_service

if TYPE_CHECKING:
    from jetbridge.views.notices import EmailView


@with_service
def email(
    service: Service,
    address: Annotated[str | None, typer.Argument(help="Your e-mail address. It gets a code.")] = None,
    code: Annotated[str | None, typer.Option("--code", metavar="CODE", help="Confirm the address.")] = None,
    enabled: Annotated[bool | None, typer.Option("--on/--off", help="Turn mail on or off.", show_default=False)] = None,
    remove: Annotated[bool, typer.Option("--remove", help="Delete your address.")] = False,
    as_json: Json = False,
) -> None:
    """Get your notices by e-mail, or turn that off.

    Without an argument, it shows your address.

    [bold]Examples[/bold]

      jetbridge notices email ana@example.org

      jetbridge notices email --code 12345678

      jetbridge notices email --off
    """
    from jetbridge.cli.shared.output import print_json

    if sum(each is not None for each in (address, code, enabled)) + remove > 1:
        raise CliError("give only one of an address, --code, --on, --off and --remove", USAGE)
    if address in ("on", "off", "remove"):
        raise CliError(f"{address} is no address. Write --{address}", USAGE)
    if address and address.isdecimal():
        raise CliError(f"{address} is no address. If it is the code, write --code {address}", USAGE)
    client = service.connect()
    if address is not None:
        mail = client.email.send_code(address)
        if sys.stdin.isatty() and not as_json:
            question = f"Code from the mail to {mail['unconfirmed']} (Enter to give it later)"
            if typed := typer.prompt(question, default="", show_default=False, err=True):
                mail = client.email.confirm(typed)
    elif code is not None:
        mail = client.email.confirm(code)
    elif enabled is not None:
        mail = client.email.switch(enabled=enabled)
    elif remove:
        mail = client.email.remove()
    else:
        mail = client.email.show()
    if as_json:
        print_json({"email": mail})
    else:
        _print(mail)


def _print(mail: EmailView) -> None:
    if not mail["available"]:
        print("This service sends no mail. An admin sets it up with `jetbridge notices channel add-mail`.")
    elif mail["enabled"]:
        print(f"Your notices go to {mail['address']}.")
    elif mail["address"]:
        print(f"Mail to {mail['address']} is off. `jetbridge notices email --on` turns it on.")
    elif not mail["unconfirmed"]:
        print("You get no mail. `jetbridge notices email ADDRESS` turns it on.")
    if mail["unconfirmed"]:
        print(f"A code was sent to {mail['unconfirmed']}. Confirm it with `jetbridge notices email --code CODE`.")
