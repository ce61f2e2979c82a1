"""Store backup repository."""

from __future__ import annotations

revision = "0063"
down_revision = "0062"
branch_labels = None
depends_on = None


def upgrade() -> None:
    pass
