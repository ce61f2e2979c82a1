"""``Sentence``: a code with fields, and its forms for the API, a terminal and mail."""

from __future__ import annotations

import shlex
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from datetime import UTC, datetime
from typing import TYPE_CHECKING

from jetbridge.printable import is_printable
from jetbridge.sentences import notices, wording
from jetbridge.sentences.template import Part, Value, fill
from jetbridge.sentences.times import show_time

if TYPE_CHECKING:
    from jetbridge.views.sentences import SentenceView

WORDS = {**wording.WORDS, **notices.WORDS}
_PRIVATE_FIELDS = ("remedy", "by_id", "by_project", "other_ids", "changes")


@dataclass(frozen=True)
class Sentence:
    """What is scarce or what happened, until when, and what the reader can do.

    ``fields`` are JSON values, with times in ISO 8601. The field ``remedy`` replaces the code's usual one; "" means none.
    """

    code: str
    fields: Mapping[str, Value] = field(default_factory=dict)

    @classmethod
    def of(cls, code: str, **fields: Value | datetime | None) -> Sentence:
        """Build a sentence. Times are in UTC, without a zone. Fields that are None or False are left out."""
        return cls(code).with_fields(**fields)

    def with_fields(self, **fields: Value | datetime | None) -> Sentence:
        added = {name: _stored(value) for name, value in fields.items() if value is not None and value is not False}
        return Sentence(self.code, {**self.fields, **added})

    @property
    def family(self) -> str:
        return self.code.partition(".")[0]

    @property
    def remedy(self) -> str | None:
        usual = WORDS[self.code].remedy if self.code in WORDS else None
        chosen = str(self.fields.get("remedy", usual))
        return chosen if chosen in wording.REMEDIES else None

    @property
    def parts(self) -> list[Part]:
        """What happened, as texts and times. An unknown code, or one that lacks a field, gets its family's words."""
        known = self._fill(f"{WORDS[self.code].template}.") if self.code in WORDS else None
        return known or [f"{wording.FAMILIES.get(self.family, wording.UNKNOWN)}."]

    @property
    def advice(self) -> str | None:
        """What the reader can do, in words that suit a terminal and a browser alike."""
        return self._line(wording.REMEDIES[self.remedy].advice) if self.remedy else None

    @property
    def command(self) -> str | None:
        """The command that follows the advice, if there is one."""
        return self._line(wording.REMEDIES[self.remedy].command) if self.remedy else None

    def text(self, show: Callable[[datetime], str] = lambda moment: show_time(moment, UTC)) -> str:
        """Return the sentence and its advice. ``show`` writes each time, by default in UTC."""
        said = "".join(show(part) if isinstance(part, datetime) else part for part in self.parts)
        return f"{said} {self.advice}" if self.advice else said

    def view(self) -> SentenceView:
        """Return the sentence as the API shows it."""
        return {
            "code": self.code,
            "text": self.text(),
            "parts": [{"time": str(_stored(part))} if isinstance(part, datetime) else part for part in self.parts],
            "advice": self.advice,
            "remedy": self.remedy,
            "command": self.command,
            "fields": {name: value for name, value in self.fields.items() if name not in _PRIVATE_FIELDS},
        }

    def _fill(self, template: str) -> list[Part] | None:
        return fill(
            template, self.fields, {"clause": self._clause, "done": _done, "deed": _deed, "argument": _argument}
        )

    def _line(self, template: str | None) -> str | None:
        parts = self._fill(template) if template else None
        return "".join(map(str, parts)) if parts else None

    def _clause(self, code: str) -> list[Part] | None:
        """Return another code's words with the same fields, for the middle of a sentence."""
        parts = self._fill(WORDS[code].template) if code in WORDS and code != self.code else None
        if not parts:
            return None
        first = str(parts[0])
        return [first[0].lower() + first[1:], *parts[1:]]


def _stored(value: Value | datetime) -> Value:
    return f"{value:%Y-%m-%dT%H:%M:%SZ}" if isinstance(value, datetime) else value


def _done(action: str) -> list[Part] | None:
    return [wording.PARTICIPLES[action]] if action in wording.PARTICIPLES else None


def _deed(action: str) -> list[Part] | None:
    return [notices.DEEDS[action]] if action in notices.DEEDS else None


def _argument(name: str) -> list[Part] | None:
    """Quote a name for a shell. A name that would be read as an option gets no command."""
    return None if name.startswith("-") or not is_printable(name) else [shlex.quote(name)]
