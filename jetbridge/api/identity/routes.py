"""A small Identity API: /identity/v3. Tokens for the users of the password file, the catalog, and names for ids."""

from __future__ import annotations

import hashlib
import time
from collections.abc import Iterable, Mapping
from dataclasses import replace
from datetime import UTC, datetime
from functools import partial
from typing import Annotated, Any

from anyio import to_thread
from fastapi import APIRouter, Body, Depends, Request, Response
from fastapi.responses import JSONResponse

from jetbridge.api import placement, policy
from jetbridge.api.fields import is_line
from jetbridge.api.logins import run_throttled
from jetbridge.api.middleware.auth import authenticator_of, client_of, principal_of
from jetbridge.api.services import ApiServices
from jetbridge.errors import Invalid, NotFound, Unauthorized
from jetbridge.identity.authenticator import Authenticator
from jetbridge.identity.directory import find
from jetbridge.identity.users import Principal, require_long_enough
from jetbridge.model.user import stable_id
from jetbridge.policy import engine as policy_engine

REGION = "RegionOne"
APPLICATION_CREDENTIAL = "application_credential"
DOMAIN = {"id": "default", "name": "Default"}
_COMPUTE_PATH = "/compute/v2.1"
SERVICES = (
    # type, name, path of the endpoint
    ("compute", "nova", _COMPUTE_PATH),
    ("image", "glance", "/image"),
    ("identity", "keystone", "/identity/v3"),
    ("network", "neutron", "/network"),
    ("block-storage", "cinder", "/volume/v3"),
    ("volumev3", "cinderv3", "/volume/v3"),  # the only type that Packer, Libcloud and older gophercloud look for
    ("accelerator", "cyborg", "/accelerator/v2"),
)

PrincipalOf = Annotated[Principal, Depends(principal_of)]
AuthenticatorOf = Annotated[Authenticator, Depends(authenticator_of)]


router = APIRouter(prefix="/identity", include_in_schema=False)


def _base(request: Request) -> str:
    return str(request.base_url).rstrip("/")


def compute_url(request: Request) -> str:
    return _base(request) + _COMPUTE_PATH


def _stable_id(*parts: str) -> str:
    return hashlib.sha256(" ".join(parts).encode()).hexdigest()[:32]


def role_view(name: str) -> dict[str, Any]:
    return {"id": _stable_id("role", name), "name": name, "domain_id": None}


def _version(request: Request) -> dict[str, Any]:
    return {
        "id": "v3.14",
        "status": "stable",
        "updated": "2020-04-07T00:00:00Z",
        "links": [{"rel": "self", "href": f"{_base(request)}/identity/v3/"}],
        "media-types": [{"base": "application/json", "type": "application/vnd.openstack.identity-v3+json"}],
    }


@router.get("")
def versions(request: Request) -> Response:
    return JSONResponse({"versions": {"values": [_version(request)]}}, status_code=300)


@router.get("/v3")
def version(request: Request) -> Any:
    return {"version": _version(request)}


# --- tokens ---------------------------------------------------------------------------------------


def authenticate(
    authenticator: Authenticator, body: Mapping[str, Any], client: str = "an unknown address"
) -> Principal:
    """Authenticate the body of POST /auth/tokens. Raises ``Invalid`` or ``Unauthorized``."""
    auth = _mapping(body, "auth")
    identity = _mapping(auth, "identity")
    methods = identity.get("methods")
    if methods == ["password"]:
        user = _mapping(_mapping(identity, "password"), "user")
        name, password = user.get("name"), user.get("password")
        if name is None and isinstance(user.get("id"), str):
            names = {principal.user_id: principal.user_name for principal in authenticator.principals()}
            name = names.get(user["id"], "")
        if not isinstance(name, str) or not isinstance(password, str):
            raise Invalid(reason="auth.identity.password.user needs name (or id) and password")
        principal = authenticator.check_password(name, password, client)
    elif methods == ["token"]:
        token = _mapping(identity, "token").get("id")
        if not isinstance(token, str):
            raise Invalid(reason="auth.identity.token needs id")
        principal, _ = authenticator.check_token(token)
    elif methods == [APPLICATION_CREDENTIAL]:
        principal = authenticator.check_application_credential(*_named_credential(identity), client)
    else:
        raise Unauthorized(
            reason=f"auth.identity.methods={methods!r}: use ['password'], ['token'] or [{APPLICATION_CREDENTIAL!r}]"
        )
    _check_scope(authenticator, principal, auth.get("scope"))
    return principal


