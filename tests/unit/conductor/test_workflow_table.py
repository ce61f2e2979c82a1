"""The workflow table agrees with itself and with the step functions of the conductor and the hosts."""

from __future__ import annotations

import pytest

from jetbridge.model.workflow import DECISIONS, END, FOLLOW, WAIT, WORKFLOWS, Site, Workflow
from tests.unit.conductor.harness import Harness

WAITING_SITES = Site.USER, Site.LEADER, Site.QUEUE
every_workflow = pytest.mark.parametrize("workflow", WORKFLOWS.values(), ids=WORKFLOWS)


def successors(workflow: Workflow, name: str) -> set[str]:
    step = workflow.steps[name]
    decisions = DECISIONS.values() if step.site is Site.USER else ()
    return {step.then or END, step.on_error, step.if_down, *decisions} - {None}


def reachable(workflow: Workflow, *names: str) -> set[str]:
    found, waiting = set(), list(names)
    while waiting:
        if (name := waiting.pop()) not in found:
            found.add(name)
            waiting += successors(workflow, name) if name != END else ()
    return found


@every_workflow
def test_every_successor_is_a_step_or_the_end(workflow: Workflow) -> None:
    named = {workflow.on_delete}.union(*(successors(workflow, name) for name in workflow.steps))
    assert END not in workflow.steps
    assert named - {END, *workflow.steps} == set()


@every_workflow
def test_every_step_can_be_reached_and_can_reach_the_end(workflow: Workflow) -> None:
    first = next(iter(workflow.steps))
    entered_by_code = workflow.steps.keys() & {FOLLOW, WAIT}
    assert workflow.steps.keys() - reachable(workflow, first, workflow.on_delete, *entered_by_code) == set()
    assert [name for name in workflow.steps if END not in reachable(workflow, name)] == []


@every_workflow
def test_no_step_on_a_host_waits_for_ever_if_the_host_is_down(workflow: Workflow) -> None:
    on_hosts = {
        name: step for name, step in workflow.steps.items() if step.site not in (Site.CONDUCTOR, *WAITING_SITES)
    }
    # The server is in ERROR by then, and deleting it ends that wait.
    waiting = {name for name, step in on_hosts.items() if step.if_down is None} - {"roll-back-later"}
    # Only a volume's own host can change its file. A forced delete of the volume ends that wait.
    assert waiting <= {*(f"{verb}-volume-file" for verb in ("create", "extend", "upload", "delete")), "fail-volume"}


@every_workflow
def test_the_steps_after_a_delete_run_despite_it(workflow: Workflow) -> None:
    """Otherwise the delete would divert the operation again, without end."""
    assert workflow.on_delete == END or workflow.steps[workflow.on_delete].always


def test_every_step_has_one_function_at_its_site_and_every_function_has_a_step(harness: Harness) -> None:
    steps = [(name, step.site) for workflow in WORKFLOWS.values() for name, step in workflow.steps.items()]
    run = [(name, site) for name, site in steps if site not in WAITING_SITES]
    assert harness.conductor._runner.steps.keys() == {name for name, site in run if site is Site.CONDUCTOR}
    assert harness.agents["a"]._runner.steps.keys() == {name for name, site in run if site is not Site.CONDUCTOR}


def test_only_steps_that_produce_no_result_may_be_skipped_without_an_error() -> None:
    optional = {(kind, name) for kind, each in WORKFLOWS.items() for name, step in each.steps.items() if step.optional}
    # A host removes its old guests when it returns, and one that was forced down runs none.
    assert {each for each in optional if each[1] not in ("clean", "halt")} == {
        ("change-flavor", "write-note"),  # only a restore reads the note, and the next start writes it again
        ("change-shares", "write-note"),
        ("give", "write-note"),
        ("delete", "remove-guest"),
        ("delete", "stop"),
        ("undelete", "define-again"),  # the next start defines the guest
        ("evacuation", "shut-down"),
        ("recovery", "set-aside"),
        ("recovery", "drop-disk"),
    }
