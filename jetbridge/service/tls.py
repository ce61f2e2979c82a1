"""Loads the API's TLS certificate."""

from __future__ import annotations

import ssl
from dataclasses import dataclass

from jetbridge.config.settings import Settings
from jetbridge.errors import InvalidConfiguration


@dataclass(frozen=True)
class Certificate:
    """PEM files. Without ``key_file``, the key is in ``cert_file``."""

    cert_file: str
    key_file: str | None

    @classmethod
    def from_settings(cls, settings: Settings) -> Certificate | None:
        """Return None if TLS is off. Raises ``InvalidConfiguration``."""
        if settings.api_ssl_cert_file is None:
            if settings.api_ssl_key_file is not None:
                raise InvalidConfiguration(reason="[api]ssl_key_file is set without [api]ssl_cert_file. Set both")
            return None
        certificate = cls(settings.api_ssl_cert_file, settings.api_ssl_key_file)
        certificate.check()
        return certificate

    def check(self) -> None:
        self.load_into(ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER))

    def load_into(self, context: ssl.SSLContext) -> None:
        try:
            context.load_cert_chain(self.cert_file, self.key_file, password="")  # never prompt for a passphrase
        except OSError as error:
            raise InvalidConfiguration(
                reason=f"cannot load [api]ssl_cert_file={self.cert_file} with ssl_key_file={self.key_file or ''}: {error}."
                " Give a PEM certificate and its key, without a passphrase. The service's user must be able to read both"
            ) from None
