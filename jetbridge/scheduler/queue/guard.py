"""Tells host selection which hosts it must skip, because they are promised to waiting requests or reservations.

Pure. ``jetbridge.queueing`` defines the terms, such as shape, holder and promise.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Collection, Mapping, Sequence

from jetbridge.model.host_state import HostState
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.waiting import PREEMPTIBLE_KEY
from jetbridge.queueing import policy
from jetbridge.queueing.decisions import Admission, Cause
from jetbridge.queueing.state import Request, State
from jetbridge.reasons import Reason
from jetbridge.scheduler.queue.shapes import lacks_a_class
from jetbridge.scheduler.queue.view import QueueView, RequestKind

QUEUED = Reason(
    "promised.queue",
    "its free resources are promised to requests in the queue",
    hint="a request that does not wait comes after all that do",
)
RESERVED = Reason(
    "promised.reservation",
    "its free resources are promised to a reservation that is active, or begins before the server would end",
    hint=f"reserve devices, or use a flavor with {PREEMPTIBLE_KEY}. A duration (--for) helps only before the reservation",
)
STAYING = Reason("promised.home", "the server's own host is free sooner than a copy of its disks would end")
APART = Reason("promised.group", "it has no room for the other new servers of the affinity group")
ADMITTED = Reason("promised.request", "its free resources are promised to a request that is starting")
ELSEWHERE = Reason("promised.elsewhere", "the queue or a reservation has promised the server another host")

_REASONS = {Cause.RESERVED: RESERVED, Cause.STAYING: STAYING, Cause.APART: APART}

Placed = Sequence[tuple[RequestSpec, str]]
"""The earlier servers of a request, each with its host."""


class Guard:
    """Applies the queue policy to the servers of one request, in order, on one snapshot.

    ``patience`` is the seconds that the request may wait in the queue. Any request may wait for one hand-over.
    """

    def __init__(self, view: QueueView, specs: Sequence[RequestSpec], patience: float = 0) -> None:
        self._view = view
        self._patience = max(patience, view.state.rules.turnover + 1)
        self._kinds = {spec.instance_uuid: kind for spec, kind in zip(specs, view.asked, strict=True)}
        self._by_flavor = {kind.spec.flavor.flavorid: kind for kind in view.asked}
        promised = {uuid: each.compute_node_id for uuid, each in view.entries.items() if each.compute_node_id}
        hosts = {model.state.compute_node_id: name for name, model in view.models.items()}
        self._states = [view.state]  # before each server
        self._placed: list[str] = []
        self._hosts_with_starts = {hosts.get(node) for uuid, node in promised.items() if uuid not in self._kinds}
        shapes = {each.shape for each in view.state.waiting if each.server not in self._kinds}
        self._hosts_with_waiters = {host for shape in shapes for host in shape.demands}

    def admission(self, spec: RequestSpec, earlier: Placed = ()) -> Admission:
        """Ask the policy, after placing the ``earlier`` servers of the request on their hosts."""
        return policy.admit(self._after(earlier), self._request(spec))

    def refusals(self, spec: RequestSpec, earlier: Placed) -> Mapping[Reason, Collection[str]]:
        """Return the hosts to refuse although they pass the filters. The filters refuse busy hosts without promises."""
        admission, refused = self.admission(spec, earlier), defaultdict(list)
        for host in self._view.models.keys() - admission.hosts:
            if (cause := admission.refused.get(host)) is not None:
                refused[_REASONS.get(cause, QUEUED)].append(host)
            elif host in self._hosts_with_starts:
                refused[ADMITTED].append(host)
            elif admission.reservation is not None or admission.cause is Cause.STAYING:
                refused[ELSEWHERE].append(host)
            elif host in self._hosts_with_waiters:  # the requests that are about to start count as holders
                refused[QUEUED].append(host)
        return refused

    def can_ever_fit(self, spec: RequestSpec) -> bool:
        if lacks_a_class(self._kind(spec).spec, self._view.models.values()):
            return False
        return policy.can_ever_fit(self._states[0], self._request(spec))

    def after_hand_over(self, specs: Sequence[RequestSpec], avoided: Collection[str] = ()) -> list[str]:
        """Return the hosts of the first servers that could start within one hand-over, if any of them needs that wait."""
        return self._after_hand_over(self._states[0], specs, avoided)

    def host_after_hand_over(self, spec: RequestSpec, earlier: Placed, avoided: Collection[str]) -> str | None:
        return next(iter(self._after_hand_over(self._after(earlier), [spec], avoided)), None)

    def _after_hand_over(self, state: State, specs: Sequence[RequestSpec], avoided: Collection[str]) -> list[str]:
        hosts, waits = policy.after_hand_over(state, [self._request(spec) for spec in specs], avoided)
        ends_visit = any(self._view.models[host].visits for host in hosts)
        return hosts if waits or ends_visit else []

    def without_preemptible(self, spec: RequestSpec) -> list[HostState]:
        """Return the hosts that the request could use and that have preemptible servers, as if those had stopped."""
        request, victims = self._request(spec), defaultdict(set)
        for holder in () if request.preemptible else self._view.state.holders:
            if holder.preemptible and holder.host in request.shape.demands:
                victims[holder.host].add(holder.name)
        models = self._view.models
        return [models[host].occupancy.without(frozenset(names), frozenset()).state for host, names in victims.items()]

    def capacity(self, spec: RequestSpec, unpromised: Callable[[str], int]) -> Mapping[str, int]:
        """Count the servers that could start on each host with a promise. ``unpromised`` counts them without it."""
        return policy.capacity(self._states[0], self._request(spec), unpromised)

    def _after(self, earlier: Placed) -> State:
        hosts = [host for _, host in earlier]
        if hosts[: len(self._placed)] != self._placed:
            del self._states[1:], self._placed[:]
        for other, host in earlier[len(self._placed) :]:
            state, request = self._states[-1], self._request(other)
            if host in request.shape.demands:
                reservation = policy.admit(state, request).reservation if state.reservations else None
                state = policy.with_started(state, request, host, reservation)
            self._states.append(state)
            self._placed.append(host)
        return self._states[-1]

    def _kind(self, spec: RequestSpec) -> RequestKind:
        return self._kinds.get(spec.instance_uuid) or self._by_flavor[spec.flavor.flavorid]  # a query copies its specs

    def _request(self, spec: RequestSpec) -> Request:
        return self._view.servers.asked(self._kind(spec), spec)._replace(patience=self._patience)
