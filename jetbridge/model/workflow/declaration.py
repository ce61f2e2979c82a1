"""What a workflow and each of its steps declare."""

from __future__ import annotations

import enum
from collections.abc import Callable, Collection, Mapping
from dataclasses import KW_ONLY, dataclass, field
from typing import Literal

from jetbridge.model import states
from jetbridge.model.needs import Needs
from jetbridge.model.server import Server, TaskState
from jetbridge.model.workflow.details import Details, Site

END = "end"
"""Not a step: the operation ends, as failed if it has an error."""

WAIT = "wait"
"""The step in which an operation is in the queue."""


class Subject(enum.Enum):
    """What an operation is stored under. A host is stored under its compute node's UUID."""

    SERVER = enum.auto()
    VOLUME = enum.auto()
    HOST = enum.auto()


class ImageRole(enum.Enum):
    """What the image that an operation names is for."""

    SNAPSHOT = enum.auto()  # it is written for the user
    SHELVED_DISK = enum.auto()  # it is written to become the server's only disk
    RECOVERED_DISK = enum.auto()  # it is read


class Takes(enum.Enum):
    """What a workflow takes more of on a host that the scheduler has not chosen. ``steps/gate.py`` admits it."""

    DISK = enum.auto()
    DEVICE = enum.auto()


@dataclass(frozen=True)
class WorkflowStep:
    """``then`` follows success, and ``on_error`` a failure. Without ``then`` the operation ends, and without ``on_error``
    the periodic pass retries the step.

    ``if_down`` follows when the host's heartbeat has timed out. That is an error, unless the step is ``optional``: the
    operation's result does not depend on it. With ``fenced``, the guest may be running there, so the host must also be
    forced down. With ``always``, the step runs even if the server is being deleted. It is skipped unless ``when`` holds.
    """

    site: Site
    then: str | None = None
    on_error: str | None = None
    if_down: str | None = None
    fenced: bool = False
    always: bool = False
    when: Callable[[Server, Details], bool] = lambda server, details: True
    optional: bool = False


@dataclass(frozen=True)
class Workflow:
    """It starts with ``transition`` and the first of ``steps``, and goes to ``on_delete`` if its server is deleted.

    ``event`` appears in the action's history. ``result`` returns the server's transition at the end, given whether the
    operation failed; a step can override it.

    A ``long`` workflow copies disks. Its steps run on their own threads, and it rolls back as soon as a host is down.
    The others run on the bus's workers, and wait ``service_down_time`` for a host to return.

    With ``owns_allocations``, it may allocate before its claim exists, and removes its allocations itself. They are not
    orphans while it runs.

    ``needs`` says when it may start. Only a server has states, so another ``subject`` has no transition or needs.

    Only a workflow that ``schedules``, ``gives_way``, or declares what it ``takes``, may increase a host's usage.
    """

    transition: states.Transition | None
    steps: Mapping[str, WorkflowStep]
    on_delete: str = END
    event: str | None = None
    result: Callable[[Server, bool], states.Transition | None] = lambda server, failed: None
    long: bool = False
    owns_allocations: bool = False
    _: KW_ONLY
    subject: Subject = Subject.SERVER
    needs: Needs = field(default_factory=Needs)
    cancellable: Collection[str] = ()  # the steps in which its owner can cancel it
    creates: bool = False  # its subject has no disk, guest or file before it
    deletes: bool = False
    changes_devices: bool = False  # actions with ``Overlap.DEVICE`` or ``Overlap.POWER`` may start beside it
    may_stay: bool = False  # its new claim may be on the server's own host
    is_migration: bool = False  # it is listed in ``os-migrations``, and kept for that
    copies_disks: bool = False  # from the source's guest folder to the target's
    abandons_disk: bool = False  # it does not need the source's guest folder
    frees_devices: bool = False  # its server holds no GPUs afterwards
    gives_way: bool = False  # a visit: it keeps what it claims only until someone else needs that
    takes: Takes | None = None
    image: ImageRole | None = None
    # What its owner reads in the list of actions after a failure. With "ours", the hypervisor's own words are left out.
    shows_errors: Literal["all", "ours"] | None = None
    after_restore: str = "Repeat it, unless `jetbridge disks` shows an administrator a newer disk of this server."

    @property
    def schedules(self) -> bool:
        """Whether it claims a host that the scheduler has chosen, and so nothing that is promised to others."""
        return WAIT in self.steps or "reserve" in self.steps

    @property
    def ends_visit(self) -> bool:
        """Whether it may start during a visit, whose end it then awaits."""
        return "await-visit" in self.steps

    @property
    def moves_released(self) -> bool:
        """Whether it finds a released server a host, and moves it there without a migration."""
        return "begin-move" in self.steps or "hand-over" in self.steps

    @property
    def may_wait(self) -> bool:
        """Whether it takes turns in the queue. Others with that step wait only for a hand-over, as after a preemption."""
        return WAIT in self.cancellable


def is_deleting(server: Server | None) -> bool:
    return server is not None and (bool(server.deleted) or server.task_state is TaskState.DELETING)
