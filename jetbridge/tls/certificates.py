"""Creates an installation's certificate authority and its server certificate, and checks certificates as clients do."""

from __future__ import annotations

import ipaddress
import secrets
import ssl
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import ClassVar

from cryptography import x509
from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.x509.oid import ExtendedKeyUsageOID, NameOID

from jetbridge.tls.pinned import KeyPair

AUTHORITY_LIFETIME = timedelta(days=30 * 365)
SERVER_LIFETIME = timedelta(days=10 * 365)
CLOCK_SKEW = timedelta(days=1)
RENEWAL_PERIOD = timedelta(days=30)
"""How long before its expiry a certificate causes a warning."""
APPLE_MAX_LIFETIME = timedelta(days=825)


@dataclass(frozen=True)
class Expiry:
    """When clients will stop accepting the API's certificate, and the file with the certificate that ends then."""

    file: str
    time: datetime

    FIX: ClassVar[str] = "repeating `jetbridge init --listen`, or replace the file and reload the service"

    def problem(self, now: datetime) -> str | None:
        if self.time - now > RENEWAL_PERIOD:
            return None
        validity = "expired on" if self.time <= now else "is valid only until"
        return f"the certificate {self.file} {validity} {self.time:%Y-%m-%d %H:%M} UTC"

    def warning(self, now: datetime) -> str | None:
        problem = self.problem(now)
        return problem and f"TLS: {problem}. Renew it by {self.FIX}"


def expiry_of(cert_file: str, ca_file: str | None) -> Expiry | None:
    """Return the earliest end of the certificate and its issuers, or None if a file cannot be read."""
    try:
        in_files = [
            (each, file)
            for file in filter(None, (cert_file, ca_file))
            for each in x509.load_pem_x509_certificates(Path(file).read_bytes())
        ]
    except (OSError, ValueError):
        return None
    chain = [in_files.pop(0)]
    while issuers := [each for each in in_files if is_issued_by(chain[-1][0], each[0])]:
        chain.append(max(issuers, key=lambda each: each[0].not_valid_after_utc))  # a renewed authority replaces the old
        in_files = [each for each in in_files if each not in issuers]
    first, file = min(chain, key=lambda each: each[0].not_valid_after_utc)
    return Expiry(file, first.not_valid_after_utc)


def new_authority() -> KeyPair:
    key = ec.generate_private_key(ec.SECP256R1())
    name = _subject(f"Jetbridge authority {secrets.token_hex(4)}")
    builder = _builder(name, name, key, AUTHORITY_LIFETIME).add_extension(x509.BasicConstraints(True, 0), True)
    return _pair(builder.add_extension(_key_usage(signs_certificates=True), True).sign(key, hashes.SHA256()), key)


def new_link_certificate() -> KeyPair:
    """Return a certificate that hosts pin. Its dates ignore the clock, which may be wrong here or on a host."""
    key = ec.generate_private_key(ec.SECP256R1())
    name, always = _subject(f"Jetbridge link {secrets.token_hex(4)}"), (datetime(1970, 1, 1), datetime(9999, 12, 31))
    builder = x509.CertificateBuilder(name, name, key.public_key(), x509.random_serial_number(), *always)
    return _pair(builder.sign(key, hashes.SHA256()), key)


def new_server(authority: KeyPair, hosts: Sequence[str]) -> KeyPair:
    signer = serialization.load_pem_private_key(authority.key.encode(), None)
    if (
        not isinstance(signer, ec.EllipticCurvePrivateKey)
        or signer.public_key() != load(authority.certificate).public_key()
    ):
        raise ValueError("the authority's key does not belong to its certificate")
    key = ec.generate_private_key(ec.SECP256R1())
    builder = (
        _builder(_subject("Jetbridge"), load(authority.certificate).subject, key, SERVER_LIFETIME)
        .add_extension(x509.BasicConstraints(False, None), True)
        .add_extension(_key_usage(signs_certificates=False), True)
        .add_extension(x509.ExtendedKeyUsage([ExtendedKeyUsageOID.SERVER_AUTH]), False)
        .add_extension(x509.SubjectAlternativeName([_general_name(host) for host in hosts]), False)
        .add_extension(x509.AuthorityKeyIdentifier.from_issuer_public_key(signer.public_key()), False)
    )
    return _pair(builder.sign(signer, hashes.SHA256()), key)


