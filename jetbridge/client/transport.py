"""Sends the client's HTTP requests.

It uses httpcore without httpx, whose import would take a third of a short command's time.
"""

from __future__ import annotations

import base64
import json
import ssl
from collections.abc import Iterable, Iterator, Mapping
from contextlib import closing, contextmanager
from typing import TYPE_CHECKING, Any, NamedTuple
from urllib.parse import SplitResult, quote, unquote, urlencode, urlsplit

import httpcore

from jetbridge.client.proxies import proxy_for

if TYPE_CHECKING:
    from http.client import HTTPResponse

ERRORS = (httpcore.NetworkError, httpcore.ProtocolError, httpcore.ProxyError, httpcore.TimeoutException)
"""The ways in which a request or a download can break off."""

_CHUNK = 1 << 20
_KEEP_ALIVE_SECONDS = 5.0


class Response(NamedTuple):
    status_code: int
    headers: Mapping[str, str]
    """Names are in lower case."""
    content: bytes

    def json(self) -> Any:
        return json.loads(self.content)


class Transport:
    """Keeps a connection to ``base`` open. Raises ``ValueError`` if that is no HTTP address."""

    def __init__(self, base: str, credentials: tuple[str, str] | None, tls: ssl.SSLContext | None) -> None:
        parts = urlsplit(base)
        if parts.scheme not in ("http", "https") or not parts.hostname:
            raise ValueError(base)
        self._scheme, self._port, self._prefix, self._tls = parts.scheme, parts.port, parts.path.rstrip("/"), tls
        self._host = parts.hostname.encode("idna").decode()
        authority = f"[{self._host}]" if ":" in self._host else self._host
        self.headers = {"Host": f"{authority}:{self._port}" if self._port else authority, "User-Agent": "jetbridge"}
        """Sent with every request."""
        if credentials := credentials or _credentials_in(parts):
            self.headers["Authorization"] = f"Basic {base64.b64encode(':'.join(credentials).encode()).decode()}"
        self._proxy = _proxy(base)
        self._pool = httpcore.ConnectionPool(ssl_context=tls, proxy=self._proxy, keepalive_expiry=_KEEP_ALIVE_SECONDS)

    def close(self) -> None:
        self._pool.close()

    def request(
        self,
        method: str,
        path: str,
        parameters: Mapping[str, Any],
        headers: Mapping[str, str],
        content: bytes | Iterable[bytes] | None,
        seconds: float,
    ) -> Response:
        """Raises one of ``ERRORS``."""
        query = f"?{encoded}" if (encoded := urlencode(parameters, doseq=True)) else ""
        if content is None and method in ("POST", "PUT", "PATCH"):
            content = b""
        with self._stream(method, path + query, headers, content, seconds) as reply:
            return Response(reply.status, _headers_of(reply), reply.read())

    @contextmanager
    def download(self, path: str, seconds: float) -> Iterator[tuple[Response, Iterator[bytes]]]:
        """Send a GET. Yield the response, and its body unless that is an error's. Raises one of ``ERRORS``.

        httpcore takes a socket's data in pieces of 64 KiB, and copies each three times, so it is used only for a proxy.
        """
        import http.client  # slow to import, and few commands download

        if self._proxy:
            with self._stream("GET", path, {}, None, seconds) as proxied:
                error = b"" if proxied.status == 200 else proxied.read()
                yield Response(proxied.status, _headers_of(proxied), error), proxied.iter_stream()
            return
        connection = (
            http.client.HTTPSConnection(self._host, self._port or 443, timeout=seconds, context=self._tls)
            if self._tls
            else http.client.HTTPConnection(self._host, self._port or 80, timeout=seconds)
        )
        with closing(connection):
            with _as_read_error():
                connection.request("GET", self._target(path), headers=self.headers)
                reply = connection.getresponse()
                error = b"" if reply.status == 200 else reply.read(_CHUNK)
            with reply:
                headers = {name.lower(): value for name, value in reply.getheaders()}
                yield Response(reply.status, headers, error), _body(reply)

    def _stream(self, method: str, path: str, headers: Mapping[str, str], content: Any, seconds: float) -> Any:
        return self._pool.stream(
            method,
            httpcore.URL(scheme=self._scheme, host=self._host, port=self._port, target=self._target(path)),
            headers=[(name, value.encode()) for name, value in {**self.headers, **headers}.items()],
            content=content,
            extensions={"timeout": dict.fromkeys(("connect", "read", "write", "pool"), seconds)},
        )

    def _target(self, path: str) -> str:
        return quote(self._prefix + path, safe="%/?&=+:@,;")


def _credentials_in(url: SplitResult) -> tuple[str, str] | None:
    return (unquote(url.username), unquote(url.password or "")) if url.username else None


def _proxy(base: str) -> httpcore.Proxy | None:
    if not (url := proxy_for(base)):
        return None
    parts = urlsplit(url)
    credentials = _credentials_in(parts)
    return httpcore.Proxy(
        httpcore.URL(scheme=parts.scheme, host=(parts.hostname or "").encode("idna"), port=parts.port, target="/"),
        auth=(credentials[0].encode(), credentials[1].encode()) if credentials else None,
    )


def _headers_of(reply: httpcore.Response) -> dict[str, str]:
    return {name.decode("latin-1").lower(): value.decode("latin-1") for name, value in reply.headers}


def _body(reply: HTTPResponse) -> Iterator[bytes]:
    with _as_read_error():
        while chunk := reply.read(_CHUNK):
            yield chunk
    if reply.length:
        raise httpcore.RemoteProtocolError(f"the connection closed {reply.length} bytes before the end")


@contextmanager
def _as_read_error() -> Iterator[None]:
    import http.client

    try:
        yield
    except (OSError, http.client.HTTPException) as error:
        raise httpcore.ReadError(str(error)) from error
