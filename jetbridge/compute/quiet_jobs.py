"""Tells which watched jobs need a check, with one host call for all of them.

A job runs for hours, and is watched every few seconds. Its check asks the hypervisor, and reads a console log that can
have megabytes. That finds nothing new until the guest prints something or the server changes. A guest that stops
changes its server, by the hypervisor's event or else in the periodic pass.
"""

from __future__ import annotations

from collections.abc import Sequence

from jetbridge.compute.host import AgentHost, JobSight
from jetbridge.errors import JetbridgeError
from jetbridge.model.jobs.job import JobState
from jetbridge.model.server import PowerState, Server


def changed(host: AgentHost, watched: Sequence[Server]) -> list[tuple[Server, JobSight]]:
    """Return the idle servers whose job needs a check, each with what to put into ``host.job_sights`` after that."""
    idle = {server.uuid: server for server in watched if server.task_state is None}
    for uuid in set(host.job_sights) - idle.keys():
        host.job_sights.pop(uuid, None)
    stamps = _log_stamps(host, [server.folder for server in idle.values() if _waits_for_its_guest(server)])
    due = []
    for uuid, server in idle.items():
        sight = JobSight(server, stamps.get(server.folder))
        if sight.log_stamp is None or sight != host.job_sights.get(uuid):
            due.append((server, sight))
    return due


def _waits_for_its_guest(server: Server) -> bool:
    """A job that is starting can become overdue, and one that has ended awaits its release."""
    return server.job is not None and server.job.state is JobState.RUNNING and server.power_state is PowerState.RUNNING


def _log_stamps(host: AgentHost, folders: Sequence[str]) -> dict[str, str]:
    try:
        return host.connection.folders.console_log_stamps(folders) if folders else {}
    except JetbridgeError:  # each job is then checked, which reports the fault
        return {}
