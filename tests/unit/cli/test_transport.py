"""The client's HTTP over TLS and through a proxy. Only the proxy knows the name gpu.test."""

import base64
import errno
import json
import os
import socket
import threading
from contextlib import contextmanager, suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest

from jetbridge.client.errors import ClientError
from jetbridge.client.lost_replies import OutcomeUnknown
from jetbridge.client.session import Session, segment
from jetbridge.tls.certificates import new_authority, new_server
from jetbridge.tls.pinned import serving
from jetbridge.virt.relay import copy_both_ways

AUTHORITY = new_authority()
PROXY_LOGIN = f"Basic {base64.b64encode('zoë:p@ss'.encode()).decode()}"


class Handler(BaseHTTPRequestHandler):
    """Describes a GET, hangs up on a POST, refuses a PUT unread, and opens a tunnel to the port that CONNECT names."""

    def do_GET(self):
        if "/requests/" in self.path:
            self.reply(404, {"message": "unknown"})
        else:
            self.reply(200, {"path": self.path, **{name.lower(): value for name, value in self.headers.items()}})

    def do_POST(self):
        self.server.posts.append(self.path)

    def do_PUT(self):
        self.reply(413, {"message": "too large"})
        # uvicorn also discards the remaining chunks. Closing with unread data would reset the connection.
        while self.rfile.readline() not in (b"0\r\n", b""):
            pass
        self.rfile.readline()

    def do_CONNECT(self):
        if self.headers["Proxy-Authorization"] != PROXY_LOGIN:
            self.reply(407, {})
            return
        with socket.create_connection(("127.0.0.1", int(self.path.rpartition(":")[2]))) as service, suppress(OSError):
            self.send_response(200)
            self.end_headers()
            copy_both_ways(self.connection, service)

    def reply(self, status, body):
        data = json.dumps(body).encode()
        self.send_response(status)
        self.send_header("Content-Length", str(len(data) + ("/cut" in self.path)))
        self.end_headers()
        self.wfile.write(data)

    def log_message(self, *arguments):
        pass


@contextmanager
def running(tls=None):
    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        server.posts = []
        server.handle_error = lambda request, address: None  # some clients hang up
        if tls:
            server.socket = tls.wrap_socket(server.socket, server_side=True)
        threading.Thread(target=server.serve_forever, args=(0.01,)).start()
        try:
            yield server
        finally:
            server.shutdown()


@pytest.fixture
def service():
    with running(serving(new_server(AUTHORITY, ["gpu.test", "127.0.0.1"]))) as server:
        yield server


@pytest.fixture
def proxy(monkeypatch):
    for name in [name for name in os.environ if name.lower().endswith("_proxy")]:
        monkeypatch.delenv(name)
    with running() as server:
        monkeypatch.setenv("all_proxy", f"http://zo%C3%AB:p%40ss@127.0.0.1:{server.server_port}")
        yield server


@pytest.fixture(params=["127.0.0.1", "gpu.test"], ids=["direct", "tunnel"])
def session(request, service, proxy, tmp_path):
    (tmp_path / "ca.pem").write_text(AUTHORITY.certificate)
    session = Session(
        f"https://{request.param}:{service.server_port}", "zoë", "пароль", verify=str(tmp_path / "ca.pem")
    )
    yield session
    session.close()


def test_the_service_gets_its_own_credentials_and_not_the_proxys(session):
    received = session.get("/x")
    assert base64.b64decode(received["authorization"].removeprefix("Basic ")).decode() == "zoë:пароль"
    assert f"https://{received['host']}" == session.base
    assert "proxy-authorization" not in received


def test_only_the_pinned_authority_is_trusted(session, tmp_path):
    (tmp_path / "ca.pem").write_text(new_authority().certificate)
    with pytest.raises(ClientError, match=r"CERTIFICATE_VERIFY_FAILED.*trusts only") as failure:
        session.post("/x")
    assert type(failure.value) is ClientError


def test_a_check_that_is_turned_off_prints_no_warning(session, recwarn):
    session.verify = False
    assert session.get("/x")["path"] == "/x"
    assert not recwarn.list


def test_a_name_of_dots_addresses_no_other_resource(session):
    assert session.get(f"/servers/a/volumes/{segment('..')}")["path"] == "/servers/a/volumes/%2E%2E"


def test_a_change_without_a_reply_is_sent_once_and_may_have_been_carried_out(session, service):
    with pytest.raises(OutcomeUnknown):
        session.post("/x")
    assert service.posts == ["/x"]


def test_that_holds_for_a_proxy_that_forwards_requests(proxy):
    with pytest.raises(OutcomeUnknown):
        Session("http://gpu.test").post("/x")
    assert proxy.posts == ["http://gpu.test/x"]


def test_a_refused_tunnel_is_the_proxys_fault(proxy, monkeypatch):
    monkeypatch.setenv("all_proxy", f"http://127.0.0.1:{proxy.server_port}")
    with pytest.raises(ClientError, match=r"through the environment's proxy: .*407") as failure:
        Session("https://gpu.test").post("/x")
    assert type(failure.value) is ClientError


def test_an_international_name_and_a_login_in_the_address_are_encoded(proxy):
    received = Session("http://ann:p%40ss@bücher.test:8774/gpu/").get("/x")
    assert received["path"] == "http://xn--bcher-kva.test:8774/gpu/x"
    assert (received["authorization"], received["proxy-authorization"]) == ("Basic YW5uOnBAc3M=", PROXY_LOGIN)


def test_a_download_that_ends_early_is_an_error(session):
    with session.downloading("/whole") as (size, chunks):
        assert len(b"".join(chunks)) == size
    with pytest.raises(ClientError, match="was interrupted"), session.downloading("/cut") as (_, chunks):
        list(chunks)


@pytest.mark.parametrize("session", ["127.0.0.1"], indirect=True)
def test_an_upload_that_is_refused_early_shows_the_reason(session):
    with pytest.raises(ClientError, match="too large"):
        session.send("PUT", "/x", {}, content=(bytes(1 << 20) for _ in range(64)))


def test_an_unreadable_upload_is_not_blamed_on_the_service(session):
    def chunks():
        raise OSError(errno.EIO, "Input/output error")
        yield

    with pytest.raises(ClientError, match=r"cannot read the data to upload: .*Input/output"):
        session.send("PUT", "/x", {}, content=chunks())
