"""The CLI's error type and exit codes."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

FAILURE = 1
USAGE = 2
NOT_FOUND = 3
UNREACHABLE = 4


class CliError(Exception):
    """Ends the command: ``text`` goes to stderr as ``error: ...``, ``code`` is the exit code.

    ``sentence`` is the API's, and ``headline`` its form for a terminal. The ``message`` is then the detail.
    """

    def __init__(
        self, message: str, code: int = FAILURE, *, headline: str = "", sentence: Mapping[str, Any] | None = None
    ) -> None:
        super().__init__(message)
        self.message = message
        self.code = code
        self.headline = headline
        self.sentence = sentence

    @property
    def text(self) -> str:
        return f"{self.headline}\ndetail: {self.message}" if self.headline else self.message
