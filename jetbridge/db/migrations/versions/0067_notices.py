"""Store notices."""

from __future__ import annotations

revision = "0067"
down_revision = "0066"
branch_labels = None
depends_on = None


def upgrade() -> None:
    pass
