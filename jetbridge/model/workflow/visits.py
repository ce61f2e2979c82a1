"""The workflow of a visit, which boots a stopped server's guest for as long as a client fetches its files.

The server stays stopped, and gets no task. A start that waits in the queue keeps its own operation, beside this one.
``steps/visits.py`` has the leases.
"""

from __future__ import annotations

from collections.abc import Mapping

from jetbridge.model import needs, states
from jetbridge.model.needs import Needs, Overlap
from jetbridge.model.server import Server, Visit
from jetbridge.model.workflow.common import (
    CONDUCTOR,
    FETCH_VOLUMES,
    RENEW,
    SERVERS_RULE,
    SOURCE,
    UPDATE_ALLOCATION,
    Step,
    fetch_volumes_step,
    renew_volumes_step,
)
from jetbridge.model.workflow.declaration import Workflow
from jetbridge.model.workflow.details import Details

VISIT = "visit"
SCHEDULE_VISIT = "schedule-visit"
HOLD_VISIT = "hold-visit"
CLOSE_VISIT = "close-visit"


def _must_claim(server: Server, details: Details) -> bool:
    return server.is_released and bool(details.leases)


def _may_boot(server: Server, details: Details) -> bool:
    return not server.is_released and bool(details.leases)


def _may_run(server: Server, details: Details) -> bool:
    return not server.is_released


def _has_claimed(server: Server, details: Details) -> bool:
    return server.visit is Visit.OF_RELEASED and not server.is_released


# The steps after the boot are repeated until they succeed, and wait for a host that is down.
_STEPS = {
    SCHEDULE_VISIT: Step(CONDUCTOR, "claim-again", on_error=UPDATE_ALLOCATION, when=_must_claim),
    "claim-again": Step(SOURCE, RENEW, on_error=SCHEDULE_VISIT, if_down=UPDATE_ALLOCATION, when=_must_claim),
    RENEW: renew_volumes_step(FETCH_VOLUMES),
    FETCH_VOLUMES: fetch_volumes_step("spawn", "stop-guest"),
    "spawn": Step(SOURCE, HOLD_VISIT, on_error="stop-guest", if_down="stop-guest", when=_may_boot),
    HOLD_VISIT: Step(CONDUCTOR, "stop-guest", when=_may_boot),
    "stop-guest": Step(SOURCE, "give-back", if_down=UPDATE_ALLOCATION, fenced=True, when=_may_run),
    "give-back": Step(SOURCE, UPDATE_ALLOCATION, if_down=UPDATE_ALLOCATION, fenced=True, when=_has_claimed),
    UPDATE_ALLOCATION: Step(CONDUCTOR, CLOSE_VISIT, always=True),
    CLOSE_VISIT: Step(CONDUCTOR, always=True),
}

WORKFLOWS: Mapping[str, Workflow] = {
    VISIT: Workflow(
        states.VISIT,
        _STEPS,
        UPDATE_ALLOCATION,
        owns_allocations=True,
        needs=Needs(rule=f"{SERVERS_RULE}:start", overlap=Overlap.ANY, conditions=(needs.has_run, needs.has_host)),
        gives_way=True,
        shows_errors="ours",
        after_restore="`jetbridge stop` gives back the memory that the server may still hold.",
    ),
}
