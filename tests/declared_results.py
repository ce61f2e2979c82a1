"""Compares each successful response with its route's declaration, whichever client asked.

A conftest.py turns this on by importing both fixtures.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from functools import cache
from typing import Any

import pytest
from fastapi import FastAPI
from pydantic import TypeAdapter, ValidationError
from starlette.datastructures import Headers
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from jetbridge.api import app as application
from jetbridge.api.results import Result, results_of
from jetbridge.errors import JetbridgeError

Report = Callable[[str], None]


@cache
def _adapter(view: Any) -> TypeAdapter[Any]:
    return TypeAdapter(view)


def _differences(result: Result | None, start: Message, body: bytes) -> Iterator[str]:
    media_type = Headers(raw=start["headers"]).get("content-type", "").partition(";")[0]
    if result is None:
        yield f"status {start['status']} is not declared"
    elif result.media_type is None:
        if body:
            yield f"the body is not empty: {body[:80]!r}"
    elif media_type != result.media_type:
        yield f"the body is {media_type}, not {result.media_type}"
    elif result.view is not None:
        try:
            _adapter(result.view).validate_json(body, strict=True, extra="forbid")
        except ValidationError as error:
            for each in error.errors():
                field = ".".join("[]" if isinstance(part, int) else part for part in each["loc"]).replace(".[]", "[]")
                yield f"{error.title}: {field}: {each['msg']} (got {each['input']!r:.80})"


class ResultCheck:
    """ASGI middleware. It holds back a response's start until it has checked the first part of the body."""

    def __init__(self, app: ASGIApp, report: Report) -> None:
        self.app = app
        self.report = report

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        held: Message | None = None

        def check(start: Message, body: bytes) -> None:
            for difference in _differences(results_of(scope["route"]).get(start["status"]), start, body):
                self.report(f"{scope['method']} {scope['route'].path}: {difference}")

        async def checking(message: Message) -> None:
            nonlocal held
            if held is not None:
                start, held = held, None
                check(start, message.get("body", b""))
                await send(start)
            elif message["type"] == "http.response.start" and message["status"] < 300:
                results = results_of(scope.get("route")).values()
                if any(each.media_type and each.view is None for each in results):
                    check(message, b"")  # a stream's first data can take long, or never come
                elif results:
                    held = message
                    return
            await send(message)

        await self.app(scope, receive, checking if scope.get("path", "").startswith("/jetbridge/v1") else send)


def check_responses(report: Report) -> None:
    """Add the check to each application that is created from now on."""
    create = application._application

    def with_check() -> FastAPI:
        app = create()
        app.add_middleware(ResultCheck, report=report)
        return app

    application._application = with_check


def respond_with_error(difference: str) -> None:
    """Report from another process than the test's."""
    raise JetbridgeError(f"The response differs from its declaration: {difference}")


@cache
def _collected() -> list[str]:
    """Start to collect the differences. An error response could be taken for a refusal that the test expects."""
    differences: list[str] = []
    check_responses(differences.append)
    return differences


@pytest.fixture(scope="session", autouse=True)
def undeclared_results() -> list[str]:
    return _collected()  # each conftest.py has its own copy of this fixture


@pytest.fixture(autouse=True)
def fail_on_undeclared_results(undeclared_results: list[str]) -> Iterator[None]:
    yield
    found, undeclared_results[:] = sorted(set(undeclared_results)), []
    if found:
        pytest.fail("\n".join(["Responses differ from their declarations:", *found[:40]]), pytrace=False)
