"""Talks to the OpenID Connect provider, with the code flow and PKCE. None of its tokens is kept.

The service keeps nothing between the two halves of a sign-in. The browser's tab holds the verifier, from which the state
and the nonce are derived.
"""

from __future__ import annotations

import secrets
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import requests
from authlib.common.errors import AuthlibBaseError
from authlib.integrations.base_client import BaseApp, FrameworkIntegration, OAuth2Mixin, OpenIDMixin
from authlib.integrations.requests_client import OAuth2Session

from jetbridge.client.proxies import is_local
from jetbridge.config.settings import Settings
from jetbridge.errors import Invalid, JetbridgeError, ProviderFailed, Unauthorized
from jetbridge.identity.claims import EMAIL, Person
from jetbridge.identity.overrides import digest

TIMEOUT_SECONDS = 10
MAX_SUBJECT_CHARACTERS = 255
_ENDPOINTS = ("authorization_endpoint", "token_endpoint", "jwks_uri")
_CLIENT_ERRORS = ("invalid_client", "unauthorized_client")


class _Session(OAuth2Session):
    def request(self, *arguments: Any, **options: Any) -> requests.Response:
        """Requests would let REQUESTS_CA_BUNDLE replace a session's authorities, but not those of one request."""
        options["verify"] = self.verify
        return super().request(*arguments, **options)


class _Client(OAuth2Mixin[requests.Response], OpenIDMixin, BaseApp[requests.Response]):
    client_cls = _Session


def state_of(verifier: str) -> str:
    return digest(f"state:{verifier}")


def _nonce_of(verifier: str) -> str:
    """Never empty, for which Authlib would skip its check."""
    return digest(f"nonce:{verifier}")


def is_protected(url: object) -> bool:
    """Return whether this is a URL with TLS, or one that stays on this machine."""
    try:
        parts = urlsplit(url) if isinstance(url, str) and url.isprintable() and " " not in url else None
    except ValueError:
        return False
    if parts is None or not parts.hostname:
        return False
    return parts.scheme == "https" or (parts.scheme == "http" and is_local(parts.hostname))


