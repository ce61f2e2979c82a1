"""Checks of what Jetbridge's own services depend on."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import UTC, datetime

from jetbridge.config.settings import Settings
from jetbridge.findings import ERROR, WARNING, Finding
from jetbridge.sentences.remedies import HELPER_FIX
from jetbridge.tls.certificates import expiry_of


def helper_findings(host: str, problem: str | None) -> Iterator[Finding]:
    """``problem`` is the result of ``Helper.problem``."""
    if problem:
        yield Finding("host.helper", ERROR, host, problem, HELPER_FIX)


def certificate_findings(settings: Settings) -> Iterator[Finding]:
    expiry = expiry_of(settings.api_ssl_cert_file, settings.api_ssl_ca_file) if settings.api_ssl_cert_file else None
    if expiry and (problem := expiry.problem(now := datetime.now(UTC))):
        severity = ERROR if expiry.time <= now else WARNING
        yield Finding("api.certificate", severity, expiry.file, problem, f"renew it by {expiry.FIX}")
