"""Index volumes, images and ports in the order of their lists, so that a page does not sort all rows."""

from __future__ import annotations

from alembic import op

revision = "0043"
down_revision = "0042"
branch_labels = None
depends_on = None


def upgrade() -> None:
    for table in ("volumes", "images", "ports"):
        op.create_index(f"ix_{table}_created", table, ["created_at", "id"])
    for table in ("volumes", "ports"):
        op.create_index(f"ix_{table}_project_created", table, ["project_id", "created_at", "id"])
