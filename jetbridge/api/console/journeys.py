"""Loads one request's spans and the database records that explain them.

A journey is the trace of one request, and a hop is one of its spans.
"""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from jetbridge.api.console.journey_checks import checks
from jetbridge.api.console.journey_hops import Facts, cause_of, describe, device_models, is_undo, request_forms
from jetbridge.api.jetbridge.journeys import journey_view
from jetbridge.api.services import ApiServices
from jetbridge.db import actions, activity, compute_nodes, faults, holdings, request_specs, spans, verdicts
from jetbridge.db.activity import ServerRequest
from jetbridge.db.connection import Connection
from jetbridge.errors import NotFound
from jetbridge.journey.tree import steps
from jetbridge.model.server import Server
from jetbridge.views.console_journeys import ExplainedJourney, HopView, ServerRequestView


def request_view(request: ServerRequest) -> ServerRequestView:
    return {
        "request_id": request.request_id,
        "action": request.action,
        "server": request.server,
        "server_name": request.server_name,
        "started_at": request.started_at.isoformat(),
        "finished_at": request.finished_at.isoformat() if request.finished_at else None,
        "outcome": request.outcome,
    }


def journey(services: ApiServices, server: Server, request_id: str | None) -> ExplainedJourney:
    """Return the hops of a request, by default of the one that created the server. Raises ``NotFound``."""
    request_id = request_id or server.request_id or ""
    services.flush_spans()
    with services.database.read() as conn:
        history = activity.requests(conn, server=server.uuid)
        request = next((each for each in history if each.request_id == request_id), None)
        if request is None:
            raise NotFound(noun="Request", key=request_id)
        trace = steps(spans.of_requests(conn, [request_id]), server.uuid)
        facts = _facts(conn, server, request, history[: history.index(request)])
        reason = _reason(conn, request) if request.outcome == activity.FAILED else None
    span_views = journey_view(request_id, trace)["spans"] if trace else []
    cause = cause_of(trace) if request.outcome == activity.FAILED else None
    failed_before = False
    hops: list[HopView] = []
    for index, (span_view, step) in enumerate(zip(span_views, trace, strict=True)):
        title, text = describe(step.span)
        hops.append(
            {
                **span_view,
                "title": title,
                "text": text,
                "carried": request_forms(step.span, facts),
                "checks": checks(step.span, facts),
                "undo": (failed_before or cause is not None) and is_undo(step.span, request.action, failed_before),
            }
        )
        failed_before = failed_before or step.span.error is not None or index == cause
    view: ExplainedJourney = {**request_view(request), "models": device_models(facts), "hops": hops, "failure": None}
    if request.outcome == activity.FAILED:
        released = [each for each in facts.devices if _during(each.ended_at, request)]
        view["failure"] = {
            "hop": cause,
            "reason": (cause is not None and trace[cause].span.error) or reason,
            "undone": [
                *(hop["title"] for hop in hops if hop["undo"]),
                *(f"Free {each.model} {each.address} on {each.host}" for each in released),
            ],
        }
    return view


def _facts(conn: Connection, server: Server, request: ServerRequest, later: Sequence[ServerRequest]) -> Facts:
    # The stored spec is that of the last change of flavor that took effect.
    changes_flavor = ("resize", "revertResize", "changeFlavor")
    resized_later = any(
        each.action in changes_flavor and each.outcome in (activity.RUNNING, activity.SUCCEEDED) for each in later
    )
    resize_not_applied = request.action == "resize" and request.outcome != activity.SUCCEEDED
    return Facts(
        server=server,
        spec=None
        if resized_later or resize_not_applied
        else request_specs.get_many(conn, [server.uuid]).get(server.uuid),
        devices=[
            each
            for each in holdings.of_server(conn, server.uuid)
            if each.started_at <= (request.finished_at or datetime.max)
            and (each.ended_at or datetime.max) >= request.started_at
        ],
        verdicts=[each for each in verdicts.of_server(conn, server.uuid) if each.request_id == request.request_id],
        node=next(iter(compute_nodes.listing(conn, [server.compute_node_id or 0])), None),
        request_id=request.request_id,
    )


def _during(moment: datetime | None, request: ServerRequest) -> bool:
    return moment is not None and request.started_at <= moment <= (request.finished_at or datetime.max)


def _reason(conn: Connection, request: ServerRequest) -> str:
    _, events = actions.get(conn, request.server, request.request_id)
    details = next((event.details for event in reversed(events) if event.details), None)
    fault = faults.latest(conn, [request.server]).get(request.server)
    return details or (fault and (fault.details or fault.message)) or "The request has failed."
