"""Store the shares that hosts offer, the port of a tunnel's ticket, and whether a port is protected against spoofing."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import long_text

revision = "0038"
down_revision = "0037"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("compute_nodes", sa.Column("shares", long_text()))
    op.add_column("console_tickets", sa.Column("port", sa.Integer))
    op.add_column("ports", sa.Column("port_security", sa.Boolean))
    # The ports of existing servers keep NULL, and stay unfiltered.
    ports = sa.table("ports", sa.column("device_id"), sa.column("port_security", sa.Boolean))
    op.execute(ports.update().where(ports.c.device_id == "").values(port_security=True))
