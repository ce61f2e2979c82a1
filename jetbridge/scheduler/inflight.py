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
"""A server that has not claimed within this time is no longer counted: its message is presumed lost."""


@dataclass(frozen=True)
class _Sent:
    spec: RequestSpec
    at: float
    providers: Providers
    of_several: bool


@dataclass(frozen=True)
class _Expected:
    """A cached prediction: ``state`` is ``base`` with the resources of the servers in ``uuids`` consumed."""

    base: HostState
    uuids: tuple[str, ...]
    state: HostState


class InFlight:
    """The servers that this scheduler process has placed and that have not claimed yet. Not thread-safe.

    This is an estimate that improves the choice of host; only the claim is authoritative. A single server that does not
    fit is retried without it (see ``SchedulerManager``).
    """

    def __init__(self, packing: bool, monotonic: Callable[[], float] = time.monotonic) -> None:
        self._packing = packing
        self._monotonic = monotonic
        self._sent: dict[int, dict[str, _Sent]] = {}
        self._expected: dict[int, _Expected] = {}

    @property
    def servers(self) -> frozenset[str]:
        return frozenset(uuid for sent in self._sent.values() for uuid in sent)

    def keep_only(self, waiting: Collection[str]) -> None:
        """Forget the servers that are not in ``waiting``, and those that have timed out."""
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
        """Count the server as pending on this host, and on no other.

        ``providers`` are its Placement providers, once chosen. ``of_several`` marks a server of an all-or-nothing
        request for several servers.
        """
        self.forget({spec.instance_uuid})
        if providers:
            self._expected.pop(compute_node_id, None)  # the cached prediction did not use these providers
        sent = _Sent(spec, self._monotonic(), providers, of_several)
        self._sent.setdefault(compute_node_id, {})[spec.instance_uuid] = sent

    def allocated(self, compute_node_id: int) -> Counter[str]:
        """Count the request groups that each provider of a host serves for servers that have not claimed yet."""
        sent = self._sent.get(compute_node_id, {}).values()
        return Counter(provider for one in sent for providers in one.providers.values() for provider in providers)

    def forget(self, uuids: Collection[str]) -> None:
        """Stop counting these servers as pending."""
        self._sent = {
            node: kept
            for node, sent in self._sent.items()
            if (kept := {uuid: one for uuid, one in sent.items() if uuid not in uuids})
        }

    def applied(self, fleet: Fleet, *, where_promised: bool = False) -> Fleet:
        """Return the fleet with the pending servers' resources consumed, or the same fleet if there are none.

        With ``where_promised``, change only the hosts that have a pending server of a request for several servers.
        """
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
