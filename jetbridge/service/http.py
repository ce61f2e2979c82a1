"""Runs the HTTP server in its own thread, and loads its TLS certificate."""

from __future__ import annotations

import asyncio
import logging
import socket
import ssl
import threading
import time
from dataclasses import dataclass
from datetime import UTC, datetime
from urllib.parse import urlsplit

import uvicorn
from fastapi import FastAPI

from jetbridge import limits
from jetbridge.config.settings import Settings
from jetbridge.errors import InvalidConfiguration, JetbridgeError
from jetbridge.service.connections import Connections, reserve_descriptors
from jetbridge.tls.certificates import Expiry, expiry_of

logger = logging.getLogger(__name__)

START_SECONDS = 30.0
STOP_SECONDS = 5
HEAD_LIMIT = 64 * 1024
"""Bytes of a request line and headers."""
LISTEN_BACKLOG = 2048
"""The listen backlog, equal to uvicorn's default."""
KEEP_ALIVE_SECONDS = 75
"""Longer than clients pause between polls.

`openstack server create --wait` polls every 5 s, and fails if the connection closes just as it sends a request.
"""
PONG_SECONDS = 300
"""How long a WebSocket's client may take to answer a ping. In a tunnel, both wait behind the data of a slow receiver."""


def _hide_refused_websocket(record: logging.LogRecord) -> bool:
    """uvicorn logs this error also after a proper HTTP refusal, whose reason the console proxy has logged."""
    return record.msg != "ASGI callable returned without completing handshake."


@dataclass(frozen=True)
class Certificate:
    """PEM files. Without ``key_file``, the key is in ``cert_file``."""

    cert_file: str
    key_file: str | None
    ca_file: str | None = None

    @classmethod
    def from_settings(cls, settings: Settings) -> Certificate | None:
        """Return None if TLS is off. Raises ``InvalidConfiguration``."""
        if settings.api_ssl_cert_file is None:
            if settings.api_ssl_key_file is not None:
                raise InvalidConfiguration(reason="[api]ssl_key_file is set without [api]ssl_cert_file. Set both")
            return None
        certificate = cls(settings.api_ssl_cert_file, settings.api_ssl_key_file, settings.api_ssl_ca_file)
        certificate.check()
        return certificate

    def check(self) -> None:
        self.load_into(ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER))

    def expiry(self) -> Expiry | None:
        return expiry_of(self.cert_file, self.ca_file)

    def load_into(self, context: ssl.SSLContext) -> None:
        try:
            context.load_cert_chain(self.cert_file, self.key_file, password="")  # never prompt for a passphrase
        except OSError as error:
            raise InvalidConfiguration(
                reason=f"cannot load [api]ssl_cert_file={self.cert_file} with ssl_key_file={self.key_file or ''}: {error}."
                " Give a PEM certificate and its key, without a passphrase. The service's user must be able to read both"
            ) from None


def bind_socket(listen: str, port: int, options_to_change: str) -> socket.socket:
    """Return a socket bound to the address. Port 0 picks a free one.

    Raises ``JetbridgeError`` on failure, with the advice to change the options named in ``options_to_change``.
    """
    family = socket.AF_INET6 if ":" in listen else socket.AF_INET
    bound = socket.socket(family, socket.SOCK_STREAM)
    bound.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    try:
        bound.bind((listen, port))
    except OSError as error:
        bound.close()
        raise _listen_error(listen, port, error, options_to_change) from error
    return bound


def _listen_error(listen: str, port: int, error: OSError, options_to_change: str) -> JetbridgeError:
    return JetbridgeError(
        f"Can't listen on {listen} port {port}: {error.strerror or error}. Give another {options_to_change}"
    )


def reachable_at(listen: str, port: int, scheme: str = "http") -> str:
    """Return the URL at which local clients reach a listen address."""
    host = {"0.0.0.0": "127.0.0.1", "::": "[::1]"}.get(listen)
    if host is None:
        host = f"[{listen}]" if ":" in listen else listen
    return f"{scheme}://{host}:{port}"


