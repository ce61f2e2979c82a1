"""Build, delete, undelete and the changes of power state."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from jetbridge.model import states
from jetbridge.model.needs import Host, Needs, Overdue, Overlap
from jetbridge.model.server import Server
from jetbridge.model.workflow.common import (
    AT_ANY_TIME,
    AWAIT_VISIT,
    CONDUCTOR,
    CONNECT,
    FETCH_VOLUMES,
    FIND_HOST,
    RENEW,
    SERVERS_RULE,
    SETTLE,
    SOURCE,
    TARGET,
    UPDATE_ALLOCATION,
    Step,
    end_visit_step,
    fetch_volumes_step,
    has_volumes,
    renew_volumes_step,
    settle_volumes_step,
)
from jetbridge.model.workflow.declaration import END, WAIT, Takes, Workflow, is_deleting
from jetbridge.model.workflow.details import Details, Site

SELECT_HOST = "select-host"
FOLLOW = "follow"  # wait until the first build of the request has been scheduled
CLAIM = "claim"
FAIL = "fail"
DELETE_EVENT = "compute_terminate_instance"
UNDELETE = "undelete"


def _creates_volumes(server: Server, details: Details) -> bool:
    return any(each.source for each in server.volumes)


def _has_existing_volumes(server: Server, details: Details) -> bool:
    return any(each.volume_id for each in server.volumes)


def _has_tried_a_host(server: Server, details: Details) -> bool:
    return bool(details.target_host or details.failed_hosts) and not is_deleting(server)


_BUILD = {
    "reserve-volumes": Step(
        CONDUCTOR, SELECT_HOST, on_error=FAIL, if_down=END, always=True, when=_has_existing_volumes
    ),
    # The first attempt has no host to leave out, so a boot saves this step's transaction.
    FIND_HOST: Step(CONDUCTOR, SELECT_HOST, on_error=FAIL, always=True, when=_has_tried_a_host),
    SELECT_HOST: Step(CONDUCTOR, "bind-arqs", on_error=FAIL, if_down=END, always=True),
    WAIT: Step(Site.QUEUE, FIND_HOST, on_error=FAIL),
    FOLLOW: Step(Site.LEADER, "bind-arqs", if_down=END, always=True),
    "bind-arqs": Step(CONDUCTOR, CLAIM, on_error=FAIL, when=lambda server, details: details.binds_arqs),
    # The claim and the end of its step are one transaction, so a host that goes down in this step holds nothing.
    CLAIM: Step(TARGET, "create-volumes", on_error="roll-back", if_down=FIND_HOST),
    "create-volumes": Step(CONDUCTOR, CONNECT, on_error="roll-back", when=_creates_volumes),
    CONNECT: Step(CONDUCTOR, FETCH_VOLUMES, on_error="roll-back", when=has_volumes),
    FETCH_VOLUMES: fetch_volumes_step("prepare", "roll-back"),
    "prepare": Step(TARGET, "start", on_error="roll-back", if_down="abandon"),
    "start": Step(TARGET, on_error="roll-back", if_down="abandon"),
    "roll-back": Step(TARGET, FIND_HOST, if_down="abandon", always=True),
    # The guest may be running on a host that is down, so the server fails rather than move.
    "abandon": Step(CONDUCTOR, "roll-back-later", always=True),
    # This step waits until the host is back. After a delete, reconciliation removes the guest instead.
    "roll-back-later": Step(TARGET, FAIL, when=lambda server, details: bool(server.host) and not is_deleting(server)),
    FAIL: Step(CONDUCTOR, SETTLE, always=True),
    SETTLE: settle_volumes_step(),
}
# A host that is down removes the guest when it returns.
_DELETE = {
    "remove-guest": Step(
        SOURCE, "free-volumes", on_error=END, if_down="free-volumes", always=True, when=has_volumes, optional=True
    ),
    "free-volumes": settle_volumes_step("stop"),
    "stop": Step(SOURCE, "forget", on_error=END, if_down="forget", always=True, optional=True),
    "forget": Step(CONDUCTOR, SETTLE, always=True, when=lambda server, details: not server.deleted),
    SETTLE: settle_volumes_step(),
}


def _power(
    transition: states.Transition, step: str, rule: str, *, renews_volumes: bool = False, **more: Any
) -> Workflow:
    steps = {RENEW: renew_volumes_step(FETCH_VOLUMES)} if renews_volumes else {}
    if transition is states.START:
        steps = {AWAIT_VISIT: end_visit_step(FETCH_VOLUMES)}
    if transition in (states.START, states.HARD_REBOOT):  # a failed move can leave a volume behind
        steps[FETCH_VOLUMES] = fetch_volumes_step(step, END)
    steps[step] = Step(SOURCE, on_error=END, if_down=END)
    event, required = f"compute_{transition.name}_instance", Needs(rule=rule, host=Host.TRIED, overlap=Overlap.POWER)
    return Workflow(
        transition,
        steps,
        END,
        event,
        lambda *_: states.TASK_ENDED,
        needs=replace(required, **more),
        shows_errors="ours",
    )


def _build_result(server: Server, failed: bool) -> states.Transition:
    return states.BUILD_FAILED if failed else states.BUILT


def _delete_result(server: Server, failed: bool) -> states.Transition | None:
    return states.DELETE_FAILED if failed else None  # the last step has deleted the server


POWER: Mapping[str, Workflow] = {
    "start": _power(states.START, "power-on", f"{SERVERS_RULE}:start"),
    "stop": _power(states.STOP, "power-off", f"{SERVERS_RULE}:stop", overdue=Overdue.ALLOWED),
    "reboot": _power(states.SOFT_REBOOT, "reboot", f"{SERVERS_RULE}:reboot"),
    "hard-reboot": _power(states.HARD_REBOOT, "power-cycle", f"{SERVERS_RULE}:reboot", renews_volumes=True),
    "pause": _power(states.PAUSE, "pause", "os_compute_api:os-pause-server:pause"),
    "unpause": _power(states.UNPAUSE, "unpause", "os_compute_api:os-pause-server:unpause", overdue=Overdue.ALLOWED),
}


WORKFLOWS: Mapping[str, Workflow] = {
    "build": Workflow(
        states.CREATE,
        _BUILD,
        "roll-back",
        "conductor_schedule_and_build_instances",
        _build_result,
        needs=replace(AT_ANY_TIME, rule=f"{SERVERS_RULE}:create"),
        cancellable=(WAIT,),
        creates=True,
        after_restore="If the server was built after the backup, an administrator can recover it with"
        " `jetbridge disks`. Otherwise delete it and create it again.",
    ),
    "delete": Workflow(
        states.DELETE,
        _DELETE,
        event=DELETE_EVENT,
        result=_delete_result,
        needs=replace(AT_ANY_TIME, rule=f"{SERVERS_RULE}:delete", repeatable=True),
        deletes=True,
        frees_devices=True,
        after_restore="Delete the server again.",
    ),
    # The request's own transaction revives the server. The host's step waits for its host, because the
    # disk's note must no longer say that the server is deleted.
    UNDELETE: Workflow(
        states.UNDELETE,
        {
            UPDATE_ALLOCATION: Step(CONDUCTOR, "define-again", always=True),
            "define-again": Step(SOURCE, on_error=END, if_down=END, fenced=True, optional=True),
        },
        result=lambda *_: states.TASK_ENDED,
        needs=Needs(rule="jetbridge:servers:undelete"),
        takes=Takes.DISK,
        shows_errors="ours",
        after_restore="The server is back all the same.",
    ),
    **POWER,
}