def _named_credential(identity: Mapping[str, Any]) -> tuple[dict[str, str], str]:
    """Return the fields that identify an application credential, and its secret. Raises ``Invalid``."""
    given = _mapping(identity, APPLICATION_CREDENTIAL)
    wanted: dict[str, Any] = {"id": given.get("id")}
    if not wanted["id"]:
        user = _mapping(given, "user") if "user" in given else {}
        user_id = stable_id("user", user["name"]) if is_line(user.get("name")) else None
        wanted = {"name": given.get("name"), "user_id": user.get("id") or user_id}
    if not isinstance(given.get("secret"), str) or not all(map(is_line, wanted.values())):
        raise Invalid(reason=f"auth.identity.{APPLICATION_CREDENTIAL} needs secret, and id or both name and user")
    return wanted, given["secret"]


def _check_scope(authenticator: Authenticator, principal: Principal, scope: Any) -> None:
    if scope is None or scope == "unscoped" or authenticator.open_to_all:
        return
    project = scope.get("project") if isinstance(scope, Mapping) else None
    if not isinstance(project, Mapping):
        raise Unauthorized(reason="a token can only be for a project: give auth.scope.project a name or an id")
    if project.get("id") != principal.project_id and project.get("name") != principal.project_name:
        raise Unauthorized(
            reason=f"user {principal.user_name} is not in project {project.get('name') or project.get('id')!r}."
            " After a change of project, `jetbridge login ADDRESS` updates clouds.yaml"
        )


def _mapping(parent: Mapping[str, Any], key: str) -> Mapping[str, Any]:
    value = parent.get(key)
    if not isinstance(value, Mapping):
        raise Invalid(reason=f"the body needs an object named {key!r}")
    return value


def token_view(principal: Principal, expires: float, request: Request, method: str = "password") -> dict[str, Any]:
    used = principal.delegation
    credential = {APPLICATION_CREDENTIAL: {"id": used.id, "name": used.name, "restricted": True}} if used else {}
    return {
        "token": {
            "methods": list(credential) or [method],
            **credential,
            "user": {
                "id": principal.user_id,
                "name": principal.user_name,
                "domain": DOMAIN,
                "password_expires_at": None,
            },
            "project": {"id": principal.project_id, "name": principal.project_name, "domain": DOMAIN},
            "is_domain": False,
            "roles": [{"id": _stable_id("role", role), "name": role} for role in sorted(principal.roles)],
            "catalog": catalog(request),
            "audit_ids": [_stable_id("audit", principal.user_id, str(expires))[:22]],
            "issued_at": _time(time.time()),
            "expires_at": _time(expires),
        }
    }


def _time(seconds: float) -> str:
    return datetime.fromtimestamp(seconds, UTC).strftime("%Y-%m-%dT%H:%M:%S.%fZ")


@router.post("/v3/auth/tokens")
async def issue(request: Request, authenticator: AuthenticatorOf, body: Annotated[dict[str, Any], Body()]) -> Response:
    principal = await run_throttled(
        partial(authenticate, authenticator, body, client_of(request)), request.state.bcrypt_threads
    )
    identity = body["auth"]["identity"]
    (method,) = identity["methods"]
    parent = identity["token"]["id"] if method == "token" else None
    token, expires = await to_thread.run_sync(authenticator.issue_token, principal, parent)
    view = token_view(principal, expires, request, method)
    return JSONResponse(view, status_code=201, headers={"X-Subject-Token": token})


