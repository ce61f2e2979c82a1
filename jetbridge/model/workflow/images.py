"""Operations that write a server's disk to an image or an archive, or replace it from an image."""

from __future__ import annotations

from collections.abc import Mapping

from jetbridge.model import needs, states
from jetbridge.model.needs import Needs, Overdue
from jetbridge.model.workflow.common import (
    CLEANUP,
    CONDUCTOR,
    RELEASE,
    RESTORE,
    SERVERS_RULE,
    SHELVE_RULE,
    SOURCE,
    Step,
    long_workflow,
)
from jetbridge.model.workflow.declaration import ImageRole, Workflow

_SHELVE = {
    "check-space": Step(SOURCE, "create-image", on_error=RELEASE, if_down=RELEASE),
    "create-image": Step(CONDUCTOR, "shut-down", on_error=RELEASE),
    "shut-down": Step(SOURCE, "upload", on_error="restore", if_down=RELEASE, fenced=True),
    "upload": Step(SOURCE, "offload", on_error="restore", if_down=RELEASE, fenced=True),
    "offload": Step(CONDUCTOR, RELEASE),
    **RESTORE,
    **CLEANUP,
}
_SNAPSHOT = {"upload": Step(SOURCE, RELEASE, on_error=RELEASE, if_down=RELEASE), **CLEANUP}
_EXPORT = {"send-export": Step(SOURCE, RELEASE, on_error=RELEASE, if_down=RELEASE), **CLEANUP}
_REBUILD = {
    "create-disks": Step(SOURCE, "swap-disks", on_error=RELEASE, if_down=RELEASE),
    "swap-disks": Step(SOURCE, "spawn", on_error="swap-back", if_down=RELEASE, fenced=True),
    "spawn": Step(SOURCE, RELEASE, on_error="swap-back", if_down=RELEASE, fenced=True),
    "swap-back": Step(SOURCE, "restore", if_down=RELEASE, fenced=True),
    **RESTORE,
    **CLEANUP,
}


WORKFLOWS: Mapping[str, Workflow] = {
    "shelve": long_workflow(
        states.SHELVE,
        _SHELVE,
        Needs(rule=f"{SHELVE_RULE}:shelve", overdue=Overdue.IF_SHELVED, conditions=(needs.has_no_ephemeral_disk,)),
        frees_devices=True,
        image=ImageRole.SHELVED_DISK,
    ),
    "snapshot": long_workflow(
        states.SNAPSHOT,
        _SNAPSHOT,
        Needs(
            rule=f"{SERVERS_RULE}:create_image",
            unlocked=False,
            root_disk="an image cannot hold. Use `openstack volume snapshot create --force`",
            quiet_disk=True,
        ),
        image=ImageRole.SNAPSHOT,
    ),
    "export": long_workflow(
        states.EXPORT, _EXPORT, Needs(rule="jetbridge:servers:export", unlocked=False, quiet_disk=True)
    ),
    "rebuild": long_workflow(
        states.REBUILD,
        _REBUILD,
        Needs(rule=f"{SERVERS_RULE}:rebuild", root_disk="a rebuild would erase. Create a new server instead"),
    ),
}
