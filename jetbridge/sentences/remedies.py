"""Writes a sentence's remedy for an API message, so that both advise the same. A message names the server by its ID."""

from __future__ import annotations

from jetbridge.sentences.prose import unclosed
from jetbridge.sentences.template import Value, fill
from jetbridge.sentences.wording import REMEDIES

_WITH_COMMAND = ("stop", "release", "cancel", "unrescue", "unshelve", "start_without_gpus")
"""The remedies whose command a message spells out. The other remedies' advice names the API's action itself."""

HELPER_FIX = "run `systemctl restart jetbridge-helper`, and restart Jetbridge's service if it ran during an upgrade"
"""Mends every problem of the privileged helper."""


def advice(remedy: str, server_id: str) -> str:
    """Return the advice of a remedy that has no fields."""
    words = REMEDIES[remedy].advice
    if remedy not in _WITH_COMMAND:
        return words
    return f"{unclosed(words)}: `{command(remedy, server_id)}`."


def command(remedy: str, server_id: str, **fields: Value) -> str:
    """Return a remedy's command, with the long ID after its options. False leaves a field out."""
    without_server = str(REMEDIES[remedy].command).replace(" {server:argument}", "")
    parts = fill(without_server, {name: value for name, value in fields.items() if value is not False}, {})
    assert parts is not None, f"the command of {remedy} lacks a field"
    return f"{''.join(map(str, parts))} {server_id}"
