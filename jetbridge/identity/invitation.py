"""An invitation's URL. A browser opens it, and ``jetbridge login`` also reads from it which authority to trust."""

from __future__ import annotations

import base64
import hashlib
import re
from dataclasses import dataclass
from pathlib import Path

from cryptography import x509
from cryptography.hazmat.primitives.serialization import Encoding

from jetbridge.errors import Invalid, InvalidConfiguration
from jetbridge.formats.pasted import unwrapped

_PAGE = "/ui/#/invitation/"
_URL = re.compile(rf"(https?://[^/]+){_PAGE}([0-9a-f]{{40}})(?:\.([a-z2-7]{{52}})|(?!\.?\w))")
"""A link whose fingerprint was cut short must not pass as one without a fingerprint."""


@dataclass(frozen=True)
class Invitation:
    """``fingerprint`` is None if the service has no TLS, or a certificate from a public authority."""

    base_url: str
    secret: str
    fingerprint: str | None = None

    @classmethod
    def of(cls, base_url: str, secret: str, ca_file: str | None) -> Invitation:
        pinned = fingerprint_of(authority_pem(ca_file)) if ca_file and base_url.startswith("https:") else None
        return cls(base_url.rstrip("/"), secret, pinned)

    @classmethod
    def parse(cls, text: str) -> Invitation:
        if not (found := _URL.search(unwrapped(text).replace("/%23/", "/#/"))):
            raise Invalid(f"This is not a whole invitation. Copy all of the URL, https://HOST:PORT{_PAGE}...")
        return cls(*found.groups())

    @property
    def url(self) -> str:
        """The secret is in the fragment, which a browser does not send, so it reaches no proxy's log."""
        return f"{self.base_url}{_PAGE}{self.secret}" + (f".{self.fingerprint}" if self.fingerprint else "")


def authority_pem(ca_file: str) -> str:
    """Return only the certificates of ``[api]ssl_ca_file``. The file may also hold a private key."""
    try:
        certificates = x509.load_pem_x509_certificates(Path(ca_file).read_bytes())
    except (OSError, ValueError) as error:
        raise InvalidConfiguration(
            reason=f"cannot read [api]ssl_ca_file={ca_file}: {error}. Give a readable file with PEM certificates"
        ) from None
    return "".join(each.public_bytes(Encoding.PEM).decode() for each in certificates)


def fingerprint_of(pem: str) -> str:
    """Return the text's SHA-256 in base 32."""
    return base64.b32encode(hashlib.sha256(pem.encode(errors="replace")).digest()).decode().rstrip("=").lower()
