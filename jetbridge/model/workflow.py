"""Every operation, as a table of steps.

Each step is idempotent and runs at one site: the conductor or a host. After a crash the recorded step runs again. A
failure leads to other steps, which roll back. The source's disk is deleted only by ``clean``, after ``release`` has
recorded that decision.

In the tables, ``_step(SITE, NEXT, ...)`` is a ``WorkflowStep``.
"""

from __future__ import annotations

import enum
from collections import Counter
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import Any, Literal

from jetbridge.model import states
from jetbridge.model.server import Server, TaskState
from jetbridge.model.volume import RBD

Allocation = Mapping[str, Mapping[str, int]]
"""Amounts by resource provider and resource class."""

BuildFailure = Literal["claim_lost", "host_failed", "aborted"]
"""``claim_lost`` schedules again, ``host_failed`` also excludes the host, and ``aborted`` ends the build."""

END = "end"
"""Not a step: the operation ends, as failed if it has an error."""


class Site(enum.Enum):
    """Where a step runs. A step is skipped if the operation has no such host."""

    CONDUCTOR = enum.auto()
    SOURCE = enum.auto()  # the server's host when the operation began
    TARGET = enum.auto()
    RELEASED = enum.auto()  # the host of the claim that was released
    DISK = enum.auto()  # the host of the folder that is being recovered
    USER = enum.auto()  # nothing runs until the user decides
    LEADER = enum.auto()  # nothing runs until the first build of the same request has been scheduled
    QUEUE = enum.auto()  # nothing runs until the scheduler has devices for it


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
    """

    transition: states.Transition
    steps: Mapping[str, WorkflowStep]
    on_delete: str = END
    event: str | None = None
    result: Callable[[Server, bool], states.Transition | None] = lambda server, failed: None
    long: bool = False
    owns_allocations: bool = False


@dataclass
class Details:
    """The stored state of one workflow. ``source`` and ``target`` are claim UUIDs; ``spec`` is the target's request spec."""

    uuid: str
    context: dict[str, Any]
    action: str
    start_guest: bool
    project_id: str
    old_flavor_id: int
    source: str | None = None
    source_host: str | None = None
    target: str | None = None
    target_host: str | None = None
    released_host: str | None = None
    spec: dict[str, Any] = field(default_factory=dict)
    selection: dict[str, Any] = field(default_factory=dict)
    allocations: dict[str, Allocation] = field(default_factory=dict)  # the full allocation of each claim
    shared: dict[str, str | None] = field(default_factory=dict)  # devices that both claims use
    attempts: int = 0
    failed_hosts: list[str] = field(default_factory=list)
    image_id: str | None = None
    changes: dict[str, Any] = field(default_factory=dict)  # the server's fields that a rebuild exchanges
    swapped: bool = False  # a rebuild has exchanged the disks
    needs_shared_storage: bool = False
    disk_left_behind: bool = False
    error: str | None = None
    error_code: str | None = None  # the class of the first error
    fault_code: int = 500
    has_token: bool = False  # the user's Keystone token travels in the messages, and is never stored
    upload_started: bool = False  # data that the image had before is not this server's disk
    keep_image: bool = False  # a recovery reads an image that is not a shelved disk
    disk_host: str | None = None
    disk_folder: str | None = None  # the guest folder that a recovery takes
    disk_owner: str | None = None  # the server that this folder names as its owner
    preserve_ephemeral: bool = False
    followers: list[int] = field(default_factory=list)  # the builds that are scheduled together with this one
    binds_arqs: bool = False
    may_run: bool = False  # the build has reached the step that starts its guest
    failure: BuildFailure | None = None
    suspects: list[str] = field(default_factory=list)  # the devices that a failed start named
    nic: dict[str, Any] = field(default_factory=dict)  # the NIC that is being attached or detached
    moves: list[dict[str, Any]] = field(default_factory=list)  # of a drain
    cancelled: bool = False
    parent: int | None = None  # the operation to wake when this one ends or waits for the user
    waited: bool = False  # it has been in the queue
    preempted: bool = False  # its server gave up its devices for another request
    grace_seconds: float | None = None  # replaces the guest's shutdown timeout
    volume: str | None = None  # the UUID of the block device that is being attached, detached or extended
    volume_gb: int = 0
    export: dict[str, Any] = field(default_factory=dict)  # an export's options, and then its size
    imported: dict[str, str] | None = None  # the images that a build copies into the guest's disks, by role
    without_gpus: bool = False  # the server ran without its GPUs until this release

    def host_of(self, site: Site) -> str | None:
        return {
            Site.SOURCE: self.source_host,
            Site.TARGET: self.target_host,
            Site.RELEASED: self.released_host,
            Site.DISK: self.disk_host,
        }.get(site)


