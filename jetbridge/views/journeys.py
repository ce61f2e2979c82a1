"""The traces of a server's requests."""

from typing_extensions import TypedDict

SpanView = TypedDict(
    "SpanView",
    {
        "depth": int,
        "seam": str,  # the kind of call
        "from": str,
        "to": str,
        "what": str,  # the operation's name
        "server": str | None,
        "at": float,  # seconds since the request began
        "seconds": float,
        "essentials": dict[str, str],  # the attributes
        "error": str | None,
        "trace_id": str,
        "span_id": str,
        "parent_id": str | None,
    },
)


class JourneyView(TypedDict):
    """The trace of one request."""

    request_id: str
    started_at: str
    seconds: float
    spans: list[SpanView]


class ServerJourneys(TypedDict):
    server: str
    name: str
    requests: list[JourneyView]
