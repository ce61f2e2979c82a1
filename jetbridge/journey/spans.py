"""Creates a span and an event whenever a request crosses a service boundary.

OpenTelemetry's context carries the parent span within a thread. Messages carry it as a W3C traceparent. Nothing is
recorded unless a tracer is configured.

A hop is one such call, and ``what`` is its operation name. In an event, ``seam`` is the kind of call and ``essentials``
holds its attributes.
"""

from __future__ import annotations

import logging
import time
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, field
from types import TracebackType

from opentelemetry import context as otel_context
from opentelemetry import trace
from opentelemetry.trace import NoOpTracer, Span, SpanKind, Status, StatusCode, Tracer
from opentelemetry.trace.propagation.tracecontext import TraceContextTextMapPropagator

from jetbridge.errors import JetbridgeError, WaitsForDevices
from jetbridge.journey import attributes as span_attributes
from jetbridge.model.events import EventSink, HopEvent, HopKind, no_events

logger = logging.getLogger(__name__)

CLIENT = "client"
"""The source name of requests from API clients."""


_HEADERS = ("traceparent", "tracestate")
_PROPAGATOR = TraceContextTextMapPropagator()


class HopSpan:
    """A context manager for the span of one call across a service boundary.

    Spans started inside it become its children. An exception is recorded and propagates. ``what``, ``server`` and
    ``attributes`` can be changed until it ends.
    """

    span: Span

    def __init__(
        self,
        hops: HopTracer,
        kind: HopKind,
        source: str,
        target: str,
        what: str,
        request_id: str | None,
        server: str | None,
        attributes: Mapping[str, str],
    ) -> None:
        self.what = what
        self.server = server
        self.attributes = dict(attributes)
        self._hops = hops
        self._kind = kind
        self._source = source
        self._target = target
        self._request_id = request_id
        self._error: str | None = None
        self._ended = False

    def __enter__(self) -> HopSpan:
        self._start_time = self._hops.clock()
        self._started = time.monotonic()
        span_kind = _span_kind(self._kind, self._source)
        self.span = self._hops.tracer.start_span(
            self.what, kind=span_kind, start_time=span_attributes.nanoseconds(self._start_time)
        )
        self._initial_name = self.what
        self._token = otel_context.attach(trace.set_span_in_context(self.span))
        return self

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, traceback: TracebackType | None
    ) -> None:
        otel_context.detach(self._token)
        if isinstance(error, WaitsForDevices):  # the request goes on
            self.attributes["outcome"] = "queued"
        elif error is not None:
            self.fail(error.code if isinstance(error, JetbridgeError) else type(error).__name__, str(error))
        self.end()

    @property
    def traceparent(self) -> str | None:
        """The W3C traceparent for an outgoing message, and after a space any tracestate. None if it is not recorded."""
        if not self.span.is_recording():
            return None
        carrier: dict[str, str] = {}
        _PROPAGATOR.inject(carrier, trace.set_span_in_context(self.span))
        return " ".join(carrier[name] for name in _HEADERS if name in carrier)

    def fail(self, error: str, message: str = "") -> None:
        """Mark the span as failed. ``error`` is the exception's class name, or another short label."""
        self._error = error
        self.span.set_status(Status(StatusCode.ERROR, f"{error}: {message}" if message else error))

    def end(self) -> None:
        """End the span and emit its event. Later calls do nothing."""
        if self._ended:
            return
        self._ended = True
        seconds = time.monotonic() - self._started
        span = self.span
        if span.is_recording():
            if self.what != self._initial_name:
                span.update_name(self.what)
            span.set_attributes(
                span_attributes.of(
                    self._kind, self._source, self._target, self._request_id, self.server, self.attributes
                )
            )
            span.end(span_attributes.nanoseconds(self._start_time + seconds))
        if self._hops.events is not no_events:
            self._hops.emit(self._event(seconds))

    def _event(self, seconds: float) -> HopEvent:
        return HopEvent(
            seam=self._kind,
            source=self._source,
            target=self._target,
            what=self.what,
            request_id=self._request_id,
            server=self.server,
            at=self._start_time,
            seconds=None if self._kind is HopKind.CAST else seconds,
            essentials=self.attributes if self._error is None else {**self.attributes, "error": self._error},
        )


@dataclass(frozen=True)
class HopTracer:
    """Creates spans with ``tracer``, and passes an event to ``events`` when each ends. ``clock`` returns Unix time."""

    events: EventSink = no_events
    tracer: Tracer = field(default_factory=NoOpTracer)
    clock: Callable[[], float] = time.time

    def span(
        self,
        kind: HopKind,
        source: str,
        target: str,
        what: str,
        *,
        request_id: str | None,
        server: str | None = None,
        attributes: Mapping[str, str] | None = None,
    ) -> HopSpan:
        """Return a context manager to wrap a call to another service."""
        return HopSpan(self, kind, source, target, what, request_id, server, attributes or {})

    @contextmanager
    def continued(self, traceparent: str | None) -> Iterator[None]:
        """Wrap the handling of a message, so that new spans become children of the sender's span."""
        if traceparent is None:
            yield
            return
        carrier = dict(zip(_HEADERS, traceparent.split(" ", 1), strict=False))
        token = otel_context.attach(_PROPAGATOR.extract(carrier))
        try:
            yield
        finally:
            otel_context.detach(token)

    def emit(self, event: HopEvent) -> None:
        """Pass an event to the listener. Its exceptions are only logged."""
        try:
            self.events(event)
        except Exception:
            logger.exception("A listener failed on %s", event)


def _span_kind(kind: HopKind, source: str) -> SpanKind:
    if kind is HopKind.CAST:
        return SpanKind.PRODUCER
    return SpanKind.SERVER if source == CLIENT else SpanKind.CLIENT
