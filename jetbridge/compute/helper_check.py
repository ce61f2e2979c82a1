"""Reports a privileged helper that has another version than its agent, or does not respond."""

from __future__ import annotations

import logging

from jetbridge.compute.host import AgentHost
from jetbridge.db import compute_nodes
from jetbridge.errors import JetbridgeError, NotSupported
from jetbridge.virt.connection import HostFiles

logger = logging.getLogger(__name__)

MAX_PROBLEM_CHARACTERS = 500


def helper_problem(files: HostFiles) -> str | None:
    try:
        problem = files.helper_problem()
    except NotSupported:  # a joined agent of an earlier release
        return None
    return problem and problem[:MAX_PROBLEM_CHARACTERS]


class HelperCheck:
    """Stores the result for ``jetbridge status``. It uses the database only at first, and when the result changes."""

    def __init__(self, host: AgentHost) -> None:
        self._host = host
        self._stored: str | None = None
        self._is_known = False

    def run(self) -> None:
        host = self._host
        try:
            problem = helper_problem(host.files)
            if not self._is_known:
                with host.database.read() as conn:
                    self._stored, self._is_known = compute_nodes.helper_problem(conn, host.name), True
            if problem != self._stored:
                if problem:
                    logger.error("Host %s: %s", host.name, problem)
                host.database.write(lambda conn: compute_nodes.set_helper_problem(conn, host.name, problem))
                self._stored = problem
        except JetbridgeError as error:
            logger.warning("Could not check the privileged helper of host %s; will retry: %s", host.name, error)
