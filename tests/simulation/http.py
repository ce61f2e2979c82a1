"""HTTP within the simulation: a request of httpx, urllib3 or requests is a call of the application that serves its port."""

from __future__ import annotations

import contextvars
import io
import logging
from collections.abc import Callable
from contextlib import closing
from dataclasses import dataclass
from typing import TypeVar

import anyio.from_thread
import anyio.to_thread
import httpx
import requests.adapters
import urllib3

from tests.simulation.scheduler import Process, Task, scheduler
from tests.simulation.sockets import new_event_loop

T = TypeVar("T")

CALL_SECONDS = 600.0


@dataclass(frozen=True)
class Server:
    process: Process
    handle: Callable[[httpx.Request], httpx.Response]


servers: dict[int, Server] = {}
"""By port."""


def call_in(process: Process, name: str, work: Callable[[], T]) -> T:
    """Run ``work`` in a new thread of the process. Raises ``ConnectionError`` if that dies first."""
    results: list[T] = []
    errors: list[BaseException] = []
    caller: Task = scheduler.current

    def run() -> None:
        try:
            results.append(work())
        except BaseException as error:  # noqa: BLE001  the caller raises it
            errors.append(error)
        scheduler.wake(*(each for each in process.watchers if each is caller))

    if process.alive:
        scheduler.spawn(name, run, process)
    has_ended = scheduler.wait_in(process.watchers, lambda: bool(results or errors) or not process.alive, CALL_SECONDS)
    assert has_ended, f"{name} has not ended after {CALL_SECONDS:g} s"
    if errors:
        raise errors[0]
    if not results:
        raise ConnectionError("the process has ended")
    return results[0]


def asgi_server(application) -> Server:
    """Return a server in the current process. Each request has its own thread and event loop."""
    process, transport = scheduler.current.process, httpx.ASGITransport(application)

    async def respond(request: httpx.Request) -> httpx.Response:
        try:
            response = await transport.handle_async_request(request)
        except Exception:
            logging.getLogger("uvicorn.error").exception("Exception in ASGI application")
            return httpx.Response(500, text="Internal Server Error")
        return httpx.Response(response.status_code, headers=response.headers, content=await response.aread())

    def handle(request: httpx.Request) -> httpx.Response:
        with closing(new_event_loop()) as loop:
            return loop.run_until_complete(respond(request))

    return Server(process, lambda request: call_in(process, "http", lambda: handle(request)))


def wsgi_server(application) -> Server:
    """Return a server in the current process that handles one request at a time, in its client's thread.

    Only requests may change the application's data, because the response to a GET is reused until one does.
    """
    transport, responses = httpx.WSGITransport(application), {}

    def handle(request: httpx.Request) -> httpx.Response:
        scheduler.point()
        key = request.url, request.headers.get("OpenStack-API-Version")
        if request.method != "GET" or (response := responses.get(key)) is None:
            response = responses[key] = transport.handle_request(request)
            response.read()
        if request.method != "GET":
            responses.clear()
        scheduler.point()
        return response

    return Server(scheduler.current.process, handle)


def _exchange(request: httpx.Request) -> httpx.Response:
    server = servers.get(request.url.port)
    if server is None or not server.process.alive:
        raise ConnectionRefusedError(f"nothing serves {request.url}")
    request.read()
    response = server.handle(request)
    scheduler.note(f"{request.method} {request.url.path} {response.status_code}")
    return response


def _send_for_httpx(transport: httpx.HTTPTransport, request: httpx.Request) -> httpx.Response:
    try:
        return _exchange(request)
    except ConnectionError as error:
        raise httpx.ConnectError(str(error)) from error


def _send_for_urllib3(pool, method: str, url: str, *, headers, body, **options) -> urllib3.HTTPResponse:
    content = body if body is None or isinstance(body, bytes) else b"".join(body)
    try:
        reply = _exchange(httpx.Request(method, url, headers=headers, content=content))
    except ConnectionError as error:
        raise urllib3.exceptions.NewConnectionError(None, str(error)) from error
    return urllib3.HTTPResponse(io.BytesIO(reply.content), reply.headers, reply.status_code, preload_content=False)


def _send_for_requests(adapter, request: requests.PreparedRequest, **options) -> requests.Response:
    try:
        reply = _exchange(httpx.Request(request.method, request.url, headers=request.headers, content=request.body))
    except ConnectionError as error:
        raise requests.ConnectionError(error) from error
    response = requests.Response()
    response.status_code, response.raw = reply.status_code, io.BytesIO(reply.content)
    response.request, response.url = request, request.url
    response.headers.update(reply.headers)
    return response


async def _run_in_request_thread(function, *arguments, **options):
    return contextvars.copy_context().run(function, *arguments)


def _run_from_request_thread(function, *arguments):
    """Read a piece of an upload. The request's own event loop is blocked, but the whole body has arrived."""

    def run():
        with closing(new_event_loop()) as loop:
            return loop.run_until_complete(function(*arguments))

    return call_in(scheduler.current.process, "upload", run)


def install() -> None:
    httpx.HTTPTransport.handle_request = _send_for_httpx
    urllib3.PoolManager.urlopen = _send_for_urllib3
    requests.adapters.HTTPAdapter.send = _send_for_requests
    anyio.to_thread.run_sync = _run_in_request_thread
    anyio.from_thread.run = _run_from_request_thread
