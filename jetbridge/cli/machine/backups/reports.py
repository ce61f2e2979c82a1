"""Asks the service what the nightly backup covers, and tells it the results."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from jetbridge.cli.shared.failures import UNREACHABLE, CliError
from jetbridge.cli.shared.output import cell, warn
from jetbridge.client.api import Client
from jetbridge.views.backups import BackupView

_MAX_TEXT = 2000


@dataclass
class Reports:
    """``is_reachable`` is whether the service responded to the last result."""

    client: Client
    is_reachable: bool = True

    @cached_property
    def installation(self) -> str:
        return self.subjects()[-1]["id"]

    def subjects(self) -> list[BackupView]:
        """Return everything that has data, also if it is opted out, with the control plane last."""
        listed = self.client.backups.show()
        if listed["enabled"] and listed["installation"] is None:
            raise CliError(f"the user {self.client.user} is no admin, and cannot make backups")
        if not listed["enabled"]:
            raise CliError("the nightly backup of this installation is not enabled. Run `jetbridge backups setup`")
        return listed["backups"]

    def result(self, key: str, kind: str, **fields: Any) -> None:
        self._send(self.client.backups.record_result, {"id": key, "kind": kind, **fields})

    def repository(self, **fields: Any) -> None:
        self._send(self.client.backups.record_repository, fields)

    def _send(self, record: Callable[[Mapping[str, object]], None], fields: Mapping[str, Any]) -> None:
        """After a failure, the status shows no recent backup, which errs on the safe side."""
        body = {key: cell(value)[:_MAX_TEXT] if isinstance(value, str) else value for key, value in fields.items()}
        self.is_reachable = True
        try:
            record(body)
        except CliError as error:
            self.is_reachable = error.code != UNREACHABLE
            warn(f"could not tell the service a result: {error.message}")
