"""Lets the browser save an export or the client as a normal download, which shows progress and needs no memory.

A download cannot send the token's header, and a token in a URL would reach logs and the history. So the console posts
the token in a form, and this module turns that request into the API's ``GET``, with its usual authentication.
"""

from __future__ import annotations

import re
from urllib.parse import parse_qsl

from starlette.requests import Request
from starlette.responses import PlainTextResponse
from starlette.types import ASGIApp, Receive, Scope, Send

PATH = "/ui/download"
MAX_FORM_BYTES = 8192
_FILE = re.compile(
    r"/jetbridge/v1/(servers/[0-9a-f-]{36}/exports/[0-9]{1,10}/file|console/client/wheel|client/installer)"
)
_TOKEN = re.compile(r"[!-~]*")


async def forward(app: ASGIApp, scope: Scope, receive: Receive, send: Send) -> None:
    fields = await _form(Request(scope, receive))
    path, token = fields.get("path", ""), fields.get("token", "")
    if not (_FILE.fullmatch(path) and _TOKEN.fullmatch(token)):
        refusal = f"Post a form of at most {MAX_FORM_BYTES} bytes with a token and the path of an export's file."
        await PlainTextResponse(refusal, 400)(scope, receive, send)
        return
    headers = [each for each in scope["headers"] if each[0] == b"host"]
    headers += [(b"x-auth-token", token.encode())] if token else []
    await app({**scope, "method": "GET", "path": path, "raw_path": path.encode(), "headers": headers}, receive, send)


async def _form(request: Request) -> dict[str, str]:
    body = b""
    async for chunk in request.stream():
        body += chunk
        if len(body) > MAX_FORM_BYTES:
            return {}
    return dict(parse_qsl(body.decode("latin-1")))
