"""Validates Keystone tokens through keystonemiddleware, and forwards logins to Keystone."""

from __future__ import annotations

import time
from collections.abc import Mapping
from contextlib import suppress
from typing import Any
from urllib.parse import quote, urlencode

import requests
from keystoneauth1 import access, exceptions, identity, loading, session
from oslo_config import cfg

from jetbridge.config.settings import Settings
from jetbridge.errors import Forbidden, InvalidConfiguration, ServiceUnavailable, Unauthorized
from jetbridge.identity.name_cache import NameCache
from jetbridge.identity.users import Principal

GROUP = "keystone_authtoken"
TIMEOUT_SECONDS = 30
NAME_TIMEOUT_SECONDS = 3


def configure(conf: cfg.ConfigOpts, group: str, settings: Settings, **more: object) -> None:
    """Put the service user of ``[keystone_authtoken]`` into a library's option group."""
    conf.register_opts(loading.get_auth_plugin_conf_options("password"), group)
    user = settings.keystone_authtoken
    own = {**user.credentials, "cafile": user.cafile, "insecure": user.insecure, "region_name": user.region_name}
    for name, value in {"auth_type": "password", **own, **more}.items():
        # oslo.config expands $name in overrides too.
        conf.set_override(name, value.replace("$", "$$") if isinstance(value, str) else value, group)


def public_url(settings: Settings) -> str:
    """Return Keystone's address for clients."""
    return str(settings.keystone_authtoken_www_authenticate_uri or settings.keystone_authtoken.auth_url)


