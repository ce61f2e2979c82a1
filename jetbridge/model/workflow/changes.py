"""Changes to a server in place: its NICs, volumes, CDs, shares, firmware, root disk and flavor."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from jetbridge.model import needs, states
from jetbridge.model.needs import Host, Needs, Overlap
from jetbridge.model.workflow.common import (
    AT_ANY_TIME,
    CONDUCTOR,
    CONNECT,
    FETCH_VOLUMES,
    SERVERS_RULE,
    SETTLE,
    SOURCE,
    UPDATE_ALLOCATION,
    Step,
    fetch_volumes_step,
    settle_volumes_step,
)
from jetbridge.model.workflow.declaration import END, Takes, Workflow, WorkflowStep

EXTEND_VOLUME = "extend-volume"
CHANGE_FLAVOR = "change-flavor"
CHANGE_FIRMWARE = "change-firmware"
GIVE = "give"
GROW_DISK, CHANGE_CD, CHANGE_SHARES = "grow-disk", "change-cd", "change-shares"

_VOLUMES_RULE, _NICS_RULE = "os_compute_api:os-volumes-attachments", "os_compute_api:os-attach-interfaces"

# Reconciliation removes a NIC that these steps could not.
_FREE_PORT = {"free-port": Step(SOURCE, on_error=END, if_down=END)}
_ATTACH = {
    "claim-port": Step(SOURCE, "plug", on_error=END, if_down=END),
    "plug": Step(SOURCE, on_error="free-port", if_down=END),
    **_FREE_PORT,
}
_DETACH = {"unplug": Step(SOURCE, "free-port", on_error=END, if_down=END), **_FREE_PORT}
_ATTACH_VOLUME = {
    CONNECT: Step(CONDUCTOR, FETCH_VOLUMES, on_error=SETTLE, if_down=END),
    FETCH_VOLUMES: fetch_volumes_step("plug-volume", SETTLE),
    "plug-volume": Step(SOURCE, SETTLE, on_error="unplug-volume", if_down="unplug-volume"),
    # The guest may have the volume, so no other server gets it until this step has succeeded.
    "unplug-volume": Step(SOURCE, SETTLE, if_down=SETTLE, fenced=True),
    SETTLE: settle_volumes_step(),
}
_DETACH_VOLUME = {
    "unplug-volume": Step(SOURCE, "release-volume", on_error=END, if_down=END),
    "release-volume": Step(CONDUCTOR, SETTLE, when=lambda server, details: server.host is None),
    SETTLE: settle_volumes_step(),
}


def _device_change(
    transition: states.Transition,
    steps: Mapping[str, WorkflowStep],
    on_delete: str,
    rule: str,
    host: Host,
    takes: Takes | None = None,
) -> Workflow:
    required = Needs(rule=rule, host=host, overlap=Overlap.DEVICE)
    return Workflow(transition, steps, on_delete, needs=required, changes_devices=True, takes=takes)


NIC_CHANGES: Mapping[str, Workflow] = {
    "attach": _device_change(states.ATTACH, _ATTACH, END, f"{_NICS_RULE}:create", Host.TRIED, Takes.DEVICE),
    "detach": _device_change(states.DETACH, _DETACH, END, f"{_NICS_RULE}:delete", Host.TRIED),
}
VOLUME_CHANGES: Mapping[str, Workflow] = {
    "attach-volume": _device_change(
        states.ATTACH_VOLUME, _ATTACH_VOLUME, SETTLE, f"{_VOLUMES_RULE}:create", Host.UP, Takes.DISK
    ),
    "detach-volume": _device_change(
        states.DETACH_VOLUME, _DETACH_VOLUME, SETTLE, f"{_VOLUMES_RULE}:delete", Host.UP_OR_FORCED_DOWN
    ),
    EXTEND_VOLUME: Workflow(
        states.EXTEND_VOLUME,
        {"grow-volume": Step(SOURCE, on_error=END, if_down=END)},
        needs=replace(AT_ANY_TIME, unlocked=False),
        changes_devices=True,
    ),
}


WORKFLOWS: Mapping[str, Workflow] = {
    **NIC_CHANGES,
    **VOLUME_CHANGES,
    # The request's own transaction replaces the flavor.
    CHANGE_FLAVOR: Workflow(
        states.CHANGE_FLAVOR,
        {
            UPDATE_ALLOCATION: Step(CONDUCTOR, "write-note", always=True),
            "write-note": Step(SOURCE, on_error=END, if_down=END, optional=True),
        },
        needs=Needs(rule=f"{SERVERS_RULE}:resize", conditions=(needs.has_run, needs.is_released)),
        takes=Takes.DISK,
        after_restore="The server has its new flavor all the same.",
    ),
    CHANGE_FIRMWARE: Workflow(
        states.CHANGE_FIRMWARE,
        {"set-firmware": Step(SOURCE, on_error=END, if_down=END)},
        needs=Needs(rule=f"{SERVERS_RULE}:update", conditions=(needs.has_run, needs.has_host, needs.is_not_running)),
        shows_errors="all",
    ),
    # The request's own transaction stores the size. If the host's step fails, the next start grows the disk.
    GROW_DISK: Workflow(
        states.GROW_DISK,
        {
            UPDATE_ALLOCATION: Step(CONDUCTOR, "grow-root-disk", always=True),
            "grow-root-disk": Step(SOURCE, on_error=END, if_down=END),
        },
        needs=Needs(
            rule="jetbridge:servers:grow_disk",
            root_disk="grows with `openstack volume set --size`",
            conditions=(needs.has_run,),
        ),
        shows_errors="all",
        takes=Takes.DISK,
        after_restore="The disk gets its new size at the server's next start.",
    ),
    CHANGE_CD: Workflow(
        states.CHANGE_CD,
        {"change-cds": Step(SOURCE, on_error=END, if_down=END)},
        needs=Needs(rule="jetbridge:servers:cds", conditions=(needs.has_run,)),
        changes_devices=True,
        shows_errors="all",
    ),
    # The request's own transaction stores the shares, and the next start gives them to the guest.
    CHANGE_SHARES: Workflow(
        states.CHANGE_SHARES,
        {"write-note": Step(SOURCE, on_error=END, if_down=END, optional=True)},
        needs=Needs(rule="jetbridge:servers:shares", conditions=(needs.has_run,)),
        changes_devices=True,
        after_restore="The server has its new shares all the same.",
    ),
    # The request's own transaction stores the owner.
    GIVE: Workflow(
        states.GIVE,
        {
            "report-owner": Step(CONDUCTOR, "write-note", on_error="write-note"),
            "write-note": Step(SOURCE, on_error=END, if_down=END, optional=True),
        },
        needs=Needs(rule="jetbridge:servers:give", conditions=(needs.has_run,)),
        after_restore="The server has its new owner all the same.",
    ),
}
