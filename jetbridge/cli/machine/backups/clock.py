"""Asks about backups that are dated after this machine's clock. Either they or this machine had a wrong one."""

from __future__ import annotations

import sys
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta

import typer

from jetbridge.cli.machine.backups.restic import Snapshot, in_order
from jetbridge.cli.shared.failures import USAGE, CliError
from jetbridge.cli.shared.output import warn
from jetbridge.cli.shared.times import local_time
from jetbridge.db.clock import utcnow
from jetbridge.reasons import some

_OUTLIER = timedelta(days=62)
"""If this machine's clock were behind, the next monthly backup would be nearer than this."""


@dataclass(frozen=True)
class Dates:
    """``snapshots`` are oldest first, as seen at ``now``. With ``are_settled``, that order is the admin's word."""

    snapshots: Sequence[Snapshot]
    now: datetime
    are_settled: bool = True


def settle(snapshots: Sequence[Snapshot], prefix: str | None, *, yes: bool) -> Dates:
    """``prefix`` names the snapshot that the admin has chosen. ``yes`` answers only if this clock cannot be the cause."""
    now = utcnow().replace(tzinfo=UTC)
    ahead = [each for each in snapshots if each.is_ahead_of(now) and each.is_complete]
    if not ahead:
        return Dates(in_order(snapshots, now), now)
    warn(
        f"it is {local_time(now)} on this machine, but these backups are later: {some([each.label for each in ahead], 10)}"
    )
    if len(ahead) == sum(each.is_complete for each in snapshots):
        are_last = True
    elif prefix is not None:
        are_last = any(each.id.startswith(prefix) for each in ahead)
    elif sys.stdin.isatty() and not yes:
        are_last = typer.confirm("Were they made after all the others?", default=None, err=True)
    elif min(each.time for each in ahead) - now > _OUTLIER:
        return Dates(in_order(snapshots, now), now, are_settled=False)
    else:
        raise CliError(
            "nothing was restored: it is not clear which backups are the newest. If this machine's clock is wrong, correct"
            " it. Otherwise repeat the command on a terminal without --yes, or give --snapshot",
            USAGE,
        )
    now = max(each.time for each in ahead) if are_last else now
    return Dates(in_order(snapshots, now), now)
