"""Runs a service once in the fork servers of ``child`` and ``forked_services``.

Each child then inherits the imports, the analysed routes and the compiled SQL, which cost more than most tests do.
"""

import gc
import os
import tempfile
from pathlib import Path

import pytest  # noqa: F401  (a child imports its parent's main module)

import tests.system.support.child  # noqa: F401
from tests import declared_results
from tests.servers.external_placement import DATABASE_VARIABLE
from tests.sql_cache import share_compiled_sql
from tests.system.support.cloud import Cloud, fleet, gpu, host

ACTIONS = {"os-stop": "SHUTOFF", "os-start": "ACTIVE", "migrate": "VERIFY_RESIZE", "confirmResize": "ACTIVE"}


def _run_a_service(folder: Path) -> None:
    cloud = Cloud(folder)
    cloud.write_fleet(fleet(host("h1", [gpu(1)]), host("h2", [gpu(1)])))
    cloud.start()
    server = cloud.boot(cloud.flavor("gpu", {"pci_passthrough:alias": "GPU:1"}), config_drive=True)
    cloud.wait(server, "ACTIVE")
    for action, status in ACTIONS.items():
        cloud.act(server, action)
        cloud.wait(server, status)
    cloud.stop()
    cloud.start()
    cloud.delete(server)
    cloud.wait_gone(server)
    cloud.client.get(f"{cloud.url}/no-such-route")  # FastAPI analyses a route when it is first tried
    cloud.stop()


os.environ.pop(DATABASE_VARIABLE, None)  # a child gets its Placement from the test
share_compiled_sql()
declared_results.check_responses(declared_results.respond_with_error)
with tempfile.TemporaryDirectory() as _folder:
    _run_a_service(Path(_folder))
gc.collect()
gc.freeze()  # or each child's first collection would copy every page
