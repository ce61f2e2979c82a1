"""Refuses a start or a move that no host can take, while the caller still waits for the response.

After a 202, ``openstack ... --wait`` cannot see such a failure: the server just keeps its status.
"""

from __future__ import annotations

import logging

from jetbridge.api.admin_commands import hide_admin_commands
from jetbridge.api.advice import advice
from jetbridge.api.call import Call
from jetbridge.api.compute.servers import SOURCE
from jetbridge.api.host_names import hidden_hosts, redact_hosts
from jetbridge.db import request_specs
from jetbridge.errors import Conflict, JetbridgeError
from jetbridge.model.needs import Quota
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server import Server
from jetbridge.model.workflow import CONFINED_BY_QUOTA, Action

logger = logging.getLogger(__name__)


def require_fit(call: Call, server: Server, action: Action, spec: RequestSpec, *, may_wait: bool = True) -> None:
    """Raise ``Conflict`` if the scheduler would refuse the workflow now. If it cannot tell, the workflow decides."""
    context, workflow = call.context, action.workflow
    may_wait = may_wait and workflow.may_wait
    assert workflow.transition is not None
    payload = {
        "server_uuid": server.uuid,
        "spec": request_specs.to_json(spec),
        "exclude_hosts": [server.host] if server.host and not workflow.may_stay else [],
        "may_wait": may_wait,
    }
    try:
        reply = call.services.bus.call(context, "scheduler", "check_move", payload, source=SOURCE)
    except JetbridgeError as error:
        logger.warning("[%s] Could not check whether server %s fits: %s", context.request_id, server.uuid, error)
        return
    if reply["refusal"] is None:
        return
    with call.services.database.read() as conn:
        refusal = hide_admin_commands(
            context, redact_hosts(hidden_hosts(conn, context, [reply["refusal"]]), reply["refusal"])
        )
        holders = advice(
            conn, context, spec, reply["rules"], call.services.settings.service_down_time, may_wait=may_wait
        )
    sentences = [
        f"Cannot '{workflow.transition.name}' instance {server.uuid}.",
        f"{refusal.rstrip('.')}.",
        holders,
    ]
    if action.needs.quota is Quota.SECOND_HOST_OR_STAY and spec.force_host is not None:
        sentences.insert(1, CONFINED_BY_QUOTA)
    raise Conflict(" ".join(filter(None, sentences)))
