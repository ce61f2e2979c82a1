"""Store the fields of faults and of actions' messages, so that they can be worded for each reader."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import long_text, short_text

revision = "0092"
down_revision = "0091"
branch_labels = None
depends_on = None

_MARK_RESTORES = sa.text("UPDATE instance_faults SET failure = 'failed.restore' WHERE message LIKE :beginning")


def upgrade() -> None:
    op.add_column("instance_faults", sa.Column("failure", short_text(64)))
    op.add_column("instance_faults", sa.Column("form", long_text()))
    op.add_column("instance_actions", sa.Column("form", long_text()))
    op.get_bind().execute(_MARK_RESTORES, {"beginning": "The database was restored from a backup%"})