def is_deleting(server: Server | None) -> bool:
    return server is not None and (bool(server.deleted) or server.task_state is TaskState.DELETING)


_CONDUCTOR, _SOURCE, _TARGET, _step = Site.CONDUCTOR, Site.SOURCE, Site.TARGET, WorkflowStep

SELECT_HOST = "select-host"
FOLLOW = "follow"  # wait until the first build of the request has been scheduled
CLAIM = "claim"
FAIL = "fail"
RELEASE = "release"
HALT = "halt"  # stop the guest on the target host, to roll back or revert
WAIT = "wait"
CONNECT = "connect-volumes"
SETTLE = "settle-volumes"  # delete the volume attachments that the server no longer needs
RENEW = "renew-volumes"
EXTEND_VOLUME = "extend-volume"
DELETE_EVENT = "compute_terminate_instance"
STOP_AND_RELEASE = "stop-and-release"
CLAIM_AND_START = "claim-and-start"
UPDATE_ALLOCATION = "update-allocation"
WAIT_EVENT = "conductor_wait_for_devices"


def _has_volumes(server: Server, details: Details) -> bool:
    return bool(server.volumes)


def _creates_volumes(server: Server, details: Details) -> bool:
    return any(each.source for each in server.volumes)


def _has_existing_volumes(server: Server, details: Details) -> bool:
    return any(each.volume_id for each in server.volumes)


def _has_ceph_volumes(server: Server, details: Details) -> bool:
    connections = (each.connection_on(server.compute_node_id) for each in server.attached_volumes)
    return any(each is not None and each.kind == RBD for each in connections)


def _renew_volumes_step(then: str) -> WorkflowStep:
    return _step(_CONDUCTOR, then, on_error=then, when=_has_ceph_volumes)


def _settle_volumes_step(then: str | None = None) -> WorkflowStep:
    return _step(_CONDUCTOR, then, always=True, when=_has_volumes)


def _reserve(then: str) -> dict[str, WorkflowStep]:
    """Claim the destination, and connect the volumes to it before the guest is interrupted."""
    return {
        "reserve": _step(_TARGET, CONNECT, on_error="schedule", if_down="schedule"),
        CONNECT: _step(_CONDUCTOR, then, on_error=RELEASE, when=_has_volumes),
    }


_BUILD = {
    "reserve-volumes": _step(
        _CONDUCTOR, SELECT_HOST, on_error=FAIL, if_down=END, always=True, when=_has_existing_volumes
    ),
    SELECT_HOST: _step(_CONDUCTOR, "bind-arqs", on_error=FAIL, if_down=END, always=True),
    WAIT: _step(Site.QUEUE, SELECT_HOST, on_error=FAIL),
    FOLLOW: _step(Site.LEADER, "bind-arqs", if_down=END, always=True),
    "bind-arqs": _step(_CONDUCTOR, CLAIM, on_error=FAIL, when=lambda server, details: details.binds_arqs),
    # The claim and the end of its step are one transaction, so a host that goes down in this step holds nothing.
    CLAIM: _step(_TARGET, "create-volumes", on_error="roll-back", if_down=SELECT_HOST),
    "create-volumes": _step(_CONDUCTOR, CONNECT, on_error="roll-back", when=_creates_volumes),
    CONNECT: _step(_CONDUCTOR, "prepare", on_error="roll-back", when=_has_volumes),
    "prepare": _step(_TARGET, "start", on_error="roll-back", if_down="abandon"),
    "start": _step(_TARGET, on_error="roll-back", if_down="abandon"),
    "roll-back": _step(_TARGET, SELECT_HOST, if_down="abandon", always=True),
    # The guest may be running on a host that is down, so the server fails rather than move.
    "abandon": _step(_CONDUCTOR, "roll-back-later", always=True),
    # This step waits until the host is back. After a delete, reconciliation removes the guest instead.
    "roll-back-later": _step(_TARGET, FAIL, when=lambda server, details: bool(server.host) and not is_deleting(server)),
    FAIL: _step(_CONDUCTOR, SETTLE, always=True),
    SETTLE: _settle_volumes_step(),
}
# A host that is down removes the guest when it returns.
_DELETE = {
    "remove-guest": _step(
        _SOURCE, "free-volumes", on_error=END, if_down="free-volumes", always=True, when=_has_volumes, optional=True
    ),
    "free-volumes": _settle_volumes_step("stop"),
    "stop": _step(_SOURCE, "forget", on_error=END, if_down="forget", always=True, optional=True),
    "forget": _step(_CONDUCTOR, SETTLE, always=True, when=lambda server, details: not server.deleted),
    SETTLE: _settle_volumes_step(),
}
# Reconciliation removes a NIC that these steps could not.
_FREE_PORT = {"free-port": _step(_SOURCE, on_error=END, if_down=END)}
_ATTACH = {
    "claim-port": _step(_SOURCE, "plug", on_error=END, if_down=END),
    "plug": _step(_SOURCE, on_error="free-port", if_down=END),
    **_FREE_PORT,
}
_DETACH = {"unplug": _step(_SOURCE, "free-port", on_error=END, if_down=END), **_FREE_PORT}

