"""With Keystone, a transfer ends with a revoked token, but outlasts an expired one and an outage."""

import json
import threading
import time
from http.server import BaseHTTPRequestHandler, HTTPServer

import pytest

from jetbridge.config.settings import Settings
from jetbridge.errors import Unauthorized
from jetbridge.identity.authenticator import Authenticator
from tests.connections import connected

HEADERS = {"x-auth-token": "the user's"}


class KeystoneHandler(BaseHTTPRequestHandler):
    """Answers version discovery, the service user's login and the validation of a token."""

    def do_GET(self):
        url, named = (
            f"http://127.0.0.1:{self.server.server_port}/v3",
            {"id": "1", "name": "a", "domain": {"id": "d", "name": "d"}},
        )
        token = {
            "expires_at": "2099-01-01T00:00:00Z",
            "methods": ["password"],
            "user": named,
            "project": named,
            "roles": [{"name": "member"}],
            "catalog": [{"id": "2", "type": "identity", "endpoints": [{"interface": "internal", "url": url}]}],
        }
        version = {"id": "v3.14", "status": "stable", "links": [{"rel": "self", "href": url}]}
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        body = json.dumps({"token": token} if "tokens" in self.path else {"version": version}).encode()
        self.send_response(self.server.validation if "X-Subject-Token" in self.headers else 200)
        self.send_header("X-Subject-Token", "the service's")
        self.send_header("Content-Length", len(body))
        self.end_headers()
        self.wfile.write(body)

    do_POST = do_GET


@pytest.fixture
def served():
    with HTTPServer(("127.0.0.1", 0), KeystoneHandler) as keystone:
        threading.Thread(target=keystone.serve_forever, args=(0.01,), daemon=True).start()
        options = dict.fromkeys(
            ("username", "password", "project_name", "user_domain_name", "project_domain_name"), "a"
        )
        options["auth_url"] = f"http://127.0.0.1:{keystone.server_port}/v3"
        uncached = Settings(auth_strategy="keystone", keystone_authtoken_token_cache_time=-1)
        settings = connected(uncached, keystone_authtoken=options)
        authenticator, keystone.validation = Authenticator.from_settings(settings), 200
        yield authenticator, keystone
        keystone.shutdown()


def test_only_a_token_that_is_refused_before_its_expiry_ends_a_transfer(served):
    authenticator, keystone = served
    principal = authenticator.keystone.identify("GET", "/file", HEADERS)
    assert time.gmtime(principal.expires).tm_year == 2099
    for keystone.validation in (200, 503):
        authenticator.check_request(principal, "GET", "/file", HEADERS)
    keystone.validation = 404
    with pytest.raises(Unauthorized):
        authenticator.check_request(principal, "GET", "/file", HEADERS)
    authenticator.clock = lambda: principal.expires
    authenticator.check_request(principal, "GET", "/file", HEADERS)


def test_tokens_are_validated_after_the_clock_is_set_back(served, monkeypatch):
    keystone, real = served[0].keystone, time.time
    before = keystone.identify("GET", "/file", HEADERS)
    monkeypatch.setattr(time, "time", lambda: real() - 3600)
    assert keystone.identify("GET", "/file", HEADERS) == before
