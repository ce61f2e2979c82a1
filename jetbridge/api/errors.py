"""Maps exceptions to each API's error format.

Details of unexpected errors go to the log only.
"""

from __future__ import annotations

import logging

from fastapi import FastAPI, Request
from fastapi.exceptions import RequestValidationError
from starlette.exceptions import HTTPException
from starlette.responses import JSONResponse
from starlette.routing import Match

from jetbridge.api.faults import fault, retry_after
from jetbridge.api.validation import describe_validation
from jetbridge.errors import (
    ComputeResourcesUnavailable,
    Conflict,
    Forbidden,
    JetbridgeError,
    LimitReached,
    NoValidHost,
    ProjectShareUsed,
    Promised,
    ServiceUnavailable,
)
from jetbridge.sentences import Sentence

logger = logging.getLogger(__name__)

_SENTENCES = (
    (Promised, "busy.promised"),
    ((ComputeResourcesUnavailable, NoValidHost), "busy.other"),
    (ServiceUnavailable, "unavailable.service"),
    ((Conflict, Forbidden), "refused.other"),
)


def from_error(path: str, error: JetbridgeError) -> JSONResponse:
    if error.http_status >= 500:
        # A 503 means that a dependency is unavailable. Its message says so, and a traceback would add nothing.
        unexpected = error if error.http_status == 500 else None
        logger.error("%s while serving %s: %s", error.code, path, error.message, exc_info=unexpected)
    headers, sentence = retry_after(error), sentence_of(error)
    return fault(path, error.http_status, error.message, code=error.code, headers=headers, sentence=sentence)


def sentence_of(error: JetbridgeError) -> Sentence | None:
    """Return the sentence of a refusal. Bad input, an unknown name and an internal error have only their message."""
    if error.sentence is not None:
        return error.sentence
    if isinstance(error, LimitReached):
        return Sentence.of("quota.objects", objects=error.facts.get("objects"), limit=error.facts.get("limit"))
    if isinstance(error, ProjectShareUsed):
        return Sentence.of("quota.share", objects=error.facts.get("objects"))
    return next((Sentence.of(code) for classes, code in _SENTENCES if isinstance(error, classes)), None)


def install(app: FastAPI) -> None:
    """Register the handlers that turn exceptions into responses.

    They never block, and are async because Starlette would run sync ones in a worker thread.
    """

    @app.exception_handler(JetbridgeError)
    async def jetbridge_error(request: Request, error: JetbridgeError) -> JSONResponse:
        return from_error(request.url.path, error)

    @app.exception_handler(HTTPException)
    async def http_error(request: Request, error: HTTPException) -> JSONResponse:
        message = str(error.detail)
        if error.status_code == 404 and message == "Not Found":
            message = f"The resource {request.url.path} could not be found."
        elif error.status_code == 405:
            allowed = ", ".join(_methods(request))
            message = f"Method {request.method} is not allowed for {request.url.path}: use {allowed}."
            return fault(request.url.path, 405, message, headers={"Allow": allowed})
        elif error.status_code == 400 and "parsing the body" in message:
            message = "The request body could not be read as JSON: send an object, UTF-8 encoded and not deeply nested."
        return fault(request.url.path, error.status_code, message, headers=error.headers)

    @app.exception_handler(RequestValidationError)
    async def invalid_request(request: Request, error: RequestValidationError) -> JSONResponse:
        return fault(request.url.path, 400, describe_validation(error.errors(), request, error.body), code="Invalid")


def _methods(request: Request) -> list[str]:
    """Return the methods that the request's path allows. Each method has its own route."""
    return [
        method
        for method in ("DELETE", "GET", "HEAD", "PATCH", "POST", "PUT")
        if any(route.matches({**request.scope, "method": method})[0] is Match.FULL for route in request.app.routes)
    ]
