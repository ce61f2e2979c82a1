"""The clock of every stored time and deadline. It gives naive UTC, as the database stores it.

Tokens, certificates, messages and file times use the system's clock instead, because other programs compare them.
"""

from __future__ import annotations

from datetime import UTC, datetime, timedelta

ahead = timedelta(0)
"""How far this clock is ahead of the system's. Only tests change it; no option or variable does."""


def utcnow() -> datetime:
    return datetime.now(UTC).replace(tzinfo=None) + ahead
