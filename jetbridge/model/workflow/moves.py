"""Operations that give a server a second claim, and the drain that starts them.

Each attempt begins at ``find-host``. If the chosen host fails it, ``end-attempt`` goes back there after the rollback.
"""

from __future__ import annotations

from collections.abc import Mapping

from jetbridge.model import needs, states
from jetbridge.model.needs import Host, Needs, Overdue, Quota
from jetbridge.model.workflow.common import (
    CLEANUP,
    CONDUCTOR,
    CONNECT,
    COPY_VOLUMES,
    END_ATTEMPT,
    FIND_HOST,
    HALT,
    RECALL_VOLUMES,
    RELEASE,
    RESTORE,
    RETURN_VOLUMES,
    SERVERS_RULE,
    SHELVE_RULE,
    SOURCE,
    TARGET,
    Step,
    copy_volumes_step,
    end_attempt_step,
    has_volumes,
    long_workflow,
    return_volumes_step,
)
from jetbridge.model.workflow.declaration import WAIT, ImageRole, Subject, Workflow, WorkflowStep
from jetbridge.model.workflow.details import Site

CONFINED_BY_QUOTA = "The quota does not cover devices on two hosts at once, so only the server's own host was tried."
"""Explains the refusal of a resize that names a host."""


def _reserve(then: str) -> dict[str, WorkflowStep]:
    """Claim the destination, and connect the volumes to it before the guest is interrupted."""
    return {
        "reserve": Step(TARGET, CONNECT, on_error=FIND_HOST, if_down=FIND_HOST),
        CONNECT: Step(CONDUCTOR, then, on_error=RELEASE, when=has_volumes),
    }


_SCHEDULE = {
    FIND_HOST: Step(CONDUCTOR, "schedule", on_error=RELEASE),
    "schedule": Step(CONDUCTOR, "reserve", on_error=RELEASE),
    WAIT: Step(Site.QUEUE, FIND_HOST, on_error=RELEASE),
}
_END_ATTEMPT = {**CLEANUP, "finish": Step(CONDUCTOR, END_ATTEMPT, always=True), END_ATTEMPT: end_attempt_step()}


def _halt_step(then: str) -> WorkflowStep:
    return Step(TARGET, then, if_down=then, fenced=True, optional=True)


def _start_on_target(before_start: str, after_start: str) -> dict[str, WorkflowStep]:
    """Switch and start. The arguments begin the rollback before the guest can have run, and after that."""
    return {
        "switch": Step(TARGET, "spawn", on_error=before_start, if_down=before_start),
        "spawn": Step(TARGET, "allocate", on_error=HALT, if_down=after_start, fenced=True),
    }


_BACK_TO_SOURCE = {
    HALT: _halt_step(RETURN_VOLUMES),
    RETURN_VOLUMES: return_volumes_step(),
    RECALL_VOLUMES: return_volumes_step(),
    "switch-back": Step(SOURCE, "restore", if_down=RELEASE, fenced=True),
    **RESTORE,
}
_WITHOUT_SOURCE = {
    COPY_VOLUMES: copy_volumes_step(RELEASE),
    **_start_on_target("switch-back", "switch-back"),
    "allocate": Step(CONDUCTOR, RELEASE),
    HALT: _halt_step("switch-back"),
    "switch-back": Step(CONDUCTOR, RELEASE),
    **_END_ATTEMPT,
}

_MOVE = {
    **_SCHEDULE,
    **_reserve("shut-down"),
    "shut-down": Step(SOURCE, "copy-disks", on_error="restore", if_down=RELEASE, fenced=True),
    "copy-disks": Step(TARGET, COPY_VOLUMES, on_error="restore", if_down="restore"),
    COPY_VOLUMES: copy_volumes_step("restore"),
    **_start_on_target(RECALL_VOLUMES, RETURN_VOLUMES),
    "allocate": Step(CONDUCTOR, "verify"),
    "verify": Step(Site.USER),
    "check-disk": Step(TARGET, RELEASE, on_error="verify", if_down="verify"),
    "check-old-disk": Step(SOURCE, HALT, on_error="verify", if_down="verify"),
    **_BACK_TO_SOURCE,
    **_END_ATTEMPT,
}
_EVACUATE = {
    **_SCHEDULE,
    **_reserve("shut-down"),
    # The agent of a host that is forced down may still be running, and so may the guest.
    "shut-down": Step(SOURCE, "recover-disks", on_error=RELEASE, if_down="recover-disks", fenced=True, optional=True),
    "recover-disks": Step(TARGET, COPY_VOLUMES, on_error=RELEASE, if_down=RELEASE),
    **_WITHOUT_SOURCE,
}
_UNSHELVE = {
    **_SCHEDULE,
    **_reserve("download"),
    "download": Step(TARGET, COPY_VOLUMES, on_error=RELEASE, if_down=RELEASE),
    **_WITHOUT_SOURCE,
}
# There is no disk host if the disk is an image, and no source if the server is shelved.
_RECOVER = {
    "free-disk": Step(Site.DISK, FIND_HOST, on_error=RELEASE, if_down=RELEASE),
    **_SCHEDULE,
    **_reserve("set-aside"),
    "set-aside": Step(SOURCE, "take-disk", on_error="restore", if_down="take-disk", fenced=True, optional=True),
    "take-disk": Step(TARGET, COPY_VOLUMES, on_error="restore", if_down="restore"),
    COPY_VOLUMES: copy_volumes_step("restore"),
    **_start_on_target(RECALL_VOLUMES, RETURN_VOLUMES),
    "allocate": Step(CONDUCTOR, "drop-disk"),
    "drop-disk": Step(Site.DISK, RELEASE, on_error=RELEASE, if_down=RELEASE, optional=True),
    **_BACK_TO_SOURCE,
    **_END_ATTEMPT,
}


WORKFLOWS: Mapping[str, Workflow] = {
    "resize": long_workflow(
        states.RESIZE,
        _MOVE,
        Needs(rule=f"{SERVERS_RULE}:resize", quota=Quota.SECOND_HOST_OR_STAY),
        may_stay=True,
        is_migration=True,
        copies_disks=True,
    ),
    "migration": long_workflow(
        states.MIGRATE,
        _MOVE,
        Needs(rule="os_compute_api:os-migrate-server:migrate", quota=Quota.SECOND_HOST),
        is_migration=True,
        copies_disks=True,
    ),
    "evacuation": long_workflow(
        states.EVACUATE,
        _EVACUATE,
        Needs(rule="os_compute_api:os-evacuate", host=Host.FORCED_DOWN),
        is_migration=True,
        abandons_disk=True,
    ),
    "unshelve": long_workflow(
        states.UNSHELVE,
        _UNSHELVE,
        Needs(rule=f"{SHELVE_RULE}:unshelve", quota=Quota.INCREASE, conditions=(needs.has_shelved_disk,)),
        cancellable=(WAIT,),
    ),
    "recovery": long_workflow(
        states.RECOVER,
        _RECOVER,
        Needs(rule="jetbridge:disks:recover", host=Host.OTHER_UP, overdue=Overdue.ALLOWED, quota=Quota.INCREASE),
        may_stay=True,
        abandons_disk=True,
        image=ImageRole.RECOVERED_DISK,
    ),
    # A drain starts a migration for each of the host's servers.
    "drain": Workflow(None, {"move-servers": Step(CONDUCTOR)}, subject=Subject.HOST, cancellable=("move-servers",)),
}
