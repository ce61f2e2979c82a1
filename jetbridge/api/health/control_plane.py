"""The faults of the services, their settings, the channels for notices and the backups."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator
from datetime import UTC, datetime

from jetbridge.api.health.faults import Fault
from jetbridge.api.health.survey import Survey
from jetbridge.db import channels, deliveries
from jetbridge.model.notice import Kind
from jetbridge.model.server import VmState
from jetbridge.reasons import some
from jetbridge.sentences import Sentence
from jetbridge.views.backups import BackupSubject, BackupSummary

MAX_NAMED = 10


def services(survey: Survey) -> Iterator[Fault]:
    for service in survey.control_services:
        if not survey.is_up(service):
            name = f"{service.binary} on {service.host}"
            yield Fault.of(Kind.SERVICE_DOWN, name, service=name, at=service.last_seen_up)
    if error := survey.placement_error:
        yield Fault.of(Kind.PLACEMENT_DOWN, "placement", detail=error)
    if obstacle := survey.network_obstacle:
        yield Fault.of(Kind.NETWORK_UNFILTERED, "network", detail=obstacle)
    if count := survey.server_counts.get(VmState.ERROR):
        yield Fault.of(Kind.SERVERS_FAILED, "servers", count=count)
    if (expiry := survey.services.certificate_expiry()) and expiry.problem(datetime.now(UTC)):
        end, machine = expiry.time.astimezone(UTC).replace(tzinfo=None), survey.machine
        yield Fault.of(Kind.CERTIFICATE_EXPIRING, machine, machine=machine, file=expiry.file, fix=expiry.FIX, at=end)


def versions(survey: Survey) -> Iterator[Fault]:
    by_version = defaultdict(list)
    for service in survey.other_versions:
        by_version[service.version or "unknown"].append(f"{service.binary} on {service.host}")
    for version, hosts in survey.links["other_versions"].items():
        by_version[version] += [f"the agent on {host}" for host in hosts]
    for version, names in by_version.items():
        yield Fault.of(Kind.VERSION_DIFFERS, version, version=version, services=some(names, MAX_NAMED))
    if due := survey.restarts_due:
        yield Fault.of(Kind.RESTART_DUE, "restart", machines=some(due, MAX_NAMED), files=next(iter(due.values())))


def settings(survey: Survey) -> Iterator[Fault]:
    if filters := survey.filters:
        for name in filters["missing"]:
            yield Fault.of(Kind.SETTING_IGNORED, name, filter=name)
        for key, reader in filters["ignored_properties"].items():
            yield Fault.of(Kind.SETTING_IGNORED, key, property=key, reader=reader)


def failing_channels(survey: Survey) -> Iterator[Fault]:
    with survey.services.database.read() as conn:
        outages = [(channel, deliveries.outage(conn, channel)) for channel in channels.listing(conn)]
    for channel, outage in outages:
        if outage is not None:
            name, (since, error) = channel.name, outage
            arguments = f"{name} --to ADDRESS" if channel.is_mail else name
            sentence = Sentence.of("fault.channel_failing", channel=name, detail=error, arguments=arguments, at=since)
            yield Fault(Kind.CHANNEL_FAILING, name, sentence, ("channel",), since=since)


def backups(survey: Survey) -> Iterator[Fault]:
    summary = survey.backups
    if not summary["enabled"]:
        yield Fault.of(Kind.BACKUP_NOT_SET_UP, "backup")
        return
    if damage := summary["repository"]["damage"]:
        yield Fault.of(Kind.BACKUP_DAMAGED, "backup", detail=damage)
    if folder := summary["on_own_disk"]:
        yield Fault.of(Kind.BACKUP_ON_OWN_DISK, "backup", folder=folder)
    yield from _backup_failures(summary)
    if overdue := summary["overdue"]["first"]:
        others = summary["overdue"]["count"] - len(overdue)
        names = ", ".join(map(_label, overdue)) + (f" and {others} more" if others else "")
        sentence = Sentence.of("fault.backup_missed", hours=summary["recent_hours"], names=names)
        yield Fault(Kind.BACKUP_FAILED, "backup", sentence)


def _backup_failures(summary: BackupSummary) -> Iterator[Fault]:
    """They have one name, so that a bad night gives one notice."""
    if error := summary["night_error"]:
        yield Fault.of(Kind.BACKUP_FAILED, "backup", detail=error)
    for subject in summary["failed"]["first"]:
        if subject["error"] != summary["night_error"]:
            yield Fault.of(Kind.BACKUP_FAILED, "backup", detail=subject["error"], subject=_label(subject))
    repository = summary["repository"]
    for step, error in (("check", repository["check_error"]), ("retention", repository["retention_error"])):
        if error:
            yield Fault.of(Kind.BACKUP_FAILED, "backup", detail=error, step=step)


def _label(subject: BackupSubject) -> str:
    if subject["kind"] == "control-plane":
        return "the control plane"
    return f"{subject['kind']} {subject['name'] or subject['id']}"
