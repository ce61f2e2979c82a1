"""The HTTP session to the embedded Placement: request headers and connection errors."""

from __future__ import annotations

import socket
import threading
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from itertools import count

import pytest

from jetbridge.config.settings import Settings
from jetbridge.errors import PlacementUnavailable
from jetbridge.model.context import ADMIN_ID, RequestContext
from jetbridge.placement.client import PlacementClient
from jetbridge.placement.session import Endpoint, placement_adapter
from jetbridge.placement.transport import Transport

RecordingServer = tuple[str, list[tuple[str, dict[str, str]]]]


def client(url: str) -> PlacementClient:
    """Return a client whose fake clock allows one retry."""
    seconds = count(0, 6)
    adapter = placement_adapter(Settings(), Endpoint(url, "secret"))
    return PlacementClient(Transport(adapter, monotonic=lambda: next(seconds), pause=lambda wait: None))


@pytest.fixture
def recording_server() -> Iterator[RecordingServer]:
    """Run a server that returns no providers and closes each connection. Yield its URL and the requests it receives."""
    requests: list[tuple[str, dict[str, str]]] = []

    class Handler(BaseHTTPRequestHandler):
        protocol_version = "HTTP/1.1"

        def do_GET(self) -> None:
            requests.append((self.requestline, {name.lower(): value for name, value in self.headers.items()}))
            body = b'{"resource_providers": []}'
            self.send_response(200)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)
            self.close_connection = True

        def log_message(self, format: str, *arguments: object) -> None:
            pass

    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        thread = threading.Thread(target=server.serve_forever)
        thread.start()
        yield f"http://127.0.0.1:{server.server_port}", requests
        server.shutdown()
        thread.join()


def test_a_request_carries_token_microversion_and_request_id(recording_server: RecordingServer) -> None:
    url, requests = recording_server
    context = RequestContext(ADMIN_ID, ADMIN_ID, frozenset(), "req-1")
    client(url).by("scheduler", context).provider_named("h 1")
    ((line, headers),) = requests
    assert line == "GET /resource_providers?name=h+1 HTTP/1.1"
    assert headers["x-auth-token"] == "secret"
    assert headers["openstack-api-version"] == "placement 1.36"
    assert headers["x-openstack-request-id"] == "req-1"


def test_the_client_reconnects_after_a_closed_connection(recording_server: RecordingServer) -> None:
    url, requests = recording_server
    placement = client(url)
    for _ in range(3):
        assert placement.providers() == ()
    assert len(requests) == 3


def test_http_proxy_is_ignored_so_it_does_not_get_the_token(
    recording_server: RecordingServer, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("http_proxy", "http://127.0.0.1:1")
    assert client(recording_server[0]).providers() == ()


def test_a_refused_connection_raises_an_error_with_the_url() -> None:
    with pytest.raises(PlacementUnavailable) as refused:
        client("http://127.0.0.1:1").providers()
    assert refused.value.message.startswith("Placement at http://127.0.0.1:1 doesn't answer: connection refused")


def test_a_hanging_server_times_out() -> None:
    with socket.create_server(("127.0.0.1", 0)) as hanging:
        url = f"http://127.0.0.1:{hanging.getsockname()[1]}"
        with pytest.raises(PlacementUnavailable, match=f"Placement at {url} doesn't answer: timed out"):
            client(url).check(0.2)
