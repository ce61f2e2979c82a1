"""Messages that keep their fields, so that each reader gets their own wording.

A ``Message`` is a ``str`` with the administrator's wording. Its ``form`` is JSON, for the database and for RPC. A plain
``str`` is text without fields: libvirt's, an operator's, or that of an earlier release. Only such text is searched for
hosts and administrators' commands. Any string operation on a message gives such text, so it can only hide too much.

| Form | Wording |
|---|---|
| A string | Text without fields |
| ``own`` | Unchanged |
| ``template``, ``fields`` | The field ``host`` is hidden, numbers and names are unchanged, and the others are forms |
| ``admins``, ``members`` | One of the two forms |
| ``style``, ``of`` | The form ``of``, with the punctuation or case of ``_STYLES`` |
| ``parts``, ``separator``, ``limit`` | The parts that are neither empty nor repeated |
"""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Iterable
from dataclasses import dataclass
from typing import Any

Form = str | dict[str, Any]

HIDDEN = "(hidden)"
SEE_MORE = "an administrator can see more"

_NAMES = frozenset({"action", "alias", "attr", "image", "operation", "port", "profile", "server", "state", "step"})
"""The fields that never name a host, whatever their value."""

_WORD = re.compile(r"[\w-]+(?:\.[\w-]+)*")
_ADMIN_COMMAND = (
    r"(?:jetbridge (?:devices|hosts|journey|scan|vgpu)"
    r"|openstack (?:resource provider|allocation candidate|compute service))"
)
_IN_PARENTHESES = re.compile(rf" \([^()]*{_ADMIN_COMMAND}[^()]*\)")
_CLAUSE = re.compile(r"(?<=[.;]) ")

_STYLES: dict[str, Callable[[str], str]] = {
    "closed": lambda text: text if text.endswith((".", "?")) else f"{text}.",
    "unclosed": lambda text: text.removesuffix("."),
    "capitalized": lambda text: text[:1].upper() + text[1:],
    "printable": lambda text: "".join(letter if letter.isprintable() else " " for letter in text),
}


class Message(str):
    """Make one with the functions of this module."""

    form: Form


@dataclass(frozen=True)
class Reader:
    """By default, an administrator. ``host_names`` is called only for text without fields."""

    sees_hosts: bool = True
    runs_admin_commands: bool = True
    host_names: Callable[[], Collection[str]] = tuple

    def read(self, text: str) -> str:
        """Return this reader's wording of a message, or what they may see of other text."""
        return self._word(form_of(text))

    def _word(self, form: Form) -> str:
        if isinstance(form, str):
            return self._filtered(form)
        if "own" in form:
            return str(form["own"])
        if "template" in form:
            fields = {name: self._field(name, value) for name, value in form["fields"].items()}
            return str(form["template"]).format(**fields)
        if "admins" in form:
            return self._word(form["admins" if self.runs_admin_commands else "members"])
        if "style" in form:
            return _STYLES[form["style"]](self._word(form["of"]))
        text, limit = (
            str(form["separator"]).join(dict.fromkeys(filter(None, map(self._word, form["parts"])))),
            form["limit"],
        )
        return text if limit is None or len(text) <= limit else text[: limit - 1].rstrip() + "…"

    def _field(self, name: str, value: Any) -> Any:
        if name == "host" and not self.sees_hosts:
            return HIDDEN
        is_form = isinstance(value, dict) or (isinstance(value, str) and name not in _NAMES)
        return self._word(value) if is_form else value

    def _filtered(self, text: str) -> str:
        if not self.runs_admin_commands and re.search(_ADMIN_COMMAND, text):
            clauses = _CLAUSE.split(_IN_PARENTHESES.sub("", text))
            kept = [clause for clause in clauses if not re.search(_ADMIN_COMMAND, clause)]
            text = " ".join(kept)
            if len(kept) < len(clauses):
                text = f"{text.rstrip('.;')}. {SEE_MORE.capitalize()}.".removeprefix(". ")
        if self.sees_hosts or not text:
            return text
        hosts = self.host_names()
        return _WORD.sub(lambda word: HIDDEN if word[0] in hosts else word[0], text)


ADMIN = Reader()


def form_of(text: str) -> Form:
    return text.form if isinstance(text, Message) else text


def from_form(form: Form) -> Message:
    message = Message(ADMIN._word(form))
    message.form = form
    return message


def worded(template: str, /, **fields: object) -> Message:
    """Return the message of a template, which must be a literal. Put a host's name into the field ``host``."""
    return from_form({"template": template, "fields": {name: _stored(value) for name, value in fields.items()}})


def own(text: str) -> Message:
    """Declare that a text names no host and no administrator's command. A message stays as it is."""
    return text if isinstance(text, Message) else from_form({"own": text})


def for_admins(text: str, otherwise: str = SEE_MORE) -> Message:
    """Return a message that has an administrator's command. Both texts are taken as ``own``."""
    return from_form({"admins": own(text).form, "members": own(otherwise).form})


def joined(separator: str, parts: Iterable[str], limit: int | None = None) -> Message:
    return from_form({"parts": [form_of(part) for part in parts], "separator": separator, "limit": limit})


def styled(style: str, text: str) -> str:
    """Return the text in one of the ``_STYLES``. A message keeps its fields."""
    return from_form({"style": style, "of": text.form}) if isinstance(text, Message) else _STYLES[style](text)


def _stored(value: object) -> object:
    if isinstance(value, Message):
        return value.form
    return value if value is None or type(value) in (int, float, bool) else str(value)
