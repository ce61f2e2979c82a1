"""Gives a server what its guest needs in order to mount the shares that were added after its first boot."""

from __future__ import annotations

from jetbridge.db import servers
from jetbridge.db.connection import Connection
from jetbridge.extra_specs.resolve import stored_settings
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server import Server


def runs_cloud_init(server: Server, spec: RequestSpec) -> bool:
    return not (spec.cds.installer or stored_settings(server.flavor, spec.image_properties).windows)


def provide_config_drive(conn: Connection, server: Server, spec: RequestSpec) -> None:
    """cloud-init reads from the config drive which shares to mount."""
    if spec.added_shares and runs_cloud_init(server, spec):
        servers.update(conn, server.uuid, config_drive=True)