def load(pem: str) -> x509.Certificate:
    """Return the first certificate. Raises ``ValueError``."""
    return load_all(pem)[0]


def load_all(pem: str) -> list[x509.Certificate]:
    """Raises ``ValueError``."""
    return x509.load_pem_x509_certificates(pem.encode(errors="replace"))


def hosts_of(certificate: x509.Certificate) -> list[str]:
    try:
        names = certificate.extensions.get_extension_for_class(x509.SubjectAlternativeName).value
    except x509.ExtensionNotFound:
        return []
    return [str(each.value) for each in names if isinstance(each, x509.DNSName | x509.IPAddress)]


def is_issued_by(certificate: x509.Certificate, issuer: x509.Certificate) -> bool:
    with suppress(ValueError, TypeError, InvalidSignature):
        certificate.verify_directly_issued_by(issuer)
        return True
    return False


def handshake_problem(cert_file: Path, key_file: Path, ca_file: Path, host: str, *, strict: bool = False) -> str | None:
    """Run a TLS handshake in memory, and return why a client that trusts ``ca_file`` would refuse ``host``.

    ``strict`` applies the rules of Python 3.13, also on an earlier version.
    """
    try:
        server_context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        server_context.load_cert_chain(cert_file, key_file, password="")
        to_server, to_client = ssl.MemoryBIO(), ssl.MemoryBIO()
        client_context = ssl.create_default_context(cafile=ca_file)
        if strict:
            client_context.verify_flags |= ssl.VERIFY_X509_STRICT | ssl.VERIFY_X509_PARTIAL_CHAIN
        client = client_context.wrap_bio(to_client, to_server, server_hostname=host)
        server = server_context.wrap_bio(to_server, to_client, server_side=True)
        for side in (client, server) * 3:
            with suppress(ssl.SSLWantReadError):
                side.do_handshake()
    except ssl.SSLCertVerificationError as error:
        return error.verify_message.rstrip(".")
    except OSError as error:
        return f"the key does not match, has a passphrase, or a file is not PEM: {error}"
    return None


def _subject(name: str) -> x509.Name:
    return x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, name)])


def _builder(
    subject: x509.Name, issuer: x509.Name, key: ec.EllipticCurvePrivateKey, lifetime: timedelta
) -> x509.CertificateBuilder:
    now = datetime.now(UTC)
    builder = x509.CertificateBuilder(
        issuer, subject, key.public_key(), x509.random_serial_number(), now - CLOCK_SKEW, now + lifetime
    )
    return builder.add_extension(x509.SubjectKeyIdentifier.from_public_key(key.public_key()), False)


def _key_usage(*, signs_certificates: bool) -> x509.KeyUsage:
    return x509.KeyUsage(
        digital_signature=True,
        content_commitment=False,
        key_encipherment=False,
        data_encipherment=False,
        key_agreement=False,
        key_cert_sign=signs_certificates,
        crl_sign=signs_certificates,
        encipher_only=False,
        decipher_only=False,
    )


def _general_name(host: str) -> x509.GeneralName:
    try:
        return x509.IPAddress(ipaddress.ip_address(host))
    except ValueError:
        return x509.DNSName(host)


def _pair(certificate: x509.Certificate, key: ec.EllipticCurvePrivateKey) -> KeyPair:
    pem = serialization.Encoding.PEM
    private = key.private_bytes(pem, serialization.PrivateFormat.PKCS8, serialization.NoEncryption())
    return KeyPair(certificate.public_bytes(pem).decode(), private.decode())
