"""TLS with one pinned certificate. It needs only the standard library, which keeps a joined host's agent small."""

from __future__ import annotations

import ssl
import tempfile
from dataclasses import dataclass

_NO_CHECK_TIME = 0x200000
"""OpenSSL's X509_V_FLAG_NO_CHECK_TIME, for which the ssl module has no name."""


@dataclass(frozen=True)
class KeyPair:
    """A certificate and its private key, in PEM."""

    certificate: str
    key: str


def serving(pair: KeyPair) -> ssl.SSLContext:
    """Return the context of a server whose clients pin its certificate."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.minimum_version = ssl.TLSVersion.TLSv1_3
    with tempfile.NamedTemporaryFile("w") as file:  # OpenSSL reads keys only from files
        print(pair.certificate, pair.key, sep="\n", file=file, flush=True)
        context.load_cert_chain(file.name)
    return context


def pinning(certificate: str) -> ssl.SSLContext:
    """Return the context of a client that accepts only this certificate."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False  # the certificate itself is pinned, so servers can change their addresses
    context.verify_flags |= _NO_CHECK_TIME  # a pinned certificate's dates add nothing, and a clock may be wrong
    context.minimum_version = ssl.TLSVersion.TLSv1_3
    context.load_verify_locations(cadata=certificate)
    return context
