"""Checks of what Jetbridge's own services depend on."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import UTC, datetime

from jetbridge.config.settings import Settings
from jetbridge.findings import ERROR, WARNING, Finding
from jetbridge.tls.certificates import expiry_of


def helper_findings(host: str, problem: str | None) -> Iterator[Finding]:
    """``problem`` is the result of ``Helper.problem``."""
    if problem:
        cause, _, fix = problem.rpartition(". ")
        yield Finding("host.helper", ERROR, host, _lower_first(cause), _lower_first(fix))


def certificate_findings(settings: Settings) -> Iterator[Finding]:
    expiry = expiry_of(settings.api_ssl_cert_file, settings.api_ssl_ca_file) if settings.api_ssl_cert_file else None
    if expiry and (problem := expiry.problem(now := datetime.now(UTC))):
        severity = ERROR if expiry.time <= now else WARNING
        yield Finding("api.certificate", severity, expiry.file, problem, f"renew it by {expiry.FIX}")


def _lower_first(text: str) -> str:
    return text[:1].lower() + text[1:]
