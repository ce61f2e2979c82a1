"""Declares what a route under /jetbridge/v1 returns, as in ``@router.get(PATH, **returns(ServerList))``.

FastAPI never sees the view. As a ``response_model``, it would validate every response and silently drop undeclared
fields. As a ``model`` in ``responses``, it would be compiled at every start. Only /openapi.json and the tests read it.
"""

from __future__ import annotations

from typing import Any

from starlette.responses import Response

JSON = "application/json"


class Result(dict[str, Any]):
    """An entry of a route's ``responses``. Only JSON has a ``view``, and an empty body has no ``media_type``."""

    def __init__(self, media_type: str | None = None, view: Any = None) -> None:
        super().__init__({"content": {media_type: {}}} if media_type else {})
        self.media_type = media_type
        self.view = view


def returns(view: object, status: int = 200, *, or_nothing: bool = False) -> dict[str, Any]:
    """Declare JSON of this type of ``jetbridge.views``. With ``or_nothing``, the handler may also return a 204."""
    responses = {status: Result(JSON, view)}
    if or_nothing:
        responses[204] = Result()
    # With Any, pydantic writes the JSON. With None, FastAPI would first copy the result in Python, which is far slower.
    return {"status_code": status, "response_model": Any, "responses": responses}


def returns_file(media_type: str) -> dict[str, Any]:
    """Declare a file or stream. The handler returns its own ``Response``."""
    return {"response_model": None, "response_class": Response, "responses": {200: Result(media_type)}}


def returns_nothing(status: int = 204) -> dict[str, Any]:
    """Declare an empty body."""
    return {"status_code": status, "response_model": None, "response_class": Response, "responses": {status: Result()}}


def results_of(route: object) -> dict[int, Result]:
    """Return a route's declared results by status."""
    responses = getattr(route, "responses", {})
    return {status: each for status, each in responses.items() if isinstance(each, Result)}
