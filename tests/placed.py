"""Assigns a server to a host by writing only to the database. Its claim has no devices."""

from __future__ import annotations

from uuid import uuid4

from jetbridge.db import claims, servers
from jetbridge.db.clock import utcnow
from jetbridge.model.claim import Claim, Role
from jetbridge.model.request_spec import RequestSpec


def place(conn, uuid, host, node_id, topology=None):
    servers.place(conn, uuid, host, host, node_id)
    server = servers.get(conn, uuid)
    spec = RequestSpec(uuid, server.project_id, server.flavor, server.image_ref)
    claim = Claim(str(uuid4()), server, Role.CURRENT, host, node_id, spec, topology)
    claims.create(conn, claim, now=utcnow())
    return claim
