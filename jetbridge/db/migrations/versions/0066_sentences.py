"""Store the code of an action's failure, and whether an administrator asked for the action."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import short_text

revision = "0066"
down_revision = "0065"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("instance_actions", sa.Column("failure", short_text(64)))
    op.add_column("instance_actions", sa.Column("by_admin", sa.Boolean()))
    actions = sa.table("instance_actions", sa.column("failure", sa.String()), sa.column("message", sa.String()))
    op.execute(actions.update().where(actions.c.message.startswith("Error")).values(failure="failed.other"))
