"""A login through Jetbridge changes only the compute service of the catalog that Keystone gave."""

import json
import threading
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, HTTPServer

import pytest

from jetbridge.api.identity import forwarding
from jetbridge.config.settings import Settings
from tests.connections import connected
from tests.unit.api.app import URL, open_api

TOKENS = "/identity/v3/auth/tokens"


def token_with(compute):
    urls = {"compute": compute, "image": "https://controller:9292", "identity": "https://controller:5000/v3"}
    catalog = [
        {"type": kind, "endpoints": [{"interface": each, "region": "R", "url": url} for each in ("public", "internal")]}
        for kind, url in urls.items()
    ]
    return {"token": {"methods": ["password"], "catalog": catalog}}


@contextmanager
def api_before_keystone(folder, status, document):
    class Handler(BaseHTTPRequestHandler):
        def do_POST(self):
            self.rfile.read(int(self.headers["Content-Length"]))
            self.send_response(status)
            self.send_header("X-Subject-Token", "issued")
            self.end_headers()
            self.wfile.write(json.dumps(document).encode())

    with HTTPServer(("127.0.0.1", 0), Handler) as keystone:
        threading.Thread(target=keystone.serve_forever, args=(0.01,), daemon=True).start()
        options = dict.fromkeys(("username", "password", "project_name"), "a")
        options["auth_url"] = f"http://127.0.0.1:{keystone.server_port}/v3"
        settings = connected(Settings(auth_strategy="keystone"), keystone_authtoken=options)
        with open_api(folder, [forwarding.router], settings=settings) as api:
            yield api
        keystone.shutdown()


def test_the_catalog_names_jetbridge_as_the_compute_service_and_keeps_the_others(tmp_path):
    with api_before_keystone(tmp_path, 201, token_with("https://controller:8774/v2.1")) as api:
        (link,) = api.get("/identity/v3").json()["version"]["links"]
        response = api.post(f"{link['href']}auth/tokens", json={"auth": {}})
    assert response.json() == token_with(f"{URL}/compute/v2.1")
    assert response.headers["X-Subject-Token"] == "issued"


@pytest.mark.parametrize(("status", "document"), [(201, {"token": {"methods": []}}), (401, {"error": {"code": 401}})])
def test_an_unscoped_token_and_a_refusal_pass_unchanged(tmp_path, status, document):
    with api_before_keystone(tmp_path, status, document) as api:
        response = api.post(TOKENS, json={"auth": {}})
    assert (response.status_code, response.json()) == (status, document)
