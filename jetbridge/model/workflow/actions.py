"""What can be asked of an existing server, and the workflow that each action starts."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from typing import Any

from jetbridge.model import needs, states
from jetbridge.model.footprint import releases_on_stop
from jetbridge.model.needs import Host, Needs, Overdue, Overlap
from jetbridge.model.server import Footprint, Server
from jetbridge.model.workflow.changes import CHANGE_CD, CHANGE_FIRMWARE, CHANGE_FLAVOR, CHANGE_SHARES, GROW_DISK
from jetbridge.model.workflow.common import AT_ANY_TIME, SERVERS_RULE
from jetbridge.model.workflow.declaration import Workflow
from jetbridge.model.workflow.lifecycle import POWER
from jetbridge.model.workflow.released import CLAIM_AND_RESCUE, CLAIM_AND_START, STOP_AND_RELEASE
from jetbridge.model.workflow.table import WORKFLOWS


@dataclass(frozen=True)
class Action:
    """Something that can be asked of a server. It starts the workflow ``kind``, if it has one.

    ``transition`` replaces the workflow's own. ``instead`` returns the action that this one means for some servers.
    """

    needs: Needs
    transition: states.Transition | None = None
    kind: str | None = None
    instead: Callable[[Server], Action | None] = lambda server: None
    cancels: bool = False  # it needs an operation that is in a cancellable step
    without_gpus: bool = False

    @property
    def workflow(self) -> Workflow:
        return WORKFLOWS[str(self.kind)]

    @property
    def claims(self) -> bool:
        """Whether it asks the scheduler for a new claim."""
        return self.kind is not None and "schedule" in self.workflow.steps


def _starts(kind: str, transition: states.Transition | None = None, **changed_needs: Any) -> Action:
    workflow = WORKFLOWS[kind]
    return Action(replace(workflow.needs, **changed_needs), transition or workflow.transition, kind)


def _where(applies: Callable[[Server], object], variant: Action, usual: Action) -> Action:
    return replace(usual, instead=lambda server: variant if applies(server) else None)


_LOGIN_NEEDS = replace(AT_ANY_TIME, host=Host.UP, conditions=(needs.has_run, needs.has_login_hook))

ACTIONS: Mapping[str, Action] = {
    "start": _where(
        lambda server: server.footprint is not Footprint.FULL,
        _starts(CLAIM_AND_START, repeatable=True),
        _starts("start"),
    ),
    "start-without-gpus": replace(_starts(CLAIM_AND_START, conditions=(needs.lacks_gpus,)), without_gpus=True),
    "release": _starts(STOP_AND_RELEASE, conditions=(needs.has_run, needs.has_host, needs.is_not_running)),
    "stop": _where(
        lambda server: server.launched_at and (releases_on_stop(server.flavor) or server.is_released),
        Action(replace(POWER["stop"].needs, overlap=Overlap.NONE), states.STOP, STOP_AND_RELEASE),
        _starts("stop"),
    ),
    "reboot": _starts("reboot"),
    # A server that runs without its GPUs stays without them.
    "hard-reboot": _where(
        lambda server: server.is_released,
        _starts(CLAIM_AND_START, states.HARD_REBOOT, rule=f"{SERVERS_RULE}:reboot"),
        _starts("hard-reboot"),
    ),
    **{kind: _starts(kind) for kind in ("pause", "unpause", "snapshot", "export", "shelve", "unshelve", "resize")},
    **{kind: _starts(kind) for kind in (CHANGE_FLAVOR, CHANGE_FIRMWARE)},
    **{kind: _starts(kind) for kind in (GROW_DISK, CHANGE_CD, CHANGE_SHARES)},
    "migrate": _starts("migration"),
    # A drain moves a server within the server's own start.
    "migrate-while-starting": Action(replace(WORKFLOWS["migration"].needs, overlap=Overlap.ANY)),
    # The other copy is deleted, so the one that stays must be reachable.
    "confirm": Action(replace(AT_ANY_TIME, rule=f"{SERVERS_RULE}:confirm_resize", host=Host.UP), states.CONFIRM),
    "revert": Action(replace(AT_ANY_TIME, rule=f"{SERVERS_RULE}:revert_resize", host=Host.OTHER_UP), states.REVERT),
    "rebuild": _starts("rebuild"),
    "rescue": _where(lambda server: server.is_released, _starts(CLAIM_AND_RESCUE), _starts("rescue")),
    "unrescue": _starts("unrescue"),
    "rekey": Action(replace(_LOGIN_NEEDS, rule="jetbridge:servers:rekey"), states.REKEY),
    "change-password": Action(replace(_LOGIN_NEEDS, rule="os_compute_api:os-admin-password"), states.CHANGE_PASSWORD),
    "evacuate": _starts("evacuation"),
    "cancel": Action(replace(AT_ANY_TIME, rule="jetbridge:queue:cancel"), cancels=True),
    "replace-devices": Action(
        Needs(
            rule="jetbridge:devices:replace",
            unlocked=False,
            host=Host.TRIED,
            overdue=Overdue.ALLOWED,
            conditions=(needs.has_host, needs.is_not_running),
            helps=needs.is_not_released,
        ),
        states.REPLACE_DEVICES,
    ),
    "reset-state": Action(
        Needs(
            rule="os_compute_api:os-admin-actions:reset_state",
            unlocked=False,
            host=Host.ANY,
            overdue=Overdue.ALLOWED,
            conditions=(needs.is_not_shelved,),
            helps=needs.has_host,
        )
    ),
    "delete": _starts("delete"),
    "force-delete": _starts("delete", rule="os_compute_api:os-deferred-delete:force"),
    **{kind: _starts(kind) for kind in ("attach", "detach", "attach-volume", "detach-volume", "recovery")},
    "upgrade-hardware": Action(replace(AT_ANY_TIME, rule=f"{SERVERS_RULE}:update", helps=needs.has_old_hardware)),
    "edit": Action(AT_ANY_TIME),  # its metadata, security groups or volume attachments
    "evict-by-release": _starts(STOP_AND_RELEASE),
    "evict-by-shelve": _starts("shelve", states.SHELVE_EXPIRED),
    "requeue": _starts(CLAIM_AND_START, host=Host.ANY),  # after a preemption
}
"""Everything that can be asked of an existing server, by the name that ``allowed-actions`` uses."""

DECISIONS = {states.CONFIRM.name: "check-disk", states.REVERT.name: "check-old-disk"}
"""The step that follows ``verify``, by the user's action."""
