"""Writes the messages, all as plain text."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence

from jetbridge.model.notice import OF_SERVERS, Notice
from jetbridge.model.sending import Channel
from jetbridge.sending.transport import Message

_LOOKALIKES = str.maketrans({each: chr(ord(each) + 0xFEE0) for each in "@<>[]*~|#\\&"} | {"`": "'"})
"""The full-width forms of the characters that make mentions, links and formatting in some chat."""


def inert(text: str) -> str:
    """Return text that has users' names in a form that no chat takes for markup.

    Apprise escapes only for some services, and never mentions or bare links, which have no common escape.
    """
    text = _one_line(text).translate(_LOOKALIKES).replace(":/", "\N{FULLWIDTH COLON}/")
    text = re.sub(r"(?<=\w)\.(?=[^\W\d_]{2})", "\N{ONE DOT LEADER}", text)  # a domain becomes a link
    return re.sub(r"(?<![^\W_])_|_(?![^\W_])", "\N{FULLWIDTH LOW LINE}", text)  # within a word, it is no markup


def of_notices(notices: Sequence[Notice], endpoint: str | None, channel: Channel, users: Mapping[str, str]) -> Message:
    """Return the message for one notice, or a digest of several. ``users`` has names by id."""
    as_text = _one_line if channel.is_mail else inert
    titles, texts = [], []
    for notice in notices:
        owner = None if channel.is_mail else users.get(notice.user_id or "")
        titles.append(as_text(f"{notice.title} (owner: {owner})" if owner else notice.title))
        lines = (as_text(notice.sentence.text()), _command(notice, as_text), notice.link(endpoint))
        texts.append("\n".join(filter(None, lines)))
    subject = titles[0].replace("=?", "= ?")  # a mail program would decode what follows, even to a line break
    if len(notices) > 1:
        subject = f"{subject}, and {len(notices) - 1} more"
        texts = [f"{title}\n{text}" for title, text in zip(titles, texts, strict=True)]
    body = "\n\n".join([*texts, _footer(endpoint)] if channel.is_mail else texts)
    return Message(subject, body, any(each.is_warning for each in notices))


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
