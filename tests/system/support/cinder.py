"""A stand-in for Cinder that returns the connections that a test chooses."""

import json
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer
from uuid import uuid4

import pytest


class Cinder(HTTPServer):
    """The attachment API of Cinder 29. A PUT stores what the back end says now, and needs another completion."""

    def __init__(self):
        super().__init__(("127.0.0.1", 0), Handler)
        self.attachments, self.back_end, self.failure, self.created = {}, {}, None, []

    def answer(self, method, collection, key, body):
        if (collection, key) == ("volumes", "detail"):
            return 200, {"volumes": self.created}
        if (collection, key) == ("volumes", None):
            self.created.append({**body["volume"], "id": str(uuid4()), "status": "creating"})
            return 202, {"volume": self.created[-1]}
        if collection == "volumes":
            return 200, {"volume": {"id": key, "size": 1, "status": "available"}}
        if key == "detail":
            return 200, {"attachments": list(self.attachments.values())}
        if key is None:
            key, fields = str(uuid4()), body["attachment"]
            self.attachments[key] = {"id": key, "volume_id": fields["volume_uuid"], "instance": fields["instance_uuid"]}
            self.attachments[key]["status"] = "reserved"
        elif method == "PUT" and self.failure:
            return self.failure[0], {"fault": {"message": self.failure[1]}}
        elif method == "PUT":
            info = {"driver_volume_type": "rbd", "name": "pool/volume", "ports": ["6789"], **self.back_end}
            self.attachments[key] |= {"status": "attaching", "connection_info": info}
        elif method == "POST":
            self.attachments[key]["status"] = "attached"
        return 200, {"attachment": self.attachments.pop(key) if method == "DELETE" else self.attachments[key]}


class Handler(BaseHTTPRequestHandler):
    def handle_any(self):
        collection, key, *_ = (*self.path.partition("?")[0].split("/")[2:], None)
        body = json.loads(self.rfile.read(int(self.headers.get("Content-Length", 0))) or "null")
        status, reply = self.server.answer(self.command, collection, key, body)
        self.send_response(status)
        self.end_headers()
        self.wfile.write(json.dumps(reply).encode())

    do_GET = do_POST = do_PUT = do_DELETE = handle_any


@pytest.fixture(scope="module")
def cinder():
    with Cinder() as server:
        threading.Thread(target=server.serve_forever, args=(0.05,)).start()
        yield server
        server.shutdown()


def attach(guest, volume):
    body = {"volumeAttachment": {"volumeId": volume}}
    return guest.cloud.client.post(f"/servers/{guest.id}/os-volume_attachments", json=body)
