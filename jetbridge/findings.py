"""The result type of all diagnostic checks. docs/reference/finding-codes.md lists the codes."""

from __future__ import annotations

from dataclasses import dataclass
from enum import StrEnum

from jetbridge.views.findings import FindingView


class Severity(StrEnum):
    """In descending order. Only ``ERROR`` makes a command exit with 1."""

    ERROR = "error"
    WARNING = "warning"
    INFO = "info"


ERROR, WARNING, INFO = Severity


@dataclass(frozen=True)
class Finding:
    """One problem. ``code`` is stable; ``location`` is a file and line, a host or a device."""

    code: str
    severity: Severity
    location: str
    cause: str
    fix: str

    def __str__(self) -> str:
        return f"{self.location}: {self.cause}; {self.fix}"

    def to_message(self) -> FindingView:
        return {
            "code": self.code,
            "severity": self.severity.value,
            "location": self.location,
            "cause": self.cause,
            "fix": self.fix,
        }

    @classmethod
    def from_message(cls, message: FindingView) -> Finding:
        return cls(
            message["code"], Severity(message["severity"]), message["location"], message["cause"], message["fix"]
        )
