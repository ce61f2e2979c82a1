"""The steps of a server with a GPU and a config drive, and the expected record when its build is killed."""

from __future__ import annotations

from jetbridge.compute.operations.registry import FLOWS
from jetbridge.steps.runtime import Moment, Step
from tests.system.child import KillPoint

NOT_NEEDED = {"vgpus", "accelerators", "ports", "devices"}
"""Steps that this server skips. ``test_vgpus`` and ``test_accelerators`` cover them."""


def steps_of(flow: str) -> list[Step[object]]:
    return [step for step in FLOWS[flow] if step.name not in NOT_NEEDED]


def kill_points(flow: str) -> list[KillPoint]:
    """Return a kill point for every moment of every step of the flow."""
    return [KillPoint(step.name, moment) for step in steps_of(flow) for moment in Moment]


def is_done(kill_point: KillPoint) -> bool:
    """Return whether the build had finished when its process died."""
    return kill_point == KillPoint(steps_of("build")[-1].name, Moment.CHANGED)


def recorded(kill_point: KillPoint) -> str:
    """Return the step that the killed build's record names.

    That is the last recorded step that has an undo, or the first step if there is none.
    """
    steps = steps_of("build")
    reached = [step.name for step in steps].index(kill_point.step) + (kill_point.moment is not Moment.BEFORE_RECORD)
    undoable = [step.name for step in steps[:reached] if step.undo is not None]
    return undoable[-1] if undoable else steps[0].name
