"""Expand ``$name``, ``${section.name}``, ``$$`` and ``\\$`` in a nova.conf value, as oslo.config does."""

from __future__ import annotations

import re
from collections.abc import Iterable

from oslo_config import cfg

from jetbridge.config.ini import Entry
from jetbridge.config.named_sections import section_name

MAX_LENGTH = 1_000_000


class References:
    """The values that a reference can name. Nova's built-in defaults are not known here."""

    def __init__(self, entries: Iterable[Entry]) -> None:
        self._entries = {(entry.section, entry.name): entry for entry in entries}
        self._expanded: dict[Entry, str] = {}

    def expand(self, entry: Entry) -> str:
        """Return the expanded value. Raises ``KeyError`` for an unset option, and ``RecursionError`` for a cycle."""
        length = 0

        def replacement(match: re.Match[str]) -> str:
            nonlocal length
            name = match["named"] or match["braced"]
            text = self.expand(self._target(entry.section, name)) if name else "$"
            length += len(text)
            if length > MAX_LENGTH:
                raise RecursionError
            return text

        if entry not in self._expanded:
            self._expanded[entry] = cfg.ConfigOpts.Template.pattern.sub(replacement, entry.value.replace("\\$", "$$"))
        return self._expanded[entry]

    def _target(self, section: str, reference: str) -> Entry:
        group, dot, name = reference.partition(".")
        key = (section_name(group), name) if dot else (section, reference)
        return self._entries.get(key) or self._entries["DEFAULT", reference]
