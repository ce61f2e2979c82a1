"""Reads a large response quickly. httpx takes a socket's data in pieces of 64 KiB, and copies each three times."""

from __future__ import annotations

import http.client
import ssl
from collections.abc import Iterator
from contextlib import closing, contextmanager

import httpx

from jetbridge.cli.proxies import proxy_for

_CHUNK = 1 << 20


@contextmanager
def fetch(
    client: httpx.Client, path: str, seconds: float, tls: ssl.SSLContext | None
) -> Iterator[tuple[httpx.Response, Iterator[bytes]]]:
    """Send a GET with the client's credentials. Yield the response, and its body unless that is an error's.

    Raises ``httpx.TransportError``.
    """
    if proxy_for(str(client.base_url)):  # only httpx knows all kinds of proxies
        with client.stream("GET", path, timeout=seconds) as response:
            if response.status_code != 200:
                response.read()
            yield response, response.iter_bytes()
        return
    request = client.build_request("GET", path, headers={"Accept-Encoding": "identity"})
    request, url = next(client.auth.auth_flow(request)) if client.auth else request, request.url
    host = url.raw_host.decode()
    connection = (
        http.client.HTTPSConnection(host, url.port or 443, timeout=seconds, context=tls)
        if tls
        else http.client.HTTPConnection(host, url.port or 80, timeout=seconds)
    )
    with closing(connection):
        with _as_transport_error():
            connection.request("GET", url.raw_path.decode(), headers=dict(request.headers))
            reply = connection.getresponse()
            error = b"" if reply.status == 200 else reply.read(_CHUNK)
        with reply:
            yield httpx.Response(reply.status, headers=reply.getheaders(), content=error), _body(reply)


def _body(reply: http.client.HTTPResponse) -> Iterator[bytes]:
    with _as_transport_error():
        while chunk := reply.read(_CHUNK):
            yield chunk
    if reply.length:
        raise httpx.RemoteProtocolError(f"the connection closed {reply.length} bytes before the end")


@contextmanager
def _as_transport_error() -> Iterator[None]:
    try:
        yield
    except (OSError, http.client.HTTPException) as error:
        raise httpx.ReadError(str(error)) from error
