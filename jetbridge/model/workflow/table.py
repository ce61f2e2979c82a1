"""The workflows of all families."""

from __future__ import annotations

from collections.abc import Callable, Mapping

from jetbridge.model.workflow import changes, images, lifecycle, moves, released, visits, volumes
from jetbridge.model.workflow.declaration import Workflow

WORKFLOWS: Mapping[str, Workflow] = {
    **lifecycle.WORKFLOWS,
    **changes.WORKFLOWS,
    **released.WORKFLOWS,
    **moves.WORKFLOWS,
    **images.WORKFLOWS,
    **visits.WORKFLOWS,
    **volumes.WORKFLOWS,
}
"""By the operation's kind."""


def kinds_with(has_property: Callable[[Workflow], bool]) -> tuple[str, ...]:
    """Return the kinds whose workflow has a property, for a query."""
    return tuple(kind for kind, workflow in WORKFLOWS.items() if has_property(workflow))