_RELEASE_RESOURCES = {
    "give-back": _step(_SOURCE, UPDATE_ALLOCATION, on_error=UPDATE_ALLOCATION, if_down=UPDATE_ALLOCATION),
    UPDATE_ALLOCATION: _step(_CONDUCTOR, always=True),
}
_STOP_AND_RELEASE = {
    "stop-guest": _step(_SOURCE, "give-back", on_error=END, if_down=END),
    **_RELEASE_RESOURCES,
    UPDATE_ALLOCATION: _step(_CONDUCTOR, "requeue", always=True),
    "requeue": _step(_CONDUCTOR, when=lambda server, details: details.preempted and server.is_released),
}
# A start that fails releases the resources that it claimed.
_CLAIM_AND_START = {
    "schedule": _step(_CONDUCTOR, "claim-again", on_error=UPDATE_ALLOCATION),
    WAIT: _step(Site.QUEUE, "schedule", on_error=UPDATE_ALLOCATION),
    "claim-again": _step(_SOURCE, RENEW, on_error="schedule", if_down=UPDATE_ALLOCATION),
    RENEW: _renew_volumes_step("spawn"),
    "spawn": _step(_SOURCE, UPDATE_ALLOCATION, on_error="give-back", if_down=UPDATE_ALLOCATION),
    **_RELEASE_RESOURCES,
}
_ATTACH_VOLUME = {
    CONNECT: _step(_CONDUCTOR, "plug-volume", on_error=SETTLE, if_down=END),
    "plug-volume": _step(_SOURCE, SETTLE, on_error="unplug-volume", if_down="unplug-volume"),
    # The guest may have the volume, so no other server gets it until this step has succeeded.
    "unplug-volume": _step(_SOURCE, SETTLE, if_down=SETTLE, fenced=True),
    SETTLE: _settle_volumes_step(),
}
_DETACH_VOLUME = {
    "unplug-volume": _step(_SOURCE, "release-volume", on_error=END, if_down=END),
    "release-volume": _step(_CONDUCTOR, SETTLE, when=lambda server, details: server.host is None),
    SETTLE: _settle_volumes_step(),
}

CLEANUP = {
    RELEASE: _step(_CONDUCTOR, "clean", always=True),
    "clean": _step(Site.RELEASED, SETTLE, on_error=SETTLE, if_down=SETTLE, always=True, optional=True),
    SETTLE: _settle_volumes_step("finish"),
    "finish": _step(_CONDUCTOR, always=True),
}
"""Every long workflow ends with these."""

_SCHEDULE = {"schedule": _step(_CONDUCTOR, "reserve", on_error=RELEASE)}
_WAIT = {WAIT: _step(Site.QUEUE, "schedule", on_error=RELEASE)}
_RESTORE = {"restore": _step(_SOURCE, RELEASE, on_error=RELEASE, if_down=RELEASE, fenced=True)}
_HALT = {HALT: _step(_TARGET, "switch-back", if_down="switch-back", fenced=True, optional=True)}
_START_ON_TARGET = {
    "switch": _step(_TARGET, "spawn", on_error="switch-back", if_down="switch-back"),
    "spawn": _step(_TARGET, "allocate", on_error=HALT, if_down="switch-back", fenced=True),
}
_WITHOUT_SOURCE = {
    **_START_ON_TARGET,
    "allocate": _step(_CONDUCTOR, RELEASE),
    **_HALT,
    "switch-back": _step(_CONDUCTOR, RELEASE),
    **CLEANUP,
}

