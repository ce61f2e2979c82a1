"""Faults that Jetbridge once had, and a race, as edits of its source. The simulated team must find each of them."""

from __future__ import annotations

import sys
from dataclasses import dataclass
from importlib import import_module
from importlib.machinery import SourceFileLoader
from importlib.util import spec_from_file_location
from pathlib import Path

ROOT = Path(__file__).parents[2]


@dataclass(frozen=True)
class Fault:
    """``symptom`` is a regular expression for the team's complaint. ``seed`` finds the fault soon.

    Random operations seldom meet some faults. Those have a ``situation``, which finds them whatever the seed's course.
    """

    file: str
    right: str
    wrong: str
    symptom: str
    seed: int
    situation: str | None = None

    def planted(self) -> str:
        """Return the faulty source."""
        source = (ROOT / self.file).read_text()
        assert source.count(self.right) == 1, f"{self.file} has changed: update the planted fault"
        return source.replace(self.right, self.wrong)

    def plant(self) -> None:
        """Make this interpreter import the faulty source. No file changes."""
        import_module("jetbridge")  # it puts its own hooks first, and they would load a module with renamed names
        sys.meta_path.insert(0, self)

    def find_spec(self, name: str, *search: object):
        if f"{name.replace('.', '/')}.py" != self.file:
            return None
        loader = SourceFileLoader(name, str(ROOT / self.file))
        loader.get_code = lambda name: compile(self.planted(), loader.path, "exec")
        return spec_from_file_location(name, loader.path, loader=loader)


FAULTS = {
    "a_gpu_is_promised_to_a_request_whose_disk_does_not_fit": Fault(
        "jetbridge/queueing/planner.py",
        "if self._waits_for_servers(request, promise) and self._fits_at_last(request, promise):",
        "if hosts:",
        "delay(s|ed) no promise",
        seed=1,
        situation="a_request_that_waits_for_disk_leaves_the_gpus_to_others",
    ),
    "actions_are_offered_on_a_host_that_is_down": Fault(
        "jetbridge/api/jetbridge/allowed_actions.py",
        "withholding(name, facts, caller)",
        "withholding(name, type(facts)(**{**vars(facts), 'host_is_up': True}), caller)",
        "offered, but refused",
        seed=7,
    ),
    "a_reservation_stays_on_a_card_whose_cleaning_failed": Fault(
        "jetbridge/scheduler/queue/hosts.py",
        " or any(each.state == cleanings.FAILED for each in attempts)",
        "",
        "its project has the reservation",
        seed=492,
    ),
    "the_periodic_pass_races_with_a_running_step": Fault(
        "jetbridge/steps/runner.py",
        "            if free:\n",
        "            if True:\n",
        # These follow from a step that has run twice.
        "without a domain|although nothing is broken|does not run|the log has errors|Placement matches the database",
        seed=11,
    ),
    "a_sweep_goes_before_all_colleagues": Fault(
        "jetbridge/queueing/fair_share.py",
        "key=lambda each: hours[each.server]",
        "key=lambda each: each.submitted",
        "starves",
        seed=1,
        situation="an_endless_sweep_starves_no_colleague",
    ),
    "a_delete_has_no_notice": Fault(
        "jetbridge/compute/operations/delete.py",
        "notice_events.server_deleted(conn, server, context)",
        "pass",
        "is not told that the guest",
        seed=3,
    ),
    "a_notice_names_a_person_of_another_project": Fault(
        "jetbridge/model/server_changes.py", "not (across_projects or", "not (True or", "learns of", seed=3
    ),
    "a_preemption_has_no_notice": Fault(
        "jetbridge/model/server_changes.py",
        "if cause is None or",
        "if cause is None or details.preempted or",
        "by preemption has 0 notices",
        seed=1,
    ),
}
