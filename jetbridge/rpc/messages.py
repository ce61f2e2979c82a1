"""Validates message values and describes messages for tracing, on every transport."""

from __future__ import annotations

import math
from collections.abc import Mapping
from contextlib import AbstractContextManager
from typing import Any

from jetbridge.errors import Invalid, UnknownDestination
from jetbridge.journey.spans import HopSpan, HopTracer
from jetbridge.model.context import RequestContext
from jetbridge.model.events import HopKind
from jetbridge.sentences.message import for_admins, worded

_TRACED_KEYS = ("kind", "reason", "step")


def plain_message(payload: Mapping[str, Any], what: str) -> dict[str, Any]:
    """Return a copy that holds only JSON values, as it would arrive over a network.

    Raises ``Invalid`` with the path of any other value, which another transport would refuse or alter.
    """
    copy = _plain(payload, what)
    assert isinstance(copy, dict)
    return copy


def target_name(topic: str, server: str | None) -> str:
    """Return a destination's name for events, logs and errors, such as ``scheduler`` or ``compute:HOST``."""
    return topic if server is None else f"{topic}:{server}"


def unserved(topic: str, server: str | None) -> UnknownDestination:
    """Return the error for a destination that no service has."""
    if topic == "compute" and server is not None:
        cause = worded("The compute agent of host {host} is not running, or not connected.", host=server)
        fix = for_admins("see `jetbridge status`, and run `jetbridge doctor` on that host", "tell an administrator")
        return UnknownDestination(cause, fix=fix)
    return UnknownDestination(topic=target_name(topic, server))


def log_fields(context: RequestContext, message: Mapping[str, Any]) -> dict[str, Any]:
    """Return the ``extra`` that adds the request id and server to a log line."""
    return {"request_id": context.request_id, "server": _servers(message)[0]}


def sent(
    hops: HopTracer,
    kind: HopKind,
    context: RequestContext,
    target: str,
    method: str,
    message: Mapping[str, Any],
    source: str,
) -> AbstractContextManager[HopSpan]:
    """Return the span that wraps the sending of a message."""
    uuids = _servers(message)
    attributes = {key: str(message[key]) for key in _TRACED_KEYS if key in message}
    if len(uuids) > 1:
        attributes["servers"] = str(len(uuids))
    return hops.span(
        kind, source, target, method, request_id=context.request_id, server=uuids[0], attributes=attributes
    )


def _servers(message: Mapping[str, Any]) -> list[Any]:
    return message.get("server_uuids") or [message.get("server_uuid")]


def _plain(value: Any, where: str) -> Any:
    if value is None or value is True or value is False:
        return value
    if isinstance(value, str):
        return str.__str__(value)  # an enum member arrives as its value
    if isinstance(value, int):
        return int(value)
    if isinstance(value, float) and math.isfinite(value):
        return float(value)
    if isinstance(value, list):
        return [_plain(item, where) for item in value]
    if isinstance(value, Mapping):
        for key in value:
            if not isinstance(key, str):
                raise Invalid(reason=f"{where}: key {key!r} is not text")
        return {str.__str__(key): _plain(item, f"{where}[{key}]") for key, item in value.items()}
    raise Invalid(reason=f"{where}: {value!r} of type {type(value).__name__} is not a JSON value")
