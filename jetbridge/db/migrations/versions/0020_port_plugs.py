"""The security groups and the Open vSwitch plug of a NIC."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import long_text

revision = "0020"
down_revision = "0019"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("virtual_interfaces", sa.Column("security_groups", long_text(), nullable=True))
    op.add_column("virtual_interfaces", sa.Column("plug", long_text(), nullable=True))
