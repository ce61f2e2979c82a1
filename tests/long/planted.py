"""Faults that Jetbridge once had, as edits of its source. The simulated team must find each of them."""

from __future__ import annotations

from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).parents[2]


@dataclass(frozen=True)
class Fault:
    """``symptom`` is a regular expression for the team's complaint."""

    file: str
    right: str
    wrong: str
    symptom: str

    def planted(self) -> str:
        """Return the faulty source."""
        source = (ROOT / self.file).read_text()
        assert source.count(self.right) == 1, f"{self.file} has changed: update the planted fault"
        return source.replace(self.right, self.wrong)


FAULTS = {
    "a_gpu_is_promised_to_a_request_whose_disk_does_not_fit": Fault(
        "jetbridge/queueing/planner.py",
        "for _, _, host in lacking if self._waits_for_rivals(request, host))",
        "for _, _, host in lacking)",
        "delay(s|ed) no promise",
    ),
    "actions_are_offered_on_a_host_that_is_down": Fault(
        "jetbridge/api/jetbridge/allowed_actions.py",
        "reason_to_withhold(name, facts, caller)",
        "reason_to_withhold(name, type(facts)(**{**vars(facts), 'host_is_up': True}), caller)",
        "offered, but refused",
    ),
    "a_reservation_stays_on_a_card_whose_cleaning_failed": Fault(
        "jetbridge/scheduler/queue/hosts.py",
        " or any(each.state == cleanings.FAILED for each in attempts)",
        "",
        "its project has the reservation",
    ),
}
