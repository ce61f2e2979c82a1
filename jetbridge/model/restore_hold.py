"""Decides whether a restored record of a server may be older than the server's data. Pure.

Such a server is on hold: an action on its record could run an older disk, or delete a newer one.
"""

from __future__ import annotations

import enum
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass

from jetbridge.model import states
from jetbridge.model.disk import UnusedDisk
from jetbridge.model.server import Server

REFUSED = (
    *(states.START, states.SOFT_REBOOT, states.HARD_REBOOT, states.RESCUE, states.UNSHELVE, states.DELETE),
    *(states.RESIZE, states.MIGRATE, states.EVACUATE, states.REBUILD, states.SHELVE),
    *(states.CHANGE_FIRMWARE, states.CHANGE_CD, states.CHANGE_SHARES, states.GIVE),  # these overwrite the server's note
    states.VISIT,
    states.RUN_JOB_THROUGH_SSH,  # the service could not stop the server after the job
)
"""The transitions that a hold refuses. An adoption needs the others."""


class GuestReport(enum.StrEnum):
    """What a server's own host has found since the restore."""

    UNCHANGED = "unchanged"
    CHANGED = "changed"  # it has the recorded disk, but was started or released, or has another flavor or volume
    ABSENT = "absent"  # the server was deleted, moved, shelved or rebuilt, or its disk is lost


@dataclass(frozen=True)
class Evidence:
    """``disks`` are the server's folders that no claim names. ``unreported`` leaves out the hosts in ``forced_down``."""

    guest: GuestReport
    has_shelved_image: bool = False
    disks: Sequence[UnusedDisk] = ()
    unreported: Collection[str] = ()
    forced_down: Collection[str] = ()


@dataclass(frozen=True)
class Hold:
    """``awaited_host`` has yet to report. Without it, the server has changed, and is not adopted."""

    awaited_host: str | None = None

    def reason(self, server_uuid: str, *, is_admin: bool) -> str:
        """Only an administrator learns the name of a host."""
        subject, host = f"Instance {server_uuid}", self.awaited_host
        if host is None:
            fix = "Run `jetbridge adopt` first" if is_admin else "An administrator must adopt it first"
            return f"{subject} has changed since the backup that was restored, so this could lose newer data. {fix}."
        cause = f"{subject} may have newer data than the backup that was restored"
        if not is_admin:
            return f"{cause}, on a host that has not reported yet. Retry later, or ask an administrator."
        return (
            f"{cause}, and host {host} has not reported yet. Retry when it is up. If it is lost, power it off and run:"
            f" openstack compute service set --down {host} nova-compute"
        )


def hold_of(server: Server, evidence: Evidence) -> Hold | None:
    """A host that is forced down holds no server: its data cannot be adopted, and it may never report."""
    if server.host in evidence.unreported:
        return Hold(server.host)
    if evidence.guest is GuestReport.CHANGED and server.host not in evidence.forced_down:
        return Hold()
    may_be_anywhere = server.host is None or evidence.guest is GuestReport.ABSENT
    if any(disk.guest or may_be_anywhere for disk in _adoptable_disks(server, evidence)):
        return Hold()
    if may_be_anywhere and evidence.has_shelved_image:
        return Hold()
    if may_be_anywhere and evidence.unreported:
        return Hold(min(evidence.unreported))
    return None


def _adoptable_disks(server: Server, evidence: Evidence) -> Iterator[UnusedDisk]:
    """The owner has given up a deleted server's disk. An adoption may leave it, so its hold would never end."""
    for disk in evidence.disks:
        is_credible = disk.verified or disk.host == server.host  # a joined host must not keep another host's server off
        if is_credible and disk.host not in evidence.forced_down and not disk.is_of_deleted_server:
            yield disk
