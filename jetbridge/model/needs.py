"""The terms in which the workflow table declares when an action may start. ``model/admission.py`` applies them."""

from __future__ import annotations

import enum
from collections.abc import Callable
from dataclasses import dataclass

from jetbridge.model.guests.login_offer import rescue_advice
from jetbridge.model.hardware_version import LATEST
from jetbridge.model.server import Footprint, Server, VmState


class Host(enum.Enum):
    """What an action needs of a host."""

    UP = enum.auto()  # the server's host is up, if it has one
    OTHER_UP = enum.auto()  # the host of the other disk is up: the source of a move, or the host of a lost disk
    FORCED_DOWN = enum.auto()
    UP_OR_FORCED_DOWN = enum.auto()  # if it is forced down, only the database changes
    TRIED = enum.auto()  # it is sent even to a host that counts as down, but is not offered then
    ANY = enum.auto()


class Overlap(enum.Enum):
    """Which unfinished operations of its server an action may start beside."""

    NONE = enum.auto()
    DEVICE = enum.auto()  # it may overlap other device changes and power actions: the host runs them one after another
    POWER = enum.auto()  # likewise, and a later operation replaces it if the state table admits that one
    ANY = enum.auto()


class Overdue(enum.Enum):
    """Whether an action may start on a server that is due for eviction. A new task would postpone the eviction."""

    REFUSED = enum.auto()
    IF_SHELVED = enum.auto()  # only if the eviction would shelve the server too
    ALLOWED = enum.auto()


class Quota(enum.Enum):
    """What an action reserves for the claim that it asks the scheduler for."""

    NONE = enum.auto()
    INCREASE = enum.auto()  # what the new claim needs beyond the present one
    SECOND_HOST = enum.auto()  # also a second set of devices, unless an administrator moves the server
    SECOND_HOST_OR_STAY = enum.auto()  # a second set of devices, or else the increase on the server's own host


Condition = Callable[[Server], str | None]
"""Returns why the server does not qualify, as the text that follows "Instance UUID", or None."""


@dataclass(frozen=True, kw_only=True)
class Needs:
    """The conditions for an action, besides its transition. The defaults are the strictest.

    ``rule`` is its policy rule. None: only the service starts it, or the route has checked its own rule.
    ``root_disk`` refuses a server that boots from a volume, and completes "boots from a volume, which ...".
    ``quiet_disk`` refuses a running guest whose image requires its file systems to be frozen.
    With ``repeatable``, a request for what is already under way is accepted and does nothing.
    An action is offered only where it ``helps``, though it may be accepted elsewhere.
    """

    rule: str | None = None
    unlocked: bool = True
    host: Host = Host.UP
    overlap: Overlap = Overlap.NONE
    overdue: Overdue = Overdue.REFUSED
    quota: Quota = Quota.NONE
    root_disk: str | None = None
    quiet_disk: bool = False
    conditions: tuple[Condition, ...] = ()
    repeatable: bool = False
    helps: Condition = lambda server: None


def has_run(server: Server) -> str | None:
    return "has never run, so it has no disk. Delete it and create it again." if server.launched_at is None else None


def has_host(server: Server) -> str | None:
    return "is on no host." if server.host is None else None


def has_no_ephemeral_disk(server: Server) -> str | None:
    return "has an ephemeral disk, which shelving would delete." if server.flavor.ephemeral_gb else None


def has_shelved_disk(server: Server) -> str | None:
    if server.shelved_image is None and not server.flavor.volume_backed:
        return "has no disk, because its recovery failed. An administrator can repeat that with `jetbridge disks`."
    return None


def is_not_shelved(server: Server) -> str | None:
    return "is on no host. Start or delete it." if server.vm_state is VmState.SHELVED_OFFLOADED else None


def is_not_running(server: Server) -> str | None:
    return "is running." if server.vm_state in (VmState.ACTIVE, VmState.PAUSED, VmState.RESCUED) else None


def has_login_hook(server: Server) -> str | None:
    if not server.lacks_login_hook:
        return None
    return f"first booted under an earlier release, so its guest cannot take a new login. {rescue_advice(server.uuid)}"


def is_released(server: Server) -> str | None:
    return None if server.is_released else "is not released."


def is_not_released(server: Server) -> str | None:
    return "is released already." if server.is_released else None


def has_job(server: Server) -> str | None:
    return None if server.has_open_job else "has no job that waits or runs."


def has_old_hardware(server: Server) -> str | None:
    return None if server.hardware_version < LATEST else "has the latest hardware version."


def lacks_gpus(server: Server) -> str | None:
    return "still holds its GPUs." if server.footprint is Footprint.FULL else None
