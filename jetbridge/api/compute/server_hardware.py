"""The action that gives a server another hardware version. Its host defines the guest again at the next start."""

from __future__ import annotations

from typing import Annotated, Any

from fastapi import Response
from pydantic import Field

from jetbridge.api import fields
from jetbridge.api.call import Call
from jetbridge.api.compute.action_arguments import parse_argument
from jetbridge.api.compute.servers import admit
from jetbridge.db import actions, servers
from jetbridge.db.connection import Connection
from jetbridge.model.hardware_version import LATEST, ORIGINAL


class UpgradeHardware(fields.Body):
    version: Annotated[int, Field(strict=True, ge=ORIGINAL, le=LATEST)] = LATEST


def upgrade_hardware(call: Call, server_id: str, argument: Any) -> Response:
    version = parse_argument(UpgradeHardware, "jetbridge:upgradeHardware", argument).version
    context = call.context

    def write(conn: Connection) -> None:
        server, *_ = admit(call, conn, server_id, "upgrade-hardware")
        servers.update(conn, server.uuid, hardware_version=version)
        actions.start(
            conn, server.uuid, "upgradeHardware", context.request_id, user_id=context.user, project_id=context.project
        )
        actions.finish(conn, server.uuid, context.request_id)

    call.services.database.write(write)
    return Response(status_code=202)
