"""The option --for, with which a member states how long a turn lasts."""

from __future__ import annotations

import shlex
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from typing import TYPE_CHECKING, Annotated

import typer

from jetbridge.cli.shared import watch
from jetbridge.cli.shared.failures import USAGE, CliError
from jetbridge.cli.shared.own_servers import command_for
from jetbridge.cli.shared.sentences import said
from jetbridge.client.waiting import SHELVED

if TYPE_CHECKING:
    from jetbridge.client.api import Client
    from jetbridge.views.sentences import SentenceView

QUEUEING_SECONDS = 3.0

For = Annotated[
    str | None,
    typer.Option(
        "--for",
        metavar="DURATION",
        help="Stop the server after this time, such as 2h, and keep its files. A short turn often starts sooner.",
    ),
]


def check(duration: str | None) -> None:
    from jetbridge.model.time_limit import DURATION_SYNTAX, parse_duration

    if duration is not None and parse_duration(duration) is None:
        raise CliError(f"invalid --for {duration!r}: write {DURATION_SYNTAX}", USAGE)


def tell_of_shorter_turn(client: Client, uuid: str) -> None:
    """Give the request a moment to reach the queue, and say what would start it now."""
    with suppress(CliError):  # the request is accepted in any case
        for server in watch.polls(lambda: client.servers.show(uuid), QUEUEING_SECONDS):
            sentence = server["sentence"]
            if sentence and sentence["remedy"] in ("state_duration", "resume"):
                watch.tell(said(sentence))
            has_devices = server["footprint"] == "full" and server["vm_state"] != SHELVED
            if sentence or server["task_state"] is None or has_devices:
                return


@contextmanager
def advice_on_refusal(server: str, duration: str | None) -> Iterator[None]:
    """Add the way to state a duration to the refusal of a start or a job. The service does not know what was typed."""
    try:
        yield
    except CliError as error:
        if not (sentence := error.sentence):
            raise
        if sentence["remedy"] == "job_for":
            error.headline = f"{said(sentence)} Repeat this command with `--for {sentence['fields']['duration']}`."
        elif duration is not None and _has_turn(sentence):
            command = f"{command_for('deadline', server)} --for {shlex.quote(duration)}"
            error.headline = f"{error.headline or said(sentence)} `{command}` changes the length of its turn."
        raise


def _has_turn(sentence: SentenceView) -> bool:
    """Return whether the server was refused because it has a turn, or its job waits for one."""
    is_running = sentence["code"] == "refused.already" and sentence["fields"].get("state") == "running"
    return is_running or sentence["code"] == "refused.has_job"
