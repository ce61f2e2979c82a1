"""Checks of a host's guest networks."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator
from contextlib import suppress

from jetbridge.errors import DomainNotFound, HypervisorError
from jetbridge.findings import ERROR, INFO, WARNING, Finding
from jetbridge.model.networks import refused_destinations
from jetbridge.model.networks.host_network import NetworkProblem
from jetbridge.model.networks.network_problems import CUTTING_OFF
from jetbridge.model.networks.routed import HOST_NETWORK
from jetbridge.reasons import some
from jetbridge.sentences.prose import unclosed
from jetbridge.virt.bad_items import log_bad_item
from jetbridge.virt.connection import HypervisorConnection
from jetbridge.virt.routed.keeper import Keeper
from jetbridge.virt.xml import parse_xml

_SEVERITIES = {"network.default-route": INFO, "network.endpoint": INFO} | dict.fromkeys(CUTTING_OFF, ERROR)
_NEUTRON_TAP_PREFIX = "tap"


def network_problems(connection: HypervisorConnection) -> tuple[NetworkProblem, ...]:
    found: list[NetworkProblem] = []
    # Other checks report a helper or a libvirt that fails.
    with suppress(HypervisorError):
        found += connection.routing.problems()
    with suppress(HypervisorError):
        found += _shared_networks(connection)
    return tuple(found)


def _shared_networks(connection: HypervisorConnection) -> Iterator[NetworkProblem]:
    projects: dict[str, set[str]] = defaultdict(set)
    for info in connection.domains():
        try:
            root = parse_xml(connection.domain_xml(info.name, defined=True))
        except DomainNotFound:
            continue
        except (HypervisorError, ValueError) as error:
            log_bad_item(connection.host, f"the domain {info.name}", str(error))
            continue
        for owner in root.findall("metadata/{*}server/{*}owner[@project]"):
            for nic in root.findall("devices/interface"):
                names = [each.get("network") or each.get("bridge") for each in nic.findall("source")]
                is_neutrons = any(each.get("dev", "").startswith(_NEUTRON_TAP_PREFIX) for each in nic.findall("target"))
                if names and names[0] and names[0] != HOST_NETWORK and not is_neutrons:
                    projects[names[0]].add(owner.get("project", ""))
    for name, sharing in sorted(projects.items()):
        if len(sharing) > 1:
            cause = f"the projects {some(sharing)} reach each other's guests on the host's unfiltered network {name}"
            fix = "run `jetbridge network adopt`, and move their servers to the routed network as it says"
            yield NetworkProblem("network.shared", cause, fix)


def network_findings(host: str, problems: Iterable[NetworkProblem]) -> Iterator[Finding]:
    for each in problems:
        yield Finding(each.code, _SEVERITIES.get(each.code, WARNING), host, each.cause, each.fix)


def own_refusal_findings(host: str) -> list[Finding]:
    """Read this machine's record, as root. Only the service knows the projects' names, so these have their ids."""
    try:
        return [refused_destinations.finding(host, each, each.project_id) for each in Keeper().refusals()]
    except HypervisorError:  # network.rules names missing tables
        return []


def sync_findings(host: str, problem: str | None) -> Iterator[Finding]:
    """``problem`` says why the host's agent could not apply the routed network."""
    if problem:
        cause = f"the routed network is not set up or not current: {unclosed(problem)}"
        yield Finding("network.update", WARNING, host, cause, "the agent tries again at each periodic pass")
