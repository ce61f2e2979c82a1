"""Runs the released Cyborg's API and conductor in one process, with the fake driver's devices.

Run it in an environment with openstack-cyborg (``make suite NAME=cyborg``): ``python child.py FOLDER DATABASE_URL
COMPUTE_URL``.

Cyborg has no mode without Keystone, so a small middleware sets keystonemiddleware's headers from ``X-Test-Project`` and
``X-Test-Roles``. RPC uses oslo.messaging's in-memory transport. The agent is not started, because it needs its host's
provider in Placement. The driver's devices are stored directly instead.
"""

from __future__ import annotations

# isort: off
import cyborg.cmd  # noqa: F401 - as in Cyborg's programs, older releases set up eventlet before other imports

# isort: on
import json
import select
import sys
import threading
import uuid
from pathlib import Path
from socketserver import ThreadingMixIn
from typing import Any
from wsgiref.simple_server import WSGIRequestHandler, WSGIServer, make_server

HOST = "gpu1"
SERVICE_PROJECT = str(uuid.UUID(int=1))
"""The project of requests that have no X-Test-Project header."""


def prepare(conf: Path | str) -> None:
    from cyborg.common import service

    service.prepare_service(["cyborg", "--config-file", str(conf)])


def configure(folder: Path, database_url: str, compute_url: str, placement_url: str) -> None:
    conf = folder / "cyborg.conf"
    conf.write_text(
        f"""[DEFAULT]
transport_url = fake://
host = {HOST}
state_path = {folder}
use_stderr = true
[database]
connection = {database_url}
[oslo_concurrency]
lock_path = {folder}
[placement]
auth_type = none
endpoint_override = {placement_url}
[nova]
auth_type = none
endpoint_override = {compute_url}
"""
    )
    prepare(conf)


def make_tables() -> None:
    """Create the tables from Cyborg's models, which is faster than its migrations."""
    from cyborg.db.sqlalchemy import models
    from oslo_db.sqlalchemy import enginefacade

    models.Base.metadata.create_all(enginefacade.writer.get_engine())


def serve_conductor() -> Any:
    import oslo_messaging
    from cyborg.common import constants, rpc
    from cyborg.conductor.manager import ConductorManager
    from cyborg.objects import base

    target = oslo_messaging.Target(topic=constants.CONDUCTOR_TOPIC, server=HOST)
    server = rpc.get_server(
        target, [ConductorManager(constants.CONDUCTOR_TOPIC, HOST)], serializer=base.CyborgObjectSerializer()
    )
    server.start()
    return server


def fake_devices() -> list[str]:
    """Store the fake driver's devices, and return the resource provider UUIDs assigned to them."""
    from cyborg import objects
    from cyborg.accelerator.drivers.fake import FakeDriver
    from cyborg.context import RequestContext

    context = RequestContext(user_id="agent", project_id=SERVICE_PROJECT, is_admin=True, roles=["admin"])
    for device in FakeDriver().discover():
        device.create(context, HOST)
    providers = []
    for deployable in objects.Deployable.list(context):
        deployable.rp_uuid = str(uuid.uuid4())
        deployable.save(context)
        providers.append(deployable.rp_uuid)
    return providers


def application() -> Any:
    from cyborg.api.app import setup_app

    inner = setup_app()

    def add_keystone_headers(environ: dict[str, Any], start_response: Any) -> Any:
        roles = environ.get("HTTP_X_TEST_ROLES", "admin,member,reader,service")
        environ["HTTP_X_ROLES"] = roles
        environ["HTTP_X_PROJECT_ID"] = environ.get("HTTP_X_TEST_PROJECT", SERVICE_PROJECT)
        environ["HTTP_X_USER_ID"] = "user"
        environ["HTTP_X_IDENTITY_STATUS"] = "Confirmed"
        if "service" in roles.split(","):
            environ["HTTP_X_SERVICE_ROLES"] = "service"
            environ["HTTP_X_SERVICE_IDENTITY_STATUS"] = "Confirmed"
        return inner(environ, start_response)

    return add_keystone_headers


class Server(ThreadingMixIn, WSGIServer):
    daemon_threads = True


class QuietHandler(WSGIRequestHandler):
    def log_message(self, format: str, *args: Any) -> None:
        pass


class Router:
    """Routes to Cyborg's API, or to the Placement version document that Cyborg's conductor requests at startup."""

    cyborg: Any = None

    def __call__(self, environ: dict[str, Any], start_response: Any) -> Any:
        if not environ["PATH_INFO"].startswith("/placement"):
            return self.cyborg(environ, start_response)
        links = [{"rel": "self", "href": ""}]
        version = {"id": "v1.0", "status": "CURRENT", "min_version": "1.0", "max_version": "1.39", "links": links}
        start_response("200 OK", [("Content-Type", "application/json")])
        return [json.dumps({"versions": [version]}).encode()]


def main() -> None:
    folder, database_url, compute_url = Path(sys.argv[1]), *sys.argv[2:]
    router = Router()
    server = make_server("127.0.0.1", 0, router, server_class=Server, handler_class=QuietHandler)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    configure(folder, database_url, compute_url, f"http://127.0.0.1:{server.server_port}/placement")
    make_tables()
    conductor = serve_conductor()
    providers = fake_devices()
    router.cyborg = application()
    print(json.dumps({"port": server.server_port, "providers": providers}), flush=True)
    select.select([sys.stdin], [], [])  # until the test closes it; a read would block every eventlet thread
    server.shutdown()
    conductor.stop()


if __name__ == "__main__":
    main()
