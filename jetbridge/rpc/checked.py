"""A bus wrapper that checks the type and version of each payload at both ends, and each reply at the caller."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from functools import cache, partial
from typing import Any, Literal

from pydantic import TypeAdapter, ValidationError

from jetbridge.errors import JetbridgeError, ServiceUnavailable, UnknownDestination
from jetbridge.model.context import RequestContext
from jetbridge.rpc.bus import Bus, Handler, Payload
from jetbridge.rpc.payloads import METHODS, Method

VERSION = "_version"
"""The payload's key for [major, minor]. The first release sent none, which means 1.0."""


@dataclass(frozen=True)
class CheckedBus:
    """Implements ``Bus`` on top of ``transport``."""

    transport: Bus

    def serve(self, topic: str, methods: Mapping[str, Handler], *, server: str | None = None) -> None:
        checked = {name: partial(_receive, topic, name, handler) for name, handler in methods.items()}
        self.transport.serve(topic, checked, server=server)

    def withdraw(self, topic: str, *, server: str | None = None) -> None:
        self.transport.withdraw(topic, server=server)

    def cast(self, context: RequestContext, topic: str, method: str, payload: Payload, **routing: Any) -> None:
        self.transport.cast(context, topic, method, _versioned(topic, method, payload), **routing)

    def call(self, context: RequestContext, topic: str, method: str, payload: Payload, **routing: Any) -> Payload:
        reply = self.transport.call(context, topic, method, _versioned(topic, method, payload), **routing)
        _check(reply, _method(topic, method).reply, f"reply from {topic}.{method}", extra="ignore")
        return reply

    def stop(self) -> None:
        self.transport.stop()


def _method(topic: str, name: str) -> Method:
    if name not in METHODS.get(topic, {}):
        raise UnknownDestination(f"The RPC method {topic}.{name} is not declared in jetbridge/rpc/payloads.py")
    return METHODS[topic][name]


def _versioned(topic: str, name: str, payload: Payload) -> Payload:
    _validate(topic, name, payload)
    return {**payload, VERSION: list(_method(topic, name).version)}


def _receive(topic: str, name: str, handler: Handler, context: RequestContext, message: Payload) -> Payload | None:
    payload = dict(message)
    major, minor = payload.pop(VERSION, (1, 0))
    own_major, own_minor = _method(topic, name).version
    if major != own_major or minor > own_minor:
        raise ServiceUnavailable(
            reason=f"The {topic} service supports {name} {own_major}.{own_minor}, but received {major}.{minor}."
            " Run the same Jetbridge release on all hosts."
        )
    _validate(topic, name, payload)
    return handler(context, payload)


def _validate(topic: str, name: str, payload: Payload) -> None:
    _check(payload, _method(topic, name).payload, f"payload for {topic}.{name}", extra="forbid")


def _check(message: Payload, declared: type, label: str, extra: Literal["forbid", "ignore"]) -> None:
    try:
        _adapter(declared).validate_python(dict(message), strict=True, extra=extra)
    except ValidationError as error:
        problems = "; ".join(f"{'.'.join(map(str, each['loc']))}: {each['msg']}" for each in error.errors())
        raise JetbridgeError(f"Malformed {label}: {problems}") from None


@cache
def _adapter(declared: type) -> TypeAdapter[Any]:
    return TypeAdapter(declared)
