"""A host in Placement: the whole look at it, and the glance that tells whether there is anything to look at."""

from __future__ import annotations

import threading
import time
from collections.abc import Callable, Mapping

from jetbridge.compute.host import AgentHost
from jetbridge.compute.reporting.allocations import reconcile_allocations
from jetbridge.compute.reporting.providers import ProviderReport, Quiet
from jetbridge.errors import JetbridgeError
from jetbridge.placement.client import PlacementClient

Generations = Mapping[str, int]
"""Of providers, by UUID."""

WORTH = 100
"""A listing of all providers takes as long as so many times fewer questions for one host's tree (measured: 7 ms a tree, 245 ms 9,000)."""
FEW = 20
"""Hosts that ask for their own trees in any case: they see at once what changes."""
PART_OF_INTERVAL = 3
"""A listing is used for this part of the interval between two passes: what changes in Placement is seen that much later at most."""


class FleetProviders:
    """The providers of everybody, read once for the many hosts of a process. ``monotonic`` gives seconds."""

    def __init__(self, client: PlacementClient, monotonic: Callable[[], float] = time.monotonic) -> None:
        self._client = client
        self._monotonic = monotonic
        self._lock = threading.Lock()
        self._until = 0.0
        self._asked = 0
        self._size = 0
        self._listing: Generations | None = None

    def generations(self, seconds: float) -> Generations | None:
        """As they were at most ``seconds`` ago; None: a host does better to ask for its own. That is so for whoever has few hosts:
        as many asked as in the time before are worth a listing, or not. Raises ``PlacementUnavailable``."""
        with self._lock:
            now = self._monotonic()
            if now >= self._until:
                worth = self._asked >= FEW and self._asked * WORTH >= self._size
                self._until, self._asked, self._listing = now + seconds, 0, None
                if worth:
                    self._listing = {each.uuid: each.generation for each in self._client.providers()}
                    self._size = len(self._listing)
            self._asked += 1
            return self._listing


class ReportedHost:
    """Of one host. ``look`` and ``glance`` raise ``JetbridgeError`` when it can't be done now; why is recorded."""

    def __init__(self, host: AgentHost, providers: ProviderReport, fleet: FleetProviders | None) -> None:
        self._host = host
        self._providers = providers
        self._fleet = fleet
        self._unused: Quiet | None = None
        self._visits: int | None = None  # until then

    def look(self) -> None:
        """What servers have of the host, and its providers."""
        self._visits = self._host.visits.done()
        # First: what is taken back lets providers go, and what is given shows in them.
        unused = reconcile_allocations(self._host)
        self._providers.run()
        self._unused = self._providers.quiet if unused else None

    def glance(self, since: int) -> None:
        """For an idle host that is as it was at that generation. Where the last look found nobody and nothing to do, only a provider's
        generation can tell of something new: whoever gets an allocation moves it, once."""
        quiet = self._unused
        if quiet is None or quiet is not self._providers.quiet or quiet.host_generation < since:
            self.look()
            return
        try:
            nothing_new = self._is_as_it_was(quiet)
        except JetbridgeError as error:
            self._providers.record_failure(error.message)
            raise
        if not nothing_new:
            self.look()

    def _is_as_it_was(self, quiet: Quiet) -> bool:
        """But for the host's own servers that came and went."""
        visits = self._host.visits.done()
        if visits is None or self._visits is None:
            return False
        expected = {**quiet.generations, quiet.root: (quiet.generations[quiet.root] or 0) + visits - self._visits}
        interval = max(self._host.settings.update_resources_interval, 1)
        listing = self._fleet.generations(interval / PART_OF_INTERVAL) if self._fleet else None
        if listing is not None and _agree(listing, expected):
            return True
        if listing is not None and visits == self._visits:
            return False
        assert self._host.placement is not None, "the host has been looked at there"
        # The listing may be older than the last of the servers.
        client = self._host.placement.by(self._host.source)
        return _agree({each.uuid: each.generation for each in client.in_tree(quiet.root)}, expected)


def _agree(there: Generations, expected: Mapping[str, int | None]) -> bool:
    return all(there.get(uuid) == known for uuid, known in expected.items())
