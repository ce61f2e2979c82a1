"""/jetbridge/v1/requests/KEY: what has become of a request whose reply was lost."""

from __future__ import annotations

from fastapi import APIRouter, Request

from jetbridge.api.call import ComputeCall
from jetbridge.api.jetbridge.access import PREFIX
from jetbridge.api.middleware.replies import RecentReplies, request_id_prefix
from jetbridge.api.results import returns
from jetbridge.db import actions
from jetbridge.views.requests import RequestOutcome

router = APIRouter(prefix=PREFIX)


@router.get("/requests/{key}", **returns(RequestOutcome))
def show(key: str, request: Request, call: ComputeCall) -> RequestOutcome:
    """Find the caller's change that had this random ``key`` in its header ``Jetbridge-Request-Key``.

    The API's process keeps a reply for up to 15 minutes. After that or a restart, only a request in a server's history
    is found, as ``accepted``. An ``unknown`` request of another kind may have been carried out.

    While a successful reply is kept, a request with the same key, method and URL gets it, and is not carried out.
    """
    replies: RecentReplies = request.app.state.replies
    outcome = RequestOutcome(state="unknown", request_id=None, status=None, body=None, server_id=None)
    if reply := replies.find(call.context.user, key):
        if reply.status is None:
            return {**outcome, "state": "running", "request_id": reply.request_id}
        body = reply.body.decode(errors="replace")
        return {**outcome, "state": "answered", "request_id": reply.request_id, "status": reply.status, "body": body}
    with call.services.database.read() as conn:
        recorded = actions.recent_request(conn, call.context.user, request_id_prefix(key))
    if recorded is None:
        return outcome
    request_id, server_id = recorded
    return {**outcome, "state": "accepted", "request_id": request_id, "server_id": server_id}
