"""The reason why a device is not offered, or is offered last."""

from __future__ import annotations

import json
from typing import TYPE_CHECKING, NamedTuple

from jetbridge.sentences.message import for_admins, from_form
from jetbridge.sentences.prose import unclosed

if TYPE_CHECKING:
    from jetbridge.views.states import ProblemCondition

DISABLED, START_FAILED, FATAL_ERRORS = "disabled", "start_failed", "fatal_errors"
UNCLEANED, HELD, SUSPECT = "uncleaned", "held", "suspect"
OFF_BUS, MISSING = LOST_CODES = "off_bus", "missing"


class Problem(NamedTuple):
    """``code`` is stable. ``cause`` and ``fix`` are complete sentences."""

    code: str
    cause: str
    fix: str

    @property
    def condition(self) -> ProblemCondition:
        """Return the condition that operators see. Only ``unusable`` ends without their action."""
        by_code: dict[str, ProblemCondition] = {
            DISABLED: "disabled",
            UNCLEANED: "cleaning",
            HELD: "held",
            SUSPECT: "suspect",
            START_FAILED: "quarantined",
            FATAL_ERRORS: "quarantined",
        }
        return by_code.get(self.code, "unusable")

    @property
    def text(self) -> str:
        return f"{self.cause} {self.fix}"

    def public_text(self, address: str) -> str:
        """Return a clause for any tenant: without an operator's note or another server's error."""
        if self.condition == "unusable":
            return from_form(unclosed(self.text))  # the agent has stored it without fields
        text = f"{address} is {self.condition}"
        return for_admins(f"{text}; `jetbridge devices` shows why", text)

    def to_text(self) -> str:
        return json.dumps(self._asdict())


def held_by_other_guest(address: str) -> Problem:
    return Problem(
        HELD,
        f"{address}, or a function that it depends on, is assigned to a guest that is not its recorded owner.",
        "Run `jetbridge audit`. If `jetbridge disks` lists the guest, recover its disk. If Jetbridge did not create the"
        " guest, remove the device from its definition or from device_spec.",
    )


def problem_from_text(text: str | None) -> Problem | None:
    return None if text is None else Problem(**json.loads(text))
