"""jetbridge user admit: the rules that let people in through single sign-on."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, Annotated

import typer

from jetbridge.cli.shared.failures import USAGE, CliError
from jetbridge.cli.shared.options import ConfigFile, Json, StateDir
from jetbridge.cli.shared.output import cell, note, print_json, print_table
from jetbridge.cli.shared.times import local_time, table_time
from jetbridge.cli.shared.typed_times import with_zone
from jetbridge.reasons import counted

if TYPE_CHECKING:
    from jetbridge.views.sign_on import AdmissionRuleView

Expires = Annotated[
    str | None,
    typer.Option(
        "--expires",
        metavar="DATE",
        help="When the access ends: a date, which includes that day in UTC, a time, now or never.",
        show_default=False,
    ),
]


def in_zone(expires: str | None) -> str | None:
    """Ask for the zone of a time, but not of a date."""
    return with_zone("--expires", expires) if expires and ":" in expires else expires


def admit(
    rule: Annotated[
        str | None,
        typer.Argument(metavar="RULE", help="groups=NAME, domain=NAME, or any CLAIM=VALUE.", show_default="list them"),
    ] = None,
    expires: Expires = None,
    project: Annotated[
        str | None, typer.Option("--project", help="One project for all newcomers.", show_default="one for each")
    ] = None,
    remove: Annotated[
        bool, typer.Option("--remove", help="Admit nobody else by this rule. Its accounts keep their dates.")
    ] = False,
    as_json: Json = False,
    config_file: ConfigFile = None,
    state_dir: StateDir = None,
) -> None:
    """Let a group or a domain in as members, through single sign-on. Each gets an account at their first sign-in.

    Repeat it with another date to change the date of those accounts too. Expired ones get it at their next sign-in.

    [bold]Examples[/bold]

      jetbridge user admit groups=cs101 --expires 2031-06-30

      jetbridge user admit domain=example.org

      jetbridge user admit groups=cs101 --remove
    """
    from jetbridge.cli.admin.user_stores import open_users

    _check_options(rule, remove, has_changes=(expires, project) != (None, None))
    with open_users(None, config_file, state_dir) as users:
        if rule is None:
            _print_rules(users.rules(), as_json)
        elif remove:
            users.withdraw(rule)
            _print_removal(rule, as_json)
        else:
            _print_rule(users.admit(rule, project, in_zone(expires)), as_json)


def _check_options(rule: str | None, remove: bool, *, has_changes: bool) -> None:
    if rule is None and (remove or has_changes):
        raise CliError("give the rule, such as groups=cs101", USAGE)
    if remove and has_changes:
        raise CliError("--remove goes with neither --expires nor --project", USAGE)


def _print_rules(rules: Sequence[AdmissionRuleView], as_json: bool) -> None:
    if as_json:
        print_json(rules)
        return
    rows = [(rule["rule"], rule["project"], table_time(rule["expires_at"]), len(rule["users"])) for rule in rules]
    print_table(("rule", "project", "expires_at", "users"), rows, empty="no rules: only invited people get in")


def _print_removal(rule: str, as_json: bool) -> None:
    if as_json:
        print_json({"removed": rule})
    else:
        typer.echo(cell(f"removed the rule {rule}; its accounts stay, and keep their expiry dates"))


def _print_rule(rule: AdmissionRuleView, as_json: bool) -> None:
    if as_json:
        print_json(rule)
        return
    where = f"project {rule['project']}" if rule["project"] else "a project of their own"
    until = f"until {local_time(rule['expires_at'])}" if rule["expires_at"] else "without an expiry date"
    typer.echo(cell(f"{rule['rule']} admits people as members of {where}, {until}"))
    if rule["users"]:
        users = counted(len(rule["users"]), "user")
        note(f"that also applies to its {users}. An expired one gets a later date by signing in to the web console")
