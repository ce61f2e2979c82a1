"""Operations on a local volume or snapshot. They wait for a host that is down."""

from __future__ import annotations

from collections.abc import Mapping

from jetbridge.model.workflow.common import AWAIT_COPY, CONDUCTOR, COPY_VOLUMES, SOURCE, TARGET, Step
from jetbridge.model.workflow.declaration import Subject, Takes, Workflow

_VOLUME_UPLOAD = {
    "upload-volume-file": Step(SOURCE, on_error="drop-image"),
    "drop-image": Step(CONDUCTOR, "fail-volume", on_error="fail-volume"),
    "fail-volume": Step(SOURCE),
}
_VOLUME_MOVE = {
    AWAIT_COPY: Step(CONDUCTOR, COPY_VOLUMES, on_error="wake-copies"),
    COPY_VOLUMES: Step(TARGET, "switch-volumes", on_error="clean", if_down="wake-copies"),
    "switch-volumes": Step(TARGET, "wake-copies", on_error="clean", if_down="wake-copies"),
    "clean": Step(TARGET, "wake-copies", on_error="wake-copies", if_down="wake-copies", optional=True),
    "wake-copies": Step(CONDUCTOR),
}


def _volume_workflow(step: str, *, takes: Takes | None = None, creates: bool = False) -> Workflow:
    steps = {step: Step(SOURCE, on_error="fail-volume"), "fail-volume": Step(SOURCE)}
    return Workflow(None, steps, long=True, subject=Subject.VOLUME, takes=takes, creates=creates)


WORKFLOWS: Mapping[str, Workflow] = {
    "volume-create": _volume_workflow("create-volume-file", takes=Takes.DISK, creates=True),
    "volume-move": Workflow(None, _VOLUME_MOVE, long=True, subject=Subject.VOLUME, takes=Takes.DISK),
    "volume-extend": _volume_workflow("extend-volume-file", takes=Takes.DISK),
    "volume-upload": Workflow(None, _VOLUME_UPLOAD, long=True, subject=Subject.VOLUME),
    "volume-delete": Workflow(
        None, {"delete-volume-file": Step(SOURCE)}, long=True, subject=Subject.VOLUME, deletes=True
    ),
}
