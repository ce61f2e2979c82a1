"""Wrong ``[placement]`` options give an error that names the address, whatever the HTTP libraries raise."""

from __future__ import annotations

import socket
import threading
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from itertools import count

import pytest

from jetbridge.errors import PlacementRefused, PlacementUnavailable
from jetbridge.placement.client import PlacementClient
from jetbridge.placement.session import placement_adapter
from jetbridge.placement.transport import Transport
from tests.connections import connected

StartServer = Callable[..., str]


@pytest.fixture
def fixed_server() -> Iterator[StartServer]:
    """Yield ``fixed_server(body, status)``, which starts a server with that fixed response and returns its URL."""
    with ExitStack() as stack:

        def start(body: bytes, status: int = 200) -> str:
            class Handler(BaseHTTPRequestHandler):
                def do_GET(self) -> None:
                    self.rfile.read(int(self.headers.get("Content-Length", 0)))
                    self.send_response(status)
                    self.send_header("Content-Length", str(len(body)))
                    self.end_headers()
                    self.wfile.write(body)

                do_PUT = do_POST = do_GET

                def log_message(self, format: str, *arguments: object) -> None:
                    pass

            server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
            thread = threading.Thread(target=server.serve_forever)
            thread.start()
            stack.callback(thread.join)
            stack.callback(server.server_close)
            stack.callback(server.shutdown)
            return f"http://127.0.0.1:{server.server_port}"

        yield start


def client(**options: str) -> PlacementClient:
    return PlacementClient(Transport(placement_adapter(connected(placement=options))))


@pytest.mark.parametrize(
    "options",
    [
        {"endpoint_override": "https://127.0.0.1:1", "cafile": "/no/such.pem"},
        {"endpoint_override": f"http://{'a' * 64}.example:8778"},
        {"endpoint_override": "controller:8778"},
    ],
)
def test_an_unusable_endpoint_is_named_in_the_error(options: dict[str, str]) -> None:
    with pytest.raises(PlacementUnavailable) as refused:
        client(**options).providers()
    assert options["endpoint_override"] in refused.value.message


@pytest.mark.parametrize("body", [b"<html>\n<h1>Welcome</h1>", b"[]", b"", b"[" * 100_000])
def test_an_endpoint_that_is_not_placement_is_reported(fixed_server: StartServer, body: bytes) -> None:
    url = fixed_server(body)
    with pytest.raises(PlacementUnavailable, match="the endpoint is not a Placement service") as refused:
        client(endpoint_override=url).providers()
    assert url in refused.value.message


REQUIRED_KEYS: dict[str, tuple[Callable[[PlacementClient], object], str]] = {
    "GET /resource_providers": (lambda placement: placement.providers(), "resource_providers"),
    "GET /resource_providers/a/inventories": (
        lambda placement: placement.inventories("a"),
        "resource_provider_generation",
    ),
    "GET /resource_providers/a/usages": (lambda placement: placement.usages("a"), "usages"),
    "GET /resource_providers/a/traits": (lambda placement: placement.traits("a"), "resource_provider_generation"),
    "GET /resource_providers/a/aggregates": (lambda placement: placement.aggregates("a"), "aggregates"),
    "GET /resource_providers/a/allocations": (lambda placement: placement.provider_allocations("a"), "allocations"),
    "GET /allocations/a": (lambda placement: placement.allocations("a"), "allocations"),
    "PUT /resource_providers/a/inventories": (
        lambda placement: placement.set_inventories("a", 1, {}),
        "resource_provider_generation",
    ),
    "PUT /resource_providers/a/traits": (
        lambda placement: placement.set_traits("a", 1, frozenset()),
        "resource_provider_generation",
    ),
    "POST /resource_providers": (lambda placement: placement.create_provider("a", "gpu001"), "uuid"),
}


