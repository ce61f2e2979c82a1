"""The result of a diagnostic check."""

from typing import Literal

from typing_extensions import TypedDict

Severity = Literal["error", "warning", "info"]


class FindingView(TypedDict):
    code: str
    """Stable. The manual lists the codes."""
    severity: Severity
    location: str
    """A file and line, a host or a device."""
    cause: str
    fix: str
