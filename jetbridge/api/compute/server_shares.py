"""Checks the dataset shares that a new server requests."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from jetbridge import limits
from jetbridge.api.validation import shorten
from jetbridge.db import shares
from jetbridge.db.connection import Connection
from jetbridge.errors import Invalid
from jetbridge.model.share import SHARE_HINT, requested_shares
from jetbridge.reasons import some


def check_shares(conn: Connection, project_id: str, hints: Mapping[str, Sequence[str]]) -> None:
    """Raise ``Invalid`` for a share that no host offers to the project.

    Another project's share is reported as unknown.
    """
    names = limits.SHARES.check(requested_shares(hints))
    in_plural_hint = [name.strip() for value in hints.get(f"{SHARE_HINT}s", ()) for name in value.split(",")]
    offered = shares.of_project(conn, project_id) if names or in_plural_hint else {}
    if intended := [name for name in offered if name in in_plural_hint]:  # any other value may be for a filter plug-in
        fix = " ".join(f"--hint {SHARE_HINT}={name}" for name in intended)
        raise Invalid(f"The scheduler hint {SHARE_HINT}s mounts nothing. Write `{fix}`.")
    for name in names:
        if name not in offered:
            fix = (
                f"Use one of: {some(offered, 10)}"
                if offered
                else "An admin declares shares in the host's configuration"
            )
            raise Invalid(
                f"Invalid scheduler hint {SHARE_HINT}={shorten(name)}: your project has no such share. {fix}."
            )