@pytest.mark.parametrize("request_", REQUIRED_KEYS)
def test_a_missing_key_is_reported_with_the_request(fixed_server: StartServer, request_: str) -> None:
    send, key = REQUIRED_KEYS[request_]
    with pytest.raises(PlacementUnavailable) as refused:
        send(client(endpoint_override=fixed_server(b"{}")))
    assert f"the endpoint is not a Placement service: its answer to {request_} has no '{key}'" in refused.value.message


@pytest.mark.parametrize(
    ("body", "expected"),
    [
        (b'{"resource_providers": [{"uuid": "a"}]}', "has no 'name'"),
        (b'{"resource_providers": null}', 'has another form: {"resource_providers": null}'),
        (b'{"resource_providers": ["a"]}', 'has another form: {"resource_providers": ["a"]}'),
    ],
)
def test_a_malformed_nested_value_is_reported(fixed_server: StartServer, body: bytes, expected: str) -> None:
    with pytest.raises(PlacementUnavailable) as refused:
        client(endpoint_override=fixed_server(body)).providers()
    assert f"its answer to GET /resource_providers {expected}" in refused.value.message


@pytest.mark.parametrize("body", [b'{"errors": ["no"]}', b'{"errors": [null]}', b'{"errors": {}}', b"[" * 100_000])
def test_an_error_in_an_unknown_format_is_quoted_verbatim(fixed_server: StartServer, body: bytes) -> None:
    with pytest.raises(PlacementRefused) as refused:
        client(endpoint_override=fixed_server(body, 400)).providers()
    assert body.decode()[:300] in refused.value.message


@pytest.mark.parametrize(
    ("url", "shown", "message"),
    [
        ("http://127.0.0.1:1", "http://127.0.0.1:1", "connection refused"),
        ("http://root:secret@127.0.0.1:1/a", "http://root:***@127.0.0.1:1/a", "connection refused"),
        ("http://nowhere.invalid:8778", "http://nowhere.invalid:8778", ""),
    ],
)
def test_an_unreachable_endpoint_gives_a_readable_message(url: str, shown: str, message: str) -> None:
    with pytest.raises(PlacementUnavailable) as refused:
        client_without_retries(url).providers()
    assert refused.value.message.startswith(f"Placement at {shown} doesn't answer: {message}")
    assert "HTTPConnectionPool" not in refused.value.message


def test_an_unresponsive_server_times_out() -> None:
    with socket.create_server(("127.0.0.1", 0)) as mute:
        port = mute.getsockname()[1]
        with pytest.raises(PlacementUnavailable, match=r"doesn't answer: timed out$"):
            client_without_retries(f"http://127.0.0.1:{port}", timeout=0.1).providers()


def client_without_retries(url: str, timeout: float = 5) -> PlacementClient:
    """Return a client that doesn't retry."""
    adapter = placement_adapter(connected(placement={"endpoint_override": url}))
    adapter.session.timeout = timeout
    seconds = count(0, 100)
    return PlacementClient(Transport(adapter, monotonic=lambda: next(seconds), pause=lambda wait: None))


def test_check_honours_its_timeout() -> None:
    with socket.socket() as hanging:
        hanging.bind(("127.0.0.1", 0))
        hanging.listen()
        url = f"http://127.0.0.1:{hanging.getsockname()[1]}"
        with pytest.raises(PlacementUnavailable, match=f"Placement at {url} doesn't answer: timed out"):
            client(endpoint_override=url, auth_type="none").check(0.2)


def test_retries_end_when_the_service_is_stopping() -> None:
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        url = f"http://127.0.0.1:{closed.getsockname()[1]}"
        adapter = placement_adapter(connected(placement={"endpoint_override": url, "auth_type": "none"}))
        stopping = threading.Event()
        transport = Transport(adapter, pause=lambda wait: stopping.set(), retry_seconds=600, stopping=stopping)
        with pytest.raises(PlacementUnavailable, match="connection refused"):
            PlacementClient(transport).provider_named("h1")
