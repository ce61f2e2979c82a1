"""Middleware that authenticates HTTP and WebSocket requests."""

from __future__ import annotations

import base64
import re
import uuid
from dataclasses import replace
from functools import partial

from anyio import CapacityLimiter, to_thread
from starlette.requests import HTTPConnection
from starlette.types import ASGIApp, Receive, Scope, Send

from jetbridge.api.faults import retry_after
from jetbridge.api.logins import run_throttled
from jetbridge.api.middleware.guards import refuse
from jetbridge.api.middleware.transfers import Transfer
from jetbridge.errors import Forbidden, JetbridgeError, Unauthorized
from jetbridge.files.backup_notes import USER as BACKUP_USER
from jetbridge.files.backup_notes import BackupNotes
from jetbridge.identity.authenticator import Authenticator
from jetbridge.identity.users import (
    ADMIN,
    ANONYMOUS,
    Principal,
)
from jetbridge.model.user import stable_id


def basic_credentials(header: str) -> tuple[str, str]:
    """Parse an ``Authorization: Basic`` header into user and password. Raises ``Unauthorized``."""
    scheme, _, encoded = header.partition(" ")
    if scheme.lower() != "basic":
        raise Unauthorized(reason=f"the scheme {scheme!r} of the Authorization header is not Basic")
    try:
        user, colon, password = base64.b64decode(encoded.strip(), validate=True).decode().partition(":")
    except ValueError:  # not base64, not ASCII, not UTF-8
        raise Unauthorized(reason="the Authorization header can't be decoded") from None
    if not colon:
        raise Unauthorized(reason="the Authorization header has no password")
    return user, password


# Version documents, by which clients find out how to authenticate.
_OPEN_GET = frozenset(
    [
        "",
        "/compute",
        "/compute/v2.1",
        "/image",
        "/image/versions",
        "/identity",
        "/identity/v3",
        "/network",
        "/volume",
        "/volume/v3",
        "/placement",
        "/accelerator",
        "/accelerator/v2",
        "/jetbridge/v1",
        "/jetbridge/v1/authority",
        "/jetbridge/v1/client/installer",
        "/jetbridge/v1/client/wheel",
    ]
)
_OPEN_POST = frozenset(
    [
        "/identity/v3/auth/tokens",
        "/jetbridge/v1/invitations/redeem",
        "/jetbridge/v1/sign-on/start",
        "/jetbridge/v1/sign-on/finish",
    ]
)
TICKETED = ("/remote-console/",)
"""Path prefixes whose handlers check a ticket themselves."""
_BACKUP_REQUESTS = re.compile(
    r"\w+ /jetbridge/v1/backups(/[\w-]+)?|GET /jetbridge/v1/(servers|volumes)/[^/]+/archive(/fingerprint)?"
)
"""All that the nightly backup's credential admits."""
_BACKUP = replace(ADMIN, user_id=stable_id("service", BACKUP_USER), user_name=BACKUP_USER)


class AuthenticationMiddleware:
    """Puts the caller's context and principal into the request's state, or refuses the request."""

    def __init__(self, app: ASGIApp, authenticator: Authenticator, backup_notes: BackupNotes | None = None) -> None:
        self.app = app
        self._backup_notes = backup_notes
        self.authenticator = authenticator
        self._bcrypt_threads = CapacityLimiter(2)  # a flood of wrong passwords must not take all workers
        keystone = authenticator.keystone
        self._challenge = f'Keystone uri="{keystone.url}"' if keystone else 'Basic realm="jetbridge"'

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] == "lifespan":
            await self.app(scope, receive, send)
            return
        request = HTTPConnection(scope)
        try:
            principal = await self._principal(request)
        except JetbridgeError as error:
            if not _is_open(scope):
                challenge = {"WWW-Authenticate": self._challenge} if error.http_status == 401 else None
                await refuse(scope, error, challenge or retry_after(error))(scope, receive, send)
                return
            principal = ANONYMOUS
        state = scope.setdefault("state", {})
        context = replace(
            principal.context(state.setdefault("request_id", f"req-{uuid.uuid4()}")),
            policy=self.authenticator.policy(),
            token=request.headers.get("x-auth-token") if self.authenticator.keystone else None,
        )
        state.update(
            principal=principal, context=context, authenticator=self.authenticator, bcrypt_threads=self._bcrypt_threads
        )
        method = scope.get("method", "GET")
        check = partial(self.authenticator.check_request, principal, method, scope["path"], request.headers)
        state["check_login"] = check
        if scope["type"] == "http" and (principal.login or principal.expires):
            await Transfer(check, receive, send).run(self.app, scope)
        else:
            await self.app(scope, receive, send)

    async def _principal(self, request: HTTPConnection) -> Principal:
        authenticator, headers = self.authenticator, request.headers
        if authenticator.open_to_all:
            return authenticator.open_as
        if authenticator.keystone:
            method = request.scope.get("method", "GET")
            return await to_thread.run_sync(authenticator.keystone.identify, method, request.scope["path"], headers)
        if (token := headers.get("x-auth-token")) is not None:
            return (await to_thread.run_sync(authenticator.check_token, token))[0]
        if (header := headers.get("authorization")) is not None:
            user, password = basic_credentials(header)
            if user == BACKUP_USER and await self._is_nightly_backup(request, password):
                return _BACKUP
            client, throttle = client_of(request), authenticator.throttle
            # The cache responds at once, so it would let an address test passwords without waiting.
            if not throttle.has_failures(client, user) and (
                known := await to_thread.run_sync(authenticator.cached_principal, user, password)
            ):
                throttle.succeeded(client, user)
                return known
            return await run_throttled(
                partial(authenticator.check_password, user, password, client), self._bcrypt_threads
            )
        raise Unauthorized(reason="send user and password (http_basic) or a token of /identity/v3")

    async def _is_nightly_backup(self, request: HTTPConnection, secret: str) -> bool:
        """Raises ``Forbidden`` if it is, and asks for anything else than a backup."""
        if self._backup_notes is None or not await to_thread.run_sync(self._backup_notes.accepts, secret):
            return False
        if not _BACKUP_REQUESTS.fullmatch(f"{request.scope.get('method')} {request.scope['path']}"):
            raise Forbidden(reason="the nightly backup's credential can only make backups. Log in as a user")
        return True


def client_of(request: HTTPConnection) -> str:
    return request.client.host if request.client else "an unknown address"


def _is_open(scope: Scope) -> bool:
    if scope["path"].startswith(TICKETED):
        return True
    if scope["type"] != "http":
        return False
    path = scope["path"].rstrip("/")
    return path in (
        _OPEN_POST if scope["method"] == "POST" else _OPEN_GET if scope["method"] in ("GET", "HEAD") else ()
    )


async def principal_of(request: HTTPConnection) -> Principal:
    """Return the authenticated caller. Async to avoid a worker thread, like the dependencies in ``call``."""
    principal: Principal = request.state.principal
    return principal


async def authenticator_of(request: HTTPConnection) -> Authenticator:
    authenticator: Authenticator = request.state.authenticator
    return authenticator