@router.get("/v3/auth/tokens")
@router.head("/v3/auth/tokens")
def validate(request: Request, authenticator: AuthenticatorOf) -> Response:
    token = _subject_token(request)
    try:
        owner, expires = authenticator.check_token(token)
    except Unauthorized as error:
        raise NotFound(f"The token could not be found: {error.message}") from None
    policy_engine.require(request.state.context, "identity:validate_token", owner.project_id, owner.user_id)
    return JSONResponse(token_view(owner, expires, request), headers={"X-Subject-Token": token})


@router.delete("/v3/auth/tokens", status_code=204)
def revoke(request: Request, authenticator: AuthenticatorOf) -> None:
    token = _subject_token(request)
    owner, _ = authenticator.check_token(token)
    policy_engine.require(request.state.context, "identity:revoke_token", owner.project_id, owner.user_id)
    authenticator.revoke_token(token)


def _subject_token(request: Request) -> str:
    token = request.headers.get("x-subject-token")
    if token is None:
        raise Invalid(reason="the header X-Subject-Token is missing: send the token to validate or revoke in it")
    return token


# --- catalog --------------------------------------------------------------------------------------


def _services(request: Request) -> list[tuple[str, str, str]]:
    """Return the type, name and URL of each service, as the caller reaches it."""
    services: ApiServices = request.app.state.services
    external_urls = {
        "image": services.settings.glance.endpoint_override if services.glance else None,
        "network": services.settings.neutron.endpoint_override,
        **dict.fromkeys(("block-storage", "volumev3"), services.settings.cinder.endpoint_override),
        "accelerator": None if services.accelerators else services.settings.cyborg.endpoint_override,
    }
    served = [*SERVICES, ("placement", "placement", placement.PREFIX)] if placement.is_served(services) else SERVICES
    return [(kind, name, external_urls.get(kind) or f"{_base(request)}{path}") for kind, name, path in served]


def catalog(request: Request) -> list[dict[str, Any]]:
    return [
        {
            "id": _stable_id("service", kind),
            "type": kind,
            "name": name,
            "endpoints": [
                {
                    "id": _stable_id("endpoint", kind, interface),
                    "interface": interface,
                    "region": REGION,
                    "region_id": REGION,
                    "url": url,
                }
                for interface in ("public", "internal", "admin")
            ],
        }
        for kind, name, url in _services(request)
    ]


@router.get("/v3/auth/catalog")
def show_catalog(request: Request) -> Any:
    return {"catalog": catalog(request), "links": {"self": str(request.url)}}


@router.get("/v3/services")
def list_services(request: Request) -> Any:
    wanted = {"type": request.query_params.get("type"), "name": request.query_params.get("name")}
    found = [
        {"id": _stable_id("service", kind), "type": kind, "name": name, "enabled": True}
        for kind, name, _ in _services(request)
        if wanted["type"] in (None, kind) and wanted["name"] in (None, name)
    ]
    return {"services": found, "links": _links(request)}


@router.get("/v3/endpoints")
def list_endpoints(request: Request) -> Any:
    found = [
        {**endpoint, "service_id": entry["id"], "enabled": True}
        for entry in catalog(request)
        for endpoint in entry["endpoints"]
    ]
    return {"endpoints": found, "links": _links(request)}


@router.get("/v3/regions")
def list_regions(request: Request) -> Any:
    return {"regions": [{"id": REGION, "description": "", "parent_region_id": None}], "links": _links(request)}


def _links(request: Request) -> dict[str, Any]:
    return {"self": str(request.url), "next": None, "previous": None}


# --- users and projects ---


def project_view(project_id: str, name: str) -> dict[str, Any]:
    return {
        "id": project_id,
        "name": name,
        "domain_id": DOMAIN["id"],
        "parent_id": DOMAIN["id"],
        "description": "",
        "enabled": True,
        "is_domain": False,
        "options": {},
        "tags": [],
    }


def user_view(principal: Principal) -> dict[str, Any]:
    return {
        "id": principal.user_id,
        "name": principal.user_name,
        "domain_id": DOMAIN["id"],
        "default_project_id": principal.project_id,
        "enabled": True,
        "options": {},
        "password_expires_at": None,
    }


