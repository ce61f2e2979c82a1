"""Builds each API's error responses.

It avoids FastAPI, so the embedded Placement's process starts faster.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from http import HTTPStatus
from typing import Any

from starlette.responses import JSONResponse

from jetbridge.errors import JetbridgeError, TooManyLogins
from jetbridge.sentences import Sentence

COMPUTE_NAMES = {
    400: "badRequest",
    401: "unauthorized",
    403: "forbidden",
    404: "itemNotFound",
    405: "badMethod",
    409: "conflictingRequest",
    413: "overLimit",
    415: "badMediaType",
    429: "overLimit",
    501: "notImplemented",
    503: "serviceUnavailable",
}


def _phrase(status: int) -> str:
    try:
        return HTTPStatus(status).phrase
    except ValueError:
        return "Error"


def _compute(status: int, code: str, message: str) -> dict[str, Any]:
    return {COMPUTE_NAMES.get(status, "computeFault"): {"code": status, "message": message}}


def _identity(status: int, code: str, message: str) -> dict[str, Any]:
    return {"error": {"code": status, "title": _phrase(status), "message": message}}


def _network(status: int, code: str, message: str) -> dict[str, Any]:
    return {"NeutronError": {"type": code, "message": message, "detail": ""}}


def _image(status: int, code: str, message: str) -> dict[str, Any]:
    return {"code": f"{status} {_phrase(status)}", "title": _phrase(status), "message": message}


def _accelerator(status: int, code: str, message: str) -> dict[str, Any]:
    return {"error_message": {"debuginfo": None, "faultcode": code, "faultstring": message}}


def _plain(status: int, code: str, message: str) -> dict[str, Any]:
    return {"error": {"code": code, "status": status, "message": message}}


SHAPES: Mapping[str, Callable[[int, str, str], dict[str, Any]]] = {
    "/compute": _compute,
    "/volume": _compute,
    "/identity": _identity,
    "/network": _network,
    "/image": _image,
    "/accelerator": _accelerator,
}
_SENTENCE_FIELDS = {
    "/jetbridge": "sentence",
    **dict.fromkeys(("/compute", "/volume", "/network", "/image"), "jetbridge:sentence"),
}


def fault(
    path: str,
    status: int,
    message: str,
    *,
    code: str | None = None,
    headers: Mapping[str, str] | None = None,
    sentence: Sentence | None = None,
) -> JSONResponse:
    """Build an error response in the format of the API that serves ``path``.

    ``code`` names the kind of error, in a header and in the formats that have a field for it. The ``sentence`` stands beside the message.
    """
    prefix = "/" + path.lstrip("/").partition("/")[0]
    body = SHAPES.get(prefix, _plain)(status, code or COMPUTE_NAMES.get(status, "error"), printable(message))
    if sentence is not None and prefix in _SENTENCE_FIELDS:
        beside_message = body if "message" in body else next(iter(body.values()))
        beside_message[_SENTENCE_FIELDS[prefix]] = sentence.view()
    named = {"Jetbridge-Error-Code": code} if code else {}
    return JSONResponse(body, status_code=status, headers={**(headers or {}), **named})


def retry_after(error: JetbridgeError) -> dict[str, str]:
    """Return the Retry-After header of an error that has one."""
    return {"Retry-After": str(error.facts["seconds"])} if isinstance(error, TooManyLogins) else {}


def printable(text: str) -> str:
    """Escape lone surrogates, so that the text can be encoded."""
    return text.encode("utf-8", "backslashreplace").decode("utf-8")
