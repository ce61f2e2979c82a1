"""Serves the console's static files at /ui/, and the manual. They hold no data, so they need no authentication."""

from __future__ import annotations

from pathlib import Path

from starlette.concurrency import run_in_threadpool
from starlette.datastructures import Headers, QueryParams
from starlette.exceptions import HTTPException
from starlette.responses import HTMLResponse, JSONResponse, PlainTextResponse, RedirectResponse, Response
from starlette.staticfiles import StaticFiles
from starlette.types import ASGIApp, Receive, Scope, Send
from xstatic.pkg import termjs

from jetbridge.api.console import downloads, manual

HEADERS = {
    "Content-Security-Policy": (
        "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; base-uri 'none';"
        " form-action 'self'; frame-src 'self'; frame-ancestors 'none'; require-trusted-types-for 'script'"
    ),
    "Cross-Origin-Opener-Policy": "same-origin",
    "Cross-Origin-Resource-Policy": "same-origin",
    "Referrer-Policy": "same-origin",
    "X-Content-Type-Options": "nosniff",
    "Cache-Control": "no-cache",  # browsers revalidate, so an upgrade never mixes two versions
}
MANUAL = "manual/"
GUEST_PAGE = "guest.html"
GUEST_POLICY = {
    # term.js writes style elements and escaped markup, and noVNC draws images from data URLs. The console shows this page in a frame.
    "Content-Security-Policy": (
        "default-src 'none'; script-src 'self'; style-src 'self' 'unsafe-inline'; img-src 'self' data:; connect-src 'self';"
        " base-uri 'none'; form-action 'none'; frame-ancestors 'self'"
    )
}


class ConsoleSite:
    """ASGI middleware. It also redirects a browser from / to the console."""

    def __init__(self, app: ASGIApp, auth_strategy: str, issuer: str | None = None) -> None:
        self.app = app
        self._config = {"auth_strategy": auth_strategy} | ({"sso_issuer": issuer} if issuer else {})
        self._files = StaticFiles(directory=Path(__file__).with_name("static"))
        self._terminal = StaticFiles(directory=termjs.BASE_DIR)
        self._manual = StaticFiles(directory=manual.FOLDER, check_dir=False)

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        path = scope["path"] if scope["type"] == "http" else ""
        if path == "/" and "text/html" in Headers(scope=scope).get("accept", ""):
            await RedirectResponse("/ui/", 302)(scope, receive, send)
        elif path == downloads.PATH and scope["method"] == "POST":
            await downloads.forward(self.app, scope, receive, send)
        elif path == "/ui" or path.startswith("/ui/"):
            response = await self._file(path.removeprefix("/ui").lstrip("/") or "index.html", scope)
            response.headers.update(HEADERS | GUEST_POLICY if path == f"/ui/{GUEST_PAGE}" else HEADERS)
            await response(scope, receive, send)
        else:
            await self.app(scope, receive, send)

    async def _file(self, name: str, scope: Scope) -> Response:
        if name == "config.json":
            return JSONResponse(self._config)
        if f"{name.rstrip('/')}/" == MANUAL:  # the start page's links are relative
            return RedirectResponse(f"/ui/{MANUAL}index.md", 302)
        try:
            if name.startswith(MANUAL):
                return await self._manual_file(name.removeprefix(MANUAL), scope)
            return await (self._terminal if name == "term.js" else self._files).get_response(name, scope)
        except HTTPException as error:
            return PlainTextResponse(f"{error.detail}. The console is at /ui/", error.status_code)

    async def _manual_file(self, name: str, scope: Scope) -> Response:
        if name == "search":
            query = QueryParams(scope["query_string"]).get("q", "")
            return HTMLResponse(await run_in_threadpool(manual.results_page, query))
        if manual.is_page(name):
            return HTMLResponse(await run_in_threadpool(manual.page, name))
        return await self._manual.get_response(name, scope)
