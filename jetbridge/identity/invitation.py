"""Creates invitations that name the service's certificate authority."""

from __future__ import annotations

from pathlib import Path

from cryptography import x509
from cryptography.hazmat.primitives.serialization import Encoding

from jetbridge.errors import InvalidConfiguration
from jetbridge.formats.invitation import Invitation, fingerprint_of


def invitation_to(base_url: str, secret: str, ca_file: str | None) -> Invitation:
    pinned = fingerprint_of(authority_pem(ca_file)) if ca_file and base_url.startswith("https:") else None
    return Invitation(base_url.rstrip("/"), secret, pinned)


def authority_pem(ca_file: str) -> str:
    """Return only the certificates of ``[api]ssl_ca_file``. The file may also hold a private key."""
    try:
        certificates = x509.load_pem_x509_certificates(Path(ca_file).read_bytes())
    except (OSError, ValueError) as error:
        raise InvalidConfiguration(
            reason=f"cannot read [api]ssl_ca_file={ca_file}: {error}. Give a readable file with PEM certificates"
        ) from None
    return "".join(each.public_bytes(Encoding.PEM).decode() for each in certificates)
