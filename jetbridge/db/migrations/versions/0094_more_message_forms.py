"""Store the fields of guests' warnings and of volumes' faults, so that they can be worded for each reader."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import long_text

revision = "0094"
down_revision = "0093"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("guest_warnings", sa.Column("form", long_text()))
    op.add_column("volumes", sa.Column("fault_form", long_text()))
