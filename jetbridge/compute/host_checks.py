"""Stores for ``jetbridge status`` what is wrong with a host's privileged helper and network, and whether a restart is due."""

from __future__ import annotations

import logging
from collections.abc import Callable

from jetbridge.compute.host import AgentHost
from jetbridge.db import compute_nodes, fleet_health
from jetbridge.db.compute_nodes import HostProblems
from jetbridge.errors import HypervisorError, JetbridgeError
from jetbridge.model.networks.network_problems import BETWEEN_HOSTS, CUTTING_OFF
from jetbridge.sentences.prose import capitalized, with_fix
from jetbridge.sentences.remedies import HELPER_FIX
from jetbridge.virt.connection import HostFiles

logger = logging.getLogger(__name__)

MAX_PROBLEM_CHARACTERS = 500


def helper_problem(files: HostFiles) -> str | None:
    return _bounded_answer(files.helper_problem)


def _bounded_answer(check: Callable[[], str | None]) -> str | None:
    answer = check()
    return answer and answer[:MAX_PROBLEM_CHARACTERS]


def _network_problem(host: AgentHost) -> str | None:
    if not host.routed_network.is_offered:
        return None
    try:
        problems = host.connection.routing.problems()
    except HypervisorError:  # the helper's check names this
        return None
    causes = [each.cause for each in problems if each.code in CUTTING_OFF]
    if between_hosts := [each.cause for each in problems if each.code in BETWEEN_HOSTS]:
        with host.database.read() as conn:  # one host that is down would otherwise be named by all others
            if fleet_health.all_up(conn, host.now(), host.settings.service_down_time):
                causes += between_hosts
    return causes[0][:MAX_PROBLEM_CHARACTERS] if causes else None


class HostChecks:
    """Uses the database only at first, and when a result changes."""

    def __init__(self, host: AgentHost) -> None:
        self._host = host
        self._stored: HostProblems | None = None

    def run(self) -> None:
        host = self._host
        try:
            of_helper = helper_problem(host.files)
            found = HostProblems(
                of_helper and with_fix(capitalized(of_helper), HELPER_FIX),
                _network_problem(host),
                _bounded_answer(host.files.replaced_code),
            )
            if self._stored is None:
                with host.database.read() as conn:
                    self._stored = compute_nodes.problems(conn, host.name)
            if found != self._stored:
                for problem in filter(None, {found.helper_problem, found.network_problem} - set(self._stored)):
                    logger.error("Host %s: %s", host.name, problem)
                host.database.write(lambda conn: compute_nodes.set_problems(conn, host.name, found))
                self._stored = found
        except JetbridgeError as error:
            logger.warning("Could not check the helper and the network of host %s; will retry: %s", host.name, error)
