"""Declares what a route under /jetbridge/v1 returns."""

from __future__ import annotations

from typing import Any


def returns(view: object, status: int = 200) -> dict[str, Any]:
    """Return the arguments of a route whose result is this type of ``jetbridge.views``.

    OpenAPI publishes the type. It is no ``response_model``, with which FastAPI would validate every response and
    silently drop undeclared fields.
    """
    return {"status_code": status, "response_model": None, "responses": {status: {"model": view}}}
