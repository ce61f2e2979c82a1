"""Tells host selection which hosts it must skip, because they are promised to waiting requests or reservations.

Pure. ``jetbridge.queueing`` defines the terms, such as shape, holder and promise.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace

from jetbridge.model.capacity import capacity_refusals
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.time_limit import LIMIT_KEY
from jetbridge.model.waiting import PREEMPTIBLE_KEY, WAIT_KEY
from jetbridge.queueing import policy
from jetbridge.queueing.decisions import Admission, Cause
from jetbridge.queueing.state import Request
from jetbridge.reasons import Reason
from jetbridge.scheduler.queue.hosts import state_without_servers
from jetbridge.scheduler.queue.reader import QueueView

QUEUED = Reason(
    "promised.queue",
    "its free resources are promised to requests in the queue",
    hint=f"to take a turn, use a flavor with {WAIT_KEY}",
)
RESERVED = Reason(
    "promised.reservation",
    "its free resources are promised to a reservation that begins before the server would end",
    hint=f"use a flavor with a shorter {LIMIT_KEY} or with {PREEMPTIBLE_KEY}, or reserve devices",
)
ADMITTED = Reason("promised.request", "its free resources are promised to a request that is starting")
ELSEWHERE = Reason("promised.elsewhere", "the queue or a reservation has promised the server another host")


class Guard:
    """Applies the queue policy to the servers of one request, in order, on one snapshot."""

    def __init__(self, view: QueueView, specs: Sequence[RequestSpec]) -> None:
        self._view = view
        self._kinds = {spec.instance_uuid: kind for spec, kind in zip(specs, view.asked, strict=True)}
        self._by_flavor = {kind.spec.flavor.flavorid: kind for kind in view.asked}
        promised = {uuid: each.compute_node_id for uuid, each in view.entries.items() if each.compute_node_id}
        hosts = {model.state.compute_node_id: name for name, model in view.models.items()}
        self._states = [view.state]  # before each server
        self._in_reservation = {each.server for each in view.state.holders if each.reservation}
        self._placed: list[str] = []
        self._hosts_with_starts = {hosts.get(node) for uuid, node in promised.items() if uuid not in self._kinds}
        shapes = {each.shape for each in view.state.waiting if each.server not in self._kinds}
        self._hosts_with_waiters = {host for shape in shapes for host in shape.demands}

    def admission(self, spec: RequestSpec, earlier: Sequence[tuple[RequestSpec, str]] = ()) -> Admission:
        """Ask the policy, after placing the ``earlier`` servers of the request on their hosts."""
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
        return policy.admit(self._states[-1], self._request(spec))

    def refusals(
        self, spec: RequestSpec, earlier: Sequence[tuple[RequestSpec, str]]
    ) -> Mapping[Reason, Collection[str]]:
        """Return the hosts to refuse although they pass the filters. The filters refuse busy hosts without promises."""
        admission, refused = self.admission(spec, earlier), defaultdict(list)
        for host in self._view.models.keys() - admission.hosts:
            if (cause := admission.refused.get(host)) is not None:
                refused[RESERVED if cause is Cause.RESERVED else QUEUED].append(host)
            elif host in self._hosts_with_starts:
                refused[ADMITTED].append(host)
            elif admission.reservation is not None:
                refused[ELSEWHERE].append(host)
            elif (
                host in self._hosts_with_waiters
            ):  # the policy counts the requests that it is about to start as holders
                refused[QUEUED].append(host)
        return refused

    def can_ever_fit(self, spec: RequestSpec) -> bool:
        return policy.can_ever_fit(self._states[0], self._request(spec))

    def fits_by_preempting(self, specs: Sequence[RequestSpec]) -> bool:
        """Return whether preemptible servers are all that keeps the request from starting."""
        state, requests = self._states[0], [self._request(spec) for spec in specs]
        preemptible_hosts = {each.host for each in state.holders if each.preemptible}
        preemptible_hosts.update(
            str(each.host) for each in state.waiting if each.preemptible
        )  # its devices may be in cleaning
        if requests[0].preemptible or not any(self._has_disk(specs[0], host) for host in preemptible_hosts):
            return False
        if len(specs) == 1 and (single_admission := policy.admit(state, requests[0])).hosts:
            return False  # the filters refuse it for another reason
        if len(specs) == 1 and single_admission.cause is Cause.PREEMPTING:
            return True
        staying = [
            each
            for each in state.holders
            if not (each.preemptible or (each.leaving and each.host in preemptible_hosts))
        ]
        state = replace(state, holders=staying)
        for request in requests:
            admission = policy.admit(state, request)
            if not admission.hosts:
                return False
            state = policy.with_started(state, request, min(admission.hosts), admission.reservation)
        return True

    def _has_disk(self, spec: RequestSpec, host: str) -> bool:
        """Return whether the disk fits.

        Preemption frees no disk, and a server that starts again already has its own.
        """
        if (model := self._view.models.get(host)) is None:
            return False
        state = state_without_servers(model, (), spec.instance_uuid)
        return all(each.rule != "disk" for each in capacity_refusals(state, spec.flavor))

    def _request(self, spec: RequestSpec) -> Request:
        kind = self._kinds.get(spec.instance_uuid) or self._by_flavor[spec.flavor.flavorid]  # a query copies its specs
        request, now = kind.request(spec.instance_uuid, self._view.state.now), self._view.state.now
        if request.server in self._view.running and request.server not in self._in_reservation:
            request = request._replace(flavor=None)
        timer = self._view.timers.get(spec.instance_uuid)  # a move does not restart the time limit
        deadline = timer.deadline(spec.flavor) if timer else None
        return request if deadline is None else request._replace(seconds=max(int((deadline - now).total_seconds()), 1))
