"""Checks of what Jetbridge's own services depend on."""

from __future__ import annotations

from collections.abc import Iterator

from jetbridge.findings import ERROR, Finding


def helper_findings(host: str, problem: str | None) -> Iterator[Finding]:
    """``problem`` is the result of ``Helper.problem``."""
    if problem:
        cause, _, fix = problem.rpartition(". ")
        yield Finding("host.helper", ERROR, host, _lower_first(cause), _lower_first(fix))


def _lower_first(text: str) -> str:
    return text[:1].lower() + text[1:]
