"""A client that stalls loses its connection, and cannot keep others out. Each test starts its own loopback server."""

import resource
import socket
import ssl
import subprocess
import sys
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack

import anyio
import httpx
import pytest
from fastapi import FastAPI, Request, WebSocket
from fastapi.responses import StreamingResponse
from websockets.sync.client import connect

from jetbridge.config.settings import Settings
from jetbridge.service.http import Certificate, HttpServer
from tests.servers.certificates import Certificates

WAIT_SECONDS = 60


@pytest.fixture
def stack():
    with ExitStack() as opened:
        yield opened


def serve(stack, **options):
    app, download_ended = FastAPI(), threading.Event()

    @app.api_route("/", methods=["GET", "POST"])
    async def index(request: Request, work: float = 0):
        await request.body()
        await anyio.sleep(work)
        return request.client.host

    @app.get("/download")
    async def download():
        async def endless():
            try:
                while True:
                    yield bytes(1 << 20)
                    await anyio.sleep(0)
            finally:
                download_ended.set()

        return StreamingResponse(endless())

    @app.websocket("/echo")
    async def echo(client: WebSocket):
        await client.accept()
        await client.send_text(await client.receive_text())

    server = HttpServer("127.0.0.1", 0)
    stack.callback(server.stop)
    server.start(app, Settings(**options))
    server.download_ended = download_ended
    return server


def open_connection(stack, server, sent=b""):
    client = stack.enter_context(socket.create_connection(("127.0.0.1", server.port), WAIT_SECONDS))
    client.sendall(sent)
    return client


def is_closed(client):
    try:
        while client.recv(4096):
            pass
    except ConnectionResetError:
        pass
    return True


def get(server, path="/", **more):
    return httpx.get(server.base_url + path, timeout=WAIT_SECONDS, trust_env=False, verify=False, **more)


def test_a_client_that_stalls_is_disconnected_but_slow_work_and_websockets_are_not(stack):
    server = serve(stack, client_timeout=1)
    session = stack.enter_context(connect(f"ws://127.0.0.1:{server.port}/echo", proxy=None))
    stalled = [
        open_connection(stack, server, sent)
        for sent in (b"", b"GET / HTTP/1.1\r\nHo", b"POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 9\r\n\r\nhalf")
    ]
    open_connection(stack, server, b"GET /download HTTP/1.1\r\nHost: a\r\n\r\n")
    assert get(server, "/?work=2.5").status_code == 200
    assert all(map(is_closed, stalled))
    assert server.download_ended.wait(WAIT_SECONDS)
    session.send("still here")
    assert session.recv(WAIT_SECONDS) == "still here"


def test_a_new_connection_displaces_the_longest_idle_one(stack):
    server = serve(stack, max_connections=4, client_timeout=3600)
    idle = [open_connection(stack, server) for _ in range(10)]
    assert get(server).status_code == 200
    assert all(map(is_closed, idle[:7]))
    idle[-1].sendall(b"GET / HTTP/1.1\r\nHost: a\r\n\r\n")
    assert idle[-1].recv(12) == b"HTTP/1.1 200"


@pytest.mark.parametrize(("proxies", "seen"), [((), "127.0.0.1"), (("127.0.0.1/32",), "192.0.2.7")])
def test_only_a_trusted_proxy_can_name_the_client(stack, proxies, seen):
    assert get(serve(stack, trusted_proxies=proxies), headers={"X-Forwarded-For": "192.0.2.7"}).json() == seen


@pytest.mark.parametrize(("hard", "printed"), [(1024, "256 1024"), (4000, "1000 4000")])
def test_connections_never_take_all_file_descriptors(hard, printed):
    if resource.getrlimit(resource.RLIMIT_NOFILE)[1] < hard:
        pytest.skip("the hard limit is too low")
    code = (
        "from resource import *; from jetbridge.service.connections import reserve_descriptors;"
        f"setrlimit(RLIMIT_NOFILE, (1024, {hard})); print(reserve_descriptors(1000), getrlimit(RLIMIT_NOFILE)[0])"
    )
    assert subprocess.run([sys.executable, "-c", code], capture_output=True, text=True).stdout.strip() == printed


def test_no_handshake_fails_while_the_certificate_is_reloaded(stack, tmp_path):
    files = Certificates(tmp_path)
    server = HttpServer("127.0.0.1", 0, Certificate(files.cert_file, files.key_file))
    stack.callback(server.stop)
    server.start(FastAPI())
    client = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    client.check_hostname, client.verify_mode = False, ssl.CERT_NONE

    def served_certificate():
        with client.wrap_socket(socket.create_connection(("127.0.0.1", server.port), WAIT_SECONDS)) as connection:
            return connection.getpeercert(binary_form=True)

    with ThreadPoolExecutor(2) as pool:
        handshakes = [pool.submit(served_certificate) for _ in range(100)]
        while not handshakes[-1].done():
            Certificates(tmp_path)
            server.reload_certificate()
    assert all(handshake.result() for handshake in handshakes)
    assert served_certificate() == ssl.PEM_cert_to_DER_cert((tmp_path / "cert.pem").read_text())
