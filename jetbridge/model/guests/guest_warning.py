"""A condition of a guest that its owner should know of, although the server works."""

from __future__ import annotations

from typing import NamedTuple

MAX_PER_TOPIC = 32
MAX_CHARACTERS = 1000
"""A longer message is cut. It may quote an error of a joined host."""
UNDEFINED = "guest-not-defined"
"""The code of the warning that a restored server has no domain yet."""
NOTED = "noted"
"""The code of a row that only remembers that an event has been recorded. No server shows it."""


class GuestWarning(NamedTuple):
    """``code`` is stable, for programs. ``message`` gives the cause and the next step.

    With ``while_held``, the warning is about the server's devices or CPUs, and so ends when the server is released.
    """

    code: str
    message: str
    while_held: bool = False
