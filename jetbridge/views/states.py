"""The states that views report, as this release knows them.

They are literals, so mypy refuses a misspelt one, and nothing checks them at run time. A newer service may send another
state, which a client must take: look it up with a default, and wait only while a state is one that is known to pass.

mypy checks ``==`` and ``!=``, but not the strings in ``state in ("a", "b")``, in a ``case`` or in a table without a
type. So declare such a group or table with its type, as in ``OFF: tuple[VmStateName, ...] = ("stopped", "error")``.

A type that ends in ``Name`` has the values of an enum of the model, so a view takes ``member.value``.
"""

from typing import Literal

# Servers

VmStateName = Literal[
    "building", "active", "stopped", "error", "deleted", "paused", "resized", "rescued", "shelved_offloaded"
]
TaskStateName = Literal[
    "scheduling",
    "spawning",
    "powering-off",
    "powering-on",
    "rebooting",
    "rebooting_hard",
    "deleting",
    "pausing",
    "unpausing",
    "image_snapshot",
    "rebuilding",
    "shelving",
    "unshelving",
    "resize_migrating",
    "resize_confirming",
    "resize_reverting",
    "rescuing",
    "unrescuing",
]
PowerStateName = Literal["NOSTATE", "RUNNING", "PAUSED", "SHUTDOWN", "CRASHED"]
"""These are the enum's names. Its values are the Compute API's numbers."""
FootprintName = Literal["full", "without_gpus", "disks_only"]
LoginStateName = Literal["offered", "applied", "not_taken"]
JobStateName = Literal["queued", "starting", "running", "succeeded", "failed", "interrupted", "not_run", "unknown"]
CopyState = Literal["waiting", "running", "volumes"]
QueueState = Literal["waiting", "starting"]
RequestState = Literal["running", "answered", "accepted", "unknown"]
RequestOutcome = Literal["running", "succeeded", "failed", "cancelled"]

# Guests

GpuStateName = Literal["ready", "no_driver", "unusable", "unknown"]
RecipeState = Literal["pending", "running", "done", "skipped", "failed", "not_run"]
ReadinessState = Literal["off", "starting", "installing", "ready", "failed", "unknown"]
ServerStateName = Literal[
    "waiting", "starting", "booting", "installing", "ready", "running", "stopping", "stopped", "paused", "resized",
    "rescued", "failed", "crashed", "host down", "lost GPU", "deleted", "rebooting", "saving", "moving", "confirming",
    "reverting", "deleting", "pausing", "unpausing", "rebuilding", "rescuing", "unrescuing",
]  # fmt: skip

# Hosts and devices

FleetHostState = Literal["up", "down", "disabled"]
FleetDeviceState = Literal["free", "used", "blocked", "cleaning", "faulty", "offline"]
DeviceStatusName = Literal["available", "claimed", "allocated", "unclaimable", "unavailable", "removed", "deleted"]
DeviceConditionName = Literal[
    "ok", "cleaning", "held", "accelerator", "unknown", "lost", "disabled", "quarantined", "unusable"
]
ProblemCondition = Literal["cleaning", "held", "suspect", "disabled", "quarantined", "unusable"]
CleaningState = Literal["running", "done", "failed", "cut"]
MoveState = Literal["blocked", "waiting", "moving", "confirming", "moved", "skipped", "failed", "cancelled"]

# Reservations and data

ReservationStatus = Literal["scheduled", "active", "ended", "cancelled"]
DataStateName = Literal["intact", "missing", "empty", "unknown"]
