"""Users and invitations as JSON, for the API and for ``jetbridge user``."""

from __future__ import annotations

from datetime import UTC, datetime

from jetbridge.formats.invitation import Invitation
from jetbridge.identity.overrides import Account
from jetbridge.views.users import InvitationView, UserView


def user_view(account: Account) -> UserView:
    principal = account.entry.principal
    return {
        "name": principal.user_name,
        "project": principal.project_name,
        "roles": sorted(principal.roles),
        "id": principal.user_id,
        "project_id": principal.project_id,
        "status": "active" if account.has_password else "invited",
        "invitation_expires_at": _expiry(account),
    }


def invitation_view(account: Account, invitation: Invitation) -> InvitationView:
    return {"url": invitation.url, "expires_at": _expiry(account)}


def _expiry(account: Account) -> str | None:
    seconds = account.stored.invitation_expires
    return None if seconds is None else datetime.fromtimestamp(seconds, UTC).strftime("%Y-%m-%dT%H:%M:%SZ")
