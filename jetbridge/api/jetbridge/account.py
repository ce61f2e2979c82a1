"""/jetbridge/v1/account: the caller's own account, and its login keys."""

from __future__ import annotations

import logging

from fastapi import APIRouter

from jetbridge.api.fields import Body, Line, Name
from jetbridge.api.identity.routes import AuthenticatorOf, PrincipalOf
from jetbridge.api.jetbridge.access import PREFIX
from jetbridge.api.policy import needs
from jetbridge.api.results import returns, returns_nothing
from jetbridge.identity import login_keys
from jetbridge.identity.directory import find
from jetbridge.identity.views import user_view
from jetbridge.model.admittance import LoginKey
from jetbridge.views.sign_on import LoginKeyList, LoginKeyView, NewLoginKey
from jetbridge.views.users import UserResult

logger = logging.getLogger(__name__)


class KeyRequest(Body):
    name: Name


router = APIRouter(prefix=f"{PREFIX}/account")


@router.get("", **returns(UserResult))
def show(authenticator: AuthenticatorOf, caller: PrincipalOf) -> UserResult:
    """Show your own account, with the end of its access."""
    return {"user": user_view(find(authenticator.require_directory().accounts(), caller.user_id))}


@router.get("/login-keys", dependencies=[needs("identity:list_application_credentials")], **returns(LoginKeyList))
def index(authenticator: AuthenticatorOf, caller: PrincipalOf) -> LoginKeyList:
    """List your ``login_keys``."""
    return {"login_keys": list(map(_view, authenticator.require_directory().login_keys(user_id=caller.user_id)))}


@router.post("/login-keys", dependencies=[needs("identity:create_application_credential")], **returns(NewLoginKey, 201))
def create(body: KeyRequest, authenticator: AuthenticatorOf, caller: PrincipalOf) -> NewLoginKey:
    """Create a login key, which a linked account uses in place of a password. ``name`` says on which computer."""
    key, secret = authenticator.require_directory().edit(lambda edit: login_keys.create(edit, caller, body.name))
    logger.info("User %a created login key %s (%a)", caller.user_name, key.id, key.name)
    return {"login_key": _view(key), "secret": secret}


@router.delete("/login-keys/{key}", dependencies=[needs("identity:delete_application_credential")], **returns_nothing())
def delete(key: Line, authenticator: AuthenticatorOf, caller: PrincipalOf) -> None:
    """Delete one of your login keys by its ID. Its tokens, consoles, tunnels and transfers end."""
    authenticator.require_directory().edit(lambda edit: login_keys.delete(edit, caller.user_id, key))
    logger.info("User %a deleted login key %s", caller.user_name, key)


def _view(key: LoginKey) -> LoginKeyView:
    return {"id": key.id, "name": key.name, "created_at": f"{key.created_at:%Y-%m-%dT%H:%M:%SZ}"}
