"""An invitation's URL. A browser opens it, and ``jetbridge login`` also reads from it which authority to trust."""

from __future__ import annotations

import base64
import hashlib
import re
from dataclasses import dataclass

from jetbridge.errors import Invalid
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
    def parse(cls, text: str) -> Invitation:
        if not (found := _URL.search(unwrapped(text).replace("/%23/", "/#/"))):
            raise Invalid(f"This is not a whole invitation. Copy all of the URL, https://HOST:PORT{_PAGE}...")
        return cls(*found.groups())

    @property
    def url(self) -> str:
        """The secret is in the fragment, which a browser does not send, so it reaches no proxy's log."""
        return f"{self.base_url}{_PAGE}{self.secret}" + (f".{self.fingerprint}" if self.fingerprint else "")


def fingerprint_of(pem: str) -> str:
    """Return the text's SHA-256 in base 32."""
    return base64.b32encode(hashlib.sha256(pem.encode(errors="replace")).digest()).decode().rstrip("=").lower()
