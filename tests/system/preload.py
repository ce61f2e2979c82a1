"""Does in the fork server what each child of ``tests.system.child`` would otherwise repeat: a third of its CPU time."""

import gc

import pytest  # noqa: F401  (a child imports its parent's main module)
import uvicorn.loops.auto  # noqa: F401
from fastapi.routing import iter_route_contexts
from oslo_utils.imageutils import format_inspector  # noqa: F401

import tests.system.child  # noqa: F401
from jetbridge.api import app

DEFAULT_APIS = app._Served(identity=True, images=True, networks=True, volumes=True, placement=True, accelerators=True)

# FastAPI analyses a route when it is first listed or tried.
list(iter_route_contexts(app._routes(DEFAULT_APIS)))
gc.freeze()  # or each child's first collection would copy every page
