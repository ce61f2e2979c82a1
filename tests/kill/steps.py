"""The steps that a server with a GPU and a config drive goes, and what a killed build says of them."""

from __future__ import annotations

from jetbridge.compute.operations.registry import FLOWS
from jetbridge.steps.runtime import Moment, Step
from tests.system.child import Death

NOT_NEEDED = {"vgpus", "accelerators", "ports", "devices"}
"""It has none of these. ``test_vgpus`` and ``test_accelerators`` kill there."""


def taken(flow: str) -> list[Step[object]]:
    return [step for step in FLOWS[flow] if step.name not in NOT_NEEDED]


def deaths(flow: str) -> list[Death]:
    """At every moment of each."""
    return [Death(step.name, moment) for step in taken(flow) for moment in Moment]


def is_done(death: Death) -> bool:
    """Whether the build was over when its process died."""
    return death == Death(taken("build")[-1].name, Moment.CHANGED)


def recorded(death: Death) -> str:
    """The step that the record of a build names: one that has an undo counts from its record on; the first from when the host took the
    build."""
    steps = taken("build")
    reached = [step.name for step in steps].index(death.step) + (death.moment is not Moment.BEFORE_RECORD)
    undoable = [step.name for step in steps[:reached] if step.undo is not None]
    return undoable[-1] if undoable else steps[0].name
