"""Writes the messages, all as plain text."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime

from jetbridge.model.notice import OF_SERVERS, Notice
from jetbridge.model.sending import Channel
from jetbridge.sentences.times import how_soon, show_time

CHAT_CHARACTERS = 900
"""The length of a chat's digest. Apprise allows some chats only 1,000."""
MAIL_CHARACTERS = 2000
OWNERS_CHARACTERS = 150

_LOOKALIKES = str.maketrans({each: chr(ord(each) + 0xFEE0) for each in "@<>[]*~|#\\&"} | {"`": "'"})
"""The full-width forms of the characters that make mentions, links and formatting in some chat."""


@dataclass(frozen=True)
class Message:
    subject: str
    body: str
    is_warning: bool = False

    @property
    def text(self) -> str:
        """All of it, for a chat whose posts have no title."""
        return f"{self.subject}\n{self.body}"


def inert(text: str) -> str:
    """Return text that has users' names in a form that no chat takes for markup.

    Apprise escapes only for some services, and never mentions or bare links, which have no common escape.
    """
    text = _one_line(text).translate(_LOOKALIKES).replace(":/", "\N{FULLWIDTH COLON}/")
    text = re.sub(r"(?<=\w)\.(?=[^\W\d_]{2})", "\N{ONE DOT LEADER}", text)  # a domain becomes a link
    return re.sub(r"(?<![^\W_])_|_(?![^\W_])", "\N{FULLWIDTH LOW LINE}", text)  # within a word, it is no markup


def of_notices(
    notices: Sequence[Notice], endpoint: str | None, channel: Channel, users: Mapping[str, str], now: datetime
) -> Message:
    """Return the message for one notice, or a short digest of several. ``users`` has names by id."""
    as_text, limit = (_one_line, MAIL_CHARACTERS) if channel.is_mail else (inert, CHAT_CHARACTERS)
    entries = []
    for notice in notices:
        owner = "" if channel.is_mail else as_text(users.get(notice.user_id or "", ""))
        title = as_text(notice.title) + (f" (owner: {owner})" if owner else "")
        said = _cut(as_text(notice.sentence.text(lambda moment: _time(moment, now))), limit)
        lines = (said, _command(notice, as_text), notice.link(endpoint))
        brief = f"{title}: {_time(notice.due_at, now)}" if notice.is_warning and notice.due_at else title
        entries.append(_Entry(title, "\n".join(filter(None, lines)), brief, owner))
    subject = entries[0].title.replace("=?", "= ?")  # a mail program would decode what follows, even to a line break
    body = entries[0].text
    if len(entries) > 1:
        subject = f"{subject}, and {len(entries) - 1} more"
        body = _digest(entries, limit - len(subject), endpoint)
    if channel.is_mail:
        body = f"{body}\n\n{_footer(endpoint)}"
    return Message(subject, body, any(each.is_warning for each in notices))


@dataclass(frozen=True)
class _Entry:
    title: str
    text: str
    brief: str
    owner: str


def _digest(entries: Sequence[_Entry], limit: int, endpoint: str | None) -> str:
    """Return the whole notices if they fit. Otherwise list those that fit, and name the owners of the rest."""
    text = "\n\n".join(f"{each.title}\n{each.text}" for each in entries)
    ending = ["To read yours in full, run: jetbridge notices --all"]
    if endpoint:
        ending.append(f"{endpoint.rstrip('/')}/ui/#/notices")
    for count in range(len(entries), -1, -1):
        if len(text) <= limit:
            break
        lines = [each.brief for each in entries[:count]]
        if rest := entries[count:]:
            owners = _cut(", ".join(sorted({each.owner for each in rest} - {""})), OWNERS_CHARACTERS)
            lines.append(f"And {len(rest)} more for {owners}." if owners else f"And {len(rest)} more.")
        text = "\n".join([*lines, *ending])
    return text


def _time(moment: datetime, now: datetime) -> str:
    """The reader's zone is unknown, so use this machine's, and say how soon."""
    return f"{show_time(moment)} ({how_soon(moment, now)})"


def _cut(text: str, limit: int) -> str:
    return text if len(text) <= limit else f"{text[: limit - 1]}\N{HORIZONTAL ELLIPSIS}"


def test(channel: Channel) -> Message:
    place = "through this mail server" if channel.is_mail else f"to this chat, as channel {channel.name}"
    return Message("Test from Jetbridge", f"Jetbridge can send notices {place}.")


def confirmation(code: str, user_name: str) -> Message:
    return Message(
        "Confirm your address for Jetbridge",
        f"The Jetbridge user {_one_line(user_name)} wants to get notices at this address.\n"
        f"To confirm it within a day, enter the code {code}, or run:\n\n"
        f"    jetbridge notices email --code {code}\n\n"
        "If that was not you, ignore this mail.",
    )


def _footer(endpoint: str | None) -> str:
    page = f":\n{endpoint.rstrip('/')}/ui/#/account" if endpoint else " in the console."
    return f"To get no more of this mail, run `jetbridge notices email --off`, or use your account's page{page}"


def _command(notice: Notice, as_text: Callable[[str], str]) -> str | None:
    """Return a command that can be copied. If the server's name would have to be changed, it has the server's id."""
    sentences = [notice.sentence]
    if notice.kind in OF_SERVERS:
        sentences.append(notice.sentence.with_fields(server=notice.subject))
    return next((each.command for each in sentences if each.command and as_text(each.command) == each.command), None)


def _one_line(text: str) -> str:
    return "".join(each if each.isprintable() else " " for each in text)
