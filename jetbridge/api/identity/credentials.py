"""The routes of application credentials."""

from __future__ import annotations

import logging
from typing import Annotated, Any

from fastapi import APIRouter, Request
from pydantic import BeforeValidator, StringConstraints

from jetbridge import limits
from jetbridge.api.fields import Body, Json, Line, LongDescription, Name, Text
from jetbridge.api.identity.routes import AuthenticatorOf, PrincipalOf, role_view
from jetbridge.api.logins import run_throttled
from jetbridge.api.policy import needs
from jetbridge.errors import Forbidden, Invalid, NotFound
from jetbridge.identity.authenticator import Authenticator
from jetbridge.identity.credentials import new_credential
from jetbridge.model.application_credential import ApplicationCredential
from jetbridge.model.times import read_time
from jetbridge.policy import engine as policy_engine

logger = logging.getLogger(__name__)

router = APIRouter(prefix="/identity/v3/users/{user_id}/application_credentials", include_in_schema=False)

_CREATE, _LIST = "identity:create_application_credential", "identity:list_application_credentials"
_SHOW, _DELETE = "identity:get_application_credential", "identity:delete_application_credential"


class Role(Body, extra="ignore"):
    id: Line | None = None
    name: Line | None = None


class NewCredential(Body):
    name: Name
    description: LongDescription | None = None
    secret: Annotated[Text, StringConstraints(max_length=4096)] | None = None
    expires_at: Line | None = None
    roles: Annotated[list[Role] | None, BeforeValidator(limits.USER_ROLES.check)] = None
    unrestricted: bool | None = None
    access_rules: list[Json] | None = None


class CreateCredential(Body):
    application_credential: NewCredential


@router.post("", status_code=201, dependencies=[needs(_CREATE)])
async def create(
    user_id: Line, body: CreateCredential, request: Request, authenticator: AuthenticatorOf, caller: PrincipalOf
) -> Any:
    new, directory = body.application_credential, authenticator.require_directory()
    if user_id != caller.user_id:
        raise Forbidden("Users create only their own application credentials. Log in as that user.")
    if new.unrestricted:
        raise Invalid("unrestricted=true is not supported: no application credential can manage others. Leave it out.")
    if new.access_rules:
        raise Invalid("access_rules are not supported. Limit the credential with roles and expires_at instead.")
    try:
        expires_at = read_time(new.expires_at) if new.expires_at else None
    except ValueError as error:
        raise Invalid(f"Invalid expires_at={new.expires_at!r}: {error}.") from None
    names = {role_view(name)["id"]: name for name in caller.roles}
    roles = [names.get(role.id, role.id) if role.id else role.name or "" for role in new.roles or ()]

    def store() -> dict[str, Any]:
        credential, secret = new_credential(caller, new.name, new.description, new.secret, roles, expires_at)
        directory.add_credential(caller, credential)
        logger.info("User %a created application credential %s (%a)", caller.user_name, credential.id, new.name)
        return {**_view(request, credential), "secret": secret}

    return {"application_credential": await run_throttled(store, request.state.bcrypt_threads)}


@router.get("", dependencies=[needs(_LIST)])
def index(user_id: Line, request: Request, authenticator: AuthenticatorOf, name: str | None = None) -> Any:
    policy_engine.require(request.state.context, _LIST, None, user_id)
    found = authenticator.require_directory().credentials(user_id=user_id)
    return {
        "application_credentials": [_view(request, each) for each in found if name in (None, each.name)],
        "links": {"self": str(request.url), "next": None, "previous": None},
    }


@router.get("/{key}", dependencies=[needs(_SHOW)])
def show(user_id: Line, key: Line, request: Request, authenticator: AuthenticatorOf) -> Any:
    policy_engine.require(request.state.context, _SHOW, None, user_id)
    return {"application_credential": _view(request, _find(authenticator, user_id, key))}


@router.delete("/{key}", status_code=204, dependencies=[needs(_DELETE)])
def delete(user_id: Line, key: Line, request: Request, authenticator: AuthenticatorOf, caller: PrincipalOf) -> None:
    policy_engine.require(request.state.context, _DELETE, None, user_id)
    credential = _find(authenticator, user_id, key)
    authenticator.require_directory().delete_credential(credential.id)
    logger.info("User %a deleted application credential %s (%a)", caller.user_name, credential.id, credential.name)


def _find(authenticator: Authenticator, user_id: str, key: str) -> ApplicationCredential:
    for credential in authenticator.require_directory().credentials(user_id=user_id, id=key):
        return credential
    raise NotFound(noun="Application credential", key=key)


def _view(request: Request, credential: ApplicationCredential) -> dict[str, Any]:
    path = f"identity/v3/users/{credential.user_id}/application_credentials/{credential.id}"
    return {
        "id": credential.id,
        "name": credential.name,
        "description": credential.description,
        "user_id": credential.user_id,
        "project_id": credential.project_id,
        "roles": [role_view(name) for name in sorted(credential.roles)],
        "expires_at": credential.expires_at and credential.expires_at.isoformat(timespec="microseconds"),
        "unrestricted": False,
        "links": {"self": f"{request.base_url}{path}"},
    }