def _visible_users(principal: Principal, authenticator: Authenticator) -> Iterable[Principal]:
    """Return the users that the caller may list: all for an admin, otherwise only the caller."""
    context = replace(principal.context(""), policy=authenticator.policy())
    return authenticator.principals() if policy_engine.allowed(context, "identity:list_users") else (principal,)


def _projects(principals: Iterable[Principal]) -> list[dict[str, Any]]:
    by_id = {principal.project_id: principal.project_name for principal in principals}
    return [project_view(project_id, name) for project_id, name in sorted(by_id.items(), key=lambda item: item[1])]


def _filter_by_name(views: Iterable[dict[str, Any]], request: Request) -> list[dict[str, Any]]:
    name = request.query_params.get("name")
    return [view for view in views if name in (None, view["name"])]


def _find_by_id(views: Iterable[dict[str, Any]], key: str, noun: str) -> dict[str, Any]:
    for view in views:
        if view["id"] == key:
            return view
    raise NotFound(noun=noun, key=key)


@router.get("/v3/projects")
def list_projects(request: Request, authenticator: AuthenticatorOf, principal: PrincipalOf) -> Any:
    found = _filter_by_name(_projects(_visible_users(principal, authenticator)), request)
    return {"projects": found, "links": _links(request)}


@router.get("/v3/auth/projects")
def own_projects(request: Request, principal: PrincipalOf) -> Any:
    return {"projects": _projects([principal]), "links": _links(request)}


@router.get("/v3/projects/{key}")
def show_project(key: str, authenticator: AuthenticatorOf, principal: PrincipalOf) -> Any:
    return {"project": _find_by_id(_projects(_visible_users(principal, authenticator)), key, "Project")}


@router.get("/v3/users")
def list_users(request: Request, authenticator: AuthenticatorOf, principal: PrincipalOf) -> Any:
    found = _filter_by_name(map(user_view, _visible_users(principal, authenticator)), request)
    return {"users": found, "links": _links(request)}


@router.get("/v3/users/{key}")
def show_user(key: str, authenticator: AuthenticatorOf, principal: PrincipalOf) -> Any:
    return {"user": _find_by_id(map(user_view, _visible_users(principal, authenticator)), key, "User")}


@router.get("/v3/users/{key}/projects")
def projects_of_user(key: str, request: Request, authenticator: AuthenticatorOf, principal: PrincipalOf) -> Any:
    owners = [each for each in _visible_users(principal, authenticator) if each.user_id == key]
    if not owners:
        raise NotFound(noun="User", key=key)
    return {"projects": _projects(owners), "links": _links(request)}


@router.get("/v3/domains")
def list_domains(request: Request) -> Any:
    return {
        "domains": _filter_by_name([{**DOMAIN, "enabled": True, "description": ""}], request),
        "links": _links(request),
    }


@router.get("/v3/domains/{key}")
def show_domain(key: str) -> Any:
    return {"domain": _find_by_id([{**DOMAIN, "enabled": True, "description": ""}], key, "Domain")}


@router.get("/v3/roles")
def list_roles(request: Request, authenticator: AuthenticatorOf, principal: PrincipalOf) -> Any:
    names = sorted({role for each in _visible_users(principal, authenticator) for role in each.roles})
    found = map(role_view, names)
    return {"roles": _filter_by_name(found, request), "links": _links(request)}


CHANGE_PASSWORD = "identity:change_password"


@router.post("/v3/users/{key}/password", status_code=204, dependencies=[policy.needs(CHANGE_PASSWORD)])
async def change_password(
    key: str, request: Request, authenticator: AuthenticatorOf, body: Annotated[dict[str, Any], Body()]
) -> None:
    policy_engine.require(request.state.context, CHANGE_PASSWORD, None, key)
    old, new = (_mapping(body, "user").get(field) for field in ("original_password", "password"))
    if not isinstance(old, str) or not isinstance(new, str):
        raise Invalid(reason="user needs original_password and password")

    def change() -> None:
        directory = authenticator.require_directory()
        authenticator.check_real_password(find(directory.accounts(), key).stored.name, old, client_of(request))
        require_long_enough(new)
        directory.change_own_password(key, new)

    await run_throttled(change, request.state.bcrypt_threads)
