"""Bounds the memory of requests that bring a job's folder. Parsing and storing one takes several times its size."""

from __future__ import annotations

from contextlib import AsyncExitStack
from weakref import WeakValueDictionary

from anyio import Semaphore
from starlette.datastructures import Headers
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from jetbridge.api.middleware.http import BODY_LIMIT, JOB_SUBMISSION

MAX_ARRIVING, MAX_ARRIVING_PER_PROJECT, MAX_HANDLED = 6, 3, 2


class LargeBodies:
    """Lets a few authenticated requests arrive at once, and fewer be handled. The others wait, with their bodies unread.

    A slow sender holds only a place to arrive, and one project at most half of those.
    """

    def __init__(self, app: ASGIApp) -> None:
        self.app = app
        self._arriving, self._handled = Semaphore(MAX_ARRIVING), Semaphore(MAX_HANDLED)
        self._of_project: WeakValueDictionary[str, Semaphore] = WeakValueDictionary()

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if not _may_be_large(scope):
            await self.app(scope, receive, send)
            return
        project = scope["state"]["context"].project
        of_project = self._of_project.setdefault(project, Semaphore(MAX_ARRIVING_PER_PROJECT))
        async with of_project, self._arriving, AsyncExitStack() as handling:

            async def receive_in_turn() -> Message:
                message = await receive()
                if message["type"] == "http.request" and not message.get("more_body"):
                    await handling.enter_async_context(self._handled)
                return message

            await self.app(scope, receive_in_turn, send)


def _may_be_large(scope: Scope) -> bool:
    if scope.get("method") != "POST" or not JOB_SUBMISSION.fullmatch(scope["path"]):
        return False
    headers = Headers(scope=scope)
    return "transfer-encoding" in headers or int(headers.get("content-length", 0)) > BODY_LIMIT
