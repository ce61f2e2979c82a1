"""Drop the columns that described agents which are no longer served, and an operation's unused alternates."""

from __future__ import annotations

from alembic import op

revision = "0084"
down_revision = "0083"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.execute("DELETE FROM volume_folders WHERE separate_gb IS NULL AND problem IS NULL")  # they only had the flag
    for table, column in (("builds", "alternates"), ("volume_folders", "old_agent"), ("wireguard_peers", "level")):
        with op.batch_alter_table(table) as altered:
            altered.drop_column(column)
