"""TLS for RabbitMQ connections, configured by oslo.messaging's options."""

from __future__ import annotations

import ssl
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from jetbridge.errors import InvalidConfiguration

GROUP = "oslo_messaging_rabbit"
PROTOCOLS: Mapping[str, int] = {"TLSv1_2": ssl.PROTOCOL_TLSv1_2, "SSLv23": ssl.PROTOCOL_TLS}


@dataclass(frozen=True)
class Tls:
    """TLS settings. All files are PEM.

    ``ca_file`` is the CA of RabbitMQ's certificate, or None for the system's CAs. ``cert_file`` and ``key_file``
    are the client certificate, if RabbitMQ requires one. ``version`` is a key of ``PROTOCOLS``, or None for the newest
    that both sides support.
    """

    ca_file: str | None = None
    cert_file: str | None = None
    key_file: str | None = None
    version: str | None = None

    def ssl_options(self, host: str) -> dict[str, Any]:
        """Return the ``ssl`` argument of a kombu connection, which verifies the certificate and its host name."""
        return {
            "cert_reqs": ssl.CERT_REQUIRED,
            "server_hostname": host,
            "ca_certs": self.ca_file,
            "certfile": self.cert_file,
            "keyfile": self.key_file,
            "ssl_version": None if self.version is None else PROTOCOLS[self.version],
        }

    def check(self) -> None:
        """Raise ``InvalidConfiguration`` for a missing or invalid file. A connection error would be less clear."""
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        if self.ca_file is not None:
            try:
                context.load_verify_locations(self.ca_file)
            except (OSError, ssl.SSLError) as error:
                raise _unusable("ssl_ca_file", self.ca_file, error) from error
        if self.key_file is not None and self.cert_file is None:
            raise InvalidConfiguration(
                reason=f"[{GROUP}]ssl_key_file is set without [{GROUP}]ssl_cert_file: give the certificate of that key, or neither"
            )
        if self.cert_file is not None:
            try:
                context.load_cert_chain(self.cert_file, self.key_file)
            except (OSError, ssl.SSLError) as error:
                raise _unusable("ssl_cert_file", f"{self.cert_file} (key: {self.key_file})", error) from error


def _unusable(option: str, value: str, error: Exception) -> InvalidConfiguration:
    return InvalidConfiguration(
        reason=f"[{GROUP}]{option} = {value} can't be used: {error}; give a PEM file that this user can read"
    )