_MOVE = {
    **_SCHEDULE,
    **_reserve("shut-down"),
    "shut-down": _step(_SOURCE, "copy-disks", on_error="restore", if_down=RELEASE, fenced=True),
    "copy-disks": _step(_TARGET, "switch", on_error="restore", if_down="restore"),
    **_START_ON_TARGET,
    "allocate": _step(_CONDUCTOR, "verify"),
    "verify": _step(Site.USER),
    "check-disk": _step(_TARGET, RELEASE, on_error="verify", if_down="verify"),
    **_HALT,
    "switch-back": _step(_SOURCE, "restore", if_down=RELEASE, fenced=True),
    **_RESTORE,
    **CLEANUP,
}
_EVACUATE = {
    **_SCHEDULE,
    **_reserve("shut-down"),
    # The agent of a host that is forced down may still be running, and so may the guest.
    "shut-down": _step(_SOURCE, "recover-disks", on_error=RELEASE, if_down="recover-disks", fenced=True, optional=True),
    "recover-disks": _step(_TARGET, "switch", on_error=RELEASE, if_down=RELEASE),
    **_WITHOUT_SOURCE,
}
_UNSHELVE = {
    **_SCHEDULE,
    **_WAIT,
    **_reserve("download"),
    "download": _step(_TARGET, "switch", on_error=RELEASE, if_down=RELEASE),
    **_WITHOUT_SOURCE,
}
_SHELVE = {
    "check-space": _step(_SOURCE, "create-image", on_error=RELEASE, if_down=RELEASE),
    "create-image": _step(_CONDUCTOR, "shut-down", on_error=RELEASE),
    "shut-down": _step(_SOURCE, "upload", on_error="restore", if_down=RELEASE, fenced=True),
    "upload": _step(_SOURCE, "offload", on_error="restore", if_down=RELEASE, fenced=True),
    "offload": _step(_CONDUCTOR, RELEASE),
    **_RESTORE,
    **CLEANUP,
}
_SNAPSHOT = {"upload": _step(_SOURCE, RELEASE, on_error=RELEASE, if_down=RELEASE), **CLEANUP}
_EXPORT = {"send-export": _step(_SOURCE, RELEASE, on_error=RELEASE, if_down=RELEASE), **CLEANUP}
_REBUILD = {
    "create-disks": _step(_SOURCE, "swap-disks", on_error=RELEASE, if_down=RELEASE),
    "swap-disks": _step(_SOURCE, "spawn", on_error="swap-back", if_down=RELEASE, fenced=True),
    "spawn": _step(_SOURCE, RELEASE, on_error="swap-back", if_down=RELEASE, fenced=True),
    "swap-back": _step(_SOURCE, "restore", if_down=RELEASE, fenced=True),
    **_RESTORE,
    **CLEANUP,
}
# There is no disk host if the disk is an image, and no source if the server is shelved.
_RECOVER = {
    "free-disk": _step(Site.DISK, "schedule", on_error=RELEASE, if_down=RELEASE),
    **_SCHEDULE,
    **_reserve("set-aside"),
    "set-aside": _step(_SOURCE, "take-disk", on_error="restore", if_down="take-disk", fenced=True, optional=True),
    "take-disk": _step(_TARGET, "switch", on_error="restore", if_down="restore"),
    **_START_ON_TARGET,
    "allocate": _step(_CONDUCTOR, "drop-disk"),
    "drop-disk": _step(Site.DISK, RELEASE, on_error=RELEASE, if_down=RELEASE, optional=True),
    **_HALT,
    "switch-back": _step(_SOURCE, "restore", if_down=RELEASE, fenced=True),
    **_RESTORE,
    **CLEANUP,
}


def _power(transition: states.Transition, step: str, *, renews_volumes: bool = False) -> Workflow:
    steps = {RENEW: _renew_volumes_step(step)} if renews_volumes else {}
    steps[step] = _step(_SOURCE, on_error=END, if_down=END)
    return Workflow(transition, steps, END, f"compute_{transition.name}_instance", lambda *_: states.TASK_ENDED)


def _long(transition: states.Transition, steps: Mapping[str, WorkflowStep]) -> Workflow:
    return Workflow(transition, steps, RELEASE, result=_settled_result, long=True, owns_allocations=True)


def _volume_workflow(step: str) -> Workflow:
    return Workflow(
        states.CREATE, {step: _step(_SOURCE, on_error="fail-volume"), "fail-volume": _step(_SOURCE)}, long=True
    )


