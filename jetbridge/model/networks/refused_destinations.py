"""The destinations that hosts have refused to guests, and the command that allows each. Pure."""

from __future__ import annotations

import shlex
from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass
from ipaddress import IPv4Address, IPv4Network

from jetbridge.errors import Invalid
from jetbridge.findings import INFO, Finding
from jetbridge.model.networks.outbound_access import EVERYTHING, NAMED_TARGETS, Destination, parse_target

KEEP_SECONDS = 24 * 3600
MAX_RECORDED = 256
"""The addresses that a host records for each project. It still refuses further ones."""
MAX_LISTED = 10
"""The newest addresses that are listed for each project."""


@dataclass(frozen=True)
class Refusal:
    """A guest of the project last tried the address ``seconds_ago``.

    ``part_of`` is ``lan`` or ``internet`` if allowing that would open the address on this host.
    """

    project_id: str
    address: str
    seconds_ago: int
    part_of: str | None = None


def to_list(refusals: Iterable[Refusal], destinations: Sequence[Destination], closed: Collection[str]) -> list[Refusal]:
    """Return each project's newest refusals that an admin can still allow, newest first.

    ``closed`` has the prefixes for which no command may be offered: those of hosts and of guests.
    """
    networks = [IPv4Network(each) for each in closed]
    by_project: dict[str, dict[str, Refusal]] = {}
    for refusal in sorted(refusals, key=lambda each: (each.seconds_ago, each.address)):
        listed = by_project.setdefault(refusal.project_id, {})
        if len(listed) >= MAX_LISTED or not _can_be_allowed(refusal.address, networks):
            continue
        if not any(_opens(each, refusal) for each in destinations):
            listed.setdefault(refusal.address, refusal)
    found = (each for listed in by_project.values() for each in listed.values())
    return sorted(found, key=lambda each: each.seconds_ago)


def _can_be_allowed(address: str, closed: Iterable[IPv4Network]) -> bool:
    """A joined host can report any text."""
    try:
        parsed = IPv4Address(address)
        parse_target(address)
    except (ValueError, Invalid):
        return False
    return not any(parsed in each for each in closed)


def _opens(destination: Destination, refusal: Refusal) -> bool:
    if destination.project_id not in (None, refusal.project_id):
        return False
    if destination.target in NAMED_TARGETS:
        return destination.target in (EVERYTHING, refusal.part_of)
    return IPv4Address(refusal.address) in IPv4Network(destination.target)


def allow_command(address: str, project: str) -> str:
    """``project`` is a name or an id."""
    return shlex.join(["jetbridge", "network", "allow", address, "--project", project])


def ago(seconds: int) -> str:
    minutes = seconds // 60
    if minutes < 1:
        return "just now"
    return f"{minutes} min ago" if minutes < 120 else f"{minutes // 60} h ago"


def finding(host: str, refusal: Refusal, project: str) -> Finding:
    cause = f"a guest of the project {project} was refused {refusal.address} {ago(refusal.seconds_ago)}"
    fix = f"if that project should reach it, run `{allow_command(refusal.address, project)}`"
    return Finding("network.refused", INFO, host, cause, fix)
