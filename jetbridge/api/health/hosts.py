"""The faults of hosts."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from jetbridge.api.health.faults import Fault
from jetbridge.api.health.survey import Survey
from jetbridge.api.jetbridge import space
from jetbridge.db import fleet_health, host_audits, services
from jetbridge.model.notice import Kind
from jetbridge.reasons import counted


def out_of_service(survey: Survey) -> Iterator[Fault]:
    with survey.services.database.read() as conn:
        agents = services.unavailable(conn, services.COMPUTE, survey.heartbeat_cutoff)
        failed_drains = fleet_health.failed_drains(conn)
    for host in survey.fleet.down_hosts:
        yield Fault.of(Kind.HOST_DOWN, host, host=host)
    for host, agent in sorted(agents.items()):
        if host in failed_drains:
            yield Fault.of(Kind.DRAIN_FAILED, host, host=host)
        elif agent.disabled:
            yield Fault.of(Kind.HOST_DISABLED, host, host=host, detail=agent.disabled_reason)


def failing(survey: Survey) -> Iterator[Fault]:
    fleet = survey.fleet
    details: dict[Kind, Mapping[str, str | None]] = {
        Kind.DISCOVERY_FAILING: fleet.probe_errors,
        Kind.HELPER_FAILING: fleet.helper_problems,
        Kind.GUESTS_CUT_OFF: fleet.network_problems,
        Kind.REPORT_FAILING: {} if survey.placement_error else fleet.report_errors,  # that would be the one cause
        Kind.AGENT_REFUSED: survey.links["problems"],
        Kind.HOST_DUPLICATED: survey.links["duplicates"],
        Kind.HOST_NOT_CONNECTED: dict.fromkeys(survey.links["never_connected"]),
        Kind.HOST_REVOKED: dict.fromkeys(survey.links["revoked"]),
    }
    for kind, by_host in details.items():
        for host, detail in by_host.items():
            yield Fault.of(kind, host, host=host, detail=detail)
    for host, until, server, error in survey.blamed_hosts:
        yield Fault.of(Kind.HOST_SUSPECT, host, host=host, end=until, server=server, detail=error)


def disks(survey: Survey) -> Iterator[Fault]:
    """Yield one fault for each full machine, because its guests, images and database often share a file system."""
    with survey.services.database.read() as conn:
        file_systems = (*space.of_hosts(conn), *space.of_api(survey.services))
    seen = set()
    for _, host, free in file_systems:
        if free.is_low and (machine := host or survey.machine) not in seen:
            seen.add(machine)
            yield Fault.of(Kind.DISK_LOW, machine, machine=machine, detail=str(free), host=host or None)
    for host, count in survey.fleet.paused_on_full_disk.items():
        yield Fault.of(Kind.SERVERS_PAUSED, host, host=host, servers=counted(count, "server"))
    if count := survey.unrecorded_disks:
        yield Fault.of(Kind.DISKS_UNRECORDED, "disks", disks=counted(count, "disk"))


def audits(survey: Survey) -> Iterator[Fault]:
    """The last audit of a host that is down says nothing of the present."""
    with survey.services.database.read() as conn:
        by_host = host_audits.by_host(conn)
    for host in sorted(by_host.keys() - set(survey.fleet.down_hosts)):
        if count := sum(by_host[host].findings.values()):
            yield Fault.of(Kind.RECORDS_DIFFER, host, host=host, findings=counted(count, "finding"))
