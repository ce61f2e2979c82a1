"""The web console's explanation of a journey, which is the trace of one request. A hop is one of its spans."""

from typing_extensions import TypedDict

from jetbridge.views.journeys import SpanView
from jetbridge.views.states import RequestOutcome


class ServerRequestView(TypedDict):
    """A request that changed a server. Its times are in UTC, without a zone."""

    request_id: str
    action: str
    server: str
    server_name: str
    started_at: str
    finished_at: str | None
    outcome: RequestOutcome


class ServerRequestList(TypedDict):
    requests: list[ServerRequestView]
    more: bool
    """Whether another page follows."""


class DeviceRequestForm(TypedDict):
    form: str
    """One of alias, request, pool, device and xml."""
    value: str


class HopCheck(TypedDict):
    """A command with which an operator verifies a hop."""

    shows: str
    command: str
    expect: str
    """Text that the command's output contains. Empty if there is no fixed text."""


class HopView(SpanView):
    title: str
    text: str
    carried: list[DeviceRequestForm]
    """The representations of the device request in this hop."""
    checks: list[HopCheck]
    undo: bool
    """Whether the hop rolls back an earlier one."""


class JourneyFailure(TypedDict):
    hop: int | None
    """The index of the hop that caused it."""
    reason: str | None
    undone: list[str]


class ExplainedJourney(ServerRequestView):
    models: list[str]
    """The request's device assignment methods, such as vGPU."""
    hops: list[HopView]
    failure: JourneyFailure | None
