"""A host's join token, and the credential for which it is exchanged."""

from __future__ import annotations

import base64
import hashlib
import http.client
import re
import secrets
import ssl
import zlib
from collections.abc import Iterator
from contextlib import closing, suppress
from datetime import UTC, datetime
from email.utils import parsedate_to_datetime
from ipaddress import IPv4Network
from typing import Annotated
from urllib.parse import urlsplit

from pydantic import BaseModel, Field

from jetbridge.errors import Forbidden, Invalid, ServiceUnavailable
from jetbridge.formats.pasted import unwrapped
from jetbridge.hostlink.wire import DIGEST_HEADER, JOIN_PATH
from jetbridge.tls.pinned import pinning

CONNECT_SECONDS = 10.0
_PREFIX = "jbhost1."
_CHECK_THE_WAY = "Check its address and firewall, or name another address with `jetbridge hosts token --address`"


Addresses = Annotated[tuple[str, ...], Field(min_length=1, max_length=64)]
"""HOST:PORT of each controller."""


def checked_address(text: str) -> str:
    """Raises ``ValueError``."""
    parts = urlsplit(f"//{text}")
    if not re.fullmatch(r"[\w.:\[\]-]{1,260}", text, re.ASCII) or not parts.hostname or not parts.port:
        raise ValueError("Write HOST:PORT, such as ctl.example.org:8773")
    return text


def digest(secret: str) -> str:
    """Return the form in which the control plane stores a secret."""
    return hashlib.sha256(secret.encode(errors="replace")).hexdigest()


def fingerprint(certificate: str) -> str:
    return hashlib.sha256(ssl.PEM_cert_to_DER_cert(certificate)).hexdigest()


class JoinToken(BaseModel):
    host: str
    addresses: Addresses
    fingerprint: str
    secret: str
    subnet: IPv4Network | None = None  # of the routed network

    def encode(self) -> str:
        return _PREFIX + base64.urlsafe_b64encode(zlib.compress(self.model_dump_json().encode())).decode().rstrip("=")

    @classmethod
    def decode(cls, text: str) -> JoinToken:
        """Find the token in pasted text. It has a checksum and marks its own end. Raises ``Invalid``."""
        text = unwrapped(text)
        if found := re.match(r"[\w-]+", text.partition(_PREFIX)[2] or text, re.ASCII):
            whole_groups = found[0] + "A" * (-len(found[0]) % 4)
            with suppress(ValueError, zlib.error):
                return cls.model_validate_json(zlib.decompress(base64.urlsafe_b64decode(whole_groups)))
        if "/invitation/" in text:
            raise Invalid(
                "This is a user's invitation, which `jetbridge login` takes. A join token starts with jbhost1."
            )
        raise Invalid("This is not a complete join token. Copy the output of `jetbridge hosts token NAME`.")


class Credential(BaseModel):
    """A joined host's login data. ``certificate`` is the pinned certificate of the controllers."""

    host: str
    addresses: Addresses
    certificate: str
    secret: str

    def trust(self) -> ssl.SSLContext:
        return pinning(self.certificate)


def new_credential(token: JoinToken) -> Credential:
    """Check a controller's certificate against the token, without sending anything. Store the result, then ``redeem``.

    Raises ``ServiceUnavailable``.
    """
    problems, advice = [], _CHECK_THE_WAY
    for address, name, port in _split(token.addresses):
        try:
            certificate = ssl.get_server_certificate((name, port), timeout=CONNECT_SECONDS)
        except OSError as error:
            problems.append(f"{address}: {error}")
            continue
        if fingerprint(certificate) == token.fingerprint:
            secret = secrets.token_urlsafe(32)
            return Credential(host=token.host, addresses=token.addresses, certificate=certificate, secret=secret)
        problems.append(f"{address} has another certificate than the controller that issued the token")
        advice = "If the controller was reinstalled or restored, ask it for a new token. Otherwise check its address"
    raise _unreachable(problems, advice)


def redeem(token: JoinToken, credential: Credential) -> float:
    """Exchange the token for the credential. It can be repeated. Raises ``Forbidden`` and ``ServiceUnavailable``.

    Return the seconds by which this machine's clock is ahead of the controller's.
    """
    problems, headers = [], {"Authorization": f"Bearer {token.secret}", DIGEST_HEADER: digest(credential.secret)}
    for address, name, port in _split(token.addresses):
        try:
            with closing(
                http.client.HTTPSConnection(name, port, timeout=CONNECT_SECONDS, context=credential.trust())
            ) as controller:
                controller.request("GET", JOIN_PATH, headers=headers)
                response = controller.getresponse()
                text = response.read(1024).decode(errors="replace").strip()
        except (OSError, http.client.HTTPException) as error:
            problems.append(f"{address}: {error}")
            continue
        if response.status == http.client.OK:
            return _clock_offset(response.getheader("Date"))
        if response.status == http.client.FORBIDDEN:
            raise Forbidden(text)
        problems.append(f"{address}: {text}")
    raise _unreachable(problems)


def _split(addresses: tuple[str, ...]) -> Iterator[tuple[str, str, int]]:
    for address in addresses:
        parts = urlsplit(f"//{address}")
        yield address, parts.hostname or "", parts.port or 0


def _clock_offset(date: str | None) -> float:
    with suppress(ValueError, TypeError):
        return (datetime.now(UTC) - parsedate_to_datetime(date or "")).total_seconds()
    return 0.0


def _unreachable(problems: list[str], advice: str = _CHECK_THE_WAY) -> ServiceUnavailable:
    return ServiceUnavailable(f"No controller could be used: {'; '.join(problems)}. {advice}.")
