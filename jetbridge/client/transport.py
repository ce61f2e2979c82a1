"""Sends the client's HTTP requests with urllib3, and tells what its errors mean."""

from __future__ import annotations

import json
import re
import ssl
import time
from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager
from typing import Any, NamedTuple
from urllib.parse import quote, unquote, urlencode

import urllib3
from urllib3.exceptions import ConnectTimeoutError, HTTPError, InsecureRequestWarning, ProxyError

from jetbridge.client.errors import ClientError
from jetbridge.client.proxies import proxy_for

ERRORS = (HTTPError,)
"""The ways in which a request or a download can break off."""

_CHUNK = 1 << 20
_IDLE_SECONDS = 5.0
"""An older connection is not reused, because a firewall may have dropped it silently."""
_POOL_SIZE = 10
_DOT_SEGMENT = re.compile(r"(?<=/)\.\.?(?=/|$)")


class Response(NamedTuple):
    status_code: int
    headers: Mapping[str, str]
    content: bytes

    def json(self) -> Any:
        return json.loads(self.content)


class Transport:
    """Keeps a connection to ``base`` open. Raises ``ValueError`` if that is no HTTP address."""

    def __init__(self, base: str, credentials: tuple[str, str] | None, tls: ssl.SSLContext | None) -> None:
        url = urllib3.util.parse_url(base)
        if url.scheme not in ("http", "https") or not url.host:
            raise ValueError(base)
        self._base = url._replace(auth=None, query=None, fragment=None).url.rstrip("/")
        login = ":".join(credentials) if credentials else _login_in(url)
        self.headers = urllib3.make_headers(user_agent="jetbridge", basic_auth=login, basic_auth_encoding="utf-8")
        """Sent with every request."""
        self._pool = _pool(proxy_for(base), tls)
        self._used_at = time.monotonic()

    def close(self) -> None:
        self._pool.clear()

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
        if query := urlencode(parameters, doseq=True):
            path += f"?{query}"
        if content is not None and not isinstance(content, bytes):
            content = _upload(content)
        with self._open(method, path, headers, content, seconds) as reply:
            return Response(reply.status, reply.headers, reply.read())

    @contextmanager
    def download(self, path: str, seconds: float) -> Iterator[tuple[Response, Iterator[bytes]]]:
        """Send a GET. Yield the response, and its body unless that is an error's. Raises one of ``ERRORS``."""
        with self._open("GET", path, {}, None, seconds) as reply:
            error = b"" if reply.status == 200 else reply.read(_CHUNK)
            yield Response(reply.status, reply.headers, error), reply.stream(_CHUNK, decode_content=False)

    def _open(
        self, method: str, path: str, headers: Mapping[str, str], body: bytes | Iterable[bytes] | None, seconds: float
    ) -> urllib3.BaseHTTPResponse:
        if time.monotonic() - self._used_at > _IDLE_SECONDS:
            self.close()
        self._used_at = time.monotonic()
        # urllib3 would resolve a name such as "..", and so address another resource.
        path = _DOT_SEGMENT.sub(lambda dots: "%2E" * len(dots[0]), quote(path, safe="%/?&=+:@,;"))
        return self._pool.urlopen(
            method,
            self._base + path,
            headers={**self.headers, **headers},
            body=body,
            timeout=seconds,
            retries=False,
            redirect=False,
            preload_content=False,
        )


def cause_of(error: BaseException) -> BaseException:
    """Return the error of the socket or of TLS that urllib3 has wrapped."""
    for inner in (error.__cause__, *error.args):
        if isinstance(inner, BaseException):
            return cause_of(inner)
    return error


def may_have_arrived(error: HTTPError) -> bool:
    """Return whether the service may have received the request that failed with ``error``."""
    cause = cause_of(error)
    if isinstance(cause, ssl.SSLError):  # any other is the handshake's
        return isinstance(cause, ssl.SSLEOFError | ssl.SSLSyscallError | ssl.SSLZeroReturnError)
    if isinstance(error, ProxyError):  # urllib3 also raises it if the connection closes after the request
        refused_tunnel = type(error.original_error) is OSError
        return not refused_tunnel and not isinstance(error.original_error, ConnectTimeoutError)
    return not isinstance(error, ConnectTimeoutError)


def _login_in(url: urllib3.util.Url) -> str | None:
    if not url.auth:
        return None
    user, _, password = url.auth.partition(":")
    return unquote(f"{user}:{password}")


def _pool(proxy: str | None, tls: ssl.SSLContext | None) -> urllib3.PoolManager:
    options: dict[str, Any] = {"maxsize": _POOL_SIZE}
    if tls:
        options.update(ssl_context=tls, cert_reqs=tls.verify_mode)
        if tls.verify_mode == ssl.CERT_NONE:  # the user has turned the check off
            urllib3.disable_warnings(InsecureRequestWarning)
    if not proxy:
        return urllib3.PoolManager(**options)
    url = urllib3.util.parse_url(proxy)
    address = url._replace(auth=None).url
    login = _login_in(url)
    if proxy.startswith("socks"):
        from urllib3.contrib.socks import SOCKSProxyManager

        user, _, password = (login or "").partition(":")
        return SOCKSProxyManager(address, user or None, password or None, **options)
    if url.scheme == "https":
        from requests.utils import DEFAULT_CA_BUNDLE_PATH

        options["proxy_ssl_context"] = ssl.create_default_context()
        options["proxy_ssl_context"].load_verify_locations(DEFAULT_CA_BUNDLE_PATH)
    headers = urllib3.make_headers(proxy_basic_auth=login, proxy_basic_auth_encoding="utf-8")
    return urllib3.ProxyManager(address, proxy_headers=headers, **options)


def _upload(chunks: Iterable[bytes]) -> Iterator[bytes]:
    """Yield the chunks. urllib3 would take an error of their file for one of the connection."""
    try:
        yield from chunks
    except OSError as error:
        raise ClientError(f"cannot read the data to upload: {error}") from error
