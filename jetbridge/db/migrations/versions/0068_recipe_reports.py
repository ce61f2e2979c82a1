"""Store recipe reports."""

from __future__ import annotations

revision = "0068"
down_revision = "0067"
branch_labels = None
depends_on = None


def upgrade() -> None:
    pass
