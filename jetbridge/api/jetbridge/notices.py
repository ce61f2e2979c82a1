"""/jetbridge/v1/notices: what the caller has been told about their servers and reservations, and admins about faults."""

from __future__ import annotations

from typing import Annotated

from fastapi import APIRouter, Query
from pydantic import Field

from jetbridge.api.call import Call, ComputeCall
from jetbridge.api.compute.server_views import timestamp
from jetbridge.api.fields import MAX_INT, Body
from jetbridge.api.identity.routes import AuthenticatorOf
from jetbridge.api.jetbridge.access import PREFIX
from jetbridge.api.policy import needs
from jetbridge.api.results import returns, returns_nothing
from jetbridge.db import choices, notices
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.model.notice import NEWS_FOR, OF_RESERVATIONS, OF_SERVERS, Kind, Notice
from jetbridge.model.server_changes import with_names
from jetbridge.steps import current_notices
from jetbridge.views.notices import NoticeList, NoticeView

MAX_LISTED = 1000
FAULTS = "jetbridge:notices:faults"
_NO_WARNINGS = (Kind.STARTED, Kind.REACHABLE, Kind.RESERVATION_BEGUN, Kind.RESOLVED, Kind.RULES_CHANGED)


class Dismissal(Body):
    ids: Annotated[tuple[Annotated[int, Field(strict=True, ge=1, le=MAX_INT)], ...], Field(max_length=MAX_LISTED)]


router = APIRouter(prefix=f"{PREFIX}/notices")


@router.get("", dependencies=[needs("jetbridge:notices:list")], **returns(NoticeList))
def index(
    call: ComputeCall,
    authenticator: AuthenticatorOf,
    current: bool = False,
    project: bool = False,
    limit: Annotated[int, Query(ge=1, le=MAX_LISTED)] = MAX_LISTED,
) -> NoticeList:
    """List the caller's ``notices`` in their present project, the newest first. An admin also gets those about faults.

    They are about what the caller owns, the turns that they asked for, and what belongs to users who have left the project.
    ``current`` keeps only those that need attention now. ``project`` adds those of the project's other members.
    """
    context, now = call.context, utcnow()
    members, admins = authenticator.member_ids(context.project), call.allowed(FAULTS)
    skipped, since = () if project else members, now - NEWS_FOR if current else None
    with call.services.database.read() as conn:
        found = notices.newest(
            conn, context.project, context.user, MAX_LISTED, admins=admins, members=skipped, since=since
        )
        found = [
            each for each in found if _is_for(call, each, members) or (project and each.project_id == context.project)
        ]
        current_ids = {each.id for each in current_notices.current(conn, found, context.user, now)}
        shows_names = bool(found) and (context.is_admin or choices.shows_names(conn))
    listed = [each for each in found if each.id in current_ids or not current][:limit]
    listed = with_names(listed, authenticator.user_name, across_projects=shows_names)
    endpoint = call.services.settings.api_public_endpoint
    return {"notices": [_view(each, endpoint, is_current=each.id in current_ids) for each in listed]}


@router.post("/dismiss", dependencies=[needs("jetbridge:notices:dismiss")], **returns_nothing())
def dismiss(body: Dismissal, call: ComputeCall, authenticator: AuthenticatorOf) -> None:
    """Make the caller's notices with these ``ids`` no longer current. Other ids are ignored.

    A notice about a fault is dismissed for all admins, and one for the whole project for all its members.
    """
    members = authenticator.member_ids(call.context.project)

    def write(conn: Connection) -> None:
        found = [each for each in notices.get(conn, body.ids) if _is_for(call, each, members)]
        notices.dismiss(conn, found, call.context.user)

    call.services.database.write(write)


def _is_for(call: Call, notice: Notice, members: frozenset[str] | None) -> bool:
    context = call.context
    if notice.project_id is None:
        return call.allowed(FAULTS)
    if notice.project_id != context.project:
        return context.is_admin and context.user in notice.recipients()
    return context.user in notice.recipients(members if notice.user_id else [context.user])


def _view(notice: Notice, public_endpoint: str | None, *, is_current: bool) -> NoticeView:
    return {
        "id": notice.id,
        "kind": notice.kind.value,
        "level": "info" if notice.kind in _NO_WARNINGS else "warning",
        "title": notice.title,
        "name": notice.name,
        "server_id": notice.subject if notice.kind in OF_SERVERS else None,
        "server_ids": notice.server_ids,
        "reservation_id": notice.subject if notice.kind in OF_RESERVATIONS else None,
        "user_id": notice.user_id,
        "for_admins": notice.project_id is None,
        "sentence": notice.sentence.view(),
        "created_at": timestamp(notice.created_at),
        "due_at": timestamp(notice.due_at),
        "current": is_current,
        "path": notice.path,
        "link": notice.link(public_endpoint),
    }
