"""Counts scheduled servers until they claim, so that concurrent requests do not all choose one host."""

from __future__ import annotations

import time
from collections import Counter
from collections.abc import Callable, Collection
from dataclasses import dataclass

from jetbridge.model.host_state import HostState
from jetbridge.model.request_spec import RequestSpec
from jetbridge.scheduler.consume import NO_CHOICE, Providers, consumed
from jetbridge.scheduler.fleet import Fleet

LONGEST_WAIT_SECONDS = 60.0
"""After this a server that still hasn't claimed counts no more: its message was lost."""


@dataclass(frozen=True)
class _Sent:
    spec: RequestSpec
    at: float
    providers: Providers
    of_several: bool


@dataclass(frozen=True)
class _Expected:
    """``state`` is ``base`` with the servers of ``uuids`` on it."""

    base: HostState
    uuids: tuple[str, ...]
    state: HostState


class InFlight:
    """What one scheduler process has decided and not yet seen in the tables. A guess that helps to choose: only the claim
    counts, and no single server is refused because of another. Not safe to use from several threads at once."""

    def __init__(self, packing: bool, monotonic: Callable[[], float] = time.monotonic) -> None:
        self._packing = packing
        self._monotonic = monotonic
        self._sent: dict[int, dict[str, _Sent]] = {}
        self._expected: dict[int, _Expected] = {}

    @property
    def servers(self) -> frozenset[str]:
        return frozenset(uuid for sent in self._sent.values() for uuid in sent)

    def keep_only(self, waiting: Collection[str]) -> None:
        """Forget the servers that claimed, failed or are gone, and those that took too long."""
        oldest = self._monotonic() - LONGEST_WAIT_SECONDS
        self._sent = {
            node: kept
            for node, sent in self._sent.items()
            if (kept := {uuid: one for uuid, one in sent.items() if uuid in waiting and one.at > oldest})
        }
        self._expected = {node: known for node, known in self._expected.items() if node in self._sent}

    def add(
        self, compute_node_id: int, spec: RequestSpec, providers: Providers = NO_CHOICE, *, of_several: bool = False
    ) -> None:
        """From now on it is on its way there, and nowhere else. ``providers``: those that Placement's choice says, once it is made.
        ``of_several``: its request has other servers, which are all built or none."""
        self.forget({spec.instance_uuid})
        if providers:
            self._expected.pop(compute_node_id, None)  # it counted the server without them
        sent = _Sent(spec, self._monotonic(), providers, of_several)
        self._sent.setdefault(compute_node_id, {})[spec.instance_uuid] = sent

    def allocated(self, compute_node_id: int) -> Counter[str]:
        """Count the request groups that each provider of a host serves for servers that have not claimed yet."""
        sent = self._sent.get(compute_node_id, {}).values()
        return Counter(provider for one in sent for providers in one.providers.values() for provider in providers)

    def forget(self, uuids: Collection[str]) -> None:
        """They are on their way no more."""
        self._sent = {
            node: kept
            for node, sent in self._sent.items()
            if (kept := {uuid: one for uuid, one in sent.items() if uuid not in uuids})
        }

    def applied(self, fleet: Fleet, *, where_promised: bool = False) -> Fleet:
        """The hosts as they will be once everybody has arrived; the same fleet when nobody is on the way. ``where_promised``: only those hosts
        where servers of a request with several are on the way."""
        nodes = [
            node
            for node, sent in self._sent.items()
            if not where_promised or any(one.of_several for one in sent.values())
        ]
        places = [fleet.place_of(node) for node in nodes]
        return fleet.changed({place: self._arrived(fleet[place]) for place in places if place is not None})

    def _arrived(self, base: HostState) -> HostState:
        sent = self._sent[base.compute_node_id]
        uuids = tuple(sent)
        known = self._expected.get(base.compute_node_id)
        if known is None or known.base is not base or uuids[: len(known.uuids)] != known.uuids:
            known = _Expected(base, (), base)
        state = known.state
        for uuid in uuids[len(known.uuids) :]:
            state = consumed(state, sent[uuid].spec, self._packing, sent[uuid].providers)
        self._expected[base.compute_node_id] = _Expected(base, uuids, state)
        return state
