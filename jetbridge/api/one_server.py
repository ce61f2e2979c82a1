"""Requests for one server, past the framework of the routes.

Who waits for a server to come or to go asks for it again and again, so most requests are of this kind; and finding the route and what its
handler wants takes longer than the handler.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping

from anyio import to_thread
from starlette.requests import Request
from starlette.responses import Response
from starlette.routing import Route
from starlette.types import ASGIApp, Receive, Scope, Send

from jetbridge.api.call import Call, compute_call
from jetbridge.api.compute import servers
from jetbridge.api.compute.versions import VERSION_PREFIX

HANDLERS: Mapping[str, Callable[[str, Call], Response]] = {"GET": servers.show, "DELETE": servers.delete}
PATH = re.compile(rf"{re.escape(VERSION_PREFIX)}/servers/([0-9a-f]{{8}}(?:-[0-9a-f]{{4}}){{3}}-[0-9a-f]{{12}})")


class OneServer:
    """ASGI middleware, the innermost. These handlers have routes too, which answer the same: by them they are in the API's description, and
    find servers by whatever else is no UUID."""

    def __init__(self, app: ASGIApp) -> None:
        self.app = app
        self.route = Route(f"{VERSION_PREFIX}/servers/{{server_id}}", self, methods=list(HANDLERS))

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        handler = HANDLERS.get(scope["method"]) if scope["type"] == "http" else None
        named = None if handler is None else PATH.fullmatch(scope["path"])
        if handler is None or named is None:
            await self.app(scope, receive, send)
            return
        scope["route"] = self.route  # by which the frame names the request
        call = await compute_call(Request(scope, receive))
        answer = await to_thread.run_sync(handler, named[1], call)
        await answer(scope, receive, send)
