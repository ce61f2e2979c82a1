"""``jetbridge notices channel``: the mail server and the chats to which notices are sent.

Servers and URLs are secrets, so they come from a prompt or standard input. Arguments show in the process list.
"""

from __future__ import annotations

import enum
import re
import sys
from collections.abc import Iterator
from typing import TYPE_CHECKING, Annotated

import typer

from jetbridge.cli.member.notice_email import email
from jetbridge.cli.member.notices import list_notices
from jetbridge.cli.shared.failures import USAGE, CliError
from jetbridge.cli.shared.options import Json
from jetbridge.cli.shared.output import note, print_json, print_table
from jetbridge.cli.shared.prompts import read_password
from jetbridge.cli.shared.service import Service, with_service
from jetbridge.cli.shared.times import local_time
from jetbridge.reasons import counted

if TYPE_CHECKING:
    from jetbridge.client.api import Client
    from jetbridge.views.channels import ChannelHealth, ChannelResult, ChannelView

channel = typer.Typer(no_args_is_help=True, help="Send notices by mail or to a chat.")

# The group is assembled here, because members' commands do not import those of admins.
notices = typer.Typer(rich_markup_mode="rich")
notices.callback(invoke_without_command=True)(list_notices)
notices.command()(email)
notices.add_typer(channel, name="channel")

Name = Annotated[str, typer.Argument(help="The channel's name.")]


class Security(enum.StrEnum):
    STARTTLS = "starttls"
    TLS = "tls"
    NONE = "none"


@channel.command("add-mail")
@with_service
def add_mail(
    service: Service,
    sender: Annotated[str, typer.Option("--from", metavar="ADDRESS", help="The sender of all mail.")],
    to: Annotated[str, typer.Option("--to", metavar="ADDRESS", help="The recipient of the test.")],
    security: Annotated[Security, typer.Option(help="Its default port is 587, 465 or 25.")] = Security.STARTTLS,
    as_json: Json = False,
) -> None:
    """Set up or replace the mail server, and send a test.

    It asks for the server as HOST or HOST:PORT, a user and a password. Without
    a terminal, it reads them as lines of standard input. Each user then gives
    an address with `jetbridge notices email`.

    [bold]Examples[/bold]

      jetbridge notices channel add-mail --from gpus@example.org --to you@example.org

      jetbridge notices channel add-mail --from gpus@example.org --to you@example.org --security tls < smtp.txt
    """
    client = _connect(service)
    if not (server := _read_line("Mail server (HOST or HOST:PORT)")):
        raise CliError("no mail server was given: type it, or pass it as the first line of standard input", USAGE)
    login = _read_line("User on the mail server (Enter for none)")
    secret = read_password("Its password", new=False) if login else ""
    added = client.channels.add_mail(
        server, sender=sender, test_to=to, security=security.value, user=login, password=secret
    )
    done = f"Sent a test to {to}. To get notices, each user, also an admin, now runs `jetbridge notices email ADDRESS`."
    _print_added(added, as_json, done)


@channel.command("add-chat")
@with_service
def add_chat(
    service: Service,
    name: Name,
    project: Annotated[
        list[str] | None, typer.Option(help="Send this project's notices. A name or id. Can be repeated.")
    ] = None,
    admins: Annotated[bool, typer.Option("--admins", help="Send the notices for admins.")] = False,
    as_json: Json = False,
) -> None:
    """Set up or replace a chat channel or a webhook, and send a test.

    It asks for the URL, or reads it from standard input. Give the webhook URL
    of Slack, Discord, Teams or Google Chat, or an Apprise URL such as
    matrixs://TOKEN@HOST/#ROOM, mmosts://HOST/TOKEN or jsons://HOST/PATH.

    [bold]Examples[/bold]

      jetbridge notices channel add-chat vision --project vision

      jetbridge notices channel add-chat ops --admins < url.txt
    """
    if "://" in name:
        raise CliError("the argument is the channel's name, such as ops. The command asks for the URL", USAGE)
    if service.url and re.search(r"^(?!https?://)\w+://|hook|/workflows/|/spaces/", service.url):
        raise CliError("--url is the address of Jetbridge. Leave it out: the command asks for the chat's URL", USAGE)
    if not (project or admins):
        raise CliError("choose what the channel gets: give --project, --admins or both", USAGE)
    client = _connect(service)
    if not (secret := read_password("The chat's URL (hidden)", new=False)):
        raise CliError("no URL was given: paste it, or pass it on standard input", USAGE)
    added = client.channels.add_chat(name, secret, projects=project or (), for_admins=admins)
    _print_added(added, as_json, f"Sent a test to channel {name}. It gets new notices from now on.")


@channel.command("list")
@with_service
def list_channels(service: Service, as_json: Json = False) -> None:
    """List the channels, with what they get and whether they work.

    [bold]Examples[/bold]

      jetbridge notices channel list
    """
    found = service.connect().channels.list()
    if as_json:
        print_json({"channels": found})
        return
    rows = (
        (each["name"], each["service"], _gets(each), each["waiting"], "; ".join(problems(each)) or "ok")
        for each in found
    )
    empty = "no channels: `jetbridge notices channel add-mail` or `jetbridge notices channel add-chat` sets one up"
    print_table(("NAME", "SERVICE", "NOTICES OF", "WAITING", "STATE"), rows, empty=empty)


@channel.command("test")
@with_service
def send_test(
    service: Service,
    name: Name,
    to: Annotated[str | None, typer.Option("--to", metavar="ADDRESS", help="The recipient, for mail.")] = None,
) -> None:
    """Send a test, and say why it fails. After a success, waiting notices go out.

    [bold]Examples[/bold]

      jetbridge notices channel test mail --to you@example.org

      jetbridge notices channel test ops
    """
    service.connect().channels.send_test(name, to)
    print(f"Sent a test to {to or f'channel {name}'}.")


@channel.command()
@with_service
def remove(service: Service, name: Name) -> None:
    """Remove a channel, and the messages that wait for it.

    [bold]Examples[/bold]

      jetbridge notices channel remove ops
    """
    service.connect().channels.remove(name)
    print(f"Removed channel {name}.")


def problems(health: ChannelHealth) -> Iterator[str]:
    """Describe what is wrong with a channel."""
    if health["failing_since"]:
        yield f"failing since {local_time(health['failing_since'])}: {health['error']}"
    if health["refused"]:
        yield f"{counted(health['refused'], 'notice')} to retry: {health['refusal']}"
    if health["given_up"]:
        yield f"gave up {counted(health['given_up'], 'notice')} in the last day"


def _connect(service: Service) -> Client:
    """Connect, and learn of a missing role before the user types a secret."""

    client = service.connect()
    client.channels.list()
    return client


def _read_line(prompt: str) -> str:
    if sys.stdin.isatty():
        return str(typer.prompt(prompt, default="", show_default=False, err=True)).strip()
    return read_password(prompt, new=False).strip()


def _print_added(added: ChannelResult, as_json: bool, done: str) -> None:
    if as_json:
        print_json(added)
    else:
        print(done)
    if not added["has_links"]:
        note("messages have no link to the console until [api]public_endpoint is set")


def _gets(view: ChannelView) -> list[str]:
    if view["name"] == "mail":
        return ["each user with an address"]
    return [f"project {each['name']}" for each in view["projects"]] + (["admins"] if view["for_admins"] else [])