def _settled_result(server: Server, failed: bool) -> states.Transition:
    return states.to_state(states.settled(server, failed=failed))


def _build_result(server: Server, failed: bool) -> states.Transition:
    return states.BUILD_FAILED if failed else states.BUILT


def _delete_result(server: Server, failed: bool) -> states.Transition | None:
    return states.DELETE_FAILED if failed else None  # the last step has deleted the server


POWER: Mapping[str, Workflow] = {
    "start": _power(states.START, "power-on"),
    "stop": _power(states.STOP, "power-off"),
    "reboot": _power(states.SOFT_REBOOT, "reboot"),
    "hard-reboot": _power(states.HARD_REBOOT, "power-cycle", renews_volumes=True),
    "pause": _power(states.PAUSE, "pause"),
    "unpause": _power(states.UNPAUSE, "unpause"),
}
NIC_CHANGES: Mapping[str, Workflow] = {
    "attach": Workflow(states.ATTACH, _ATTACH),
    "detach": Workflow(states.DETACH, _DETACH),
}
VOLUME_CHANGES: Mapping[str, Workflow] = {
    "attach-volume": Workflow(states.ATTACH_VOLUME, _ATTACH_VOLUME, SETTLE),
    "detach-volume": Workflow(states.DETACH_VOLUME, _DETACH_VOLUME, SETTLE),
    EXTEND_VOLUME: Workflow(states.EXTEND_VOLUME, {"grow-volume": _step(_SOURCE, on_error=END, if_down=END)}),
}
DEVICE_CHANGES = (*NIC_CHANGES, *VOLUME_CHANGES)
"""These and the power actions may overlap: the host runs them one after another."""
WORKFLOWS: Mapping[str, Workflow] = {
    "build": Workflow(states.CREATE, _BUILD, "roll-back", "conductor_schedule_and_build_instances", _build_result),
    "delete": Workflow(states.DELETE, _DELETE, event=DELETE_EVENT, result=_delete_result),
    **POWER,
    **NIC_CHANGES,
    **VOLUME_CHANGES,
    STOP_AND_RELEASE: Workflow(
        states.STOP_AND_RELEASE, _STOP_AND_RELEASE, END, "compute_stop_instance", _settled_result
    ),
    CLAIM_AND_START: Workflow(
        states.START,
        _CLAIM_AND_START,
        UPDATE_ALLOCATION,
        "compute_start_instance",
        _settled_result,
        owns_allocations=True,
    ),
    "resize": _long(states.RESIZE, _MOVE),
    "migration": _long(states.MIGRATE, _MOVE),
    "evacuation": _long(states.EVACUATE, _EVACUATE),
    "shelve": _long(states.SHELVE, _SHELVE),
    "unshelve": _long(states.UNSHELVE, _UNSHELVE),
    "snapshot": _long(states.SNAPSHOT, _SNAPSHOT),
    "export": _long(states.EXPORT, _EXPORT),
    "recovery": _long(states.RECOVER, _RECOVER),
    "rebuild": _long(states.REBUILD, _REBUILD),
    # These belong to a local volume or snapshot, and have no server. They wait for a host that is down.
    "volume-create": _volume_workflow("create-volume-file"),
    "volume-extend": _volume_workflow("extend-volume-file"),
    "volume-delete": Workflow(states.DELETE, {"delete-volume-file": _step(_SOURCE)}, long=True),
    # A drain belongs to a host and has no server. It starts a migration for each of the host's servers.
    "drain": Workflow(states.MIGRATE, {"move-servers": _step(_CONDUCTOR)}),
}
"""By the operation's kind."""

DECISIONS = {states.CONFIRM.name: "check-disk", states.REVERT.name: HALT}
"""The step that follows ``verify``, by the user's action."""

MAY_STAY = ("resize", "recovery", CLAIM_AND_START)
"""The workflows whose new claim may be on the server's own host."""

CONFINED_BY_QUOTA = "The quota does not cover devices on two hosts at once, so only the server's own host was tried."
"""Explains the refusal of a resize that names a host."""

MIGRATION_KINDS = ("resize", "migration", "evacuation")


def surplus(allocation: Allocation, held: Allocation) -> Allocation:
    """Return the part of ``allocation`` that exceeds ``held``."""
    extra = {
        provider: dict(Counter(amounts) - Counter(held.get(provider, {}))) for provider, amounts in allocation.items()
    }
    return {provider: amounts for provider, amounts in extra.items() if amounts}
