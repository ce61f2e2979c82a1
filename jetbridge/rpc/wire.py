"""Encodes RPC messages as JSON, with their context, deadline and error codes."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from functools import cache
from typing import Any

from jetbridge.errors import Invalid, JetbridgeError
from jetbridge.model.context import RequestContext
from jetbridge.rpc.messages import plain_message
from jetbridge.sentences import Sentence
from jetbridge.sentences.message import Message, form_of, from_form


@dataclass(frozen=True)
class Envelope:
    """An RPC message.

    ``deadline`` is when the caller stops waiting, in seconds since the epoch, or None. Like heartbeats, it needs
    synchronised clocks. ``trace`` is a W3C traceparent, and after a space any tracestate
    (https://www.w3.org/TR/trace-context/).
    """

    context: RequestContext
    method: str
    payload: Mapping[str, Any]
    deadline: float | None = None
    trace: str | None = None

    def to_message(self) -> dict[str, Any]:
        """Return the message body. The context is sent separately."""
        arguments = {"payload": dict(self.payload), "deadline": self.deadline, "trace": self.trace}
        return {"method": self.method, "args": arguments}

    @classmethod
    def received(cls, context: Mapping[str, Any], message: Mapping[str, Any]) -> Envelope:
        """Parse a message. Raises ``KeyError`` or ``TypeError`` if it is not in Jetbridge's format."""
        arguments = message["args"]
        return cls(
            context=RequestContext.from_message(dict(context)),
            method=str(message["method"]),
            payload=dict(arguments["payload"]),
            deadline=arguments["deadline"],
            trace=arguments.get("trace"),
        )


def encode_reply(payload: Mapping[str, Any]) -> dict[str, Any]:
    return {"answer": dict(payload)}


def encode_error(error: JetbridgeError) -> dict[str, Any]:
    encoded: dict[str, Any] = {"code": error.code, "message": error.message, "facts": _plain_facts(error.facts)}
    if forms := {name: fact.form for name, fact in error.facts.items() if isinstance(fact, Message)}:
        encoded["forms"] = forms
    encoded |= {"cause": form_of(error.cause), "fix": form_of(error.fix)}
    if error.sentence is not None:
        encoded["sentence"] = {"code": error.sentence.code, "fields": dict(error.sentence.fields)}
    return {"error": encoded}


def decode_reply(reply: Any) -> dict[str, Any]:
    """Return a reply's payload, or raise the handler's error with its original class."""
    if not isinstance(reply, Mapping) or ("answer" not in reply and "error" not in reply):
        raise JetbridgeError(f"Not an answer of Jetbridge: {reply!r}")
    if "error" in reply:
        raise decode_error(reply["error"])
    return dict(reply["answer"])


def decode_error(encoded: Mapping[str, Any]) -> JetbridgeError:
    """Rebuild an error. A code that this version does not know becomes a plain ``JetbridgeError``."""
    error_class = _error_classes().get(str(encoded["code"]), JetbridgeError)
    facts = {**encoded["facts"], **{name: from_form(form) for name, form in encoded.get("forms", {}).items()}}
    cause = encoded.get("cause", encoded["message"])
    fix = encoded.get("fix", "")
    error = error_class.arrived(from_form(cause), from_form(fix), facts)
    if sentence := encoded.get("sentence"):
        error.sentence = Sentence(sentence["code"], sentence["fields"])
    return error


def _plain_facts(facts: Mapping[str, Any]) -> dict[str, Any]:
    """Convert an error's ``facts``, the values in its message template, to JSON values."""
    plain = {}
    for name, value in facts.items():
        try:
            plain.update(plain_message({name: value}, "facts"))
        except Invalid:
            plain[name] = str(value)
    return plain


@cache
def _error_classes() -> Mapping[str, type[JetbridgeError]]:
    return {
        known.__name__: known
        for known in _with_subclasses(JetbridgeError)
        if known.__module__ == JetbridgeError.__module__
    }


def _with_subclasses(parent: type[JetbridgeError]) -> Iterator[type[JetbridgeError]]:
    yield parent
    for child in parent.__subclasses__():
        yield from _with_subclasses(child)