@dataclass(frozen=True)
class Provider:
    """Each call reads the provider's metadata anew, so an outage shows before the browser leaves the console.

    Each raises ``ProviderFailed`` if the provider is down or misconfigured.
    """

    issuer: str
    client_id: str
    client_secret: str = field(repr=False)
    redirect_uri: str
    ca_file: str | None = None
    scopes: tuple[str, ...] = ()

    @classmethod
    def from_settings(cls, settings: Settings, base_url: str) -> Provider:
        """``base_url`` stands in for a missing ``[api]public_endpoint``."""
        if not (settings.sso_issuer and settings.sso_client_id and settings.sso_client_secret_file):
            raise ProviderFailed(
                issuer=settings.sso_issuer, problem="[sso] needs issuer, client_id and client_secret_file"
            )
        try:
            secret = Path(settings.sso_client_secret_file).read_text(encoding="utf-8").strip()
        except (OSError, ValueError):
            raise ProviderFailed(issuer=settings.sso_issuer, problem="[sso]client_secret_file is unreadable") from None
        address = redirect_uri(settings.api_public_endpoint or base_url)
        ca_file, scopes = settings.sso_ca_file, settings.sso_scopes
        return cls(settings.sso_issuer, settings.sso_client_id, secret, address, ca_file, scopes)

    def start(self) -> tuple[str, str]:
        """Return the provider's page for the browser, and the verifier."""
        verifier = secrets.token_urlsafe(48)
        with self._failures():
            request = self._client().create_authorization_url(
                self.redirect_uri, code_verifier=verifier, state=state_of(verifier), nonce=_nonce_of(verifier)
            )
        return request["url"], verifier

    def finish(self, code: str, state: str, verifier: str) -> Person:
        """Exchange the code, and check the ID token. Raises ``Unauthorized`` for a response that proves nothing."""
        if state != state_of(verifier):
            raise _refusal("its state belongs to another sign-in")
        with self._failures():
            client = self._client()
            token = self._exchange(client, code, verifier)
            identity = self._identity(client, token, verifier)
            more: Mapping[str, Any] = {}
            if "userinfo_endpoint" in client.server_metadata:  # some providers put the claims only there
                more = client.userinfo(token={**token, "userinfo": identity})
        return Person(self.issuer, identity["sub"], _merged(identity, more))

    def check(self) -> None:
        """Check the provider's metadata and keys, and that it knows the client and its secret."""
        with self._failures():
            client = self._client()
            if not client.fetch_jwk_set().get("keys"):
                raise self._failure("it publishes no signing key")
            try:
                self._exchange(client, secrets.token_hex(16), secrets.token_urlsafe(48))
            except Unauthorized:  # the provider has accepted the client, and refused only the invented code
                return

    def _client(self) -> _Client:
        if not is_protected(self.issuer):
            raise self._failure("the issuer must be a URL that starts with https://")
        options: dict[str, Any] = {"verify": self.ca_file or True, "default_timeout": TIMEOUT_SECONDS}
        client = _Client(
            FrameworkIntegration("sso"),
            client_id=self.client_id,
            client_secret=self.client_secret,
            server_metadata_url=f"{self.issuer.rstrip('/')}/.well-known/openid-configuration",
            client_kwargs=options,
        )
        metadata = client.load_server_metadata()
        if metadata.get("issuer") != self.issuer:
            raise self._failure(f"it calls itself {metadata.get('issuer')!r:.300}, and the issuer must be exactly that")
        for name in (*_ENDPOINTS, *{"userinfo_endpoint"} & metadata.keys()):
            if not is_protected(metadata.get(name)):
                raise self._failure(f"its {name} is missing, or has no TLS")
        methods = metadata.get("token_endpoint_auth_methods_supported") or ["client_secret_basic"]
        client.client_kwargs |= {
            "scope": self._scope(metadata),
            "code_challenge_method": "S256",
            "token_endpoint_auth_method": f"client_secret_{'basic' if 'client_secret_basic' in methods else 'post'}",
        }
        return client

    def _scope(self, metadata: Mapping[str, Any]) -> str:
        """Some providers refuse a request with a scope that they do not know."""
        supported = metadata.get("scopes_supported") or ("profile", EMAIL)
        wanted = self.scopes or [scope for scope in ("profile", EMAIL, "groups") if scope in supported]
        return " ".join(dict.fromkeys(("openid", *wanted)))

    def _exchange(self, client: _Client, code: str, verifier: str) -> Mapping[str, Any]:
        try:
            return client.fetch_access_token(self.redirect_uri, code=code, code_verifier=verifier)
        except AuthlibBaseError as error:
            if error.error in _CLIENT_ERRORS:
                raise self._failure(f"it refuses the client {self.client_id!r} or its secret") from None
            raise _refusal(f"the provider refused its code, which may be used or old ({error.error!s:.100})") from None

    def _identity(self, client: _Client, token: Mapping[str, Any], verifier: str) -> Mapping[str, Any]:
        try:
            identity = client.parse_id_token(token, _nonce_of(verifier))
        except AuthlibBaseError as error:
            raise _refusal(f"its ID token is invalid ({error.description or error.error!s:.200})") from None
        if identity is None:
            raise self._failure("it sent no ID token")
        subject = identity["sub"]
        if not (isinstance(subject, str) and subject.isprintable() and 0 < len(subject) <= MAX_SUBJECT_CHARACTERS):
            raise _refusal("its ID token has no usable subject")
        return identity

    @contextmanager
    def _failures(self) -> Iterator[None]:
        try:
            yield
        except requests.exceptions.SSLError:
            raise self._failure("its TLS certificate is invalid, or from an authority that is not trusted") from None
        except (requests.ConnectionError, requests.Timeout):
            raise self._failure("it does not respond") from None
        except requests.HTTPError as error:
            raise self._failure(f"a request failed with {error!s:.300}") from None
        except (AuthlibBaseError, OSError, ValueError, TypeError, AttributeError, KeyError) as error:
            raise self._failure(f"its response cannot be used ({error!s:.300})") from None

    def _failure(self, problem: str) -> JetbridgeError:
        return ProviderFailed(issuer=self.issuer, problem=problem)


def redirect_uri(base_url: str) -> str:
    return f"{base_url.rstrip('/')}/ui/"


def check_issuer(issuer: str) -> None:
    """Raises ``Invalid``."""
    if not is_protected(issuer) or set(issuer) & set("?#") or "/.well-known/" in issuer:
        raise Invalid(f"Invalid issuer {issuer!r}. Give a URL such as https://login.example.org, without /.well-known.")


def _refusal(cause: str) -> Unauthorized:
    return Unauthorized(f"The sign-in was refused, because {cause}. Try again.")


def _merged(identity: Mapping[str, Any], userinfo: Mapping[str, Any]) -> dict[str, Any]:
    """The ID token wins. ``email_verified`` counts only for the address that came with it."""
    claims = {**userinfo, **identity}
    agreeing = (source for source in (identity, userinfo) if source.get(EMAIL) == claims.get(EMAIL))
    verdicts = (source["email_verified"] for source in agreeing if "email_verified" in source)
    return claims | {"email_verified": next(verdicts, False)}