def leads_to(url: str, port: int) -> bool:
    """Return whether an HTTP URL points to this port on this machine, under any name."""
    try:
        parts = urlsplit(url)
        if not parts.hostname or (parts.port or {"http": 80, "https": 443}.get(parts.scheme)) != port:
            return False
        addresses = {info[4][0] for info in socket.getaddrinfo(parts.hostname, port, type=socket.SOCK_STREAM)}
    except (OSError, ValueError):
        return False
    return any(_is_local_address(str(address)) for address in addresses)


def _is_local_address(address: str) -> bool:
    with socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET, socket.SOCK_DGRAM) as probe:
        try:
            probe.bind((address, 0))
        except OSError:
            return False
    return True


class HttpServer:
    """An HTTP server that binds its address when created, and serves after ``start``.

    Port 0 picks a free one. Raises ``JetbridgeError`` if the address cannot be bound.
    """

    def __init__(self, listen: str, port: int, certificate: Certificate | None = None) -> None:
        self.certificate = certificate
        self.expiry: Expiry | None = None  # of the certificate as loaded: its file may have been renewed since
        self._socket = bind_socket(listen, port, "--listen or --port (0: any free one)")
        self.port: int = self._socket.getsockname()[1]
        self._listen = listen
        self._server: uvicorn.Server | None = None
        self._thread: threading.Thread | None = None

    @property
    def base_url(self) -> str:
        """The URL for local clients."""
        return reachable_at(self._listen, self.port, "https" if self.certificate else "http")

    def reload_certificate(self) -> None:
        """Use the files' current content for new connections. Raises ``InvalidConfiguration`` and keeps the old one."""
        if not (self.certificate and self._server and self._server.config.ssl):
            return
        certificate, context = self.certificate, self._server.config.ssl
        certificate.check()

        async def load() -> None:
            certificate.load_into(context)

        # OpenSSL replaces the certificate before the key. On the server's loop, no connection is accepted in between.
        asyncio.run_coroutine_threadsafe(load(), self._server.servers[0].get_loop()).result()
        self.expiry = certificate.expiry()

    def warn_of_expiry(self) -> None:
        if warning := self.expiry and self.expiry.warning(datetime.now(UTC)):
            logger.warning("%s", warning)

    def start(self, app: FastAPI, settings: Settings = Settings()) -> None:
        """Start the server and wait until it accepts requests. Raises ``JetbridgeError``."""
        try:
            # Listen here, because uvloop does not report a failure. It can fail: binding alone does not reserve the
            # address.
            self._socket.listen(LISTEN_BACKLOG)
        except OSError as error:
            raise _listen_error(self._listen, self.port, error, "--listen or --port (0: any free one)") from error
        connections = Connections(
            reserve_descriptors(settings.max_connections), settings.client_timeout, KEEP_ALIVE_SECONDS
        )
        self.expiry = self.certificate.expiry() if self.certificate else None
        config = uvicorn.Config(
            connections.application(app, forwarded=bool(settings.trusted_proxies)),
            http=connections.protocol(),
            forwarded_allow_ips=list(settings.trusted_proxies) or None,
            h11_max_incomplete_event_size=HEAD_LIMIT,
            log_config=None,
            ssl_certfile=self.certificate.cert_file if self.certificate else None,
            ssl_keyfile=self.certificate.key_file if self.certificate else None,
            ssl_ciphers="ECDHE+AESGCM:ECDHE+CHACHA20",
            access_log=False,
            lifespan="off",
            server_header=False,
            timeout_graceful_shutdown=STOP_SECONDS,
            timeout_keep_alive=KEEP_ALIVE_SECONDS,
            ws_ping_timeout=PONG_SECONDS,
            ws_max_size=limits.WEBSOCKET_BYTES.maximum,
        )
        logging.getLogger("uvicorn.error").addFilter(_hide_refused_websocket)
        server = self._server = uvicorn.Server(config)
        self._thread = threading.Thread(target=server.run, args=([self._socket],), name="http", daemon=True)
        self._thread.start()
        deadline = time.monotonic() + START_SECONDS
        while not server.started and self._thread.is_alive() and time.monotonic() < deadline:
            time.sleep(0.005)
        if not server.started:
            raise JetbridgeError(f"The HTTP server did not start within {START_SECONDS:g} s; its log lines say why")

    def stop(self) -> None:
        """Finish the running requests and close the socket."""
        if self._server is not None and self._thread is not None:
            self._server.should_exit = True
            self._thread.join(STOP_SECONDS * 2)
        self._socket.close()