class Keystone:
    """Keystone is first contacted by a request. The constructor raises ``InvalidConfiguration``."""

    def __init__(self, settings: Settings) -> None:
        user = settings.keystone_authtoken
        if not user.auth_url:
            raise InvalidConfiguration(
                reason=f"[api]auth_strategy=keystone needs auth_url and a service user in [{GROUP}] of jetbridge.conf."
                " Without Keystone, use http_basic"
            )
        user.require(**user.credentials)
        from keystonemiddleware import auth_token

        self.url = public_url(settings)
        self.user_names = NameCache(self._user_name)
        self._member_ids: dict[str, tuple[float, frozenset[str] | None]] = {}
        self._root = user.auth_url.rstrip("/").removesuffix("/v3")
        self._session = session.Session(verify=user.verify, timeout=TIMEOUT_SECONDS)
        self._service_user = identity.Password(**user.credentials)
        conf = cfg.ConfigOpts()
        conf([], project="jetbridge", default_config_files=[], default_config_dirs=[], use_env=False)
        for group, options in auth_token.list_opts():
            conf.register_opts(options, group)
        configure(
            conf,
            GROUP,
            settings,
            www_authenticate_uri=self.url,
            interface=settings.keystone_authtoken_interface,
            token_cache_time=settings.keystone_authtoken_token_cache_time,
            service_token_roles=list(settings.keystone_authtoken_service_token_roles),
            service_token_roles_required=True,
            service_type="compute",
            http_connect_timeout=TIMEOUT_SECONDS,
            http_request_max_retries=1,
        )
        self._conf = conf
        self._middleware = self._new_middleware()
        self._last_used = time.time()

    def _new_middleware(self) -> Any:
        import webob
        from keystonemiddleware import auth_token

        return auth_token.AuthProtocol(webob.Response(), {"oslo_config_config": self._conf})

    def _validate(self, request: Any) -> int:
        """Return the middleware's status.

        It is replaced after the clock was set back, because it would sleep until the time at which it created its
        keystoneauth adapters. It creates one of them during a request.
        """
        if time.time() < self._last_used - 1:
            self._middleware, self._last_used = self._new_middleware(), time.time()
        try:
            return int(request.get_response(self._middleware).status_int)
        finally:
            self._last_used = max(self._last_used, time.time())

    def identify(self, method: str, path: str, headers: Mapping[str, str]) -> Principal:
        """Validate the request's user and service tokens. Raises ``Unauthorized``, ``Forbidden``, ``ServiceUnavailable``."""
        import webob

        tokens = {name: headers[name] for name in ("x-auth-token", "x-service-token") if name in headers}
        request = webob.Request.blank("/", method=method, headers=tokens)
        request.path_info = path  # the access rules of application credentials match the method and the path
        try:
            status = self._validate(request)
        except exceptions.ClientException as error:
            raise self._unavailable(error) from error
        if status == 401:
            raise Unauthorized(reason=f"send a valid token from Keystone at {self.url}")
        if status != 200:
            raise self._unavailable("it is unreachable, or it rejects the service user")
        user = request.environ["keystone.token_auth"].user
        if not user.project_id:
            raise Forbidden(reason="the token has no project scope. Log in to a project")
        roles = frozenset(role.lower() for role in user.role_names)
        expiry = access.create(body=request.environ["keystone.token_info"]).expires
        expires = expiry.timestamp() if expiry else 0.0
        self.user_names.remember(user.user_id, user.username)
        return Principal(user.user_id, user.username, user.project_id, user.project_name, roles, expires=expires)

    def forward(self, method: str, headers: Mapping[str, str], body: Any = None) -> requests.Response:
        """Send a client's request to /v3/auth/tokens, with the client's own credentials only."""
        tokens = {name: headers[name] for name in ("x-auth-token", "x-subject-token") if name in headers}
        url = f"{self._root}/v3/auth/tokens"
        try:
            return self._session.request(url, method, json=body, headers=tokens, raise_exc=False, log=False)
        except exceptions.ClientException as error:
            raise self._unavailable(error) from error

    def roles_by_project(self, user_id: str) -> dict[str, frozenset[str]]:
        """Return a user's present roles, or none for a disabled or deleted user. Raises ``ServiceUnavailable``."""
        user = self._get(f"users/{quote(user_id, safe='')}")
        if user is None or not user["user"].get("enabled", True):
            return {}
        query = urlencode({"user.id": user_id, "effective": "true", "include_names": "true"})
        roles: dict[str, frozenset[str]] = {}
        for each in (self._get(f"role_assignments?{query}") or {}).get("role_assignments", ()):
            if project := each["scope"].get("project"):
                roles[project["id"]] = roles.get(project["id"], frozenset()) | {each["role"]["name"].lower()}
        return roles

    def member_ids(self, project_id: str, max_age: float) -> frozenset[str] | None:
        """Like ``members``, from an answer that is at most ``max_age`` seconds old. None: Keystone does not say."""
        asked_at, found = self._member_ids.get(project_id, (None, None))
        if asked_at is None or time.monotonic() - asked_at >= max_age:
            with suppress(ServiceUnavailable):  # the last answer stays
                found = frozenset(each.user_id for each in self.members(project_id, NAME_TIMEOUT_SECONDS))
            self._member_ids[project_id] = time.monotonic(), found
        return found

    def members(self, project_id: str, timeout: float = TIMEOUT_SECONDS) -> list[Principal]:
        """Return the users who have roles in a project, disabled ones too. Raises ``ServiceUnavailable``."""
        query = urlencode({"scope.project.id": project_id, "effective": "true", "include_names": "true"})
        found: dict[str, Principal] = {}
        for each in (self._get(f"role_assignments?{query}", timeout) or {}).get("role_assignments", ()):
            user, roles = each["user"], frozenset({each["role"]["name"].lower()})
            if user["id"] in found:
                roles |= found[user["id"]].roles
            found[user["id"]] = Principal(user["id"], user["name"], project_id, each["scope"]["project"]["name"], roles)
        return list(found.values())

    def _user_name(self, user_id: str) -> str | None:
        found = self._get(f"users/{quote(user_id, safe='')}", NAME_TIMEOUT_SECONDS)
        return str(found["user"]["name"]) if found else None

    def _get(self, path: str, timeout: float = TIMEOUT_SECONDS) -> Any:
        """Ask as the service user. Return None if Keystone does not have the object."""
        try:
            response = self._session.get(
                f"{self._root}/v3/{path}", auth=self._service_user, raise_exc=False, log=False, timeout=timeout
            )
        except exceptions.ClientException as error:
            raise self._unavailable(error) from error
        if response.status_code == 403:
            raise self._unavailable("the service user may not read users and their roles. Give it the role admin")
        if response.status_code not in (200, 404):
            raise self._unavailable(f"it answered {response.status_code}")
        return response.json() if response.ok else None

    def _unavailable(self, cause: object) -> ServiceUnavailable:
        return ServiceUnavailable(reason=f"Keystone at {self._root} failed: {cause}. Check Keystone and [{GROUP}]")
